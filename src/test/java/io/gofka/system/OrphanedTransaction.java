package io.gofka.system;

import static io.gofka.support.Hang.LIMIT_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.WireClient;
import io.gofka.system.process.BrokerSettings;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Opens a transaction in a partition without telling a coordinator. */
public final class OrphanedTransaction {
  /** From the next version on, a partition adds itself to the transaction. */
  private static final int PRODUCE_VERSION = 11;

  private OrphanedTransaction() {}

  /** A single broker that doesn't ask coordinators about transactions. */
  public static BrokerSettings brokerNamed(String name) {
    return BrokerSettings.named(name)
        .with("transaction.partition.verification.enable", "false")
        .with("transaction.state.log.num.partitions", "3")
        .with("transaction.state.log.replication.factor", "1")
        .with("transaction.state.log.min.isr", "1");
  }

  /** Writes one record to partition 0. */
  public static void open(String bootstrap, String topic, long producerId) throws IOException {
    var record = new SimpleRecord(System.currentTimeMillis(), KafkaClients.bytes("orphaned"));
    var records =
        MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, (short) 0, 0, record);
    var request =
        new ProduceRequestData()
            .setTransactionalId("lost")
            .setAcks((short) -1)
            .setTimeoutMs(LIMIT_MS);
    request
        .topicData()
        .add(
            new TopicProduceData()
                .setName(topic)
                .setPartitionData(List.of(new PartitionProduceData().setRecords(records))));
    try (WireClient client = new WireClient(bootstrap)) {
      var response = client.ask(request, PRODUCE_VERSION, ProduceResponseData.class);
      assertEquals(
          0, response.responses().iterator().next().partitionResponses().get(0).errorCode());
    }
  }
}
