package io.gofka.log.shard.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.tls.LogLines;
import io.gofka.log.Batches;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadRecords.Source;
import io.gofka.log.message.ReadResult;
import io.gofka.log.message.ReadResult.AbortedTransaction;
import io.gofka.log.shard.LogShard;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.TieredShards;
import io.gofka.metadata.image.TierPointer;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.support.Hang;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Fetches and searches of a leader that has removed what it has uploaded. */
class TieredReadsTest {
  private static final int MIB = 1 << 20;
  private static final long NOW = ManualShardHost.NOW;

  private TieredShards tiered;
  private ManualShardHost host;
  private LogShard shard;

  @BeforeEach
  void start() throws IOException {
    tiered = new TieredShards();
    host = tiered.cluster.broker(1).host();
    shard = tiered.cluster.broker(1).shard();
    tiered.commit(TierPointer.EMPTY);
    tiered.cluster.configure(
        TieredShards.TOPIC, Map.of("internal.segment.bytes", "100", "local.retention.bytes", "0"));
  }

  @AfterEach
  void stop() {
    tiered.cluster.stop();
  }

  private PartitionRead at(long offset) {
    return new PartitionRead(tiered.id, offset, MIB, -1, -1);
  }

  /** The list has the answer as soon as there is one. */
  private List<ReadResult> fetch(IsolationLevel isolation, int maxBytes, PartitionRead... reads) {
    List<ReadResult> results = new ArrayList<>();
    shard
        .reads()
        .read(new ReadRecords(1, List.of(reads), 1, maxBytes, 5_000, isolation), results::addAll);
    tiered.cluster.settle();
    return results;
  }

  private List<ReadResult> fetch(PartitionRead... reads) {
    return fetch(IsolationLevel.READ_UNCOMMITTED, MIB, reads);
  }

  /** Of its batches; releases them. */
  private static List<Long> offsets(ReadResult result) {
    assertEquals(ErrorCode.NONE, result.error());
    List<Long> offsets = new ArrayList<>();
    for (ByteBuf bytes = ((ByteBuf) result.records().part()).duplicate(); bytes.isReadable(); ) {
      RecordBatch batch = new RecordBatch(bytes, bytes.readerIndex());
      offsets.add(batch.baseOffset());
      bytes.skipBytes(batch.sizeInBytes());
    }
    result.records().release();
    return offsets;
  }

  private void uploadFourOfSix() throws IOException {
    tiered.appendPlain(6);
    tiered.upload(4);
    assertEquals(List.of(4L, 6L), tiered.local(1));
  }

  private void assertFetchFailsAfterItsWait() {
    List<ReadResult> results = fetch(at(0));
    assertEquals(List.of(), results);
    tiered.cluster.advance(500);
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, results.get(0).error());
  }

  private void endHang() {
    host.downloadsHang = false;
    while (!host.downloads.isEmpty()) {
      host.downloads.remove().run();
    }
    tiered.cluster.settle();
  }

  @Test
  void readerPassesFromTheBucketToTheLocalLogWhileUploadsGoOn() throws IOException {
    tiered.appendPlain(12);
    tiered.upload(3);
    List<Long> read = new ArrayList<>();
    for (int fetches = 0; fetches < 12 && read.size() < 12; fetches++) {
      read.addAll(offsets(fetch(at(read.size())).get(0)));
      if (fetches < 2) {
        tiered.upload(6 + 3 * fetches);
      }
    }
    assertEquals(LongStream.range(0, 12).boxed().toList(), read);
  }

  @Test
  void committedReadGetsTheAbortedTransactionsOfItsRecordsOnly() throws IOException {
    tiered.produceInTransaction(5, 0);
    tiered.end(5, EndTxnMarker.Type.ABORT);
    tiered.produceInTransaction(5, 1);
    tiered.end(5, EndTxnMarker.Type.COMMIT);
    tiered.produceInTransaction(6, 0);
    tiered.end(6, EndTxnMarker.Type.ABORT);
    tiered.appendPlain(1);
    tiered.upload(5);
    var expected =
        Map.of(
            0, List.of(new AbortedTransaction(5, 0)),
            2, List.<AbortedTransaction>of(),
            4, List.of(new AbortedTransaction(6, 4)));
    expected.forEach(
        (offset, aborted) -> {
          ReadResult committed = fetch(IsolationLevel.READ_COMMITTED, 1, at(offset)).get(0);
          assertEquals(List.of((long) offset), offsets(committed));
          assertEquals(aborted, committed.abortedTransactions());
        });
    ReadResult uncommitted = fetch(at(0)).get(0);
    assertEquals(List.of(0L, 1L), offsets(uncommitted));
    assertEquals(List.of(), uncommitted.abortedTransactions());
  }

  @Test
  void fetchWaitsForTheBucketNoLongerThanItsSettingAndLocalRecordsDoNotWait() throws IOException {
    uploadFourOfSix();
    TopicIdPartition other = tiered.cluster.lead("other", 1, 0, 1);
    tiered.cluster.settle();
    host.downloadsHang = true;
    List<ReadResult> late = fetch(at(0));
    tiered.cluster.advance(400);
    assertEquals(List.of(), late);
    tiered.cluster.advance(100);
    assertEquals(List.of(), offsets(late.get(0)));
    assertEquals(6, late.get(0).highWatermark());

    var local = new PartitionRead(other, 0, MIB, -1, -1);
    List<ReadResult> woken = fetch(at(0), local);
    tiered.cluster.append(other, 1, "value");
    tiered.cluster.settle();
    assertEquals(List.of(0L), offsets(woken.get(1)));
    assertEquals(List.of(0L), offsets(fetch(at(0), local).get(1)));

    endHang();
    List<ReadResult> both = fetch(local, at(0));
    assertEquals(List.of(0L), offsets(both.get(0)));
    assertEquals(List.of(0L, 1L), offsets(both.get(1)));
    List<ReadResult> small = fetch(IsolationLevel.READ_UNCOMMITTED, 1, local, at(0));
    assertEquals(List.of(0L), offsets(small.get(0)));
    assertEquals(List.of(), offsets(small.get(1)));
  }

  @Test
  void fetchThatHasNoRoomForTheBucketsNextBatchDoesNotWaitForItsMinimum() throws IOException {
    uploadFourOfSix();
    assertEquals(List.of(0L, 1L), offsets(fetch(at(0)).get(0)));
    TopicIdPartition other = tiered.cluster.lead("other", 1, 0, 1);
    tiered.cluster.settle();
    tiered.cluster.append(other, 1, "value");
    tiered.cluster.settle();
    var reads = List.of(new PartitionRead(other, 0, MIB, -1, -1), at(0));
    List<ReadResult> results = new ArrayList<>();
    var request = new ReadRecords(2, reads, 100, 100, 5_000, IsolationLevel.READ_UNCOMMITTED);
    shard.reads().read(request, results::addAll);
    assertTimeoutPreemptively(Hang.LIMIT, tiered.cluster::settle);
    assertEquals(List.of(0L), offsets(results.get(0)));
    assertEquals(List.of(), offsets(results.get(1)));
  }

  @Test
  void followerThatHasJustAdoptedRefusesNoEpochAsOutOfRange() throws IOException {
    tiered.appendPlain(4);
    tiered.upload(4);
    tiered.connect();
    assertEquals(List.of(4L, 4L), tiered.local(2));
    List<ErrorCode> errors = new ArrayList<>();
    for (long offset : List.of(2, 4)) {
      var reads = List.of(new PartitionRead(tiered.id, offset, MIB, -1, 0));
      var request =
          new ReadRecords(
              1, reads, 0, MIB, 0, IsolationLevel.READ_COMMITTED, Form.BUFFER, Source.ANY_REPLICA);
      tiered.cluster.broker(2).shard().reads().read(request, all -> errors.add(all.get(0).error()));
    }
    assertEquals(List.of(ErrorCode.NOT_LEADER_OR_FOLLOWER, ErrorCode.NONE), errors);
  }

  @Test
  void failureOfTheBucketIsAStorageErrorUntilItIsBack() throws IOException {
    uploadFourOfSix();
    tiered.isBucketDown = true;
    assertFetchFailsAfterItsWait();
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, tiered.find(NOW).error());
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, tiered.find(FindOffsets.MAX_TIMESTAMP).error());
    assertEquals(List.of(4L), offsets(fetch(at(4)).get(0)));
    tiered.isBucketDown = false;
    tiered.cluster.advance(1_000);
    assertEquals(List.of(0L, 1L), offsets(fetch(at(0)).get(0)));
  }

  @Test
  void missingObjectIsLoggedOnceForAllFetches() throws IOException {
    uploadFourOfSix();
    String key = "cluster/topic/0/1-0-00000000.log";
    tiered.bucket.delete(key);
    try (LogLines lines = new LogLines(ShardRemoteReads.class)) {
      for (int i = 0; i < 5; i++) {
        assertFetchFailsAfterItsWait();
      }
      assertEquals(1, lines.count(key));
    }
  }

  @Test
  void manifestThatWasSweptIsLookedUpInTheNewerPointer() throws IOException {
    uploadFourOfSix();
    host.downloadsHang = true;
    List<ReadResult> results = fetch(at(0));
    List<FindOffsets.Found> found = new ArrayList<>();
    var query = new FindOffsets.Query(tiered.id, -1, NOW);
    shard
        .queries()
        .findOffsets(
            new FindOffsets(List.of(query), IsolationLevel.READ_UNCOMMITTED), found::addAll);
    tiered.upload(5);
    tiered.bucket.delete("cluster/topic/0/1-0-00000000.manifest");
    endHang();
    assertEquals(List.of(0L, 1L), offsets(results.get(0)));
    assertEquals(0, found.get(0).offset());
  }

  @Test
  void pieceThatRetentionHasJustRemovedIsOutOfRange() throws IOException {
    uploadFourOfSix();
    host.downloadsHang = true;
    List<ReadResult> results = fetch(at(0));
    tiered.raiseStart(4);
    tiered.bucket.keys().forEach(tiered.bucket::delete);
    endHang();
    assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE, results.get(0).error());
  }

  @Test
  void specialOffsetsFollowThePointer() throws IOException {
    assertEquals(-1, tiered.offset(FindOffsets.LATEST_TIERED));
    assertEquals(-1, tiered.offset(FindOffsets.EARLIEST_PENDING_UPLOAD));
    uploadFourOfSix();
    assertEquals(3, tiered.offset(FindOffsets.LATEST_TIERED));
    assertEquals(4, tiered.offset(FindOffsets.EARLIEST_PENDING_UPLOAD));
    tiered.raiseStart(5);
    assertEquals(5, tiered.offset(FindOffsets.EARLIEST_PENDING_UPLOAD));
    tiered.upload(6);
    assertEquals(-1, tiered.offset(FindOffsets.EARLIEST_PENDING_UPLOAD));
  }

  @Test
  void timesAreFoundInTheBucketAndInTheLocalLog() throws IOException {
    for (long time : List.of(10, 50, 20, 40, 30, 45).stream().map(ms -> NOW + ms).toList()) {
      tiered.cluster.append(tiered.id, 1, Batches.plain(time, "value"));
      tiered.cluster.settle();
    }
    tiered.upload(4);
    assertEquals(List.of(4L, 6L), tiered.local(1));
    assertEquals(1, tiered.offset(NOW + 41));
    assertEquals(1, tiered.offset(FindOffsets.MAX_TIMESTAMP));
    tiered.raiseStart(2);
    assertEquals(2, tiered.offset(0));
    assertEquals(3, tiered.offset(NOW + 30));
    assertEquals(5, tiered.offset(NOW + 41));
    assertEquals(5, tiered.offset(FindOffsets.MAX_TIMESTAMP));
    assertEquals(-1, tiered.offset(NOW + 46));
  }
}
