package io.gofka.client.group;

import io.gofka.client.group.ConsumerProtocol.Assignment;
import io.gofka.client.group.ConsumerProtocol.Mark;
import io.gofka.client.group.MemberEffect.Plan;
import io.gofka.client.group.OwnAssignor.Share;
import io.gofka.client.group.assign.Subscriber;
import io.gofka.common.TopicPartition;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Computes, as the leader of a group, what each member is told to have. */
final class Sharing {
  private Sharing() {}

  /**
   * @param partitionCounts of the topics that exist
   * @param later topics that aren't assigned yet
   * @param isSettled whether partitions without an offset are to be read from their beginning
   */
  static Planned share(
      Plan plan,
      Map<String, Integer> partitionCounts,
      Set<String> later,
      Predicate<Collection<TopicPartition>> isSettled) {
    Map<String, Integer> now = new TreeMap<>(partitionCounts);
    now.keySet().removeAll(later);
    Map<String, List<TopicPartition>> assignment = plan.assignor().assign(now, plan.members());
    Set<TopicPartition> notYetFree = notYetFree(assignment, plan.members());
    Map<String, ByteBuf> encoded = new HashMap<>();
    for (Subscriber member : plan.members()) {
      boolean leads = member.memberId().equals(plan.leaderId());
      Set<TopicPartition> free = new HashSet<>(assignment.get(member.memberId()));
      free.removeAll(notYetFree);
      Set<Mark> marks = EnumSet.of(Mark.GENTLE);
      if (!notYetFree.isEmpty()) {
        marks.add(Mark.UNFINISHED);
      }
      if (isSettled.test(free)) {
        marks.add(Mark.BEGUN);
      }
      if (leads) {
        marks.add(Mark.LEADER);
      }
      encoded.put(
          member.memberId(),
          ConsumerProtocol.assignment(new Assignment(free, marks, checksum(now, member, leads))));
    }
    return new Planned(encoded, later);
  }

  /** The same by an assignor that the members have brought. */
  static Planned share(Plan plan, Map<String, Integer> partitionCounts, OwnAssignor assignor) {
    Map<String, Share> shares = assignor.assign(plan.members(), partitionCounts);
    Map<String, ByteBuf> encoded = new HashMap<>();
    for (Subscriber member : plan.members()) {
      boolean leads = member.memberId().equals(plan.leaderId());
      Share share = shares.get(member.memberId());
      encoded.put(
          member.memberId(),
          ConsumerProtocol.assignment(
              new Assignment(
                  share.partitions(),
                  leads ? Set.of(Mark.LEADER) : Set.of(),
                  checksum(partitionCounts, member, leads),
                  Optional.of(share.userData()))));
    }
    return new Planned(encoded, Set.of());
  }

  private static String checksum(Map<String, Integer> counts, Subscriber member, boolean leads) {
    Map<String, Integer> watched = new TreeMap<>(counts);
    watched.keySet().removeIf(topic -> !leads && !member.topics().contains(topic));
    return TopicsChecksum.of(watched);
  }

  /**
   * Partitions that another member still has: they are assigned in the next rebalance, after it has
   * given them away (KIP-429). This client's members keep theirs also with the other assignors, as
   * long as one of them leads the group.
   */
  static Set<TopicPartition> notYetFree(
      Map<String, List<TopicPartition>> assignment, List<Subscriber> members) {
    Map<TopicPartition, List<Subscriber>> owners = owners(members);
    Set<TopicPartition> owned = new HashSet<>();
    assignment.forEach(
        (memberId, partitions) -> {
          for (TopicPartition partition : partitions) {
            if (owners.getOrDefault(partition, List.of()).stream()
                .anyMatch(owner -> !owner.memberId().equals(memberId))) {
              owned.add(partition);
            }
          }
        });
    return owned;
  }

  /**
   * Who has which partition. A member that has missed a generation may still name partitions that
   * others have got in it; it loses them when it learns the new generation.
   */
  private static Map<TopicPartition, List<Subscriber>> owners(List<Subscriber> members) {
    Map<TopicPartition, List<Subscriber>> owners = new HashMap<>();
    for (Subscriber member : members) {
      for (TopicPartition partition : member.owned()) {
        List<Subscriber> others = owners.computeIfAbsent(partition, any -> new ArrayList<>(1));
        others.removeIf(other -> other.generationId() < member.generationId());
        if (others.isEmpty() || others.get(0).generationId() == member.generationId()) {
          others.add(member);
        }
      }
    }
    return owners;
  }
}
