package io.gofka.mirror.copy;

import static io.gofka.mirror.copy.MirroredPartition.CONFIRM_MS;
import static io.gofka.mirror.copy.MirroredPartition.RETRY_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Uuids;
import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.mirror.copy.CopyStep.Align;
import io.gofka.mirror.copy.CopyStep.Append;
import io.gofka.mirror.copy.CopyStep.End;
import io.gofka.mirror.copy.CopyStep.Fetch;
import io.gofka.mirror.copy.CopyStep.FindEnd;
import io.gofka.mirror.copy.CopyStep.FindLeader;
import io.gofka.mirror.copy.CopyStep.FindRange;
import io.gofka.mirror.copy.CopyStep.MoveStart;
import io.gofka.mirror.copy.CopyStep.ReportEnd;
import io.gofka.mirror.copy.CopyStep.ReportUnsure;
import io.gofka.mirror.copy.CopyStep.SourceLeader;
import io.gofka.mirror.copy.CopyStep.Stop;
import io.gofka.protocol.record.BatchThinning;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.OldMessages;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MirroredPartitionTest {
  private static final UUID TOPIC = new UUID(1, 1);
  private static final SourceLeader LEADER = new SourceLeader(1, 7, TOPIC);

  private MirroredPartition partition = new MirroredPartition(3, TOPIC);
  private long nowMs;

  @Test
  void batchThatIsCutShortIsFetchedAgain() {
    beginEmpty();
    fetched(0, 0, 10, batch(0, 4), batch(5, 9).slice(0, 70));
    assertEquals(new Append(0, batch(0, 4)), done());
    assertEquals(new Fetch(LEADER, 5), next());
  }

  @Test
  void newLeaderComparesItsLastBatchAndAppendsWhatFollows() {
    beginWith(batch(5, 9));
    fetched(9, 0, 12, batch(5, 9), batch(10, 11));
    assertEquals(new Append(10, batch(10, 11)), next());
  }

  @Test
  void failedFetchLeadsToTheNewEpochAndAComparisonAfterAPause() {
    beginEmpty();
    fetched(0, 0, 5, batch(0, 4));
    done();
    partition.onFailed(next(), "The epoch is fenced.", nowMs);
    assertEquals(Optional.empty(), partition.next(nowMs + RETRY_MS - 1));
    assertEquals("The epoch is fenced.", partition.lag().problem());
    SourceLeader elected = new SourceLeader(2, 8, TOPIC);
    find(elected);
    assertEquals(new Fetch(elected, 4), next());
  }

  @Test
  void otherContentStopsTheTopic() {
    beginWith(batch(5, 9));
    fetched(9, 0, 10, batch(5, 9, 1));
    alignWith(batch(5, 9));
    assertEquals(
        new Stop(StopReason.DIVERGED, "At offset 9 of partition 3, the source has another batch."),
        done());
    assertEquals(Optional.empty(), partition.next(nowMs));
  }

  @Test
  void compactedBatchIsComparedWithoutItsCrc() {
    partition.onTopic(State.COPYING, true);
    beginWith(batch(5, 9));
    fetched(9, 0, 10, without(7, batch(5, 9)));
    assertEquals(new Fetch(LEADER, 10), next());
  }

  @Test
  void otherContentStopsACompactedTopicToo() {
    partition.onTopic(State.COPYING, true);
    beginWith(batch(5, 9));
    fetched(9, 0, 10, batch(5, 9, 1));
    alignWith(batch(5, 9));
    assertEquals(StopReason.DIVERGED, assertInstanceOf(Stop.class, next()).reason());
  }

  @Test
  void sameRecordsInAnotherBatchAreContinuedFromTheLocalEnd() {
    beginWith(batch(5, 9));
    fetched(9, 0, 15, batch(3, 12), batch(13, 14));
    alignWith(batch(5, 9));
    assertEquals(new Append(10, Unpooled.copiedBuffer(batch(10, 12), batch(13, 14))), done());
    fetched(15, 0, 20, batch(11, 19));
    Align cut = assertInstanceOf(Align.class, next());
    assertEquals(OptionalLong.empty(), cut.comparedOffset());
    partition.onAligned(Alignment.of(cut, Optional.empty()), nowMs);
    assertEquals(new Append(15, batch(15, 19)), next());
  }

  @Test
  void otherRecordInABatchThatBeginsAtTheFetchedOffsetStopsTheTopic() {
    beginWith(batch(5, 9));
    fetched(9, 0, 13, batch(9, 12, 1));
    alignWith(batch(5, 9));
    assertEquals(StopReason.DIVERGED, assertInstanceOf(Stop.class, next()).reason());
  }

  @Test
  void otherRecordBeforeTheStartOfTheSourceStopsTheTopic() {
    beginWith(batch(5, 9));
    outOfRange(9, 11, 13);
    fetched(11, 11, 13, batch(8, 12, 1));
    alignWith(batch(5, 9));
    assertEquals(StopReason.DIVERGED, assertInstanceOf(Stop.class, next()).reason());
  }

  @Test
  void otherBatchWithoutTheLastRecordProvesNothing() {
    beginWith(batch(5, 9));
    fetched(9, 0, 13, without(9, batch(7, 12)));
    alignWith(batch(5, 9));
    assertEquals(new ReportUnsure(new Append(10, batch(10, 12))), next());
  }

  @Test
  void endingDropsAnAlignmentThatArrivesLate() {
    beginWith(batch(5, 9));
    fetched(9, 0, 13, batch(9, 12));
    Align step = assertInstanceOf(Align.class, next());
    partition.onTopic(State.ENDING, false);
    partition.onAligned(Alignment.of(step, Optional.of(new RecordBatch(batch(5, 9), 0))), nowMs);
    assertEquals(new End(), next());
  }

  @Test
  void removedLastBatchIsReportedAlsoIfTheCopyIsNotCompacted() {
    beginWith(batch(5, 9));
    fetched(9, 0, 21, batch(20, 20));
    assertEquals(new ReportUnsure(new Append(10, batch(20, 20))), done());
    assertEquals(new Append(10, batch(20, 20)), next());
  }

  @Test
  void electionAtTheSourceIsReportedIfCompactionHasRemovedTheLastBatch() {
    copyCompactedUpTo10AndFail();
    SourceLeader elected = new SourceLeader(2, 8, TOPIC);
    find(elected);
    assertEquals(new Fetch(elected, 9), next());
    partition.onFetched(0, 22, batch(20, 20), nowMs);
    assertEquals(new ReportUnsure(new Append(10, batch(20, 20))), done());
    assertEquals(new Append(10, batch(20, 20)), done());
    assertEquals(new Fetch(elected, 21), next());
    partition.onFetched(0, 22, batch(21, 21), nowMs);
    assertEquals(new Append(21, batch(21, 21)), next());
  }

  @Test
  void newLeaderReportsALastBatchThatItCannotCompare() {
    partition.onTopic(State.COPYING, true);
    beginWith(batch(5, 9));
    fetched(9, 0, 21, batch(20, 20));
    assertEquals(new ReportUnsure(new Append(10, batch(20, 20))), next());
  }

  @Test
  void newLeaderReportsThatAGapHidesItsLastBatchInTheBucket() {
    assertEquals(new FindEnd(), next());
    partition.onLocalLog(0, 10, 50, Optional.empty());
    find(LEADER);
    fetched(50, 0, 60, batch(50, 59));
    assertEquals(new ReportUnsure(new Append(50, batch(50, 59))), next());
  }

  @Test
  void removedLastBatchIsNotReportedWithoutAnElectionAtTheSource() {
    copyCompactedUpTo10AndFail();
    find(LEADER);
    fetched(9, 0, 21, batch(20, 20));
    assertEquals(new Append(10, batch(20, 20)), next());
  }

  @Test
  void laggingHighWatermarkIsWaitedFor() {
    beginWith(batch(5, 9));
    fetched(9, 0, 5);
    fetched(10, 0, 11, batch(10, 10));
    assertFalse(partition.lag().isCaughtUp());
    assertEquals(new Fetch(LEADER, 9), next());
  }

  @Test
  void sourceThatStaysOneRecordShortStopsTheTopic() {
    beginWith(batch(9, 9));
    fetched(9, 0, 9);
    outOfRange(10, 0, 9);
    nowMs += CONFIRM_MS;
    find(LEADER);
    fetched(9, 0, 9);
    outOfRange(10, 0, 9);
    assertEquals(
        new Stop(
            StopReason.DIVERGED, "Partition 3 ends at offset 9 at the source, and at 10 here."),
        next());
  }

  @Test
  void startInsideABatchKeepsTheWholeBatchAndIsNoLoss() {
    beginEmpty();
    outOfRange(0, 105, 110);
    fetched(105, 105, 110, batch(100, 109).slice(0, 70));
    fetched(105, 105, 110, batch(100, 109));
    assertEquals(new MoveStart(0, 100), done());
    fetched(105, 105, 110, batch(100, 109));
    assertEquals(new Append(100, batch(100, 109)), done());
    assertEquals(new MoveStart(110, 105), done());
    assertFalse(partition.losesRecords(new MoveStart(0, 100)));
  }

  @Test
  void skipIsALossAndIsNotRepeatedIfItsAnswerIsLost() {
    beginWith(batch(5, 9));
    outOfRange(9, 50, 50);
    fetched(50, 50, 50);
    partition.onFailed(assertInstanceOf(MoveStart.class, next()), "Timed out.", nowMs);
    assertEquals(new FindEnd(), next());
    partition.onLocalLog(10, 10, 50, Optional.empty());
    find(LEADER);
    fetched(50, 50, 50);
    assertEquals(new MoveStart(50, 50), done());
    assertTrue(partition.losesRecords(new MoveStart(10, 50)));
    assertFalse(partition.losesRecords(new MoveStart(50, 50)));
  }

  @Test
  void pauseBelowMinIsrIsNamedWhileItLasts() {
    beginEmpty();
    partition.onPaused(true);
    assertTrue(partition.lag().problem().contains("min.insync.replicas"));
    partition.onPaused(false);
    assertEquals("", partition.lag().problem());
  }

  @Test
  void nothingIsSkippedWhenTheSourceTellsAnEarlierStart() {
    beginEmpty();
    outOfRange(0, 50, 60);
    fetched(50, 0, 60, batch(50, 59));
    find(LEADER);
    assertEquals(new Fetch(LEADER, 0), next());
  }

  @Test
  void damagedOldMessageIsReportedAfterTheBatchesBeforeIt() {
    ByteBuf old =
        Unpooled.buffer().writeLong(5).writeInt(22).writeInt(0).writeByte(1).writeZero(17);
    beginEmpty();
    fetched(0, 0, 6, batch(0, 4), OldMessages.convertFirst(old));
    assertEquals(new Append(0, batch(0, 4)), done());
    fetched(5, 0, 6, OldMessages.convertFirst(old));
    assertEquals(
        "At offset 5 of partition 3, the source has sent a corrupt batch.",
        partition.lag().problem());
  }

  @Test
  void impossibleLengthIsReportedAndFetchedAgain() {
    beginEmpty();
    fetched(0, 0, 5, batch(0, 4).setInt(RecordBatch.LENGTH_AT, Integer.MAX_VALUE));
    assertEquals(
        "At offset 0 of partition 3, the source has sent a corrupt batch.",
        partition.lag().problem());
    assertEquals(new FindLeader(), next());
  }

  @Test
  void batchWhoseOffsetIsDamagedIsNotCopied() {
    beginEmpty();
    fetched(0, 0, 200, batch(0, 4), batch(105, 109), batch(10, 14));
    assertEquals(new Append(0, batch(0, 4)), done());
    fetched(5, 0, 200, batch(105, 109), batch(10, 14));
    assertTrue(partition.lag().problem().contains("corrupt"));
  }

  @Test
  void batchBeyondTheHighWatermarkIsNotCopied() {
    beginEmpty();
    fetched(0, 0, 0, batch(0, 4), batch(Long.MAX_VALUE - 1, Long.MAX_VALUE - 1));
    assertEquals(new Append(0, batch(0, 4)), done());
    fetched(5, 0, 6, batch(Long.MAX_VALUE - 1, Long.MAX_VALUE - 1));
    assertTrue(partition.lag().problem().contains("corrupt"));
  }

  @Test
  void fillerOfASourceThatIsAMirrorIsASkip() {
    beginEmpty();
    fetched(0, 0, 5, batch(0, 4));
    done();
    fetched(5, 5, 100, Filler.at(99));
    assertEquals(new MoveStart(5, 100), done());
    assertEquals(new Fetch(LEADER, 100), next());
  }

  @Test
  void topicWithAnIdGoesOnAfterABrokerOfTheSourceHasLongDeniedIt() {
    next();
    partition.onLocalLog(0, 0, 0, Optional.empty());
    missing();
    nowMs += 100 * CONFIRM_MS;
    missing();
    find(LEADER);
    assertEquals(new Fetch(LEADER, 0), next());
  }

  @Test
  void shortLogIsSuspectedAnewAfterTheTopicWasMissing() {
    beginWith(batch(5, 9));
    outOfRange(9, 0, 3);
    missing();
    nowMs += CONFIRM_MS;
    find(LEADER);
    outOfRange(9, 0, 3);
    assertEquals(new FindLeader(), next());
  }

  @Test
  void missingTopicWithoutAnIdStopsOnlyIfTheSourceKeepsSayingSo() {
    partition = new MirroredPartition(3, Uuids.ZERO);
    next();
    partition.onLocalLog(0, 0, 0, Optional.empty());
    missing();
    partition.onFailed(next(), "No broker answers.", nowMs);
    nowMs += CONFIRM_MS;
    missing();
    nowMs += CONFIRM_MS;
    missing();
    CopyStep stop = next();
    assertEquals(StopReason.DELETED, assertInstanceOf(Stop.class, stop).reason());
    partition.onFailed(stop, "No controller answers.", nowMs);
    assertEquals(stop, next());
  }

  @Test
  void pausedPartitionAsksForNothing() {
    beginEmpty();
    partition.onPaused(true);
    assertEquals(Optional.empty(), partition.next(nowMs));
    partition.onPaused(false);
    assertEquals(new Fetch(LEADER, 0), next());
  }

  @Test
  void logThatEndsInAGapIsContinuedDuringAPause() {
    partition.onPaused(true);
    assertEquals(new FindEnd(), next());
    partition.onLocalLog(0, 0, 50, Optional.empty());
    find(LEADER);
    fetched(50, 10, 60, batch(50, 59));
    assertEquals(new Append(50, batch(50, 59)), done());
    assertEquals(Optional.empty(), partition.next(nowMs));
  }

  @Test
  void logWhoseRecordsAreAllInTheBucketStaysPaused() {
    partition.onPaused(true);
    assertEquals(new FindEnd(), next());
    partition.onLocalLog(0, 50, 50, Optional.empty());
    assertEquals(Optional.empty(), partition.next(nowMs));
  }

  @Test
  void endingIgnoresTheSourceAndReportsOnlyAfterTheEnd() {
    beginEmpty();
    next();
    partition.onTopic(State.ENDING, false);
    assertEquals(new End(), next());
    partition.onFetched(0, 5, batch(0, 4), nowMs);
    partition.onFailed(new End(), "Timed out.", nowMs);
    assertEquals(new End(), done());
    partition.onFailed(next(), "No controller answers.", nowMs);
    assertEquals(new ReportEnd(), done());
    assertEquals(Optional.empty(), partition.next(nowMs));
  }

  @Test
  void endingWaitsForTheAppendInFlight() {
    beginEmpty();
    fetched(0, 0, 5, batch(0, 4));
    next();
    partition.onTopic(State.ENDING, false);
    assertEquals(Optional.empty(), partition.next(nowMs));
    partition.onDone();
    assertEquals(new End(), next());
  }

  @Test
  void copyIsCompleteAsOfTheAnswerWhoseEndItHasReached() {
    beginEmpty();
    assertEquals(OptionalLong.empty(), partition.lag().offsets());
    fetched(0, 0, 10, batch(0, 4));
    long firstMs = nowMs;
    done();
    assertEquals(OptionalLong.empty(), partition.lag().completeAtMs());
    fetched(5, 0, 12, batch(5, 9));
    done();
    assertEquals(OptionalLong.of(2), partition.lag().offsets());
    assertEquals(OptionalLong.of(firstMs), partition.lag().completeAtMs());
    fetched(10, 0, 12, batch(10, 11));
    long lastMs = nowMs;
    done();
    assertEquals(OptionalLong.of(lastMs), partition.lag().completeAtMs());
    assertTrue(partition.lag().isCaughtUp());
  }

  @Test
  void offsetsThatAreMissingAfterTheDeleteRetentionAreReportedBeforeTheAppend() {
    partition.onDeleteRetention(2_000, -15_000);
    beginWith(batch(5, 9));
    fetched(9, 0, 21, batch(5, 9), batch(20, 20));
    partition.onFailed(next(), "No controller answers.", nowMs);
    find(LEADER);
    fetched(9, 0, 21, batch(5, 9), batch(20, 20));
    assertEquals(new ReportUnsure(new Append(10, batch(20, 20))), done());
    assertEquals(new Append(10, batch(20, 20)), next());
  }

  @Test
  void outageWithoutMissingOffsetsAndCompactionWithinTheRetentionAreNotReported() {
    partition.onDeleteRetention(2_000, -15_000);
    beginWith(batch(5, 9));
    fetched(9, 0, 11, batch(5, 9), batch(10, 10));
    assertEquals(new Append(10, batch(10, 10)), done());
    fetched(11, 0, 21, batch(20, 20));
    assertEquals(new Append(11, batch(20, 20)), next());
  }

  @Test
  void answerThatArrivesLateDoesNotHideAnOutage() {
    partition.onDeleteRetention(2_000, 0);
    beginWith(batch(5, 9));
    next();
    nowMs += 15_000;
    partition.onFetched(0, 10, batch(5, 9), nowMs);
    fetched(10, 0, 21, batch(20, 20));
    assertInstanceOf(ReportUnsure.class, next());
  }

  @Test
  void gapAtTheEndIsClosedAndLaterBatchesFollowIt() {
    closeGapFrom10To20();
    assertTrue(partition.lag().isCaughtUp());
    fetched(10, 0, 21, batch(20, 20));
    assertEquals(new Append(20, batch(20, 20)), next());
  }

  @Test
  void batchOfTheSourceInAClosedGapStopsTheTopic() {
    closeGapFrom10To20();
    fetched(10, 0, 21, batch(12, 12), batch(20, 20));
    alignWith(Filler.withoutProducer(10, 20));
    assertEquals(StopReason.DIVERGED, assertInstanceOf(Stop.class, next()).reason());
  }

  @Test
  void copyWhoseLastBatchTheSourceHasCleanedFromItsEndCatchesUp() {
    partition.onTopic(State.COPYING, true);
    beginWith(batch(5, 9));
    confirmGap(9, 10);
    assertTrue(partition.lag().isCaughtUp());
  }

  @Test
  void emptyAnswersAreNoGapWithoutCompaction() {
    beginEmpty();
    fetched(0, 0, 20);
    nowMs += CONFIRM_MS;
    fetched(0, 0, 20);
    assertEquals(new Fetch(LEADER, 0), next());
  }

  private void copyCompactedUpTo10AndFail() {
    partition.onTopic(State.COPYING, true);
    beginEmpty();
    fetched(0, 0, 10, batch(0, 4), batch(5, 9));
    done();
    partition.onFailed(next(), "No broker answers.", nowMs);
  }

  private void closeGapFrom10To20() {
    partition.onTopic(State.COPYING, true);
    beginWith(batch(5, 9));
    fetched(9, 0, 20, batch(5, 9));
    confirmGap(10, 20);
    assertEquals(new Append(10, Filler.withoutProducer(10, 20)), done());
  }

  private void confirmGap(long offset, long highWatermark) {
    fetched(offset, 0, highWatermark);
    fetched(offset, 0, highWatermark);
    assertFalse(partition.lag().isCaughtUp());
    nowMs += CONFIRM_MS;
    assertEquals(new Fetch(LEADER, offset, true), next());
    partition.onFetched(0, highWatermark, Unpooled.EMPTY_BUFFER, nowMs);
  }

  private void alignWith(ByteBuf last) {
    Align step = assertInstanceOf(Align.class, next());
    RecordBatch local = new RecordBatch(last, 0);
    assertEquals(OptionalLong.of(local.lastOffset()), step.comparedOffset());
    partition.onAligned(Alignment.of(step, Optional.of(local)), nowMs);
  }

  private static ByteBuf without(long offset, ByteBuf batch) {
    ByteBuf rest = Unpooled.buffer();
    new BatchThinning(Unpooled.buffer(), Unpooled.buffer())
        .thinInPlace(new RecordBatch(batch, 0), record -> record.offset() != offset, rest);
    return rest;
  }

  private CopyStep next() {
    nowMs += RETRY_MS;
    return partition.next(nowMs).orElseThrow();
  }

  private CopyStep done() {
    CopyStep step = next();
    partition.onDone();
    return step;
  }

  private void beginEmpty() {
    assertEquals(new FindEnd(), next());
    partition.onLocalLog(0, 0, 0, Optional.empty());
    find(LEADER);
  }

  private void beginWith(ByteBuf last) {
    RecordBatch batch = new RecordBatch(last, 0);
    assertEquals(new FindEnd(), next());
    partition.onLocalLog(0, 0, batch.nextOffset(), Optional.of(BatchHeader.of(batch)));
    find(LEADER);
  }

  private void find(SourceLeader leader) {
    assertEquals(new FindLeader(), next());
    partition.onLeader(leader, nowMs);
  }

  private void missing() {
    assertEquals(new FindLeader(), next());
    partition.onTopicMissing(nowMs);
  }

  private void fetched(long offset, long start, long highWatermark, ByteBuf... batches) {
    assertEquals(new Fetch(LEADER, offset), next());
    partition.onFetched(start, highWatermark, Unpooled.copiedBuffer(batches), nowMs);
  }

  private void outOfRange(long offset, long earliest, long latest) {
    assertEquals(new Fetch(LEADER, offset), next());
    partition.onOutOfRange();
    assertEquals(new FindRange(LEADER), next());
    partition.onRange(earliest, latest, nowMs);
  }

  static ByteBuf batch(long baseOffset, long lastOffset) {
    return batch(baseOffset, lastOffset, 0);
  }

  static ByteBuf batch(long baseOffset, long lastOffset, int value) {
    RecordBatchBuilder builder = new RecordBatchBuilder(new UnpooledByteBufAllocator(false));
    for (long offset = baseOffset; offset <= lastOffset; offset++) {
      builder.add(0, new byte[] {1}, new byte[] {(byte) value});
    }
    ByteBuf bytes = Unpooled.copiedBuffer(builder.build());
    new RecordBatch(bytes, 0).assign(baseOffset, 0);
    return bytes;
  }
}
