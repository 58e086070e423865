package io.gofka.metadata.decision;

import static io.gofka.platform.config.ConfigResource.ALL_BROKERS;
import static io.gofka.platform.config.TopicPolicyKeys.PROTECTED_PATTERN;
import static io.gofka.platform.config.TopicPolicyKeys.UNPROTECTED_PATTERN;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.SettingValues;
import io.gofka.common.TopicRisk;
import io.gofka.common.TopicRisks;
import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.NamePattern;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.MetadataRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Keeps clients from deleting protected topics and their records; each check throws {@link
 * ApiException} with POLICY_VIOLATION. The rule is only in the metadata, so that brokers and
 * controllers agree on it. A mirror isn't a client: a protected topic still follows its source.
 */
public final class TopicProtection {
  /** Kafka Streams deletes the records of these topics when it has processed them. */
  private static final Pattern OF_KAFKA_STREAMS =
      Pattern.compile(
          ".+-(repartition|subscription-(registration|response)-topic"
              + "|KTABLE-FK-JOIN-SUBSCRIPTION-(REGISTRATION|RESPONSE)-\\d+-topic)");

  /** Ordinary topics may have these endings, too. */
  private static final Pattern OF_GOFKA_STREAMS =
      Pattern.compile(
          ".+[.-](changelog|repartition|requests|answers|subscriptions|(right)?fillstate|queries|streams)");

  /** The defaults of topics on a broker, before and after a change. */
  private record Defaults(Map<String, String> before, Map<String, String> after) {}

  private final ClusterImage image;
  private final Optional<NamePattern> included;
  private final Optional<NamePattern> excluded;

  private TopicProtection(ClusterImage image) {
    this.image = image;
    this.included = pattern(image, PROTECTED_PATTERN);
    this.excluded = pattern(image, UNPROTECTED_PATTERN);
  }

  public static TopicProtection in(ClusterImage image) {
    return new TopicProtection(image);
  }

  private static Optional<NamePattern> pattern(ClusterImage image, ConfigKey<NamePattern> key) {
    return Optional.ofNullable(image.overrides(ALL_BROKERS).get(key.name()))
        .map(String::trim)
        .filter(key::allows)
        .map(key::parse);
  }

  public boolean covers(String topic) {
    return included.filter(it -> it.matches(topic)).isPresent()
        && excluded.filter(it -> it.matches(topic)).isEmpty()
        && !OF_KAFKA_STREAMS.matcher(topic).matches()
        && !isOfGofkaStreams(topic)
        && !isUnfinishedRestore(topic);
  }

  /** Each application has a compacted topic {@code APP.streams} with one partition. */
  private boolean isOfGofkaStreams(String topic) {
    if (!OF_GOFKA_STREAMS.matcher(topic).matches()) {
      return false;
    }
    for (int dot = topic.indexOf('.'); dot >= 0; dot = topic.indexOf('.', dot + 1)) {
      String status = topic.substring(0, dot) + ".streams";
      if (image.topic(status).filter(it -> it.partitions().size() == 1).isPresent()
          && "compact".equals(own(status).get(TopicRisk.COMPACTION.setting()))) {
        return true;
      }
    }
    return false;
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
      throw violation(topic, "it can't be deleted");
    }
  }

  /**
   * Checks an alteration with the defaults in a node's file. The broker that forwards a request
   * checks it too, because the controller's file may have other defaults than the brokers' files.
   */
  public void check(Alteration alteration, BrokerConfig node) {
    ConfigResource resource = alteration.resource();
    boolean ofTopic = resource.type() == ConfigResource.Type.TOPIC;
    if (included.isEmpty()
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
    Map<String, String> rules = image.overrides(ALL_BROKERS);
    String lifted = rules.get(UNPROTECTED_PATTERN.name());
    return new ApiException(
        ErrorCode.POLICY_VIOLATION,
        "Topic '%s' is protected by %s=%s: %s. To allow that, first run: gofka configs set broker all '%s=%s'"
            .formatted(
                topic,
                PROTECTED_PATTERN.name(),
                rules.get(PROTECTED_PATTERN.name()),
                how,
                UNPROTECTED_PATTERN.name(),
                (lifted == null ? "" : lifted + "|") + topic.replace(".", "[.]")));
  }
}
