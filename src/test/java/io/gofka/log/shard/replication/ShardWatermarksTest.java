package io.gofka.log.shard.replication;

import static io.gofka.log.shard.ShardFixture.BROKER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** High watermarks on the disk are those of the logs that lie there now. */
class ShardWatermarksTest {
  private static final long INTERVAL_MS = ReplicaSettings.ALONE.checkpointIntervalMs();
  private static final TopicPartition NAME = new TopicPartition("orders", 0);

  private final MemoryDisk disk = new MemoryDisk();
  private final ShardFixture fixture = new ShardFixture(disk);

  @BeforeEach
  void start() throws IOException {
    fixture.start();
  }

  @Test
  void newTopicDoesNotInheritWhatADeletedOneOfItsNameHadCommitted() throws IOException {
    TopicIdPartition old = replicated(1);
    fixture.append(old, "a", "b", "c");
    storeAll();
    assertEquals(Map.of(NAME, 3L), WatermarkCheckpoint.readAll(disk));
    fixture.delete(old);
    replicated(2);
    fixture.host().runAll();
    assertEquals(
        Map.of(NAME, 0L), WatermarkCheckpoint.readAll(disk), "after a crash it would count");
  }

  @Test
  void topicCreatedWhileTheBrokerWasDownDoesNotInheritEither() throws IOException {
    TopicIdPartition old = replicated(1);
    fixture.append(old, "a", "b", "c");
    storeAll();
    fixture.delete(old);
    fixture.host().runAll();
    fixture.host().forgetWork(); // It is killed before the next store.
    TopicIdPartition recreated = replicated(2);
    fixture.start();
    assertEquals(0, fixture.log(recreated).highWatermark());
    fixture.host().runAll();
    assertEquals(Map.of(NAME, 0L), WatermarkCheckpoint.readAll(disk));
  }

  @Test
  void filesOfShardsThatAreNoMoreGoOnceOthersHaveWrittenWhatTheySay() throws IOException {
    TopicIdPartition partition = replicated(1);
    fixture.append(partition, "a", "b", "c");
    storeAll();
    var stale = new TreeMap<>(Map.of(NAME, 1L, new TopicPartition("gone", 3), 7L));
    disk.write(WatermarkCheckpoint.file(1), WatermarkCheckpoint.encode(stale));
    fixture.start();
    storeAll();
    assertEquals(2, files());
    for (int i = 0; i < 20; i++) {
      storeAll();
    }
    assertEquals(1, files());
    assertEquals(Map.of(NAME, 3L), WatermarkCheckpoint.readAll(disk));
  }

  private long files() throws IOException {
    return disk.list(Disk.ROOT).stream()
        .filter(name -> name.startsWith(WatermarkCheckpoint.file(0)))
        .count();
  }

  private void storeAll() {
    fixture.host().runAll();
    fixture.host().advance(INTERVAL_MS);
    fixture.host().runAll();
  }

  /** The only partition of a topic whose other replica is out of sync. */
  private TopicIdPartition replicated(int id) {
    var state = new PartitionImage(List.of(BROKER, 2), List.of(BROKER), BROKER, 0, 0);
    var topic = new TopicImage(new UUID(1, id), NAME.topic(), List.of(state));
    fixture.change(topic, Map.of());
    return topic.partition(0);
  }
}
