package io.gofka.system.operators;

import java.util.Map;

/**
 * One action of an operator or an application. A step that doesn't apply, such as a write to a
 * missing topic, is skipped, so that every part of a scenario is a scenario.
 */
sealed interface Step {
  /** This topic is created in a second cluster, and moves by a mirror. */
  String MIRRORED_TOPIC = "moving";

  /** As the value of a setting, it unsets the setting. */
  String DEFAULT = "default";

  /** A step that is skipped unless its topic exists. */
  sealed interface OnTopic {
    String topic();
  }

  enum Keys {
    UNIQUE,
    FEW,
    MOSTLY_SAME,
    WITH_TOMBSTONES,
    NONE
  }

  enum Times {
    NOW,
    LAST_MONTH,
    YEAR_1970,
    FUTURE,
    NONE,
    MIXED
  }

  enum Delivery {
    PLAIN,
    IDEMPOTENT,
    COMMITTED,
    ABORTED,
    LEFT_OPEN
  }

  enum Ending {
    STOP,
    KILL
  }

  enum Loss {
    EVERYTHING,
    ONE_LOG,
    ONE_META,
    MANIFESTS
  }

  enum CopyUse {
    NOTHING,
    WRITE,
    DELETE_TOPIC,
    DELETE_RECORDS,
    SHORTEN_RETENTION,
    DISABLE_TIERING,
    CLAIM
  }

  enum DiskPart {
    EVERYTHING,
    LOG_DIRECTORY,
    TOPIC_FOLDERS
  }

  /** A swap is with the next node. Whole disks aren't swapped: a node refuses to start then. */
  enum Fault {
    LOSE_DISK(DiskPart.EVERYTHING),
    ROLL_BACK_DISK(DiskPart.EVERYTHING),
    LOSE_LOG_DIRECTORY(DiskPart.LOG_DIRECTORY),
    ROLL_BACK_LOG_DIRECTORY(DiskPart.LOG_DIRECTORY),
    SWAP_LOG_DIRECTORIES(DiskPart.LOG_DIRECTORY),
    LOSE_FOLDERS(DiskPart.TOPIC_FOLDERS),
    ROLL_BACK_FOLDERS(DiskPart.TOPIC_FOLDERS),
    SWAP_FOLDERS(DiskPart.TOPIC_FOLDERS);

    final DiskPart part;

    Fault(DiskPart part) {
      this.part = part;
    }

    boolean rollsBack() {
      return this == ROLL_BACK_DISK || this == ROLL_BACK_LOG_DIRECTORY || this == ROLL_BACK_FOLDERS;
    }

    boolean swaps() {
      return this == SWAP_LOG_DIRECTORIES || this == SWAP_FOLDERS;
    }
  }

  /** The state of the cluster in which a node's disk is damaged. */
  enum Moment {
    OTHERS_RUN,
    ALL_KILLED,
    /** The nodes stop one after the other, so that the node is the last leader. */
    STOPPED_LAST,
    /** The previous node misses a write, and then all are killed. */
    ANOTHER_IS_BEHIND,
    /** All are killed, started, and killed again as soon as the node is ready. */
    DURING_ELECTIONS
  }

  record Create(String topic, int partitions, Map<String, String> settings) implements Step {}

  record Configure(String topic, Map<String, String> settings) implements Step, OnTopic {}

  /** Changes the defaults of all brokers. */
  record ConfigureBrokers(Map<String, String> settings) implements Step {}

  record AddPartition(String topic) implements Step, OnTopic {}

  record DeleteRecords(String topic, int percent) implements Step, OnTopic {}

  /** While the topic is mirrored, only its copy is deleted. */
  record Delete(String topic) implements Step, OnTopic {}

  /** Writes to each partition. */
  record Write(String topic, int batches, Keys keys, Times times, String codec, Delivery delivery)
      implements Step, OnTopic {
    static Write ordinary(String topic) {
      return new Write(topic, 6, Keys.WITH_TOMBSTONES, Times.NOW, "none", Delivery.IDEMPOTENT);
    }
  }

  record EndTransaction(boolean commit) implements Step {}

  record Read(String topic) implements Step, OnTopic {}

  /** Waits for the uploads and the retention that the settings promise, and reads. */
  record Settle(String topic) implements Step, OnTopic {}

  record Restart(Ending ending) implements Step {}

  /** Writes and reads while a node is down. */
  record Failover(String topic, int node, Ending ending) implements Step, OnTopic {}

  record Reassign(String topic, int leader, int replicas) implements Step, OnTopic {}

  record Balance() implements Step {}

  /** Copies the disks of the running nodes, for a later roll-back. */
  record SnapshotDisks() implements Step {}

  record DamageDisk(String topic, int node, Fault fault, Moment moment, boolean startsLast)
      implements Step, OnTopic {}

  record ExportMetadata() implements Step {}

  /** Loses the metadata of all nodes, recovers from the export, and repeats the lost changes. */
  record Recover(Ending ending) implements Step {}

  /** Writes while the bucket doesn't answer. */
  record BucketOutage(String topic) implements Step, OnTopic {}

  /** Deletes objects that the brokers can make again, and shortens the local retention. */
  record LoseObjects(String topic, Loss loss, boolean whileRunning) implements Step, OnTopic {}

  record Verify(String topic) implements Step, OnTopic {}

  /** Waits until the folders of deleted topics are empty, if the delete delay is short. */
  record AwaitDeletions() implements Step {}

  /** Restores the folder that was given up last, by a deletion or by the end of tiering. */
  record RestoreDeleted(String as) implements Step {}

  /** Loses all disks, and restores the tiered topics. */
  record RestoreInNewCluster() implements Step {}

  record CopyDisks() implements Step {}

  /** Runs a staging cluster from the copied disks, with the same bucket. */
  record UseCopy(String topic, CopyUse use) implements Step {}

  /** Puts the copied disks in place of the cluster's disks. */
  record RestoreBackup() implements Step {}

  /**
   * A group commits offsets in all topics, and a round of {@code gofka backup} writes a point.
   *
   * @param percent how much of each partition the group has read
   */
  record RunBackup(String group, int percent, boolean full) implements Step {}

  /** Discards the copy, and claims the bucket. */
  record Claim() implements Step {}

  record StartMirror() implements Step {}

  /** Writes to the source while the mirroring cluster is down. */
  record MirrorOutage(Ending ending) implements Step {}

  record Promote(boolean force) implements Step {}
}
