package io.gofka.dashboard.area.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.admin.PartitionReset;
import io.gofka.common.TopicPartition;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupMovesTest {
  private static PartitionReset reset(int partition, long from, long to, long logStartOffset) {
    return new PartitionReset(new TopicPartition("orders", partition), from, to, logStartOffset);
  }

  private static List<Long> again(PartitionReset... moves) {
    return GroupMoves.largestFirst(List.of(moves)).stream()
        .map(move -> move.readAgain() - move.skipped())
        .toList();
  }

  @Test
  void recordsAreReadAgainOrSkippedTheLargestChangeFirst() {
    assertEquals(List.of(-60L, 10L), again(reset(0, 80, 70, 50), reset(1, 40, 100, 0)));
  }

  @Test
  void recordsThatTheLogNoLongerHasAreNotSkipped() {
    assertEquals(List.of(-50L, 0L), again(reset(0, 10, 100, 50), reset(1, 40, 40, 0)));
  }
}
