package io.gofka.log.shard.damage;

import static io.gofka.log.shard.damage.RottingShards.IN_RECORDS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.EndMirroring;
import io.gofka.log.message.FindDoubtfulTransactions.Unended;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A topic that was never compacted has a gap that an operator has given up. */
class RepairAfterGiveUpTest {
  private RottingShards shards;

  @BeforeEach
  void start() throws IOException {
    shards =
        new RottingShards(
            2, Map.of("min.insync.replicas", "1", "internal.segment.bytes", "10000000"));
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  /** Broker 2 gets the following records only after {@link RottingShards#connect}. */
  private void leaveFollowerBehind() {
    shards.isolate(2);
    shards.cluster.lead("t", 1, 2, 1);
    shards.cluster.advance(100);
  }

  /** Returns the offset of the aborted record. */
  private long abortBetweenRecords() {
    long offset = shards.putInTransaction(7, "aborted");
    shards.append(6);
    shards.end(7, EndTxnMarker.Type.ABORT);
    shards.append(12);
    return offset;
  }

  private void giveUp(long offset, int... brokers) {
    shards.age();
    for (int broker : brokers) {
      shards.flip(broker, offset, IN_RECORDS);
    }
    shards.connect();
    shards.scrub(1);
    assertEquals(Optional.empty(), shards.giveUp(shards.giveUp(List.of()).ranges()).refusal());
    shards.cluster.advance(5_000);
  }

  private void assertRepairRestores(int broker, byte[] before) throws IOException {
    shards.scrub(broker);
    shards.cluster.advance(5_000);
    shards.assertRepaired();
    assertArrayEquals(before, shards.broker(broker).bytes(shards.id));
    shards.cluster.assertEqualLogs(shards.id);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void repairKeepsAbortedRecords(int broker) throws IOException {
    long aborted = abortBetweenRecords();
    giveUp(15, 1, 2);
    byte[] before = shards.broker(broker).bytes(shards.id);
    shards.isolate(broker);
    shards.broker(broker).restart();
    shards.connect();

    shards.makeUnreadable(broker, aborted);

    assertRepairRestores(broker, before);
  }

  @Test
  void secondGapCostsTheFollowerNoAbortedRecord() throws IOException {
    abortBetweenRecords();
    giveUp(15, 1, 2);

    giveUp(12, 1, 2);

    assertRepairRestores(2, shards.broker(1).bytes(shards.id));
  }

  /** The index proves only a copy that comes in one answer. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void largeRangeIsRepairedAfterAFollowerHasCopiedTheGap(int broker) throws IOException {
    leaveFollowerBehind();
    abortBetweenRecords();
    long first = shards.log(1).logEndOffset();
    for (int i = 0; i < 5; i++) {
      var large = RottingShards.batch("key", Optional.of("x".repeat(400_000)));
      shards.append(large.build(), Origin.CLIENT);
    }
    shards.append(3);
    giveUp(first + 6, 1);
    shards.cluster.advance(5_000); // The follower copies the log again.
    byte[] before = shards.broker(broker).bytes(shards.id);

    for (int i = 0; i < 5; i++) {
      shards.flip(broker, first + i, IN_RECORDS);
    }

    assertRepairRestores(broker, before);
  }

  /** Broker 3 has copied the gap, so it doesn't know that the records there were aborted. */
  @Test
  void abortedRecordThatWasGivenUpDoesNotComeBackAsCommitted() throws IOException {
    stop();
    shards = new RottingShards(3, Map.of());
    shards.isolate(3);
    shards.cluster.lead("t", 1, 2, 1, 2);
    shards.cluster.advance(2_000);
    shards.append(1);
    long aborted = abortBetweenRecords();
    shards.age();
    shards.flip(1, aborted, IN_RECORDS);
    shards.flip(2, aborted, IN_RECORDS);
    shards.connect();
    shards.scrub(1);
    shards.giveUp(shards.giveUp(List.of()).ranges());
    shards.cluster.cut(1, 2);
    shards.cluster.cut(2, 3);
    shards.cluster.advance(10_000);
    assertEquals(shards.log(1).logEndOffset(), shards.log(3).logEndOffset());
    assertEquals(List.of(), shards.log(3).reader().aborted(0, aborted + 1));
    shards.broker(2).disk().removeRot();
    shards.cluster.cut(1, 3);
    shards.cluster.connect(2, 3);

    shards.makeUnreadable(3, 0);
    shards.scrub(3);
    shards.cluster.advance(5_000);

    assertEquals(List.of(), shards.damage(3));
    assertEquals(
        List.of(0),
        shards.batches(3).stream()
            .filter(batch -> batch.baseOffset() == aborted)
            .map(RecordBatch::recordsCount)
            .toList());
  }

  /**
   * The leader restores the commit marker of offset 20 at offset 1. Before the follower has
   * repaired its log, its disk reads both offsets again.
   */
  private void moveMarkerOnlyOnTheLeader() {
    shards.putInTransaction(7, "committed");
    shards.append(19);
    shards.end(7, EndTxnMarker.Type.COMMIT);
    shards.append(3);
    damageBoth(1, 20);
    giveUpOnlyOnTheLeader();
    shards.broker(2).disk().removeRot();
  }

  private void damageBoth(long... offsets) {
    shards.age();
    for (long offset : offsets) {
      shards.flip(1, offset, IN_RECORDS);
      shards.flip(2, offset, IN_RECORDS);
    }
  }

  /** The follower is cut off before it can repair its log. */
  private void giveUpOnlyOnTheLeader() {
    shards.scrub(1);
    shards.giveUp(shards.giveUp(List.of()).ranges());
    shards.isolate(2);
    shards.cluster.advance(5_000);
    assertEquals(List.of(), shards.damage(1));
  }

  private List<Long> markers(int broker) throws IOException {
    return shards.batches(broker).stream()
        .filter(RecordBatch::isControl)
        .map(RecordBatch::baseOffset)
        .toList();
  }

  @Test
  void recordThatIsReadableAgainDoesNotDisplaceARestoredMarker() throws IOException {
    moveMarkerOnlyOnTheLeader();
    shards.broker(1).restart();
    shards.flip(1, 1, IN_RECORDS);
    shards.scrub(1);

    shards.connect();
    shards.cluster.advance(10_000);

    assertEquals(List.of(1L), markers(1));
    assertEquals(List.of("1-2"), shards.damage(1));
  }

  @Test
  void gapDoesNotReplaceAMarkerThatWasRestoredAtARecordThatIsReadableAgain() throws IOException {
    moveMarkerOnlyOnTheLeader();
    shards.flip(2, 20, IN_RECORDS);

    shards.connect();
    shards.cluster.advance(10_000);

    assertEquals(List.of(20L), markers(2));
    for (int i = 0; i < 16; i++) {
      shards.cluster.advance(ShardRepairs.COPY_AGAIN_MS / 5);
    }
    shards.cluster.lead("t", 1, 2, 1); // As the controller does for an offline replica.
    shards.cluster.advance(ShardRepairs.MAX_PAUSE_MS);
    assertEquals(List.of(1L), markers(2), "the log is copied again");
  }

  /** The follower has offset 1 already, and waits at the lost marker. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void followerThatEndsBetweenLostOffsetsGetsTheCommitMarker(boolean isReadableAgain) {
    shards.putInTransaction(7, "committed");
    shards.append(9);
    leaveFollowerBehind();
    shards.append(10);
    long marker = shards.end(7, EndTxnMarker.Type.COMMIT);
    shards.append(3);
    damageBoth(1);
    shards.flip(1, marker, IN_RECORDS);
    shards.connect();
    giveUpOnlyOnTheLeader();
    if (isReadableAgain) {
      shards.broker(2).disk().removeRot();
    }

    shards.connect();
    shards.cluster.advance(10_000);

    assertEquals(shards.log(1).logEndOffset(), shards.log(2).logEndOffset());
    assertEquals(0, shards.log(2).producers().openTransactions(), "open transactions");
  }

  /** The second run finds the restored marker at offset 1, and leaves only a gap. */
  @Test
  void laggingFollowerGetsTheCommitMarkerOfAnInterruptedGiveUp() throws IOException {
    stop();
    shards = new RottingShards(2, Map.of("min.insync.replicas", "1"));
    shards.putInTransaction(7, "committed");
    shards.append(9);
    leaveFollowerBehind();
    shards.append(10);
    long marker = shards.end(7, EndTxnMarker.Type.COMMIT);
    shards.append(3);
    damageBoth(1);
    shards.flip(1, marker, IN_RECORDS);
    shards.connect();
    giveUpOnlyInTheFirstSegment();
    assertEquals(List.of("20-21"), shards.damage(1));
    assertEquals(marker, shards.log(2).logEndOffset());

    giveUpOnlyOnTheLeader();
    shards.connect();
    shards.cluster.advance(10_000);

    assertEquals(0, shards.log(2).producers().openTransactions(), "open transactions");
    assertEquals(List.of(1L), markers(2));
    shards.cluster.assertEqualLogs(shards.id);
  }

  /** The leader restarts before it repairs the second of two damaged segments. */
  private void giveUpOnlyInTheFirstSegment() throws IOException {
    shards.scrub(1);
    shards.giveUp(shards.giveUp(List.of()).ranges());
    for (int ms = 0; ms < 5_000 && shards.damage(1).size() > 1; ms++) {
      shards.cluster.advance(1);
    }
    shards.isolate(2);
    shards.broker(1).restart();
    shards.cluster.lead("t", 1, 3, 1);
    shards.connect();
    shards.cluster.advance(5_000);
  }

  private List<Long> producersOfMarkers(int broker) throws IOException {
    return shards.batches(broker).stream()
        .filter(RecordBatch::isControl)
        .map(RecordBatch::producerId)
        .toList();
  }

  /** The follower has passed the offset of the marker that it needs. */
  @Test
  void laggingFollowerGetsCommitMarkersThatHaveExchangedTheirOffsets() throws IOException {
    shards.putInTransaction(7, "long");
    shards.putInTransaction(8, "short");
    shards.end(8, EndTxnMarker.Type.COMMIT);
    shards.append(7);
    leaveFollowerBehind();
    shards.append(10);
    long marker = shards.end(7, EndTxnMarker.Type.COMMIT);
    shards.append(3);
    damageBoth(2);
    shards.flip(1, marker, IN_RECORDS);
    shards.connect();
    giveUpOnlyOnTheLeader();
    assertEquals(List.of(7L, 8L), producersOfMarkers(1));

    shards.connect();
    shards.cluster.advance(10_000);

    assertEquals(0, shards.log(2).producers().openTransactions(), "open transactions");
    shards.cluster.assertEqualLogs(shards.id);
  }

  /** The markers fill all lost offsets, so the next leader has copied no gap. */
  @Test
  void laggingFollowerGetsExchangedMarkersFromALeaderThatHasCopiedThem() throws IOException {
    stop();
    shards =
        new RottingShards(
            3, Map.of("min.insync.replicas", "1", "internal.segment.bytes", "10000000"));
    shards.putInTransaction(7, "long");
    shards.putInTransaction(8, "short");
    shards.end(8, EndTxnMarker.Type.COMMIT);
    shards.append(7);
    shards.isolate(3);
    leaveFollowerBehind();
    shards.append(10);
    long marker = shards.end(7, EndTxnMarker.Type.COMMIT);
    shards.append(3);
    damageBoth(2);
    shards.flip(3, 2, IN_RECORDS);
    shards.flip(1, marker, IN_RECORDS);
    shards.connect();
    shards.scrub(1);
    shards.giveUp(shards.giveUp(List.of()).ranges());
    shards.isolate(3);
    shards.cluster.advance(15_000);
    assertEquals(List.of(7L, 8L), producersOfMarkers(2));

    shards.cluster.lead("t", 2, 3, 2, 1);
    shards.connect();
    shards.cluster.advance(10_000);

    assertEquals(0, shards.log(3).producers().openTransactions(), "open transactions");
    shards.cluster.assertEqualLogs(shards.id);
  }

  /** The follower could be elected, so it can't copy the log again. */
  @Test
  void inSyncFollowerGetsACommitMarkerThatWasLostAboveTheHighWatermark() throws IOException {
    stop();
    shards = new RottingShards(2, Map.of("internal.segment.bytes", "10000000"));
    shards.putInTransaction(7, "committed");
    shards.append(9);
    shards.isolate(2);
    shards.append(10);
    long marker = shards.end(7, EndTxnMarker.Type.COMMIT);
    shards.append(3);
    damageBoth(1);
    shards.flip(1, marker, IN_RECORDS);
    shards.connect();
    giveUpOnlyOnTheLeader();

    shards.connect();
    shards.cluster.advance(10_000);

    assertEquals(List.of(marker), markers(1));
    assertEquals(shards.log(1).logEndOffset(), shards.log(2).logEndOffset());
    assertEquals(0, shards.log(2).producers().openTransactions(), "open transactions");
  }

  /** The follower has seen the transaction begin, and nobody repeats the marker of a mirror. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void giveUpIsRefusedWhileAnInSyncFollowerNeedsAMarkerOfAnUnknownProducer(boolean hasSecondBatch)
      throws IOException {
    stop();
    shards = new RottingShards(2, Map.of("internal.segment.bytes", "10000000"));
    long first = shards.putInTransaction(7, "lost");
    if (hasSecondBatch) {
      shards.putInTransaction(7, "committed");
    }
    shards.append(9);
    shards.isolate(2);
    shards.append(10);
    long marker = shards.end(7, EndTxnMarker.Type.COMMIT);
    shards.append(3);
    damageBoth(first, 2);
    shards.flip(1, marker, IN_RECORDS);
    shards.connect();
    shards.scrub(1);

    shards.giveUp(shards.giveUp(List.of()).ranges());
    shards.age();
    shards.age();
    String refusal = shards.report(1).damage().toString();
    shards.cluster.configure(
        "t", Map.of("min.insync.replicas", "1", "internal.segment.bytes", "10000000"));
    shards.age();
    shards.giveUp(shards.giveUp(List.of()).ranges());
    shards.age();

    assertEquals(0, shards.log(2).producers().openTransactions(), "open transactions");
    assertTrue(refusal.contains("The commit marker at offset " + marker + " is lost"), refusal);
    assertEquals(hasSecondBatch ? List.of(7L) : List.of(), producersOfMarkers(2));
    shards.assertRepaired();
    shards.cluster.assertEqualLogs(shards.id);
  }

  /** A power failure can take the snapshots, because they aren't synced. */
  private void restartLeaderWithoutSnapshots() throws IOException {
    var leader = shards.broker(1);
    for (String snapshot : leader.disk().files(LogFiles.PRODUCERS)) {
      leader.disk().delete(snapshot);
    }
    leader.kill();
    assertEquals(0, shards.log(1).producers().openTransactions(), "transactions of the leader");
    assertEquals(1, shards.log(2).producers().openTransactions(), "transactions of the follower");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void followerEndsAGivenUpTransactionThatTheLeaderHasForgotten(boolean isMarkerLost)
      throws IOException {
    stop();
    shards = new RottingShards(2, Map.of("internal.segment.bytes", "10000000"));
    long first = shards.putInTransaction(7, "lost");
    shards.append(9);
    giveUp(first, 1, 2);
    restartLeaderWithoutSnapshots();
    shards.connect();
    shards.cluster.advance(2_000);
    shards.isolate(2);
    long marker = shards.end(7, EndTxnMarker.Type.ABORT);
    shards.append(3);

    if (isMarkerLost) {
      giveUp(marker, 1);
      shards.age();
      shards.cluster.configure(
          "t", Map.of("min.insync.replicas", "1", "internal.segment.bytes", "10000000"));
      shards.age();
      shards.giveUp(shards.giveUp(List.of()).ranges());
    }
    shards.connect();
    shards.age();

    assertEquals(0, shards.log(2).producers().openTransactions(), "open transactions");
    shards.assertRepaired();
    shards.cluster.assertEqualLogs(shards.id);
  }

  /** The leader's index can't list the abort, so consumers would take the record as committed. */
  @Test
  void recordOfAnOpenTransactionThatTheLeaderHasForgottenDoesNotComeBack() throws IOException {
    shards.append(1);
    long aborted = shards.putInTransaction(7, "aborted");
    shards.append(9);
    damageBoth(aborted);
    giveUpOnlyOnTheLeader();
    shards.broker(2).disk().removeRot();
    restartLeaderWithoutSnapshots();
    shards.age();
    shards.makeUnreadable(1, 0);
    shards.connect();
    shards.scrub(1);
    shards.cluster.advance(5_000);

    shards.end(7, EndTxnMarker.Type.ABORT);
    shards.age();
    shards.age();

    assertEquals(List.of(), shards.damage(1));
    assertEquals(
        List.of(0),
        shards.batches(1).stream()
            .filter(batch -> batch.baseOffset() == aborted)
            .map(RecordBatch::recordsCount)
            .toList());
  }

  /** The promotion writes no marker, so the transaction has to be aborted as an orphan. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nextLeaderHidesAndReportsATransactionThatThePromotionHasMissed(boolean isReadableAgain)
      throws IOException {
    long first = shards.putInTransaction(7, "unfinished");
    shards.append(9);
    shards.cluster.mirror(shards.id, State.COPYING);
    damageBoth(first);
    giveUpOnlyOnTheLeader();
    if (isReadableAgain) {
      shards.broker(2).disk().removeRot();
    }
    restartLeaderWithoutSnapshots();
    shards.connect();
    shards.age();

    promote();
    shards.cluster.lead("t", 2, 2, 2, 1);
    shards.cluster.advance(2_000);

    assertEquals(first, shards.log(2).lastStableOffset());
    List<Unended> unended = shards.broker(2).shard().doubts().find().unended();
    assertEquals(List.of(true), unended.stream().map(Unended::inherited).toList());
    long marker = shards.end(7, EndTxnMarker.Type.ABORT);
    assertEquals(marker + 1, shards.log(2).lastStableOffset());
    assertEquals(1, shards.log(2).reader().aborted(first, first + 1).size());
  }

  private void promote() {
    shards.cluster.mirror(shards.id, State.ENDING);
    List<EndMirroring.Ended> ended = new ArrayList<>();
    var request = new EndMirroring(List.of(new EndMirroring.Ending(shards.id, 1)), 10_000);
    shards.broker(1).shard().mirrors().end(request, ended::addAll);
    shards.age();
    assertEquals(ErrorCode.NONE, ended.get(0).error());
    shards.cluster.mirror(shards.id, State.PROMOTED);
  }

  /** All markers have the same size, so the index doesn't tell them apart. */
  @Test
  void restoredMarkerDoesNotPassForTheMarkerOfAnotherProducer() throws IOException {
    shards.putInTransaction(7, "long");
    shards.putInTransaction(8, "short");
    shards.end(8, EndTxnMarker.Type.COMMIT);
    shards.append(17);
    shards.end(7, EndTxnMarker.Type.COMMIT);
    shards.append(3);
    damageBoth(2, 20);
    giveUpOnlyOnTheLeader();
    assertEquals(List.of(7L, 8L), producersOfMarkers(1));
    shards.broker(2).disk().removeRot();
    shards.flip(2, 20, IN_RECORDS);

    shards.connect();
    shards.cluster.advance(10_000);

    assertEquals(List.of(8L, 7L), producersOfMarkers(2));
  }

  @Test
  void followerTakesAGapWithinTransactionsThatAreNotCommitted() throws IOException {
    shards.putInTransaction(8, "open");
    long aborted = abortBetweenRecords();

    giveUp(aborted + 2, 1, 2);

    assertRepairRestores(2, shards.broker(1).bytes(shards.id));
  }

  @Test
  void followerTakesAGapAtTheMarkerOfDeletedRecords() throws IOException {
    shards.putInTransaction(7, "deleted");
    shards.append(6);
    long marker = shards.end(7, EndTxnMarker.Type.COMMIT);
    shards.append(3);
    shards.cluster.deleteBefore(shards.id, 2);

    giveUp(marker, 1, 2);

    shards.assertRepaired();
  }
}
