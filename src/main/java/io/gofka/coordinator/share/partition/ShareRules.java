package io.gofka.coordinator.share.partition;

import static io.gofka.platform.config.GroupConfigs.ERRORS_DEADLETTERQUEUE_TOPIC_NAME;
import static io.gofka.platform.config.GroupConfigs.GOFKA_SHARE_KEY_ORDER;
import static io.gofka.platform.config.GroupConfigs.GOFKA_SHARE_RETRY_BACKOFF_MAX_MS;
import static io.gofka.platform.config.GroupConfigs.GOFKA_SHARE_RETRY_BACKOFF_MS;
import static io.gofka.platform.config.GroupConfigs.SHARE_AUTO_OFFSET_RESET;
import static io.gofka.platform.config.GroupConfigs.SHARE_DELIVERY_COUNT_LIMIT;
import static io.gofka.platform.config.GroupConfigs.SHARE_ISOLATION_LEVEL;
import static io.gofka.platform.config.GroupConfigs.SHARE_PARTITION_MAX_RECORD_LOCKS;
import static io.gofka.platform.config.GroupConfigs.SHARE_RECORD_LOCK_DURATION_MS;
import static io.gofka.platform.config.GroupConfigs.SHARE_RENEW_ACKNOWLEDGE_ENABLE;

import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.platform.config.GroupConfig;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a group that its share partitions follow, read once for each change.
 *
 * @param autoOffsetReset {@code earliest}, {@code latest}, or {@code by_duration:} and an ISO 8601
 *     duration
 * @param deadLetterTopic the topic that the group names; rejected records get dead letters only
 *     there
 * @param keepsGivenUp whether records at the delivery limit get dead letters: unless the group
 *     names an empty topic
 * @param copiesDeadLetters whether a dead letter has the key, value and headers of its record
 */
record ShareRules(
    int deliveryCountLimit,
    int lockDurationMs,
    int maxRecordLocks,
    int firstBackoffMs,
    int maxBackoffMs,
    boolean keyOrder,
    boolean allowsRenew,
    IsolationLevel isolationLevel,
    String autoOffsetReset,
    Optional<String> deadLetterTopic,
    boolean keepsGivenUp,
    boolean copiesDeadLetters) {

  static ShareRules of(GroupConfig config) {
    Optional<String> named =
        config.find(ERRORS_DEADLETTERQUEUE_TOPIC_NAME).filter(name -> !name.isEmpty());
    return new ShareRules(
        config.get(SHARE_DELIVERY_COUNT_LIMIT),
        config.get(SHARE_RECORD_LOCK_DURATION_MS),
        config.get(SHARE_PARTITION_MAX_RECORD_LOCKS),
        config.get(GOFKA_SHARE_RETRY_BACKOFF_MS),
        config.get(GOFKA_SHARE_RETRY_BACKOFF_MAX_MS),
        config.get(GOFKA_SHARE_KEY_ORDER),
        config.get(SHARE_RENEW_ACKNOWLEDGE_ENABLE),
        config.get(SHARE_ISOLATION_LEVEL).equals("read_committed")
            ? IsolationLevel.READ_COMMITTED
            : IsolationLevel.READ_UNCOMMITTED,
        config.get(SHARE_AUTO_OFFSET_RESET),
        named,
        named.isPresent() || !config.isOwn(ERRORS_DEADLETTERQUEUE_TOPIC_NAME),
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

  /** The pause between this delivery of a record and the next; 0 if either doesn't exist. */
  long backoffMs(int deliveryCount) {
    if (deliveryCount < 1 || deliveryCount >= deliveryCountLimit) {
      return 0;
    }
    int doublings = Math.min(deliveryCount - 1, Integer.SIZE - 1);
    return Math.min((long) firstBackoffMs << doublings, maxBackoffMs);
  }

  /**
   * The number of deliveries from which a record is suspected of making its consumers fail, and is
   * delivered with fewer others. Never reached with a limit of 2, as in Kafka.
   */
  int suspectFromCount() {
    return Math.max(2, (deliveryCountLimit + 1) / 2);
  }
}
