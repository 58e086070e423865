package io.gofka.log.shard.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.FindOffsets.Replica;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadRecords.Source;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ShardFixture;
import io.gofka.log.shard.ShardTidying;
import io.gofka.log.shard.work.ShardPools;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.bus.Pool;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A read from disk must not take a truncated segment for a damaged segment. */
class ReadsDuringTruncationTest {
  private static final int MAX_BYTES = 1 << 20;
  private static final int NEW_LEADER = 2;

  private final MemoryDisk disk = new MemoryDisk();
  private final ShardFixture fixture = new ShardFixture(disk);
  private final ManualShardHost host = fixture.host();
  private final List<ErrorCode> answers = new ArrayList<>();
  private TopicIdPartition partition;

  @BeforeEach
  void writeRecordsThatLeaveThePageCache() throws IOException {
    fixture.start();
    partition = fixture.create("topic", Map.of());
    for (String value : List.of("a", "b", "c")) {
      assertEquals(ErrorCode.NONE, fixture.errorOfAppend(partition, value));
      host.elapse(ShardTidying.IDLE_FILE_MS);
    }
    disk.hideResidence();
  }

  @Test
  void fetchBeforeTheTruncationLeavesTheReplicaOnline() {
    fetch();
    beginTruncation();
    if (ShardPools.of(0).reads().kind() == Pool.Kind.ORDERED) {
      host.runBeside(); // In any other pool, the truncation may overtake the read.
    }
    assertTruncatesAndAnswers();
  }

  @Test
  void fetchDuringTheTruncationLeavesTheReplicaOnline() {
    beginTruncation();
    fetch();
    assertTruncatesAndAnswers();
  }

  @Test
  void searchDuringTheTruncationIsRefused() {
    beginTruncation();
    var query = new FindOffsets.Query(partition, -1, FindOffsets.MAX_TIMESTAMP, Replica.ANY);
    fixture
        .shard()
        .queries()
        .findOffsets(
            new FindOffsets(List.of(query), IsolationLevel.READ_UNCOMMITTED),
            found -> answers.add(found.get(0).error()));
    assertTruncatesAndAnswers();
  }

  private void fetch() {
    var request =
        new ReadRecords(
            fixture.nextReadId(),
            List.of(new PartitionRead(partition, 0, MAX_BYTES, -1, -1)),
            1,
            MAX_BYTES,
            0,
            IsolationLevel.READ_UNCOMMITTED,
            Form.BUFFER,
            Source.ANY_REPLICA);
    fixture.shard().reads().read(request, results -> answers.add(results.get(0).error()));
  }

  /** Returns when the worker's next task is the truncation. */
  private void beginTruncation() {
    List<Integer> replicas = List.of(ShardFixture.BROKER, NEW_LEADER);
    fixture.change(partition, new PartitionImage(replicas, List.of(NEW_LEADER), NEW_LEADER, 1, 1));
    fixture
        .shard()
        .truncations()
        .truncateTo(fixture.partition(partition), () -> true, 1, isTruncated -> {});
    while (!fixture.partition(partition).isHeld()) {
      host.runOrdered();
    }
  }

  private void assertTruncatesAndAnswers() {
    host.runOrdered();
    host.runAll();
    assertEquals(1, fixture.log(partition).logEndOffset());
    assertEquals(LogState.SERVING, fixture.state(partition));
    assertEquals(List.of(ErrorCode.NOT_LEADER_OR_FOLLOWER), answers);
  }
}
