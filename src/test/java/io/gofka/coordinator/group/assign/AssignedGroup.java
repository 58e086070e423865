package io.gofka.coordinator.group.assign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.assign.Assignor.Subscriber;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A cluster and a group whose members keep the result of the last assignment as their target. */
final class AssignedGroup {
  private final Assignor assignor;
  private final SortedMap<String, Subscriber> members = new TreeMap<>();
  private ClusterImage image;
  private Map<String, Set<PartitionId>> assignment = Map.of();

  /** Broker {@code n} is in rack {@code "r" + n}. */
  AssignedGroup(Assignor assignor, int brokerCount) {
    this.assignor = assignor;
    SortedMap<Integer, BrokerImage> brokers = new TreeMap<>();
    for (int id = 0; id < brokerCount; id++) {
      brokers.put(id, new BrokerImage(id, "n" + id, 0, List.of(), Optional.of("r" + id), false));
    }
    image = Images.withBrokers(ClusterImage.EMPTY, brokers);
  }

  static UUID id(int topic) {
    return new UUID(1, topic);
  }

  void topic(int topic, int partitions) {
    topic(topic, partitions, partition -> List.of(0));
  }

  void topic(int topic, int partitions, IntFunction<List<Integer>> replicas) {
    List<PartitionImage> states =
        IntStream.range(0, partitions)
            .mapToObj(replicas)
            .map(ids -> new PartitionImage(ids, ids, ids.get(0), 0, 0))
            .toList();
    image = Images.with(image, new TopicImage(id(topic), "t" + topic, states));
  }

  void join(String memberId, int... topics) {
    join(memberId, Optional.empty(), Optional.empty(), topics);
  }

  void joinInRack(String memberId, int rack, int... topics) {
    join(memberId, Optional.empty(), Optional.of("r" + rack), topics);
  }

  void join(String memberId, Optional<String> instanceId, Optional<String> rack, int... topics) {
    SortedSet<UUID> ids = new TreeSet<>();
    Arrays.stream(topics).forEach(topic -> ids.add(id(topic)));
    members.put(memberId, new Subscriber(memberId, instanceId, rack, ids, Set.of()));
  }

  void leave(String memberId) {
    members.remove(memberId);
  }

  Collection<Subscriber> members() {
    return members.values();
  }

  /** Assigns, checks that each subscribed partition has one owner, and counts those that moved. */
  int assign() {
    List<Subscriber> before =
        members.values().stream()
            .map(m -> new Subscriber(m.memberId(), m.instanceId(), m.rackId(), m.topicIds(), of(m)))
            .toList();
    assignment = assignor.assign(before, image);
    Set<PartitionId> assigned = new HashSet<>();
    Set<UUID> subscribed = new HashSet<>();
    int moved = 0;
    for (Subscriber member : before) {
      subscribed.addAll(member.topicIds());
      for (PartitionId partition : of(member)) {
        assertTrue(assigned.add(partition), "two owners");
        assertTrue(member.topicIds().contains(partition.topicId()), "not subscribed");
        assertTrue(partition.partition() < partitionCount(partition.topicId()), "does not exist");
      }
      moved += (int) member.target().stream().filter(p -> !of(member).contains(p)).count();
    }
    assertEquals(subscribed.stream().mapToInt(this::partitionCount).sum(), assigned.size());
    return moved;
  }

  Set<PartitionId> of(Subscriber member) {
    return assignment.getOrDefault(member.memberId(), Set.of());
  }

  List<Integer> partitions(String memberId, int topic) {
    return of(members.get(memberId)).stream()
        .filter(partition -> partition.topicId().equals(id(topic)))
        .map(PartitionId::partition)
        .sorted()
        .toList();
  }

  boolean isLocal(Subscriber member, PartitionId partition) {
    TopicImage topic = image.topic(partition.topicId()).orElseThrow();
    return topic.partitions().get(partition.partition()).replicas().stream()
        .anyMatch(broker -> member.rackId().equals(Optional.of("r" + broker)));
  }

  /** The number of partitions whose member is in the rack of a replica. */
  long localCount() {
    return members().stream()
        .mapToLong(member -> of(member).stream().filter(p -> isLocal(member, p)).count())
        .sum();
  }

  private int partitionCount(UUID topicId) {
    return image.topic(topicId).orElseThrow().partitions().size();
  }
}
