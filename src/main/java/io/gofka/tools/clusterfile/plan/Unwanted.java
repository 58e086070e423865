package io.gofka.tools.clusterfile.plan;

import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.ManagedElsewhere;
import io.gofka.tools.clusterfile.Validation;
import io.gofka.tools.clusterfile.Validation.Strategy;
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
  private final SortedMap<String, Validation> validation;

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
                    (same, before) -> Validation.of(wanted.settings().values()).orElse(null)));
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
      return validation.values().stream().anyMatch(it -> it.uses(Strategy.RECORD));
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
    Validation rules = validation.get(topic);
    boolean validates =
        rules != null
            && switch (subject.substring(dash + 1)) {
              case KEY -> rules.key() == Strategy.TOPIC;
              case VALUE -> rules.value() == Strategy.TOPIC;
              default -> rules.uses(Strategy.TOPIC_RECORD);
            };
    return validates ? Optional.of(topic) : Optional.empty();
  }
}
