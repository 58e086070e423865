package io.gofka.tools.admin;

import java.util.List;

/** Whether a partition is in trouble, as the command line and the dashboard tell it of a topic. */
public enum PartitionHealth {
  /** Can't be written or read. */
  LEADERLESS,
  /** Has fewer in-sync replicas than it should have. */
  BEHIND,
  HEALTHY;

  /**
   * @param adding replicas that a reassignment adds, which are expected to be out of sync
   */
  public static PartitionHealth of(
      boolean hasLeader, List<Integer> replicas, List<Integer> isr, List<Integer> adding) {
    if (!hasLeader) {
      return LEADERLESS;
    }
    return isr.size() == replicas.size()
            || replicas.stream().allMatch(id -> isr.contains(id) || adding.contains(id))
        ? HEALTHY
        : BEHIND;
  }
}
