package io.gofka.log.shard.damage;

import static io.gofka.log.shard.damage.RottingShards.IN_RECORDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.OffsetRange;
import io.gofka.log.Batches;
import io.gofka.log.KeyValues;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.GiveUpRecords;
import io.gofka.log.message.ScrubLogs;
import io.gofka.log.partition.DamagedRangesException;
import io.gofka.log.partition.TruncationCheck;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.TieredShards;
import io.gofka.metadata.image.TierPointer;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.support.Seeds;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Segments have 12 batches here, and an index entry for every fourth batch. */
class GiveUpTest {
  private static final Seeds SEEDS = Seeds.of(5, 40, 8);
  private static final int RECORDS = 40;
  private static final int MAX_PRODUCERS = 5;
  private static final List<OffsetRange> OFFSET_17 = List.of(new OffsetRange(17, 18));

  private RottingShards shards;

  /** Offset 17 is damaged on all replicas. */
  private void start(int brokers) throws IOException {
    shards = new RottingShards(brokers, Map.of());
    shards.append(RECORDS);
    shards.age();
    for (int broker = 1; broker <= brokers; broker++) {
      shards.flip(broker, 17, IN_RECORDS);
    }
  }

  @AfterEach
  void stop() {
    if (shards != null) {
      shards.cluster.stop();
    }
  }

  private List<OffsetRange> scrubAndGiveUp() {
    shards.scrub(1);
    List<OffsetRange> lost = shards.giveUp(List.of()).ranges();
    assertEquals(Optional.empty(), shards.giveUp(lost).refusal());
    shards.cluster.advance(5_000);
    return lost;
  }

  private List<Long> missing(int broker) throws IOException {
    Set<Long> missing = new TreeSet<>(LongStream.range(0, RECORDS).boxed().toList());
    shards.batches(broker).stream()
        .filter(batch -> batch.recordsCount() > 0)
        .forEach(batch -> missing.remove(batch.baseOffset()));
    return List.copyOf(missing);
  }

  @Test
  void onlyOffsetsThatNoReplicaHasAreGivenUp() throws IOException {
    start(3);
    shards.ruinHeader(1, 16); // Costs the leader offsets 16 to 19.
    shards.flip(1, 22, IN_RECORDS);

    assertEquals(OFFSET_17, scrubAndGiveUp());

    shards.assertRepaired();
    shards.cluster.assertEqualLogs(shards.id);
    assertEquals(List.of(17L), missing(1));
    assertEquals(RECORDS, shards.consume(0).nextOffset());
  }

  @Test
  void consumerReachesTheEndOfALogWhoseLastRecordsAreGivenUp() throws IOException {
    start(1);
    shards.makeUnreadable(1, 39);

    scrubAndGiveUp();
    shards.broker(1).restart();

    assertEquals(List.of(17L, 36L, 37L, 38L, 39L), missing(1));
    assertEquals(RECORDS, shards.consume(0).nextOffset());
    String kept = shards.broker(1).disk().files(LogFiles.name(17, LogFiles.LOST)).get(0);
    assertTrue(
        new String(shards.broker(1).disk().content(kept), StandardCharsets.UTF_8).contains("v117"));
  }

  @Test
  void noReplicaCountsTheGapAsARepair() throws IOException {
    start(3);
    shards.scrub(2);
    shards.scrub(3);

    scrubAndGiveUp();

    shards.assertRepaired();
    for (int broker = 1; broker <= 3; broker++) {
      var counts = shards.report(broker).counts();
      assertEquals(List.of(0L, 1L), List.of(counts.repairedRanges(), counts.givenUpRanges()));
    }
  }

  @Test
  void namingChangesNothing() throws IOException {
    start(1);
    shards.scrub(1);

    assertEquals(OFFSET_17, shards.giveUp(List.of()).ranges());
    shards.cluster.advance(5_000);

    assertEquals(List.of("17-18"), shards.damage(1));
  }

  @Test
  void silentReplicaMayHaveAGoodCopy() throws IOException {
    start(3);
    shards.isolate(3);
    shards.scrub(1);

    String refusal = shards.giveUp(OFFSET_17).refusal().orElseThrow();
    shards.cluster.advance(5_000);

    assertTrue(refusal.contains("no usable answer came from broker 3"), refusal);
    assertEquals(List.of("17-18"), shards.damage(1));
  }

  @Test
  void nothingIsGivenUpIfMoreIsLostThanWasConfirmed() throws IOException {
    start(1);
    shards.scrub(1);
    shards.cluster.advance(5_000);
    shards.flip(1, 30, IN_RECORDS);

    shards.giveUp(OFFSET_17);
    shards.cluster.advance(5_000);

    assertEquals(List.of("17-18", "30-31"), shards.damage(1));
    String problem = shards.report(1).damage().get(0).problem().orElseThrow();
    assertTrue(problem.contains("More offsets are lost than were confirmed"), problem);
    assertTrue(shards.giveUp(OFFSET_17).refusal().isPresent());
  }

  @Test
  void copyThatAppearsAfterTheConfirmationIsUsed() throws IOException {
    start(3);
    shards.scrub(1);
    shards.giveUp(OFFSET_17);

    shards.broker(3).disk().removeRot();
    shards.cluster.advance(5_000);

    shards.assertRepaired();
    assertEquals(List.of(), missing(1));
  }

  /** The restored marker would take offset 1, which is in the same segment as offset 5 only. */
  @ParameterizedTest
  @ValueSource(ints = {5, 20})
  void nothingIsGivenUpIfThePlaceOfARestoredMarkerComesBack(int markerOffset) throws IOException {
    shards = new RottingShards(1, Map.of());
    shards.putInTransaction(7, "key");
    shards.append(markerOffset - 1);
    shards.end(7, EndTxnMarker.Type.COMMIT);
    shards.flip(1, 1, IN_RECORDS);
    shards.flip(1, markerOffset, IN_RECORDS);
    shards.scrub(1);
    shards.giveUp(shards.giveUp(List.of()).ranges());

    shards.broker(1).disk().removeRot();
    shards.flip(1, markerOffset, IN_RECORDS);
    shards.cluster.advance(5_000);

    assertEquals(List.of(new OffsetRange(markerOffset, markerOffset + 1)), scrubAndGiveUp());
    shards.assertRepaired();
    assertTrue(shards.batches(1).get(markerOffset).isControl());
  }

  /** The older snapshot lies between the lost offsets, and has the transaction as open. */
  @Test
  void recoveryFromAnOlderSnapshotFindsTheCommitMarker() throws IOException {
    shards = new RottingShards(1, Map.of());
    shards.putInTransaction(7, "key");
    shards.append(19);
    long marker = shards.end(7, EndTxnMarker.Type.COMMIT);
    shards.flip(1, 1, IN_RECORDS);
    shards.flip(1, marker, IN_RECORDS);
    scrubAndGiveUp();

    recoverFromTheOlderSnapshot();

    assertEquals(0, shards.log(1).producers().openTransactions(), "open transactions");
  }

  @Test
  void recoveryFromAnOlderSnapshotFindsCommitMarkersThatHaveExchangedTheirOffsets()
      throws IOException {
    giveUpTheMarkersOfTwoProducers();

    recoverFromTheOlderSnapshot();

    assertEquals(0, shards.log(1).producers().openTransactions(), "open transactions");
  }

  /** No marker is restored for such a transaction. */
  @Test
  void recoveryFromAnOlderSnapshotForgetsATransactionThatIsWhollyGivenUp() throws IOException {
    shards = new RottingShards(1, Map.of());
    long first = shards.putInTransaction(7, "key");
    shards.append(19);
    long marker = shards.end(7, EndTxnMarker.Type.COMMIT);
    shards.flip(1, first, IN_RECORDS);
    shards.flip(1, marker, IN_RECORDS);
    scrubAndGiveUp();

    recoverFromTheOlderSnapshot();

    assertEquals(0, shards.log(1).producers().openTransactions(), "open transactions");
  }

  @Test
  void recoveryFromAnOlderSnapshotKeepsATransactionThatIsStillOpen() throws IOException {
    shards = new RottingShards(1, Map.of());
    shards.putInTransaction(7, "open");
    shards.append(20);
    shards.flip(1, 17, IN_RECORDS);
    scrubAndGiveUp();

    recoverFromTheOlderSnapshot();

    assertEquals(1, shards.log(1).producers().openTransactions(), "open transactions");
  }

  /** Damage can be repaired only while the log is open. */
  @Test
  void truncationToAnOlderSnapshotWaitsForTheRepairOfItsTransactions() throws IOException {
    giveUpTheMarkersOfTwoProducers();
    shards.ruinHeader(1, 5);

    assertThrows(DamagedRangesException.class, new TruncationCheck(shards.log(1), 15)::run);
  }

  /** Producer 7 gets its marker at offset 2 instead of 20, before the older snapshot. */
  private void giveUpTheMarkersOfTwoProducers() throws IOException {
    shards = new RottingShards(1, Map.of());
    shards.putInTransaction(7, "long");
    shards.putInTransaction(8, "short");
    long first = shards.end(8, EndTxnMarker.Type.COMMIT);
    shards.append(17);
    long second = shards.end(7, EndTxnMarker.Type.COMMIT);
    shards.flip(1, first, IN_RECORDS);
    shards.flip(1, second, IN_RECORDS);
    scrubAndGiveUp();
  }

  /** That snapshot is where the second segment begins. */
  private void recoverFromTheOlderSnapshot() throws IOException {
    assertEquals(List.of(), shards.damage(1));
    var broker = shards.broker(1);
    broker.disk().delete(LogFiles.producers(shards.log(1).folder(), shards.log(1).logEndOffset()));
    assertEquals(1, broker.disk().files(LogFiles.PRODUCERS).size(), "remaining snapshots");
    broker.kill();
  }

  @Test
  void restoredMarkerStillFencesItsProducer() throws IOException {
    shards = new RottingShards(1, Map.of());
    shards.putInTransaction(7, "key");
    shards.append(
        Batches.marker(EndTxnMarker.Type.ABORT, 7, 4, 0, ManualShardHost.NOW),
        AppendRecords.Origin.MARKER);
    shards.ruinHeader(1, 0);

    scrubAndGiveUp();

    assertEquals(4, shards.batches(1).get(0).producerEpoch());
  }

  @Test
  void replicaThatHasCopiedAGapIsRepairedAsUsual() throws IOException {
    shards = new RottingShards(2, Map.of("min.insync.replicas", "1"));
    shards.isolate(2);
    shards.cluster.lead("t", 1, 2, 1);
    shards.append(RECORDS);
    shards.age();
    shards.flip(1, 17, IN_RECORDS);
    shards.connect();
    scrubAndGiveUp();
    shards.cluster.advance(5_000); // The follower copies the log again.

    shards.makeUnreadable(2, 5);
    shards.scrub(2);
    shards.cluster.advance(2_000);

    shards.assertRepaired();
  }

  @Test
  void powerFailureAtAnyStepLosesNoOtherRecord() throws IOException {
    boolean hasDied = true;
    for (int change = 1; hasDied; change++) {
      stop();
      start(1);
      shards.broker(1).restart(); // Syncs all records.
      shards.scrub(1);
      shards.giveUp(OFFSET_17);
      shards.broker(1).disk().dieAfter(change);
      shards.cluster.advance(200);
      hasDied = shards.broker(1).disk().hasDied();
      shards.broker(1).losePower(new Random(change));

      scrubAndGiveUp();

      shards.assertRepaired();
      assertEquals(List.of(17L), missing(1), "change " + change);
    }
  }

  @Test
  void transactionWhoseRecordsAreAllInTheBucketGetsItsMarker() throws IOException {
    var tiered = new TieredShards();
    tiered.cluster.configure(
        TieredShards.TOPIC, Map.of("remote.storage.enable", "true", "local.retention.bytes", "1"));
    tiered.raiseStart(0);
    tiered.produceInTransaction(7, 0);
    tiered.log(1).rollEarly(ManualShardHost.NOW);
    tiered.end(7, EndTxnMarker.Type.COMMIT);
    tiered.upload(1);
    tiered.cluster.advance(20_000);
    assertEquals(List.of(1L, 2L), tiered.local(1));
    var broker = tiered.cluster.broker(1);
    broker.disk().flip(tiered.log(1).segments().get(0).path(), IN_RECORDS, 0);
    broker.shard().damage().scrub(new ScrubLogs(Optional.empty()));
    tiered.connect();

    broker
        .shard()
        .damage()
        .giveUp(new GiveUpRecords(tiered.id, List.of(new OffsetRange(1, 2))), lost -> {});
    tiered.cluster.advance(5_000);

    var restored = new RecordBatch(Unpooled.wrappedBuffer(broker.bytes(tiered.id)), 0);
    assertEquals(
        Optional.of(new EndTxnMarker(EndTxnMarker.Type.COMMIT, -1)), EndTxnMarker.in(restored));
    tiered.cluster.stop();
  }

  /** Broker 2 copies only the restored marker, and can't ask the bucket for open transactions. */
  @Test
  void restoredMarkerHoldsTheRecordsOfItsTransactionOnABrokerWithoutABucket() throws IOException {
    var tiered = new TieredShards();
    tiered.cluster.configure(
        TieredShards.TOPIC, Map.of("internal.segment.bytes", "100", "local.retention.bytes", "1"));
    tiered.produceInTransaction(7, 0);
    tiered.appendPlain(3);
    tiered.end(7, EndTxnMarker.Type.COMMIT);
    tiered.appendPlain(5);
    tiered.cluster.advance(20_000);
    var leader = tiered.cluster.broker(1);
    leader.disk().flip(tiered.log(1).reader().segmentFor(4).path(), IN_RECORDS, 0);
    leader.shard().damage().scrub(new ScrubLogs(Optional.empty()));
    tiered.connect();
    leader
        .shard()
        .damage()
        .giveUp(new GiveUpRecords(tiered.id, List.of(new OffsetRange(4, 5))), lost -> {});
    tiered.cluster.advance(10_000);
    assertEquals(List.of(0L, 10L), tiered.local(2));

    tiered.upload(4);
    tiered.cluster.broker(2).shard().tidy();
    assertEquals(List.of(0L, 10L), tiered.local(2));

    tiered.upload(9);
    tiered.cluster.broker(2).shard().tidy();
    assertEquals(List.of(9L, 10L), tiered.local(2));
    tiered.cluster.stop();
  }

  /** The log has no other snapshot, and the restored marker is only in the bucket. */
  @Test
  void tieredLogThatBeginsBetweenLostOffsetsRecoversItsProducerWithoutTheTransaction()
      throws IOException {
    var tiered = new TieredShards();
    tiered.cluster.configure(
        TieredShards.TOPIC, Map.of("remote.storage.enable", "true", "local.retention.bytes", "1"));
    tiered.raiseStart(0);
    tiered.produceInTransaction(7, 0);
    tiered.log(1).rollEarly(ManualShardHost.NOW);
    tiered.appendPlain(1);
    tiered.log(1).rollEarly(ManualShardHost.NOW);
    tiered.end(7, EndTxnMarker.Type.COMMIT);
    tiered.cluster.advance(20_000);
    var broker = tiered.cluster.broker(1);
    broker.disk().flip(tiered.log(1).segments().get(1).path(), IN_RECORDS, 0);
    broker.disk().flip(tiered.log(1).segments().get(2).path(), IN_RECORDS, 0);
    broker.shard().damage().scrub(new ScrubLogs(Optional.empty()));
    tiered.connect();
    broker
        .shard()
        .damage()
        .giveUp(new GiveUpRecords(tiered.id, List.of(new OffsetRange(1, 3))), lost -> {});
    tiered.cluster.advance(5_000);
    tiered.cluster.cut(1, 2);
    TierPointer uploaded = tiered.put(2);
    tiered.log(1).tier().setNeedsConfirmations(true);
    tiered.commit(uploaded);
    tiered.log(1).tier().confirm(uploaded, 2, Long.MAX_VALUE);
    tiered.log(1).enforceRetention(ManualShardHost.NOW);
    tiered.cluster.advance(20_000);
    assertEquals(List.of(2L, 3L), tiered.local(1));

    broker.disk().delete(LogFiles.producers(tiered.log(1).folder(), 3));
    broker.kill();

    assertEquals(-1, tiered.log(1).producers().describe(7).orElseThrow().transactionFirstOffset());
    tiered.cluster.stop();
  }

  /** Broker 3 is new, so it learns the outcomes only from the markers. */
  @Test
  void everyRemainingRecordKeepsTheOutcomeOfItsTransaction() throws IOException {
    for (long seed : SEEDS) {
      stop();
      var random = new SplittableRandom(seed);
      shards = new RottingShards(3, Map.of());
      shards.isolate(3);
      shards.cluster.lead("t", 1, 2, 1, 2);
      shards.cluster.advance(2_000);
      writeTransactions(random);
      KeyValues expected = KeyValues.of(shards.batches(1));
      shards.age();
      Set<Long> lostForSure = damageTwoReplicas(random);
      shards.connect();

      List<OffsetRange> lost = scrubAndGiveUp();

      Predicate<Long> isLost = offset -> lost.stream().anyMatch(range -> range.contains(offset));
      assertTrue(lostForSure.stream().allMatch(isLost));
      expected.values().keySet().removeIf(key -> isLost.test(Long.valueOf(key)));
      expected.undecided().removeIf(isLost);
      assertEquals(expected, KeyValues.of(shards.batches(1)));
      // The repair of a segment with gaps waits for open transactions.
      LongStream.range(0, MAX_PRODUCERS)
          .forEach(producerId -> shards.end(producerId, EndTxnMarker.Type.ABORT));
      expected.undecided().clear();
      shards.scrub(2);
      shards.cluster.advance(5_000);
      shards.assertRepaired();
      for (int broker = 1; broker <= 3; broker++) {
        assertEquals(expected, KeyValues.of(shards.batches(broker)), "broker " + broker);
        assertAbortsHaveTheirMarkers(broker);
      }
    }
  }

  /** Each record's key is its offset. Some transactions are empty, and some stay open. */
  private void writeTransactions(SplittableRandom random) {
    int producers = 1 + random.nextInt(MAX_PRODUCERS);
    for (int offset = 0; offset < RECORDS; offset++) {
      int producerId = random.nextInt(producers);
      if (random.nextInt(5) < 3) {
        shards.putInTransaction(producerId, String.valueOf(offset));
      } else {
        shards.end(
            producerId, random.nextBoolean() ? EndTxnMarker.Type.COMMIT : EndTxnMarker.Type.ABORT);
      }
    }
  }

  /** Returns the offsets that are damaged on both. */
  private Set<Long> damageTwoReplicas(SplittableRandom random) {
    Set<Long> onBoth = new TreeSet<>();
    for (long offset : random.longs(random.nextInt(1, 12), 0, RECORDS).distinct().toArray()) {
      int spared = random.nextInt(6);
      for (int broker : List.of(1, 2)) {
        if (broker != spared && random.nextInt(3) == 0) {
          shards.ruinHeader(broker, offset);
        } else if (broker != spared) {
          shards.flip(broker, offset, IN_RECORDS);
        }
      }
      if (spared != 1 && spared != 2) {
        onBoth.add(offset);
      }
    }
    return onBoth;
  }

  /** A consumer skips a producer's records from a listed transaction's start to an abort marker. */
  private void assertAbortsHaveTheirMarkers(int broker) throws IOException {
    List<RecordBatch> batches = shards.batches(broker);
    for (AbortedTransaction aborted : shards.log(broker).reader().aborted(0, RECORDS)) {
      RecordBatch marker =
          batches.stream()
              .filter(batch -> batch.isControl() && batch.producerId() == aborted.producerId())
              .filter(batch -> batch.baseOffset() >= aborted.firstOffset())
              .findFirst()
              .orElseThrow();
      assertEquals(aborted.lastOffset(), marker.baseOffset());
      assertEquals(EndTxnMarker.Type.ABORT, EndTxnMarker.in(marker).orElseThrow().type());
    }
  }
}
