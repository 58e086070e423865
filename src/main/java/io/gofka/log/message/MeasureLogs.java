package io.gofka.log.message;

import io.gofka.log.disk.SyncWaits;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Asks for the metrics of one shard. Answered with {@link LogMeasures}. */
public enum MeasureLogs {
  WITH_PARTITIONS,
  /** Answered at once. The figures are those of a shard without partitions. */
  WITHOUT_PARTITIONS;

  /** The state of a partition's log, for metrics. */
  public enum Condition {
    /** Recovery is in progress. */
    OPENING,
    SERVING,
    /** The disk has failed; reads continue. */
    WRITES_REFUSED,
    /** The partition is not served. */
    OFFLINE
  }

  /**
   * The syncs in a log directory, and its journal.
   *
   * @param slowMeanMs see {@link SyncWaits#slowMeanMs}
   * @param journalBytes the size of the journal's files
   * @param wasJournalDamaged whether the start may have lost records of the journal
   */
  public record SyncMeasures(
      SyncWaits.Totals ofJournal,
      SyncWaits.Totals ofSegments,
      long slowMeanMs,
      long journalBytes,
      boolean wasJournalDamaged) {
    public static final SyncMeasures NONE =
        new SyncMeasures(SyncWaits.Totals.NONE, SyncWaits.Totals.NONE, 0, 0, false);

    /** For two shards, which share the journal. */
    public SyncMeasures plus(SyncMeasures other) {
      return new SyncMeasures(
          ofJournal.plus(other.ofJournal),
          ofSegments.plus(other.ofSegments),
          Math.max(slowMeanMs, other.slowMeanMs),
          Math.max(journalBytes, other.journalBytes),
          wasJournalDamaged || other.wasJournalDamaged);
    }

    /** For all shards, by the path of the log directory. */
    public static SortedMap<String, SyncMeasures> byDirectory(List<LogMeasures> shards) {
      SortedMap<String, SyncMeasures> sums = new TreeMap<>();
      for (LogMeasures shard : shards) {
        shard.directories().forEach(it -> sums.merge(it.path(), it.syncs(), SyncMeasures::plus));
      }
      return sums;
    }
  }

  /**
   * @param path of the log directory
   * @param offline whether the directory as a whole has failed
   * @param partitions number of the shard's partitions in it, for each condition
   * @param sizeBytes of all their segments
   */
  public record DirectoryMeasures(
      String path,
      boolean offline,
      Map<Condition, Integer> partitions,
      long sizeBytes,
      SyncMeasures syncs) {
    public DirectoryMeasures {
      partitions = Map.copyOf(partitions);
    }
  }

  /**
   * @param led partitions that this broker leads
   * @param followed partitions that it copies from their leaders
   * @param underReplicated number of led partitions with a replica that is not in sync
   * @param underMinIsr number of led partitions that refuse appends with acks=all at the moment
   * @param largestLag how many offsets the slowest follower is behind
   * @param pushedBytes of record batches sent to followers since the start
   * @param copiedBytes of record batches received from leaders and appended since the start
   */
  public record ReplicaMeasures(
      int led,
      int followed,
      int underReplicated,
      int underMinIsr,
      long largestLag,
      long pushedBytes,
      long copiedBytes) {
    /** For a shard without partitions. */
    public static final ReplicaMeasures NONE = new ReplicaMeasures(0, 0, 0, 0, 0, 0, 0);

    /** The sum for two shards. */
    public ReplicaMeasures plus(ReplicaMeasures other) {
      return new ReplicaMeasures(
          led + other.led,
          followed + other.followed,
          underReplicated + other.underReplicated,
          underMinIsr + other.underMinIsr,
          Math.max(largestLag, other.largestLag),
          pushedBytes + other.pushedBytes,
          copiedBytes + other.copiedBytes);
    }
  }

  /**
   * @param diskStalls whether worker threads write because the disk is slow
   * @param longestAppendWaitMs for a write or sync that a worker thread is still doing
   * @param appendedBytes since the start
   */
  public record LogMeasures(
      List<DirectoryMeasures> directories,
      boolean diskStalls,
      long longestAppendWaitMs,
      long appendedBytes,
      ReplicaMeasures replicas) {
    public LogMeasures {
      directories = List.copyOf(directories);
    }
  }
}
