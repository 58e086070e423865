package io.gofka.platform.disk;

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
  NONE
}
