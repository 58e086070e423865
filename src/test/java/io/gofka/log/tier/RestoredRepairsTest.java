package io.gofka.log.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.tier.TierModel.Leader;
import io.gofka.log.tier.TierStep.Commit;
import io.gofka.log.tier.TierStep.PutPiece;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.restore.BucketSearch;
import io.gofka.log.tier.restore.FoundPartition;
import io.gofka.log.tier.restore.History;
import io.gofka.metadata.image.TierPointer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A restore reads what real leaders have put. Offsets 0 to 3 and 4 to 5 are committed, and the
 * batches of the second upload are lost. A leader repairs that upload, but is replaced before its
 * commit. Its successor repeats the repair, and its manifest is lost.
 */
class RestoredRepairsTest {
  private static final long HOUR_MS = 3_600_000;
  private static final String TOPIC_FOLDER = "c/t-1";

  private final TierModel model = new TierModel();

  /** The objects that could show a restore which offsets were committed. */
  private final List<String> evidence = new ArrayList<>();

  @BeforeEach
  void loseTheLastUpload() {
    Leader first = model.elect(10);
    model.write(6);
    first.run();
    evidence.add(model.pointer.manifest());
    first.runAfter(HOUR_MS);
    evidence.add(model.pointer.manifest());
    Piece lost = model.committed().pieces().getLast();
    assertEquals(List.of(4L, 6L), List.of(lost.baseOffset(), lost.endOffset()));
    model.bucket.remove(lost.key().toString());
    evidence.add(lost.metaKey().toString());
  }

  @Test
  void replacedLeadersRepairIsTakenWhicheverOtherObjectsAreLost() {
    Leader replaced = model.elect(10);
    Leader successor = model.elect(10);
    ObjectKey repair = repairWithoutCommit(replaced);
    repairAndLoseManifest(successor);

    var expected = new TierPointer(3, repair.toString(), 0, 6, 0);
    afterEachLoss(restored -> assertEquals(expected, restored.tierPointer()));
  }

  @Test
  void replacedLeadersRepairIsLeftOutIfItAddsRecordsAfterAGap() {
    Piece repeated = replaceLeaderDuringRepairOfGap().successorsPiece();

    afterEachLoss(restored -> assertEndsWithoutRepair(repeated, restored));
  }

  @Test
  void repairOfAGapByRelease040IsLeftOutOrNamedIfThePreviousManifestIsLost() {
    String previous = model.pointer.manifest();
    GapRepairs repairs = replaceLeaderDuringRepairOfGap();
    ObjectKey key = repairs.replacedManifest();
    var ownName = new ObjectKey(key.folder(), 3, key.leaderEpoch(), ~key.random(), key.kind());
    Manifest manifest = TierObjects.manifest(model.objects(), key);
    model.bucket.put(ownName.toString(), manifest.encode(ownName));
    model.bucket.remove(key.toString());

    afterEachLoss(
        restored -> {
          if (model.bucket.containsKey(previous)) {
            assertEndsWithoutRepair(repairs.successorsPiece(), restored);
          } else {
            assertTrue(restored.notes().toString().contains("may never have been committed"));
            assertTrue(restored.hasOtherUploads());
          }
        });
  }

  private record GapRepairs(ObjectKey replacedManifest, Piece successorsPiece) {}

  /** The replaced leader has compacted offsets 4 and 5 away, so its repair ends with 6 and 7. */
  private GapRepairs replaceLeaderDuringRepairOfGap() {
    model.write(2);
    Leader replaced = model.elect(10);
    Leader successor = model.elect(10);
    runUntil(PutPiece.class, replaced);
    replaced.core.onGap(model.nowMs);
    ObjectKey repair = repairWithoutCommit(replaced);
    Piece piece = TierObjects.manifest(model.objects(), repair).pieces().getLast();
    assertEquals(8, piece.endOffset());
    ByteBuffer.wrap(model.bucket.get(piece.key().toString())).putLong(6); // Its first batch.
    return new GapRepairs(repair, repairAndLoseManifest(successor));
  }

  private void assertEndsWithoutRepair(Piece successorsPiece, FoundPartition restored) {
    assertEquals(
        model.bucket.containsKey(successorsPiece.key().toString()) ? 6 : 4,
        restored.pointer().endOffset(),
        model.bucket.keySet()::toString);
  }

  /** Returns the key of the repair's manifest. */
  private ObjectKey repairWithoutCommit(Leader leader) {
    return ObjectKey.parse(runUntil(Commit.class, leader).pointer().manifest()).orElseThrow();
  }

  private Piece repairAndLoseManifest(Leader leader) {
    leader.apply(runUntil(Commit.class, leader));
    assertEquals(List.of(3L, 6L), List.of(model.pointer.generation(), model.pointer.endOffset()));
    Piece repeated = model.committed().pieces().getLast();
    evidence.add(repeated.key().toString());
    model.bucket.remove(model.pointer.manifest());
    return repeated;
  }

  /** Returns the first step of this kind, without carrying it out. */
  private <T extends TierStep> T runUntil(Class<T> kind, Leader leader) {
    TierStep step = null;
    for (int i = 0; i < 20 && !kind.isInstance(step); i++) {
      if (step != null) {
        leader.apply(step);
        leader.answer(step);
      }
      model.nowMs += 1_000;
      leader.see();
      step = leader.next().orElse(null);
    }
    return assertInstanceOf(kind, step);
  }

  /** Restores after the loss of each subset of the evidence. */
  private void afterEachLoss(Consumer<FoundPartition> check) {
    var all = new TreeMap<>(model.bucket);
    for (int subset = 0; subset < 1 << evidence.size(); subset++) {
      model.bucket.putAll(all);
      for (int i = 0; i < evidence.size(); i++) {
        if ((subset >> i & 1) == 1) {
          model.bucket.remove(evidence.get(i));
        }
      }
      var search = new BucketSearch(model.objects());
      check.accept(search.wholePartition(TOPIC_FOLDER, 0, History.UNMARKED));
    }
  }
}
