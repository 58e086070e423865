package io.gofka.platform.disk;

import java.io.IOException;

/**
 * How a file may use the space of the {@link FileReserve} when the disk is full: that space is for
 * starting, serving groups and deleting, which frees space again.
 */
public enum ReserveUse {
  /** The file may use all of the reserve. */
  ALL,
  /** The file may grow until half of the reserve is left. */
  HALF,
  /** The file may not grow until there is space for a new reserve. */
  NONE;

  private static final ScopedValue<ReserveUse> RAISED = ScopedValue.newInstance();

  /** Work on the disk. */
  public interface Work {
    void run() throws IOException;
  }

  /** Runs work in which every file may use all of the reserve. */
  public static void withAll(Work work) throws IOException {
    ScopedValue.where(RAISED, ALL)
        .call(
            () -> {
              work.run();
              return true;
            });
  }

  /** This use, unless the thread is in {@link #withAll}. */
  ReserveUse inForce() {
    return RAISED.orElse(this);
  }
}
