package io.gofka.coordinator.share.partition;

import io.gofka.simulation.Mutant;
import java.util.List;

/** Deliberate bugs that {@link ShareSimulationTest#runWithKeyOrder} has to find. */
public final class KeyOrderMutants {
  private static final String FOLDER = "coordinator/share/partition/";
  private static final String QUEUES = FOLDER + "KeyQueues.java";
  private static final String ORDER = FOLDER + "KeyOrder.java";

  private KeyOrderMutants() {}

  public static List<Mutant> all() {
    return List.of(
        new Mutant(
            "the next record of a key doesn't wait for a dead letter",
            QUEUES,
            "if (state.state().isComplete()) {",
            "if (state.state().ordinal() > 0) {"),
        new Mutant(
            "a record with an unknown key holds back no keys",
            QUEUES,
            "(firstUnknown != null && firstUnknown.offset < entry.offset)",
            "false"),
        new Mutant(
            "a record that can't be decoded passes earlier records",
            QUEUES,
            "return entry.index != oldestIndex;",
            "return entry.earlier != null;"),
        new Mutant(
            "a record that is finished out of order ends its key's queue",
            QUEUES,
            "lastByQueue.put(entry.queue(), entry.earlier);",
            "lastByQueue.remove(entry.queue());"),
        new Mutant(
            "a deleted record that is unfinished holds back no keys",
            ORDER,
            "add(each, RecordKeys.DELETED);",
            ""),
        new Mutant(
            "a deleted record is archived while a member holds it",
            ORDER,
            "if (run.isAvailable() || run.backsOff()) {",
            "if (run.isAvailable() || run.lock().isPresent()) {"),
        new Mutant(
            "records beyond the bound of the look-ahead are skipped",
            ORDER,
            "if (next == keys.count()) {",
            "if (next > 0 || keys.count() == 0) {"),
        new Mutant(
            "the empty key counts as no key",
            FOLDER + "RecordKeys.java",
            "records.hasKey() ?",
            "records.keyLength() > 0 ?"),
        new Mutant(
            "records that were chosen before the key order are delivered",
            FOLDER + "ReservedRecordsShell.java",
            " && !ignoresOrder;",
            ";"),
        new Mutant(
            "a key's next record is delivered although the write has failed",
            FOLDER + "AcquireShell.java",
            "counted.get(id).succeeded() && ",
            ""),
        new Mutant(
            "a compacted batch is sent as if it had all chosen records",
            FOLDER + "ChosenBatches.java",
            "if (hasAllOffsets && ",
            "if ("));
  }
}
