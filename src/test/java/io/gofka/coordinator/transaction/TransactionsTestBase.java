package io.gofka.coordinator.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.transaction.CoordinatorFixture.Answer;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.record.EndTxnMarker;
import java.util.List;
import java.util.Optional;

/**
 * A coordinator, a topic with a partition on each of two brokers, and the requests about one id.
 */
abstract class TransactionsTestBase {
  static final String ID = "billing";
  static final int TIMEOUT_MS = 60_000;
  static final List<ErrorCode> FINE = List.of(ErrorCode.NONE);

  final CoordinatorFixture world = new CoordinatorFixture();
  final TopicImage orders = world.topic("orders", 0, 1, 2);

  static ProducerIdAndEpoch producer(long producerId, int epoch) {
    return new ProducerIdAndEpoch(producerId, (short) epoch);
  }

  Answer<ProducerResult> init(int timeoutMs, Optional<ProducerIdAndEpoch> current) {
    InitProducer init = new InitProducer(ID, timeoutMs, current, "shop at 127.0.0.1");
    return world.request((machine, step, id) -> machine.initProducer(step, id, init));
  }

  Answer<ProducerResult> init() {
    return init(TIMEOUT_MS, Optional.empty());
  }

  Answer<ProducerResult> bump(ProducerIdAndEpoch current) {
    return init(TIMEOUT_MS, Optional.of(current));
  }

  /** A producer with an ongoing transaction in both partitions. */
  ProducerIdAndEpoch begun() {
    ProducerIdAndEpoch producer = init().get().producer();
    assertEquals(FINE, add(producer, 0).get());
    assertEquals(FINE, add(producer, 1).get());
    return producer;
  }

  Answer<List<ErrorCode>> ask(
      ProducerIdAndEpoch producer, List<TopicIdPartition> partitions, Mode mode) {
    var asked = new PartitionsInTransaction(ID, producer, partitions, mode);
    return world.request((machine, step, id) -> machine.partitions(step, id, asked));
  }

  Answer<List<ErrorCode>> add(ProducerIdAndEpoch producer, int partition) {
    return ask(producer, List.of(orders.partition(partition)), Mode.ADD);
  }

  Answer<List<ErrorCode>> verify(ProducerIdAndEpoch producer, int partition) {
    return ask(producer, List.of(orders.partition(partition)), Mode.VERIFY);
  }

  Answer<ProducerResult> end(
      ProducerIdAndEpoch producer, EndTxnMarker.Type outcome, MarkerEpoch markerEpoch) {
    EndTransaction end = new EndTransaction(ID, producer, outcome, markerEpoch);
    return world.request((machine, step, id) -> machine.end(step, id, end));
  }

  /** Ends the transaction and lets all its markers be written. */
  ProducerResult ended(
      ProducerIdAndEpoch producer, EndTxnMarker.Type outcome, MarkerEpoch markerEpoch) {
    Answer<ProducerResult> answer = end(producer, outcome, markerEpoch);
    world.writeMarkers();
    return answer.get();
  }

  DescribeTransactions.Result describe() {
    return world
        .<DescribeTransactions.Result>request((machine, step, id) -> machine.describe(step, id, ID))
        .get();
  }

  TransactionState state() {
    return describe().description().orElseThrow().state();
  }
}
