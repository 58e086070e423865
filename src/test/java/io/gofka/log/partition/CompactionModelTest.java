package io.gofka.log.partition;

import io.gofka.log.RandomHistory;
import io.gofka.log.SampledLeaks;
import io.gofka.support.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Compaction against a naive model: whatever happens, the log is what the model says. */
@ExtendWith(SampledLeaks.class)
class CompactionModelTest {
  private static final Seeds SEEDS = Seeds.of(3, 300, 20);

  @Test
  void compactedLogIsThatOfTheNaiveModel() {
    RandomHistory.Run run = RandomHistory.runAll(SEEDS, CompactionHistory::new);
    if (SEEDS.isFullSample()) {
      // Histories in which nothing is compacted would prove nothing.
      run.assertMoreThan(2, "rounds");
      run.met().assertMoreThan(run.met().count("rounds"), "segments replaced");
      run.assertMoreThan(0.1, "rounds with a full map");
    }
  }

  @Test
  void seedsThatFailedOnceDoSoNoMore() {
    RandomHistory.runAll(Seeds.kept("compaction-seeds.txt"), CompactionHistory::new);
  }
}
