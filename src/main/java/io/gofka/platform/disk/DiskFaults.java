package io.gofka.platform.disk;

/**
 * What is broken on purpose in the disks of this node. Set by one thread, read by all that use the
 * disks.
 */
public final class DiskFaults {
  /**
   * @param delayMs time that each write and each sync takes longer
   * @param full writes fail as if no space were left, except the few that a reserve is kept for
   */
  public record State(long delayMs, boolean full) {
    static final State NONE = new State(0, false);
  }

  private volatile State state = State.NONE;

  public void set(State changed) {
    state = changed;
  }

  State state() {
    return state;
  }
}
