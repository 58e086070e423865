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
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps clients from deleting protected topics and their records, and brokers' files from
 * shortening their retention. The rule is only in the metadata, so that brokers and controllers
 * agree on it. A mirror isn't a client: a protected topic still follows its source.
 *
 * <p>Without any rule, it keeps a broker that lacks a setting from shortening a topic's retention.
 */
public final class TopicProtection {
  /** The defaults of topics on a broker, before and after a change. */
  private record Defaults(Map<String, String> before, Map<String, String> after) {}

  /** What gives a broker other defaults than the others: its file, and its dynamic settings. */
  private record BrokerSettings(Map<String, String> file, Map<String, String> dynamic) {
    Map<String, String> defaults(Map<String, String> shared) {
      TopicConfig topic =
          TopicConfig.of(BrokerConfig.of(file).withDynamic(shared, dynamic), Map.of());
      Map<String, String> values = new HashMap<>();
      for (String name : TopicRisks.SETTINGS) {
        TopicConfigs.KEYS.find(name).flatMap(topic::text).ifPresent(text -> values.put(name, text));
      }
      return values;
    }

    /** With the other's values for what this file doesn't set. */
    BrokerSettings completedFrom(BrokerSettings other) {
      Map<String, String> completed = new HashMap<>(other.file);
      if (!Collections.disjoint(file.keySet(), RETENTION_TIMES)) {
        completed.keySet().removeAll(RETENTION_TIMES);
      }
      completed.putAll(file);
      return new BrokerSettings(completed, dynamic);
    }
  }

  /** A setting whose new value deletes more. */
  private record Loss(TopicRisk risk, String before, String after) {
    String text() {
      String name = risk.setting();
      return "its %s would change from %s to %s, which can delete %s"
          .formatted(
              name,
              SettingValues.inWords(name, before),
              SettingValues.inWords(name, after),
              risk.lost());
    }
  }

  /** One setting in three units. */
  private static final Set<String> RETENTION_TIMES =
      Set.of("log.retention.ms", "log.retention.minutes", "log.retention.hours");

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

  /**
   * @throws ApiException POLICY_VIOLATION
   */
  void checkDeletion(String topic) {
    if (covers(topic)) {
      throw new ApiException(ErrorCode.POLICY_VIOLATION, rule.refusalOfDeletion(topic));
    }
  }

  /**
   * Checks an alteration with the defaults of each broker.
   *
   * @param node the controller's settings
   * @throws ApiException POLICY_VIOLATION
   */
  void check(Alteration alteration, BrokerConfig node) {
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
        protectedTopics()
            .forEach(topic -> checkSettings(topic.name(), defaults, own(topic.name())));
      }
    }
  }

  private Stream<TopicImage> protectedTopics() {
    return image.topicsByName().values().stream().filter(topic -> covers(topic.name()));
  }

  private Set<Defaults> defaultsOfBrokers(
      BrokerConfig node, ConfigResource resource, Map<String, String> altered) {
    Map<String, String> shared = image.overrides(ALL_BROKERS);
    if (resource.type() == ConfigResource.Type.BROKER && !resource.equals(ALL_BROKERS)) {
      BrokerImage broker = image.brokers().get(Integer.parseInt(resource.name()));
      Map<String, String> file = broker == null ? node.staticRetention() : settings(broker).file();
      return Set.of(
          new Defaults(
              new BrokerSettings(file, image.overrides(resource)).defaults(shared),
              new BrokerSettings(file, altered).defaults(shared)));
    }
    Set<BrokerSettings> brokers = new HashSet<>();
    image.brokers().values().forEach(broker -> brokers.add(settings(broker)));
    if (brokers.isEmpty()) {
      brokers.add(new BrokerSettings(node.staticRetention(), Map.of()));
    }
    Map<String, String> sharedAfter = resource.equals(ALL_BROKERS) ? altered : shared;
    return brokers.stream()
        .map(broker -> new Defaults(broker.defaults(shared), broker.defaults(sharedAfter)))
        .collect(Collectors.toSet());
  }

  private BrokerSettings settings(BrokerImage broker) {
    return settings(broker.id(), broker.facts());
  }

  private BrokerSettings settings(int brokerId, BrokerFacts facts) {
    return new BrokerSettings(facts.retention(), image.overrides(ConfigResource.broker(brokerId)));
  }

  /**
   * Checks the file of a broker that registers, which it does before it opens a log. A registered
   * broker is compared with its former file, so brokers that already differ can restart. Any other
   * broker is compared with the replicas of each topic. Of a topic that isn't protected, the broker
   * may delete more by a value that it sets, but not by a value that it lacks.
   *
   * @throws ApiException INVALID_REGISTRATION
   */
  void checkStart(int brokerId, Map<String, VersionRange> features) {
    Map<String, String> shared = image.overrides(ALL_BROKERS);
    BrokerSettings starting = settings(brokerId, BrokerFacts.of(features));
    Optional<BrokerImage> known = image.broker(brokerId).filter(TopicProtection::hasKnownFile);
    Map<BrokerSettings, Set<Integer>> others = new LinkedHashMap<>();
    for (BrokerImage broker : known.isEmpty() ? image.brokers().values() : List.of(known.get())) {
      if (hasKnownFile(broker)) {
        others.computeIfAbsent(settings(broker), any -> new HashSet<>()).add(broker.id());
      }
    }
    others.remove(starting);
    others.forEach(
        (other, ids) -> {
          var defaults = new Defaults(other.defaults(shared), starting.defaults(shared));
          var lacking =
              new Defaults(starting.completedFrom(other).defaults(shared), defaults.after());
          for (TopicImage topic : image.topicsByName().values()) {
            if (known.isEmpty() && !hasReplicaOn(topic, ids)) {
              continue;
            }
            if (covers(topic.name())) {
              checkInherited(topic.name(), defaults);
            } else if (!lacking.before().equals(lacking.after())) {
              checkLacking(topic.name(), lacking, known.isPresent());
            }
          }
        });
  }

  /** A recovery registers the brokers that its metadata lacks, and gives them no features. */
  private static boolean hasKnownFile(BrokerImage broker) {
    return !broker.features().isEmpty();
  }

  private static boolean hasReplicaOn(TopicImage topic, Set<Integer> brokers) {
    return topic.partitions().stream()
        .anyMatch(partition -> !Collections.disjoint(partition.replicas(), brokers));
  }

  private void checkInherited(String topic, Defaults defaults) {
    Optional<Loss> loss = loss(topic, defaults, own(topic));
    if (loss.isPresent()) {
      String how =
          "unless the node starts with %s=%s, %s"
              .formatted(
                  TopicRisks.nameAtBrokers(loss.get().risk().setting()),
                  loss.get().before(),
                  loss.get().text());
      throw new ApiException(ErrorCode.INVALID_REGISTRATION, rule.refusal(topic, how));
    }
  }

  private void checkLacking(String topic, Defaults defaults, boolean restarts) {
    Optional<Loss> loss = loss(topic, defaults, own(topic));
    if (loss.isPresent()) {
      throw new ApiException(
          ErrorCode.INVALID_REGISTRATION,
          "This node doesn't set %1$s, unlike %2$s. That affects topic '%3$s': %4$s. Start the node with its configuration file, or with %1$s=%5$s. If you want the change, set %1$s=%6$s."
              .formatted(
                  TopicRisks.nameAtBrokers(loss.get().risk().setting()),
                  restarts ? "at its last start" : "other brokers",
                  topic,
                  loss.get().text(),
                  loss.get().before(),
                  loss.get().after()));
    }
  }

  private void checkSettings(String topic, Defaults defaults, Map<String, String> ownAfter) {
    Optional<Loss> loss = loss(topic, defaults, ownAfter);
    if (loss.isPresent()) {
      throw new ApiException(ErrorCode.POLICY_VIOLATION, rule.refusal(topic, loss.get().text()));
    }
  }

  private Optional<Loss> loss(String topic, Defaults defaults, Map<String, String> ownAfter) {
    Map<String, String> before = new HashMap<>(defaults.before());
    before.putAll(own(topic));
    before.keySet().retainAll(TopicRisks.SETTINGS);
    Map<String, String> after = new HashMap<>(defaults.after());
    after.putAll(ownAfter);
    return TopicRisks.between(before, after).stream()
        .filter(TopicRisk::deletes)
        .findFirst()
        .map(risk -> new Loss(risk, before.get(risk.setting()), after.get(risk.setting())));
  }

  private Map<String, String> own(String topic) {
    return image.overrides(ConfigResource.topic(topic));
  }
}
