package io.gofka.simulation;

import io.gofka.backup.MomentMutants;
import io.gofka.backup.MomentSimulationTest;
import io.gofka.coordinator.share.partition.KeyOrderMutants;
import io.gofka.coordinator.share.partition.ShareSimulationTest;
import io.gofka.log.shard.append.JournalCrashTest;
import io.gofka.log.tier.owner.CopiesSimulationTest;
import io.gofka.log.tier.owner.OwnerMutants;
import io.gofka.simulation.balancing.BalancingMutants;
import io.gofka.simulation.balancing.BalancingSimulation;
import io.gofka.streams.simulation.StreamsMutants;
import io.gofka.streams.simulation.StreamsSimulation;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.LongConsumer;

/** A simulation with the mutants that it has to find. Loaded anew for each mutant. */
public enum Hunter implements LongConsumer {
  STREAMS,
  RAFT,
  /** Its seeds take the scenarios in turn. */
  KILL_POINTS,
  METADATA,
  FORMATION,
  REPLICATION,
  JOURNAL,
  /** Its seeds take the {@link NamedTests} in turn. */
  JOURNAL_TESTS,
  STALLED_DISKS,
  LAST_COPY,
  REPAIR_DAY,
  /** Its seeds take the {@link NamedTests} in turn. */
  ELECTION_TESTS,
  COMPACTION,
  DAMAGE,
  COMPACTED_DAMAGE,
  /** Its seeds take the {@link NamedTests} in turn. */
  REPAIR_TESTS,
  /** Its seeds take the {@link NamedTests} in turn. */
  STOP_TESTS,
  SCHEMAS,
  MIRRORS,
  TIERS,
  BUCKET_OWNERS,
  GROUPS,
  TRANSACTIONS,
  HELD_COMMITS,
  LOST_EPOCHS,
  ALL_GROUPS,
  KEY_ORDER,
  BALANCING,
  BACKUPS;

  List<Mutant> mutants() {
    return switch (this) {
      case STREAMS -> StreamsMutants.all();
      case RAFT -> RaftMutants.amongRandomFaults();
      case KILL_POINTS -> RaftMutants.AT_KILL_POINTS;
      case METADATA -> MetadataMutants.all();
      case FORMATION -> FormationMutants.all();
      case REPLICATION -> ReplicationMutants.all();
      case JOURNAL -> JournalMutants.inCrashes();
      case JOURNAL_TESTS -> JournalMutants.inRareCases();
      case STALLED_DISKS -> StallMutants.all();
      case LAST_COPY -> LastCopyMutants.all();
      case REPAIR_DAY -> LastCopyMutants.REPAIR_DAY;
      case ELECTION_TESTS -> ElectionMutants.all();
      case COMPACTION -> CompactionMutants.all();
      case DAMAGE -> DamageMutants.all();
      case COMPACTED_DAMAGE -> DamageMutants.inCompactedLogs();
      case REPAIR_TESTS -> DamageMutants.inRareRepairs();
      case STOP_TESTS -> StopMutants.all();
      case SCHEMAS -> SchemaMutants.all();
      case MIRRORS -> MirrorMutants.all();
      case TIERS -> TierMutants.all();
      case BUCKET_OWNERS -> OwnerMutants.all();
      case GROUPS -> GroupMutants.all();
      case TRANSACTIONS -> TransactionMutants.withoutLosses();
      case HELD_COMMITS -> TransactionMutants.HELD_COMMITS;
      case LOST_EPOCHS -> TransactionMutants.LOST_EPOCHS;
      case ALL_GROUPS -> AllGroupsMutants.all();
      case KEY_ORDER -> KeyOrderMutants.all();
      case BALANCING -> BalancingMutants.all();
      case BACKUPS -> MomentMutants.all();
    };
  }

  /** Runs a seed, and throws what it finds. */
  @Override
  public void accept(long seed) {
    switch (this) {
      case STREAMS -> StreamsSimulation.withFaults(seed);
      case RAFT -> RaftSimulation.run(seed, false).check();
      case METADATA -> {
        if (RaftSimulation.hasMetadata(seed)) {
          RaftSimulation.run(seed, false).check();
        }
      }
      case KILL_POINTS -> KillPoints.check(Scenario.all().get(Math.floorMod(seed, maxSeeds())));
      case FORMATION -> FormationSimulation.run(seed, false).check();
      case REPLICATION, GROUPS -> {
        FaultSequence.run(seed, false).check();
        ReplicationSimulation.run(seed, false).check();
      }
      case JOURNAL -> JournalCrashTest.run(seed, seed % 2 == 1);
      case JOURNAL_TESTS -> JournalMutants.TESTS.check(seed);
      case STALLED_DISKS -> StallPriceSimulation.run(seed, false).check();
      case LAST_COPY -> LastCopySimulation.run(seed, false).check();
      case REPAIR_DAY -> LastCopySimulation.runRepairDay(seed, false).check();
      case ELECTION_TESTS -> ElectionMutants.TESTS.check(seed);
      case COMPACTION -> CompactionSimulation.run(seed, false).check();
      case DAMAGE -> DamageSimulation.run(seed, false).check();
      case COMPACTED_DAMAGE -> DamageSimulation.runCompacted(seed, false).check();
      case REPAIR_TESTS -> DamageMutants.REPAIR_TESTS.check(seed);
      case STOP_TESTS -> StopMutants.TESTS.check(seed);
      case SCHEMAS -> SchemaSimulation.run(seed, false).check();
      case MIRRORS -> MirrorSimulation.run(seed, false).check();
      case TIERS -> TierSimulation.run(seed, false).check();
      case BUCKET_OWNERS -> CopiesSimulationTest.run(seed);
      case TRANSACTIONS -> runTransactions(seed, Blackouts.NONE);
      case HELD_COMMITS -> TransactionSimulation.runWithHolds(seed, false).check();
      case LOST_EPOCHS -> {
        runTransactions(seed, Blackouts.AMID_TAKEOVERS);
        runTransactions(seed, Blackouts.AMID_TAKEOVERS_WITHOUT_ELR);
      }
      case ALL_GROUPS -> AllGroupsSimulation.run(seed, false).check();
      case KEY_ORDER -> ShareSimulationTest.runWithKeyOrder(seed);
      case BALANCING -> BalancingSimulation.run(seed);
      case BACKUPS -> MomentSimulationTest.run(seed);
    }
  }

  private static void runTransactions(long seed, Blackouts blackouts) {
    TransactionSimulation.run(seed, OptionalInt.empty(), blackouts, false).check();
  }

  /** Seeds of a formation are cheap, and few of them have three competing attempts. */
  int maxSeeds() {
    return switch (this) {
      case FORMATION -> 20_000;
      case KILL_POINTS -> Scenario.all().size();
      case ELECTION_TESTS -> ElectionMutants.TESTS.classes().size();
      case REPAIR_TESTS -> DamageMutants.REPAIR_TESTS.classes().size();
      case JOURNAL_TESTS -> JournalMutants.TESTS.classes().size();
      case STOP_TESTS -> StopMutants.TESTS.classes().size();
      default -> 500;
    };
  }

  /** The packages below {@code io.gofka} that could hold on to a mutated class. */
  Set<String> packages() {
    return switch (this) {
      case STREAMS -> Set.of("simulation", "streams");
      case RAFT, KILL_POINTS, METADATA, FORMATION -> Set.of("simulation", "metadata");
      case BALANCING -> Set.of("simulation", "metadata", "tools.balance", "balancing");
      case STALLED_DISKS ->
          Set.of(
              "simulation",
              "metadata",
              "log",
              "coordinator",
              "broker",
              "mirror",
              "platform.disk.watch");
      case BACKUPS -> Set.of("simulation", "backup");
      case BUCKET_OWNERS -> Set.of("simulation", "metadata", "log", "node.recovery");
      default -> Set.of("simulation", "metadata", "log", "coordinator", "broker", "mirror");
    };
  }
}
