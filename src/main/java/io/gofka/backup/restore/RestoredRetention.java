package io.gofka.backup.restore;

import io.gofka.backup.BackupException;
import io.gofka.backup.format.Piece;
import io.gofka.backup.format.SavedPartition;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.store.ChainReader;
import io.gofka.common.TopicRisks;
import io.gofka.protocol.record.RecordBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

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
      // The first pack is enough for an estimate. The hour to look must hold in every partition.
      Set<Long> firstNumbers =
          saved.partitions().stream().map(SavedPartition::firstNumber).collect(Collectors.toSet());
      long oldestMs =
          packs.stream()
              .filter(pack -> firstNumbers.contains(pack.name().number()))
              .limit(savedMs < TIME_TO_LOOK_MS ? packs.size() : 1)
              .flatMapToLong(pack -> oldest(saved, pack, chains))
              .min()
              .orElse(timestampMs - ageMs);
      long oldestAgeMs = Math.max(0, timestampMs - oldestMs);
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
   * The oldest timestamp of each partition that begins in the pack. If all batches of a partition
   * in the pack are deleted, their newest timestamp is the bound.
   */
  private static LongStream oldest(SavedTopic saved, ChainReader.Found pack, ChainReader chains) {
    Map<Integer, Long> oldestKept = new HashMap<>();
    Map<Integer, Long> newestDeleted = new HashMap<>();
    try {
      for (Piece piece : chains.load(pack)) {
        int index = piece.partition();
        if (index < 0
            || index >= saved.partitions().size()
            || saved.partitions().get(index).firstNumber() != pack.name().number()) {
          continue;
        }
        for (RecordBatch batch : piece.batches()) {
          if (batch.maxTimestamp() < 0) {
            continue;
          }
          if (batch.nextOffset() > saved.partitions().get(index).startOffset()) {
            oldestKept.merge(index, batch.maxTimestamp(), Math::min);
          } else {
            newestDeleted.merge(index, batch.maxTimestamp(), Math::max);
          }
        }
      }
    } catch (BackupException unreadable) {
      return LongStream.empty(); // The restore reports it, with the offsets that are readable.
    }
    newestDeleted.forEach(oldestKept::putIfAbsent);
    return oldestKept.values().stream().mapToLong(Long::longValue);
  }
}
