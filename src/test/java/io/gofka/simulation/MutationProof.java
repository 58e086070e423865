package io.gofka.simulation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/**
 * Shows that the simulation would find bugs: runs it on each mutant until a seed fails. As a
 * program it does that for all mutants whose description contains a word, and says which seed found
 * which.
 */
public final class MutationProof {
  /** Within so many seeds each mutant must be found. */
  static final int SEEDS = 500;

  private static final Set<String> CONTROLLERS = Set.of("io.gofka.metadata", "io.gofka.simulation");

  private static final Set<String> CLUSTERS =
      Set.of(
          "io.gofka.metadata",
          "io.gofka.log",
          "io.gofka.coordinator",
          "io.gofka.broker",
          "io.gofka.mirror",
          "io.gofka.simulation");

  private MutationProof() {}

  /**
   * What became of a mutant.
   *
   * @param finding of the first seed that failed, which stands in front; empty when none did
   */
  public record Outcome(Mutant mutant, String finding, double seconds) {
    public boolean found() {
      return !finding.isEmpty();
    }

    @Override
    public String toString() {
      String how = found() ? finding : "NOT FOUND";
      return "%-80s %5.1f s  %.160s".formatted(mutant.bug(), seconds, how);
    }
  }

  static List<Mutant> all() {
    return Stream.of(RaftMutants.all(), FormationMutants.all(), MetadataMutants.all(), ofClusters())
        .flatMap(List::stream)
        .toList();
  }

  /** Those that whole clusters are needed for. */
  private static List<Mutant> ofClusters() {
    return Stream.of(
            ReplicationMutants.all(),
            LastCopyMutants.all(),
            CompactionMutants.all(),
            SchemaMutants.all(),
            MirrorMutants.all(),
            TierMutants.all(),
            GroupMutants.all(),
            TransactionMutants.all(),
            AllGroupsMutants.all())
        .flatMap(List::stream)
        .toList();
  }

  static Outcome hunt(Mutant mutant) {
    boolean replication = ofClusters().contains(mutant);
    return hunt(
        mutant,
        "io.gofka.simulation." + program(mutant, replication),
        replication ? CLUSTERS : CONTROLLERS);
  }

  /**
   * @param program a class with a static {@code String firstFailure(long from, long count)}
   * @param packages all that could hold on to the mutated class, the program's too
   */
  public static Outcome hunt(Mutant mutant, String program, Set<String> packages) {
    long began = System.nanoTime();
    var search =
        new FutureTask<>(
            () ->
                (String)
                    Class.forName(program, true, new MutantLoader(mutant, packages))
                        .getMethod("firstFailure", long.class, long.class)
                        .invoke(null, 0L, (long) SEEDS));
    // On a thread that goes on, thread-locals would keep each mutant's classes. The JVM's code
    // cache
    // is full after about a hundred mutants, and then the compiler stops.
    var thread = new Thread(search, "mutant");
    thread.setDaemon(true);
    thread.start();
    try {
      return new Outcome(mutant, search.get(), (System.nanoTime() - began) / 1e9);
    } catch (ExecutionException broken) {
      throw new IllegalStateException(mutant.bug(), broken.getCause());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(mutant.bug(), interrupted);
    }
  }

  private static String program(Mutant mutant, boolean replication) {
    if (FormationMutants.all().contains(mutant)) {
      return "SimulateFormation";
    }
    if (TransactionMutants.LOST_EPOCHS.contains(mutant)) {
      return "SimulateLostEpochs";
    }
    if (TransactionMutants.all().contains(mutant)) {
      return "SimulateTransactions";
    }
    if (CompactionMutants.all().contains(mutant)) {
      return "CompactionSimulation";
    }
    if (LastCopyMutants.all().contains(mutant)) {
      return "LastCopySimulation";
    }
    if (SchemaMutants.all().contains(mutant)) {
      return "SchemaSimulation";
    }
    if (MirrorMutants.all().contains(mutant)) {
      return "MirrorSimulation";
    }
    if (TierMutants.all().contains(mutant)) {
      return "TierSimulation";
    }
    if (AllGroupsMutants.all().contains(mutant)) {
      return "AllGroupsSimulation";
    }
    return replication ? "SimulateReplication" : "Simulate";
  }

  static List<Outcome> hunt(List<Mutant> mutants) {
    return mutants.parallelStream().map(MutationProof::hunt).toList();
  }

  public static void main(String[] arguments) {
    String word = arguments.length > 0 ? arguments[0] : "";
    Map<String, List<Mutant>> named =
        Map.of(
            "replication", ReplicationMutants.all(),
            "compaction", CompactionMutants.all(),
            "schemas", SchemaMutants.all(),
            "mirrors", MirrorMutants.all(),
            "tiers", TierMutants.all(),
            "groups", GroupMutants.all(),
            "all-groups", AllGroupsMutants.all(),
            "transactions", TransactionMutants.all(),
            "formation", FormationMutants.all());
    named.getOrDefault(word, all()).stream()
        .filter(mutant -> named.containsKey(word) || mutant.bug().contains(word))
        .parallel()
        .forEach(mutant -> System.out.println(hunt(mutant)));
  }
}
