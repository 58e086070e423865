package io.gofka.log.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.tier.TierModel.Leader;
import io.gofka.log.tier.TieredPartition.Figures;
import io.gofka.log.tier.TieredPartition.Rules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Deposed leaders go on, answers are lost, requests land late, and listings are stale. */
class TieredPartitionSeedsTest {
  private static final long RETENTION_MS = 900_000;

  private final List<Leader> leaders = new ArrayList<>();
  private final Map<Leader, TierStep> unanswered = new HashMap<>();
  private final List<Runnable> late = new ArrayList<>();
  private TierModel model;
  private Random random;
  private TreeSet<String> staleKeys = new TreeSet<>();
  private long deletedBefore;

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("gofka.seeds", 20));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void bucketLosesNothingAndEndsWithoutOrphans(long seed) {
    model = new TierModel(seed);
    random = model.random;
    model.rules = new Rules(seed % 2 == 0 ? -1 : RETENTION_MS, -1, 30_000, 20_000, false, 40, 1000);
    leaders.add(model.elect(7));
    for (int round = 0; round < 800; round++) {
      disturb();
      advance(leaders.get(random.nextBoolean() ? 0 : random.nextInt(leaders.size())));
      model.assertNothingIsLost();
      int start = (int) model.pointer.startOffset();
      assertTrue(
          start <= deletedBefore
              || model.timestamps.get(start - 1)
                  < TierModel.WALL_MS + model.nowMs - model.rules.retentionMs(),
          "the start has passed a record that retention keeps");
    }
    assertTrue(model.pointer.generation() > 3, "too little has happened");

    unanswered.forEach((leader, step) -> leader.core.onFailed("No answer.", model.nowMs));
    late.forEach(Runnable::run);
    for (int day = 0; day < 3; day++) {
      leaders.get(0).runAfter(Orphans.LIST_INTERVAL_MS);
      for (int minute = 0; minute < 3; minute++) {
        leaders.get(0).runAfter(60_000);
      }
    }
    model.assertNothingIsLost();
    model.assertNoOrphans();
    assertEquals(model.timestamps.size(), model.pointer.nextOffset());
    assertEquals(model.pointer.startOffset(), model.committed().startOffset());
    long bytes = model.committed().pieces().stream().mapToLong(piece -> piece.sizeBytes()).sum();
    assertEquals(new Figures(bytes, 0, 0, ""), leaders.get(0).core.figures(model.nowMs));
  }

  private void disturb() {
    model.nowMs += random.nextInt(6000);
    int what = random.nextInt(200);
    if (what < 20) {
      model.write(1 + random.nextInt(3));
    } else if (what < 23) {
      leaders.add(0, model.elect(3 + random.nextInt(9)));
    } else if (what < 24) {
      deletedBefore = Math.max(deletedBefore, random.nextInt(model.timestamps.size() + 1));
      model.pointer = model.pointer.withStartAtLeast(deletedBefore);
    } else if (what < 30) {
      model.localStart = model.pointer.nextOffset();
    } else if (what < 35) {
      staleKeys = new TreeSet<>(model.bucket.keySet());
    } else if (what < 42 && !late.isEmpty()) {
      late.remove(random.nextInt(late.size())).run();
    } else if (what < 43) {
      leaders.get(random.nextInt(leaders.size())).see();
    } else if (what < 110) {
      leaders.get(0).see();
    }
  }

  private void advance(Leader leader) {
    TierStep step = unanswered.remove(leader);
    int fault = random.nextInt(16);
    if (step != null && fault < 3) {
      if (fault == 0) {
        leader.apply(step);
      } else if (fault == 1) {
        late.add(() -> leader.apply(step));
      }
      leader.core.onFailed("No answer.", model.nowMs);
    } else if (step != null) {
      leader.apply(step);
      leader.answer(step, fault < 7 ? staleKeys : model.bucket.navigableKeySet());
    }
    leader.next().ifPresent(next -> unanswered.put(leader, next));
  }
}
