package io.gofka.log.shard.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.FindOpenTransactions;
import io.gofka.log.message.FindOpenTransactions.Found;
import io.gofka.log.message.FindOpenTransactions.Open;
import io.gofka.log.shard.ShardFixture;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ShardOpenTransactionsTest {
  private static final int MAX_TIMEOUT_MS = 1_000;

  private final ShardFixture fixture = new ShardFixture(new MemoryDisk());
  private TopicIdPartition partition;
  private long beganMs;

  @BeforeEach
  void start() throws IOException {
    fixture.start();
    partition = fixture.create("orders", Map.of());
    beganMs = fixture.host().timestampMs();
  }

  private void write(long producerId, int sequence) {
    var records = Batches.transactional(producerId, 0, sequence, beganMs, "v");
    List<AppendResult> answer = fixture.append(partition, records, Origin.COORDINATOR, 1);
    fixture.host().endTurn();
    assertEquals(ErrorCode.NONE, answer.get(0).error());
  }

  private Found find(int most, long afterMs) {
    fixture.host().elapse(beganMs + afterMs - fixture.host().timestampMs());
    List<Found> found = new ArrayList<>();
    ShardOpenTransactions.find(
        fixture.shard().table(),
        fixture.host(),
        new FindOpenTransactions(most),
        MAX_TIMEOUT_MS,
        found::add);
    return found.get(0);
  }

  @Test
  void oldestTransactionsAreListedWithWhatTheyHoldBack() {
    assertEquals(new Found(List.of(), 0, 0), find(5, 0));
    write(7, 0);
    write(8, 0);
    write(7, 1);
    Open first = new Open(partition.topicPartition(), 7, (short) 0, 0, 3, beganMs, beganMs);
    Open second = new Open(partition.topicPartition(), 8, (short) 0, 1, 2, beganMs, beganMs);
    assertEquals(new Found(List.of(first, second), 0, 3), find(5, 0));
    assertEquals(List.of(first), find(1, 0).oldest());
  }

  @Test
  void partitionIsLateFiveMinutesAfterTheLongestTimeout() {
    write(7, 0);
    write(8, 0);
    assertEquals(0, find(0, MAX_TIMEOUT_MS + 300_000).latePartitions());
    assertEquals(1, find(0, MAX_TIMEOUT_MS + 300_001).latePartitions());
  }
}
