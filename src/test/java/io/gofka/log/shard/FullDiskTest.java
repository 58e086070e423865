package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.OsDurability;
import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.log.message.DeleteRecordsBefore.Deleted;
import io.gofka.log.message.DeleteRecordsBefore.Deletion;
import io.gofka.log.partition.LogState;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.disk.FaultyDisk;
import io.gofka.platform.disk.FaultyDisk.Fault;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.support.InCi;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Old records go though nothing can be written any more, not even that they are gone: on a full
 * disk that is what helps. And whenever the process ends meanwhile, the next one opens the log.
 */
@ExtendWith(QuietRecovery.class)
class FullDiskTest {
  private static final int RECORDS = 8;
  private static final long REMOVAL_DELAY_MS = 60_000;

  private final MemoryDisk memory = new MemoryDisk();
  private final FaultyDisk disk = new FaultyDisk(memory, "memory");
  private final ShardFixture fixture = new ShardFixture(disk);
  private final ManualShardHost host = fixture.host();
  private TopicIdPartition partition;

  /** Each record has a segment of its own. */
  @BeforeEach
  void fill() throws IOException {
    fixture.start();
    partition = fixture.create("topic", keeping(-1, -1));
    for (int i = 0; i < RECORDS; i++) {
      fixture.append(partition, "value" + i);
      host.runAll();
      host.elapse(1_000);
    }
    disk.fail(Fault.FULL, 1, true);
  }

  private static Map<String, String> keeping(long retentionMs, long retentionBytes) {
    Map<String, String> settings = new HashMap<>();
    settings.put("internal.segment.bytes", "100");
    settings.put("flush.messages", "1");
    settings.put("file.delete.delay.ms", Long.toString(REMOVAL_DELAY_MS));
    settings.put("retention.ms", Long.toString(retentionMs));
    settings.put("retention.bytes", Long.toString(retentionBytes));
    return settings;
  }

  private void tidy() {
    fixture.shard().tidy();
    host.runAll();
  }

  private void pass(long durationMs) {
    host.advance(durationMs);
    host.runAll();
  }

  private List<String> namesOfSegments() {
    return memory.files(LogFiles.SEGMENT);
  }

  private int bytesOfDeleted() {
    return memory.files(LogFiles.DELETED).stream()
        .mapToInt(name -> memory.content(name).length)
        .sum();
  }

  private void restart() throws IOException {
    memory.kill();
    fixture.start();
  }

  /** Space was freed. */
  private void heal() {
    disk.heal();
    for (int i = 0; i < 8; i++) {
      pass(ShardRetries.MAX_TRIAL_MS);
    }
    assertEquals(LogState.SERVING, fixture.state(partition));
  }

  @Test
  void shorterRetentionFreesSpace() throws IOException {
    fixture.configure(partition, keeping(-1, 250));
    tidy();
    assertEquals(LogState.WRITES_REFUSED, fixture.state(partition), "nothing can be written");
    tidy();
    pass(REMOVAL_DELAY_MS);
    assertEquals(fixture.log(partition).segmentCount(), namesOfSegments().size());
    assertTrue(namesOfSegments().size() < RECORDS / 2, namesOfSegments().toString());
    assertEquals(0, bytesOfDeleted());
    List<String> records = fixture.records(partition);
    restart();
    heal();
    assertEquals(records, fixture.records(partition));
  }

  @Test
  void recordsDeletedOnRequestFreeSpaceThoughTheRequestHasFailed() throws IOException {
    List<Deleted> answer = new ArrayList<>();
    fixture
        .shard()
        .deletion()
        .deleteRecords(
            new DeleteRecordsBefore(List.of(new Deletion(partition, 5)), 30_000), answer::addAll);
    host.runAll();
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, answer.get(0).error());
    tidy();
    pass(REMOVAL_DELAY_MS);
    assertEquals(RECORDS - 5, namesOfSegments().size());
    assertEquals(0, bytesOfDeleted());
    restart();
    heal();
    assertEquals(List.of("5=value5", "6=value6", "7=value7"), fixture.records(partition));
  }

  @Test
  void logThatHasExpiredAsAWholeKeepsItsEndOffset() throws IOException {
    fixture.configure(partition, keeping(1_000, -1));
    pass(10_000);
    tidy();
    tidy();
    restart();
    heal();
    assertEquals(RECORDS, fixture.log(partition).logEndOffset());
    assertEquals(List.of(), fixture.records(partition));
  }

  @Test
  void restartFreesWhatWasDeletedBeforeItNeedsRoomItself() throws IOException {
    fixture.configure(partition, keeping(-1, 250));
    tidy();
    tidy();
    assertTrue(bytesOfDeleted() > 0, "the files wait for their removal");
    restart();
    assertEquals(0, bytesOfDeleted());
    heal();
  }

  /** Room is kept for everything but records. */
  @Test
  void recordsAreReadAndDeletedWhileNoneAreTaken() throws IOException {
    disk.fail(Fault.RECORDS, 1, true);
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, fixture.errorOfAppend(partition, "refused"));
    pass(ShardRetries.MAX_TRIAL_MS);
    assertEquals(LogState.FULL, fixture.state(partition));
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, fixture.errorOfAppend(partition, "refused"));
    List<Deleted> answer = new ArrayList<>();
    fixture
        .shard()
        .deletion()
        .deleteRecords(
            new DeleteRecordsBefore(List.of(new Deletion(partition, 5)), 30_000), answer::addAll);
    host.runAll();
    assertEquals(ErrorCode.NONE, answer.get(0).error());
    List<String> left = List.of("5=value5", "6=value6", "7=value7");
    assertEquals(left, fixture.records(partition));
    restart();
    assertEquals(left, fixture.records(partition));
    disk.heal();
    assertEquals(ErrorCode.NONE, fixture.errorOfAppend(partition, "taken"));
  }

  @Test
  void retentionGoesOnWhileNoRecordsAreTaken() throws IOException {
    disk.fail(Fault.RECORDS, 1, true);
    fixture.errorOfAppend(partition, "refused");
    pass(ShardRetries.MAX_TRIAL_MS);
    fixture.configure(partition, keeping(-1, 250));
    tidy();
    pass(REMOVAL_DELAY_MS);
    assertEquals(LogState.FULL, fixture.state(partition));
    assertTrue(namesOfSegments().size() <= RECORDS / 2, namesOfSegments().toString());
    heal();
    assertEquals(ErrorCode.NONE, fixture.errorOfAppend(partition, "taken"));
  }

  @ParameterizedTest
  @EnumSource(names = {"RECORDS", "FULL"})
  void tieredLogMakesRoomWithExactlyWhatIsInTheBucket(Fault fault) throws IOException {
    disk.heal();
    fixture.tier(
        partition, new TierPointer(1, "manifest", 0, 5, fixture.log(partition).epochAt(4)));
    tidy();
    assertEquals(0, fixture.log(partition).logStartOffset());

    disk.fail(fault, 1, true);
    fixture.errorOfAppend(partition, "refused");
    pass(ShardRetries.MAX_TRIAL_MS);
    pass(REMOVAL_DELAY_MS);
    assertEquals("topic-0/00000000000000000005.log", namesOfSegments().get(0));
    assertEquals(0, bytesOfDeleted());
    restart();
    heal();
    assertEquals(List.of("5=value5", "6=value6", "7=value7"), fixture.records(partition));
  }

  /**
   * The log is tiered late, so there is no snapshot where it will begin, nor space for one.
   *
   * @return the offset of a producer's only batch, which was the last to be deleted
   */
  private long makeRoomUpToAProducersBatch() {
    disk.heal();
    long offset = produce().baseOffset();
    for (int i = 0; i < 5; i++) {
      assertEquals(ErrorCode.NONE, fixture.errorOfAppend(partition, "later"));
    }
    int epoch = fixture.log(partition).epochAt(offset);
    fixture.tier(partition, new TierPointer(1, "manifest", 0, offset + 1, epoch));
    disk.fail(Fault.FULL, 1, true);
    fixture.errorOfAppend(partition, "refused");
    pass(ShardRetries.MAX_TRIAL_MS);
    pass(REMOVAL_DELAY_MS);
    assertEquals(offset + 1, fixture.log(partition).logStartOffset());
    return offset;
  }

  @Test
  void tieredLogWritesASnapshotAsSoonAsItHasMadeRoom() throws IOException {
    long offset = makeRoomUpToAProducersBatch();
    for (String name : memory.files(LogFiles.PRODUCERS)) {
      memory.delete(name); // As after rolls that have failed.
    }
    heal();
    restart();
    assertEquals(offset, produce().baseOffset(), "the batch is a repeated one");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void tieredLogThatWasRestartedWithoutRoomKnowsItsProducersAfterATruncation(
      boolean hasEmptySnapshot) throws IOException {
    long offset = makeRoomUpToAProducersBatch();
    if (hasEmptySnapshot) { // An unsynced one, after a power failure.
      memory.write(LogFiles.producers(fixture.log(partition).folder(), offset + 1), new byte[0]);
    }
    restart();
    heal();
    fixture
        .shard()
        .truncations()
        .truncateTo(fixture.partition(partition), () -> true, offset + 2, isTruncated -> {});
    host.runAll();
    disk.losePower(new Random(1));
    fixture.start();
    assertEquals(offset + 2, fixture.log(partition).logEndOffset());
    assertEquals(offset, produce().baseOffset(), "the batch is a repeated one");
  }

  /** Expires all records, so that the log rolls while the disk has no room for the snapshot. */
  private long expireAProducersBatchOnAFullDisk(boolean tiered) {
    disk.heal();
    long offset = produce().baseOffset();
    for (String name : memory.files(LogFiles.PRODUCERS)) {
      assertTrue(name.compareTo(LogFiles.producers("topic-0", offset + 1)) < 0, name);
    }
    disk.fail(Fault.FULL, 1, true);
    Map<String, String> settings = keeping(tiered ? -1 : 1, -1);
    settings.put("local.retention.ms", "1");
    fixture.configure(partition, settings);
    host.elapse(1_000);
    if (tiered) {
      int epoch = fixture.log(partition).epochAt(offset);
      fixture.tier(partition, new TierPointer(1, "manifest", 0, offset + 1, epoch));
    }
    for (int i = 0; i < 3; i++) {
      pass(REMOVAL_DELAY_MS);
      tidy();
    }
    assertTrue(namesOfSegments().size() <= 2, "room is made: " + namesOfSegments());
    return offset;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repeatedBatchIsRecognisedAfterACrashWithoutRoomForASnapshot(boolean tiered)
      throws IOException {
    long offset = expireAProducersBatchOnAFullDisk(tiered);
    restart();
    heal();
    assertEquals(offset, produce().baseOffset());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repairWritesTheMissingSnapshotAndDeletesTheLastSegment(boolean tiered) throws IOException {
    long offset = expireAProducersBatchOnAFullDisk(tiered);
    disk.fail(Fault.RECORDS, 1, true);
    pass(ShardRetries.MAX_TRIAL_MS);
    assertEquals(List.of(LogFiles.segment("topic-0", offset + 1)), namesOfSegments());
    restart();
    heal();
    assertEquals(offset, produce().baseOffset());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void segmentWithoutASnapshotIsDeletedWhenItsProducersHaveExpired(boolean tiered)
      throws IOException {
    long offset = expireAProducersBatchOnAFullDisk(tiered);
    long expirationMs = 86_400_000;
    fixture.log(partition).updateConfig(OsDurability.log(keeping(-1, -1), expirationMs));
    host.elapse(expirationMs);
    tidy();
    pass(REMOVAL_DELAY_MS);
    assertEquals(List.of(LogFiles.segment("topic-0", offset + 1)), namesOfSegments());
    assertEquals(0, bytesOfDeleted());
    restart();
    heal();
    assertEquals(offset + 1, fixture.log(partition).logEndOffset());
  }

  private AppendResult produce() {
    ByteBuf batch = Batches.produced(7, 0, 0, ManualShardHost.NOW, "once");
    List<AppendResult> answer = fixture.append(partition, batch, Origin.CLIENT, 1);
    host.runAll();
    return answer.get(0);
  }

  /** More and more expires, and the process or the machine stops at any moment of it. */
  @Test
  @InCi
  void crashAtAnyMomentLeavesALogThatIsServedAgain() throws IOException {
    for (int change = 1; change <= 40; change++) {
      for (long seed = 0; seed < 5; seed++) {
        FullDiskTest run = new FullDiskTest();
        run.fill();
        try {
          run.crashAfter(change, new Random(seed));
        } catch (IOException | RuntimeException | AssertionError failure) {
          throw new AssertionError("change " + change + ", seed " + seed, failure);
        }
      }
    }
  }

  private void crashAfter(int change, Random random) throws IOException {
    memory.dieAfter(change);
    boolean all = random.nextBoolean();
    for (int kept = 450; kept >= 150; kept -= 100) {
      fixture.configure(partition, all ? keeping(10L * kept, -1) : keeping(-1, kept));
      tidy();
      if (random.nextInt(3) == 0) {
        pass(REMOVAL_DELAY_MS);
      }
    }
    if (random.nextBoolean()) {
      disk.losePower(random);
    } else {
      memory.kill();
    }
    memory.dieAfter(0);
    fixture.start();
    heal();
    assertEquals(RECORDS, fixture.log(partition).logEndOffset());
    List<String> records = fixture.records(partition);
    for (int i = 0; i < records.size(); i++) {
      int offset = RECORDS - records.size() + i;
      assertEquals(offset + "=value" + offset, records.get(i));
    }
  }
}
