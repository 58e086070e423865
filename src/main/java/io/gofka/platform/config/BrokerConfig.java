package io.gofka.platform.config;

import io.gofka.common.Principal;
import io.gofka.platform.config.BrokerValues.Layer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The settings of one broker. Immutable: when a setting is altered while the broker runs, a new
 * instance replaces it. Each accessor is named after its key; {@link BrokerConfigs} explains them
 * with their units.
 */
public final class BrokerConfig extends BrokerValues {
  /** Consumers read from leaders only. */
  public static final String LEADER_REPLICA_SELECTOR =
      "org.apache.kafka.common.replica.LeaderSelector";

  /** Consumers read from replicas in their own rack. */
  public static final String RACK_AWARE_REPLICA_SELECTOR =
      "org.apache.kafka.common.replica.RackAwareReplicaSelector";

  /** All settings have their defaults. */
  public static final BrokerConfig DEFAULTS = of(Map.of());

  private final Layer staticLayer;

  private BrokerConfig(List<Layer> layers, List<ConfigError> refused) {
    super(layers, refused);
    this.staticLayer = layers.get(layers.size() - 1);
  }

  /**
   * @param staticValues from the file and the environment
   * @throws IllegalArgumentException when a value is not allowed; call {@link
   *     BrokerConfigs#validate} before, which returns all mistakes
   */
  public static BrokerConfig of(Map<String, String> staticValues) {
    List<ConfigError> refused = new ArrayList<>();
    Layer layer = accepted(ConfigSource.STATIC_BROKER_CONFIG, staticValues, refused);
    if (!refused.isEmpty()) {
      throw new IllegalArgumentException(refused.get(0).message());
    }
    return new BrokerConfig(List.of(layer), List.of());
  }

  /**
   * The same static settings with other dynamic ones. Dynamic values that are not allowed are
   * ignored and returned by {@link #refusedDynamicValues}: a stored value must not prevent the
   * broker from starting.
   *
   * @param clusterDefaults dynamic settings for all brokers
   * @param perBroker dynamic settings of this broker
   */
  public BrokerConfig withDynamic(
      Map<String, String> clusterDefaults, Map<String, String> perBroker) {
    List<ConfigError> refused = new ArrayList<>();
    List<Layer> layers = new ArrayList<>();
    layers.add(accepted(ConfigSource.DYNAMIC_BROKER_CONFIG, perBroker, refused));
    layers.add(accepted(ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG, clusterDefaults, refused));
    layers.add(staticLayer);
    return new BrokerConfig(layers, refused);
  }

  /** The same with the numeric id that the controllers have assigned to the node. */
  public BrokerConfig withNodeId(int nodeId) {
    Map<String, String> values = new TreeMap<>(staticLayer.values());
    values.put("node.id", Integer.toString(nodeId));
    return of(values);
  }

  // Listeners and connections.

  /** The addresses to listen at, at least one. */
  public List<Listener> listeners() {
    return Listener.parse(listValue("listeners"));
  }

  /** Whether {@link #listeners} are not just the default. */
  public boolean setsListeners() {
    return setText("listeners").isPresent();
  }

  /** The names of the listeners that belong to the node's controller. */
  public Set<String> controllerListenerNames() {
    List<?> names = (List<?>) optionalValue("controller.listener.names").orElse(List.of());
    return names.stream()
        .map(name -> name.toString().trim().toUpperCase(Locale.ROOT))
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * The addresses that clients are told to connect to; empty when each client uses the address at
   * which it has connected.
   */
  public Optional<List<Listener>> advertisedListeners() {
    return optionalValue("advertised.listeners")
        .map(value -> Listener.parseAdvertised((List<?>) value));
  }

  /** The security settings of the listener with this name. */
  public ListenerConfig listener(String name) {
    return new ListenerConfig(this, name.toUpperCase(Locale.ROOT), Optional.empty());
  }

  /**
   * The protocol that the name of a listener stands for; empty when there is none. Names of
   * controller listeners stand for PLAINTEXT as long as the map isn't set.
   */
  public Optional<SecurityProtocol> securityProtocolOf(String listener) {
    String map = "listener.security.protocol.map";
    for (Map.Entry<String, String> pair : Pairs.parse(stringValue(map)).entrySet()) {
      if (pair.getKey().equalsIgnoreCase(listener)) {
        return SecurityProtocol.named(pair.getValue());
      }
    }
    return setText(map).isEmpty() && controllerListenerNames().contains(listener)
        ? Optional.of(SecurityProtocol.PLAINTEXT)
        : Optional.empty();
  }

  /** Whether the listener of this name admits only clients with SASL or a certificate. */
  public boolean needsLogin(String listener) {
    return securityProtocolOf(listener)
        .filter(
            protocol ->
                protocol.sasl()
                    || (protocol.tls()
                        && listener(listener)
                            .text("ssl.client.auth")
                            .filter("required"::equalsIgnoreCase)
                            .isPresent()))
        .isPresent();
  }

  /** Empty when there is no authorizer. */
  public String authorizerClassName() {
    return stringValue(BrokerAclKeys.AUTHORIZER);
  }

  public Set<Principal> superUsers() {
    return BrokerAclKeys.principals(stringValue(BrokerAclKeys.SUPER_USERS));
  }

  public boolean allowEveryoneIfNoAclFound() {
    return booleanValue(BrokerAclKeys.ALLOW_EVERYONE);
  }

  /** The listener that stays reachable when {@code max.connections} is reached. */
  public String interBrokerListenerName() {
    return optionalValue("inter.broker.listener.name")
        .map(name -> name.toString().trim().toUpperCase(Locale.ROOT))
        .orElse("PLAINTEXT");
  }

  public int socketListenBacklogSize() {
    return intValue("socket.listen.backlog.size");
  }

  /** -1 for the operating system's choice. */
  public int socketSendBufferBytes() {
    return intValue("socket.send.buffer.bytes");
  }

  /** -1 for the operating system's choice. */
  public int socketReceiveBufferBytes() {
    return intValue("socket.receive.buffer.bytes");
  }

  public int socketRequestMaxBytes() {
    return intValue("socket.request.max.bytes");
  }

  /** 0 or less when the node chooses a limit. */
  public long queuedMaxRequestBytes() {
    return longValue("queued.max.request.bytes");
  }

  public int maxConnections() {
    return intValue("max.connections");
  }

  public int maxConnectionCreationRate() {
    return intValue("max.connection.creation.rate");
  }

  public int quotaWindowNum() {
    return intValue("quota.window.num");
  }

  public int quotaWindowSizeSeconds() {
    return intValue("quota.window.size.seconds");
  }

  public int controllerQuotaWindowNum() {
    return intValue("controller.quota.window.num");
  }

  public int controllerQuotaWindowSizeSeconds() {
    return intValue("controller.quota.window.size.seconds");
  }

  public int telemetryMaxBytes() {
    return intValue("telemetry.max.bytes");
  }

  public int maxShareSessions() {
    return intValue("group.share.max.share.sessions");
  }

  public boolean errorsDeadletterqueueAutoCreateTopicsEnable() {
    return booleanValue(DeadLetterKeys.AUTO_CREATE);
  }

  public String errorsDeadletterqueueTopicNamePrefix() {
    return stringValue(DeadLetterKeys.TOPIC_PREFIX);
  }

  public int maxConnectionsPerIp() {
    return intValue("max.connections.per.ip");
  }

  /** For one listener; {@link #maxConnections} if it isn't set. */
  public int maxConnectionsOf(String listener) {
    return setText(BrokerNetworkKeys.maxConnectionsOf(listener))
        .map(Integer::parseInt)
        .orElseGet(this::maxConnections);
  }

  /** Limits by address or host name, which replace {@link #maxConnectionsPerIp}. */
  public Map<String, Integer> maxConnectionsPerIpOverrides() {
    return overridesPerIp();
  }

  public int connectionFailedAuthenticationDelayMs() {
    return intValue("connection.failed.authentication.delay.ms");
  }

  /** Empty when delegation tokens are disabled. */
  public Optional<String> delegationTokenSecretKey() {
    return optionalValue("delegation.token.secret.key")
        .map(String.class::cast)
        .filter(key -> !key.isEmpty());
  }

  public long delegationTokenExpiryTimeMs() {
    return durationMs("delegation.token.expiry.time.ms");
  }

  public long delegationTokenMaxLifetimeMs() {
    return durationMs("delegation.token.max.lifetime.ms");
  }

  /** Negative for no limit. */
  public long connectionsMaxIdleMs() {
    return longValue("connections.max.idle.ms");
  }

  public int requestTimeoutMs() {
    return intValue("request.timeout.ms");
  }

  public int fetchMaxBytes() {
    return intValue("fetch.max.bytes");
  }

  public int maxIncrementalFetchSessionCacheSlots() {
    return intValue("max.incremental.fetch.session.cache.slots");
  }

  public int maxRequestPartitionSizeLimit() {
    return intValue("max.request.partition.size.limit");
  }

  // Identity and topics.

  public int nodeId() {
    return intValue("node.id");
  }

  public int controllerQuorumElectionTimeoutMs() {
    return intValue("controller.quorum.election.timeout.ms");
  }

  public long metadataLogMaxRecordBytesBetweenSnapshots() {
    return longValue("metadata.log.max.record.bytes.between.snapshots");
  }

  public long metadataLogMaxSnapshotIntervalMs() {
    return durationMs("metadata.log.max.snapshot.interval.ms");
  }

  /** One of the two class names above; empty for the leader. */
  public Optional<String> replicaSelectorClass() {
    return optionalValue("replica.selector.class").map(String.class::cast);
  }

  /** The rack or availability zone of this broker. */
  public Optional<String> brokerRack() {
    return optionalValue("broker.rack").map(String.class::cast);
  }

  public int numPartitions() {
    return intValue("num.partitions");
  }

  public int defaultReplicationFactor() {
    return intValue("default.replication.factor");
  }

  /** Whether somebody has given the setting a value, be it the default one. */
  public boolean isSet(String name) {
    return setText(name).isPresent();
  }

  public boolean autoCreateTopicsEnable() {
    return booleanValue("auto.create.topics.enable");
  }

  public boolean deleteTopicEnable() {
    return booleanValue("delete.topic.enable");
  }

  public int minInsyncReplicas() {
    return intValue("min.insync.replicas");
  }

  public boolean uncleanLeaderElectionEnable() {
    return booleanValue("unclean.leader.election.enable");
  }

  public boolean autoLeaderRebalanceEnable() {
    return booleanValue("auto.leader.rebalance.enable");
  }

  public long leaderImbalanceCheckIntervalSeconds() {
    return Math.min(longValue("leader.imbalance.check.interval.seconds"), Integer.MAX_VALUE);
  }

  public boolean controlledShutdownEnable() {
    return booleanValue("controlled.shutdown.enable");
  }

  public long replicaLagTimeMaxMs() {
    return durationMs("replica.lag.time.max.ms");
  }

  public long leaderReplicationThrottledRate() {
    return longValue("leader.replication.throttled.rate");
  }

  public long followerReplicationThrottledRate() {
    return longValue("follower.replication.throttled.rate");
  }

  public long replicaAlterLogDirsIoMaxBytesPerSecond() {
    return longValue("replica.alter.log.dirs.io.max.bytes.per.second");
  }

  public long replicaHighWatermarkCheckpointIntervalMs() {
    String name = "replica.high.watermark.checkpoint.interval.ms";
    return pauseMs(name, longValue(name));
  }

  // Logs.

  public int messageMaxBytes() {
    return intValue("message.max.bytes");
  }

  /**
   * Age at which segments are deleted, -1 for never. The setting in ms takes precedence over
   * minutes, and minutes over hours.
   */
  public long logRetentionMs() {
    return inheritedLong("retention.ms");
  }

  /** Negative for no limit. */
  public long logRetentionBytes() {
    return longValue("log.retention.bytes");
  }

  /** Time after which a new segment is started. The setting in ms takes precedence over hours. */
  public long logRollMs() {
    return inheritedLong("segment.ms");
  }

  /**
   * Upper limit of the random time subtracted from {@link #logRollMs}. The setting in ms takes
   * precedence over hours.
   */
  public long logRollJitterMs() {
    return inheritedLong("segment.jitter.ms");
  }

  /** Time until appended records are synced to disk, {@link Long#MAX_VALUE} for never. */
  public long logFlushIntervalMs() {
    return inheritedLong("flush.ms");
  }

  public int logSegmentBytes() {
    return intValue("log.segment.bytes");
  }

  public long logRetentionCheckIntervalMs() {
    return durationMs("log.retention.check.interval.ms");
  }

  public long logFlushSchedulerIntervalMs() {
    return longValue("log.flush.scheduler.interval.ms");
  }

  public int logFlushOffsetCheckpointIntervalMs() {
    return intValue("log.flush.offset.checkpoint.interval.ms");
  }

  public int logFlushStartOffsetCheckpointIntervalMs() {
    return intValue("log.flush.start.offset.checkpoint.interval.ms");
  }

  public long logInitialTaskDelayMs() {
    return longValue("log.initial.task.delay.ms");
  }

  public long logSegmentDeleteDelayMs() {
    return longValue("log.segment.delete.delay.ms");
  }

  public int producerIdExpirationMs() {
    return intValue("producer.id.expiration.ms");
  }

  public int producerIdExpirationCheckIntervalMs() {
    return intValue("producer.id.expiration.check.interval.ms");
  }

  public boolean logCleanerEnable() {
    return booleanValue("log.cleaner.enable");
  }

  public int logCleanerThreads() {
    return intValue("log.cleaner.threads");
  }

  public long logCleanerBackoffMs() {
    return durationMs("log.cleaner.backoff.ms");
  }

  public long logCleanerDedupeBufferSize() {
    return longValue("log.cleaner.dedupe.buffer.size");
  }

  public int logCleanerIoBufferSize() {
    return intValue("log.cleaner.io.buffer.size");
  }

  public double logCleanerIoBufferLoadFactor() {
    return Math.max(0, Math.min(1, doubleValue("log.cleaner.io.buffer.load.factor")));
  }

  public double logCleanerIoMaxBytesPerSecond() {
    return doubleValue("log.cleaner.io.max.bytes.per.second");
  }

  // Groups and offsets.

  public int groupMinSessionTimeoutMs() {
    return intValue("group.min.session.timeout.ms");
  }

  public int groupMaxSessionTimeoutMs() {
    return intValue("group.max.session.timeout.ms");
  }

  public int groupInitialRebalanceDelayMs() {
    return Math.max(0, intValue("group.initial.rebalance.delay.ms"));
  }

  public int groupMaxSize() {
    return intValue("group.max.size");
  }

  public int offsetMetadataMaxBytes() {
    return intValue("offset.metadata.max.bytes");
  }

  /** How long committed offsets are kept after the group has become empty. */
  public long offsetsRetentionMs() {
    return TimeUnit.MINUTES.toMillis(intValue("offsets.retention.minutes"));
  }

  public long offsetsRetentionCheckIntervalMs() {
    return durationMs("offsets.retention.check.interval.ms");
  }

  public int offsetsTopicNumPartitions() {
    return intValue("offsets.topic.num.partitions");
  }

  public short offsetsTopicReplicationFactor() {
    return shortValue("offsets.topic.replication.factor");
  }

  public int offsetsTopicSegmentBytes() {
    return intValue("offsets.topic.segment.bytes");
  }

  public int offsetsTopicCompressionCodec() {
    return intValue("offsets.topic.compression.codec");
  }

  public int offsetsLoadBufferSize() {
    return intValue("offsets.load.buffer.size");
  }

  public int offsetsCommitTimeoutMs() {
    return intValue("offsets.commit.timeout.ms");
  }

  // Transactions.

  public boolean transactionPartitionVerificationEnable() {
    return booleanValue("transaction.partition.verification.enable");
  }

  public int transactionMaxTimeoutMs() {
    return intValue("transaction.max.timeout.ms");
  }

  public int transactionalIdExpirationMs() {
    return intValue("transactional.id.expiration.ms");
  }

  public int transactionalIdExpiryCheckIntervalMs() {
    return intValue("transaction.remove.expired.transaction.cleanup.interval.ms");
  }

  public int transactionStateLogLoadBufferSize() {
    return intValue("transaction.state.log.load.buffer.size");
  }

  public int transactionStateLogNumPartitions() {
    return intValue("transaction.state.log.num.partitions");
  }

  public short transactionStateLogReplicationFactor() {
    return shortValue("transaction.state.log.replication.factor");
  }

  public int transactionStateLogMinIsr() {
    return intValue("transaction.state.log.min.isr");
  }

  public int transactionStateLogSegmentBytes() {
    return intValue("transaction.state.log.segment.bytes");
  }

  public int shareCoordinatorStateTopicNumPartitions() {
    return intValue("share.coordinator.state.topic.num.partitions");
  }

  public short shareCoordinatorStateTopicReplicationFactor() {
    return shortValue("share.coordinator.state.topic.replication.factor");
  }

  public short shareCoordinatorStateTopicMinIsr() {
    return shortValue("share.coordinator.state.topic.min.isr");
  }

  public int shareCoordinatorStateTopicSegmentBytes() {
    return intValue("share.coordinator.state.topic.segment.bytes");
  }

  public int shareCoordinatorStateTopicCompressionCodec() {
    return intValue("share.coordinator.state.topic.compression.codec");
  }

  public int shareCoordinatorStateTopicPruneIntervalMs() {
    return intValue("share.coordinator.state.topic.prune.interval.ms");
  }

  public int shareCoordinatorLoadBufferSize() {
    return intValue("share.coordinator.load.buffer.size");
  }

  public int shareCoordinatorSnapshotUpdateRecordsPerSnapshot() {
    return intValue("share.coordinator.snapshot.update.records.per.snapshot");
  }

  public int shareCoordinatorColdPartitionSnapshotIntervalMs() {
    return intValue("share.coordinator.cold.partition.snapshot.interval.ms");
  }

  public int shareCoordinatorWriteTimeoutMs() {
    return intValue("share.coordinator.write.timeout.ms");
  }

  private long inheritedLong(String topicKey) {
    return inheritedText(TopicConfigs.KEYS.get(topicKey)).map(Long::valueOf).orElseThrow();
  }

  private Map<String, Integer> overridesPerIp() {
    Map<String, Integer> limits = new TreeMap<>();
    Pairs.parse(stringValue("max.connections.per.ip.overrides"))
        .forEach((address, limit) -> limits.put(address, Integer.valueOf(limit)));
    return limits;
  }
}
