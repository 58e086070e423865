package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.DeadLetterNames;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.platform.config.TopicPolicyKeys;
import java.util.Map;
import java.util.Optional;

/**
 * Checks a topic against the rules of {@link TopicPolicyKeys}; each check throws {@link
 * ApiException} with POLICY_VIOLATION. A topic that is older than a rule may break it, and may
 * change in every way that takes it no further from the rule.
 */
final class TopicPolicy {
  private static final long UNLIMITED = Long.MAX_VALUE;

  private final BrokerConfig rules;
  private final String subject;

  private TopicPolicy(BrokerConfig rules, String subject) {
    this.rules = rules;
    this.subject = subject;
  }

  static TopicPolicy of(BrokerConfig cluster, String topic) {
    boolean exempt =
        TopicImage.isInternal(topic)
            || topic.equals(TopicImage.SCHEMAS)
            || topic.equals(DeadLetterNames.shared(cluster))
            || cluster
                .find(TopicPolicyKeys.EXEMPT_PATTERN)
                .filter(it -> it.matches(topic))
                .isPresent();
    return new TopicPolicy(exempt ? BrokerConfig.DEFAULTS : cluster, "Topic '" + topic + "'");
  }

  void checkNew(String name, int partitions, int replicationFactor) {
    if (rules.find(TopicPolicyKeys.NAME_PATTERN).filter(it -> !it.matches(name)).isPresent()) {
      throw violation(TopicPolicyKeys.NAME_PATTERN, "its name doesn't match");
    }
    checkPartitions(partitions);
    checkReplicationFactor(Optional.empty(), replicationFactor);
  }

  boolean allowsMinIsr(int value) {
    return value >= rules.find(TopicPolicyKeys.MIN_INSYNC_REPLICAS).orElse(0L);
  }

  /** The highest allowed replication factor up to {@code wanted}. */
  int replicasUpTo(int wanted) {
    return Math.clamp(
        rules.find(TopicPolicyKeys.MAX_REPLICATION_FACTOR).orElse(UNLIMITED), 1, wanted);
  }

  void checkPartitions(long count) {
    if (count > rules.find(TopicPolicyKeys.MAX_PARTITIONS).orElse(UNLIMITED)) {
      throw violation(TopicPolicyKeys.MAX_PARTITIONS, "it would have " + count + " partitions");
    }
  }

  /**
   * @param before empty for a new topic
   */
  void checkReplicationFactor(Optional<Long> before, long after) {
    String how = "its replication factor would be " + after;
    if (fallsBelow(rules.find(TopicPolicyKeys.MIN_REPLICATION_FACTOR), before, after)) {
      throw violation(TopicPolicyKeys.MIN_REPLICATION_FACTOR, how);
    }
    if (risesAbove(rules.find(TopicPolicyKeys.MAX_REPLICATION_FACTOR), before, after)) {
      throw violation(TopicPolicyKeys.MAX_REPLICATION_FACTOR, how);
    }
  }

  /**
   * @param before empty for a new topic
   */
  void checkSettings(Optional<TopicConfig> before, TopicConfig after) {
    ConfigKey<Integer> minIsr = TopicConfigs.MIN_INSYNC_REPLICAS;
    if (fallsBelow(
        rules.find(TopicPolicyKeys.MIN_INSYNC_REPLICAS),
        before.map(it -> it.get(minIsr).longValue()),
        after.get(minIsr))) {
      throw violation(
          TopicPolicyKeys.MIN_INSYNC_REPLICAS,
          "its min.insync.replicas would be " + after.get(minIsr) + origin(after, minIsr));
    }
    checkRetention(TopicPolicyKeys.MAX_RETENTION_MS, TopicConfigs.RETENTION_MS, before, after);
    checkRetention(
        TopicPolicyKeys.MAX_RETENTION_BYTES, TopicConfigs.RETENTION_BYTES, before, after);
  }

  private void checkRetention(
      ConfigKey<Long> rule, ConfigKey<Long> key, Optional<TopicConfig> before, TopicConfig after) {
    long kept = retention(after, key);
    if (risesAbove(rules.find(rule), before.map(it -> retention(it, key)), kept)) {
      if (!after.deletes()) {
        throw violation(rule, "its retention without a cleanup.policy would be unlimited");
      }
      String value = kept == UNLIMITED ? "unlimited" : Long.toString(kept);
      throw violation(rule, "its " + key.name() + " would be " + value + origin(after, key));
    }
  }

  private static String origin(TopicConfig topic, ConfigKey<?> key) {
    return topic.inherits(key) ? " (the broker's default)" : "";
  }

  /** Retention has no meaning for a topic that is only compacted, so every bound allows it. */
  private static long retention(TopicConfig topic, ConfigKey<Long> key) {
    if (!topic.deletes()) {
      return topic.compacts() ? 0 : UNLIMITED;
    }
    return topic.get(key) < 0 ? UNLIMITED : topic.get(key);
  }

  /** Checks a change of broker settings, which topics inherit. */
  static void checkDefaults(
      ClusterImage image,
      BrokerConfig cluster,
      ConfigResource brokers,
      Map<String, String> overrides) {
    if (!cluster.isSet(TopicPolicyKeys.MIN_INSYNC_REPLICAS)
        && !cluster.isSet(TopicPolicyKeys.MAX_RETENTION_MS)
        && !cluster.isSet(TopicPolicyKeys.MAX_RETENTION_BYTES)) {
      return;
    }
    boolean ofAll = brokers.equals(ConfigResource.ALL_BROKERS);
    Map<String, String> shared = image.overrides(ConfigResource.ALL_BROKERS);
    BrokerConfig before = ofAll ? cluster : cluster.withDynamic(shared, image.overrides(brokers));
    BrokerConfig after =
        ofAll ? cluster.withDynamic(overrides, Map.of()) : cluster.withDynamic(shared, overrides);
    new TopicPolicy(after, "A topic with the default settings")
        .checkInherited(before, after, Map.of());
    for (String topic : image.topicsByName().keySet()) {
      Map<String, String> own = image.overrides(ConfigResource.topic(topic));
      if (!own.isEmpty()) {
        of(after, topic).checkInherited(before, after, own);
      }
    }
  }

  private void checkInherited(BrokerConfig before, BrokerConfig after, Map<String, String> own) {
    checkSettings(Optional.of(TopicConfig.of(before, own)), TopicConfig.of(after, own));
  }

  /**
   * @param overrides the new settings of these brokers
   * @throws ApiException INVALID_REQUEST if a rule changes for a single broker
   */
  static void checkScope(
      ClusterImage image, ConfigResource brokers, Map<String, String> overrides) {
    Optional<String> rule =
        ConfigDecisions.firstChanged(
            image.overrides(brokers), overrides, TopicPolicyKeys::hasPrefix);
    if (rule.isPresent() && !brokers.equals(ConfigResource.ALL_BROKERS)) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          rule.get() + " can't be set for a single broker; set it for all brokers");
    }
  }

  private static boolean fallsBelow(Optional<Long> bound, Optional<Long> before, long after) {
    return after < bound.orElse(0L) && after < before.orElse(UNLIMITED);
  }

  private static boolean risesAbove(Optional<Long> bound, Optional<Long> before, long after) {
    return after > bound.orElse(UNLIMITED) && after > before.orElse(0L);
  }

  private ApiException violation(ConfigKey<?> rule, String how) {
    return new ApiException(
        ErrorCode.POLICY_VIOLATION,
        "%s violates the policy %s=%s: %s"
            .formatted(subject, rule.name(), rules.text(rule.name()).orElseThrow(), how));
  }
}
