package io.gofka.tools.clusterfile.plan;

import io.gofka.platform.config.SchemaValidation;
import io.gofka.platform.config.SchemaValidation.Level;
import io.gofka.platform.config.SchemaValidation.Rule;
import io.gofka.platform.config.SchemaValidation.Strategy;
import io.gofka.platform.config.ValidationKeys;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.ManagedElsewhere;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides which topics and subjects a file wants deleted. A whole name in {@code owns} always
 * counts. A prefix spares what an application, a mirror or a topic's validation needs.
 */
final class Unwanted {
  private static final String KEY = "key";
  private static final String VALUE = "value";

  private final ClusterFile file;
  private final ClusterState state;
  private final Set<String> topics = new HashSet<>();

  /** Of the topics that stay, as it will be after the plan. */
  private final SortedMap<String, SchemaValidation> validation;

  Unwanted(ClusterFile file, ClusterState state) {
    this.file = file;
    this.state = state;
    topics.addAll(state.topics().keySet());
    topics.addAll(state.dependents().topics());
    validation = new TreeMap<>(state.dependents().validation());
    validation.keySet().removeIf(this::isTopic);
    file.topics()
        .forEach(
            (name, wanted) ->
                validation.compute(
                    name,
                    (same, before) ->
                        ValidationKeys.read(wanted.settings().values()).orElse(null)));
  }

  boolean isTopic(String name) {
    return !file.topics().containsKey(name)
        && !ManagedElsewhere.isBrokerTopic(name)
        && (file.owns().names(Kind.TOPICS).contains(name)
            || (file.owns().covers(Kind.TOPICS, name) && !isManagedElsewhere(name)));
  }

  private boolean isManagedElsewhere(String topic) {
    ClusterState.Topic actual = state.topics().get(topic);
    boolean compacted =
        actual != null && actual.effective().getOrDefault("cleanup.policy", "").contains("compact");
    return ManagedElsewhere.isApplicationTopic(topic, topics)
        || ManagedElsewhere.isMirrorMakerTopic(topic, topics)
        || state.dependents().mirrored().contains(topic)
        || (compacted && ManagedElsewhere.isConnectTopic(topic, topics));
  }

  boolean isSubject(String name) {
    return !file.schemas().containsKey(name)
        && (file.owns().names(Kind.SCHEMAS).contains(name)
            || (file.owns().covers(Kind.SCHEMAS, name) && !mayBeNeeded(name)));
  }

  /** Only a record's name has no dash, and nothing tells which records a topic has. */
  private boolean mayBeNeeded(String subject) {
    int dash = subject.lastIndexOf('-');
    if (dash < 0) {
      return validation.values().stream()
          .anyMatch(it -> uses(it.key(), Strategy.RECORD) || uses(it.value(), Strategy.RECORD));
    }
    String topic = subject.substring(0, dash);
    return validatingTopic(subject).isPresent()
        || isManagedElsewhere(topic)
        || state.dependents().undescribed().contains(topic);
  }

  /** The topic that a subject is named after, if it stays and validates records by the subject. */
  Optional<String> validatingTopic(String subject) {
    int dash = subject.lastIndexOf('-');
    String topic = subject.substring(0, Math.max(0, dash));
    SchemaValidation rules = validation.get(topic);
    boolean validates =
        rules != null
            && switch (subject.substring(dash + 1)) {
              case KEY -> uses(rules.key(), Strategy.TOPIC);
              case VALUE -> uses(rules.value(), Strategy.TOPIC);
              default ->
                  uses(rules.key(), Strategy.TOPIC_RECORD)
                      || uses(rules.value(), Strategy.TOPIC_RECORD);
            };
    return validates ? Optional.of(topic) : Optional.empty();
  }

  private static boolean uses(Rule rule, Strategy strategy) {
    return rule.level() != Level.NONE && rule.strategy() == strategy;
  }
}
