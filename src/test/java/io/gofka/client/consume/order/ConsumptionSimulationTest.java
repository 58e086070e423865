package io.gofka.client.consume.order;

import io.gofka.support.Seeds;
import org.junit.jupiter.api.Test;

/** The rules of {@link Consumption} among failures, rebalances and crashes. */
class ConsumptionSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 300, 15);

  @Test
  void keepsOrderAndSkipsNothingWhateverHappens() {
    SEEDS.forEach(seed -> new SimulatedGroup(seed).run());
  }
}
