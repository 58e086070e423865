package io.gofka.log.shard.tier;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.tls.LogLines;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendMirrored;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.DeleteRecordsBefore.Deleted;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.MeasureTiers;
import io.gofka.log.message.MoveMirroredStarts;
import io.gofka.log.message.MoveMirroredStarts.Moved;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.shard.UploadingShards;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uploads, their status, and the deletion of records. */
class UploadsTest extends UploadingShards {
  /** It follows its leader's local start, also before its image says that the topic is tiered. */
  @Test
  void followerOfATopicThatMayBeTieredLeavesEarlierOffsetsToTheLeader() {
    TopicIdPartition other = cluster.lead("other", 1, 0, 1, 2);
    cluster.connect(1, 2);
    cluster.append(other, 1, "a");
    cluster.append(other, 1, "b");
    cluster.advance(2_000);
    cluster.deleteBefore(other, 1);
    cluster.advance(2_000);

    var reads = List.of(new PartitionRead(other, 0, 100, -1, -1));
    var request =
        new ReadRecords(
            1,
            reads,
            0,
            100,
            0,
            IsolationLevel.READ_COMMITTED,
            Form.BUFFER,
            ReadRecords.Source.ANY_REPLICA);
    List<ErrorCode> errors = new ArrayList<>();
    shard(1).reads().read(request, all -> errors.add(all.get(0).error()));
    shard(2).reads().read(request, all -> errors.add(all.get(0).error()));
    assertEquals(List.of(ErrorCode.OFFSET_OUT_OF_RANGE, ErrorCode.NOT_LEADER_OR_FOLLOWER), errors);
  }

  @Test
  void piecesAreTheLogsBytesWithinTheirLimitAlsoWithoutIndexesInMemory() throws IOException {
    first.pieceBytes = 600;
    configure("internal.segment.bytes", "1400");
    append(id, 12);
    log().releaseIndexes(Long.MAX_VALUE);
    runFor(10);

    assertArrayEquals(cluster.broker(1).bytes(id), uploaded());
    assertEquals(
        List.of(2L, 4L, 5L, 7L, 9L, 10L, 12L),
        manifest().pieces().stream().map(Piece::endOffset).toList());
    long bytes = log().sizeBytes();
    assertEquals(
        new MeasureTiers.Partition(id, 0, 0, 12, bytes, bytes, 0, 0, 0, "", true, List.of()),
        status());
    assertEquals("604800000", manifest().topic().settings().get("retention.ms"));
    assertEquals(2, manifest().topic().replicationFactor());
  }

  /** Offsets 0 to 2 are in a piece each, and the first is only in the bucket. */
  private String uploadThree() {
    configure("internal.segment.bytes", "100", "local.retention.bytes", "0");
    for (int i = 0; i < 3; i++) {
      cluster.append(id, 1, "value");
      runFor(2);
    }
    return manifest().pieces().get(0).key().toString();
  }

  private ErrorCode fetch(long offset) {
    var reads = List.of(new PartitionRead(id, offset, 1, -1, -1));
    List<ReadResult> results = new ArrayList<>();
    var request = new ReadRecords(1, reads, 1, 1, 500, IsolationLevel.READ_UNCOMMITTED);
    shard(1).reads().read(request, results::addAll);
    cluster.advance(2_000);
    results.get(0).records().release();
    return results.get(0).error();
  }

  @Test
  void damagedObjectIsTheProblemUntilItIsReadButNoFailureOfUploads() {
    String key = uploadThree();
    byte[] bytes = bucket.bytes(key);
    bucket.put(key, new byte[bytes.length]);
    try (LogLines lines = new LogLines(ShardUploads.class)) {
      assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, fetch(0));
      assertEquals(ErrorCode.NONE, fetch(1));
      assertTrue(status().problem().contains(key), status().problem());
      assertEquals(0, lines.count("fails"));
    }
    bucket.put(key, bytes);
    assertEquals(ErrorCode.NONE, fetch(0));
    assertEquals("", status().problem());
  }

  @Test
  void failedReadComesBehindAFailedUploadAndEndsWhenTheStartPassesIt() {
    String key = uploadThree();
    bucket.delete(key);
    isBucketDown = true;
    cluster.append(id, 1, "value");
    runFor(2);
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, fetch(0));
    assertEquals(DOWN, status().problem());
    isBucketDown = false;
    runFor(10);
    assertTrue(status().problem().contains(key), status().problem());
    deleteBefore(1);
    runFor(2);
    assertEquals("", status().problem());
  }

  @Test
  void failedReadIsForgottenFiveMinutesAfterTheLastOne() {
    String key = uploadThree();
    bucket.put(key, new byte[bucket.bytes(key).length]);
    for (int i = 0; i < 2; i++) {
      assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, fetch(0));
      cluster.advance(290_000);
      assertTrue(status().problem().contains(key), status().problem());
    }
    cluster.advance(10_000);
    assertEquals("", status().problem());
  }

  @Test
  void failedSearchIsTheProblemUntilOneSucceeds() {
    String key = uploadThree();
    byte[] bytes = bucket.bytes(key);
    bucket.delete(key);
    var queries = List.of(new FindOffsets.Query(id, -1, 0));
    var search = new FindOffsets(queries, IsolationLevel.READ_UNCOMMITTED);
    shard(1).queries().findOffsets(search, found -> {});
    cluster.advance(2_000);
    assertTrue(status().problem().contains(key), status().problem());
    bucket.put(key, bytes);
    shard(1).queries().findOffsets(search, found -> {});
    cluster.advance(2_000);
    assertEquals("", status().problem());
  }

  @Test
  void newLeaderSaysThatItHasNotReadItsManifest() {
    append(id, 1);
    runFor(2);
    bucket.delete(pointer(id).manifest());
    isBucketDown = true;
    cluster.lead(id.topic(), 1, 1, 1);
    runFor(2);
    assertFalse(status().isManifestRead());
  }

  @Test
  void timesAfterThoseInTheBucketAreFoundWithoutIt() {
    configure("internal.segment.bytes", "100", "local.retention.bytes", "0");
    cluster.append(id, 1, Batches.plain(NOW - 9, "old"));
    runFor(2);
    cluster.append(id, 1, Batches.plain(NOW - 5, "new"));
    runFor(2);
    cluster.append(id, 1, Batches.plain(NOW - 1, "local"));
    cluster.settle();
    assertTrue(log().logStartOffset() > 0);
    bucket.keys().forEach(bucket::delete);

    List<FindOffsets.Found> found = new ArrayList<>();
    var queries =
        List.of(NOW - 4, FindOffsets.MAX_TIMESTAMP, NOW, NOW - 9).stream()
            .map(time -> new FindOffsets.Query(id, -1, time))
            .toList();
    shard(1)
        .queries()
        .findOffsets(new FindOffsets(queries, IsolationLevel.READ_UNCOMMITTED), found::addAll);
    cluster.settle();
    assertEquals(
        List.of("NONE 2", "NONE 2", "NONE -1", "KAFKA_STORAGE_ERROR -1"),
        found.stream().map(it -> it.error() + " " + it.offset()).toList());
  }

  @Test
  void idlePartitionIsUploadedWhenItsRecordsHaveWaited() {
    configure("gofka.remote.upload.ms", "10000");
    append(id, 1);
    runFor(9);
    assertEquals(0, pointer(id).endOffset());
    assertEquals(
        List.of(log().sizeBytes(), 8_000L),
        List.of(status().waitingBytes(), status().oldestWaitingMs()));
    runFor(2);
    assertEquals(1, pointer(id).endOffset());
  }

  private void copy(long logEndOffset, long offset, ByteBuf built) {
    ByteBuf heap = Unpooled.copiedBuffer(built);
    built.release();
    new RecordBatch(heap, 0).assign(offset, 0);
    var batches = new AppendMirrored.Batches(id, 0, logEndOffset, heap);
    shard(1)
        .mirrors()
        .append(
            new AppendMirrored(List.of(batches), 1_000),
            results -> assertEquals(ErrorCode.NONE, results.get(0).error()));
    cluster.settle();
  }

  @Test
  void openTransactionWaitsAlsoBehindAGapAndItsAbortIsInTheMeta() {
    cluster.mirror(id, State.COPYING);
    configure("internal.segment.bytes", "150");
    copy(0, 0, Batches.produced(8, 0, 0, NOW, "first"));
    copy(1, 10, Batches.transactional(7, 0, 0, NOW, "t"));
    runFor(5);
    assertEquals(1, pointer(id).endOffset());
    assertEquals("", status().problem());

    copy(11, 11, Batches.marker(EndTxnMarker.Type.ABORT, 7, 0, 1, NOW));
    copy(12, 12, Batches.plain(NOW, "x".repeat(50)));
    log().releaseIndexes(Long.MAX_VALUE);
    log().segments().get(1).closeIfIdle(Long.MAX_VALUE, false);
    runFor(5);
    assertEquals(13, pointer(id).endOffset());
    var meta = TierObjects.meta(bucket, manifest().pieces().get(1));
    assertEquals(
        List.of(10L), meta.aborted().stream().map(AbortedTransaction::firstOffset).toList());
    var last = TierObjects.meta(bucket, manifest().from(12).get(0));
    var key = manifest().pieces().get(0).metaKey();
    assertTrue(last.producerState(key, NOW, new ProducerMemory(10)).isKnown(8));
  }

  /** The segments are older than the tiering, so no snapshot has their open transactions. */
  @Test
  void abortStaysInTheMetasAfterATruncationHasMadeTheLogForgetTheTransaction() {
    cluster.tier(id, Optional.empty());
    configure("internal.segment.bytes", "100");
    write(Origin.CLIENT, Batches.transactional(7, 0, 0, NOW, "aborted"));
    write(Origin.CLIENT, Batches.transactional(8, 0, 0, NOW, "committed"));
    IntStream.range(0, 8).forEach(i -> write(Origin.CLIENT, Batches.plain(NOW, "between")));
    cluster.connect(1, 2);
    cluster.advance(2_000);
    cluster.cut(1, 2);
    elect(1);
    write(Origin.MARKER, Batches.marker(EndTxnMarker.Type.ABORT, 7, 0, 1, NOW));
    write(Origin.MARKER, Batches.marker(EndTxnMarker.Type.COMMIT, 8, 0, 1, NOW));
    IntStream.range(0, 5).forEach(i -> write(Origin.CLIENT, Batches.plain(NOW, "truncated")));
    configure("internal.segment.bytes", "100", "local.retention.bytes", "0");
    cluster.tier(id, "cluster/again", TierPointer.EMPTY);
    runWithRetention(4);
    log().deleteBefore(2); // Release 0.2.0 doesn't keep the records of such transactions.
    runFor(1);
    assertTrue(localStart(1) >= 2 && pointer(id).endOffset() < 10, status().toString());

    elect(2); // It lacks the markers, and writes them again.
    cluster.connect(1, 2);
    cluster.advance(2_000);
    assertEquals(12, log().logEndOffset());
    elect(1);
    runFor(20);

    assertEquals(12, pointer(id).endOffset());
    for (Piece piece : manifest().pieces()) {
      var meta = TierObjects.meta(bucket, piece);
      assertEquals(piece.endOffset() <= 10, meta.abortsLater(7), piece.toString());
      assertFalse(meta.abortsLater(8), piece.toString());
    }
  }

  @Test
  void recordsBehindAnOpenTransactionCountAsWaitingAndItIsNamedInTheEnd() {
    cluster.mirror(id, State.COPYING);
    copy(0, 0, Batches.transactional(7, 0, 0, NOW, "open"));
    copy(1, 1, Batches.plain(NOW, "behind"));
    runFor(5);
    assertEquals(
        List.of(log().sizeBytes(), 4_000L, ""),
        List.of(status().waitingBytes(), status().oldestWaitingMs(), status().problem()));
    cluster.broker(1).host().advance(600_000);
    assertEquals(603_000, status().overdueMs());
    assertTrue(status().problem().startsWith("Uploads wait until an open"), status().problem());
  }

  /** The checksum of a batch covers neither its base offset nor its leader epoch. */
  @ParameterizedTest
  @ValueSource(ints = {5, 7, 15})
  void damagedHeaderNeverReachesThePointer(int damagedByte) throws IOException {
    append(id, 1);
    try (DiskFile file = log().segments().get(0).file().retain()) {
      // A repair would correct a single bit.
      file.write(Unpooled.wrappedBuffer(new byte[] {7}), 0, 1, damagedByte);
    }
    runFor(3);
    assertEquals(TierPointer.EMPTY, pointer(id));
    assertTrue(status().problem().contains("is damaged"), status().problem());
  }

  @Test
  void damageInDeletedRecordsDoesNotStopUploads() throws IOException {
    isBucketDown = true;
    append(id, 2);
    try (DiskFile file = log().segments().get(0).file().retain()) {
      file.write(Unpooled.wrappedBuffer(new byte[] {7}), 0, 1, RecordBatch.HEADER_BYTES + 3);
    }
    deleteBefore(1);
    isBucketDown = false;
    runFor(15);
    assertEquals(2, pointer(id).endOffset());
  }

  @Test
  void failingBucketIsNamedAndKeepsTheSegmentsUntilItWorks() {
    configure("internal.segment.bytes", "300", "local.retention.bytes", "0");
    isBucketDown = true;
    append(id, 3);
    runFor(3);
    assertEquals(DOWN, status().problem());
    assertEquals(0, log().logStartOffset());

    isBucketDown = false;
    runFor(15);
    assertEquals(
        List.of("", 0L, 3L),
        List.of(status().problem(), status().startOffset(), status().localStartOffset()));
  }

  @Test
  void totalRetentionRaisesTheStartAndEmptiesTheManifest() {
    append(id, 3);
    runFor(3);
    configure("retention.ms", "1000");
    runFor(125);
    assertEquals(3, pointer(id).startOffset());
    assertEquals(List.of(), manifest().pieces());
  }

  @Test
  void partitionsTakeTurnsAndFewPiecesAreInProgress() {
    first.pieceBytes = 1;
    List<TopicIdPartition> all = IntStream.range(0, 9).mapToObj(i -> create("t" + i)).toList();
    all.forEach(each -> append(each, 5));
    cluster.advance(1_000);
    for (int i = 0; i < 2 * all.size(); i++) {
      assertEquals(ShardUploads.MAX_PIECES, first.transfers.size());
      first.transfers.remove().run();
      cluster.settle();
      commit();
    }
    all.forEach(each -> assertEquals(2, pointer(each).endOffset()));
  }

  @Test
  void uploadWaitsForTheBrokersRate() {
    Map<String, String> settings =
        Map.of(
            "remote.log.storage.system.enable", "true",
            "gofka.remote.bucket", "archive",
            "remote.log.manager.copy.max.bytes.per.second", "100000");
    cluster.broker(1).host().throttle(BrokerConfig.of(settings));
    configure("gofka.remote.upload.ms", "500");
    cluster.fill(id, 325_000, 25_000);
    runFor(7);
    assertEquals(0, pointer(id).endOffset());
    runFor(2);
    assertEquals(13, pointer(id).endOffset());
  }

  @Test
  void deposedLeaderPutsNoMoreAndItsSuccessorContinues() throws IOException {
    cluster.connect(1, 2);
    append(id, 3);
    cluster.advance(3_000);
    assertEquals(1, first.transfers.size());
    cluster.lead(id.topic(), 2, 1, 1, 2);
    runFor(4);
    assertArrayEquals(cluster.broker(2).bytes(id), uploaded());
    assertEquals(3, bucket.keys().size());
    assertEquals(List.of(), shard(1).tier().measure());
  }

  @Test
  void deleteRecordsAnswersAfterTheCommitWhileAnUploadHangs() {
    configure("internal.segment.bytes", "300");
    cluster.setFenced(2, true);
    append(id, 3);
    cluster.advance(1_000);
    assertEquals(1, first.transfers.size());
    assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE, deleteBefore(4).get(0).error());
    List<Deleted> answer = deleteBefore(2);
    cluster.advance(100);
    assertEquals(List.of(), answer);
    assertEquals(0, log().logStartOffset());

    commit();
    cluster.advance(100);
    assertEquals(List.of(new Deleted(id, ErrorCode.NONE, 2)), answer);
    assertEquals(2, log().logStartOffset());
    transfer();
    assertEquals("", status().problem()); // It has read the deleted segment.
    runFor(4);
    assertEquals(List.of(2L), manifest().pieces().stream().map(Piece::baseOffset).toList());
  }

  /** The pointer is forgotten when tiered storage is disabled. */
  @Test
  void deleteRecordsAnswersWhenAllLiveReplicasHaveDeletedThem() {
    configure("internal.segment.bytes", "300", "local.retention.bytes", "0");
    append(id, 3);
    runFor(5);
    assertEquals(3, log().logStartOffset());
    List<Deleted> answer = deleteBefore(2);
    runFor(1);
    cluster.advance(100);
    assertEquals(List.of(), answer);

    cluster.connect(1, 2);
    cluster.advance(1_000);
    assertEquals(List.of(new Deleted(id, ErrorCode.NONE, 2)), answer);
  }

  @Test
  void deleteRecordsTimesOutWithoutControllersAndFailsWithTheRole() {
    append(id, 3);
    List<Deleted> early = deleteBefore(1);
    cluster.advance(6_000);
    List<Deleted> late = deleteBefore(2);
    cluster.lead(id.topic(), 2, 1, 2);
    runFor(1);
    assertEquals(ErrorCode.REQUEST_TIMED_OUT, early.get(0).error());
    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, late.get(0).error());
    assertEquals(0, pointer(id).startOffset());
  }

  @Test
  void mirrorWritesItsFillerOnlyAfterTheOpenTransactionIsDeleted() {
    cluster.mirror(id, State.COPYING);
    copy(0, 0, Batches.plain(NOW, "first"));
    copy(1, 1, Batches.transactional(7, 0, 0, NOW, "open"));
    runFor(3);
    List<Moved> answer = new ArrayList<>();
    var start = new MoveMirroredStarts.Start(id, 0, 2, 100);
    shard(1).mirrors().moveStarts(new MoveMirroredStarts(List.of(start), 9_000), answer::addAll);
    cluster.advance(1_000);
    assertEquals(List.of(2L, 2L), List.of(log().logEndOffset(), log().flushedOffset()));

    runFor(4);
    assertEquals(List.of(new Moved(id, ErrorCode.NONE)), answer);
    assertEquals(100, pointer(id).startOffset());
    copy(100, 100, Batches.plain(NOW, "next"));
    runFor(3);
    assertEquals(List.of(100L), manifest().pieces().stream().map(Piece::baseOffset).toList());
  }
}
