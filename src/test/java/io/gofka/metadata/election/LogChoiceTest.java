package io.gofka.metadata.election;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.image.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LogChoiceTest {
  private static final TopicIdPartition PARTITION =
      new TopicIdPartition(new UUID(1, 1), "orders", 0);
  private static final PartitionImage LED_BY_1 =
      new PartitionImage(List.of(1, 2, 3), List.of(1, 2, 3), 1, 0, 0);

  /** A log with one record for each leader epoch that is given. */
  private static InspectedLog log(long highWatermark, int... epochs) {
    List<OffsetAndEpoch> starts = new ArrayList<>();
    for (int i = 0; i < epochs.length; i++) {
      if (i == 0 || epochs[i] != epochs[i - 1]) {
        starts.add(new OffsetAndEpoch(i, epochs[i]));
      }
    }
    return new InspectedLog(PARTITION, 0, 0, epochs.length, highWatermark, starts);
  }

  private static LogChoice choose(PartitionImage state, int lostReplicas, InspectedLog... logs) {
    SortedMap<Integer, InspectedLog> byBroker = new TreeMap<>();
    for (InspectedLog log : logs) {
      byBroker.put(byBroker.size() + 1, log);
    }
    return LogChoice.of(byBroker, new LogChoice.Context(state, 2, lostReplicas));
  }

  private static void assertChoice(
      List<Integer> complete, List<Integer> diverged, LogChoice choice) {
    assertEquals(List.of(complete, diverged), List.of(choice.complete(), choice.diverged()));
  }

  @Test
  void leaderOfTheMetadataMustNotLeadWithAShorterLog() {
    assertChoice(
        List.of(2, 3), List.of(), choose(LED_BY_1, 0, log(1, 0), log(1, 0, 1), log(1, 0, 1)));
  }

  @Test
  void uncommittedEndOfAFormerLeaderIsLeftToTruncation() {
    assertChoice(List.of(2), List.of(), choose(LED_BY_1, 1, log(1, 0, 0, 0), log(2, 0, 1)));
  }

  @Test
  void earlierEpochWinsWhenOnlyItsRecordsCanBeCommitted() { // Raft §5.4.2
    assertChoice(
        List.of(1, 3), List.of(2), choose(LED_BY_1, 0, log(1, 0, 0), log(1, 0, 1), log(1, 0, 0)));
  }

  @Test
  void laterLeaderOfTheMetadataDecidesWhenBothBranchesCanBeCommitted() {
    var later = new PartitionImage(List.of(1, 2, 3), List.of(1, 3), 1, 2, 0);

    assertChoice(List.of(1), List.of(2), choose(later, 1, log(1, 0, 0), log(1, 0, 1)));
    assertChoice(List.of(2), List.of(1), choose(LED_BY_1, 1, log(1, 0, 0), log(1, 0, 1)));
  }

  @Test
  void emptyLogAfterRetentionIsAheadOfALaggingLog() {
    var emptied = new InspectedLog(PARTITION, 0, 5, 5, 5, List.of());

    assertChoice(List.of(2), List.of(), choose(LED_BY_1, 0, log(2, 0, 0), emptied));
  }

  @Test
  void logThatHasMissedARecoveryLosesAndIsKept() {
    int epoch = 2 * PartitionImage.RECOVERY_EPOCH_GAP;

    assertChoice(List.of(2), List.of(1), choose(LED_BY_1, 0, log(3, 0, 0, 0), log(1, 0, epoch)));
    assertChoice(List.of(2), List.of(1), choose(LED_BY_1, 0, log(1, 0, 0, 0), log(2, 0, epoch)));
  }

  @Test
  void recordsSinceARecoveryWinOverAnOldLogThatBeginsAfterThem() {
    int epoch = 2 * PartitionImage.RECOVERY_EPOCH_GAP;
    var returned = new InspectedLog(PARTITION, 0, 5, 9, 9, List.of(new OffsetAndEpoch(5, 0)));

    assertChoice(List.of(2), List.of(1), choose(LED_BY_1, 0, returned, log(2, epoch, epoch)));
  }

  @Test
  void logThatLagsSinceBeforeARecoveryIsAPrefix() {
    int epoch = 2 * PartitionImage.RECOVERY_EPOCH_GAP;
    var ahead = new InspectedLog(PARTITION, 0, 5, 9, 9, List.of(new OffsetAndEpoch(5, epoch)));

    assertChoice(List.of(2), List.of(), choose(LED_BY_1, 0, log(2, 0, 0), ahead));
  }
}
