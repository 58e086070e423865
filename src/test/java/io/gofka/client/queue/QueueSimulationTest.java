package io.gofka.client.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.queue.SimulatedLeaders.Slot;
import io.gofka.support.Seeds;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The rules of {@link QueueCore} and its sessions, in a {@link QueueWorld}. */
class QueueSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 15, 15).sharedBy(3);

  private int told;

  private static QueueWorld runToTheEnd(long seed, boolean hasFaults, int leastHandlerMs) {
    QueueWorld world = new QueueWorld(seed, hasFaults, leastHandlerMs);
    world.runUntil(() -> world.leaders.slots().allMatch(slot -> slot.end != null));
    world.close();
    for (Slot slot : world.leaders.slots().filter(each -> !each.isGap).toList()) {
      boolean isPoison = world.poison.contains(slot);
      assertEquals(isPoison ? AckType.REJECT : AckType.ACCEPT, slot.end);
      assertTrue((isPoison ? world.deadLetters : world.handled).contains(slot), "a record is lost");
    }
    return world;
  }

  @Test
  void noRecordIsLostAndEachThatIsHandledTwiceWasReported() {
    SEEDS.forEach(
        seed -> {
          QueueWorld world = runToTheEnd(seed, true, 0);
          told += world.toldAsNotAcknowledged.size();
          assertTrue(world.toldAsNotAcknowledged.containsAll(world.handledTwice));
        });
    if (SEEDS.isFullSample()) {
      assertTrue(told > 0, "no acknowledgement has failed");
    }
  }

  @Test
  void slowHandlersKeepTheirLocksAndLittleMoreIsAcquiredThanTheyTake() {
    SEEDS.forEach(
        seed -> {
          QueueWorld world = runToTheEnd(seed, false, 500);
          assertEquals(0, world.leaders.expiredLocks);
          assertEquals(Set.of(), world.handledTwice);
          for (Slot slot : world.poison) {
            assertEquals(QueueWorld.RETRIES + 1, world.failures.get(slot));
            assertEquals(2, slot.deliveries, "the lowest delivery limit that a broker allows");
          }
          // Also locked: what is done but not acknowledged yet, and what rests after a failure.
          int allowed = 3 * world.capacity + QueueWorld.BROKERS + world.poison.size();
          assertTrue(world.mostLocked <= allowed, world.mostLocked + " locked, not " + allowed);
        });
  }

  @Test
  void closingAcceptsWhatIsHandledAndReleasesTheRest() {
    SEEDS.forEach(
        seed -> {
          QueueWorld world = new QueueWorld(seed, false, 0);
          world.runUntil(() -> world.handled.size() >= 10);

          world.close();

          world
              .leaders
              .slots()
              .forEach(
                  slot -> assertEquals(world.handled.contains(slot), slot.end == AckType.ACCEPT));
          assertEquals(0, world.leaders.numLocked());
          assertFalse(world.leaders.hasSessions());
        });
  }
}
