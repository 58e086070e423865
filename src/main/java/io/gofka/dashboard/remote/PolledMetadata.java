package io.gofka.dashboard.remote;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.HostPort;
import io.gofka.common.Uuids;
import io.gofka.common.internals.Contexts;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The brokers and topics. An unchanged topic keeps its object, which earlier images share. */
final class PolledMetadata {
  private static final int MS_PER_PARTITION = 2;
  private static final long MAX_PAUSE_MS = 30_000;
  private static final long NO_EPOCH = -1;

  /** The topics by name and by id. */
  record Topics(PSortedMap<String, TopicImage> byName, PMap<UUID, TopicImage> byId) {
    Topics with(TopicImage topic) {
      return new Topics(byName.plus(topic.name(), topic), byId.plus(topic.id(), topic));
    }

    Topics without(TopicImage topic) {
      return new Topics(byName.minus(topic.name()), byId.minus(topic.id()));
    }
  }

  private final Source source;
  private final PolledQuorum quorum;
  private final Poll poll;
  private String clusterId = "";
  private Map<Integer, ClusterDescription.Broker> addressed = Map.of();
  private Set<Integer> brokerIds = Set.of();
  private Topics topics = new Topics(TreePMap.empty(), HashTreePMap.empty());
  private long partitions;
  private boolean hadReassignments;

  PolledMetadata(Source source, PolledQuorum quorum) {
    this.source = source;
    this.quorum = quorum;
    this.poll = new Poll(source.clock(), "What is shown is outdated.");
  }

  Poll state() {
    return poll;
  }

  Future<Void> poll(Runnable onAnswer) {
    if (quorum.hasReassignments() && !hadReassignments) {
      poll.hurry();
    }
    hadReassignments = quorum.hasReassignments();
    long pauseMs = Math.min(MAX_PAUSE_MS, Math.max(Poll.QUICK_MS, partitions * MS_PER_PARTITION));
    return poll.every(
        pauseMs,
        () ->
            read()
                .andThen(
                    done -> {
                      if (done.succeeded()) {
                        onAnswer.run();
                      }
                    }));
  }

  /** The topics come first, because that request leaves a broker that is silent. */
  private Future<?> read() {
    return source
        .read(parts -> parts.calls().cluster().allTopics())
        .compose(layouts -> maybeReadReassignments(layouts).map(layouts))
        .compose(this::readBrokers);
  }

  /** Without its reassignment, a new replica would look like a replica that has fallen behind. */
  private Future<Void> maybeReadReassignments(Map<String, TopicLayout> layouts) {
    return layouts.values().stream().anyMatch(this::hasNewReplicas)
        ? Contexts.waitFor(quorum.readReassignmentsNow(), Poll.OVERDUE_MS)
        : Future.succeededFuture();
  }

  private boolean hasNewReplicas(TopicLayout layout) {
    TopicImage known = topics.byName().get(layout.name());
    List<PartitionImage> before = known == null ? List.of() : known.partitions();
    return IntStream.range(0, Math.min(before.size(), layout.partitions().size()))
        .anyMatch(
            i -> !before.get(i).replicas().containsAll(layout.partitions().get(i).replicas()));
  }

  private Future<Void> readBrokers(Map<String, TopicLayout> layouts) {
    Future<MetadataResponse> running = source.read(parts -> parts.calls().metadata());
    Future<List<Node>> registered =
        source
            .ask(tools -> tools.nodes().brokers())
            .recover(
                cause ->
                    cause instanceof GofkaException.Unavailable
                        ? Future.failedFuture(cause)
                        : Future.succeededFuture(List.of()));
    return Future.all(running, registered)
        .map(
            both -> {
              onTopics(layouts);
              onBrokers(running.result(), registered.result());
              return null;
            });
  }

  /** Before Kafka 4.0, only the lists of replicas tell of a broker that doesn't run. */
  private void onBrokers(MetadataResponse running, List<Node> registered) {
    clusterId = Objects.requireNonNullElse(running.clusterId(), "");
    addressed = new HashMap<>();
    registered.forEach(node -> addressed.put(node.id(), node.broker().orElseThrow()));
    for (MetadataResponseBroker broker : running.brokers()) {
      HostPort address = new HostPort(broker.host(), broker.port());
      addressed.put(
          broker.nodeId(),
          new ClusterDescription.Broker(address, Optional.ofNullable(broker.rack()), false));
    }
    brokerIds = new HashSet<>(addressed.keySet());
    for (TopicImage topic : topics.byName().values()) {
      topic.partitions().forEach(partition -> brokerIds.addAll(partition.replicas()));
    }
  }

  private void onTopics(Map<String, TopicLayout> layouts) {
    Topics next = topics;
    for (TopicImage known : topics.byName().values()) {
      TopicLayout layout = layouts.get(known.name());
      if (layout == null || !idOf(layout).equals(known.id())) {
        next = next.without(known);
      }
    }
    for (TopicLayout layout : layouts.values()) {
      TopicImage known = next.byName().get(layout.name());
      TopicImage topic = topic(layout, known == null ? List.of() : known.partitions());
      next = topic.equals(known) ? next : next.with(topic);
    }
    topics = next;
    partitions = layouts.values().stream().mapToLong(it -> it.partitions().size()).sum();
  }

  private static UUID idOf(TopicLayout topic) {
    return topic.id().equals(Uuids.ZERO)
        ? UUID.nameUUIDFromBytes(topic.name().getBytes(StandardCharsets.UTF_8))
        : topic.id();
  }

  /** Brokers tell no partition epochs, but the events need an epoch that rises with a change. */
  private TopicImage topic(TopicLayout layout, List<PartitionImage> before) {
    List<PartitionImage> after = new ArrayList<>();
    for (PartitionLayout partition : layout.partitions()) {
      if (after.size() < before.size()) {
        PartitionImage known = before.get(after.size());
        int epoch = known.partitionEpoch();
        after.add(
            known.equals(partition(partition, epoch)) ? known : partition(partition, epoch + 1));
      } else {
        after.add(partition(partition, 0));
      }
    }
    return new TopicImage(idOf(layout), layout.name(), after);
  }

  private PartitionImage partition(PartitionLayout layout, int partitionEpoch) {
    PolledQuorum.Reassignment moving = quorum.reassignment(layout);
    return new PartitionImage(
        layout.replicas(),
        layout.isr().stream().filter(layout.replicas()::contains).toList(),
        List.of(),
        List.of(),
        layout.leaderId(),
        layout.leaderEpoch(),
        partitionEpoch,
        moving.adding(),
        moving.removing(),
        LeaderRecoveryState.RECOVERED);
  }

  String clusterId() {
    return clusterId;
  }

  Topics topics() {
    return topics;
  }

  long partitions() {
    return partitions;
  }

  /** A broker that doesn't run is fenced. */
  PSortedMap<Integer, BrokerImage> brokers() {
    return TreePMap.from(brokerIds.stream().collect(Collectors.toMap(id -> id, this::broker)));
  }

  private BrokerImage broker(int id) {
    Optional<ClusterDescription.Broker> known = Optional.ofNullable(addressed.get(id));
    return new BrokerImage(
        id,
        quorum.nameOf(id),
        NO_EPOCH,
        known.map(ClusterDescription.Broker::address).stream()
            .map(at -> new BrokerImage.Endpoint("", Optional.of(at.host()), at.port()))
            .toList(),
        known.flatMap(ClusterDescription.Broker::rack),
        known.map(ClusterDescription.Broker::fenced).orElse(true));
  }
}
