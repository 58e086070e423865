package io.gofka.log.shard.damage;

import static io.gofka.log.shard.damage.RepairStep.CHECK_COMMIT_MARKERS;
import static io.gofka.log.shard.damage.RepairStep.CHECK_MARKERS;
import static io.gofka.log.shard.damage.RepairStep.COMPACT_COPY;
import static io.gofka.log.shard.damage.RepairStep.FOLLOW_GUIDE;
import static io.gofka.log.shard.damage.RepairStep.REFUSE;
import static io.gofka.log.shard.damage.RepairStep.SKIP;
import static io.gofka.log.shard.damage.RepairStep.TAKE;
import static io.gofka.log.shard.damage.RepairStep.TAKE_FROM_GUIDE;
import static io.gofka.log.shard.damage.RepairStep.TAKE_IF_IDENTICAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.Batches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.CopyBatches.Source;
import io.gofka.log.partition.CopyRules;
import io.gofka.log.partition.CopyRules.LogFacts;
import io.gofka.log.partition.LeaderEpochs;
import io.gofka.log.partition.Removals;
import io.gofka.log.shard.damage.CopySources.Holder;
import io.gofka.log.shard.damage.RepairDecisions.Compaction;
import io.gofka.log.shard.damage.RepairDecisions.Damage;
import io.gofka.log.shard.damage.RepairDecisions.Request;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Optional;
import java.util.function.LongToIntFunction;
import org.junit.jupiter.api.Test;

/**
 * The table of cases in the package's description. The log has the offsets 0 to 99, of which 20 to
 * 29 are damaged.
 */
class RepairDecisionsTest {
  private static final long START = 20;
  private static final long END = 30;
  private static final long LOG_END = 100;
  private static final int EPOCH = 5;
  private static final long HASH = 7;
  private static final long NOW_MS = 1_000_000;

  private static final Holder REPLICA = new Holder(2, false);
  private static final Holder SET_ASIDE = new Holder(2, true);
  private static final Holder BUCKET = new Holder(CopySources.BUCKET, false);

  private static final Copy UNCOMPACTED = copyOf(Source.UNCOMPACTED);
  private static final Copy WITHOUT_TOMBSTONES = copyOf(compacted(60, 40));

  private CopyRules rules = new CopyRules(0);
  private Removals removals = new Removals(0, 0, 0);
  private LongToIntFunction epochAt = offset -> EPOCH;
  private long logStartOffset;
  private boolean isInChangedSegment;
  private boolean hasEarlierDamage;
  private Compaction compaction = new Compaction(true, 0, NOW_MS);
  private Optional<Guide> guide = Optional.empty();

  @Test
  void row1AnswerWithoutTheFirstDamagedOffsetIsSkipped() {
    assertEquals(SKIP, firstStep(Copy.none(START, Source.UNCOMPACTED)));
    assertEquals(SKIP, firstStep(copyBetween(10, START)));
    assertEquals(SKIP, firstStep(copyBetween(25, END)));
  }

  @Test
  void row1DeletedOffsetsNeedNoCopy() {
    logStartOffset = 25;

    assertEquals(TAKE, firstStep(copyBetween(25, END)));
    assertEquals(SKIP, firstStep(copyBetween(26, END)));
    assertEquals(SKIP, firstStep(Copy.none(25, Source.UNCOMPACTED)));
  }

  @Test
  void row2CopyOfAnotherLeaderEpochIsRefused() {
    epochAt = offset -> offset < END - 1 ? EPOCH : EPOCH + 1;

    assertRefused(REPLICA, UNCOMPACTED);
    assertRefused(REPLICA, WITHOUT_TOMBSTONES);
  }

  @Test
  void row2UnknownLeaderEpochsProveNothing() {
    epochAt = offset -> LeaderEpochs.NONE;

    assertRefused(
        REPLICA,
        new Copy(START, END, Unpooled.EMPTY_BUFFER, LeaderEpochs.NONE, Source.UNCOMPACTED));
  }

  @Test
  void row2HistoryMustReachTheRecordsThatHaveReplacedOthers() {
    assertEquals(TAKE, firstStep(copyOf(compacted(LOG_END, 0))));
    assertRefused(REPLICA, copyOf(compacted(LOG_END + 1, 0)));

    epochAt = offset -> offset < 50 ? EPOCH : EPOCH + 1;

    assertRefused(REPLICA, copyOf(compacted(60, 0)));
  }

  @Test
  void row3BucketIsRefusedForASegmentWithGaps() {
    assertEquals(TAKE, decisions().onCopy(BUCKET, UNCOMPACTED));

    compactLog(60, 0);
    assertRefused(BUCKET, UNCOMPACTED);
    assertEquals(TAKE, firstStep(UNCOMPACTED));

    removals = new Removals(0, 0, 60);
    assertRefused(BUCKET, UNCOMPACTED);
  }

  @Test
  void row4NoTombstoneExpiresBehindEarlierDamage() {
    hasEarlierDamage = true;
    assertEquals(TAKE, firstStep(UNCOMPACTED));
    assertRefused(REPLICA, WITHOUT_TOMBSTONES);

    compactLog(60, 0);
    assertRefused(REPLICA, WITHOUT_TOMBSTONES);
  }

  @Test
  void row5CopyThatMayBringADeletedValueBackIsCompacted() {
    compactLog(60, 40);

    assertEquals(List.of(TAKE_IF_IDENTICAL, COMPACT_COPY), steps(REPLICA, UNCOMPACTED));
    assertEquals(
        List.of(TAKE_IF_IDENTICAL, COMPACT_COPY), steps(REPLICA, copyOf(compacted(39, 0))));
    assertTrue(decisions().isWorthAnAttempt(REPLICA, UNCOMPACTED));
    assertEquals(TAKE, decisionsWhileGivingUp().onCopy(REPLICA, copyOf(compacted(60, 0))));
  }

  @Test
  void row5CopyIsNotCompactedAgainstTheTopicsSettings() {
    compactLog(60, 40);
    compaction = new Compaction(false, 0, NOW_MS);
    assertRefused(REPLICA, UNCOMPACTED);

    compaction = new Compaction(true, 1_000, NOW_MS);
    assertRefused(REPLICA, copyWrittenAt(NOW_MS - 999));
    assertEquals(COMPACT_COPY, decisions().onNotTaken(REPLICA, copyWrittenAt(NOW_MS - 1_000)));
  }

  @Test
  void row5OnlyAReplicasCopyIsCompacted() {
    compactLog(60, 40);

    assertRefused(BUCKET, UNCOMPACTED);
    assertRefused(SET_ASIDE, UNCOMPACTED);
  }

  @Test
  void row6SourceThatHasCompactedFurtherBecomesAGuide() {
    compactLog(END - 1, 0);

    assertEquals(List.of(TAKE_IF_IDENTICAL, FOLLOW_GUIDE), steps(REPLICA, WITHOUT_TOMBSTONES));
    assertTrue(decisions().isWorthAnAttempt(REPLICA, WITHOUT_TOMBSTONES));
    assertRefused(SET_ASIDE, WITHOUT_TOMBSTONES);
  }

  @Test
  void row6CopyIsTakenOnlyFromTheGuideThatTheLogHasFollowed() {
    guide = Optional.of(new Guide(REPLICA, HASH));
    assertEquals(List.of(TAKE_IF_IDENTICAL, TAKE_FROM_GUIDE), steps(REPLICA, WITHOUT_TOMBSTONES));
    assertEquals(FOLLOW_GUIDE, decisions().onNotTaken(new Holder(3, false), WITHOUT_TOMBSTONES));

    guide = Optional.of(new Guide(REPLICA, HASH + 1));
    assertEquals(FOLLOW_GUIDE, decisions().onNotTaken(REPLICA, WITHOUT_TOMBSTONES));
  }

  @Test
  void row6DirtyCopyThatWasTakenMayHaveBroughtValuesBack() {
    compactLog(60, 0);
    assertEquals(CHECK_COMMIT_MARKERS, firstStep(WITHOUT_TOMBSTONES));

    rules.onTaken(10, copyBetween(10, 15));

    assertEquals(List.of(TAKE_IF_IDENTICAL, FOLLOW_GUIDE), steps(REPLICA, WITHOUT_TOMBSTONES));
  }

  @Test
  void row7MarkersAreCheckedIfTheCopyMayLackThem() {
    compactLog(59, 0);

    assertEquals(List.of(CHECK_MARKERS, FOLLOW_GUIDE), steps(REPLICA, WITHOUT_TOMBSTONES));
  }

  @Test
  void row7MarkersAreCheckedIfThisLogMayLackThem() {
    compactLog(60, 40);

    assertEquals(List.of(CHECK_MARKERS, COMPACT_COPY), steps(REPLICA, copyOf(compacted(59, 0))));
  }

  @Test
  void row7LogLacksTheMarkersThatItsEarlierCopiesLack() {
    compactLog(60, 0);
    Copy behind = copyOf(compacted(59, 0));
    assertEquals(TAKE, firstStep(behind));

    rules.onTaken(10, WITHOUT_TOMBSTONES);

    assertEquals(CHECK_MARKERS, firstStep(behind));
  }

  @Test
  void row8CommitMarkersAreCheckedIfEitherLogHasGivenRecordsUp() {
    Copy withGap = copyOf(new Source(0, 0, 0, START + 1, false, HASH));
    assertEquals(List.of(CHECK_COMMIT_MARKERS, REFUSE), steps(REPLICA, withGap));
    assertEquals(TAKE, decisionsWhileGivingUp().onCopy(REPLICA, withGap));

    removals = new Removals(0, 0, START + 1);
    assertEquals(List.of(CHECK_COMMIT_MARKERS, REFUSE), steps(REPLICA, UNCOMPACTED));
  }

  @Test
  void row8ExpiredOffsetsOfACopyMayHaveBeenGivenUp() {
    compactLog(60, 0);

    assertEquals(List.of(CHECK_COMMIT_MARKERS, FOLLOW_GUIDE), steps(REPLICA, WITHOUT_TOMBSTONES));
  }

  @Test
  void row9CopyBetweenUncompactedLogsIsTakenFromAnySource() {
    for (Holder source : List.of(REPLICA, SET_ASIDE, BUCKET)) {
      assertEquals(List.of(TAKE, REFUSE), steps(source, UNCOMPACTED));
      assertTrue(decisions().isWorthAnAttempt(source, UNCOMPACTED));
    }
  }

  @Test
  void row9RemovalsBeforeTheDamageDoNotCount() {
    removals = new Removals(START, START, START);

    assertEquals(TAKE, firstStep(copyOf(new Source(START, START, START, START, false, HASH))));
  }

  @Test
  void gapIsLeftOnlyWithoutARefusedCopyAndEarlierDamage() {
    assertTrue(decisions().mayLeaveGap(false));
    assertFalse(decisions().mayLeaveGap(true));

    hasEarlierDamage = true;
    assertFalse(decisions().mayLeaveGap(false));
  }

  @Test
  void logFollowsAnUnchangedGuideWithItsHistoryAsFarAsTombstonesHaveExpired() {
    guide = Optional.of(new Guide(REPLICA, HASH));
    assertTrue(decisions().followsGuide(WITHOUT_TOMBSTONES));
    assertFalse(decisions().followsGuide(copyOf(compacted(60, START))));
    assertFalse(decisions().followsGuide(copyOf(compacted(LOG_END + 1, 40))));
    assertFalse(
        decisions()
            .followsGuide(new Copy(25, END, Unpooled.EMPTY_BUFFER, EPOCH, compacted(60, 40))));

    guide = Optional.of(new Guide(REPLICA, HASH + 1));
    assertFalse(decisions().followsGuide(WITHOUT_TOMBSTONES));
  }

  @Test
  void abortedRecordsAreAskedForOnlyIfTheLogCanKnowTheirTransactions() {
    assertEquals(Request.ALL_RECORDS, decisions().request());

    compactLog(60, 0);
    assertEquals(Request.WITHOUT_ABORTED, decisions().request());

    removals = new Removals(0, 0, 60);
    assertEquals(Request.WITH_KNOWN_ABORTED, decisions().request());

    isInChangedSegment = false;
    assertEquals(Request.ALL_RECORDS, decisions().request());

    guide = Optional.of(new Guide(REPLICA, HASH));
    assertEquals(Request.WITHOUT_ABORTED, decisions().request());
  }

  private void compactLog(long cleanOffset, long expiredEndOffset) {
    rules = new CopyRules(cleanOffset);
    removals = new Removals(expiredEndOffset, cleanOffset, 0);
    isInChangedSegment = true;
  }

  private static Source compacted(long cleanOffset, long expiredEndOffset) {
    return new Source(cleanOffset, expiredEndOffset, cleanOffset, 0, false, HASH);
  }

  private static Copy copyOf(Source source) {
    return new Copy(START, END, Unpooled.EMPTY_BUFFER, EPOCH, source);
  }

  private static Copy copyBetween(long startOffset, long endOffset) {
    return new Copy(startOffset, endOffset, Unpooled.EMPTY_BUFFER, EPOCH, Source.UNCOMPACTED);
  }

  private static Copy copyWrittenAt(long timestampMs) {
    ByteBuf built = Batches.plain(timestampMs, "value");
    ByteBuf batch = Unpooled.copiedBuffer(built).setLong(0, START);
    built.release();
    return new Copy(START, END, batch, EPOCH, Source.UNCOMPACTED);
  }

  private RepairDecisions decisions() {
    return decisions(false);
  }

  private RepairDecisions decisionsWhileGivingUp() {
    return decisions(true);
  }

  private RepairDecisions decisions(boolean isGivingUp) {
    var damage =
        new Damage(START, logStartOffset, isInChangedSegment, hasEarlierDamage, isGivingUp);
    return new RepairDecisions(
        rules, new LogFacts(LOG_END, epochAt, removals), damage, compaction, guide);
  }

  private RepairStep firstStep(Copy copy) {
    return decisions().onCopy(REPLICA, copy);
  }

  /** The first step, and the step that follows if the first doesn't take the copy. */
  private List<RepairStep> steps(Holder source, Copy copy) {
    return List.of(decisions().onCopy(source, copy), decisions().onNotTaken(source, copy));
  }

  private void assertRefused(Holder source, Copy copy) {
    assertEquals(List.of(TAKE_IF_IDENTICAL, REFUSE), steps(source, copy));
    assertFalse(decisions().isWorthAnAttempt(source, copy));
  }
}
