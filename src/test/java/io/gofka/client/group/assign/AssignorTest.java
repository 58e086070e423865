package io.gofka.client.group.assign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicPartition;
import io.gofka.support.Seeds;
import io.gofka.support.ThreadWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.junit.jupiter.api.Test;

class AssignorTest {
  private static final Seeds GROUPS = Seeds.of(50, 2_000, 4).sharedBy(4);

  /** A random group whose members come and go while topics grow. */
  private static final class Group {
    final Random random;
    final Map<String, Integer> topics = new TreeMap<>();
    final Map<String, Set<String>> subscriptions = new TreeMap<>();
    final boolean equal;
    Map<String, List<TopicPartition>> assignment = Map.of();
    int generationId;

    Group(long seed) {
      random = new Random(seed);
      equal = random.nextBoolean();
      for (int i = random.nextInt(5); i >= 0; i--) {
        topics.put("t" + i, random.nextInt(10));
      }
      change();
    }

    void change() {
      for (int i = random.nextInt(3); i >= 0; i--) {
        String member = "m" + random.nextInt(12);
        if (subscriptions.size() > 1 && random.nextInt(3) == 0) {
          subscriptions.remove(member);
        } else {
          subscriptions.put(member, equal ? topics.keySet() : someTopics());
        }
      }
      if (random.nextInt(4) == 0) {
        topics.merge("t0", random.nextInt(5), Integer::sum);
      }
    }

    private Set<String> someTopics() {
      return topics.keySet().stream()
          .filter(topic -> random.nextBoolean())
          .collect(Collectors.toSet());
    }

    List<Subscriber> members() {
      List<Subscriber> members = new ArrayList<>();
      subscriptions.forEach(
          (id, subscribed) -> {
            Set<TopicPartition> owned = Set.copyOf(assignment.getOrDefault(id, List.of()));
            members.add(
                new Subscriber(id, Optional.empty(), subscribed, owned, owned, generationId));
          });
      return members;
    }

    void assign(Assignor assignor) {
      assignment = assignor.assign(topics, members());
      generationId++;
    }

    Set<TopicPartition> assignable() {
      Set<TopicPartition> all = new TreeSet<>();
      topics.forEach(
          (topic, count) -> {
            if (subscriptions.values().stream().anyMatch(each -> each.contains(topic))) {
              IntStream.range(0, count).forEach(i -> all.add(new TopicPartition(topic, i)));
            }
          });
      return all;
    }

    @Override
    public String toString() {
      return topics + " " + subscriptions + " " + assignment;
    }
  }

  @Test
  void everyPartitionHasOneOwnerWhoSubscribesToItsTopic() {
    for (long seed : GROUPS) {
      Group group = new Group(seed);
      for (Assignor assignor : Assignor.values()) {
        group.change();
        group.assign(assignor);
        List<TopicPartition> assigned =
            group.assignment.values().stream().flatMap(List::stream).sorted().toList();
        assertEquals(List.copyOf(group.assignable()), assigned, group::toString);
        group.assignment.forEach(
            (member, own) ->
                own.forEach(
                    each -> assertTrue(group.subscriptions.get(member).contains(each.topic()))));
      }
    }
  }

  @Test
  void noMoveOfOnePartitionWouldMakeAStickyAssignmentMoreEqual() {
    for (long seed : GROUPS) {
      Group group = new Group(seed);
      for (int generation = 0; generation < 4; generation++) {
        group.change();
        group.assign(Assignor.COOPERATIVE_STICKY);
        group.assignment.forEach(
            (member, own) -> own.forEach(each -> checkShare(group, own, each)));
      }
    }
  }

  private static void checkShare(Group group, List<TopicPartition> own, TopicPartition partition) {
    group.subscriptions.forEach(
        (other, topics) -> {
          int size = group.assignment.get(other).size();
          boolean better = topics.contains(partition.topic()) && size + 1 < own.size();
          assertTrue(!better, () -> partition + " should move to " + other + ": " + group);
        });
  }

  @Test
  void onlyWhatHasToMoveMoves() {
    for (long seed : GROUPS) {
      Group group = new Group(seed);
      group.assign(Assignor.COOPERATIVE_STICKY);
      Map<String, List<TopicPartition>> before = group.assignment;
      group.assign(Assignor.COOPERATIVE_STICKY);
      assertEquals(before, group.assignment);

      group.change();
      if (group.equal) {
        List<Subscriber> members = group.members();
        group.assign(Assignor.COOPERATIVE_STICKY);
        assertEquals(unavoidableMoves(group, members), moves(group, members), group::toString);
      }
    }
  }

  private static int moves(Group group, List<Subscriber> before) {
    return before.stream()
        .mapToInt(
            member -> {
              Set<TopicPartition> gone = new TreeSet<>(member.owned());
              gone.removeAll(group.assignment.get(member.memberId()));
              return gone.size();
            })
        .sum();
  }

  /** With equal subscriptions, so many members get one more than the others. */
  private static int unavoidableMoves(Group group, List<Subscriber> before) {
    int partitions = group.assignable().size();
    int share = partitions / before.size();
    int larger = partitions % before.size();
    int moves = 0;
    for (Subscriber member : before) {
      int over = member.owned().size() - share;
      if (over > 0 && larger > 0) {
        over--;
        larger--;
      }
      moves += Math.max(0, over);
    }
    return moves;
  }

  @Test
  void rangeAndRoundRobinAssignAsKafkasOwnClient() {
    for (long seed : GROUPS) {
      Group group = new Group(seed);
      group.assign(Assignor.RANGE);
      assertEquals(byKafka(new RangeAssignor(), group), sorted(group.assignment), group::toString);
      group.assign(Assignor.ROUND_ROBIN);
      assertEquals(
          byKafka(new RoundRobinAssignor(), group), sorted(group.assignment), group::toString);
    }
  }

  private static Map<String, Set<TopicPartition>> sorted(
      Map<String, List<TopicPartition>> assignment) {
    Map<String, Set<TopicPartition>> sorted = new TreeMap<>();
    assignment.forEach((member, own) -> sorted.put(member, new TreeSet<>(own)));
    return sorted;
  }

  private static Map<String, Set<TopicPartition>> byKafka(
      ConsumerPartitionAssignor assignor, Group group) {
    Node node = new Node(1, "localhost", 9092);
    List<PartitionInfo> partitions = new ArrayList<>();
    group.topics.forEach(
        (topic, count) -> {
          for (int i = 0; i < count; i++) {
            partitions.add(new PartitionInfo(topic, i, node, new Node[0], new Node[0]));
          }
        });
    Map<String, ConsumerPartitionAssignor.Subscription> subscriptions = new HashMap<>();
    group.subscriptions.forEach(
        (member, topics) ->
            subscriptions.put(
                member, new ConsumerPartitionAssignor.Subscription(List.copyOf(topics))));
    Map<String, Set<TopicPartition>> assignment = new TreeMap<>();
    assignor
        .assign(
            new Cluster("id", List.of(node), partitions, Set.of(), Set.of()),
            new GroupSubscription(subscriptions))
        .groupAssignment()
        .forEach(
            (member, own) ->
                assignment.put(
                    member,
                    own.partitions().stream()
                        .map(each -> new TopicPartition(each.topic(), each.partition()))
                        .collect(Collectors.toCollection(TreeSet::new))));
    return assignment;
  }

  @Test
  void thousandMembersShareTenThousandPartitionsQuickly() {
    Map<String, Integer> topics = new TreeMap<>();
    IntStream.range(0, 1_000).forEach(i -> topics.put("t" + i, 10));
    Random random = new Random(1);
    Set<TopicPartition> all = new TreeSet<>();
    topics
        .keySet()
        .forEach(t -> IntStream.range(0, 10).forEach(i -> all.add(new TopicPartition(t, i))));
    for (boolean equal : new boolean[] {true, false}) {
      List<Subscriber> members = new ArrayList<>();
      for (int i = 0; i < 1_000; i++) {
        Set<String> own =
            equal
                ? topics.keySet()
                : topics.keySet().stream()
                    .filter(topic -> random.nextBoolean())
                    .collect(Collectors.toSet());
        Set<TopicPartition> had = i == 0 ? all : Set.of(); // The others have just started.
        members.add(new Subscriber("m" + i, Optional.empty(), own, had, had, 1));
      }
      ThreadWork work = ThreadWork.start();
      Map<String, List<TopicPartition>> assignment = StickyAssignment.of(topics, members);
      work.assertAllocatedBelow(100_000_000);
      work.assertProcessorTimeBelow(Duration.ofSeconds(5));
      assertTrue(assignment.values().stream().allMatch(own -> own.size() == 10));
    }
  }
}
