package io.gofka.system.operators;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.system.operators.PartitionModel.Content;
import io.gofka.system.operators.PartitionModel.Outcome;
import io.gofka.system.operators.Violation.Rule;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Test;

/** The model accepts what the docs allow, and nothing else. */
class PartitionModelTest {
  private static final long NOW_MS = 1_000;
  private static final List<Content> RECORDS =
      List.of(
          new Content(0, 10, "ann", "old", "r0"),
          new Content(1, 10, "bob", "old", "r1"),
          new Content(2, NOW_MS, "ann", null, "r2"),
          new Content(3, 10, "eve", "old", "r3"),
          new Content(4, NOW_MS, "bob", "aborted", "r4"));

  private final PartitionModel model = new PartitionModel("orders-0");

  PartitionModelTest() {
    RECORDS.forEach(
        it -> model.onAcknowledged(it, it.offset() == 4 ? Outcome.ABORTED : Outcome.COMMITTED));
  }

  private void cleanWith(String settings) {
    String defaults =
        "cleanup.policy=delete retention.ms=-1 retention.bytes=-1 local.retention.bytes=-2 min.compaction.lag.ms=0 delete.retention.ms=86400000 ";
    model.allowCleanup(new TopicSettings(Scenario.pairs(defaults + settings)), NOW_MS);
  }

  private List<Content> read(int... offsets) {
    List<Content> read = IntStream.of(offsets).mapToObj(RECORDS::get).toList();
    model.check(read, IsolationLevel.READ_COMMITTED);
    return read;
  }

  private void assertBreaks(Rule rule, int... offsets) {
    assertEquals(rule, assertThrows(Violation.class, () -> read(offsets)).rule);
  }

  @Test
  void committedRecordsAreReadOnceUntilTheyAreDeleted() {
    model.onRecordsDeleted(1);

    read(1, 2, 3);
    assertBreaks(Rule.RECORD_LOST, 1, 2);
    assertBreaks(Rule.OFFSET_REPEATED, 1, 2, 2, 3);
    assertBreaks(Rule.DELETED_RECORD_VISIBLE, 0, 1, 2, 3);
    assertBreaks(Rule.UNCOMMITTED_RECORD_VISIBLE, 1, 2, 3, 4);
  }

  @Test
  void recordThatAFaultHasLeftIsServedOrSetAside() {
    List<Content> served = RECORDS.subList(0, 2);
    Set<String> left = Set.of("r0", "r1", "r2");

    model.checkAfterLoss(served, Set.of("r2"), left, 0);
    assertThrows(Violation.class, () -> model.checkAfterLoss(served, Set.of(), left, 0));
  }

  @Test
  void uploadedRecordIsServedAfterTheLossOfAllDisks() {
    List<Content> served = RECORDS.subList(0, 2);

    model.checkAfterLoss(served, Set.of(), Set.of(), 2);
    assertThrows(Violation.class, () -> model.checkAfterLoss(served, Set.of(), Set.of(), 3));
  }

  @Test
  void retentionLeavesNoHoleAndStopsAtTheFirstYoungRecord() {
    cleanWith("retention.ms=100");

    read(2, 3);
    assertBreaks(Rule.RECORD_LOST, 0, 2, 3);
    assertBreaks(Rule.RECORD_LOST, 3);
    assertBreaks(Rule.RECORD_LOST, 2);
  }

  @Test
  void compactionKeepsTheLastCommittedRecordOfEachKey() {
    cleanWith("cleanup.policy=compact");

    read(1, 2, 3);
    assertBreaks(Rule.RECORD_LOST, 2, 3);
    assertBreaks(Rule.RECORD_LOST, 1, 3);
  }

  @Test
  void valueThatOutlivesItsTombstoneIsStale() {
    cleanWith("cleanup.policy=compact delete.retention.ms=0");

    assertEquals(Set.of(), model.staleKeys(read(1, 3)));
    assertEquals(Set.of("ann"), model.staleKeys(read(0, 1, 3)));
  }

  @Test
  void localRetentionLosesRecordsOnlyWhenTieringIsDisabled() {
    cleanWith("remote.storage.enable=true local.retention.ms=100");
    assertBreaks(Rule.RECORD_LOST, 2, 3);

    model.onTieringDisabled();

    read(2, 3);
    assertBreaks(Rule.RECORD_LOST, 3);
  }

  @Test
  void onlyLocalRetentionRemovesRecordsWithTimestampsInTheFuture() {
    var future = new PartitionModel("clicks-0");
    future.onAcknowledged(new Content(0, NOW_MS + 60_000, "ann", "v", "r0"), Outcome.COMMITTED);
    String settings =
        "cleanup.policy=delete retention.ms=1 retention.bytes=-1 local.retention.bytes=-2 remote.storage.enable=true local.retention.ms=1";
    future.allowCleanup(new TopicSettings(Scenario.pairs(settings)), NOW_MS);
    assertEquals(1, future.required().count());

    future.onTieringDisabled();
    assertEquals(0, future.required().count());
  }
}
