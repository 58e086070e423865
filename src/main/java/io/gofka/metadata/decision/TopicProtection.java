package io.gofka.metadata.decision;

import static io.gofka.platform.config.ConfigResource.ALL_BROKERS;
import static io.gofka.platform.config.TopicPolicyKeys.PROTECTED_PATTERN;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProtectionRule;
import io.gofka.common.SettingValues;
import io.gofka.common.TopicRisk;
import io.gofka.common.TopicRisks;
import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.MetadataRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps clients from deleting protected topics and their records; each check throws {@link
 * ApiException} with POLICY_VIOLATION. The rule is only in the metadata, so that brokers and
 * controllers agree on it. A mirror isn't a client: a protected topic still follows its source.
 */
public final class TopicProtection {
  /** The defaults of topics on a broker, before and after a change. */
  private record Defaults(Map<String, String> before, Map<String, String> after) {}

  private final ClusterImage image;
  private final ProtectionRule rule;

  private TopicProtection(ClusterImage image) {
    this.image = image;
    this.rule = ProtectionRule.of(image.overrides(ALL_BROKERS), TopicProtection::compile);
  }

  private static Optional<Predicate<String>> compile(String pattern) {
    return PROTECTED_PATTERN.allows(pattern)
        ? Optional.of(PROTECTED_PATTERN.parse(pattern)::matches)
        : Optional.empty();
  }

  public static TopicProtection in(ClusterImage image) {
    return new TopicProtection(image);
  }

  public boolean covers(String topic) {
    return rule.covers(topic, this::marksApplication) && !isUnfinishedRestore(topic);
  }

  private boolean marksApplication(String topic) {
    return image.topic(topic).filter(it -> it.partitions().size() == 1).isPresent()
        && "compact".equals(own(topic).get(TopicRisk.COMPACTION.setting()));
  }

  /** Such a topic is read-only, and belongs to a mirror without a source. */
  private boolean isUnfinishedRestore(String topic) {
    return image
        .mirrored(topic)
        .filter(MirroredTopicImage::isReadOnly)
        .flatMap(it -> image.mirrors().mirror(it.mirror()))
        .filter(MirrorImage::isRestore)
        .isPresent();
  }

  void checkDeletion(String topic) {
    if (covers(topic)) {
      throw new ApiException(ErrorCode.POLICY_VIOLATION, rule.refusalOfDeletion(topic));
    }
  }

  /**
   * Checks an alteration with the defaults in a node's file. The broker that forwards a request
   * checks it too, because the controller's file may have other defaults than the brokers' files.
   */
  public void check(Alteration alteration, BrokerConfig node) {
    ConfigResource resource = alteration.resource();
    boolean ofTopic = resource.type() == ConfigResource.Type.TOPIC;
    if (rule.pattern().isEmpty()
        || (ofTopic
            ? image.topic(resource.name()).isEmpty() || !covers(resource.name())
            : resource.type() != ConfigResource.Type.BROKER)) {
      return;
    }
    Map<String, String> altered =
        ConfigDecisions.altered(alteration, image.overrides(resource), node);
    if (resource.equals(ALL_BROKERS)
        && alteration instanceof Alteration.Replacement
        && !altered.containsKey(PROTECTED_PATTERN.name())) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "AlterConfigs replaces all settings of the brokers, and would end the protection of topics. Repeat %s in the request, or use IncrementalAlterConfigs."
              .formatted(PROTECTED_PATTERN.name()));
    }
    for (Defaults defaults : defaultsOfBrokers(node, resource, altered)) {
      if (ofTopic) {
        checkSettings(resource.name(), defaults, altered);
      } else if (!defaults.before().equals(defaults.after())) {
        image.topicsByName().keySet().stream()
            .filter(this::covers)
            .forEach(topic -> checkSettings(topic, defaults, own(topic)));
      }
    }
  }

  /** Each broker may have defaults of its own, and a broker that joins later has none. */
  private Set<Defaults> defaultsOfBrokers(
      BrokerConfig node, ConfigResource resource, Map<String, String> altered) {
    Map<String, String> shared = image.overrides(ALL_BROKERS);
    Map<String, String> sharedAfter = resource.equals(ALL_BROKERS) ? altered : shared;
    if (resource.type() == ConfigResource.Type.BROKER && !resource.equals(ALL_BROKERS)) {
      return Set.of(
          new Defaults(
              defaults(node.withDynamic(shared, image.overrides(resource))),
              defaults(node.withDynamic(shared, altered))));
    }
    Set<Map<String, String>> ofBrokers = new HashSet<>(Set.of(Map.of()));
    image
        .brokers()
        .keySet()
        .forEach(id -> ofBrokers.add(image.overrides(ConfigResource.broker(id))));
    Set<Defaults> all = new HashSet<>();
    for (Map<String, String> ofBroker : ofBrokers) {
      all.add(
          new Defaults(
              defaults(node.withDynamic(shared, ofBroker)),
              defaults(node.withDynamic(sharedAfter, ofBroker))));
    }
    return all;
  }

  private static Map<String, String> defaults(BrokerConfig broker) {
    TopicConfig topic = TopicConfig.of(broker, Map.of());
    Map<String, String> values = new HashMap<>();
    for (String name : TopicRisks.SETTINGS) {
      TopicConfigs.KEYS.find(name).flatMap(topic::text).ifPresent(text -> values.put(name, text));
    }
    return values;
  }

  private void checkSettings(String topic, Defaults defaults, Map<String, String> ownAfter) {
    Map<String, String> before = new HashMap<>(defaults.before());
    before.putAll(own(topic));
    before.keySet().retainAll(TopicRisks.SETTINGS);
    Map<String, String> after = new HashMap<>(defaults.after());
    after.putAll(ownAfter);
    for (TopicRisk risk : TopicRisks.between(before, after)) {
      if (risk.deletes()) {
        String name = risk.setting();
        throw violation(
            topic,
            "its %s would change from %s to %s, which can delete %s"
                .formatted(
                    name,
                    SettingValues.inWords(name, before.get(name)),
                    SettingValues.inWords(name, after.get(name)),
                    risk.lost()));
      }
    }
  }

  private Map<String, String> own(String topic) {
    return image.overrides(ConfigResource.topic(topic));
  }

  /**
   * The records to write with new broker settings: the rule keeps out the releases that would
   * ignore it.
   *
   * @throws ApiException UNSUPPORTED_VERSION while a node runs such a release
   */
  static List<MetadataRecord> following(
      ClusterImage image, ConfigResource resource, Map<String, String> overrides) {
    return resource.equals(ALL_BROKERS) && overrides.containsKey(PROTECTED_PATTERN.name())
        ? FeatureDecisions.allowing(
            image, "protected topics", Features.FIRST_GOFKA_VERSION_WITH_PROTECTION)
        : List.of();
  }

  private ApiException violation(String topic, String how) {
    return new ApiException(ErrorCode.POLICY_VIOLATION, rule.refusal(topic, how));
  }
}
