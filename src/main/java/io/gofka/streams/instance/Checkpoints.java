package io.gofka.streams.instance;

import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.TopicShape;
import java.time.Instant;
import java.util.Optional;

/** When local state can be brought up to date from its topic, and when it must be thrown away. */
final class Checkpoints {
  /** The {@code delete.retention.ms} of changelogs, and Kafka's default. */
  static final long TOMBSTONES_KEPT_MS = TopicShape.DEFAULT_DELETE_RETENTION_MS;

  /** A shorter time would let each pause of a broker cost a restore. */
  private static final long MIN_TOMBSTONES_KEPT_MS = 120_000;

  private Checkpoints() {}

  /** A longer setting doesn't count, since it may have been raised only a moment ago. */
  static long tombstonesKeptMs(TopicShape topic) {
    return Math.min(topic.deleteRetentionMs(), TOMBSTONES_KEPT_MS);
  }

  /** A long restore would never end if it began again after a short time. */
  static long whileReading(long keptMs, boolean hasReachedEnd) {
    return hasReachedEnd ? Math.max(keptMs, MIN_TOMBSTONES_KEPT_MS) : TOMBSTONES_KEPT_MS;
  }

  static boolean isTooOld(Checkpoint checkpoint, long keptMs, long timestampMs) {
    return timestampMs - checkpoint.timestampMs() > keptMs / 2;
  }

  static Optional<String> whyUseless(
      Checkpoint checkpoint, LogEnds log, long keptMs, long timestampMs) {
    if (!checkpoint.topicId().equals(log.topicId())) {
      return Optional.of("the topic has been deleted and made again");
    }
    if (checkpoint.offset() < log.logStartOffset() || checkpoint.offset() > log.highWatermark()) {
      return Optional.of(
          "it is at offset %s, and the topic goes from %s to %s"
              .formatted(checkpoint.offset(), log.logStartOffset(), log.highWatermark()));
    }
    return isTooOld(checkpoint, keptMs, timestampMs)
        ? Optional.of(
            "it was last up to date at %s, and tombstones may have been removed since"
                .formatted(Instant.ofEpochMilli(checkpoint.timestampMs())))
        : Optional.empty();
  }

  /** Of an empty state. The tombstones of all that it reads stay for their time from now on. */
  static Checkpoint atBeginning(LogEnds log, long timestampMs) {
    return new Checkpoint(log.topicId(), log.logStartOffset(), timestampMs);
  }

  static Checkpoint after(Checkpoint before, Fetched answer) {
    return new Checkpoint(
        before.topicId(),
        answer.position(),
        answer.position() >= answer.lastStableOffset()
            ? answer.asked().timestampMs()
            : before.timestampMs());
  }
}
