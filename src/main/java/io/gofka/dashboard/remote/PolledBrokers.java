package io.gofka.dashboard.remote;

import io.gofka.client.connection.Fault;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The polls of all running brokers, and what these polls leave unknown. */
final class PolledBrokers {
  private static final Optional<Gap> NONE_ANSWERS =
      Optional.of(new Gap(Gap.Kind.FAILED, "No broker answers."));

  private final Source source;
  private final Cluster cluster;
  private final SortedMap<Integer, PolledBroker> running = new TreeMap<>();
  private Optional<Gap> leaderless = Optional.empty();
  private Optional<Gap> noCoordinator = Optional.empty();
  private boolean begun;

  PolledBrokers(Source source, Cluster cluster) {
    this.source = source;
    this.cluster = cluster;
  }

  void forget() {
    running.clear();
    begun = false;
  }

  void onMetadata(ClusterImage image) {
    begun = true;
    Map<Integer, Set<TopicIdPartition>> led = new HashMap<>();
    List<TopicPartition> offline = new ArrayList<>();
    for (TopicImage topic : image.topicsByName().values()) {
      for (int index = 0; index < topic.partitions().size(); index++) {
        int leader = topic.partitions().get(index).leader();
        if (image.isActive(leader)) {
          led.computeIfAbsent(leader, first -> new HashSet<>()).add(topic.partition(index));
        } else {
          offline.add(new TopicPartition(topic.name(), index));
        }
      }
    }
    running.keySet().removeIf(id -> !image.isActive(id));
    for (int id : image.brokers().keySet()) {
      if (image.isActive(id)) {
        running
            .computeIfAbsent(id, first -> new PolledBroker(source, id, cluster))
            .onLeading(led.getOrDefault(id, Set.of()));
      }
    }
    leaderless =
        offline.isEmpty()
            ? Optional.empty()
            : Gaps.partial(
                "Without a leader, the offsets of " + Fault.names(offline) + " are unknown.");
    noCoordinator = missingCoordinators(image, offline);
  }

  /** The running brokers list their own groups, and say nothing of the others. */
  private Optional<Gap> missingCoordinators(ClusterImage image, List<TopicPartition> offline) {
    if (offline.stream().anyMatch(it -> it.topic().equals(TopicImage.CONSUMER_OFFSETS))) {
      return Gaps.partial(
          "Groups may be missing: a partition of __consumer_offsets has no leader.");
    }
    return image.topic(TopicImage.CONSUMER_OFFSETS).isEmpty()
            && running.size() < image.brokers().size()
        ? Gaps.partial("Groups may be missing, because a broker doesn't run.")
        : Optional.empty();
  }

  void hurry() {
    running.values().forEach(PolledBroker::hurry);
  }

  Future<?> poll(Set<String> openGroups) {
    return Future.join(
        running.values().stream().map(it -> it.poll(openGroups, running.size())).toList());
  }

  /** By broker id. */
  Map<Integer, NodeState> nodes(PolledTransactions transactions) {
    Map<Integer, NodeState> nodes = new HashMap<>();
    PolledBroker first = reached().findFirst().orElse(null);
    for (BrokerImage image : cluster.image().brokers().values()) {
      PolledBroker broker = running.get(image.id());
      nodes.put(
          image.id(),
          broker == null
              ? PolledBroker.unpolled(image)
              : broker.node(
                  image,
                  broker == first ? transactions.ofFirstBroker() : transactions.ofOtherBroker()));
    }
    return nodes;
  }

  private Stream<PolledBroker> reached() {
    return running.values().stream().filter(broker -> !broker.isLost());
  }

  Optional<Gap> offsetsGap() {
    return gapOf(running.values().stream().map(PolledBroker::offsetsGap)).or(() -> leaderless);
  }

  Optional<Gap> groupsGap() {
    return gapOf(running.values().stream().map(PolledBroker::groupsGap)).or(() -> noCoordinator);
  }

  /** A lost broker reports no partitions, so it has no rates or sizes that could mislead. */
  Optional<Gap> ratesGap() {
    return gapOf(reached().map(PolledBroker::ratesGap));
  }

  Optional<Gap> sizesGap() {
    return gapOf(reached().map(PolledBroker::sizesGap));
  }

  boolean knowsRates(String topic) {
    return running.values().stream().allMatch(broker -> broker.knowsRates(topic));
  }

  boolean knowsSizes(String topic) {
    return running.values().stream().allMatch(broker -> broker.knowsSizes(topic));
  }

  private Optional<Gap> gapOf(Stream<Optional<Gap>> ofBrokers) {
    if (!begun) {
      return Optional.of(Gap.PENDING);
    }
    return Gaps.ofAll(ofBrokers).or(this::outage);
  }

  Optional<Gap> outage() {
    return begun && reached().findAny().isEmpty() ? NONE_ANSWERS : Optional.empty();
  }
}
