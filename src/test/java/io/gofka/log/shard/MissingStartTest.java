package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.LogShards;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.replication.ReplicaSettings;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The first segment of a stopped broker's only replica is moved away. */
class MissingStartTest {
  private static final String FIRST = LogFiles.segment("topic-0", 0);

  private final MemoryDisk disk = new MemoryDisk();
  private final ShardFixture fixture = new ShardFixture(disk);
  private TopicIdPartition partition;
  private byte[] moved;

  @BeforeEach
  void moveTheFirstSegmentAway() throws IOException {
    fixture.start();
    partition = fixture.create("topic", Map.of("internal.segment.bytes", "100"));
    List.of("a", "b", "c").forEach(value -> fixture.errorOfAppend(partition, value));
    assertTrue(fixture.stop());
    moved = disk.content(FIRST);
    disk.delete(FIRST);
  }

  @Test
  void segmentThatIsPutBackTooLateIsKept() throws IOException {
    fixture.start();
    assertTrue(fixture.stop());
    disk.put(FIRST, moved);

    fixture.start();

    assertEquals(List.of("1=b", "2=c"), fixture.records(partition));
    assertEquals(List.of(FIRST + LogFiles.DAMAGED), disk.files(LogFiles.DAMAGED));
    assertArrayEquals(moved, disk.content(FIRST + LogFiles.DAMAGED));
  }

  @Test
  void outdatedImageGivesUpNoRecords() throws IOException {
    var host = new ManualShardHost();
    long laterRegistration = fixture.image().metadataOffset() + 1;
    var shard =
        new LogShard(
            ShardFixture.BROKER,
            0,
            new LogShards(1),
            List.of(LogDirectory.open(disk, (topic, index) -> true)),
            new TreeMap<>(),
            (image, topic) -> ShardFixture.config(Map.of()),
            new ReplicaSettings(laterRegistration, 30_000, 5_000, false),
            host,
            host.connect(1));

    shard.start(fixture.image(), () -> {}, failure -> {});
    host.runAll();

    assertEquals(LogState.UNOPENED, shard.table().partition(partition).orElseThrow().state());
    assertEquals(List.of(), disk.files(LogFiles.LOG_START));
  }
}
