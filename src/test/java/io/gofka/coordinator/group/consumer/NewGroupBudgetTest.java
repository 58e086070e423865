package io.gofka.coordinator.group.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.Profile;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the first member of a new group allocates, however many groups there are. */
class NewGroupBudgetTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final int PARTITIONS = 10;
  private static final long MAX_BYTES = 40_000;

  private final CoordinatorDriver world = new CoordinatorDriver();

  @Test
  void newGroupAmongThousandAllocatesLittle() {
    world.topic("t", PARTITIONS);
    for (int i = 0; i < 1_000; i++) {
      join("group-" + i);
    }
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 20; i++) {
      long before = THREADS.getCurrentThreadAllocatedBytes();
      join("new-" + i);
      least = Math.min(least, THREADS.getCurrentThreadAllocatedBytes() - before);
    }
    assertTrue(least <= MAX_BYTES, least + " bytes for a new group");
  }

  private void join(String groupId) {
    var heartbeat =
        new ConsumerHeartbeat(
            groupId,
            new MemberHeartbeat<>("member", 0, Optional.empty(), Optional.of(Set.of())),
            new Profile.Client(Optional.empty(), Optional.empty(), "client", "/127.0.0.1"),
            OptionalInt.of(DrivenConsumer.REBALANCE_TIMEOUT_MS),
            Optional.of(List.of("t")),
            Optional.empty(),
            Optional.empty(),
            topic -> true);
    long request =
        world.request((groups, step, id) -> groups.consumers().heartbeat(step, id, heartbeat));
    assertEquals(PARTITIONS, world.answer(request, MemberHeartbeat.Answer.class).assigned().size());
  }
}
