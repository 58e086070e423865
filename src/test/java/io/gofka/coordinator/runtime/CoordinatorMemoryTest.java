package io.gofka.coordinator.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** Three kinds of coordinator on one broker. */
class CoordinatorMemoryTest {
  private static final long LIMIT_BYTES = 64_000;
  private static final long ITEM_BYTES = 1_000;

  private final Queue<Runnable> announcements = new ArrayDeque<>();
  private final Kind groups = new Kind("groups");
  private final Kind transactions = new Kind("transactions");
  private final Kind shares = new Kind("shares");
  private final List<Kind> kinds = List.of(groups, transactions, shares);
  private long nowMs;

  private final class Kind {
    private HeapUse state = HeapUse.NONE;
    private final CoordinatorMemory memory;

    Kind(String topic) {
      memory =
          new CoordinatorMemory(
              LIMIT_BYTES, () -> state, bytes -> announce(topic, bytes), bytes -> {});
    }

    private void announce(String topic, long bytes) {
      kinds.stream()
          .filter(other -> !other.equals(this))
          .forEach(other -> announcements.add(() -> other.memory.onOtherKind(topic, bytes, nowMs)));
    }

    /** Returns the bytes that were admitted before the first refusal. */
    long fill(LongFunction<HeapUse> item) {
      var step = new Step<>(new CoordinatorCore<>(new Counters(1), 1), new Moment(nowMs, nowMs));
      long bytes = 0;
      while (bytes < 2 * LIMIT_BYTES && memory.tryAdmit(step, "items", item.apply(ITEM_BYTES))) {
        state = state.plus(item.apply(ITEM_BYTES));
        bytes += ITEM_BYTES;
        deliver();
      }
      deliver();
      return bytes;
    }
  }

  private void deliver() {
    while (!announcements.isEmpty()) {
      announcements.remove().run();
    }
  }

  @Test
  void allKindsTogetherHaveTwoLimitsAndEachKeepsItsReserve() {
    shares.state = HeapUse.ofKeys(LIMIT_BYTES / 4); // Loaded, and without any request since.
    assertEquals(LIMIT_BYTES, groups.fill(HeapUse::ofKeys));
    assertEquals(LIMIT_BYTES * 3 / 4, transactions.fill(HeapUse::ofKeys));
    assertEquals(0, shares.fill(HeapUse::ofKeys));
    assertTrue(shares.memory.refusal("items").getMessage().contains("together"));
    kinds.forEach(kind -> assertEquals(LIMIT_BYTES / 4, kind.fill(HeapUse::ofValues)));
  }

  @Test
  void refusalFindsTheMemoryThatAnIdleKindHasFreed() {
    groups.fill(HeapUse::ofKeys);
    transactions.fill(HeapUse::ofKeys);
    transactions.state = HeapUse.NONE;
    nowMs += CoordinatorMemory.MEASURE_INTERVAL_MS;
    assertEquals(0, shares.fill(HeapUse::ofKeys));
    assertEquals(LIMIT_BYTES, shares.fill(HeapUse::ofKeys));
  }

  @Test
  void extensionsOfKeysAreLimited() {
    groups.fill(HeapUse::ofKeys);
    assertEquals(LIMIT_BYTES / 8, groups.fill(HeapUse::ofExtensions));
  }

  @Test
  void extensionsFromAnotherBrokerLeaveTheReserve() {
    groups.state = HeapUse.ofExtensions(2 * LIMIT_BYTES);
    assertEquals(LIMIT_BYTES / 4, groups.fill(HeapUse::ofValues));
  }
}
