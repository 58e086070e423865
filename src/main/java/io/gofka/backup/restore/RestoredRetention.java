package io.gofka.backup.restore;

import io.gofka.backup.BackupException;
import io.gofka.backup.format.Piece;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.store.ChainReader;
import io.gofka.common.TopicRisks;
import io.gofka.protocol.record.RecordBatch;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The retention of a restored topic.
 *
 * @param changed replaces the point's settings, which would delete the restored records
 * @param firstDeletionInMs from now until retention may delete a restored record; empty for never
 */
public record RestoredRetention(Map<String, String> changed, OptionalLong firstDeletionInMs) {
  static final RestoredRetention UNLIMITED =
      new RestoredRetention(
          Map.of("retention.ms", "-1", "retention.bytes", "-1"), OptionalLong.empty());

  /** A retention is made longer if the point's age is more than this part of it. */
  private static final int RETENTION_PARTS = 10;

  /** A shorter retention leaves a person this time to look at the records. */
  private static final long TIME_TO_LOOK_MS = 3_600_000;

  /**
   * For a topic that takes the place of the saved topic.
   *
   * @param packs all that the topic needs
   * @param timestampMs the present
   * @param ageMs of the point
   */
  static RestoredRetention of(
      SavedTopic saved,
      List<ChainReader.Found> packs,
      ChainReader chains,
      long timestampMs,
      long ageMs) {
    long savedMs = limit(saved, "retention.ms");
    long retentionMs =
        savedMs < Long.MAX_VALUE && ageMs > savedMs / RETENTION_PARTS ? savedMs + ageMs : savedMs;
    OptionalLong firstDeletionInMs = OptionalLong.empty();
    if (savedMs < Long.MAX_VALUE && !packs.isEmpty()) {
      long oldestAgeMs =
          Math.max(
              0, timestampMs - oldest(saved, packs.get(0), chains).orElse(timestampMs - ageMs));
      if (savedMs < TIME_TO_LOOK_MS) {
        retentionMs = Math.max(savedMs + ageMs, oldestAgeMs) + TIME_TO_LOOK_MS;
      }
      firstDeletionInMs = OptionalLong.of(Math.max(0, retentionMs - oldestAgeMs));
    }
    long sizeBytes = packs.stream().mapToLong(pack -> pack.object().sizeBytes()).sum();
    return new RestoredRetention(
        retentionMs == savedMs ? Map.of() : Map.of("retention.ms", Long.toString(retentionMs)),
        sizeBytes > limit(saved, "retention.bytes") ? OptionalLong.of(0) : firstDeletionInMs);
  }

  /** The maximum for a limit that isn't set, or that the topic's cleanup policy ignores. */
  static long limit(SavedTopic topic, String key) {
    Map<String, String> settings = topic.settings().effective();
    return TopicRisks.limit(settings, key)
        .filter(any -> TopicRisks.deletes(settings))
        .orElse(Long.MAX_VALUE);
  }

  /**
   * The oldest timestamp in the pack. If all its batches are deleted, their newest is the bound.
   */
  private static OptionalLong oldest(
      SavedTopic saved, ChainReader.Found first, ChainReader chains) {
    var kept = new LongSummaryStatistics();
    var deleted = new LongSummaryStatistics();
    try {
      for (Piece piece : chains.load(first)) {
        for (RecordBatch batch : piece.batches()) {
          if (batch.maxTimestamp() >= 0
              && piece.partition() >= 0
              && piece.partition() < saved.partitions().size()) {
            long start = saved.partitions().get(piece.partition()).startOffset();
            (batch.nextOffset() > start ? kept : deleted).accept(batch.maxTimestamp());
          }
        }
      }
    } catch (BackupException unreadable) {
      return OptionalLong.empty(); // The restore reports it, with the offsets that are readable.
    }
    if (kept.getCount() > 0) {
      return OptionalLong.of(kept.getMin());
    }
    return deleted.getCount() > 0 ? OptionalLong.of(deleted.getMax()) : OptionalLong.empty();
  }
}
