package io.gofka.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.GofkaProcess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** More producers than the heap could remember. */
class SmallHeapIT {
  private static final String TOPIC = "orders";
  private static final int PARTITIONS = 100;

  private static GofkaProcess broker(String heap) {
    return new GofkaProcess(
        BrokerSettings.ofCluster("small-heap", heap).allowingInLog("has been blocked for"));
  }

  /** One record for each partition; returns their offsets. */
  private static List<Long> produce(WireClient client, long producerId) throws IOException {
    var topic = new ProduceRequestData.TopicProduceData().setName(TOPIC);
    var records =
        MemoryRecords.withIdempotentRecords(
            Compression.NONE,
            producerId,
            (short) 0,
            0,
            new SimpleRecord(System.currentTimeMillis(), new byte[1]));
    for (int index = 0; index < PARTITIONS; index++) {
      topic
          .partitionData()
          .add(new ProduceRequestData.PartitionProduceData().setIndex(index).setRecords(records));
    }
    var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
    request.topicData().add(topic);
    return client
        .ask(request, 9, ProduceResponseData.class)
        .responses()
        .iterator()
        .next()
        .partitionResponses()
        .stream()
        .map(ProduceResponseData.PartitionProduceResponse::baseOffset)
        .distinct()
        .toList();
  }

  /** Producer n writes offset n, and the one before the first is recognised when it repeats. */
  private static void write(GofkaProcess broker, long first, long end) throws IOException {
    try (WireClient client = new WireClient(broker.bootstrap())) {
      for (long producerId = Math.max(0, first - 1); producerId < end; producerId++) {
        assertEquals(List.of(producerId), produce(client, producerId));
      }
    }
  }

  private static void writeAndRestart(String heap, int producers) throws Exception {
    try (GofkaProcess broker = broker(heap)) {
      broker.start();
      try (Admin admin = KafkaClients.admin(broker.bootstrap())) {
        KafkaClients.createTopic(admin, TOPIC, PARTITIONS, Map.of());
      }
      write(broker, 0, producers);
      broker.kill();
      broker.start();
      write(broker, producers, producers + 10);
      broker.stop();
      broker.start();
      write(broker, producers + 10, producers + 20);
    }
  }

  @Test
  void nodeServesThemAlsoAfterACrashAndAStop() throws Exception {
    writeAndRestart("64m", 2_500);
  }

  @InLongRuns
  @Test
  void tenThousandProducersFitInto256Megabytes() throws Exception {
    writeAndRestart("256m", 10_000);
  }
}
