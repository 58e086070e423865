package io.gofka.bench.mixed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.bench.mixed.TotalsApplication.Order;
import io.gofka.bench.mixed.TotalsApplication.Total;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Each fault that the load has to notice, shown to the check that has to notice it. */
class RecordChecksTest {
  private static final int READABLE = 200;

  private final Written written = new Written("t");
  private final OrderCheck order = new OrderCheck(written);
  private final DeliveryCheck deliveries = new DeliveryCheck(written);
  private final TotalsCheck totals = new TotalsCheck(written);

  @BeforeEach
  void write() {
    for (int i = 0; i < READABLE; i++) {
      written.next(0);
    }
    written.makeReadable();
    written.next(1); // In an open transaction.
  }

  private static ConsumerRecord<String, String> record(
      int partition, long offset, String key, String value, int deliveryCount) {
    return new ConsumerRecord<>(
        "t",
        partition,
        offset,
        0,
        TimestampType.CREATE_TIME,
        0,
        0,
        key,
        value,
        new RecordHeaders(),
        Optional.empty(),
        Optional.of((short) deliveryCount));
  }

  private static ConsumerRecord<String, String> delivery(long number, int count) {
    return record(0, number, Long.toString(number), value(0, number), count);
  }

  private static ConsumerRecord<String, String> numbered(long number) {
    return delivery(number, 1);
  }

  private static String value(int partition, long number) {
    return new Numbered("t", partition, number).value();
  }

  private static void assertFails(String message, Executable check) {
    assertEquals(message, assertThrows(AssertionError.class, check).getMessage());
  }

  @Test
  void recordsAreMissingUntilTheyArrive() {
    order.onRecord(numbered(0));
    order.onRecord(numbered(1));
    assertEquals(READABLE - 2, order.missing());
  }

  @Test
  void skippedAndRepeatedRecordsFail() {
    order.onRecord(numbered(0));
    assertFails(
        "t-0 at offset 2 has record 2, but record 1 is due", () -> order.onRecord(numbered(2)));
    assertFails(
        "t-0 at offset 0 has record 0, but record 1 is due", () -> order.onRecord(numbered(0)));
  }

  @Test
  void valueOfAnotherPartitionFails() {
    assertFails(
        "t-0 at offset 0 has a changed value: " + value(1, 0),
        () -> order.onRecord(record(0, 0, "0", value(1, 0), 1)));
  }

  @Test
  void abortedAndUncommittedRecordsFail() {
    assertFails(
        "t-0 at offset 0 must not be readable; its key is aborted",
        () -> order.onRecord(record(0, 0, "aborted", "", 1)));
    assertFails(
        "Numbered[topic=t, partition=1, number=0] has arrived before it was written or committed",
        () -> order.onRecord(record(1, 0, "0", value(1, 0), 1)));
  }

  @Test
  void recordAtAnotherOffsetThanAcknowledgedFails() {
    order.onRecord(numbered(0));
    written.onAcknowledged(0, 0);
    order.requireAcknowledgedOffsets();
    written.onAcknowledged(0, 7);
    assertFails(
        "the last record of t-0 was acknowledged at offset 7, but is at offset 0",
        order::requireAcknowledgedOffsets);
  }

  @Test
  void shareGroupGetsARecordAgainOnlyWithAHigherCountAndUntilItIsConfirmed() {
    deliveries.onRecord(delivery(5, 1));
    deliveries.onRecord(delivery(5, 2));
    assertEquals(READABLE - 1, deliveries.missing());
    assertFails(
        "Numbered[topic=t, partition=0, number=5] has delivery count 2 after 2",
        () -> deliveries.onRecord(delivery(5, 2)));
    deliveries.onConfirmed(delivery(5, 2));
    assertFails(
        "Numbered[topic=t, partition=0, number=5] has come again after its confirmed acknowledgement",
        () -> deliveries.onRecord(delivery(5, 3)));
  }

  @Test
  void ordersOfAnAccountAreAddedInAnyOrderButOnlyOnce() {
    totals.onOutput("1", new Total(1, 102, new Order(0, 102)));
    totals.onOutput("1", new Total(2, 103, new Order(0, 1)));
    assertEquals(READABLE - 2, totals.missing());
    assertFails(
        "Numbered[topic=t, partition=0, number=1] was added twice, or was never written",
        () -> totals.onOutput("1", new Total(3, 104, new Order(0, 1))));
  }

  @Test
  void lostStateFails() {
    totals.onOutput("1", new Total(1, 1, new Order(0, 1)));
    var last = new Order(0, 102);
    assertFails(
        "account 1 has " + new Total(1, 102, last) + ", but " + new Total(2, 103, last) + " is due",
        () -> totals.onOutput("1", new Total(1, 102, last)));
  }
}
