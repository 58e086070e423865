package io.gofka.log.shard.replication;

import static io.gofka.protocol.record.EndTxnMarker.Type.ABORT;
import static io.gofka.protocol.record.EndTxnMarker.Type.COMMIT;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.ReadResult.AbortedTransaction;
import io.gofka.log.shard.DivergingShards;
import io.gofka.log.shard.TieredShards;
import io.gofka.log.shard.directory.SetAsideExpiry;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.protocol.record.EndTxnMarker;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Replicas of a tiered partition that begin at the bucket's end. */
@ExtendWith(QuietRecovery.class)
class AdoptionTest {
  private static final long PRODUCER = 7;
  private static final long OTHER = 8;

  private TieredShards tiered;

  @BeforeEach
  void enable() throws IOException {
    tiered = new TieredShards();
    tiered.commit(TierPointer.EMPTY);
  }

  @AfterEach
  void stop() {
    tiered.cluster.stop();
  }

  /** Offsets 0 to 2 are a producer's, and in the bucket with 3; the log ends at 6. */
  private void uploadFourOfSix() throws IOException {
    for (int sequence = 0; sequence < 3; sequence++) {
      tiered.produce(PRODUCER, sequence);
    }
    tiered.appendPlain(3);
    tiered.upload(4);
  }

  private void assertRepetitionIsRecognised() {
    long end = tiered.log(tiered.leader()).logEndOffset();
    AppendResult repeated = tiered.produce(PRODUCER, 2);
    assertEquals(ErrorCode.NONE, repeated.error());
    assertEquals(2, repeated.baseOffset());
    assertEquals(end, tiered.log(tiered.leader()).logEndOffset());
  }

  @Test
  void newReplicaCopiesOnlyWhatIsNotInTheBucketAndRecognisesARepeatedBatch() throws IOException {
    uploadFourOfSix();
    tiered.connect();
    assertEquals(List.of(4L, 6L), tiered.local(2));
    assertEquals(List.of(1, 2), tiered.state().isr());

    tiered.cluster.cut(1, 2);
    tiered.cluster.broker(2).restart();
    tiered.elect(2);
    assertRepetitionIsRecognised();
    assertEquals(
        List.of(new OffsetAndEpoch(4, 0), new OffsetAndEpoch(6, 1)), tiered.log(2).epochStarts());
  }

  @Test
  void newReplicaWaitsWhileTheBucketIsDown() throws IOException {
    uploadFourOfSix();
    tiered.isBucketDown = true;
    tiered.connect();
    assertEquals(List.of(0L, 0L), tiered.local(2));

    tiered.isBucketDown = false;
    tiered.cluster.advance(2_000);
    assertEquals(List.of(4L, 6L), tiered.local(2));
  }

  @Test
  void followerThatEndsWithTheBucketNeedsNoBucketWhenAnEmptyReplicaLeads() throws IOException {
    tiered.appendPlain(4);
    tiered.upload(4);
    tiered.connect();
    assertEquals(List.of(4L, 4L), tiered.local(2));

    tiered.isBucketDown = true;
    tiered.elect(2);
    tiered.appendPlain(1);
    tiered.cluster.advance(2_000);
    assertEquals(5, tiered.log(1).logEndOffset());
    assertEquals(List.of(1, 2), tiered.state().isr());
  }

  @Test
  void followerWithOtherRecordsUpToTheBucketsEndStillAdopts() throws IOException {
    tiered.appendPlain(1);
    tiered.elect(2);
    tiered.produce(PRODUCER, 0);
    tiered.upload(1);
    tiered.log(2).deleteBefore(1);
    tiered.elect(2);
    tiered.connect();

    tiered.elect(1);
    assertEquals(0, tiered.produce(PRODUCER, 0).baseOffset());
    assertEquals(List.of(1L, 1L), tiered.local(1));
  }

  @Test
  void branchFromBeforeAnUncleanElectionIsKeptThoughTheBucketHasItsOffsets() throws IOException {
    tiered.cluster.configure(
        TieredShards.TOPIC,
        Map.of(
            "internal.segment.bytes",
            "100",
            "remote.storage.enable",
            "true",
            "local.retention.bytes",
            "1"));
    tiered.appendPlain(3);
    tiered.elect(2);
    tiered.cluster.change(
        TieredShards.TOPIC, DivergingShards.next(tiered.state(), List.of(1, 2), List.of(2), 1));
    tiered.appendPlain(6);
    tiered.upload(5);
    assertEquals(List.of(0L, 3L), tiered.local(1));
    tiered.connect();

    assertEquals(List.of(5L, 6L), tiered.local(1));
    assertEquals(
        List.of("KEPT UNCLEAN_ELECTION 0-3"),
        DivergingShards.setAside(tiered.cluster.broker(1).disk()));
  }

  @Test
  void oldLogOfAReplicaThatAdoptsStaysUntilTheReplicaIsInSync() throws IOException {
    tiered.connect();
    tiered.appendPlain(2);
    tiered.cluster.cut(1, 2);
    tiered.elect(1);
    tiered.appendPlain(4);
    tiered.upload(4);
    tiered.log(1).deleteBefore(4);
    tiered.connect();
    var disk = tiered.cluster.broker(2).disk();
    assertEquals(List.of("EXPIRING COPIED_AGAIN 0-2"), DivergingShards.setAside(disk));

    tiered.cluster.advance(SetAsideExpiry.CHECK_INTERVAL_MS);
    assertEquals(List.of(), DivergingShards.setAside(disk));
  }

  @Test
  void waitingReplicaCopiesEverythingWhenTieredStorageIsSwitchedOff() throws IOException {
    uploadFourOfSix();
    tiered.isBucketDown = true;
    tiered.connect();
    tiered.cluster.tier(tiered.id, Optional.empty());
    tiered.cluster.advance(2_000);
    tiered.cluster.assertEqualLogs(tiered.id);
  }

  @Test
  void endOfAFolderThatWasGivenUpMeanwhileIsNotAdopted() throws IOException {
    uploadFourOfSix();
    tiered.cluster.connect(1, 2);
    tiered.cluster.tier(tiered.id, Optional.empty());
    tiered.commit(TierPointer.EMPTY);
    tiered.cluster.advance(2_000);
    tiered.cluster.assertEqualLogs(tiered.id);
  }

  @Test
  void refusedFollowerKeepsItsLogUntilItsPointerHasReachedTheLeadersStart() throws IOException {
    tiered.connect();
    tiered.produce(PRODUCER, 0);
    tiered.cluster.cut(1, 2);
    tiered.elect(1);
    tiered.produce(PRODUCER, 1);
    tiered.produce(PRODUCER, 2);
    tiered.appendPlain(3);
    tiered.upload(2);
    TierPointer pointer = tiered.put(4);
    tiered.log(1).deleteBefore(3); // As if only the leader had seen that commit.
    tiered.connect();
    assertEquals(List.of(0L, 1L), tiered.local(2));

    tiered.commit(pointer);
    tiered.cluster.advance(2_000);
    assertEquals(List.of(4L, 6L), tiered.local(2));
    tiered.elect(2);
    assertRepetitionIsRecognised();
  }

  @Test
  void followerThatDoesNotKnowThatTheTopicIsTieredSkipsNothing() throws IOException {
    uploadFourOfSix();
    tiered.log(1).deleteBefore(4);
    Optional<TierPointer> pointer = tiered.log(2).tier().pointer();
    ShardPartition stale =
        tiered.cluster.broker(2).shard().table().partition(tiered.id).orElseThrow();
    stale.updatePointer(Optional.empty());
    tiered.connect();
    assertEquals(List.of(0L, 0L), tiered.local(2));

    stale.updatePointer(pointer);
    tiered.cluster.advance(2_000);
    tiered.elect(2);
    assertRepetitionIsRecognised();
  }

  @Test
  void replicaBeginsAtTheStartWithoutTheBucketIfThatHasNothing() {
    tiered.isBucketDown = true;
    tiered.appendPlain(5);
    tiered.raiseStart(3);
    tiered.connect();
    assertEquals(List.of(3L, 5L), tiered.local(2));
  }

  @Test
  void leaderWithoutRecordsServesOnlyAfterItHasAdopted() throws IOException {
    uploadFourOfSix();
    tiered.isBucketDown = true;
    tiered.elect(2);
    tiered.cluster.advance(3_000);
    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, tiered.produce(OTHER, 0).error());

    tiered.isBucketDown = false;
    tiered.cluster.advance(1_000);
    assertRepetitionIsRecognised();
    assertEquals(4, tiered.produce(PRODUCER, 3).baseOffset());
    assertEquals(Optional.of(new OffsetAndEpoch(4, 0)), tiered.log(2).epochEnd(0));

    tiered.connect();
    assertEquals(List.of(4L, 5L), tiered.local(1));
    // The follower's segment still has the four batches before its start, all of one size.
    byte[] leaders = tiered.cluster.broker(2).bytes(tiered.id);
    byte[] followers = tiered.cluster.broker(1).bytes(tiered.id);
    assertArrayEquals(leaders, Arrays.copyOfRange(followers, 4 * leaders.length, followers.length));
  }

  @Test
  void leaderWithALongerLogOfAnotherEpochGivesItUp() throws IOException {
    tiered.elect(2);
    tiered.appendPlain(9);
    tiered.elect(1);
    uploadFourOfSix();
    tiered.elect(2);
    assertEquals(List.of(4L, 4L), tiered.local(2));
    assertRepetitionIsRecognised();
  }

  @Test
  void leaderWhoseOlderHistoryBeginsAfterTheBucketsEndGivesItUp() throws IOException {
    tiered.elect(2);
    tiered.appendPlain(9);
    tiered.log(2).deleteBefore(7); // As before the topic was tiered.
    tiered.elect(1);
    uploadFourOfSix();
    tiered.elect(2);
    assertEquals(List.of(4L, 4L), tiered.local(2));
    assertRepetitionIsRecognised();
  }

  @Test
  void leaderThatContinuesTheBucketDoesNotNeedIt() throws IOException {
    tiered.connect();
    uploadFourOfSix();
    tiered.isBucketDown = true;
    tiered.elect(2);
    assertEquals(List.of(0L, 6L), tiered.local(2));
    assertRepetitionIsRecognised();
  }

  /** Both are open at the bucket's end, 2; the first is aborted, the other committed. */
  private void uploadTwoOpenTransactions() throws IOException {
    tiered.produceInTransaction(PRODUCER, 0);
    tiered.produceInTransaction(OTHER, 0);
    tiered.produceInTransaction(PRODUCER, 1);
    tiered.end(OTHER, COMMIT);
    tiered.end(PRODUCER, ABORT);
    tiered.upload(2);
  }

  @Test
  void transactionThatBeganInTheBucketIsAbortedForReadersOfEachReplica() throws IOException {
    uploadTwoOpenTransactions();
    tiered.connect();
    var aborted = List.of(new AbortedTransaction(PRODUCER, 0));
    assertEquals(List.of(2L, 5L), tiered.local(2));
    assertEquals(aborted, tiered.read(1, 2).abortedTransactions());
    assertEquals(aborted, tiered.read(2, 2).abortedTransactions());

    tiered.cluster.cut(1, 2);
    tiered.cluster.broker(2).losePower(new Random(1));
    tiered.connect();
    assertEquals(aborted, tiered.read(2, 2).abortedTransactions());
  }

  @Test
  void leaderEndsTransactionsWithLostMarkersAsTheBucketSays() throws IOException {
    uploadTwoOpenTransactions();
    tiered.elect(2);
    assertEquals(4, tiered.log(2).lastStableOffset());
    assertEquals(
        List.of(new AbortedTransaction(PRODUCER, 0)), tiered.read(2, 2).abortedTransactions());
  }

  @Test
  void leaderThatKeepsItsLogEndsOnlyTransactionsFromBelowTheBucketsEnd() throws IOException {
    tiered.connect();
    tiered.produceInTransaction(PRODUCER, 0);
    tiered.produceInTransaction(OTHER, 0);
    tiered.cluster.cut(1, 2);
    tiered.elect(1);
    tiered.end(PRODUCER, ABORT);
    tiered.upload(1);
    tiered.elect(2);
    assertEquals(List.of(0L, 3L), tiered.local(2));
    assertEquals(1, tiered.log(2).lastStableOffset());
    assertEquals(
        List.of(new AbortedTransaction(PRODUCER, 0)), tiered.read(2, 0).abortedTransactions());
  }

  @Test
  void bucketCommitsATransactionThatAGiveUpHasFenced() throws IOException {
    tiered.connect();
    tiered.produceInTransaction(PRODUCER, 0);
    tiered.cluster.cut(1, 2);
    tiered.elect(1);
    tiered.end(PRODUCER, COMMIT);
    tiered.upload(1);
    tiered.log(2).producers().fenceTransactionsBefore(1);
    tiered.elect(2);
    assertEquals(2, tiered.log(2).lastStableOffset());
    assertEquals(List.of(), tiered.read(2, 0).abortedTransactions());
  }

  /** Broker 2 has uploaded past the transaction, because it has never seen its deleted record. */
  @Test
  void leaderDoesNotEndATransactionOfWhichTheBucketKnowsNothing() throws IOException {
    tiered.produceInTransaction(PRODUCER, 0);
    tiered.appendPlain(2);
    tiered.raiseStart(1);
    tiered.connect();
    tiered.elect(2);
    tiered.upload(3);
    tiered.elect(1);
    assertEquals(List.of(1L, 3L), tiered.local(1));
    assertEquals(3, tiered.produceInTransaction(PRODUCER, 1).baseOffset());
  }

  @Test
  void promotedMirrorKeepsATransactionWhoseRecordsAreOnlyInTheBucket() throws IOException {
    uploadTwoOpenTransactions();
    tiered.cluster.mirror(tiered.id, MirroredTopicImage.State.PROMOTED);
    tiered.cluster.connect(1, 2);
    tiered.cluster.cut(1, 2);
    tiered.cluster.settle();
    assertEquals(List.of(2L, 2L), tiered.local(2));
    tiered.cluster.broker(2).shard().tidy();
    tiered.elect(2);
    assertEquals(4, tiered.log(2).lastStableOffset());
  }

  @Test
  void mirroredLeaderLeavesOpenTransactionsToItsSource() throws IOException {
    uploadTwoOpenTransactions();
    tiered.cluster.mirror(tiered.id, MirroredTopicImage.State.COPYING);
    tiered.elect(2);
    assertEquals(List.of(2L, 2L), tiered.local(2));
    assertEquals(ErrorCode.NONE, tiered.read(2, 2).error());
  }

  @Test
  void adoptedProducersSurviveATruncationBelowTheNewestSnapshots() throws IOException {
    uploadFourOfSix();
    tiered.cluster.configure(TieredShards.TOPIC, Map.of("internal.segment.bytes", "100"));
    tiered.connect();
    tiered.cluster.cut(1, 2);
    tiered.elect(2);
    tiered.appendPlain(5);
    tiered.elect(1);
    tiered.connect();
    assertEquals(List.of(4L, 6L), tiered.local(2));
    tiered.elect(2);
    assertRepetitionIsRecognised();
  }

  @Test
  void producersOfALogThatIsTieredLateSurviveATruncationAndAPowerFailure() throws IOException {
    for (int seed = 0; seed < 10; seed++) {
      stop();
      tiered = new TieredShards();
      tiered.cluster.configure(
          TieredShards.TOPIC,
          Map.of("internal.segment.bytes", "100", "local.retention.bytes", "1"));
      for (int sequence = 0; sequence < 3; sequence++) {
        tiered.produce(PRODUCER, sequence);
      }
      tiered.appendPlain(3);
      tiered.connect();
      tiered.cluster.cut(1, 2);
      tiered.appendPlain(5);
      tiered.upload(4);
      var tier = tiered.log(1).tier(); // Only the bucket can tell that no transaction is open.
      tier.setNeedsConfirmations(true);
      tier.confirm(tier.pointer().orElseThrow(), 4, Long.MAX_VALUE);
      tiered.cluster.broker(1).shard().tidy();
      tiered.cluster.settle();
      assertEquals(List.of(4L, 11L), tiered.local(1));

      tiered.cluster.broker(1).losePower(new Random(seed));
      tiered.elect(2);
      if (seed % 2 == 0) {
        tiered.connect();
        assertEquals(List.of(4L, 6L), tiered.local(1));
      }
      tiered.elect(1);
      assertRepetitionIsRecognised();
    }
  }

  /** These brokers can't ask the bucket which transactions are open at its end. */
  @Test
  void logWithTransactionsThatIsTieredLateBeginsOnlyAtASnapshotWithoutABucket() throws IOException {
    stop();
    tiered = new TieredShards();
    tiered.cluster.configure(
        TieredShards.TOPIC, Map.of("internal.segment.bytes", "100", "local.retention.bytes", "1"));
    tiered.produceInTransaction(PRODUCER, 0);
    tiered.appendPlain(3);
    tiered.end(PRODUCER, ABORT);
    tiered.appendPlain(5);
    tiered.upload(4);
    assertEquals(List.of(0L, 10L), tiered.local(1));

    tiered.upload(9);
    tiered.cluster.broker(1).shard().tidy();
    assertEquals(List.of(9L, 10L), tiered.local(1));
  }

  @Test
  void transactionOfAnExpiredProducerHoldsItsRecordsWithoutABucket() throws IOException {
    stop();
    tiered = new TieredShards();
    tiered.cluster.configure(
        TieredShards.TOPIC, Map.of("internal.segment.bytes", "100", "local.retention.bytes", "1"));
    tiered.produceInTransaction(PRODUCER, 0);
    tiered.appendPlain(3);
    tiered.end(PRODUCER, ABORT);
    tiered.appendPlain(5);
    tiered.upload(4);

    tiered.log(1).producers().expire(Long.MAX_VALUE, 1);
    tiered.cluster.broker(1).shard().tidy();

    assertEquals(0, tiered.log(1).producers().size(), "producers");
    assertEquals(List.of(0L, 10L), tiered.local(1));
  }

  @Test
  void abortIsKnownAfterACrashAtAnyStepOfDeletingItsRecordsLocally() throws IOException {
    for (int step = 1; step <= 12; step++) {
      stop();
      tiered = new TieredShards();
      tiered.cluster.configure(
          TieredShards.TOPIC,
          Map.of("internal.segment.bytes", "100", "local.retention.bytes", "1"));
      tiered.appendPlain(3);
      tiered.produceInTransaction(PRODUCER, 0);
      tiered.appendPlain(1);
      tiered.end(PRODUCER, EndTxnMarker.Type.ABORT);
      var broker = tiered.cluster.broker(1);
      for (String name : broker.disk().list(tiered.log(1).folder())) {
        if (name.endsWith(LogFiles.PRODUCERS)) { // As after rolls that have failed.
          broker.disk().delete(LogFiles.in(tiered.log(1).folder(), name));
        }
      }
      tiered.upload(4);
      broker.disk().dieAfter(step);
      tiered.log(1).deleteBefore(4);
      broker.shard().tidy();
      tiered.cluster.settle();
      tiered.cluster.configure(TieredShards.TOPIC, Map.of("local.retention.bytes", "-1"));
      broker.kill();
      tiered.elect(1);

      if (tiered.log(1).logStartOffset() < 4) {
        assertEquals(1, tiered.log(1).reader().aborted(3, 4).size(), "step " + step);
      }
    }
  }

  @Test
  void powerFailureAtAnyStepLeadsToAdoptingAgain() throws IOException {
    int step = 0;
    boolean hasAdopted = false;
    while (!hasAdopted) {
      step++;
      for (int seed = 0; seed < 4; seed++) {
        stop();
        enable();
        tiered.elect(2);
        tiered.appendPlain(seed % 2 == 0 ? 2 : 9);
        tiered.cluster.broker(2).restart();
        tiered.elect(1);
        uploadFourOfSix();
        tiered.cluster.broker(2).disk().dieAfter(step);
        tiered.elect(2);
        hasAdopted =
            tiered.cluster.broker(2).shard().table().partition(tiered.id).orElseThrow().isOpen();
        tiered.cluster.broker(2).losePower(new Random(step * 10L + seed));
        tiered.elect(2);
        assertEquals(List.of(4L, 4L), tiered.local(2), "step " + step + ", seed " + seed);
        assertRepetitionIsRecognised();
      }
    }
    assertTrue(step > 10, "only " + step + " steps");
  }

  @Test
  void damagedOrMissingMetaIsNeverAdopted() throws IOException {
    uploadFourOfSix();
    String key = "cluster/topic/0/1-0-00000000.meta";
    byte[] meta = tiered.bucket.bytes(key).clone();
    meta[meta.length / 2] ^= 1;
    tiered.bucket.put(key, meta);
    tiered.elect(2);
    tiered.bucket.delete(key);
    tiered.cluster.advance(2_000);
    assertFalse(tiered.log(2).isOnDisk());
    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, tiered.produce(OTHER, 0).error());
  }
}
