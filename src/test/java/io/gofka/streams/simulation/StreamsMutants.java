package io.gofka.streams.simulation;

import io.gofka.simulation.Mutant;
import java.util.List;

/** Bugs that {@link StreamsSimulation} has to find. */
public final class StreamsMutants {

  private StreamsMutants() {}

  public static List<Mutant> all() {
    return List.of(
        new Mutant(
            "the store is written before the commit",
            "streams/task/Task.java",
            "task.journal.onSealed();",
            """
              task.journal.onSealed();
              sealedEntries.forEach((changelog, entries) -> task.setup.store().write(List.of(
                  new StateWrite(changelog, entries,
                      task.setup.store().state(changelog).checkpoint().orElseThrow()))));
              """),
        new Mutant(
            "a commit lacks the offsets that haven't moved",
            "streams/task/Task.java",
            "sealedOffsets = Collections.unmodifiableMap(offsets);",
            """
              var before = sealedOffsets;
              sealedOffsets = offsets;
              if (!before.isEmpty() && offsets.keySet().stream()
                  .allMatch(input -> offsets.get(input).offset() == before.get(input).offset())) {
                return new SealedBatch(task.id, records, marks, Map.of());
              }
              """),
        new Mutant(
            "a restore ends at the last stable offset",
            "streams/instance/Restore.java",
            "getKey()).highWatermark()",
            "getKey()).lastStableOffset()"),
        new Mutant(
            "a mark comes before its records",
            "streams/task/SealedBatch.java",
            "records.add(",
            "records.add(0, "),
        new Mutant(
            "the highest mark counts in place of the least",
            "streams/task/Input.java",
            "Collections.min(",
            "Collections.max("),
        new Mutant(
            "state is used although tombstones that it lacks have expired",
            "streams/instance/Checkpoints.java",
            "> keptMs / 2",
            "> keptMs * 2"));
  }
}
