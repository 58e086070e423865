package io.gofka.coordinator.group.share;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateResult;
import io.gofka.support.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Members, administrators, failovers, and operations that reach the share coordinator late or
 * twice. Whenever a member is told to read a partition, its state exists, and its start offset is
 * where members left it or where an administrator has put it since, or 0 if the administrator has
 * only set that of the topic's other partition.
 */
class ShareStateModelTest {
  @Test
  void membersOnlyFindStateThatTheyOrAnAdministratorLeft() {
    int numUses = 0;
    Seeds seeds = Seeds.of(1, 15, 3);
    for (long seed : seeds) {
      numUses += new Run(seed).run();
    }
    if (seeds.isFullSample()) {
      assertTrue(numUses > 100, "members have read partitions: " + numUses);
    }
  }

  private static final class Run {
    private static final int STEPS = 400;
    private static final String LONG_SESSION_MS = "100000000";

    private final long seed;
    private final Random random;
    private final ShareWorld world =
        new ShareWorld(
            Map.of(
                "group.share.session.timeout.ms",
                LONG_SESSION_MS,
                "group.share.max.session.timeout.ms",
                LONG_SESSION_MS,
                "group.share.assignment.interval.ms",
                "0"));
    private final CoordinatorDriver driver = world.driver;
    private final UUID topicId = driver.topic("t", 2);
    private final List<StateOperation> everSent = new ArrayList<>();
    private final Map<PartitionId, Set<Long>> possible = new HashMap<>();
    private final Map<PartitionId, Change> latest = new HashMap<>();
    private final Set<PartitionId> altered = new HashSet<>();
    private OptionalLong heartbeat = OptionalLong.empty();
    private int memberEpoch;
    private long nextOffset = 1;
    private int numUses;

    private record Change(long requestId, long startOffset) {}

    Run(long seed) {
      this.seed = seed;
      this.random = new Random(seed);
    }

    int run() {
      driver.holdAppends();
      for (int step = 0; step < STEPS; step++) {
        act(random.nextInt(100));
        observe();
      }
      driver.releaseAppends();
      observe();
      driver.advance(10_000);
      Set<PartitionId> assigned = world.settle("last", "t");
      assertFalse(assigned.isEmpty(), "seed " + seed);
      assigned.forEach(this::use);
      return numUses;
    }

    private void act(int dice) {
      if (dice < 45) {
        for (int i = random.nextInt(5); i >= 0 && driver.numInFlight() > 0; i--) {
          driver.commitAppend();
        }
      } else if (dice < 60) {
        answerQuestion();
      } else if (dice < 78) {
        beat();
      } else if (dice < 86) {
        administer();
      } else if (dice < 93 && !everSent.isEmpty()) {
        world.apply(everSent.get(random.nextInt(everSent.size())));
      } else if (dice < 98) {
        driver.advance(random.nextInt(1_500));
      } else {
        failOver();
      }
    }

    private void answerQuestion() {
      if (!driver.questions().isEmpty()) {
        everSent.addAll(world.asked());
        StateResult unknown = StateResult.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE, "");
        driver.replyTo(
            0,
            world.asked().stream()
                .map(operation -> random.nextInt(5) == 0 ? unknown : world.apply(operation))
                .toList());
      }
    }

    private void beat() {
      if (heartbeat.isEmpty()) {
        heartbeat =
            OptionalLong.of(
                world.send("a", random.nextInt(3) == 0 ? Current.LEAVING : memberEpoch, "t"));
      }
    }

    private void administer() {
      int kind = random.nextInt(4);
      if (kind < 2) {
        PartitionId partition = new PartitionId(topicId, kind);
        long offset = nextOffset++;
        altered.add(partition);
        onAsked(Set.of(partition), new Change(world.alter(Map.of(partition, offset)), offset));
      } else {
        onAsked(
            ShareWorld.partitions(topicId, 2),
            new Change(
                kind == 2 ? world.delete(topicId) : driver.deleteGroup(), ShareState.NOT_SET));
      }
    }

    private void onAsked(Set<PartitionId> partitions, Change change) {
      if (!driver.answered(change.requestId) || succeeded(change)) {
        for (PartitionId partition : partitions) {
          possibleIn(partition).add(change.startOffset);
          latest.put(partition, change);
        }
      }
    }

    private boolean succeeded(Change change) {
      try {
        Object answer = driver.answer(change.requestId, Object.class);
        return answer == ErrorCode.NONE
            || answer.equals(new AlterShareOffsets.Result(ErrorCode.NONE, Map.of()))
            || answer.equals(new DeleteShareOffsets.Result(ErrorCode.NONE, Map.of()));
      } catch (ApiException refused) {
        return false;
      }
    }

    private Set<Long> possibleIn(PartitionId partition) {
      return possible.computeIfAbsent(partition, any -> new HashSet<>(Set.of(-1L)));
    }

    private void failOver() {
      if (!driver.questions().isEmpty()) {
        everSent.addAll(world.asked());
      }
      driver.compact();
      driver.failOver();
      heartbeat = OptionalLong.empty();
    }

    private void observe() {
      latest.forEach(
          (partition, change) -> {
            if (driver.answered(change.requestId) && succeeded(change)) {
              possibleIn(partition).retainAll(Set.of(change.startOffset));
            }
          });
      if (heartbeat.isPresent() && driver.answered(heartbeat.getAsLong())) {
        try {
          var answer = world.answer(heartbeat.getAsLong());
          memberEpoch = Math.max(Current.JOINING, answer.memberEpoch());
          answer.assigned().forEach(this::use);
        } catch (ApiException refused) {
          memberEpoch = Current.JOINING;
        }
        heartbeat = OptionalLong.empty();
      }
    }

    private void use(PartitionId partition) {
      ShareState state = world.stored.get(partition);
      assertNotNull(state, "seed " + seed);
      boolean isAdded =
          state.startOffset() == 0
              && possibleIn(partition).contains(-1L)
              && altered.stream().anyMatch(other -> !other.equals(partition));
      assertTrue(
          isAdded || possibleIn(partition).contains(state.startOffset()),
          "seed %s: %s is none of %s".formatted(seed, state.startOffset(), possibleIn(partition)));
      world.consumed(partition, nextOffset, 0);
      possible.put(partition, new HashSet<>(Set.of(nextOffset++)));
      latest.remove(partition);
      numUses++;
    }
  }
}
