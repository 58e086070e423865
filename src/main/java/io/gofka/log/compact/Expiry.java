package io.gofka.log.compact;

/** What a round of compaction does with tombstones and markers after their delete horizon. */
public enum Expiry {
  /** They are removed. */
  ALLOWED,
  /** They stay, because a follower is copying that part of the log and may need them. */
  POSTPONED
}
