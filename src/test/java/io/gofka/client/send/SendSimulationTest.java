package io.gofka.client.send;

import io.gofka.support.Seeds;
import org.junit.jupiter.api.Test;

/** The rules of {@link PartitionQueue} and {@link ProducerCore} under faults. */
class SendSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 80, 15);

  @Test
  void whatIsAcknowledgedIsThereExactlyOnceAndInOrder() {
    SEEDS.forEach(seed -> new SendSimulation(seed).run());
  }
}
