package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.CleanLog;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadRecords.Source;
import io.gofka.log.message.ReadResult;
import io.gofka.log.message.ReadResult.AbortedTransaction;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.partition.Cleanings;
import io.gofka.log.shard.ReplicatedShards.Broker;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a follower knows of transactions, and what it tells read_committed consumers. */
class ReplicatedTransactionsTest {
  private static final int PLENTY = 1 << 20;
  private static final long PRODUCER = 7;

  private ReplicatedShards cluster;
  private Broker leader;
  private Broker follower;
  private TopicIdPartition partition;

  @BeforeEach
  void start() throws IOException {
    cluster = new ReplicatedShards(2);
    leader = cluster.broker(1);
    follower = cluster.broker(2);
    cluster.start();
    cluster.configure(
        "t",
        Map.of(
            "cleanup.policy", "compact",
            "internal.segment.bytes", "500",
            "min.cleanable.dirty.ratio", "0",
            "delete.retention.ms", "0",
            "min.insync.replicas", "1"));
    partition = cluster.lead("t", 1, 1, 1, 2);
    cluster.connect(1, 2);
    cluster.settle();
  }

  @AfterEach
  void stop() {
    cluster.stop();
  }

  private void writeInTransaction(String value) {
    ByteBuf records = Batches.transactional(PRODUCER, 0, 0, leader.host().timestampMs(), value);
    var append = new PartitionAppend(partition, records);
    leader
        .shard()
        .appends()
        .append(
            new AppendRecords(List.of(append), Origin.COORDINATOR, (short) 1, 1_000), done -> {});
    records.release();
    cluster.advance(100);
  }

  private void abort() {
    var marker =
        new PartitionMarker(
            partition, PRODUCER, (short) 0, MarkerEpoch.SAME, 0, EndTxnMarker.Type.ABORT);
    leader.shard().markers().write(new WriteTransactionMarkers(List.of(marker)), done -> {});
    cluster.advance(100);
  }

  private void fillSegments() {
    cluster.fill(partition, 600, 150);
    cluster.advance(100);
  }

  /** Enough rounds to remove a transaction's records and then its marker. */
  private void compactLeader() {
    for (int round = 0; round < 4; round++) {
      fillSegments();
      CleanLog request = new CleanLog(partition, Cleanings.UNLIMITED);
      assertTrue(leader.shard().cleanings().clean(request, ended -> {}));
      while (leader.host().runCleaning()) {
        cluster.settle();
      }
    }
  }

  private ReadResult readCommitted(Broker broker, long offset) {
    List<ReadResult> answer = new ArrayList<>();
    broker
        .shard()
        .reads()
        .read(
            new ReadRecords(
                0,
                List.of(new PartitionRead(partition, offset, PLENTY, -1, -1)),
                1,
                PLENTY,
                0,
                IsolationLevel.READ_COMMITTED,
                Form.BUFFER,
                Source.ANY_REPLICA),
            answer::addAll);
    broker.host().runAll();
    return answer.get(0);
  }

  private boolean leaderHasMarkerAt(long offset) {
    ReadResult read = readCommitted(leader, offset);
    ByteBuf bytes = (ByteBuf) read.records().part();
    RecordBatch first = new RecordBatch(bytes, bytes.readerIndex());
    boolean found = first.isControl() && first.recordsCount() > 0;
    read.records().release();
    return found;
  }

  // KIP-392.
  @Test
  void followerLoadsTheAbortedTransactionsOfAnIdleSegment() {
    writeInTransaction("a");
    abort();
    fillSegments();
    cluster.advance(ShardTidying.IDLE_FILE_MS + 1_000);
    follower.shard().tidy();
    cluster.settle();
    assertFalse(follower.log(partition).segments().get(0).knowsAborted());

    ReadResult read = readCommitted(follower, 0);

    read.records().release();
    assertEquals(ErrorCode.NONE, read.error());
    assertEquals(List.of(new AbortedTransaction(PRODUCER, 0)), read.abortedTransactions());
  }

  /**
   * Without the marker, the transaction would stay open on the follower, until the producer's next
   * marker commits its records.
   */
  @Test
  void followerThatHasMissedAnExpiredMarkerForgetsItsTransaction() throws IOException {
    writeInTransaction("a");
    assertEquals(1, follower.log(partition).logEndOffset());
    cluster.cut(1, 2);
    abort();
    cluster.advance(60_000);
    assertEquals(List.of(1), cluster.state(partition).isr());
    assertTrue(leaderHasMarkerAt(1));
    compactLeader();
    assertFalse(leaderHasMarkerAt(1), "a broker that is away keeps no marker");

    cluster.connect(1, 2);
    cluster.advance(5_000);

    ReadResult read = readCommitted(follower, 0);
    read.records().release();
    assertEquals(leader.log(partition).logEndOffset(), read.lastStableOffset());
    assertEquals(List.of(1, 2), cluster.state(partition).isr());
    cluster.assertEqualLogs(partition);
  }
}
