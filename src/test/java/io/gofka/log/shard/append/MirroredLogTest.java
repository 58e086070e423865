package io.gofka.log.shard.append;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.aside.SetAsideFolder;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendMirrored;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.CleanLog;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.log.message.EndMirroring;
import io.gofka.log.message.EndMirroring.Aborted;
import io.gofka.log.message.EndMirroring.Ended;
import io.gofka.log.message.FindMirroredEnds;
import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.log.message.FindMirroredEnds.End;
import io.gofka.log.message.MoveMirroredStarts;
import io.gofka.log.message.MoveMirroredStarts.Moved;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadResult;
import io.gofka.log.message.ReadResult.AbortedTransaction;
import io.gofka.log.message.SampleRecords;
import io.gofka.log.message.WatchProducers;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.partition.Cleanings;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.ReplicatedShards;
import io.gofka.log.shard.ReplicatedShards.Broker;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.BatchThinning;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The log of a mirrored partition on two brokers, from its first batch to its promotion. */
class MirroredLogTest {
  private static final int TIMEOUT_MS = 1_000;
  private static final int PLENTY = 1 << 20;
  private static final int SOURCE_EPOCH = 77;

  private ReplicatedShards cluster;
  private TopicIdPartition partition;

  @BeforeEach
  void start() throws IOException {
    cluster = new ReplicatedShards(2);
    cluster.start();
    cluster.configure(
        "t",
        Map.of(
            "cleanup.policy", "compact",
            "internal.segment.bytes", "500",
            "message.timestamp.type", "LogAppendTime",
            "min.insync.replicas", "2"));
    partition = cluster.lead("t", 1, 1, 1, 2);
    cluster.mirror(partition, State.COPYING);
    cluster.connect(1, 2);
    cluster.settle();
  }

  @AfterEach
  void stop() {
    cluster.stop();
  }

  // ---- the source's batches

  private static ByteBuf at(long offset, ByteBuf built) {
    ByteBuf heap = Unpooled.copiedBuffer(built);
    built.release();
    new RecordBatch(heap, 0).assign(offset, SOURCE_EPOCH);
    return heap;
  }

  private static ByteBuf plain(long offset, String... values) {
    return at(offset, Batches.plain(5, values));
  }

  private static ByteBuf inTransaction(long offset, long producerId) {
    return at(offset, Batches.transactional(producerId, 3, 40, 5, "t"));
  }

  private static ByteBuf marker(long offset, long producerId, EndTxnMarker.Type type) {
    return at(offset, Batches.marker(type, producerId, 3, 9, 5));
  }

  private static Optional<BatchHeader> header(ByteBuf batch) {
    return Optional.of(BatchHeader.of(new RecordBatch(batch, 0)));
  }

  // ---- requests; a list has the answer as soon as there is one

  private Broker leader() {
    return cluster.broker(cluster.state(partition).leader());
  }

  private int epoch() {
    return cluster.state(partition).leaderEpoch();
  }

  private List<AppendResult> send(int leaderEpoch, long logEndOffset, ByteBuf records) {
    List<AppendResult> answer = new ArrayList<>();
    var batches = new AppendMirrored.Batches(partition, leaderEpoch, logEndOffset, records);
    leader()
        .shard()
        .mirrors()
        .append(new AppendMirrored(List.of(batches), TIMEOUT_MS), answer::addAll);
    return answer;
  }

  private AppendResult copy(long logEndOffset, ByteBuf... batches) {
    ByteBuf records = Unpooled.copiedBuffer(batches);
    AppendResult result = await(send(epoch(), logEndOffset, records));
    assertEquals(1, records.refCnt());
    return result;
  }

  private List<Moved> moveStart(long logEndOffset, long logStartOffset) {
    List<Moved> answer = new ArrayList<>();
    var start = new MoveMirroredStarts.Start(partition, epoch(), logEndOffset, logStartOffset);
    leader()
        .shard()
        .mirrors()
        .moveStarts(new MoveMirroredStarts(List.of(start), TIMEOUT_MS), answer::addAll);
    return answer;
  }

  private End findEnd() {
    List<End> answer = new ArrayList<>();
    var query = new FindMirroredEnds.Query(partition, epoch());
    leader().shard().mirrors().findEnds(new FindMirroredEnds(List.of(query)), answer::addAll);
    return await(answer);
  }

  private List<Ended> endMirroring() {
    List<Ended> answer = new ArrayList<>();
    var ending = new EndMirroring.Ending(partition, epoch());
    leader().shard().mirrors().end(new EndMirroring(List.of(ending), TIMEOUT_MS), answer::addAll);
    return answer;
  }

  private List<ReadResult> readCommitted(Broker broker, long offset, int maxWaitMs) {
    List<ReadResult> answer = new ArrayList<>();
    broker
        .shard()
        .reads()
        .read(
            new ReadRecords(
                0,
                List.of(new ReadRecords.PartitionRead(partition, offset, PLENTY, -1, -1)),
                1,
                PLENTY,
                maxWaitMs,
                ReadRecords.IsolationLevel.READ_COMMITTED,
                ReadRecords.Form.BUFFER,
                ReadRecords.Source.ANY_REPLICA),
            answer::addAll);
    return answer;
  }

  private List<AbortedTransaction> abortedOn(int broker) {
    ReadResult read = await(readCommitted(cluster.broker(broker), 0, 0));
    read.records().release();
    return read.abortedTransactions();
  }

  private static long firstOffset(ReadResult read) {
    ByteBuf bytes = (ByteBuf) read.records().part();
    long offset = new RecordBatch(bytes, bytes.readerIndex()).baseOffset();
    read.records().release();
    return offset;
  }

  private <T> T await(List<T> answer) {
    cluster.advance(200);
    assertEquals(1, answer.size(), "answers");
    return answer.get(0);
  }

  private void elect(int broker) {
    cluster.lead("t", broker, epoch() + 1, 1, 2);
    cluster.advance(200);
  }

  private void restartBoth() throws IOException {
    cluster.cut(1, 2);
    cluster.broker(1).restart();
    cluster.broker(2).restart();
    cluster.connect(1, 2);
    elect(leader() == cluster.broker(1) ? 2 : 1);
  }

  private void losePower(Random random) throws IOException {
    cluster.cut(1, 2);
    cluster.broker(1).losePower(random);
    cluster.broker(2).losePower(random);
    cluster.connect(1, 2);
    elect(1);
  }

  private void assertOnBoth(long start, long stable, long end) {
    for (int broker = 1; broker <= 2; broker++) {
      PartitionLog log = cluster.broker(broker).log(partition);
      assertEquals(
          List.of(start, stable, end, end),
          List.of(
              log.logStartOffset(),
              log.lastStableOffset(),
              log.highWatermark(),
              log.logEndOffset()),
          "start, last stable offset, high watermark and end on broker " + broker);
    }
  }

  // ---- batches

  @Test
  void mirrorIsSeenAsTheWriterOfItsRecordsButNotOfMarkersAndGaps() {
    AppendWatch watch = leader().shard().appends().watch();
    watch.producers(new WatchProducers(Set.of("t")));
    watch.samples(new SampleRecords(Set.of("t")));
    copy(0, marker(0, 7, EndTxnMarker.Type.COMMIT), plain(50, "a"));
    var written = watch.producers(new WatchProducers(Set.of())).written();
    assertEquals(1, written.stream().mapToLong(WatchProducers.Written::records).sum());
    var samples = watch.samples(new SampleRecords(Set.of())).records();
    assertEquals(
        List.of("the mirror 50"),
        samples.stream().map(it -> it.clientId() + " " + it.offset()).toList());
  }

  @Test
  void batchesKeepOffsetsAndChecksumsAcrossGapsSegmentsRestartsAndLeaders() throws IOException {
    ByteBuf[] batches =
        IntStream.range(0, 20).mapToObj(i -> plain(3 + 5L * i, "a", "b")).toArray(ByteBuf[]::new);

    AppendResult result = copy(0, batches);

    assertEquals(List.of(3L, 99L), List.of(result.baseOffset(), result.lastOffset()));
    assertTrue(leader().log(partition).segmentCount() > 2);
    assertEquals(1, leader().log(partition).latestEpoch());
    assertOnBoth(0, 100, 100);
    restartBoth();
    assertEquals(
        new End(partition, ErrorCode.NONE, 0, 0, 100, 100, header(batches[19])), findEnd());
    assertEquals(ErrorCode.NONE, copy(100, plain(5_000_000_000L, "far")).error());
    assertOnBoth(0, 5_000_000_001L, 5_000_000_001L);
    assertEquals(5_000_000_000L, firstOffset(await(readCommitted(leader(), 100, 0))));
    cluster.assertEqualLogs(partition);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void sparseBatchesOfOneAppendStayWithinTheOffsetsOfASegment(boolean isNew) throws IOException {
    cluster.configure("t", Map.of("flush.messages", "1"));
    if (!isNew) {
      copy(0, plain(0, "a"));
    }
    copy(isNew ? 0 : 1, plain(2_000_000_000L, "b"), plain(2_900_000_000L, "c"));
    assertOnBoth(0, 2_900_000_001L, 2_900_000_001L);

    losePower(new Random(1));
    assertOnBoth(0, 2_900_000_001L, 2_900_000_001L);
  }

  @Test
  void waitingReaderGetsTheBatchWhenItIsCommitted() {
    List<ReadResult> read = readCommitted(leader(), 0, 60_000);
    List<AppendResult> appended = send(1, 0, plain(4, "a"));
    cluster.work();
    assertEquals(List.of(), read);
    assertEquals(List.of(), appended);

    assertEquals(4, firstOffset(await(read)));
  }

  @Test
  void singleReplicaCommitsAtOnce() {
    partition = cluster.change("alone", new PartitionImage(List.of(1), List.of(1), 1, 1, 1));
    cluster.mirror(partition, State.COPYING);
    cluster.settle();

    assertEquals(ErrorCode.NONE, await(moveStart(0, 50)).error());
    List<ReadResult> read = readCommitted(leader(), 50, 60_000);
    assertEquals(ErrorCode.NONE, copy(50, plain(52, "a")).error());

    assertEquals(52, firstOffset(await(read)));
  }

  @Test
  void batchesThatDontContinueTheLogOrAreDamagedAreRefused() {
    copy(0, plain(0, "a", "b"));
    ByteBuf damaged = plain(3, "d");
    damaged.setByte(damaged.writerIndex() - 2, 'x');
    ByteBuf old = plain(2, "c").setByte(RecordBatch.MAGIC_AT, 1);
    ByteBuf cut = plain(2, "c").writerIndex(RecordBatch.HEADER_BYTES);

    assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE, copy(0, plain(0, "a", "b")).error());
    assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE, copy(3, plain(3, "d")).error());
    assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE, copy(2, plain(1, "b", "c")).error());
    assertEquals(ErrorCode.CORRUPT_MESSAGE, copy(2, plain(2, "c"), damaged).error());
    assertEquals(ErrorCode.CORRUPT_MESSAGE, copy(2, cut).error());
    assertEquals(ErrorCode.CORRUPT_MESSAGE, copy(2, plain(Long.MAX_VALUE, "c")).error());
    assertEquals(ErrorCode.INVALID_RECORD, copy(2, old).error());
    assertEquals(ErrorCode.FENCED_LEADER_EPOCH, await(send(0, 2, plain(2, "c"))).error());
    assertOnBoth(0, 2, 2);
  }

  @Test
  void ofTwoAppendsForTheSameEndOneIsWritten() {
    List<AppendResult> first = send(1, 0, plain(2, "a"));
    List<AppendResult> second = send(1, 0, plain(7, "b"));

    assertEquals(ErrorCode.NONE, await(first).error());
    assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE, await(second).error());
    assertOnBoth(0, 3, 3);
  }

  @Test
  void nothingIsAppendedBelowMinInsyncReplicas() {
    cluster.cut(1, 2);
    cluster.lead("t", 1, 1, 1);

    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, copy(0, plain(0, "a")).error());
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, await(moveStart(0, 9)).error());
    assertEquals(0, findEnd().logEndOffset());
  }

  @ParameterizedTest
  @EnumSource(names = {"STOPPED", "ENDING", "PROMOTED"})
  void mirrorChangesNothingOnceTheTopicIsNotCopying(State state) {
    copy(0, plain(0, "a"));
    List<AppendResult> waiting = send(1, 1, plain(1, "b"));

    cluster.mirror(partition, state);

    assertEquals(ErrorCode.POLICY_VIOLATION, await(waiting).error());
    assertEquals(ErrorCode.POLICY_VIOLATION, await(moveStart(1, 1)).error());
    assertOnBoth(0, 1, 1);
  }

  @Test
  void transactionsOfTheSourceAreOpenAndAbortedOnAllReplicas() throws IOException {
    copy(0, inTransaction(0, 7), marker(1, 7, EndTxnMarker.Type.ABORT), inTransaction(2, 8));

    assertOnBoth(0, 2, 3);
    assertEquals(List.of(), leader().shard().doubts().find().unended());
    restartBoth();
    assertOnBoth(0, 2, 3);
    copy(3, marker(3, 8, EndTxnMarker.Type.COMMIT));
    assertOnBoth(0, 4, 4);
    assertEquals(List.of(new AbortedTransaction(7, 0)), abortedOn(1));
    assertEquals(List.of(new AbortedTransaction(7, 0)), abortedOn(2));
  }

  @ParameterizedTest
  @CsvSource({"os, 0", "fsync, 1"})
  void folderWithoutTopicIdIsUsedOnlyIfItWasSynced(String durability, long end) throws IOException {
    cluster.configure("t", Map.of("gofka.durability", durability));
    copy(0, plain(0, "a"));
    cluster.cut(1, 2);
    Broker follower = cluster.broker(2);
    DiskFile segment = follower.disk().open(follower.log(partition).segments().get(0).path());
    segment.sync();
    segment.release();
    follower.disk().delete(LogFiles.in(partition.toString(), LogFiles.PARTITION_METADATA));
    follower.disk().files(LogFiles.OWNER).forEach(follower.disk()::delete);
    follower.disk().syncFolder(partition.toString());
    follower.disk().syncFolder(Disk.ROOT);

    follower.losePower(new Random(1));

    assertEquals(end, follower.log(partition).logEndOffset());
  }

  // ---- read-only

  @ParameterizedTest
  @EnumSource(names = {"COPYING", "STOPPED", "ENDING"})
  void othersChangeNothingBeforeThePromotion(State state) {
    cluster.configure("t", Map.of());
    copy(0, inTransaction(0, 7));
    cluster.mirror(partition, state);
    List<WriteTransactionMarkers.Written> marked = new ArrayList<>();
    var marker =
        new WriteTransactionMarkers.PartitionMarker(
            partition,
            7,
            (short) 3,
            WriteTransactionMarkers.MarkerEpoch.SAME,
            0,
            EndTxnMarker.Type.ABORT);
    List<DeleteRecordsBefore.Deleted> deleted = new ArrayList<>();
    var deletion = new DeleteRecordsBefore.Deletion(partition, 1);

    AppendResult produced = await(cluster.append(partition, 1, "a"));
    leader().shard().markers().write(new WriteTransactionMarkers(List.of(marker)), marked::addAll);
    leader()
        .shard()
        .deletion()
        .deleteRecords(new DeleteRecordsBefore(List.of(deletion), 0), deleted::addAll);

    assertEquals(ErrorCode.POLICY_VIOLATION, produced.error());
    assertTrue(produced.errorMessage().orElseThrow().contains("t is mirrored"));
    assertEquals(ErrorCode.POLICY_VIOLATION, await(marked).error());
    assertEquals(ErrorCode.POLICY_VIOLATION, await(deleted).error());
    assertOnBoth(0, 0, 1);
  }

  @ParameterizedTest
  @EnumSource
  void topicIsSyncedWhileItIsReadOnlyUnlessItsOwnSettingSaysOtherwise(State state) {
    cluster.mirror(partition, state);
    assertEquals(state != State.PROMOTED, cluster.broker(2).log(partition).config().fsync());

    cluster.configure("t", Map.of("gofka.durability", "os"));
    assertEquals(state == State.ENDING, cluster.broker(2).log(partition).config().fsync());
  }

  @Test
  void transactionalRecordsAreRefusedWithoutAskingTheCoordinator() {
    List<AppendResult> answer = new ArrayList<>();
    var append = new AppendRecords.PartitionAppend(partition, inTransaction(0, 1L << 50));
    var transaction =
        new AppendRecords.Transaction("id", Optional.of(PartitionsInTransaction.Mode.ADD));

    leader()
        .shard()
        .appends()
        .append(
            new AppendRecords(
                List.of(append),
                AppendRecords.Origin.CLIENT,
                (short) -1,
                TIMEOUT_MS,
                "",
                Optional.of(transaction)),
            answer::addAll);

    assertEquals(
        List.of(ErrorCode.POLICY_VIOLATION), answer.stream().map(AppendResult::error).toList());
  }

  // ---- the start of the log

  @Test
  void startFollowsTheSourceAlsoInsideABatchOfACompactedTopic() {
    ByteBuf batch = plain(0, "a", "b", "c");
    copy(0, batch);

    assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE, await(moveStart(2, 9)).error());
    assertEquals(ErrorCode.NONE, await(moveStart(3, 2)).error());

    assertOnBoth(2, 3, 3);
    assertEquals(header(batch), findEnd().lastBatch());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 100, 5_000_000_000L})
  void newLogBeginsWhereTheSourceDoes(long start) throws IOException {
    assertEquals(ErrorCode.NONE, await(moveStart(0, start)).error());

    assertOnBoth(start, start, start);
    restartBoth();
    assertEquals(
        new End(partition, ErrorCode.NONE, start, start, start, start, Optional.empty()),
        findEnd());
    assertEquals(ErrorCode.NONE, copy(start, plain(start, "a")).error());
    assertOnBoth(start, start + 1, start + 1);
  }

  @ParameterizedTest
  @ValueSource(longs = {100, 5_000_000_000L})
  void fillerForgetsProducersAndTheirOpenTransactions(long start) throws IOException {
    copy(0, inTransaction(0, 7));

    await(moveStart(1, start));
    copy(start, plain(start, "a"));

    assertOnBoth(start, start + 1, start + 1);
    assertEquals(0, cluster.broker(2).log(partition).producers().size());
    restartBoth();
    assertOnBoth(start, start + 1, start + 1);
    assertEquals(0, leader().log(partition).producers().size());
  }

  @Test
  void recordsAreDeletedBeforeTheFillerAndTheStartWaitsForItsCommit() {
    copy(0, inTransaction(0, 7));
    cluster.cut(1, 2);

    List<Moved> moved = moveStart(1, 100);
    cluster.advance(2 * TIMEOUT_MS);

    assertEquals(ErrorCode.REQUEST_TIMED_OUT, await(moved).error());
    assertEquals(new End(partition, ErrorCode.NONE, 1, 1, 1, 100, Optional.empty()), findEnd());
    cluster.connect(1, 2);
    assertEquals(ErrorCode.NONE, await(moveStart(100, 100)).error());
    assertOnBoth(100, 100, 100);
  }

  @Test
  void followerOutsideTheIsrDoesntHoldTheFillerBack() {
    cluster.configure("t", Map.of("min.insync.replicas", "1"));
    copy(0, inTransaction(0, 7));
    cluster.cut(1, 2);
    cluster.lead("t", 1, 1, 1);

    assertEquals(ErrorCode.NONE, await(moveStart(1, 100)).error());

    cluster.connect(1, 2);
    copy(100, plain(100, "a"));
    assertOnBoth(100, 101, 101);
  }

  @Test
  void lateFollowerGetsTheBatchInWhichTheStartLies() {
    cluster.configure("t", Map.of("min.insync.replicas", "1"));
    cluster.cut(1, 2);
    cluster.lead("t", 1, 1, 1);
    await(moveStart(0, 100));
    ByteBuf batch = plain(100, "a", "b", "c");
    copy(100, batch);
    await(moveStart(103, 102));

    cluster.connect(1, 2);
    cluster.advance(5_000);

    assertOnBoth(102, 103, 103);
    elect(2);
    assertEquals(header(batch), findEnd().lastBatch());
  }

  @Test
  void copyContinuesAfterTheRetentionHasDeletedEverything() throws IOException {
    cluster.configure("t", Map.of("retention.ms", "1"));
    await(moveStart(0, 5_000_000_000L));
    cluster.advance(1_000);
    leader().shard().tidy();
    cluster.advance(1_000);
    long s = 5_000_000_000L;
    copy(
        s,
        plain(s, "a", "b", "c"),
        inTransaction(s + 3, 7),
        marker(s + 4, 7, EndTxnMarker.Type.ABORT));
    leader().shard().tidy();
    cluster.advance(6_000);
    assertEquals(ErrorCode.NONE, await(moveStart(s + 5, s + 1)).error());
    assertEquals(ErrorCode.NONE, copy(s + 5, plain(s + 9, "d")).error());
    restartBoth();
    assertOnBoth(s + 5, s + 10, s + 10);
  }

  @Test
  void batchesThatNoProducerCouldWriteEndNoTransactionAndSurviveARestart() throws IOException {
    ByteBuf unknown =
        at(
            1,
            Batches.of(5, "x".repeat(400_000))
                .producer(7, (short) 3, -1)
                .transactional()
                .control()
                .build());
    ByteBuf anonymous = at(2, Batches.of(-7, "y").control().build());
    ByteBuf future = at(3, Batches.of(Long.MAX_VALUE, "y").transactional().build());
    assertEquals(ErrorCode.NONE, copy(0, inTransaction(0, 7), unknown, anonymous, future).error());
    assertEquals(ErrorCode.NONE, copy(4, plain(4, "z".repeat(2_000_000))).error());
    cluster.advance(2_000);
    assertOnBoth(0, 0, 5);
    copy(5, marker(5, 7, EndTxnMarker.Type.ABORT));
    fillAndClean(6);
    restartBoth();
    assertOnBoth(0, 26, 26);
    assertEquals(List.of(new AbortedTransaction(7, 0)), abortedOn(2));
  }

  @Test
  void batchInWhichTheStartLiesIsSyncedOnBothReplicas() {
    cluster.configure("t", Map.of("gofka.durability", "os"));
    copy(0, plain(0, "a", "b", "c"));

    assertEquals(ErrorCode.NONE, await(moveStart(3, 1)).error());

    assertEquals(3, cluster.broker(1).log(partition).flushedOffset());
    assertEquals(3, cluster.broker(2).log(partition).flushedOffset());
  }

  @Test
  void skipCanBeRepeatedAfterAPowerFailureAtAnyStep() throws IOException {
    cluster.configure(
        "t",
        Map.of(
            "gofka.durability", "os", "internal.segment.bytes", "500", "min.insync.replicas", "2"));
    for (int seed = 0; seed < 24; seed++) {
      long end = findEnd().logEndOffset();
      copy(end, inTransaction(end, 7));
      long start = end + (seed % 2 == 0 ? 100 : 5_000_000_000L);
      moveStart(end + 1, start);
      for (int step = 0; step < seed / 4; step++) {
        cluster.work();
        while (!leader().outbox().isEmpty()) {
          cluster.deliver(leader());
        }
        while (!cluster.broker(2).toLeaders().isEmpty()) {
          cluster.broker(2).toLeaders().remove().run();
        }
      }

      losePower(new Random(seed));

      PartitionLog log = leader().log(partition);
      assertFalse(log.logStartOffset() <= end && log.lastStableOffset() > end, "seed " + seed);
      assertEquals(ErrorCode.NONE, await(moveStart(findEnd().logEndOffset(), start)).error());
      copy(start, plain(start, "a"));
      assertOnBoth(start, start + 1, start + 1);
    }
  }

  /** The leader's log ends at a new segment whose first batch is lost, and it alone is in sync. */
  private void loseTheBatchAfterALargeGap(long offset) throws IOException {
    copy(0, plain(0, "a"));
    loseTheNextBatch(offset);
    cluster.lead("t", 1, 2, 1);
    cluster.connect(1, 2);
    cluster.advance(5_000);
    assertEquals(offset, findEnd().logEndOffset());
  }

  private void loseTheNextBatch(long offset) throws IOException {
    cluster.cut(1, 2);
    send(epoch(), leader().log(partition).logEndOffset(), plain(offset, "lost"));
    cluster.work();
    String file = leader().log(partition).lastWritten().orElseThrow().path();
    DiskFile lost = leader().disk().open(file);
    lost.truncate(0);
    lost.sync();
    lost.release();
    leader().losePower(new Random(1));
  }

  @ParameterizedTest
  @CsvSource({"0, 7", "1, 7", "0, 5000000000", "1, 5000000000"})
  void followerCopiesTheLeadersRecordsWithinItsTrailingGap(int records, long lastOffset)
      throws IOException {
    if (records > 0) {
      copy(0, plain(0, "a"));
    }
    loseTheNextBatch(5_000_000_000L);
    // Like any follower, broker 1 then knows only the leader epochs of its batches.
    leader().disk().delete(LogFiles.in("t-0", LogFiles.LEADER_EPOCHS));
    leader().disk().syncFolder("t-0");
    cluster.lead("t", 2, 2, 2);
    cluster.broker(1).losePower(new Random(1));
    assertEquals(records, cluster.broker(1).log(partition).epochStarts().size());
    cluster.configure("t", Map.of("cleanup.policy", "compact", "min.insync.replicas", "1"));
    cluster.settle();
    assertEquals(ErrorCode.NONE, copy(records, plain(5, "b"), plain(lastOffset, "c")).error());

    cluster.connect(1, 2);
    cluster.advance(5_000);

    assertOnBoth(0, lastOffset + 1, lastOffset + 1);
    assertTrue(
        SetAsideFolder.list(cluster.broker(1).disk()).stream()
            .noneMatch(folder -> folder.segments().isEmpty()),
        "a gap is not set aside");
    elect(1);
    assertEquals(5, firstOffset(await(readCommitted(leader(), records, 0))));
  }

  @Test
  void followerCopiesRecordsWithinItsTrailingGapThatHaveItsLastLeaderEpoch() throws IOException {
    long afterGap = 5_000_000_000L;
    copy(0, plain(0, "a"));
    cluster.cut(1, 2);
    send(1, 1, plain(5, "b"));
    cluster.work();
    send(1, 6, plain(afterGap, "c"));
    cluster.work();
    // The source has compacted offset 5 away before the next leader copies it.
    elect(2);
    loseTheNextBatch(afterGap);
    // Like any follower, broker 2 then knows only the leader epochs of its batches.
    leader().disk().delete(LogFiles.in("t-0", LogFiles.LEADER_EPOCHS));
    leader().disk().syncFolder("t-0");
    cluster.lead("t", 1, 3, 1);
    cluster.broker(2).losePower(new Random(1));
    assertEquals(afterGap, cluster.broker(2).log(partition).logEndOffset());

    cluster.connect(1, 2);
    cluster.advance(5_000);

    assertOnBoth(0, afterGap + 1, afterGap + 1);
    cluster.assertEqualLogs(partition);
  }

  @Test
  void copyContinuesWhenTheBatchAfterALargeGapWasLost() throws IOException {
    long offset = 5_000_000_000L;
    loseTheBatchAfterALargeGap(offset);

    send(2, offset, plain(offset, "lost"));
    cluster.advance(5_000);

    assertOnBoth(0, offset + 1, offset + 1);
  }

  /** Appends enough to complete the active segment, and compacts the leader's log. */
  private void fillAndClean(int end) {
    cluster.configure(
        "t",
        Map.of(
            "cleanup.policy", "compact",
            "internal.segment.bytes", "500",
            "delete.retention.ms", "60000",
            "min.cleanable.dirty.ratio", "0"));
    copy(
        end,
        IntStream.range(end, end + 20).mapToObj(i -> plain(i, "k" + i)).toArray(ByteBuf[]::new));
    assertTrue(
        leader()
            .shard()
            .cleanings()
            .clean(new CleanLog(partition, Cleanings.UNLIMITED), ended -> {}));
    while (leader().host().runCleaning()) {
      cluster.settle();
    }
  }

  @Test
  void tombstoneThatHasExpiredAtTheSourceStaysForThoseWhoReadItsValueHere() {
    var key = Optional.of(Batches.utf8("key-a"));
    ByteBuf tombstone = at(1, Batches.of(5).add(5, key, Optional.empty()).build());
    ByteBuf cleaned = Unpooled.buffer();
    new BatchThinning(Unpooled.buffer(), Unpooled.buffer())
        .thin(new RecordBatch(tombstone, 0), all -> true, BatchThinning.Horizon.ALWAYS, 6, cleaned);
    copy(0, plain(0, "a"), cleaned);

    fillAndClean(2);
    assertEquals(1, firstOffset(await(readCommitted(leader(), 0, 0))));
    fillAndClean(22);
    assertEquals(1, firstOffset(await(readCommitted(leader(), 0, 0))));
    cluster.advance(60_000);
    fillAndClean(42);
    assertEquals(2, firstOffset(await(readCommitted(leader(), 0, 0))));
  }

  @Test
  void compactionKeepsTheFillerForARecoveryWithoutSnapshots() throws IOException {
    copy(0, inTransaction(0, 7));
    await(moveStart(1, 100));
    fillAndClean(100);
    cluster.cut(1, 2);

    for (String snapshot : leader().disk().files(".producers")) {
      leader().disk().delete(snapshot);
    }
    leader().losePower(new Random(1));

    assertEquals(0, leader().log(partition).producers().size());
  }

  @Test
  void copyContinuesAfterTheDiskFailedWhileAGapWasStored() throws IOException {
    copy(0, plain(0, "a"));
    leader()
        .disk()
        .beforeWrite(
            () -> {
              throw new IOException("broken");
            });

    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, copy(1, plain(9, "b")).error());

    leader().disk().beforeWrite(() -> {});
    cluster.advance(20_000);
    assertEquals(ErrorCode.NONE, copy(1, plain(9, "b")).error());
    restartBoth();
    assertOnBoth(0, 10, 10);
  }

  // ---- promotion

  @Test
  void endingAbortsATransactionThatIsStillBeingWritten() {
    leader().disk().syncing(true); // So a worker writes.
    send(1, 0, inTransaction(0, 7));
    leader().host().endTurn();
    assertEquals(0, leader().log(partition).logEndOffset());
    cluster.mirror(partition, State.ENDING);

    assertEquals(List.of(new Aborted(7, (short) 3, 0)), await(endMirroring()).aborted());

    assertOnBoth(0, 2, 2);
  }

  @Test
  void endingSucceedsWhenTheBatchAfterALargeGapWasLost() throws IOException {
    long offset = 5_000_000_000L;
    loseTheBatchAfterALargeGap(offset);
    cluster.mirror(partition, State.ENDING);

    endMirroring();
    cluster.advance(5_000);

    assertEquals(
        new Ended(partition, ErrorCode.NONE, offset + 1, List.of()), await(endMirroring()));
  }

  @Test
  void endingAbortsOpenTransactionsAndSurvivesAPowerFailure() throws IOException {
    copy(0, marker(0, 8, EndTxnMarker.Type.COMMIT), inTransaction(1, 7), inTransaction(2, 8));
    assertEquals(ErrorCode.POLICY_VIOLATION, await(endMirroring()).error());
    cluster.mirror(partition, State.ENDING);

    Ended ended = await(endMirroring());

    var aborted = List.of(new Aborted(7, (short) 3, 1), new Aborted(8, (short) 3, 2));
    assertEquals(new Ended(partition, ErrorCode.NONE, 5, aborted), ended);
    assertEquals(5, leader().log(partition).flushedOffset());
    assertEquals(5, cluster.broker(2).log(partition).flushedOffset());
    losePower(new Random(1));
    assertOnBoth(0, 5, 5);
    assertEquals(List.of(new AbortedTransaction(7, 1), new AbortedTransaction(8, 2)), abortedOn(2));
    assertEquals(new Ended(partition, ErrorCode.NONE, 5, List.of()), await(endMirroring()));
    cluster.mirror(partition, State.PROMOTED);
    assertEquals(5, await(cluster.append(partition, -1, "a")).baseOffset());
  }

  @Test
  void endingWaitsForTheCommitAlsoWithoutOpenTransactions() {
    cluster.cut(1, 2);
    send(1, 0, plain(0, "a"));
    cluster.work();
    cluster.mirror(partition, State.ENDING);

    List<Ended> ended = endMirroring();
    cluster.advance(2 * TIMEOUT_MS);

    assertEquals(ErrorCode.REQUEST_TIMED_OUT, await(ended).error());
    cluster.connect(1, 2);
    assertEquals(new Ended(partition, ErrorCode.NONE, 1, List.of()), await(endMirroring()));
  }

  @Test
  void newLeaderAbortsWhatItsPredecessorCouldNotCommit() throws IOException {
    copy(0, inTransaction(0, 7));
    cluster.mirror(partition, State.ENDING);
    cluster.cut(1, 2);
    List<Ended> interrupted = endMirroring();
    cluster.work();

    elect(2);
    cluster.connect(1, 2);

    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, await(interrupted).error());
    assertEquals(List.of(new Aborted(7, (short) 3, 0)), await(endMirroring()).aborted());
    assertOnBoth(0, 2, 2);
    cluster.assertEqualLogs(partition);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void followerForgetsADeletedTransactionThatThePromotingLeaderDidntKnow(boolean isWritten)
      throws IOException {
    copy(0, inTransaction(0, 7));
    copy(1, IntStream.range(1, 20).mapToObj(i -> plain(i, "k" + i)).toArray(ByteBuf[]::new));
    await(moveStart(20, 15));
    cluster.cut(1, 2);
    for (String snapshot : leader().disk().files(".producers")) {
      leader().disk().delete(snapshot);
    }
    leader().losePower(new Random(1));
    cluster.connect(1, 2);
    elect(1);
    cluster.mirror(partition, State.ENDING);
    assertEquals(new Ended(partition, ErrorCode.NONE, 20, List.of()), await(endMirroring()));
    cluster.mirror(partition, State.PROMOTED);

    if (isWritten) {
      await(cluster.append(partition, -1, "a"));
    } else {
      cluster.broker(2).shard().tidy();
    }

    long end = isWritten ? 21 : 20;
    assertOnBoth(15, end, end);
  }

  @Test
  void promotedTopicKeepsATransactionOpenWhileOneOfItsRecordsIsLeft() {
    copy(0, inTransaction(0, 7), inTransaction(1, 7));
    await(moveStart(2, 1));
    cluster.mirror(partition, State.PROMOTED);

    await(cluster.append(partition, -1, "a"));

    assertOnBoth(1, 1, 3);
  }

  @Test
  void moreTransactionsThanOneRoundTakesAreAllAborted() {
    cluster.configure("t", Map.of());
    copy(0, IntStream.range(0, 1_100).mapToObj(i -> inTransaction(i, i)).toArray(ByteBuf[]::new));
    cluster.mirror(partition, State.ENDING);

    assertEquals(1_100, await(endMirroring()).aborted().size());

    assertOnBoth(0, 2_200, 2_200);
  }
}
