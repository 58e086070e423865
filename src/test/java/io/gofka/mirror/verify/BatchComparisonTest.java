package io.gofka.mirror.verify;

import static io.gofka.mirror.verify.MadeUpBatches.at;
import static io.gofka.mirror.verify.MadeUpBatches.batch;
import static io.gofka.mirror.verify.MadeUpBatches.filler;
import static io.gofka.mirror.verify.MadeUpBatches.marker;
import static io.gofka.mirror.verify.MadeUpBatches.newBatch;
import static io.gofka.protocol.record.EndTxnMarker.Type.COMMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.TopicPartition;
import io.gofka.mirror.verify.Verification.EqualKeys;
import io.gofka.mirror.verify.Verification.EqualRecords;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchComparisonTest {
  private long start;
  private long end = Long.MAX_VALUE;

  private Verification compare(List<RecordBatch> source, List<RecordBatch> here) {
    return new BatchComparison(new TopicPartition("orders", 2), start, end)
        .compare(source.iterator(), here.iterator());
  }

  private void assertFinds(String found, List<RecordBatch> source, List<RecordBatch> here) {
    assertEquals("orders: " + found, compare(source, here).sentence());
  }

  @Test
  void everyPartOfARecordCounts() {
    byte[] a = {'a'};
    byte[] b = {'b'};
    List<RecordBatch> source = List.of(at(0, of(7).add(1, a, a, a, a).build()));
    assertFinds(
        "1 record is equal.", source, List.of(at(0, newBatch().add(1, a, a, a, a).build())));
    RecordBatch stamped = at(0, of(7).add(1, a, a, a, a).build());
    stamped.stampLogAppendTime(1);
    for (RecordBatch other :
        List.of(
            at(0, of(7).add(2, a, a, a, a).build()),
            at(0, of(7).add(1, b, a, a, a).build()),
            at(0, of(7).add(1, a, null, a, a).build()),
            at(0, of(7).add(1, a, a, b, a).build()),
            at(0, of(7).add(1, a, a, a, b).build()),
            at(0, of(7).add(1, a, a).build()),
            at(0, of(8).add(1, a, a, a, a).build()),
            at(0, of(7).transactional().add(1, a, a, a, a).build()),
            stamped)) {
      assertFinds("offset 0 of partition 2 differs.", source, List.of(other));
    }
  }

  private static RecordBatchBuilder of(long producerId) {
    return newBatch().producer(producerId, (short) 0, 0);
  }

  @Test
  void sameRecordsInOtherBatchesAreEqualUpToTheEnd() {
    end = 4;
    List<RecordBatch> here = List.of(batch(0, "a=1"), batch(1, "b=2", "c=3"), batch(3, "d=4"));
    assertFinds(
        "4 records are equal.",
        List.of(batch(0, "a=1"), batch(1, "b=2"), batch(1, "b=2", "c=3", "d=4", "e=5")),
        here);
    assertFinds(
        "offset 3 of partition 2 differs.", List.of(batch(0, "a=1", "b=2", "c=3", "d=x")), here);
  }

  @Test
  void fillersAndMarkersAreNoRecords() {
    assertFinds(
        "2 records are equal.",
        List.of(batch(10, "a=1", "b=2"), marker(12, COMMIT)),
        List.of(filler(9), batch(10, "a=1", "b=2"), marker(12, COMMIT)));
  }

  @Test
  void startInsideABatchCountsFromThere() {
    start = 12;
    List<RecordBatch> source = List.of(batch(10, "a=1", "b=2", "c=3"));
    assertFinds("1 record is equal.", source, source);
    assertFinds("offset 12 of partition 2 is missing here.", source, List.of());
  }

  @Test
  void firstDifferentRecordIsNamed() {
    assertFinds(
        "offset 2 of partition 2 differs.",
        List.of(batch(0, "a=1"), batch(1, "b=2", "c=3", "d=4")),
        List.of(batch(0, "a=1"), batch(1, "b=2", "c=x", "d=y")));
  }

  @Test
  void missingBatchIsNamedWithItsSide() {
    List<RecordBatch> all = List.of(batch(0, "a=1"), batch(1, "b=2"), batch(2, "c=3"));
    List<RecordBatch> some = List.of(batch(0, "a=1"), filler(1), batch(2, "c=3"));
    assertFinds("offset 1 of partition 2 is missing here.", all, some);
    assertFinds("offset 1 of partition 2 is missing at the source.", some, all);
    assertFinds("offset 2 of partition 2 is missing at the source.", all.subList(0, 2), all);
  }

  @Test
  void sentencesAreThoseOfTheGuide() {
    assertEquals(
        "clicks: 91,554,020 records are equal.", new EqualRecords("clicks", 91_554_020).sentence());
    assertEquals(
        "customers: 48,112 keys have the same values.",
        new EqualKeys("customers", 48_112, 0).sentence());
  }
}
