package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.tls.LogLines;
import io.gofka.log.Batches;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.replication.ShardAdoptions;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A replica may lose a marker that is not in the bucket yet. It must then still know the
 * transaction, also if the bucket has all its records.
 */
class SpanningTransactionsTest extends UploadingShards {
  private static final long PRODUCER = 7;
  private static final long FIRST_OFFSET = 2;
  private static final long MARKER_OFFSET = 10;

  @BeforeEach
  void abortBeforeTheTopicIsTiered() {
    abortBeforeTiering(() -> writePlain(1));
  }

  /** Each batch has a segment, and only the last segments have snapshots. */
  private void abortBeforeTiering(Runnable writeBeforeMarker) {
    cluster.tier(id, Optional.empty());
    configure("internal.segment.bytes", "100");
    writePlain(FIRST_OFFSET);
    write(Origin.CLIENT, Batches.transactional(PRODUCER, 0, 0, NOW, "aborted"));
    writePlain(MARKER_OFFSET - FIRST_OFFSET - 2);
    writeBeforeMarker.run();
    write(Origin.MARKER, Batches.marker(EndTxnMarker.Type.ABORT, PRODUCER, 0, 1, NOW));
    writePlain(5);
    configure("internal.segment.bytes", "100", "local.retention.bytes", "0");
    cluster.tier(id, "cluster/again-" + id.topic(), TierPointer.EMPTY);
  }

  @Test
  void replicaThatWasTieredLateWritesTheLostMarkerAsTheLeader() {
    uploadUpTo(8);
    assertLostMarkerIsWrittenBy(1);
  }

  @Test
  void replicaThatHasAdoptedWritesTheLostMarkerThoughItsRollsLeftNoSnapshots() throws IOException {
    uploadUpTo(4);
    cluster.connect(1, 2);
    cluster.advance(2_000);
    cluster.cut(1, 2);
    assertEquals(4, localStart(2));
    var broker = cluster.broker(2);
    for (long offset = 5; offset <= MARKER_OFFSET; offset++) {
      broker.disk().delete(LogFiles.producers(broker.log(id).folder(), offset));
    }
    broker.restart();
    cluster.connect(1, 2);
    cluster.advance(2_000);
    cluster.cut(1, 2);
    elect(1);
    uploadUpTo(8);
    assertLostMarkerIsWrittenBy(2);
  }

  /** The crash leaves a snapshot without transactions, but the log then ends before the bucket. */
  @Test
  void replicaThatCrashedInAFullTruncationWritesTheLostMarkerAsTheLeader() throws IOException {
    followWithStartInsideASegment(6);
    crashInFullTruncationAfterTheLastSegment();
    assertEquals(6, localStart(2));
    assertEquals(6, cluster.broker(2).log(id).logEndOffset());

    elect(2);
    assertEquals(
        List.of(new AbortedTransaction(PRODUCER, FIRST_OFFSET, 8, 9)),
        leaderLog().reader().aborted(localStart(2), leaderLog().logEndOffset()));
  }

  @Test
  void replicaThatCrashedInAFullTruncationAtTheBucketsEndWritesTheLostMarker() throws IOException {
    followWithStartInsideASegment(8);
    crashInFullTruncationAfterTheLastSegment();
    assertEquals(8, localStart(2));

    electUncleanly(2);
    assertEndsWithAbortAt(8);
  }

  @Test
  void replicaThatAnEarlierReleaseHasTrimmedWritesTheLostMarker() throws IOException {
    trimAsAnEarlierRelease();
    truncateAsFollower(1);

    electUncleanly(1);
    assertEndsWithAbortAt(MARKER_OFFSET);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 0"})
  void lostMarkerDoesNotEndTheProducersNextTransaction(int epoch, int sequence) {
    trimAsAnEarlierRelease();
    truncateAsFollower(1);
    elect(1);
    for (int attempt = 0; attempt < 2; attempt++) { // An unknown producer may be refused once.
      write(Origin.CLIENT, Batches.transactional(PRODUCER, epoch, sequence, NOW, "next"));
    }
    assertEquals(MARKER_OFFSET + 1, log().logEndOffset());

    electUncleanly(1);
    assertTrue(isLeading(1));
    assertEquals(MARKER_OFFSET + 1, log().logEndOffset());
  }

  @Test
  void trimmedReplicaWithItsMarkerLeadsOnAFullDisk() {
    trimAsAnEarlierRelease();
    long endOffset = log().logEndOffset();
    cluster.broker(1).disk().beforeWrite(SpanningTransactionsTest::refuseWrite);

    electUncleanly(1);
    assertTrue(isLeading(1));
    assertEquals(endOffset, log().logEndOffset());
    cluster.broker(1).disk().beforeWrite(() -> {});
  }

  @Test
  void trimmedReplicaWaitsWhileTheBucketFails() throws IOException {
    trimAsAnEarlierRelease();
    truncateAsFollower(1);
    areReadsDown = true;

    electUncleanly(1);
    runFor(60);
    assertFalse(isLeading(1));

    areReadsDown = false;
    runFor(2);
    assertEndsWithAbortAt(MARKER_OFFSET);
  }

  @Test
  void replicaWithAllRecordsOfTheBucketLeadsWhileTheBucketFails() {
    trimAsAnEarlierRelease();
    configure("internal.segment.bytes", "100");
    cluster.tier(id, Optional.of(pointer(id).withStartAtLeast(8)));
    uploadUpTo(9);
    assertFalse(log().tier().beginsWithCompleteSnapshot());
    areReadsDown = true;

    electUncleanly(1);
    assertTrue(isLeading(1));
  }

  @Test
  void markerBeforeTheLogsStartDoesNotEndTheProducersNextTransaction() {
    uploadUpTo(8);
    write(Origin.CLIENT, Batches.transactional(PRODUCER, 0, 1, NOW, "next"));
    log().deleteBefore(MARKER_OFFSET + 2);
    runDiskTasks(1);
    long endOffset = log().logEndOffset();

    electUncleanly(1);
    assertTrue(isLeading(1));
    assertEquals(endOffset, log().logEndOffset());
  }

  /** Only a serving leader uploads the meta again. */
  @Test
  void trimmedReplicaLeadsWithAWarningIfTheLastMetaIsLost() {
    trimAsAnEarlierRelease();
    elect(2);
    bucket.delete(manifest().from(7).get(0).metaKey().toString());

    try (var lines = new LogLines(ShardAdoptions.class)) {
      electUncleanly(1);
      transfer();
      assertTrue(isLeading(1));
      assertEquals(1, lines.count("could not check whether it has lost the marker"));
    }
  }

  @Test
  void markerThatTheDiskRefusesIsWrittenAfterARestart() throws IOException {
    trimAsAnEarlierRelease();
    truncateAsFollower(1);
    var broker = cluster.broker(1);
    broker.disk().beforeWrite(SpanningTransactionsTest::refuseWrite);
    electUncleanly(1);
    assertEquals(MARKER_OFFSET, log().logEndOffset());

    broker.disk().beforeWrite(() -> {});
    broker.restart();
    cluster.advance(2_000);
    assertEndsWithAbortAt(MARKER_OFFSET);
  }

  @Test
  void markerOfATransactionThatContinuesAfterTheBucketsEndIsWritten() throws IOException {
    id = create("orders");
    abortBeforeTiering(
        () -> write(Origin.CLIENT, Batches.transactional(PRODUCER, 0, 1, NOW, "also aborted")));
    trimAsAnEarlierRelease();
    truncateAsFollower(1);

    electUncleanly(1);
    assertEndsWithAbortAt(MARKER_OFFSET);
  }

  @Test
  void trimmedReplicaThatCannotSearchItsLogWritesTheMarker() throws IOException {
    trimAsAnEarlierRelease();
    truncateAsFollower(1);
    Segment first = log().segments().get(0);
    cluster.broker(1).disk().write(first.path(), new byte[first.sizeBytes()]);

    electUncleanly(1);
    assertEndsWithAbortAt(MARKER_OFFSET);
  }

  @Test
  void trimmedReplicaDoesNotBeginAtASnapshotThatLacksTheTransaction() throws IOException {
    trimAsAnEarlierRelease();
    restartWithEmptySnapshotAt(9);
    uploadUpTo(9);
    truncateAsFollower(1);

    electUncleanly(1);
    assertEndsWithAbortAt(MARKER_OFFSET);
  }

  @Test
  void trimmedReplicaRemovesSegmentsAgainWhenTheMarkerIsUploaded() throws IOException {
    trimAsAnEarlierRelease();
    restartWithEmptySnapshotAt(9);
    runWithRetention(20);
    assertEquals(log().logEndOffset(), localStart(1));
  }

  @Test
  void replicaThatHasAdoptedRemovesSegmentsUpToItsSnapshots() {
    uploadUpTo(4);
    cluster.connect(1, 2);
    cluster.advance(2_000);
    uploadUpTo(8);
    assertEquals(8, localStart(2));
  }

  @Test
  void recordsOfATransactionAlsoStayIfTheLastMetaIsLost() {
    configure("internal.segment.bytes", "100");
    uploadUpTo(8);
    bucket.delete(manifest().from(7).get(0).metaKey().toString());
    configure("internal.segment.bytes", "100", "local.retention.bytes", "0");
    uploadUpTo(8);
    assertEquals(FIRST_OFFSET, localStart(1));
  }

  @Test
  void recordsOfATransactionStayUntilItsMarkerIsUploaded() {
    uploadUpTo(MARKER_OFFSET);
    assertEquals(FIRST_OFFSET, localStart(1));
    runWithRetention(20);
    assertEquals(log().logEndOffset(), localStart(1));
  }

  @Test
  void fullDiskRemovesTheSegmentsOfATransactionThatWereWrittenWhileTiered() {
    configure("internal.segment.bytes", "100");
    write(Origin.CLIENT, Batches.transactional(8, 0, 0, NOW, "long"));
    writePlain(3);
    long stableOffset = log().logEndOffset();
    write(Origin.CLIENT, Batches.transactional(9, 0, 0, NOW, "open"));
    write(Origin.MARKER, Batches.marker(EndTxnMarker.Type.COMMIT, 8, 0, 1, NOW));
    uploadUpTo(stableOffset);

    try (var lines = new LogLines(ShardTidying.class)) {
      fillDiskFor(60);
      assertEquals(stableOffset, localStart(1));
      assertEquals(0, lines.count("stay on this full disk"));
    }
  }

  @Test
  void holdOnAFullDiskIsLoggedOnce() {
    uploadUpTo(8);
    try (var lines = new LogLines(ShardTidying.class)) {
      fillDiskFor(60);
      assertEquals(FIRST_OFFSET, localStart(1));
      assertEquals(1, lines.count("from offset 2 on stay on this full disk"));
    }
  }

  @Test
  void damagedSnapshotDoesNotReplaceTheRecordsOfATransaction() throws IOException {
    configure("internal.segment.bytes", "100");
    cluster.broker(1).disk().write(LogFiles.producers(log().folder(), 8), new byte[0]);
    cluster.broker(1).restart();
    elect(1);
    configure("internal.segment.bytes", "100", "local.retention.bytes", "0");
    uploadUpTo(8);
    assertEquals(FIRST_OFFSET, localStart(1));
  }

  @Test
  void heldRemovalDoesNotAskTheBucketAgainWhileThePointerStays() {
    uploadUpTo(8);
    int readsBefore = reads;
    tidyWithoutUploadsFor(120);
    assertEquals(FIRST_OFFSET, localStart(1));
    assertEquals(readsBefore, reads);
  }

  /** Broker 2 has a single segment from offset 4 on, and the bucket ends at 8. */
  private void followWithStartInsideASegment(long startOffset) {
    uploadUpTo(4);
    configure();
    cluster.connect(1, 2);
    cluster.advance(2_000);
    uploadUpTo(8);
    cluster.cut(1, 2);
    cluster.broker(2).log(id).deleteBefore(startOffset);
    runDiskTasks(2);
    assertEquals(4, cluster.broker(2).log(id).segments().get(0).baseOffset());
  }

  private void crashInFullTruncationAfterTheLastSegment() throws IOException {
    var broker = cluster.broker(2);
    PartitionLog log = broker.log(id);
    log.prepareFullTruncation();
    runDiskTasks(2);
    Map<String, byte[]> image = broker.disk().image();
    for (int step = 1; !broker.disk().files(LogFiles.SEGMENT).isEmpty(); step++) {
      broker.disk().restore(image);
      broker.disk().dieAfter(step);
      assertThrows(UncheckedIOException.class, () -> log.truncateFullyAndStartAt(0, NOW));
    }
    broker.kill();
    cluster.settle();
  }

  /** Release 0.2.0 removes uploaded segments in spite of their transactions. */
  private void trimAsAnEarlierRelease() {
    uploadUpTo(8);
    log().deleteBefore(8);
    runDiskTasks(1);
  }

  /** A log that has forgotten the transaction writes such a snapshot when it rolls. */
  private void restartWithEmptySnapshotAt(long offset) throws IOException {
    byte[] empty = new ProducerState(new ProducerMemory(0)).encode();
    byte[] stamped = Stamp.binary(id, LogFiles.name(offset, LogFiles.PRODUCERS), empty);
    cluster.broker(1).disk().write(LogFiles.producers(log().folder(), offset), stamped);
    cluster.broker(1).restart();
    elect(1);
  }

  private void electUncleanly(int broker) {
    PartitionImage before = cluster.state(id);
    cluster.change(
        id.topic(),
        new PartitionImage(
            before.replicas(),
            List.of(broker),
            List.of(),
            List.of(),
            broker,
            before.leaderEpoch() + 1,
            before.partitionEpoch() + 1,
            List.of(),
            List.of(),
            LeaderRecoveryState.RECOVERING));
    cluster.settle();
  }

  private boolean isLeading(int broker) {
    return shard(broker).table().partition(id).orElseThrow().led().isPresent();
  }

  private void assertEndsWithAbortAt(long offset) throws IOException {
    assertEquals(LeaderRecoveryState.RECOVERED, cluster.state(id).leaderRecoveryState());
    assertEquals(offset + 1, leaderLog().logEndOffset());
    Segment segment = leaderLog().lastWritten().orElseThrow();
    byte[] content = cluster.broker(cluster.state(id).leader()).disk().content(segment.path());
    var last = new RecordBatch(Unpooled.wrappedBuffer(content), segment.positionOf(offset));
    assertEquals(PRODUCER, last.producerId());
    assertEquals(
        Optional.of(EndTxnMarker.Type.ABORT), EndTxnMarker.in(last).map(EndTxnMarker::type));
  }

  private void runDiskTasks(int broker) {
    shard(broker).work().runDiskTasks(shard(broker).table().partition(id).orElseThrow());
    cluster.settle();
  }

  private void fillDiskFor(int seconds) {
    cluster.broker(1).disk().beforeWrite(SpanningTransactionsTest::refuseWrite);
    writePlain(1);
    tidyWithoutUploadsFor(seconds);
    cluster.broker(1).disk().beforeWrite(() -> {});
  }

  private static void refuseWrite() throws IOException {
    throw new IOException("No space left on device");
  }

  private void tidyWithoutUploadsFor(int seconds) {
    for (int i = 0; i < seconds; i++) {
      shard(1).tidy();
      cluster.advance(1_000);
    }
  }

  private void writePlain(long batches) {
    IntStream.range(0, (int) batches)
        .forEach(i -> write(Origin.CLIENT, Batches.plain(NOW, "plain")));
  }

  /** Afterwards, both replicas remove what they may. */
  private void uploadUpTo(long offset) {
    for (int i = 0; i < 30 && pointer(id).endOffset() < offset; i++) {
      runFor(1);
    }
    shard(1).tidy();
    shard(2).tidy();
    cluster.settle();
    assertEquals(offset, pointer(id).endOffset());
  }

  /** The broker truncates as a follower, and is elected before its next fetch. */
  private void assertLostMarkerIsWrittenBy(int broker) {
    truncateAsFollower(broker);
    elect(broker);
    assertEquals(
        List.of(new AbortedTransaction(PRODUCER, FIRST_OFFSET, MARKER_OFFSET, MARKER_OFFSET + 1)),
        leaderLog().reader().aborted(localStart(broker), leaderLog().logEndOffset()));
  }

  private void truncateAsFollower(int broker) {
    elect(3 - broker);
    shard(broker)
        .truncations()
        .truncateTo(
            shard(broker).table().partition(id).orElseThrow(),
            () -> true,
            MARKER_OFFSET,
            isTruncated -> assertTrue(isTruncated));
    cluster.settle();
    assertEquals(MARKER_OFFSET, cluster.broker(broker).log(id).logEndOffset());
  }
}
