package io.gofka.coordinator.group.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.metadata.image.TopicImage;
import io.gofka.support.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Members join, leave, crash and change their subscriptions while answers get lost, writes wait,
 * the log is compacted and coordinators change. No partition may ever have two users, and in the
 * end each has one.
 */
class ConsumerGroupModelTest {
  private static final Seeds SEEDS = Seeds.of(1, 40, 3);
  private static final List<String> TOPICS = List.of("t0", "t1", "t2");

  @Test
  void noPartitionHasTwoOwnersAndEachGetsOne() {
    int moves = 0;
    for (long seed : SEEDS) {
      moves += new Run(seed).run();
    }
    if (SEEDS.isFullSample()) {
      assertTrue(moves > 10 * SEEDS.count(), moves + " partitions moved");
    }
  }

  private static final class Run {
    private final SplittableRandom random;
    private final CoordinatorDriver world;
    private final List<DrivenConsumer> members = new ArrayList<>();
    private final Map<DrivenConsumer, Long> pending = new LinkedHashMap<>();
    private final Map<DrivenConsumer, Long> heardMs = new HashMap<>();

    /** The last user of each partition, and the epoch in which it began. */
    private final Map<PartitionId, Map.Entry<DrivenConsumer, Integer>> users = new HashMap<>();

    /** Members that were ever asked to give up a partition: they may run out of time for it. */
    private final Set<DrivenConsumer> askedToRevoke = new HashSet<>();

    private int numStarted;
    private int moves;

    Run(long seed) {
      random = new SplittableRandom(seed);
      world =
          new CoordinatorDriver(
              Map.of(
                  "group.consumer.assignment.interval.ms",
                  seed % 2 == 0 ? "0" : "1000",
                  "group.consumer.assignors",
                  seed % 3 == 0 ? "range" : "uniform"));
      TOPICS.forEach(topic -> world.topic(topic, random.nextInt(1, 5)));
    }

    int run() {
      start();
      receive(members.get(0), members.get(0).send());
      heardMs.put(members.get(0), world.now().nowMs());
      world.holdAppends();
      for (int i = 0; i < 400; i++) {
        step();
      }
      settle();
      return moves;
    }

    private void step() {
      int choice = random.nextInt(100);
      if (members.isEmpty() || (choice < 4 && members.size() < 6)) {
        start();
      } else if (choice < 7) {
        stop(any());
      } else if (choice < 9) {
        subscribe(any());
      } else if (choice < 11) {
        growOrRecreate(TOPICS.get(random.nextInt(TOPICS.size())));
      } else if (choice < 13) {
        failOver();
      } else if (choice < 20) {
        pass(random.nextInt(20) == 0 ? 30_000 : random.nextInt(1_500));
      } else if (choice < 40) {
        for (int i = random.nextInt(world.numInFlight() + 1);
            i > 0 && world.numInFlight() > 0;
            i--) {
          world.commitAppend();
        }
      } else if (choice < 55) {
        DrivenConsumer member = any();
        member.owned =
            member.owned.stream().filter(member.assigned::contains).collect(Collectors.toSet());
      } else {
        talk(any(), random.nextInt(8) == 0);
      }
    }

    private DrivenConsumer any() {
      return members.get(random.nextInt(members.size()));
    }

    private void start() {
      var member = new DrivenConsumer(world, "m" + numStarted++);
      String instance = "i" + random.nextInt(6);
      if (random.nextBoolean()
          && members.stream().noneMatch(other -> other.instanceId.equals(Optional.of(instance)))) {
        member.instanceId = Optional.of(instance);
      }
      subscribe(member);
      members.add(member);
    }

    private void subscribe(DrivenConsumer member) {
      member.topics = TOPICS.stream().filter(topic -> random.nextInt(4) > 0).toList();
      member.regex = Optional.of(random.nextInt(4) == 0 ? "t[01]" : "");
    }

    private void stop(DrivenConsumer member) {
      members.remove(member);
      pending.remove(member);
      member.owned = Set.of();
      if (random.nextInt(3) > 0) {
        member.send(
            member.instanceId.isPresent() ? Current.AWAY : Current.LEAVING, Optional.empty());
      }
    }

    private void growOrRecreate(String topic) {
      int size = world.image().topic(topic).orElseThrow().partitions().size();
      if (size > 5) {
        world.deleteTopic(topic);
      }
      world.topic(topic, size > 5 ? 1 : size + 1);
    }

    private void failOver() {
      pending.clear();
      if (random.nextBoolean()) {
        world.compact();
      }
      world.failOver();
    }

    /**
     * A member that is removed has stopped using its partitions by then: that is the client's duty.
     */
    private void pass(long ms) {
      world.advance(ms);
      Set<String> known = memberIds();
      for (DrivenConsumer member : members) {
        if (!known.contains(member.memberId) && heardMs.containsKey(member)) {
          long silentMs = world.now().nowMs() - heardMs.get(member);
          assertTrue(
              member.epoch == Current.JOINING
                  || silentMs >= 45_000
                  || askedToRevoke.contains(member),
              member.memberId + " was removed without a reason");
          reset(member);
        }
      }
    }

    private Set<String> memberIds() {
      return DrivenConsumer.describe(world).members().stream()
          .map(member -> member.memberId())
          .collect(Collectors.toSet());
    }

    private void reset(DrivenConsumer member) {
      pending.remove(member);
      member.epoch = Current.JOINING;
      member.owned = Set.of();
      member.assigned = Set.of();
    }

    private void talk(DrivenConsumer member, boolean lose) {
      Long request = pending.get(member);
      if (request == null) {
        pending.put(member, member.send());
        heardMs.put(member, world.now().nowMs());
        noteRevocation(member);
      } else if (lose) {
        pending.remove(member);
      } else if (world.answered(request)) {
        pending.remove(member);
        receive(member, request);
      }
    }

    /** Partitions of a deleted or unsubscribed topic are revoked before a new target is due. */
    private void noteRevocation(DrivenConsumer member) {
      if (!wantedBy(List.of(member)).containsAll(member.owned)
          || DrivenConsumer.describe(world).members().stream()
              .anyMatch(
                  told ->
                      told.memberId().equals(member.memberId)
                          && !told.target().containsAll(member.owned))) {
        askedToRevoke.add(member);
      }
    }

    private void receive(DrivenConsumer member, long request) {
      try {
        member.receive(request);
      } catch (ApiException refused) {
        assertNotEquals(
            ErrorCode.FENCED_MEMBER_EPOCH, refused.errorCode(), "lost answers fence nobody");
        if (refused.errorCode() == ErrorCode.UNKNOWN_MEMBER_ID) {
          reset(member);
        }
        return;
      }
      Set<PartitionId> owned = new HashSet<>(member.owned);
      for (PartitionId partition : member.assigned) {
        if (owned.add(partition)) {
          take(member, partition);
        }
      }
      member.owned = owned;
    }

    private void take(DrivenConsumer member, PartitionId partition) {
      var former = users.put(partition, Map.entry(member, member.epoch));
      if (former != null && former.getKey() != member) {
        moves++;
        assertFalse(former.getKey().owned.contains(partition), partition + " has two owners");
        boolean sameInstance =
            member.instanceId.isPresent() && member.instanceId.equals(former.getKey().instanceId);
        assertTrue(
            sameInstance || former.getValue() < member.epoch,
            partition + " has two owners in one epoch");
      }
    }

    private void settle() {
      world.releaseAppends();
      pending.clear();
      for (int round = 0; round < 16; round++) {
        for (DrivenConsumer member : members) {
          talk(member, false);
          talk(member, false);
          member.owned = member.assigned;
        }
        pass(5_000);
      }
      assertEquals(
          wantedBy(members),
          members.stream().flatMap(member -> member.owned.stream()).collect(Collectors.toSet()));
      var before = DrivenConsumer.describe(world);
      assertEquals(members.isEmpty() ? "Empty" : "Stable", before.state());
      world.compact();
      world.failOver();
      assertEquals(before, DrivenConsumer.describe(world));
    }

    private Set<PartitionId> wantedBy(List<DrivenConsumer> subscribers) {
      Set<PartitionId> wanted = new HashSet<>();
      for (TopicImage topic : world.image().topicsByName().values()) {
        if (subscribers.stream()
            .anyMatch(
                member ->
                    member.topics.contains(topic.name())
                        || topic.name().matches(member.regex.orElseThrow()))) {
          IntStream.range(0, topic.partitions().size())
              .forEach(index -> wanted.add(new PartitionId(topic.id(), index)));
        }
      }
      return wanted;
    }
  }
}
