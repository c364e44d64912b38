package io.nephio.recovery.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the reconcilers once this process leads. Keeps their tasks until then, so that the objects
 * are known and nothing is missed.
 *
 * <p>Many reconciliations may wait for clusters that hang. Without them, no thread is kept.
 */
final class ReconcilerThreads extends ThreadPoolExecutor {
  static final int MAX = 50;

  private final List<Runnable> waiting = new ArrayList<>();
  private boolean leading;

  ReconcilerThreads() {
    super(MAX, MAX, 5, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    allowCoreThreadTimeOut(true);
  }

  @Override
  public synchronized void execute(Runnable task) {
    if (leading) {
      super.execute(task);
    } else {
      waiting.add(task);
    }
  }

  synchronized void lead() {
    leading = true;
    waiting.forEach(super::execute);
    waiting.clear();
  }
}
