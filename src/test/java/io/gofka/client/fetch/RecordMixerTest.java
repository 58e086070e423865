package io.gofka.client.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Ranges that end, and partitions that take turns. */
class RecordMixerTest {
  private static final TopicPartition A = new TopicPartition("t", 0);
  private static final TopicPartition B = new TopicPartition("t", 1);

  /** Each partition has the records from its position up to a limit. */
  private static final class Logs implements RecordMixer.Source {
    private final Map<TopicPartition, Long> positions = new HashMap<>(Map.of(A, 0L, B, 0L));
    private final Map<TopicPartition, Long> limits = new HashMap<>(Map.of(A, 100L, B, 100L));
    private final Set<TopicPartition> removed = new HashSet<>();

    @Override
    public boolean take(TopicPartition partition, Predicate<StoredRecord> target) {
      while (position(partition) < limits.get(partition)) {
        long offset = position(partition);
        positions.put(partition, offset + 1);
        if (!target.test(
            new StoredRecord("t", partition.partition(), offset, 0, null, null, List.of()))) {
          return true;
        }
      }
      return false;
    }

    @Override
    public long position(TopicPartition partition) {
      return positions.get(partition);
    }

    @Override
    public void remove(TopicPartition partition) {
      removed.add(partition);
    }
  }

  private final Logs logs = new Logs();
  private final List<StoredRecord> taken = new ArrayList<>();

  private boolean take(RecordMixer mixer) {
    return mixer.takeTurn(taken::add);
  }

  @Test
  void partitionsTakeTurns() {
    RecordMixer mixer = new RecordMixer(logs, Map.of(A, RecordMixer.NO_END, B, RecordMixer.NO_END));
    mixer.onRecords(A);
    mixer.onRecords(B);
    List<Integer> turns = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      assertTrue(take(mixer));
      assertEquals((i + 1) * RecordMixer.TURN_RECORDS, taken.size());
      turns.add(taken.get(taken.size() - 1).partition());
    }
    assertEquals(List.of(0, 1, 0, 1), turns);
  }

  @Test
  void rangeEndsBeforeItsEnd() {
    RecordMixer mixer = new RecordMixer(logs, Map.of(A, 3L));
    mixer.onRecords(A);
    while (take(mixer)) {
      assertTrue(taken.size() <= 3);
    }
    assertEquals(List.of(0L, 1L, 2L), taken.stream().map(StoredRecord::offset).toList());
    assertTrue(mixer.isOver());
    assertEquals(Set.of(A), logs.removed);
  }

  @Test
  void rangeEndsWhenThePositionPassesItsEndWithoutARecord() {
    RecordMixer mixer = new RecordMixer(logs, Map.of(A, 10L, B, 5L));
    mixer.onPosition(A, 9);
    assertFalse(mixer.isOver());
    mixer.onPosition(A, 12);
    mixer.onPosition(B, 5);
    assertTrue(mixer.isOver());
    assertFalse(take(mixer));
  }

  @Test
  void subscriberThatHasEnoughGetsTheRestLater() {
    RecordMixer mixer = new RecordMixer(logs, Map.of(A, 5L));
    mixer.onRecords(A);
    for (int i = 0; i < 5; i++) {
      mixer.takeTurn(
          record -> {
            taken.add(record);
            return false;
          });
      assertEquals(i + 1, taken.size());
    }
    assertTrue(mixer.isOver());
  }

  @Test
  void unreadOffsetsLieBetweenThePositionAndTheEndOfTheRange() {
    RecordMixer mixer = new RecordMixer(logs, Map.of(A, 50L, B, 50L));
    logs.positions.putAll(Map.of(A, 3L, B, 20L));

    assertEquals(
        new OffsetRanges(Map.of(A, 3L), Map.of(A, 50L)),
        mixer.unreadBefore(Map.of(A, 70L, B, 20L)));
  }
}
