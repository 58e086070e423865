package io.gofka.platform.disk;

/**
 * What is broken on purpose in the disks of this node. Set by one thread, read by all that use the
 * disks.
 */
public final class DiskFaults {
  /**
   * @param delayMs time that each write and each sync takes longer
   * @param full writes fail as if no space were left, except the few that a reserve is kept for
   * @param hung writes and syncs block until the state changes
   */
  public record State(long delayMs, boolean full, boolean hung) {
    static final State NONE = new State(0, false, false);
  }

  private volatile State state = State.NONE;
  private volatile boolean isStopping;

  public synchronized void set(State changed) {
    state = changed;
    notifyAll();
  }

  /** Ends a hang, and allows no further hang: the node's stop waits for its disks. */
  public synchronized void onStopping() {
    isStopping = true;
    notifyAll();
  }

  boolean isHung() {
    return state.hung() && !isStopping;
  }

  synchronized void awaitEndOfHang() throws InterruptedException {
    while (isHung()) {
      wait();
    }
  }

  State state() {
    return state;
  }
}
