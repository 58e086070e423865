package io.gofka.metadata.decision;

import static io.gofka.platform.config.BrokerClusterKeys.FOLLOWER_REPLICATION_THROTTLED_RATE;
import static io.gofka.platform.config.BrokerClusterKeys.LEADER_REPLICATION_THROTTLED_RATE;
import static io.gofka.platform.config.ConfigResource.ALL_BROKERS;
import static io.gofka.platform.config.TopicConfigs.FOLLOWER_REPLICATION_THROTTLED_REPLICAS;
import static io.gofka.platform.config.TopicConfigs.LEADER_REPLICATION_THROTTLED_REPLICAS;

import io.gofka.metadata.image.BalancingImage.Move;
import io.gofka.metadata.image.BalancingImage.Throttle;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.ConfigResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sets and removes Kafka's replication throttle (KIP-73) for the moves of self-balancing, without
 * harm to an operator's throttle.
 *
 * <p>The rates are set for all brokers, and only where that level has none. Tools set the rates of
 * single brokers, which take precedence. A topic's lists of throttled replicas are extended. What
 * an operator has changed in the meantime is not restored.
 */
final class BalanceThrottles {
  /** A record holds strings of up to 32,767 bytes. */
  private static final int MAX_LIST_LENGTH = 32_000;

  private final ClusterImage image;
  private final SortedMap<ConfigResource, Map<String, String>> changed = new TreeMap<>();
  private final List<Throttle> applied = new ArrayList<>();

  BalanceThrottles(ClusterImage image) {
    this.image = image;
  }

  /** All overrides of the resources that may have changed. */
  SortedMap<ConfigResource, Map<String, String>> changed() {
    return changed;
  }

  void release(List<Throttle> throttles) {
    // A tool writes both lists of a topic. Its list of followers may equal the list it replaces.
    Set<ConfigResource> takenOver =
        throttles.stream()
            .filter(throttle -> throttle.key().equals(LEADER_REPLICATION_THROTTLED_REPLICAS.name()))
            .filter(throttle -> image.overrides(throttle.resource()).containsKey(throttle.key()))
            .filter(throttle -> !isAsWritten(throttle))
            .map(Throttle::resource)
            .collect(Collectors.toSet());
    for (Throttle throttle : throttles) {
      if (isAsWritten(throttle) && !takenOver.contains(throttle.resource())) {
        overrides(throttle.resource())
            .compute(throttle.key(), (key, written) -> throttle.before().orElse(null));
      }
    }
  }

  private boolean isAsWritten(Throttle throttle) {
    return throttle.written().equals(image.overrides(throttle.resource()).get(throttle.key()));
  }

  /** Returns what a later {@link #release} needs. */
  List<Throttle> apply(List<Move> moves, long bytesPerSecond) {
    SortedMap<String, List<Move>> byTopic = new TreeMap<>();
    for (Move move : moves) {
      if (!move.added().isEmpty()) {
        String topic = image.topicsById().get(move.partition().topicId()).name();
        byTopic.computeIfAbsent(topic, name -> new ArrayList<>()).add(move);
      }
    }
    byTopic.forEach(this::throttleReplicas);
    for (var rate :
        List.of(LEADER_REPLICATION_THROTTLED_RATE, FOLLOWER_REPLICATION_THROTTLED_RATE)) {
      if (!byTopic.isEmpty() && !overrides(ALL_BROKERS).containsKey(rate.name())) {
        set(ALL_BROKERS, rate.name(), Long.toString(bytesPerSecond));
      }
    }
    return applied;
  }

  /** Tools leave new replicas out of the leaders' list, so their list never equals this one. */
  private void throttleReplicas(String topic, List<Move> moves) {
    List<String> sending = new ArrayList<>();
    List<String> taking = new ArrayList<>();
    for (Move move : moves) {
      String partition = move.partition().partition() + ":";
      Stream.concat(move.from().stream(), move.added().stream())
          .forEach(id -> sending.add(partition + id));
      move.added().forEach(id -> taking.add(partition + id));
    }
    extend(ConfigResource.topic(topic), LEADER_REPLICATION_THROTTLED_REPLICAS.name(), sending);
    extend(ConfigResource.topic(topic), FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name(), taking);
  }

  private void extend(ConfigResource topic, String key, List<String> replicas) {
    String before = overrides(topic).getOrDefault(key, "");
    String after = (before.isBlank() ? "" : before + ",") + String.join(",", replicas);
    if (!before.contains("*") && after.length() <= MAX_LIST_LENGTH) {
      set(topic, key, after);
    }
  }

  private void set(ConfigResource resource, String key, String value) {
    Optional<String> before = Optional.ofNullable(overrides(resource).put(key, value));
    applied.add(new Throttle(resource, key, before, value));
  }

  private Map<String, String> overrides(ConfigResource resource) {
    return changed.computeIfAbsent(resource, first -> new HashMap<>(image.overrides(first)));
  }
}
