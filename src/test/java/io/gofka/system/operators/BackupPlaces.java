package io.gofka.system.operators;

import io.gofka.system.operators.Step.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Puts rounds of a backup between the steps of a scenario: before a step that destroys data, after
 * that step, and anywhere. The other steps stay as they are.
 */
final class BackupPlaces {
  /** The first steps create a topic. */
  private static final int FIRST_INDEX = 2;

  private static final int MAX_DISTANCE = 6;

  /** A round waits 30 s for an open transaction, so such a place is drawn again. */
  private static final int MAX_DRAWS = 3;

  private final Random random;
  private final List<Step> steps;

  private BackupPlaces(List<Step> steps, Random random) {
    this.steps = new ArrayList<>(steps);
    this.random = random;
  }

  static Scenario addTo(Scenario scenario, Random random) {
    var places = new BackupPlaces(scenario.steps(), random);
    int index = places.anyDestructiveIndex();
    places.addBetween(index + 1, index + MAX_DISTANCE);
    places.addBetween(index - MAX_DISTANCE, index);
    for (int i = random.nextInt(2); i >= 0; i--) {
      places.addBetween(0, places.steps.size());
    }
    return scenario.with(places.steps);
  }

  static boolean isDestructive(Step step) {
    return step instanceof Step.Delete
        || step instanceof Step.DeleteRecords
        || step instanceof Step.DamageDisk
        || step instanceof Step.Recover
        || step instanceof Step.RestoreBackup
        || step instanceof Step.RestoreInNewCluster
        || (step instanceof Step.Configure it
            && ("1".equals(it.settings().get("retention.ms"))
                || "0".equals(it.settings().get("retention.bytes"))));
  }

  /** The last step's index if no step is destructive. */
  private int anyDestructiveIndex() {
    int[] indexes =
        IntStream.range(FIRST_INDEX, steps.size())
            .filter(index -> isDestructive(steps.get(index)))
            .toArray();
    return indexes.length == 0 ? steps.size() - 1 : indexes[random.nextInt(indexes.length)];
  }

  /** Both bounds are included. */
  private void addBetween(int first, int last) {
    int index;
    int draws = 0;
    do {
      index = random.nextInt(Math.max(FIRST_INDEX, first), Math.min(last, steps.size()) + 1);
    } while (hasOpenTransactionAt(index) && ++draws < MAX_DRAWS);
    String group = random.nextBoolean() ? "billing" : "audit";
    steps.add(index, new Step.RunBackup(group, 25 * random.nextInt(5), random.nextInt(8) == 0));
  }

  private boolean hasOpenTransactionAt(int index) {
    boolean isOpen = false;
    for (Step step : steps.subList(0, index)) {
      isOpen |= step instanceof Step.Write it && it.delivery() == Delivery.LEFT_OPEN;
      isOpen &= !(step instanceof Step.EndTransaction);
    }
    return isOpen;
  }
}
