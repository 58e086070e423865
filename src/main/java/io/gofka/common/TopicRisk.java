package io.gofka.common;

/** A way in which a new value of a topic's setting can cost records. */
public enum TopicRisk {
  DELETION("cleanup.policy", "records beyond the retention"),
  SHORTER_RETENTION("retention.ms", "older records"),
  SMALLER_RETENTION("retention.bytes", "the oldest records"),
  COMPACTION("cleanup.policy", "all but the last record of each key"),
  EARLIER_END_OF_TOMBSTONES("delete.retention.ms", "tombstones sooner"),
  SHORTER_MIN_COMPACTION_LAG("min.compaction.lag.ms", "earlier records of a key sooner"),
  SHORTER_MAX_COMPACTION_LAG("max.compaction.lag.ms", "earlier records of a key sooner"),
  END_OF_TIERING("remote.storage.enable", "the records in remote storage"),
  SHORTER_LOCAL_RETENTION("local.retention.ms", "the disks' copies of older uploaded records"),
  SMALLER_LOCAL_RETENTION("local.retention.bytes", "the disks' copies of the oldest uploads"),
  UNCLEAN_ELECTIONS("unclean.leader.election.enable", "committed records when a leader fails"),
  FEWER_INSYNC_REPLICAS("min.insync.replicas", "acknowledged records when a broker fails"),
  NO_FSYNC("gofka.durability", "acknowledged records when the power fails");

  private final String setting;
  private final String lost;

  TopicRisk(String setting, String lost) {
    this.setting = setting;
    this.lost = lost;
  }

  public String setting() {
    return setting;
  }

  /** The object of a sentence such as "it can delete …". */
  public String lost() {
    return lost;
  }

  /** Whether the records only leave the disks, and stay readable from the bucket. */
  public boolean keepsRecords() {
    return this == SHORTER_LOCAL_RETENTION || this == SMALLER_LOCAL_RETENTION;
  }

  /** Whether records go although nothing fails. */
  public boolean deletes() {
    return !keepsRecords()
        && this != UNCLEAN_ELECTIONS
        && this != FEWER_INSYNC_REPLICAS
        && this != NO_FSYNC;
  }
}
