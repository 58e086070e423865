package io.gofka.coordinator.share.partition;

/** Runs actions later, on the thread of the share partitions. */
interface Scheduler {
  /** Returns the id of the timer, which is not negative. */
  long after(long delayMs, Runnable action);

  void cancel(long timer);

  /** In the next turn. May be called from any thread. */
  void soon(Runnable action);
}
