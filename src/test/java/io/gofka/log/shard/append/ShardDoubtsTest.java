package io.gofka.log.shard.append;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.FindDoubtfulTransactions.Found;
import io.gofka.log.shard.ShardFixture;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.EndTxnMarker;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ShardDoubtsTest {
  private final ShardFixture fixture = new ShardFixture(new MemoryDisk());

  private ErrorCode append(TopicIdPartition partition, ByteBuf records, Origin origin) {
    List<AppendResult> answer = fixture.append(partition, records, origin, 1);
    fixture.host().endTurn();
    return answer.get(0).error();
  }

  @Test
  void transactionThatHoldsUpALaterCommitMarkerIsNamedOnce() throws IOException {
    fixture.start();
    TopicIdPartition partition = fixture.create("orders", Map.of());
    long nowMs = fixture.host().timestampMs();
    ByteBuf records = Batches.transactional(7, 5, 0, nowMs, "v");
    assertEquals(ErrorCode.NONE, append(partition, records, Origin.COORDINATOR));
    ByteBuf marker = Batches.marker(EndTxnMarker.Type.COMMIT, 7, 7, 0, nowMs);
    assertEquals(
        ErrorCode.CONCURRENT_TRANSACTIONS, append(partition, marker, Origin.MARKER_OF_NEXT_EPOCH));

    Found found = fixture.shard().doubts().find();
    assertEquals(List.of(found.unended().get(0).writer()), found.blocking());
    assertEquals(List.of(), fixture.shard().doubts().find().blocking());
  }

  @Test
  void youngTransactionThatHoldsUpAMarkerIsReportedUntilItEnds() throws IOException {
    fixture.start();
    TopicIdPartition partition = fixture.create("orders", Map.of());
    long nowMs = fixture.host().timestampMs();
    for (long producerId = 1; producerId <= 101; producerId++) {
      ByteBuf records = Batches.transactional(producerId, 5, 0, nowMs, "v");
      assertEquals(ErrorCode.NONE, append(partition, records, Origin.COORDINATOR));
    }
    List<Long> oldest = LongStream.rangeClosed(1, 100).boxed().toList();
    List<Long> all = LongStream.rangeClosed(1, 101).boxed().toList();
    assertEquals(oldest, reportedProducerIds());

    for (long producerId : List.of(1L, 101L)) {
      ByteBuf later = Batches.marker(EndTxnMarker.Type.ABORT, producerId, 7, 0, nowMs);
      assertEquals(
          ErrorCode.CONCURRENT_TRANSACTIONS, append(partition, later, Origin.MARKER_OF_NEXT_EPOCH));
    }
    assertEquals(all, reportedProducerIds());
    assertEquals(all, reportedProducerIds(), "a transaction is ended only if it is found twice");

    ByteBuf own = Batches.marker(EndTxnMarker.Type.ABORT, 101, 6, 0, nowMs);
    assertEquals(ErrorCode.NONE, append(partition, own, Origin.MARKER_OF_NEXT_EPOCH));
    assertEquals(oldest, reportedProducerIds());
  }

  private List<Long> reportedProducerIds() {
    return fixture.shard().doubts().find().unended().stream()
        .map(open -> open.writer().producer().producerId())
        .toList();
  }
}
