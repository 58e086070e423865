package io.gofka.log.shard.directory;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendResult;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionMetadata;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.disk.FaultyDisk.Fault;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several folders with a partition's name: which one is its own, and how the others go. */
class PartitionFoldersTest extends TwoDirectories {
  private static final String FOLDER = ID + "/";
  private static final int OTHER_BROKER = ShardFixture.BROKER + 1;

  // ---- of a topic that was deleted while its directory was away

  /** The topic lies in /b, which is away when it is deleted and created again. */
  private TopicIdPartition createAgainWithoutItsDirectory() throws IOException {
    assertEquals("/b", directory());
    restart(List.of(a), new TreeMap<>(Map.of("/b", "is not mounted")));
    fixture.delete(ID);
    host.runAll();
    TopicIdPartition again = fixture.create(ID.topic(), Map.of());
    fixture.append(again, "new");
    host.runAll();
    return again;
  }

  private void assertServed(TopicIdPartition again) {
    assertEquals(LogState.SERVING, fixture.state(again));
    assertEquals(List.of("0=new"), fixture.records(again));
  }

  @Test
  void folderOfAnOlderTopicIsSetAsideWhenItsDirectoryIsBack() throws IOException {
    move("/b");
    appendMany(0, 3);
    TopicIdPartition again = createAgainWithoutItsDirectory();
    restart();
    assertServed(again);
    assertTrue(memoryB.files(LogFiles.SEGMENT).get(0).contains(LogDirectory.STRAY_SUFFIX));
    restart();
    assertServed(again);
  }

  @Test
  void folderOfAnOlderTopicDoesNotCountThoughItWasMovedMoreOften() throws IOException {
    appendMany(0, 3);
    move("/b");
    finishMove();
    TopicIdPartition again = createAgainWithoutItsDirectory();
    restart();
    assertServed(again);
    restart();
    assertServed(again);
  }

  @Test
  void folderOfAnOlderTopicIsNoReasonToForgetThatADirectoryIsAway() throws IOException {
    move("/b");
    appendMany(0, 3);
    TopicIdPartition again = createAgainWithoutItsDirectory();
    restart(List.of(b), new TreeMap<>(Map.of("/a", "is not mounted")));
    assertEquals(LogState.UNOPENED, fixture.state(again));
    restart();
    assertServed(again);
  }

  @Test
  void newLogIsMadeOnceTheFolderOfAnOlderTopicIsSetAside() throws IOException {
    move("/b");
    appendMany(0, 3);
    restart(List.of(a), new TreeMap<>(Map.of("/b", "is not mounted")));
    fixture.delete(ID);
    TopicIdPartition again = fixture.create(ID.topic(), Map.of());
    restart();
    fixture.append(again, "new");
    host.runAll();
    assertServed(again);
    restart();
    assertServed(again);
  }

  @Test
  void folderOfAnotherTopicDoesNotBecomePartOfANewLog() throws IOException {
    byte[] other =
        PartitionMetadata.encode(new TopicIdPartition(new UUID(1, 2), ID.topic(), ID.partition()));
    memoryA.put(FOLDER + LogFiles.PARTITION_METADATA, other);
    List<AppendResult> answer = append("refused");
    host.runAll();
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, answer.get(0).error());
    assertArrayEquals(other, memoryA.content(FOLDER + LogFiles.PARTITION_METADATA));
    restart();
    assertEquals(List.of("v0"), appendMany(0, 1));
  }

  // ---- that a power failure has left without its topic id

  /** The number of records after a restart without the files, and without the owner's name. */
  private long recordsWithout(int leader, String... files) throws IOException {
    appendMany(0, 3);
    shard.tidy(); // The recovery point writes the leader epochs.
    host.runAll();
    memoryA.files(LogFiles.OWNER).forEach(memoryA::delete);
    for (String file : files) {
      memoryA.delete(FOLDER + file);
    }
    List<Integer> replicas = List.of(ShardFixture.BROKER, OTHER_BROKER);
    fixture.change(ID, new PartitionImage(replicas, replicas, leader, 1, 1));
    restart();
    return fixture.log(ID).logEndOffset();
  }

  @Test
  void unsyncedFolderWithoutATopicIdIsSetAsideWhenAnotherBrokerLeads() throws IOException {
    assertEquals(
        0,
        recordsWithout(
            OTHER_BROKER,
            LogFiles.PARTITION_METADATA,
            LogFiles.SYNCED_OFFSET,
            LogFiles.LEADER_EPOCHS));
    assertTrue(memoryA.files(LogFiles.SEGMENT).get(0).contains(LogDirectory.STRAY_SUFFIX));
  }

  @Test
  void syncedFolderWithoutATopicIdIsKept() throws IOException {
    assertEquals(3, recordsWithout(OTHER_BROKER, LogFiles.PARTITION_METADATA));
  }

  @ParameterizedTest
  @ValueSource(ints = {PartitionImage.NO_LEADER, ShardFixture.BROKER})
  void folderThatAnotherFileProvesToBeTheTopicsIsKept(int leader) throws IOException {
    assertEquals(3, recordsWithout(leader, LogFiles.PARTITION_METADATA, LogFiles.SYNCED_OFFSET));
  }

  /** Creates the topic again, and puts back the old folder's files with this ending, but no id. */
  private TopicIdPartition createAgainOverOldFiles(String ending) {
    appendMany(0, 3);
    Map<String, byte[]> old = new TreeMap<>();
    memoryA.files(ending).forEach(name -> old.put(name, memoryA.content(name).clone()));
    fixture.delete(ID);
    host.runAll();
    TopicIdPartition again = fixture.create(ID.topic(), Map.of());
    host.runAll();
    old.forEach(memoryA::put);
    memoryA.put(FOLDER + LogFiles.PARTITION_METADATA, new byte[0]);
    return again;
  }

  @ParameterizedTest
  @ValueSource(strings = {LogFiles.SEGMENT, ""})
  void newTopicDoesNotServeTheRecordsOfADeletedTopic(String ending) throws IOException {
    TopicIdPartition again = createAgainOverOldFiles(ending);
    restart();
    fixture.append(again, "new");
    host.runAll();
    assertServed(again);
  }

  @Test
  void unsyncedRecordsOfADeletedTopicAreKnownByTheNameOfTheirOwner() throws IOException {
    TopicIdPartition again = createAgainOverOldFiles("");
    for (String file : memoryA.files("")) {
      if (file.startsWith(FOLDER) && !file.endsWith(LogFiles.SEGMENT)) {
        memoryA.put(file, new byte[0]);
      }
    }
    assertEquals(
        1, memoryA.files(LogFiles.OWNER).stream().filter(it -> it.startsWith(FOLDER)).count());
    restart();
    assertEquals(0, fixture.log(again).logEndOffset());
  }

  @Test
  void newLogDoesNotWriteItsIdIntoAFolderWithUnknownRecords() throws IOException {
    TopicIdPartition again = createAgainOverOldFiles(LogFiles.SEGMENT);
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, fixture.errorOfAppend(again, "refused"));
    restart();
    assertEquals(0, fixture.log(again).logEndOffset());
  }

  @Test
  void recordsThatARecoveryHasSyncedKeepTheirTopicId() throws IOException {
    for (int seed = 0; seed < 20; seed++) {
      TopicIdPartition topic = fixture.create("topic" + seed, Map.of());
      fixture.append(topic, "new");
      host.runAll();
      fixture.configure(topic, Map.of("flush.messages", "1000"));
      restart();
      assertEquals(1, fixture.log(topic).flushedOffset());
      a.losePower(new Random(seed));
      b.losePower(new Random(seed));
      restart();
      assertServed(topic);
    }
  }

  // ---- of a partition that lies in another directory now

  @Test
  void logThatHasMovedBackIsNotTakenForItsOldCopy() throws IOException {
    List<String> values = appendMany(0, 20);
    restart(); // Syncs the names of the segments, which the move would have to do.
    a.failSyncOfRoot();
    move("/b");
    finishMove();
    assertEquals("/b", directory());
    a.heal();
    move("/a");
    finishMove();
    host.advance(ShardFolders.REMOVAL_RETRY_MS);
    finishMove();
    assertEquals("/a", directory());
    host.advance(ShardFolders.REMOVAL_RETRY_MS);
    finishMove();
    restart();
    assertEquals("/a", directory());
    assertEquals(values, values());
    assertEquals(List.of(), memoryB.files(LogFiles.SEGMENT));
  }

  /** Until the log has just been opened in its new directory, and the old copy is still there. */
  private void moveButKeepTheOldCopy(String directory) {
    move(directory);
    for (int i = 0; i < 1_000 && !directory.equals(directory()); i++) {
      host.runSome();
    }
    assertEquals(directory, directory());
  }

  @Test
  void newTopicIsNotMadeWhereAnOldCopyIsInTheWay() throws IOException {
    appendMany(0, 20);
    moveButKeepTheOldCopy("/b");
    a.fail(Fault.EIO, 1, false);
    finishMove();
    fixture.delete(ID);
    finishMove();
    TopicIdPartition again = fixture.create(ID.topic(), Map.of());
    fixture.append(again, "new");
    host.runAll();
    assertServed(again);
    host.advance(ShardFolders.REMOVAL_RETRY_MS);
    host.runAll();
    restart();
    assertServed(again);
    assertEquals(List.of(), memoryA.files(LogFiles.SEGMENT), "the old copy is gone");
  }

  @Test
  void spaceOfADeletedTopicIsFreedThoughItsNewNameWasNotDurableAtOnce() {
    appendMany(0, 20);
    a.failSyncOfRoot();
    fixture.delete(ID);
    host.runAll();
    a.heal();
    host.advance(ShardFolders.RENAME_RETRY_MS);
    host.runAll();
    host.advance(120_000); // More than file.delete.delay.ms.
    host.runAll();
    assertEquals(List.of(), memoryA.files(LogFiles.SEGMENT));
  }

  // ---- how often it was moved

  private void putCount(MemoryDisk disk, String content) {
    disk.put(FOLDER + LogFiles.MOVES, content.getBytes(StandardCharsets.US_ASCII));
  }

  /** Moved to /b, then back to /a, with both copies there and the newer one in /a. */
  private List<String> moveThereAndBack() {
    List<String> values = appendMany(0, 10);
    move("/b");
    finishMove();
    values.addAll(appendMany(10, 10));
    moveButKeepTheOldCopy("/a");
    return values;
  }

  @Test
  void olderCopyIsNotTakenBecauseTheCountOfTheNewerIsDamaged() throws IOException {
    List<String> values = moveThereAndBack();
    byte[] count = memoryA.content(FOLDER + LogFiles.MOVES).clone();
    String text = new String(count, StandardCharsets.US_ASCII);
    for (String damaged : List.of("", "x", "0" + text.substring(1))) {
      putCount(memoryA, damaged);
      restart();
      assertEquals(LogState.OFFLINE, fixture.state(ID), damaged);
    }
    memoryA.put(FOLDER + LogFiles.MOVES, count);
    restart();
    assertEquals("/a", directory());
    assertEquals(values, values());
  }

  @Test
  void countsWithoutAStampAreReadAsTheyWereWritten() throws IOException {
    List<String> values = moveThereAndBack();
    putCount(memoryA, "12");
    putCount(memoryB, "11");
    restart();
    assertEquals("/a", directory());
    assertEquals(values, values());
  }

  @Test
  void logWithADamagedCountCanBeMoved() throws IOException {
    List<String> values = appendMany(0, 10);
    putCount(memoryA, "x");
    moveButKeepTheOldCopy("/b");
    putCount(memoryA, "1000000");
    restart();
    assertEquals("/b", directory());
    assertEquals(values, values());
  }
}
