package io.gofka.node;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Transactions as Kafka's own consumer and admin client see them. Nobody coordinates transactions
 * yet: they are written over the node's bus.
 */
@InCi
class ReadCommittedTest {
  private static final Duration POLL = Duration.ofMillis(500);

  @RegisterExtension static final TestNode NODE = new TestNode();

  private final Map<Long, Integer> sequences = new HashMap<>();
  private TopicIdPartition partition;

  private void create(String topic) throws Exception {
    NewTopic wanted = new NewTopic(topic, 1, (short) 1);
    wanted.configs(Map.of("internal.segment.bytes", "2000", "index.interval.bytes", "200"));
    Uuid id =
        NODE.admin()
            .createTopics(List.of(wanted))
            .topicId(topic)
            .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    partition =
        new TopicIdPartition(
            new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()), topic, 0);
  }

  private TopicPartition kafkas() {
    return new TopicPartition(partition.topic(), partition.partition());
  }

  private void write(long producer, boolean transactional, String... values) throws Exception {
    RecordBatchBuilder builder = new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT);
    int sequence = sequences.merge(producer, values.length, Integer::sum) - values.length;
    builder.producer(producer, (short) 0, sequence);
    if (transactional) {
      builder.transactional();
    }
    for (String value : values) {
      ByteBuf bytes = Unpooled.wrappedBuffer(value.getBytes(StandardCharsets.UTF_8));
      builder.add(Clock.SYSTEM.timestampMs(), Optional.empty(), Optional.of(bytes));
    }
    ByteBuf batch = builder.build();
    List<AppendResult> results =
        await(
            NODE.running()
                .bus()
                .request(
                    LogAddresses.LOG_APPEND.at(NODE.running().shards().of(partition)),
                    new AppendRecords(
                        List.of(new PartitionAppend(partition, batch)),
                        Origin.COORDINATOR,
                        (short) -1,
                        Hang.LIMIT_MS)));
    batch.release();
    assertEquals(ErrorCode.NONE, results.get(0).error());
  }

  private void end(long producer, EndTxnMarker.Type type) throws Exception {
    PartitionMarker marker =
        new PartitionMarker(partition, producer, (short) 0, MarkerEpoch.SAME, 0, type);
    List<WriteTransactionMarkers.Written> written =
        await(
            NODE.running()
                .bus()
                .request(
                    LogAddresses.LOG_WRITE_MARKERS.at(NODE.running().shards().of(partition)),
                    new WriteTransactionMarkers(List.of(marker))));
    assertEquals(ErrorCode.NONE, written.get(0).error());
  }

  private KafkaConsumer<String, String> consumer(String isolationLevel) {
    KafkaConsumer<String, String> consumer =
        NODE.consumer(
            Map.of(
                "isolation.level",
                isolationLevel,
                // Small fetches begin and end in the middle of transactions.
                "max.partition.fetch.bytes",
                300));
    consumer.assign(List.of(kafkas()));
    consumer.seekToBeginning(List.of(kafkas()));
    return consumer;
  }

  /** Everything up to what the consumer takes for the end. */
  private List<String> readAll(String isolationLevel) {
    try (KafkaConsumer<String, String> consumer = consumer(isolationLevel)) {
      long end = consumer.endOffsets(List.of(kafkas())).get(kafkas());
      List<String> values = new ArrayList<>();
      while (consumer.position(kafkas()) < end) {
        for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
          values.add(record.value());
        }
      }
      return values;
    }
  }

  @Test
  void consumerOfCommittedRecordsSkipsAbortedOnes() throws Exception {
    create("interleaved");
    Random random = new Random(11);
    List<String> committed = new ArrayList<>();
    List<String> all = new ArrayList<>();
    Map<Long, Boolean> commits = new HashMap<>();
    for (int i = 0; i < 300; i++) {
      long producer = 1L + random.nextInt(4);
      if (producer == 1) { // It has no transactions.
        write(producer, false, "plain " + i);
        committed.add("plain " + i);
        all.add("plain " + i);
      } else if (commits.containsKey(producer) && random.nextInt(3) == 0) {
        boolean commit = commits.remove(producer);
        end(producer, commit ? EndTxnMarker.Type.COMMIT : EndTxnMarker.Type.ABORT);
      } else {
        boolean commit = commits.computeIfAbsent(producer, begun -> random.nextBoolean());
        String[] values = {producer + "-" + i + "-a", producer + "-" + i + "-b"};
        write(producer, true, values);
        all.addAll(List.of(values));
        committed.addAll(commit ? List.of(values) : List.of());
      }
    }
    for (long producer : List.copyOf(commits.keySet())) {
      boolean commit = commits.remove(producer);
      end(producer, commit ? EndTxnMarker.Type.COMMIT : EndTxnMarker.Type.ABORT);
    }
    assertTrue(committed.size() < all.size());
    assertEquals(all, readAll("read_uncommitted"));
    assertEquals(committed, readAll("read_committed"));
  }

  @Test
  void openTransactionHoldsBackWhoReadsCommittedRecordsUntilItsMarker() throws Exception {
    create("open");
    write(1, false, "before");
    write(2, true, "in it");
    write(1, false, "after");
    assertEquals(List.of("before"), readAll("read_committed"));
    assertEquals(List.of("before", "in it", "after"), readAll("read_uncommitted"));
    try (KafkaConsumer<String, String> consumer = consumer("read_committed")) {
      consumer.seek(kafkas(), 1);
      CompletableFuture<List<String>> waiting =
          CompletableFuture.supplyAsync(
              () -> {
                List<String> values = new ArrayList<>();
                while (values.size() < 2) {
                  consumer.poll(POLL).forEach(record -> values.add(record.value()));
                }
                return values;
              });
      end(2, EndTxnMarker.Type.COMMIT);
      assertEquals(List.of("in it", "after"), waiting.get(LIMIT.toSeconds(), TimeUnit.SECONDS));
    }
  }

  @Test
  void adminSeesProducersAndTheirOpenTransactions() throws Exception {
    create("described");
    write(1, false, "plain", "plain");
    write(2, true, "open");
    PartitionProducerState state =
        NODE.admin()
            .describeProducers(List.of(kafkas()))
            .partitionResult(kafkas())
            .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    Map<Long, ProducerState> byId = new HashMap<>();
    state.activeProducers().forEach(producer -> byId.put(producer.producerId(), producer));
    assertEquals(2, byId.size());
    assertEquals(1, byId.get(1L).lastSequence());
    assertTrue(byId.get(1L).currentTransactionStartOffset().isEmpty());
    assertEquals(2, byId.get(2L).currentTransactionStartOffset().getAsLong());
    assertEquals(0, byId.get(2L).producerEpoch());
  }
}
