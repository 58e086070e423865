package io.gofka.client.group;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Seeds;
import org.junit.jupiter.api.Test;

/** The rules of {@link GroupBeginning}, in a {@link BeginningWorld}. */
class BeginningSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 200, 3);

  private int addedStarts;

  @Test
  void latestSkipsAllThatWasThereBeforeTheGroupAndNothingThatCameAfter() {
    SEEDS.forEach(seed -> addedStarts += new BeginningWorld(seed).run());

    if (SEEDS.isFullSample()) {
      assertTrue(addedStarts > 0, "no member has got a partition that was added");
    }
  }
}
