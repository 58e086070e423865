package io.gofka.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class KafkaLibraryTest {
  @Test
  void countsOnlyTheWantedRecordsOfALongerTopic() {
    var partition = new TopicPartition("records", 0);
    try (var consumer = new MockConsumer<byte[], byte[]>("earliest")) {
      consumer.assign(List.of(partition));
      consumer.updateBeginningOffsets(Map.of(partition, 0L));
      for (int offset = 0; offset < 5; offset++) {
        consumer.addRecord(new ConsumerRecord<>("records", 0, offset, null, new byte[100]));
      }

      var check = new ReadCheck("records", 1);
      KafkaLibrary.readNext(consumer, 3, check);

      assertEquals(300, check.bytes());
    }
  }
}
