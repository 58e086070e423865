package io.gofka.simulation;

import java.util.List;

/** Bugs of a stop in which many logs share one sync. */
final class StopMutants {
  static final NamedTests TESTS = new NamedTests(List.of("log.shard.ReplicatedStopTest"));

  private StopMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "a shared sync that has failed counts",
            "log/shard/ShardClosing.java",
            "if (synced) {",
            "if (true) {"),
        new Mutant(
            "records that were committed alone count as copied",
            "log/shard/table/ShardPartition.java",
            "image.isr().size() > 1 && ",
            ""),
        new Mutant(
            "a log without a sync of its own stores no synced offset",
            "log/partition/LogDurability.java",
            "noteSynced(upTo, List.of(syncedOffset.advanceTo(segments.lastBatchEnd())))",
            "noteSynced(upTo, List.of())"));
  }
}
