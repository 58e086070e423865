package io.gofka.coordinator.group.assign;

import io.gofka.common.PartitionId;
import io.gofka.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The assignor {@code simple} of share groups (KIP-932). Every partition gets a member, and every
 * member a partition.
 *
 * <p>First each partition gets one member, so that the members have equally many partitions. Then
 * each member that has got none is added to one partition, so that the partitions have equally many
 * members. Both steps change the former assignment only as far as the balance requires.
 */
public final class SimpleAssignor implements Assignor {
  public static final String NAME = "simple";

  /** With different subscriptions, the second step can make a better first step possible. */
  private static final int MAX_ROUNDS = 8;

  private final Predicate<PartitionId> assignable;

  /**
   * @param assignable the other partitions are left out
   */
  public SimpleAssignor(Predicate<PartitionId> assignable) {
    this.assignable = assignable;
  }

  @Override
  public Map<String, Set<PartitionId>> assign(List<Subscriber> members, ClusterImage image) {
    return new Computation(members, image).assign();
  }

  /** One assignment. Members and partitions are numbered, in the order of their ids. */
  private final class Computation {
    private final List<Subscriber> members;
    private final List<PartitionId> partitions = new ArrayList<>();
    private final Map<UUID, Topic> topics = new HashMap<>();
    private final List<Topic> topicsInOrder = new ArrayList<>();

    Computation(List<Subscriber> members, ClusterImage image) {
      this.members = members;
      for (int member = 0; member < members.size(); member++) {
        for (UUID topicId : members.get(member).topicIds()) {
          topics.computeIfAbsent(topicId, id -> new Topic()).subscribers.set(member);
        }
      }
      new TreeMap<>(topics).forEach((topicId, topic) -> number(topicId, topic, image));
    }

    private void number(UUID topicId, Topic topic, ClusterImage image) {
      topicsInOrder.add(topic);
      topic.numbers = new int[image.topic(topicId).orElseThrow().partitions().size()];
      for (int index = 0; index < topic.numbers.length; index++) {
        PartitionId partition = new PartitionId(topicId, index);
        topic.numbers[index] = Spread.NONE;
        if (assignable.test(partition)) {
          topic.numbers[index] = partitions.size();
          partitions.add(partition);
        }
      }
    }

    Map<String, Set<PartitionId>> assign() {
      int[][] held =
          IntStream.range(0, members.size()).mapToObj(this::former).toArray(int[][]::new);
      for (int round = 0; round < MAX_ROUNDS; round++) {
        int[][] before = held;
        held = byMember(firstMembers(before));
        if (!share(held, before) || Arrays.deepEquals(held, before)) {
          break;
        }
      }
      Map<String, Set<PartitionId>> assignment = new TreeMap<>();
      for (int member = 0; member < held.length; member++) {
        assignment.put(
            members.get(member).memberId(),
            Arrays.stream(held[member]).mapToObj(partitions::get).collect(Collectors.toSet()));
      }
      return assignment;
    }

    private int[][] byMember(int[] owners) {
      IntStream.Builder[] held = new IntStream.Builder[members.size()];
      Arrays.setAll(held, any -> IntStream.builder());
      for (int partition = 0; partition < owners.length; partition++) {
        held[owners[partition]].add(partition);
      }
      return Arrays.stream(held).map(some -> some.build().toArray()).toArray(int[][]::new);
    }

    /**
     * The order in which members keep their partitions. Those come last that could take a partition
     * from a member with several instead of sharing one.
     */
    private int[] keepingOrder(int[][] before) {
      BitSet haveAChoice = new BitSet();
      Arrays.stream(before)
          .filter(some -> some.length > 1)
          .flatMapToInt(Arrays::stream)
          .mapToObj(partition -> partitions.get(partition).topicId())
          .distinct()
          .forEach(topicId -> haveAChoice.or(topics.get(topicId).subscribers));
      return IntStream.concat(
              IntStream.range(0, members.size()).filter(member -> !haveAChoice.get(member)),
              haveAChoice.stream())
          .toArray();
    }

    /** One member for each partition. */
    private int[] firstMembers(int[][] before) {
      int[] owners = Spread.unplaced(partitions.size());
      int[] numFormerMembers = new int[partitions.size()];
      // Of the members without a partition, new ones are taken first, and then those of the
      // partition with the most members: otherwise a second member would have to move.
      int[] preference = new int[members.size()];
      for (int member : keepingOrder(before)) {
        preference[member] = Integer.MAX_VALUE;
        for (int partition : before[member]) {
          if (owners[partition] == Spread.NONE) {
            owners[partition] = member;
          }
          preference[member] = Math.min(preference[member], numFormerMembers[partition]++);
        }
      }
      Map<BitSet, IntStream.Builder> bySubscribers = new LinkedHashMap<>();
      for (Topic topic : topicsInOrder) {
        topic
            .assignable()
            .forEach(bySubscribers.computeIfAbsent(topic.subscribers, any -> IntStream.builder()));
      }
      Spread spread = new Spread(owners, preference);
      bySubscribers.forEach(
          (subscribers, some) ->
              spread.add(some.build().toArray(), subscribers.stream().toArray()));
      return spread.balance();
    }

    /**
     * Spreads the members with at most one partition over the partitions of these members. Returns
     * whether any member had none.
     */
    private boolean share(int[][] held, int[][] before) {
      if (Arrays.stream(held).allMatch(some -> some.length > 0)) {
        return false;
      }
      BitSet open = new BitSet();
      Arrays.stream(held).filter(some -> some.length == 1).forEach(some -> open.set(some[0]));
      int[] placed = Spread.unplaced(members.size());
      Map<SortedSet<UUID>, IntStream.Builder> bySubscription = new LinkedHashMap<>();
      for (int member = 0; member < members.size(); member++) {
        if (held[member].length <= 1) {
          int[] preferred = held[member].length == 1 ? held[member] : before[member];
          placed[member] = Arrays.stream(preferred).filter(open::get).min().orElse(Spread.NONE);
          bySubscription
              .computeIfAbsent(members.get(member).topicIds(), any -> IntStream.builder())
              .add(member);
        }
      }
      Spread spread = new Spread(placed, new int[partitions.size()]);
      bySubscription.forEach(
          (topicIds, some) ->
              spread.add(
                  some.build().toArray(),
                  topicIds.stream()
                      .flatMapToInt(id -> topics.get(id).assignable())
                      .filter(open::get)
                      .toArray()));
      spread.balance();
      for (int member = 0; member < members.size(); member++) {
        if (placed[member] != Spread.NONE) {
          held[member] = new int[] {placed[member]};
        }
      }
      return true;
    }

    /** The partitions that the member had and may keep. */
    private int[] former(int member) {
      return members.get(member).target().stream()
          .mapToInt(partition -> numberFor(member, partition))
          .filter(number -> number != Spread.NONE)
          .sorted()
          .toArray();
    }

    private int numberFor(int member, PartitionId partition) {
      Topic topic = topics.get(partition.topicId());
      return topic != null
              && topic.subscribers.get(member)
              && partition.partition() < topic.numbers.length
          ? topic.numbers[partition.partition()]
          : Spread.NONE;
    }
  }

  private static final class Topic {
    final BitSet subscribers = new BitSet();

    /** By partition index; {@link Spread#NONE} for a partition that is left out. */
    int[] numbers = {};

    IntStream assignable() {
      return Arrays.stream(numbers).filter(number -> number != Spread.NONE);
    }
  }
}
