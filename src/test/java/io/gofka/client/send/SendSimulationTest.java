package io.gofka.client.send;

import io.gofka.support.Seeds;
import org.junit.jupiter.api.Test;

/** The rules of {@link PartitionQueue} and {@link ProducerCore} under faults. */
class SendSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 80, 15).sharedBy(2);

  @Test
  void whatIsAcknowledgedIsThereExactlyOnceAndInOrder() {
    SEEDS.forEach(seed -> new SendSimulation(seed, 2_000).run());
  }

  /** Small batches often form a backlog. */
  @Test
  void mergedBatchesAreThereExactlyOnceAndInOrder() {
    SEEDS.forEach(seed -> new SendSimulation(seed, 500).run());
  }

  @Test
  void seedsThatFailedOnceDoSoNoMore() {
    for (long seed : Seeds.kept("send-seeds.txt")) {
      new SendSimulation(seed, 2_000).run();
      new SendSimulation(seed, 500).run();
    }
  }
}
