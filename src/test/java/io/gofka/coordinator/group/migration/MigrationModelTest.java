package io.gofka.coordinator.group.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.support.Seeds;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Members of both protocols come, go and die, answers get lost, and coordinators change. No
 * partition ever has two owners; in the end each has one, and the group has the right type.
 */
class MigrationModelTest {
  private static final int STEPS = 300;
  private static final int MAX_MEMBERS = 4;

  @Test
  void noPartitionHasTwoOwnersAndEachGetsOne() {
    Seeds.of(1, 8, 3).forEach(seed -> new Run(seed).run());
  }

  private static final class Run {
    private final Random random;
    private final CoordinatorDriver world;

    /** By position, which is also the instance id of a static member. */
    private final Map<Integer, DrivenMember> members = new TreeMap<>();

    private int partitions = 5;
    private int started;

    Run(long seed) {
      random = new Random(seed * 7_919L);
      world =
          new CoordinatorDriver(
              Map.of(
                  "group.initial.rebalance.delay.ms", seed % 4 == 3 ? "500" : "0",
                  "group.consumer.assignment.interval.ms", seed % 3 == 0 ? "300" : "0"));
      world.topic(DrivenMember.TOPIC, partitions);
    }

    void run() {
      for (int step = 0; step < STEPS; step++) {
        happen(random.nextInt(100), random.nextInt(MAX_MEMBERS));
        assertOneOwnerAtMost();
      }
      pass(3 * CoordinatorDriver.REBALANCE_MS);
      if (!members.isEmpty()) {
        assertEquals(partitions, assertOneOwnerAtMost(), members::toString);
        boolean classic =
            members.values().stream().allMatch(ClassicProtocolMember.class::isInstance);
        assertEquals(classic ? "classic" : "consumer", MigrationTest.type(world));
      }
    }

    private void happen(int event, int position) {
      DrivenMember member = members.get(position);
      if (event < 2) {
        failOver();
      } else if (event < 4) {
        world.holdAppends();
      } else if (event < 8) {
        world.releaseAppends();
      } else if (event < 10 && world.numInFlight() > 0) {
        world.commitAppend();
      } else if (event == 10 && partitions < 9) {
        world.topic(DrivenMember.TOPIC, ++partitions);
      } else if (event == 11) {
        pass(1 + random.nextInt(12_000));
      } else if (member == null) {
        if (event < 30) {
          members.put(position, start(position));
        }
      } else if (event < 16) {
        member.disconnect();
      } else if (event < 20) {
        members.remove(position);
        if (event > 16) {
          member.leave();
        }
      } else {
        member.act();
      }
    }

    private DrivenMember start(int position) {
      Optional<String> instanceId = Optional.of("i" + position).filter(id -> random.nextBoolean());
      return random.nextInt(3) == 0
          ? new ConsumerProtocolMember(world, "m" + started++, instanceId)
          : new ClassicProtocolMember(world, random.nextBoolean(), instanceId);
    }

    private void failOver() {
      if (random.nextBoolean()) {
        world.compact();
      }
      world.failOver();
      members.values().stream().filter(DrivenMember::isWaiting).forEach(DrivenMember::disconnect);
    }

    /** Members that are alive keep their sessions. */
    private void pass(int ms) {
      world.releaseAppends();
      for (int left = ms; left > 0; left -= 1_500) {
        for (DrivenMember member : members.values()) {
          member.exchange();
          assertOneOwnerAtMost();
          member.exchange();
          assertOneOwnerAtMost();
        }
        world.advance(Math.min(left, 1_500));
      }
    }

    private int assertOneOwnerAtMost() {
      Set<Integer> owned = new HashSet<>();
      for (DrivenMember member : members.values()) {
        member.owned.forEach(partition -> assertTrue(owned.add(partition), members::toString));
      }
      return owned.size();
    }
  }
}
