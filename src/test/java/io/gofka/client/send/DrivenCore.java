package io.gofka.client.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.send.Effect.LookUp;
import io.gofka.client.send.Effect.Send;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.gofka.protocol.record.compression.Compression;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;

/** A {@link ProducerCore} that a test drives through time, with nodes that answer what it says. */
abstract class DrivenCore {
  static final int LINGER_MS = 10;
  static final int BATCH_BYTES = 1_000;
  static final int BUFFER_BYTES = 5_000;
  static final int DELIVERY_MS = 60_000;
  static final String TOPIC = "orders";

  final ProducerCore core;
  long nowMs = 1_000;
  int nextId;

  DrivenCore() {
    this(
        new SendSettings(
            LINGER_MS, BATCH_BYTES, BUFFER_BYTES, 3_000, DELIVERY_MS, Compression.NONE));
  }

  DrivenCore(SendSettings settings) {
    core = new ProducerCore(settings, 5, RetryBackoff.UNSET, new Random(1));
  }

  TestRecord add(int partition, int bytes) {
    TestRecord record = new TestRecord(nextId++, TOPIC, partition, bytes);
    core.add(record, nowMs);
    return record;
  }

  List<Effect> next() {
    return core.next(nowMs);
  }

  List<Effect> after(int ms) {
    nowMs += ms;
    return next();
  }

  void describe(int partitions, int leader) {
    describe(new UUID(1, 1), partitions, leader);
  }

  void describe(UUID id, int partitions, int leader) {
    core.onLayout(
        new TopicLayout(
            TOPIC,
            id,
            false,
            IntStream.range(0, partitions)
                .mapToObj(
                    i ->
                        new PartitionLayout(
                            new TopicPartition(TOPIC, i), leader, 0, List.of(), List.of()))
                .toList()),
        nowMs);
  }

  /** The only effect apart from questions about the topic, which are asked now and then. */
  static <T extends Effect> T only(Class<T> type, List<Effect> effects) {
    List<Effect> others = effects.stream().filter(effect -> !(effect instanceof LookUp)).toList();
    assertEquals(1, others.size(), effects::toString);
    return assertInstanceOf(type, others.get(0));
  }

  /** A topic with some partitions, all led by node 1, and a batch stored in each. */
  void warmUp(int partitions) {
    for (int i = 0; i < partitions; i++) {
      add(i, 10);
    }
    next();
    describe(partitions, 1);
    after(LINGER_MS);
    core.onProducerId(7);
    answer(only(Send.class, next()), ErrorCode.NONE);
    next();
  }

  void answer(Send send, ErrorCode error) {
    core.onRequestDone(send.nodeId(), 0, nowMs);
    for (Batch batch : send.batches()) {
      core.onAnswer(batch, new PartitionProduceResponse().errorCode(error.code()), nowMs);
    }
  }

  void lose(Send send) {
    core.onRequestDone(send.nodeId(), 0, nowMs);
    var cause = new ClientException(Kind.DISCONNECTED, "broken");
    send.batches().forEach(batch -> core.onNoAnswer(batch, cause, nowMs));
  }

  static List<Integer> ids(List<QueuedRecord> records) {
    return records.stream().map(record -> ((TestRecord) record).id).toList();
  }
}
