package io.gofka.streams.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.simulation.Mutant;
import io.gofka.simulation.MutationProof;
import io.gofka.simulation.QuietLogs;
import io.gofka.support.InLongRuns;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The simulation would find bugs: it finds each of these, put into the real source. */
@ExtendWith(QuietLogs.class)
class StreamsMutationTest {
  private static final List<Mutant> MUTANTS =
      List.of(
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
              "Collections.max("));

  /** These need faults that few seeds have. */
  private static final List<Mutant> RARE =
      List.of(
          new Mutant(
              "state is used although tombstones that it lacks have expired",
              "streams/instance/Checkpoints.java",
              "> TOMBSTONES_KEPT_MS / 2",
              "> TOMBSTONES_KEPT_MS * 2"));

  @Test
  void everyMutantStillFitsTheCode() {
    MUTANTS.forEach(Mutant::source);
    RARE.forEach(Mutant::source);
  }

  @Test
  @InLongRuns
  void deliberateBugsAreFound() {
    hunt(MUTANTS);
  }

  @Test
  @InLongRuns
  void bugsOfRareFaultsAreFound() {
    hunt(RARE);
  }

  private static void hunt(List<Mutant> mutants) {
    List<MutationProof.Outcome> outcomes =
        mutants.parallelStream()
            .map(
                mutant ->
                    MutationProof.hunt(
                        mutant, StreamsSimulation.class.getName(), Set.of("io.gofka.streams")))
            .toList();
    outcomes.forEach(System.out::println);
    assertEquals(List.of(), outcomes.stream().filter(outcome -> !outcome.found()).toList());
  }
}
