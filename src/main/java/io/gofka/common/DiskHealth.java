package io.gofka.common;

/**
 * How quickly a disk answers, from the best to the worst. A disk that hangs or crawls is
 * <em>stalled</em>. A disk that answers quickly with errors is quick.
 */
public enum DiskHealth {
  /** Nothing probes the disk, as during a start. */
  UNKNOWN(0, "isn't probed"),
  QUICK(1, "is fast again"),
  /** A recent probe was late, which is usual under load. */
  SLOW(2, "is no longer stalled"),
  RECOVERING(3, "answers again, but was stalled within the last minute"),
  CRAWLING(4, "is stalled: for 15 s, each synced write has taken 2 s or more"),
  HUNG(5, "hangs: a write or sync has not ended within 15 s");

  private final int code;
  private final String predicate;

  DiskHealth(int code, String predicate) {
    this.code = code;
    this.predicate = predicate;
  }

  /** {@link #UNKNOWN} for a code of a later release. */
  public static DiskHealth of(int code) {
    for (DiskHealth health : values()) {
      if (health.code == code) {
        return health;
      }
    }
    return UNKNOWN;
  }

  /** Stands for this state in messages to other nodes and to tools. */
  public byte code() {
    return (byte) code;
  }

  public boolean isStalled() {
    return this == CRAWLING || this == HUNG;
  }

  public boolean isStalledOrRecovering() {
    return isStalled() || this == RECOVERING;
  }

  /** The end of a sentence about a disk that has changed to this state, without the full stop. */
  public String predicate() {
    return predicate;
  }
}
