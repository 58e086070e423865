package io.gofka.system.operators;

import io.gofka.system.operators.Step.Ending;
import io.gofka.system.operators.Step.Fault;
import io.gofka.system.operators.Step.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Puts disk faults, recoveries and restores between any two steps of a scenario. */
final class Disasters {
  /** How many steps a snapshot, an export or a backup may miss. */
  private static final int MAX_AGE = 12;

  private static final int DISK_FAULTS_OF_A_CLUSTER = 2;

  private final Random random;
  private final List<Step> steps;

  private Disasters(List<Step> steps, Random random) {
    this.steps = new ArrayList<>(steps);
    this.random = random;
  }

  static Scenario addTo(Scenario scenario, Random random) {
    var disasters = new Disasters(scenario.steps(), random);
    int nodes = scenario.setup().nodes();
    if (nodes > 1) {
      for (int i = 0; i < DISK_FAULTS_OF_A_CLUSTER; i++) {
        disasters.damageDisk(nodes, Fault.values());
      }
    } else if (random.nextBoolean()) {
      disasters.damageDisk(nodes, Fault.LOSE_FOLDERS, Fault.ROLL_BACK_FOLDERS);
    }
    if (random.nextBoolean()) {
      disasters.recover();
    } else if (!scenario.setup().hasShortDelay()) {
      disasters.restoreBackup();
    }
    return scenario.with(disasters.steps);
  }

  private void damageDisk(int nodes, Fault... faults) {
    int index = anyIndex();
    Fault fault = pick(faults);
    int node = 1 + random.nextInt(nodes);
    steps.add(
        index,
        new Step.DamageDisk(
            topicBefore(index), node, fault, pick(Moment.values()), random.nextBoolean()));
    if (fault.rollsBack()) {
      addBefore(index, new Step.SnapshotDisks());
    }
  }

  private void recover() {
    int index = anyIndex();
    if (random.nextBoolean()) {
      steps.add(index, new Step.Claim());
    }
    steps.add(index, new Step.Recover(pick(Ending.values())));
    addBefore(index, new Step.ExportMetadata());
  }

  private void restoreBackup() {
    int index = anyIndex();
    steps.add(index, new Step.RestoreBackup());
    addBefore(index, new Step.CopyDisks());
  }

  /** The first steps create a topic. */
  private int anyIndex() {
    return random.nextInt(2, steps.size() + 1);
  }

  private void addBefore(int index, Step step) {
    steps.add(Math.max(0, index - random.nextInt(MAX_AGE + 1)), step);
  }

  private String topicBefore(int index) {
    String topic = Step.MIRRORED_TOPIC;
    for (Step step : steps.subList(0, index)) {
      if (step instanceof Step.OnTopic it) {
        topic = it.topic();
      } else if (step instanceof Step.Create it) {
        topic = it.topic();
      }
    }
    return topic;
  }

  private <T> T pick(T[] choices) {
    return choices[random.nextInt(choices.length)];
  }
}
