package io.nephio.recovery.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.nephio.recovery.servers.FaultProxy;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Holds back an answer of Gitea that no repair needs. */
class SlowGitServerIT {
  private final Semaphore answer = new Semaphore(0);

  @AutoClose private final TestEnvironment env = new TestEnvironment();

  private final class SlowSearch implements FaultProxy.Interceptor {
    @Override
    public boolean forwardsRequest(FaultProxy.Request request) {
      if (request.query().contains("type=pulls&state=closed")) {
        answer.acquireUninterruptibly();
      }
      return true;
    }
  }

  @Test
  void aFailureIsFoundWhileAbandonedPullRequestsAreSearchedFor() {
    WorkerMachines workers = env.createWorkers("slow", "edge01", 4);
    env.applyPolicy("slow", "fleet");
    try (FaultProxy proxy = FaultProxy.to(env.gitea.url(), new SlowSearch())) {
      env.start(proxy.url());
      TestEnvironment.waiting().until(answer::hasQueuedThreads);

      workers.nodeDies(0);

      TestEnvironment.waiting().until(() -> !env.remediations().isEmpty());
      assertThat(env.meters.get("git.calls").tag("operation", "GET issues").counters())
          .as("the search has not been given up")
          .extracting(calls -> calls.getId().getTag("outcome"))
          .containsOnly("ok");
    } finally {
      answer.release();
    }
  }
}
