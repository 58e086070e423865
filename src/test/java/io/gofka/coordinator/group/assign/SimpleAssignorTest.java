package io.gofka.coordinator.group.assign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.assign.Assignor.Subscriber;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.support.Amount;
import io.gofka.support.Seeds;
import io.gofka.support.ThreadWork;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SimpleAssignorTest {
  private final SortedMap<String, SortedSet<UUID>> members = new TreeMap<>();
  private ClusterImage image = ClusterImage.EMPTY;
  private Map<String, Set<PartitionId>> assignment = Map.of();
  private Predicate<PartitionId> assignable = any -> true;

  private void topic(int topic, int numPartitions) {
    var partition = new PartitionImage(List.of(1), List.of(1), 1, 0, 0);
    image =
        Images.with(
            image,
            new TopicImage(
                AssignedGroup.id(topic),
                "t" + topic,
                Collections.nCopies(numPartitions, partition)));
  }

  private void join(String memberId, IntStream topics) {
    members.put(
        memberId,
        topics.mapToObj(AssignedGroup::id).collect(Collectors.toCollection(TreeSet::new)));
  }

  private Set<PartitionId> of(String memberId) {
    return assignment.getOrDefault(memberId, Set.of());
  }

  /** Returns how many partitions were taken from members that are still there. */
  private long assign() {
    List<Subscriber> before =
        members.keySet().stream()
            .map(
                id ->
                    new Subscriber(id, Optional.empty(), Optional.empty(), members.get(id), of(id)))
            .toList();
    assignment = new SimpleAssignor(assignable).assign(before, image);
    return before.stream()
        .mapToLong(
            member ->
                member.target().stream()
                    .filter(partition -> !of(member.memberId()).contains(partition))
                    .count())
        .sum();
  }

  private Set<PartitionId> partitionsOf(Set<UUID> topicIds) {
    return topicIds.stream()
        .flatMap(
            id ->
                IntStream.range(0, image.topic(id).orElseThrow().partitions().size())
                    .mapToObj(index -> new PartitionId(id, index)))
        .filter(assignable)
        .collect(Collectors.toSet());
  }

  private Map<PartitionId, Long> numMembers() {
    return assignment.values().stream()
        .flatMap(Set::stream)
        .collect(Collectors.groupingBy(partition -> partition, Collectors.counting()));
  }

  /** Complete, and no single move of a partition or a member would make it more even. */
  private void assertCompleteAndBalanced(String seed) {
    Map<PartitionId, Long> numMembers = numMembers();
    Set<PartitionId> all = new HashSet<>();
    members.forEach(
        (memberId, topicIds) -> {
          Set<PartitionId> subscribed = partitionsOf(topicIds);
          Set<PartitionId> own = of(memberId);
          all.addAll(subscribed);
          assertTrue(subscribed.containsAll(own), seed);
          assertEquals(subscribed.isEmpty(), own.isEmpty(), seed);
          for (Set<PartitionId> others : assignment.values()) {
            assertTrue(
                others.size() <= own.size() + 1 || Collections.disjoint(others, subscribed), seed);
          }
          long least = subscribed.stream().mapToLong(numMembers::get).min().orElse(0);
          own.forEach(partition -> assertTrue(numMembers.get(partition) <= least + 1, seed));
        });
    assertEquals(all, numMembers.keySet(), seed);
  }

  @Test
  void membersShareAPartitionOnlyWhenThereAreMoreMembersThanPartitions() {
    topic(0, 3);
    IntStream.range(0, 2).forEach(i -> join("m" + i, IntStream.of(0)));
    assign();
    assertEquals(Set.of(1L), Set.copyOf(numMembers().values()));

    IntStream.range(2, 7).forEach(i -> join("m" + i, IntStream.of(0)));
    assign();
    assertEquals(List.of(2L, 2L, 3L), numMembers().values().stream().sorted().toList());
  }

  @Test
  void withEqualSubscriptionsAChangeOfOneMemberMovesAsLittleAsPossible() {
    Random random = new Random(1);
    for (int numPartitions : new int[] {1, 2, 5, 12, 40}) {
      topic(0, numPartitions);
      members.clear();
      for (int round = 0; round < Amount.rounds(40, 400); round++) {
        String memberId = "m" + random.nextInt(24);
        if (members.remove(memberId) == null) {
          join(memberId, IntStream.of(0));
          assertTrue(assign() <= numPartitions / members.size(), "only the new member's share");
        } else {
          assertTrue(assign() <= (members.size() < numPartitions ? 0 : 1), "one takes its place");
        }
        assertCompleteAndBalanced(numPartitions + " partitions");
      }
    }
  }

  @Test
  void anyGroupIsCoveredBalancedAndLeftAloneWithoutAChange() {
    long first = Seeds.single(0); // The members stay from seed to seed, so this is one history.
    for (long seed = first; seed < first + Amount.rounds(20, 300); seed++) {
      Random random = new Random(seed);
      int most = 1 + random.nextInt(12);
      IntStream.range(0, 4).forEach(topic -> topic(topic, 1 + random.nextInt(most)));
      int leftOut = random.nextInt(8);
      assignable = partition -> partition.partition() != leftOut;
      for (int round = 0; round < 10; round++) {
        members.remove("m" + random.nextInt(20));
        join("m" + random.nextInt(20), IntStream.range(0, 4).filter(any -> random.nextBoolean()));
        assign();
        assertCompleteAndBalanced("seed " + seed);
        var settled = assignment;
        assign();
        assertEquals(settled, assignment, "seed " + seed);
      }
    }
  }

  @Test
  void largeGroupWithOverlappingSubscriptionsIsAssignedQuickly() {
    int numPartitions = Amount.of(50, 500);
    IntStream.range(0, 200).forEach(topic -> topic(topic, numPartitions));
    join("first", IntStream.range(0, 200));
    assign();
    IntStream.range(0, 200)
        .forEach(i -> join("m" + i, IntStream.range(i, Math.min(200, i + 2 + i % 7))));
    ThreadWork work = ThreadWork.start();
    assign();
    work.assertAllocatedBelow(150_000L * numPartitions);
    work.assertProcessorTimeBelow(Duration.ofSeconds(30));
    assertEquals(200 * numPartitions, numMembers().size());
    members
        .keySet()
        .forEach(
            memberId ->
                assertTrue(
                    Math.abs(of(memberId).size() - numPartitions) < numPartitions / 4, memberId));
  }
}
