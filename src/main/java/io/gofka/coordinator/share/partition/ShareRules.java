package io.gofka.coordinator.share.partition;

import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.platform.config.GroupConfig;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a group that its share partitions follow, read once for each change.
 *
 * @param autoOffsetReset as {@link GroupConfig#autoOffsetReset}
 * @param deadLetterTopic empty when records that are given up are just archived
 * @param copiesDeadLetters whether a dead letter has the key, value and headers of its record
 */
record ShareRules(
    int deliveryCountLimit,
    int lockDurationMs,
    int maxRecordLocks,
    boolean allowsRenew,
    IsolationLevel isolationLevel,
    String autoOffsetReset,
    Optional<String> deadLetterTopic,
    boolean copiesDeadLetters) {

  static ShareRules of(GroupConfig config) {
    return new ShareRules(
        config.deliveryCountLimit(),
        config.recordLockDurationMs(),
        config.partitionMaxRecordLocks(),
        config.renewAcknowledgeEnable(),
        config.readsCommitted() ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED,
        config.autoOffsetReset(),
        config.deadLetterTopic(),
        config.copiesDeadLetters());
  }

  /**
   * What to look up in the log for the first start offset: a timestamp, or a constant of {@link
   * FindOffsets}.
   *
   * @param timestampMs the wall clock
   */
  long startTimestamp(long timestampMs) {
    return switch (autoOffsetReset) {
      case "earliest" -> FindOffsets.EARLIEST;
      case "latest" -> FindOffsets.LATEST;
      default -> {
        Duration ago = Duration.parse(autoOffsetReset.substring(autoOffsetReset.indexOf(':') + 1));
        yield ago.compareTo(Duration.ofMillis(timestampMs)) < 0 ? timestampMs - ago.toMillis() : 0;
      }
    };
  }

  /**
   * The number of deliveries from which a record is suspected of making its consumers fail, and is
   * delivered with fewer others. Never reached with a limit of 2, as in Kafka.
   */
  int suspectFromCount() {
    return Math.max(2, (deliveryCountLimit + 1) / 2);
  }
}
