package io.gofka.coordinator.group.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.support.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Dynamic and static threads come, go, restart and stall, answers and writes get lost, and topics
 * and settings change.
 */
class RandomStreamsGroupTest extends StreamsGroupFixture {
  private static final Seeds SEEDS = Seeds.of(1, 12, 3);
  private static final int STEPS = 200;

  private final Map<String, StreamThread> running = new TreeMap<>();

  /** The static threads that have stopped. */
  private final List<StreamThread> away = new ArrayList<>();

  private int numTasks;
  private int numStandbys;
  private int numStarted;

  @Test
  void noTaskIsActiveTwiceOrTwiceInAProcessAndTheGroupSettles() {
    int standbysSeen = 0;
    for (long seed : SEEDS) {
      Random random = new Random(seed);
      newCoordinator();
      running.clear();
      away.clear();
      reconfigure(random);
      for (int step = 0; step < STEPS; step++) {
        act(random);
        standbysSeen += assertExclusive("seed " + seed + ", step " + step);
      }
      assertSettles("seed " + seed);
    }
    if (SEEDS.isFullSample()) {
      assertTrue(standbysSeen > SEEDS.count() * STEPS / 4, standbysSeen + " standbys");
    }
  }

  private void reconfigure(Random random) {
    numTasks = 1 + random.nextInt(6);
    numStandbys = random.nextInt(3);
    topics(numTasks);
    driver.configure(
        Map.of(
            "streams.num.standby.replicas", Integer.toString(numStandbys),
            "streams.assignment.interval.ms", Integer.toString(1_000 * random.nextInt(2)),
            "streams.initial.rebalance.delay.ms", Integer.toString(1_000 * random.nextInt(2))));
  }

  private void act(Random random) {
    int dice = random.nextInt(100);
    if (running.isEmpty() || (dice < 6 && running.size() < 7)) {
      start(random);
      return;
    }
    StreamThread thread = List.copyOf(running.values()).get(random.nextInt(running.size()));
    if (dice < 8) {
      running.remove(thread.id); // It is killed, or leaves.
      if (random.nextBoolean()) {
        survive(thread, thread::leave);
      }
    } else if (dice < 10) {
      reconfigure(random);
    } else if (dice < 13) {
      loseWrites(thread, random);
    } else if (dice < 18) {
      thread.sendInVain();
    } else if (dice < 25) {
      advance(random.nextInt(8_000));
    } else if (dice < 31 && thread.instanceId.isPresent()) {
      running.remove(thread.id);
      survive(thread, thread::leave);
      away.add(thread);
      if (random.nextBoolean()) {
        start(random);
      }
    } else if (dice < 55) {
      thread.obey();
    } else {
      survive(thread, thread::beat);
    }
  }

  /** A static thread returns in another process if its instance has lost the state directory. */
  private void start(Random random) {
    String process = List.of("a", "b", "c").get(random.nextInt(3));
    Optional<String> instanceId =
        Optional.of("instance " + numStarted).filter(any -> random.nextBoolean());
    if (!away.isEmpty()) {
      StreamThread former = away.remove(random.nextInt(away.size()));
      instanceId = former.instanceId;
      process = random.nextBoolean() ? former.process() : process;
    }
    StreamThread started = thread(process + "-" + numStarted++);
    started.instanceId = instanceId;
    started.offsets =
        new TaskOffsets(
            Optional.of(Map.of(active(random.nextInt(numTasks)).id(), random.nextLong(9))),
            Optional.empty());
    running.put(started.id, started);
  }

  /** The coordinator fails when only some writes of a heartbeat are committed. */
  private void loseWrites(StreamThread thread, Random random) {
    driver.holdAppends();
    thread.sendInVain();
    for (int i = random.nextInt(driver.numInFlight() + 1); i > 0; i--) {
      driver.commitAppend();
    }
    driver.failOver();
    driver.releaseAppends();
    running.values().forEach(StreamThread::onFailure);
  }

  /** A thread that has timed out may go on, but the fencing of its commits makes that harmless. */
  private void advance(long ms) {
    driver.advance(ms);
    Set<String> members = memberIds();
    running.values().stream()
        .filter(thread -> !members.contains(thread.id))
        .forEach(StreamThread::reset);
  }

  private Set<String> memberIds() {
    try {
      return described().members().stream()
          .map(member -> member.memberId())
          .collect(Collectors.toSet());
    } catch (ApiException noGroupYet) {
      return Set.of();
    }
  }

  private void survive(StreamThread thread, Runnable request) {
    try {
      request.run();
    } catch (ApiException refused) {
      // A static thread that stops before it has joined finds its predecessor in the group.
      boolean meetsPredecessor =
          thread.epoch == Current.AWAY
              && !memberIds().contains(thread.id)
              && refused.errorCode() == ErrorCode.FENCED_INSTANCE_ID;
      if (!meetsPredecessor) {
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, refused.errorCode(), refused.getMessage());
      }
      thread.reset();
    }
  }

  /** Returns how many standby tasks run. */
  private int assertExclusive(String where) {
    Set<Object> seen = new HashSet<>();
    int standbys = 0;
    for (StreamThread thread : running.values()) {
      for (Task task : thread.owned) {
        assertTrue(
            seen.add(List.of(thread.process(), task.id())),
            where + ": twice in a process: " + task);
        if (task.role() == Task.Role.ACTIVE) {
          assertTrue(seen.add(task), where + ": active twice: " + task);
        } else {
          standbys++;
        }
      }
    }
    return standbys;
  }

  private void assertSettles(String where) {
    running.putIfAbsent("a-last", thread("a-last"));
    for (int round = 0; round < 16; round++) {
      advance(5_000);
      for (StreamThread thread : running.values()) {
        survive(thread, thread::beatAndObey);
        assertExclusive(where);
      }
    }
    long processes = running.values().stream().map(StreamThread::process).distinct().count();
    long standbys = numTasks * Math.min(numStandbys, processes - 1);
    assertEquals("Stable", described().state(), where);
    assertEquals(standbys, assertExclusive(where), where);
    assertEquals(
        numTasks + standbys,
        running.values().stream().mapToInt(thread -> thread.owned.size()).sum(),
        where);
  }
}
