package io.gofka.log.shard.append;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendResult;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.ForwardingDisk;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A shard whose log directory has a journal. */
class JournalTest {
  private static final Map<String, String> FSYNC = Map.of("gofka.durability", "fsync");
  private static final TopicImage TOPIC = ShardFixture.topic("orders", 100);
  private static final TopicIdPartition FIRST = TOPIC.partition(0);
  private static final String LARGE = "x".repeat(128 * 1024);
  private static final int PAGE_BYTES = 4096;

  private final MemoryDisk disk = new MemoryDisk();
  private final ShardFixture fixture = new ShardFixture(disk);
  private final ManualShardHost host = fixture.host();

  @BeforeEach
  void start() throws IOException {
    fixture.withJournals(1 << 20);
    fixture.change(TOPIC, FSYNC);
    fixture.start();
  }

  @Test
  void smallAppendsOfManyPartitionsShareOneSync() {
    appendToAll("creates the folder");
    long before = disk.syncs();

    appendToAll("small");

    assertEquals(before + 1, disk.syncs());
  }

  @Test
  void recordIsNeitherAcknowledgedNorReadableBeforeItsBlockIsSynced() {
    List<AppendResult> answer = fixture.append(FIRST, "a");

    assertEquals(1, fixture.log(FIRST).logEndOffset());
    assertEquals(0, fixture.log(FIRST).highWatermark());
    assertEquals(List.of(), answer);

    host.runAll();

    assertEquals(1, fixture.log(FIRST).highWatermark());
    assertEquals(ErrorCode.NONE, answer.getFirst().error());
  }

  @Test
  void appendIsRefusedWhenTheLeadershipEndsWhileTheJournalHangs() {
    TopicIdPartition moving = fixture.create("moving", FSYNC);
    host.runAll();
    List<AppendResult> answer =
        fixture.append(moving, Batches.plain(host.timestampMs(), "a"), Origin.CLIENT, -1);

    var followed = new PartitionImage(List.of(ShardFixture.BROKER, 2), List.of(2), 2, 1, 1);
    fixture.change(new TopicImage(moving.topicId(), "moving", List.of(followed)), FSYNC);
    host.endTurn();

    assertEquals(
        List.of(ErrorCode.NOT_LEADER_OR_FOLLOWER),
        answer.stream().map(AppendResult::error).toList());
  }

  @Test
  void appendBehindUnsyncedRecordsSyncsThemToo() {
    TopicIdPartition changed = fixture.create("changed", Map.of("gofka.durability", "os"));
    assertEquals(ErrorCode.NONE, fixture.errorOfAppend(changed, "unsynced"));
    disk.syncing(true); // So that a worker writes, while the setting changes.
    List<AppendResult> answer = fixture.append(changed, "behind");

    fixture.configure(changed, FSYNC);
    host.runAll();

    assertEquals(ErrorCode.NONE, answer.getFirst().error());
    assertEquals(2, fixture.log(changed).flushedOffset());
  }

  @Test
  void journalRestsWhileTheDiskIsFull() throws IOException {
    var isFull = new AtomicBoolean(true);
    var full =
        new ForwardingDisk(disk) {
          @Override
          public boolean refusesWrites(long bytes) {
            return isFull.get();
          }
        };
    fixture.start(List.of(full), new TreeMap<>());
    append("while full");
    long syncs = disk.syncs();
    host.advance(JournalCheckpoints.RETRY_MS);
    host.runAll();
    assertEquals(syncs, disk.syncs());
    assertFalse(journalHas("while full"));

    isFull.set(false);
    host.advance(JournalCheckpoints.RETRY_MS);
    host.runAll();
    append("with room");

    assertTrue(journalHas("with room"));
  }

  @Test
  void segmentIsSyncedOnceTheJournalHasAMegabyteOfIt() throws IOException {
    fixture.withJournals(8 << 20); // No checkpoint begins.
    fixture.start();
    String value = "x".repeat(50_000); // The key repeats it.
    for (int i = 0; i < 10; i++) {
      append(value);
    }
    assertEquals(0, fixture.log(FIRST).flushedOffset());

    append(value);
    append(value);

    assertEquals(11, fixture.log(FIRST).flushedOffset());
  }

  @Test
  void largeAppendIsWrittenOnlyToItsSegment() {
    append(LARGE);

    assertEquals(1, fixture.log(FIRST).flushedOffset());
    assertFalse(journalHas("xxxx"));
  }

  @Test
  void lostFolderIsRestored() throws IOException {
    append("a");
    append("b");

    restartWithout(FIRST + "/");

    assertEquals(List.of("0=a", "1=b"), fixture.records(FIRST));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void damageInAJournaledBatchCostsNothing(boolean isUnreadable) throws IOException {
    append("a");
    append("b");
    append("c");
    String segment = disk.files(LogFiles.SEGMENT).getFirst();
    int lastByteOfB = disk.content(segment).length / 3 * 2 - 1;
    if (isUnreadable) {
      disk.makeUnreadable(segment, lastByteOfB);
    } else {
      disk.flip(segment, lastByteOfB, 0);
    }

    disk.kill();
    fixture.start();

    assertFalse(disk.hasRot(segment));
    assertEquals(List.of("0=a", "1=b", "2=c"), fixture.records(FIRST));
  }

  @Test
  void topicThatIsCreatedAgainGetsNoRecordsOfItsPredecessor() throws IOException {
    TopicIdPartition deleted = fixture.create("again", FSYNC);
    assertEquals(ErrorCode.NONE, fixture.errorOfAppend(deleted, "old"));
    fixture.delete(deleted);
    host.runAll();
    TopicIdPartition created = fixture.create("again", FSYNC);
    host.runAll();

    restartWithout("again-0");

    assertEquals(List.of(), fixture.records(created));
  }

  @Test
  void batchesBehindADamagedBlockAreKeptInAFile() throws IOException {
    append("a");
    append("b");
    append("third");
    SortedMap<String, byte[]> image = disk.image();
    byte[] journal = image.get(LogFiles.JOURNAL + 0).clone();
    journal[2 * PAGE_BYTES + 100] ^= 1;
    disk.put(LogFiles.JOURNAL + 0, journal);

    restartWithout(FIRST + "/0");

    assertEquals(List.of("0=a"), fixture.records(FIRST));
    assertTrue(fixture.log(FIRST).durability().lacksJournaledRecords());
    assertTrue(has(disk.files(LogFiles.UNREPLAYED).getFirst(), "third"));
  }

  @Test
  void logThatHasGoneOnWithoutTheJournalIsNotContinuedFromIt() throws IOException {
    append("a");
    append("b");
    SortedMap<String, byte[]> files = disk.image();
    files.keySet().removeIf(name -> !name.startsWith(LogFiles.JOURNAL));
    restartWithout("");
    append("other");
    assertTrue(fixture.stop());
    files.putAll(disk.image());
    disk.restore(files);

    fixture.start();

    assertEquals(List.of("0=other"), fixture.records(FIRST));
  }

  @Test
  void cleanStopDeletesTheJournal() {
    append("a");

    assertTrue(fixture.stop());

    assertEquals(List.of(), journalFiles());
    assertEquals(0, disk.openReferences());
  }

  @Test
  void recordsLeaveTheJournalWithinTwoHours() {
    append("secret");
    assertTrue(journalHas("secret"));

    for (int minute = 0; minute < 120; minute++) {
      host.advance(TimeUnit.MINUTES.toMillis(1));
      host.runAll();
    }

    assertFalse(journalHas("secret"));
    assertEquals(1, fixture.log(FIRST).flushedOffset());
  }

  private void append(String value) {
    assertEquals(ErrorCode.NONE, fixture.errorOfAppend(FIRST, value));
  }

  private void appendToAll(String value) {
    List<List<AppendResult>> answers = new ArrayList<>();
    for (int i = 0; i < TOPIC.partitions().size(); i++) {
      answers.add(fixture.arrive(TOPIC.partition(i), value));
    }
    host.runAll();
    answers.forEach(answer -> assertEquals(ErrorCode.NONE, answer.getFirst().error()));
  }

  private void restartWithout(String prefix) throws IOException {
    SortedMap<String, byte[]> files = disk.image();
    files.keySet().removeIf(name -> name.startsWith(prefix));
    disk.restore(files);
    fixture.start();
  }

  private List<String> journalFiles() {
    return disk.files("").stream().filter(name -> name.startsWith(LogFiles.JOURNAL)).toList();
  }

  private boolean journalHas(String text) {
    return journalFiles().stream().anyMatch(name -> has(name, text));
  }

  private boolean has(String file, String text) {
    return new String(disk.content(file), StandardCharsets.ISO_8859_1).contains(text);
  }
}
