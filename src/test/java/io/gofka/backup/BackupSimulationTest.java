package io.gofka.backup;

import static io.gofka.backup.BackupFixture.DAY_MS;
import static io.gofka.backup.BackupFixture.KEEP_MS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.backup.SimulatedCluster.Killed;
import io.gofka.backup.SimulatedTarget.Log;
import io.gofka.backup.format.PointName;
import io.gofka.backup.restore.Selection;
import io.gofka.backup.run.Round;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.Cleanup;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.SimulatedSource;
import io.gofka.mirror.plan.GroupView;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.support.Seeds;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Rounds, expiry and restores among the faults of {@link SimulatedCluster} and {@link
 * SimulatedTarget}. Each complete point is restored and compared with the cluster after its round,
 * and restored again after each expiry. The command's clock jumps between rounds and during rounds.
 */
class BackupSimulationTest {
  private static final Seeds SEEDS = Seeds.of(3, 60, 5);
  private static final int ROUNDS = 25;
  private static final int MAX_FORWARD_JUMPS = 3;

  private enum Situation {
    KILLED,
    CONTINUED_FROM_INCOMPLETE_POINT,
    OVERLAPPING_RUNS,
    GAP,
    DIVERGED,
    MISSED_DELETIONS,
    PACKS_EXPIRED,
    EXPIRED_AFTER_A_JUMP_FORWARD,
    EXPIRED_AFTER_A_JUMP_BACK,
    JUMP_DURING_A_ROUND,
    RESTORE_REPEATED
  }

  private final Set<Situation> reached = EnumSet.noneOf(Situation.class);

  @Test
  void everyPointRestoresWhatTheClusterHad() {
    for (long seed : SEEDS) {
      new Run(seed).run();
    }
    if (SEEDS.isFullSample()) {
      assertEquals(EnumSet.allOf(Situation.class), reached);
    }
  }

  private final class Run {
    private final BackupFixture fixture;
    private final SimulatedCluster cluster;
    private final Random random;

    /** What each complete point has restored at first. */
    private final NavigableMap<PointName, String> restored = new TreeMap<>();

    /** Whether points expire as after a round that couldn't write. */
    private final boolean isDiskFull;

    private int forwardJumps;
    private int backwardJumps;

    /** How many points had been written at the clock's last jump. */
    private int pointsAtJump;

    Run(long seed) {
      fixture = new BackupFixture(seed);
      isDiskFull = seed % 7 >= 5;
      cluster = fixture.cluster;
      random = fixture.random;
      fixture.hasOneClock = seed % 3 != 2;
      fixture.keepMs = OptionalLong.of(seed % 2 == 0 ? DAY_MS : KEEP_MS);
      if (seed % 5 == 1) {
        cluster.deleteRetentionMs = 0;
      }
    }

    void run() {
      for (int i = 0; i < ROUNDS; i++) {
        for (int changes = random.nextInt(60); changes > 0; changes--) {
          cluster.change();
          cluster.pass(random.nextInt(40) == 0 ? random.nextLong(DAY_MS) : 1_000);
        }
        cluster.isFaulty = true;
        cluster.isBusy = random.nextBoolean();
        maybeJump();
        var opened = new Backup(fixture.storage);
        if (random.nextInt(6) == 0) {
          reached.add(Situation.OVERLAPPING_RUNS);
          surviving(() -> round(new Backup(fixture.storage)));
          cluster.pass(10);
        }
        surviving(() -> round(opened));
        surviving(this::expire);
        checkExpiredPoints();
      }
      cluster.isFaulty = false;
      cluster.isBusy = false;
      cluster.pass(10);
      assertEquals(List.of(), round(new Backup(fixture.storage)).point().problems());
      assertEquals(
          0,
          round(new Backup(fixture.storage)).copiedBytes(),
          "a round without new records copies none");
      checkKeptPoints();
    }

    /**
     * A jump back may be so short that the clock shows only a shorter pause. A point lies between
     * two jumps.
     */
    private void maybeJump() {
      if (random.nextInt(8) > 0 || fixture.writtenAtMs.size() == pointsAtJump) {
        return;
      }
      boolean isForward = forwardJumps < MAX_FORWARD_JUMPS && random.nextBoolean();
      long sizeMs =
          isForward
              ? random.nextLong(random.nextBoolean() ? 2 * DAY_MS : 400 * DAY_MS)
              : -random.nextLong(random.nextBoolean() ? 2 * DAY_MS : 400 * DAY_MS);
      Runnable jump =
          () -> {
            cluster.clockErrorMs += sizeMs;
            forwardJumps += isForward ? 1 : 0;
            backwardJumps += isForward ? 0 : 1;
            pointsAtJump = fixture.writtenAtMs.size();
          };
      if (random.nextInt(3) > 0) {
        jump.run();
      } else {
        var _ = cluster.pause(random.nextInt(100)).onSuccess(later -> jump.run());
      }
    }

    private void surviving(Runnable command) {
      long clockErrorMs = cluster.clockErrorMs;
      try {
        command.run();
      } catch (Killed killed) {
        reached.add(Situation.KILLED);
      } catch (BackupException failure) {
        if (cluster.clockErrorMs != clockErrorMs && failure.getMessage().contains("clock")) {
          reached.add(Situation.JUMP_DURING_A_ROUND);
        } else {
          assertEquals(
              BackupException.Kind.BACKUP_UNAVAILABLE, failure.kind(), failure.getMessage());
        }
      }
    }

    @CanIgnoreReturnValue
    private Round.Result round(Backup backup) {
      if (!backup.names().isEmpty() && !backup.names().last().isComplete()) {
        reached.add(Situation.CONTINUED_FROM_INCOMPLETE_POINT);
      }
      Map<TopicPartition, List<RecordBatch>> before = new TreeMap<>();
      cluster.topics.forEach(
          (name, logs) ->
              IntStream.range(0, logs.size())
                  .forEach(i -> before.put(new TopicPartition(name, i), logs.get(i).batches())));
      Set<Map<TopicPartition, GroupView.Offset>> offsets = new HashSet<>();
      cluster.meanwhile = () -> offsets.add(Map.copyOf(cluster.offsets));
      Round.Result result =
          fixture.round(backup, SimulatedCluster.ID, random.nextInt(30) == 0 && cluster.isFaulty);
      Map.of(
              "before they were copied",
              Situation.GAP,
              "has lost records",
              Situation.DIVERGED,
              "missed a tombstone",
              Situation.MISSED_DELETIONS)
          .forEach(
              (text, situation) ->
                  result.point().warnings().stream()
                      .filter(it -> it.contains(text))
                      .forEach(it -> reached.add(situation)));
      if (result.name().isComplete()) {
        assertEquals(result.name(), fixture.plan(fixture.target(), Selection.EVERYTHING).point());
        SimulatedTarget target = restore(result.name());
        before.forEach(
            (name, batches) ->
                check(name, batches, target.topics.get(name.topic()).logs.get(name.partition())));
        assertTrue(
            offsets.contains(target.groups.getOrDefault(SimulatedCluster.GROUP, Map.of())),
            "the group has had these offsets during the round: " + target.groups);
        restored.put(result.name(), content(target));
      }
      return result;
    }

    private void check(TopicPartition name, List<RecordBatch> before, Log copy) {
      SimulatedSource source = cluster.log(name);
      for (RecordBatch batch : copy.batches) {
        assertTrue(
            source.hasStored(batch) || (batch.recordsCount() == 0 && !batch.hasProducerId()),
            batch + " is not of " + name);
      }
      for (long serial : serials(before)) {
        assertTrue(
            serials(copy.batches).contains(serial) || !serials(source.batches()).contains(serial),
            name + " lacks batch " + serial);
      }
      if (!cluster.isBusy) {
        assertEquals(
            List.of(source.logStartOffset(), source.logEndOffset()),
            List.of(copy.start, copy.end),
            name.toString());
        assertEquals(
            List.of(), copy.batches.stream().filter(source::hasLost).toList(), name.toString());
        assertEquals(
            committedValues(source.batches()), committedValues(copy.batches), name.toString());
      }
    }

    private SimulatedTarget restore(PointName point) {
      SimulatedTarget target = fixture.target();
      target.isFaulty = true;
      while (true) {
        try {
          fixture.restore(target, BackupFixture.at(point));
          return target;
        } catch (Killed killed) {
          reached.add(Situation.RESTORE_REPEATED);
        } catch (BackupException failure) {
          assertEquals(BackupException.Kind.UNFINISHED, failure.kind(), failure.getMessage());
          assertTrue(target.isFaulty, failure.getMessage());
        }
        target.isFaulty = random.nextInt(5) > 0;
      }
    }

    private void expire() {
      Cleanup.Deleted deleted = isDiskFull ? fixture.makeRoom() : fixture.expire();
      if (deleted.bytes() > 0) {
        reached.add(Situation.PACKS_EXPIRED);
        checkKeptPoints();
      }
      if (deleted.points() > 0 && forwardJumps > 0) {
        reached.add(Situation.EXPIRED_AFTER_A_JUMP_FORWARD);
      }
      if (deleted.points() > 0 && backwardJumps > 0) {
        reached.add(Situation.EXPIRED_AFTER_A_JUMP_BACK);
      }
    }

    private void checkKeptPoints() {
      restored.keySet().retainAll(new Backup(fixture.storage).names());
      restored.forEach(
          (name, content) -> assertEquals(content, content(restore(name)), name.toString()));
    }

    /** By the true time, a point is gone only if a later complete point is older than --keep. */
    private void checkExpiredPoints() {
      var names = new Backup(fixture.storage).names();
      long oldMs = cluster.trueTimestampMs() - fixture.keepMs.orElseThrow();
      Set<PointName> early = new HashSet<>();
      fixture.writtenAtMs.forEach(
          (name, writtenAtMs) -> {
            if (!names.contains(name)) {
              early.add(name);
            } else if (name.isComplete() && writtenAtMs <= oldMs) {
              early.clear();
            }
          });
      assertEquals(Set.of(), early);
    }
  }

  private static List<Long> serials(List<RecordBatch> batches) {
    return batches.stream()
        .filter(batch -> batch.recordsCount() > 0)
        .map(RecordBatch::maxTimestamp)
        .toList();
  }

  private static String content(SimulatedTarget target) {
    return target.groups
        + target.topics.values().stream()
            .flatMap(topic -> topic.logs.stream())
            .map(
                log ->
                    log.start
                        + " "
                        + log.batches.stream().map(RecordBatch::crc).toList()
                        + " "
                        + log.end)
            .collect(Collectors.joining("\n"));
  }

  /** The offset of each key's last committed value. Open transactions count as aborted. */
  private static Map<String, Long> committedValues(List<RecordBatch> log) {
    Map<Long, EndTxnMarker.Type> outcomes = new HashMap<>();
    Map<String, Long> values = new TreeMap<>();
    for (int i = log.size() - 1; i >= 0; i--) {
      RecordBatch batch = log.get(i);
      if (batch.isControl()) {
        outcomes.put(batch.producerId(), EndTxnMarker.in(batch).orElseThrow().type());
      } else if (!batch.isTransactional()
          || outcomes.get(batch.producerId()) == EndTxnMarker.Type.COMMIT) {
        Map<String, Long> ofBatch = new HashMap<>();
        try (var records = new RawRecords(batch)) {
          while (records.next()) {
            ofBatch.put(
                new String(records.bytes(), records.keyAt(), records.keyLength(), UTF_8),
                records.hasValue() ? records.offset() : -1);
          }
        }
        ofBatch.forEach(values::putIfAbsent);
      }
    }
    values.values().removeIf(offset -> offset < 0);
    return values;
  }
}
