package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.MovableClock;
import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.FileReserve;
import io.gofka.platform.disk.memory.MemoryDisks;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.KafkaClients;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The power fails before the kernel has written the small files of a new node and its new logs,
 * which have {@code gofka.durability=os}. The segments have reached the disk. The test finds the
 * unsynced files by itself.
 */
@InCi
class EarlyPowerFailureTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final List<String> VALUES = List.of("a", "b", "c");

  /** What is left of a file's unsynced content. */
  enum Remains {
    NO_FILE,
    EMPTY,
    ZEROS,
    FIRST_HALF,
    FIRST_HALF_AND_ZEROS;

    byte[] of(byte[] content) {
      int kept = this == FIRST_HALF || this == FIRST_HALF_AND_ZEROS ? content.length / 2 : 0;
      int size = this == ZEROS || this == FIRST_HALF_AND_ZEROS ? content.length : kept;
      return Arrays.copyOf(Arrays.copyOf(content, kept), size);
    }
  }

  private final MovableClock clock = new MovableClock();
  private final MemoryDisks disks = new MemoryDisks(64 << 20, clock);
  private final TestNode node =
      new TestNode(new Machine(Optional.of(clock), 1, disks, Optional.of(disks)))
          .with("kafka.gofka.durability", "os")
          .with("kafka.offsets.topic.num.partitions", 1);

  @AfterEach
  void close() {
    node.kill();
    node.close();
  }

  @ParameterizedTest
  @EnumSource
  void nodeStartsWithItsRecordsAndItsName(Remains remains, @TempDir Path folder) throws Exception {
    Disk disk = disks.disk(folder.toString(), FileReserve.none());
    node.with("server.data_dir", folder.resolve("data"))
        .with("kafka.log.dirs", folder.resolve("disk"))
        .start();
    KafkaClients.send(node.address(), ORDERS, VALUES);
    var commit = Map.of(ORDERS, new OffsetAndMetadata(2));
    node.admin().alterConsumerGroupOffsets("billing", commit).all().get();
    String clusterId = node.admin().describeCluster().clusterId().get();
    node.kill();
    SortedMap<String, byte[]> written = filesIn(disk, Disk.ROOT);
    node.losePower();
    SortedMap<String, byte[]> synced = filesIn(disk, Disk.ROOT);
    assertFalse(synced.containsKey("disk/logs/orders-0/partition.metadata"));
    assertTrue(Arrays.equals(written.get("data/node-id"), synced.get("data/node-id")));
    for (var file : written.entrySet()) {
      byte[] content = file.getValue();
      if (file.getKey().endsWith(LogFiles.SEGMENT) || content.length == 0) {
        disk.write(file.getKey(), content); // The journal has the names before the segment's.
      } else if (!Arrays.equals(content, synced.get(file.getKey())) && remains != Remains.NO_FILE) {
        disk.write(file.getKey(), remains.of(content));
      }
    }

    node.start();

    assertEquals(
        List.of(), disk.list("disk/logs").stream().filter(it -> it.endsWith("-stray")).toList());
    assertEquals(clusterId, node.admin().describeCluster().clusterId().get());
    assertEquals(VALUES, KafkaClients.valuesOf(KafkaClients.readAll(node.address(), ORDERS, 3)));
    var offsets = node.admin().listConsumerGroupOffsets("billing");
    assertEquals(commit, offsets.partitionsToOffsetAndMetadata().get());
  }

  private static SortedMap<String, byte[]> filesIn(Disk disk, String folder) throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (String name : disk.list(folder)) {
      String path = folder.isEmpty() ? name : folder + "/" + name;
      if (disk.isFolder(path)) {
        files.putAll(filesIn(disk, path));
      } else {
        files.put(path, disk.read(path, Integer.MAX_VALUE).orElseThrow());
      }
    }
    return files;
  }
}
