package io.nephio.recovery.git;

import io.nephio.recovery.git.GitTransport.Branch;
import io.nephio.recovery.git.GitTransport.Pushed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Creates branches, one push at a time. The server takes hardly longer over many of them than over
 * one, so those that are asked for before their push begins share it.
 */
final class PushQueue {
  private final GitTransport remote;
  private final Object pushing = new Object();
  private @Nullable Group next;

  PushQueue(GitTransport remote) {
    this.remote = remote;
  }

  /** The branches of one push. More may join until it begins. */
  private final class Group {
    private final FetchCache cache;

    /** The caller with this branch pushes for all. */
    private final Branch first;

    private final List<Branch> branches = new ArrayList<>();
    private final FutureTask<List<Pushed>> push =
        new FutureTask<>(() -> remote.server().write(this::push));

    private Group(FetchCache cache, Branch first) {
      this.cache = cache;
      this.first = first;
    }

    private List<Pushed> push() throws IOException {
      close(this);
      return remote.create(cache, branches);
    }
  }

  /** Creates a branch from a commit in this cache. */
  Pushed create(FetchCache cache, Branch branch) throws IOException {
    Group group = join(cache, branch);
    if (group.first.equals(branch)) {
      synchronized (pushing) {
        group.push.run();
      }
    }
    try {
      Pushed pushed = group.push.get().get(group.branches.indexOf(branch));
      // Because of one branch, the server may refuse all.
      return pushed.isDone() || group.branches.size() == 1
          ? pushed
          : remote.create(cache, List.of(branch)).get(0);
    } catch (ExecutionException e) {
      throw TimeLimiter.cause(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TimeLimiter.AbandonedException("interrupted");
    }
  }

  private synchronized Group join(FetchCache cache, Branch branch) {
    Group group = next;
    if (group == null || !group.cache.equals(cache)) {
      group = new Group(cache, branch);
      next = group;
    }
    group.branches.add(branch);
    return group;
  }

  private synchronized void close(Group group) {
    if (next == group) {
      next = null;
    }
  }
}
