package io.gofka.backup;

import static io.gofka.backup.SimulatedPrograms.CHANGELOG;
import static io.gofka.backup.SimulatedPrograms.CREDITS;
import static io.gofka.backup.SimulatedPrograms.DEBITS;
import static io.gofka.backup.SimulatedPrograms.EXACT_LINES;
import static io.gofka.backup.SimulatedPrograms.ORDERS;
import static io.gofka.backup.SimulatedPrograms.PLAIN_LINES;
import static io.gofka.backup.SimulatedPrograms.POSITIONS;
import static io.gofka.backup.SimulatedPrograms.RECEIPTS;
import static io.gofka.backup.SimulatedPrograms.REPARTITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.backup.format.Guarantee.Level;
import io.gofka.backup.restore.Selection;
import io.gofka.backup.run.Round;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.SimulatedSource;
import io.gofka.mirror.plan.GroupView;
import io.gofka.support.Seeds;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * {@link SimulatedPrograms} run between any two requests of a round, while topics are purged and
 * compacted, leaders and coordinators change, and the command is killed. The judge is the result
 * that each program would reach after the restore of a point.
 */
public class MomentSimulationTest {
  private static final Seeds SEEDS = Seeds.of(4, 60, 5);
  private static final int ROUNDS = 8;

  private enum Situation {
    EXACTLY_ONCE,
    AT_LEAST_ONCE,
    COUNTED_TWICE_WITHOUT_A_HOLD,
    HELD_AGAIN,
    KILLED
  }

  private final Set<Situation> reached = EnumSet.noneOf(Situation.class);
  private int points;
  private int pointsWithoutGuarantee;

  @Test
  void programsGoOnAsThePointGuarantees() {
    for (long seed : SEEDS) {
      new Run(seed).run();
    }
    if (SEEDS.isFullSample()) {
      assertEquals(EnumSet.allOf(Situation.class), reached);
      assertTrue(pointsWithoutGuarantee * 5 < points, pointsWithoutGuarantee + " of " + points);
    }
  }

  /** Throws what the seed finds. */
  public static void run(long seed) {
    new MomentSimulationTest().new Run(seed).run();
  }

  private final class Run {
    private final BackupFixture fixture;
    private final SimulatedCluster cluster;
    private final Random random;
    private final SimulatedPrograms programs;

    /** One event in so many is a fault, a purge or a compaction. */
    private final int calm;

    Run(long seed) {
      fixture = new BackupFixture(seed);
      cluster = fixture.cluster;
      random = fixture.random;
      programs = new SimulatedPrograms(cluster, random);
      calm = seed % 3 == 0 ? 12 : 60;
      if (seed % 2 == 1) {
        cluster.coordinators.refusal = ErrorCode.UNSUPPORTED_VERSION;
      }
      cluster.meanwhile = this::change;
    }

    private void change() {
      IntStream.range(0, random.nextInt(8)).forEach(any -> programs.act());
      if (random.nextInt(calm) > 0) {
        return;
      }
      List<SimulatedSource> logs = cluster.topics.values().stream().flatMap(List::stream).toList();
      switch (random.nextInt(12)) {
        case 0, 1, 2, 3 -> programs.purge();
        case 4, 5 -> compact(CHANGELOG);
        case 6, 7 -> compact(POSITIONS);
        case 8 -> logs.get(random.nextInt(logs.size())).elect();
        case 9 -> cluster.pass(random.nextInt(3_000)); // The command's process is paused.
        default -> cluster.coordinators.failOver(random.nextInt(SimulatedCoordinators.COUNT));
      }
    }

    private void compact(TopicPartition partition) {
      cluster.log(partition).settle();
      cluster.log(partition).compact(cluster.timestampMs(), cluster.deleteRetentionMs);
    }

    void run() {
      for (int i = 0; i < ROUNDS; i++) {
        IntStream.range(0, random.nextInt(100)).forEach(any -> change());
        cluster.pass(1 + random.nextInt(3_000));
        cluster.isFaulty = random.nextInt(3) == 0;
        cluster.coordinators.granted = 0;
        try {
          Round.Result result = fixture.round();
          cluster.isFaulty = false;
          judge(result);
        } catch (SimulatedCluster.Killed killed) {
          reached.add(Situation.KILLED);
        } catch (BackupException failure) {
          assertEquals(BackupException.Kind.BACKUP_UNAVAILABLE, failure.kind());
        }
      }
    }

    private void judge(Round.Result result) {
      points++;
      Level level = result.point().guarantee().level();
      if (!result.name().isComplete() || level == Level.NONE) {
        pointsWithoutGuarantee++;
        return;
      }
      boolean isExact = level == Level.EXACTLY_ONCE;
      reached.add(isExact ? Situation.EXACTLY_ONCE : Situation.AT_LEAST_ONCE);
      if (cluster.coordinators.granted > SimulatedCoordinators.COUNT) {
        reached.add(Situation.HELD_AGAIN);
      }
      SimulatedTarget target = fixture.target();
      List<String> notes = fixture.plan(target, Selection.EVERYTHING).notes();
      fixture.restore(target, Selection.EVERYTHING);
      var restored = new Restored(target);

      long orders = restored.read(ORDERS).size();
      long count = restored.finalCount();
      assertTrue(count >= orders, count + " counted for " + orders + " orders");
      assertEquals(List.of(), restored.skipped(EXACT_LINES, restored.position("exact")));
      assertEquals(List.of(), restored.skipped(PLAIN_LINES, restored.position("plain")));
      assertEquals(
          List.of(),
          restored.skipped(RECEIPTS, target.shareGroups.get("workers").get(ORDERS).offset()));
      if (isExact) {
        assertEquals(orders, count);
        assertEquals(restored.position("exact"), restored.read(EXACT_LINES).size());
        assertEquals(restored.read(DEBITS).size(), restored.read(CREDITS).size());
      } else if (count > orders && target.groups.containsKey("shop")) {
        reached.add(Situation.COUNTED_TWICE_WITHOUT_A_HOLD);
        assertTrue(notes.toString().contains("count records twice: shop."), notes.toString());
      }
    }
  }

  private record Restored(SimulatedTarget target) {
    List<CommittedRecord> read(TopicPartition partition) {
      var log = target.topics.get(partition.topic()).logs.get(partition.partition());
      return CommittedRecord.in(log.batches).stream()
          .filter(it -> it.offset() >= log.start)
          .toList();
    }

    long last(TopicPartition table, String key) {
      return read(table).stream()
          .filter(it -> it.key().equals(key))
          .mapToLong(CommittedRecord::value)
          .reduce(0, (earlier, later) -> later);
    }

    long position(String source) {
      return last(POSITIONS, SimulatedPrograms.positionKey(source));
    }

    /** The numbers below a position that the output lacks. */
    List<Long> skipped(TopicPartition output, long position) {
      Set<Long> written =
          read(output).stream().map(CommittedRecord::value).collect(Collectors.toSet());
      return LongStream.range(0, position).boxed().filter(it -> !written.contains(it)).toList();
    }

    long finalCount() {
      return last(CHANGELOG, "k") + unread(REPARTITION) + unread(ORDERS);
    }

    private long unread(TopicPartition input) {
      long committed =
          target
              .groups
              .getOrDefault("shop", Map.of())
              .getOrDefault(input, new GroupView.Offset(0, ""))
              .offset();
      return read(input).stream().filter(it -> it.offset() >= committed).count();
    }
  }
}
