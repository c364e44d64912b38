package io.nephio.recovery.pullrequests;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** Creates threads that keep no process alive. */
public final class BackgroundThread {
  private BackgroundThread() {}

  public static Thread of(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Creates a scheduler with one thread of this name. Once shut down, it ignores new tasks. */
  public static ScheduledExecutorService scheduler(String name) {
    return new ScheduledThreadPoolExecutor(1, task -> of(name, task), (task, closed) -> {});
  }
}
