package io.gofka.bench.mixed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class GroupReaderTest {
  private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

  private final MockConsumer<String, String> consumer = new MockConsumer<>("earliest");

  @Test
  void endOffsetsAreRequestedAgainAfterABrokenConnection() {
    consumer.updateEndOffsets(Map.of(PARTITION, 7L));
    consumer.setOffsetsException(DisconnectException.INSTANCE);

    assertEquals(Map.of(PARTITION, 7L), GroupReader.endOffsets(consumer, List.of(PARTITION)));
  }

  @Test
  void timeoutOfEndOffsetsFailsTheLoad() {
    consumer.updateEndOffsets(Map.of(PARTITION, 7L));
    consumer.setOffsetsException(new TimeoutException());

    assertThrows(
        TimeoutException.class, () -> GroupReader.endOffsets(consumer, List.of(PARTITION)));
  }
}
