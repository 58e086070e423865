package io.gofka.coordinator.group.table;

import static io.gofka.platform.config.BrokerGroupKeys.GROUP_INITIAL_REBALANCE_DELAY_MS;
import static io.gofka.platform.config.BrokerGroupKeys.GROUP_MAX_SESSION_TIMEOUT_MS;
import static io.gofka.platform.config.BrokerGroupKeys.GROUP_MAX_SIZE;
import static io.gofka.platform.config.BrokerGroupKeys.GROUP_MIN_SESSION_TIMEOUT_MS;
import static io.gofka.platform.config.BrokerGroupKeys.OFFSETS_COMMIT_TIMEOUT_MS;
import static io.gofka.platform.config.BrokerGroupKeys.OFFSETS_LOAD_BUFFER_SIZE;
import static io.gofka.platform.config.BrokerGroupKeys.OFFSETS_RETENTION_CHECK_INTERVAL_MS;
import static io.gofka.platform.config.BrokerGroupKeys.OFFSETS_RETENTION_MINUTES;
import static io.gofka.platform.config.BrokerGroupKeys.OFFSETS_TOPIC_COMPRESSION_CODEC;
import static io.gofka.platform.config.BrokerGroupKeys.OFFSET_METADATA_MAX_BYTES;

import io.gofka.platform.config.BrokerConfig;
import java.util.concurrent.TimeUnit;

/**
 * Settings of the group coordinator; times in ms.
 *
 * @param offsetsRetentionMs {@code offsets.retention.minutes}: how long offsets are kept after the
 *     last member has left the group; at least that long unless {@link #isOffsetsRetentionSet}
 * @param offsetsRetentionCheckIntervalMs {@code offsets.retention.check.interval.ms}
 * @param offsetsCommitTimeoutMs {@code offsets.commit.timeout.ms}: how long a request waits for the
 *     in-sync replicas
 * @param offsetsLoadBufferSize {@code offsets.load.buffer.size}: bytes read at once when a
 *     partition is loaded
 * @param offsetsTopicCompressionCodec {@code offsets.topic.compression.codec}: how records are
 *     compressed, by the codec's number
 * @param offsetMetadataMaxBytes {@code offset.metadata.max.bytes}
 * @param groupInitialRebalanceDelayMs {@code group.initial.rebalance.delay.ms}: how long an empty
 *     group waits for more members
 * @param groupMinSessionTimeoutMs {@code group.min.session.timeout.ms}
 * @param groupMaxSessionTimeoutMs {@code group.max.session.timeout.ms}
 * @param groupMaxSize {@code group.max.size}: members of one group
 * @param broker the static settings, of which the newer kinds of groups read theirs
 */
public record GroupSettings(
    long offsetsRetentionMs,
    long offsetsRetentionCheckIntervalMs,
    int offsetsCommitTimeoutMs,
    int offsetsLoadBufferSize,
    int offsetsTopicCompressionCodec,
    int offsetMetadataMaxBytes,
    int groupInitialRebalanceDelayMs,
    int groupMinSessionTimeoutMs,
    int groupMaxSessionTimeoutMs,
    int groupMaxSize,
    BrokerConfig broker) {

  public static GroupSettings of(BrokerConfig config) {
    return new GroupSettings(
        TimeUnit.MINUTES.toMillis(config.get(OFFSETS_RETENTION_MINUTES)),
        config.get(OFFSETS_RETENTION_CHECK_INTERVAL_MS),
        config.get(OFFSETS_COMMIT_TIMEOUT_MS),
        config.get(OFFSETS_LOAD_BUFFER_SIZE),
        config.get(OFFSETS_TOPIC_COMPRESSION_CODEC),
        config.get(OFFSET_METADATA_MAX_BYTES),
        config.get(GROUP_INITIAL_REBALANCE_DELAY_MS),
        config.get(GROUP_MIN_SESSION_TIMEOUT_MS),
        config.get(GROUP_MAX_SESSION_TIMEOUT_MS),
        config.get(GROUP_MAX_SIZE),
        config);
  }

  public boolean isOffsetsRetentionSet() {
    return broker.isSet(OFFSETS_RETENTION_MINUTES);
  }
}
