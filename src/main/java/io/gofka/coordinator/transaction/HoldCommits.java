package io.gofka.coordinator.transaction;

/**
 * Begins or releases a hold: while all coordinators hold, each transaction is either committed in
 * all its partitions, or in none. A backup reads the ends of all logs in that time.
 *
 * @param holdId chosen by the backup, and new for each hold
 * @param releases false to begin the hold
 */
public record HoldCommits(long holdId, boolean releases) {
  /** After this time, a hold ends by itself. */
  public static final long LEASE_MS = 2_000;

  /** After a hold, commits go on for at least this many times its duration. */
  private static final int DISTANCE_FACTOR = 4;

  private static final long MIN_DISTANCE_MS = 100;

  /** For how long a coordinator refuses the next hold. */
  public static long distanceAfterMs(long heldMs) {
    return Math.max(MIN_DISTANCE_MS, DISTANCE_FACTOR * Math.min(LEASE_MS, heldMs));
  }
}
