package io.gofka.platform.config;

import java.util.Map;
import java.util.Optional;

/**
 * The effective settings of one topic: its overrides, and its broker's settings for all others. The
 * keys are in {@link TopicConfigs}. A value is parsed when it is read, so code that needs it for
 * each batch keeps it.
 */
public final class TopicConfig implements ConfigValues {
  /** Where the timestamp of a record comes from. */
  public enum TimestampType {
    CREATE_TIME,
    LOG_APPEND_TIME
  }

  /** What an acknowledgement guarantees. */
  public enum Durability {
    /** The operating system has the records: they survive a crash of the process. */
    OS,
    /** The records are on disk: they survive a power failure. */
    FSYNC
  }

  /** How batches are stored; {@link #PRODUCER} keeps the producer's compression. */
  public enum CompressionType {
    PRODUCER,
    UNCOMPRESSED,
    GZIP,
    SNAPPY,
    LZ4,
    ZSTD
  }

  /** The settings of a topic without overrides, with Kafka's defaults. */
  public static final TopicConfig DEFAULTS = of(BrokerConfig.DEFAULTS, Map.of());

  private final BrokerConfig broker;
  private final Map<String, String> overrides;

  private TopicConfig(BrokerConfig broker, Map<String, String> overrides) {
    this.broker = broker;
    this.overrides = overrides;
  }

  /**
   * @param overrides of the topic. One that isn't allowed is ignored: a stored value must not
   *     prevent a broker from starting.
   */
  public static TopicConfig of(BrokerConfig broker, Map<String, String> overrides) {
    return new TopicConfig(broker, overrides);
  }

  @Override
  public <T> Optional<T> find(ConfigKey<T> key) {
    TopicConfigs.KEYS.require(key);
    Optional<T> override = key.overrideIn(overrides);
    return override.isPresent() ? override : broker.inheritedText(key).map(key.parser());
  }

  /** Whether the topic has no value of its own for a setting, so that the broker's applies. */
  public boolean inherits(ConfigKey<?> key) {
    return key.overrideIn(overrides).isEmpty();
  }

  /** The text of a setting's effective value; empty if it has none. */
  public Optional<String> text(ConfigKey<?> key) {
    return inherits(key) ? broker.inheritedText(key) : Optional.of(overrides.get(key.name()));
  }

  /** Size at which a new segment is started. */
  public int segmentBytes() {
    return find(TopicConfigs.INTERNAL_SEGMENT_BYTES).orElse(get(TopicConfigs.SEGMENT_BYTES));
  }

  /** Empty if the topic validates neither keys nor values. */
  public Optional<SchemaValidation> validation() {
    return ValidationKeys.read(overrides);
  }

  public boolean tiered() {
    return get(TopicConfigs.REMOTE_STORAGE_ENABLE);
  }

  /** How long uploaded records stay on disk; negative for no limit. */
  public long localRetentionMs() {
    return local(get(TopicConfigs.LOCAL_RETENTION_MS), TopicConfigs.RETENTION_MS);
  }

  /** Up to which size uploaded records stay on disk; negative for no limit. */
  public long localRetentionBytes() {
    return local(get(TopicConfigs.LOCAL_RETENTION_BYTES), TopicConfigs.RETENTION_BYTES);
  }

  private long local(long local, ConfigKey<Long> total) {
    return local == TopicConfigs.SAME_AS_TOTAL ? get(total) : local;
  }

  /**
   * Whether the cleanup policy contains compact. A tiered topic is never compacted, although a
   * broker may be started with that default.
   */
  public boolean compacts() {
    return get(TopicConfigs.CLEANUP_POLICY).contains("compact") && !tiered();
  }

  /** Whether the cleanup policy contains delete; it may contain neither. */
  public boolean deletes() {
    return get(TopicConfigs.CLEANUP_POLICY).contains("delete");
  }
}
