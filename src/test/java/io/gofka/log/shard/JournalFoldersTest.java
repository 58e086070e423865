package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.QuietRecovery;
import io.gofka.log.aside.SetAsideFolder;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LogState;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.DiskFaults;
import io.gofka.platform.disk.FileBreakableDisk;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs that are truncated, set aside or replayed while only the journal has their ends. */
@ExtendWith(QuietRecovery.class)
class JournalFoldersTest {
  /** Each power failure keeps another part of the unsynced writes. */
  private static final int POWER_FAILURES = 6;

  /** A roll would sync the records. */
  private static final Map<String, String> ONE_SEGMENT = Map.of("internal.segment.bytes", "100000");

  private static final TopicImage TOPIC = ShardFixture.topic("orders", 1);
  private static final TopicIdPartition ID = TOPIC.partition(0);
  private static final String SEGMENT = LogFiles.segment(ID.toString(), 0);

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void truncatedRecordsDoNotReturnFromTheJournal(int offset) throws IOException {
    var shards = new DivergingShards(ONE_SEGMENT);
    shards.divergeAt(offset);
    shards.elect(2, 1, 3);
    shards.reconnect();
    shards.isolate();

    shards.one.losePower(new Random(1));

    assertEquals(offset, shards.one.log(shards.id).logEndOffset());
    shards.cluster.stop();
  }

  @Test
  void logThatATruncationSetsAsideKeepsItsJournaledEnd() throws IOException {
    assertKeepsJournaledEnd(DivergingShards::reconnect);
  }

  @Test
  void removedReplicaThatIsSetAsideKeepsItsJournaledEnd() throws IOException {
    assertKeepsJournaledEnd(DivergingShards::removeFirstReplica);
  }

  @Test
  void logBeyondRepairKeepsItsJournaledEnd() throws IOException {
    assertKeepsJournaledEnd(
        shards -> {
          LogShard shard = shards.one.shard();
          var partition = shard.table().partition(shards.id).orElseThrow();
          shard.failures().onBeyondRepair(partition, "on purpose");
          shards.cluster.settle();
        });
  }

  /** Broker 1 has the only copy of its records, and sets its whole log aside. */
  private static void assertKeepsJournaledEnd(Consumer<DivergingShards> setAside)
      throws IOException {
    for (int seed = 0; seed < POWER_FAILURES; seed++) {
      var shards = new DivergingShards(ONE_SEGMENT);
      byte[] batches = shards.divergeAt(0);
      shards.electUncleanly(2);
      assertTrue(shards.one.log(shards.id).durability().needsJournal());
      setAside.accept(shards);
      shards.isolate();

      shards.one.losePower(new Random(seed));

      assertSetAside(batches, shards.one.disk());
      shards.cluster.stop();
    }
  }

  @Test
  void folderThatAStartSetsAsideGetsItsJournaledEnd() throws IOException {
    for (int seed = 0; seed < POWER_FAILURES; seed++) {
      var disk = new MemoryDisk();
      var fixture = new ShardFixture(disk);
      byte[] batches = loseJournaledEnd(fixture, disk);
      var elsewhere = new PartitionImage(List.of(2), List.of(2), 2, 1, 1);
      fixture.unseen(
          Images.with(fixture.image(), new TopicImage(TOPIC.id(), ID.topic(), List.of(elsewhere))));

      fixture.start();
      disk.losePower(new Random(seed));

      assertSetAside(batches, disk);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void folderThatAStartSetsAsideGetsItsLostIdAndRecords(boolean hasOwnerFile) throws IOException {
    var disk = new MemoryDisk();
    var fixture = new ShardFixture(disk);
    fixture.withJournals(ShardFixture.LARGE_JOURNAL);
    fixture.change(TOPIC, Map.of("gofka.durability", "fsync"));
    fixture.start();
    assertEquals(ErrorCode.NONE, fixture.errorOfAppend(ID, "journaled"));
    byte[] batches = disk.content(SEGMENT).clone();
    SortedMap<String, byte[]> files = disk.image();
    files.replaceAll((name, bytes) -> name.startsWith(ID + "/") ? new byte[0] : bytes);
    files.keySet().removeIf(name -> !hasOwnerFile && name.endsWith(LogFiles.OWNER));
    disk.restore(files);
    var elsewhere = new PartitionImage(List.of(2), List.of(2), 2, 1, 1);
    fixture.unseen(
        hasOwnerFile
            ? ClusterImage.EMPTY
            : Images.with(
                fixture.image(), new TopicImage(TOPIC.id(), ID.topic(), List.of(elsewhere))));

    fixture.start();

    assertSetAside(batches, disk);
    assertEquals(ID, SetAsideFolder.list(disk).getFirst().note().partition());
  }

  @Test
  void replayWorksOnAFullDisk() throws IOException {
    var disk = new MemoryDisk();
    var faults = new DiskFaults();
    var fixture = new ShardFixture(new FileBreakableDisk(disk, faults, LogFiles::reserveUse));
    loseJournaledEnd(fixture, disk);
    faults.set(new DiskFaults.State(0, true, false));

    fixture.start();

    assertEquals(LogState.SERVING, fixture.state(ID));
    assertEquals(List.of("0=synced", "1=journaled"), fixture.records(ID));
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, fixture.errorOfAppend(ID, "new"));
  }

  /** Leaves the disk as a power failure may. Returns what the segment had before. */
  private static byte[] loseJournaledEnd(ShardFixture fixture, MemoryDisk disk) throws IOException {
    fixture.withJournals(ShardFixture.LARGE_JOURNAL);
    fixture.change(TOPIC, Map.of("gofka.durability", "fsync"));
    fixture.start();
    assertEquals(ErrorCode.NONE, fixture.errorOfAppend(ID, "synced"));
    assertTrue(fixture.stop());
    byte[] synced = disk.content(SEGMENT).clone();
    fixture.start();
    assertEquals(ErrorCode.NONE, fixture.errorOfAppend(ID, "journaled"));
    byte[] all = disk.content(SEGMENT).clone();
    disk.kill();
    disk.put(SEGMENT, synced);
    return all;
  }

  private static void assertSetAside(byte[] batches, MemoryDisk disk) throws IOException {
    List<SetAsideFolder> folders = SetAsideFolder.list(disk);
    assertEquals(1, folders.size());
    assertArrayEquals(batches, DivergingShards.batches(disk, folders.getFirst()));
  }
}
