package io.gofka.log.shard.cleaning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.OddBatches;
import io.gofka.log.compact.Throttle;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.CleanLog;
import io.gofka.log.message.CleanerLimits;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.log.message.DeleteRecordsBefore.Deletion;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadResult;
import io.gofka.log.partition.Cleanings;
import io.gofka.log.shard.LogShard;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ShardFixture;
import io.gofka.log.shard.append.BatchesWithOffsets;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.protocol.record.compression.Codec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compaction step by step, and what may come between its steps. */
class ShardCleaningTest {
  private static final Map<String, String> COMPACT =
      Map.of("cleanup.policy", "compact,delete", "segment.ms", "1000", "retention.ms", "-1");

  private final MemoryDisk disk = new MemoryDisk();
  private final ShardFixture fixture = new ShardFixture(disk);
  private final ManualShardHost host = fixture.host();
  private final List<TopicIdPartition> ended = new ArrayList<>();
  private LogShard shard;

  @BeforeEach
  void start() throws IOException {
    fixture.start();
    shard = fixture.shard();
  }

  /** Records whose key is "key-" and their value, in a segment of their own. */
  private void append(TopicIdPartition partition, String... values) {
    List<AppendResult> answers = fixture.append(partition, values);
    host.runAll();
    assertEquals(ErrorCode.NONE, answers.get(0).error());
    host.elapse(2000);
  }

  private TopicIdPartition dirty(String name) {
    TopicIdPartition partition = fixture.create(name, COMPACT);
    append(partition, "a", "b");
    append(partition, "b", "c");
    append(partition, "c", "d");
    append(partition, "active");
    return partition;
  }

  private boolean clean(TopicIdPartition partition) {
    return shard.cleanings().clean(new CleanLog(partition, Cleanings.UNLIMITED), ended::add);
  }

  /** Goes through all steps of the cleanings under way. */
  private void finish() {
    do {
      host.runAll();
    } while (host.runCleaning());
  }

  private List<String> read(TopicIdPartition partition) {
    return fixture.records(partition);
  }

  private static final List<String> BEFORE =
      List.of("0=a", "1=b", "2=b", "3=c", "4=c", "5=d", "6=active");
  private static final List<String> AFTER = List.of("0=a", "2=b", "4=c", "5=d", "6=active");

  @Test
  void dirtiestLogIsCleanedAndReadAtEveryStep() {
    TopicIdPartition clean = dirty("clean");
    assertTrue(clean(clean));
    finish();
    append(clean, "x");
    TopicIdPartition partition = dirty("dirty");
    assertEquals(partition, shard.cleanings().dirtiest().orElseThrow().partition());
    assertTrue(clean(partition));
    assertFalse(clean(partition), "one at a time");
    Set<List<String>> seen = new java.util.LinkedHashSet<>();
    seen.add(read(partition));
    while (ended.size() < 2) {
      if (host.orderedWork() > 0) {
        host.runOrdered();
      } else if (!host.runCleaning()) {
        host.runAll();
      }
      seen.add(read(partition));
    }
    assertEquals(List.of(BEFORE, AFTER), List.copyOf(seen));
    assertTrue(shard.cleanings().dirtiest().isEmpty());
    assertEquals(List.of(clean, partition), ended);
  }

  @Test
  void cleaningKeepsToItsRate() {
    TopicIdPartition partition = dirty("topic");
    long bytes = fixture.log(partition).sizeBytes();
    long fromMs = host.nowMs();
    Throttle throttle = new Throttle(bytes / 10.0, fromMs * 1_000_000);
    CleanerLimits limits = new CleanerLimits(1, 1 << 20, 0.9, 4096, throttle);
    assertTrue(shard.cleanings().clean(new CleanLog(partition, limits), ended::add));
    finish();
    assertEquals(AFTER, read(partition));
    // Three of four segments are read for their keys and to be copied, and most of it is written.
    long tookMs = host.nowMs() - fromMs;
    assertTrue(tookMs >= 15_000 && tookMs <= 30_000, () -> tookMs + " ms");
  }

  @Test
  void nothingIsCleanedAndNoDiskTaskIsRunInALogThatIsBeingCut() {
    TopicIdPartition partition = dirty("topic");
    ShardPartition cut = fixture.partition(partition);
    boolean[] done = new boolean[2];
    shard.truncations().truncateTo(cut, () -> true, 5, isTruncated -> done[0] = isTruncated);
    while (!done[0]) {
      assertFalse(clean(partition));
      assertTrue(shard.cleanings().dirtiest().isEmpty());
      if (cut.isHeld()) {
        shard.work().doInOrder(cut, () -> done[1] = true, () -> {}, () -> {});
      }
      host.runOrdered();
    }
    assertEquals(BEFORE.subList(0, 4), read(partition));
    append(partition, "x");
    append(partition, "active");
    assertFalse(done[1], "it was meant for the log before");
    assertTrue(clean(partition));
    finish();
    assertEquals(List.of("0=a", "2=b", "3=c", "4=x", "5=active"), read(partition));
  }

  @Test
  void lastRecordsStayUntilTheLogGoesOn() {
    TopicIdPartition partition =
        fixture.create(
            "topic", Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "10000"));
    append(partition, "a");
    append(partition, "a");
    host.elapse(20_000);
    assertTrue(shard.cleanings().dirtiest().isEmpty());
    host.runAll();
    assertEquals(2, fixture.log(partition).segmentCount(), "the active one is overdue");
    assertFalse(clean(partition), "a copy would not know that the log ends at 2");
    append(partition, "b");
    assertTrue(clean(partition));
    finish();
    assertEquals(List.of("1=a", "2=b"), read(partition));
  }

  @Test
  void restartKnowsWhatIsClean() throws IOException {
    TopicIdPartition partition = dirty("topic");
    clean(partition);
    finish();
    shard.stop(() -> {});
    host.runAll();
    assertEquals(0, disk.openReferences());
    start();
    assertEquals(AFTER, read(partition));
    assertEquals(6, firstDirtyOffset(partition));
  }

  @Test
  void deletedTopicWaitsForItsCleaningToEndEarly() {
    TopicIdPartition partition = dirty("topic");
    clean(partition);
    fixture.delete(partition);
    host.runAll();
    assertFalse(disk.files(".log").isEmpty(), "not under the hands of the cleaner");
    finish();
    host.advance(120_000);
    finish();
    assertEquals(List.of(), disk.files(""));
    assertEquals(List.of(partition), ended);
  }

  @Test
  void recordsDeletedOnRequestGoOnceTheCleaningHasEnded() {
    TopicIdPartition partition = dirty("topic");
    clean(partition);
    host.runCleaning();
    shard
        .deletion()
        .deleteRecords(
            new DeleteRecordsBefore(List.of(new Deletion(partition, 4)), 30_000), answers -> {});
    host.runAll();
    assertEquals(3, disk.files(LogFiles.INDEX).size(), "none may go yet");
    finish();
    assertEquals(List.of(partition), ended);
    assertEquals(List.of("4=c", "5=d", "6=active"), read(partition));
    assertEquals(List.of(), disk.files(LogFiles.CLEANED));
    assertEquals(1, disk.files(LogFiles.INDEX).size());
    assertEquals(6, firstDirtyOffset(partition), "it has not ended early");
  }

  @Test
  void retentionWaitsForTheCleaningAndLetsItComeToItsEnd() {
    TopicIdPartition partition = dirty("topic");
    Map<String, String> settings = new HashMap<>(COMPACT);
    settings.put("retention.bytes", "1");
    fixture.configure(partition, settings);
    clean(partition);
    do {
      shard.tidy();
      host.runAll();
    } while (host.runCleaning());
    assertEquals(List.of(partition), ended);
    assertEquals(6, firstDirtyOffset(partition));
    assertTrue(fixture.log(partition).logStartOffset() > 0, "what is too much has gone");
  }

  private long firstDirtyOffset(TopicIdPartition partition) {
    return fixture.log(partition).compaction().firstDirtyOffset();
  }

  @Test
  void stopEndsCleaningsEarly() throws IOException {
    TopicIdPartition partition = dirty("topic");
    clean(partition);
    host.runCleaning();
    boolean[] stopped = new boolean[1];
    shard.stop(() -> stopped[0] = true);
    host.runAll();
    assertFalse(stopped[0]);
    finish();
    assertTrue(stopped[0]);
    assertEquals(0, disk.openReferences());
    start();
    assertEquals(BEFORE, read(partition));
  }

  @Test
  void damagedLogIsNotCleanedAndEverythingElseGoesOn() {
    TopicIdPartition other = dirty("other");
    TopicIdPartition partition = dirty("topic");
    String segment = "topic-0/" + LogFiles.name(2, LogFiles.SEGMENT);
    byte[] damaged = disk.content(segment).clone();
    damaged[damaged.length - 1] ^= 1;
    disk.put(segment, damaged);
    clean(partition);
    finish();
    assertEquals(List.of(partition), ended);
    assertEquals(List.of(), disk.files(LogFiles.CLEANED));
    append(partition, "more");
    host.advance(10 * ShardCleaning.RETRY_MS);
    assertEquals(other, shard.cleanings().dirtiest().orElseThrow().partition());
    assertFalse(clean(partition));
    assertTrue(clean(other));
    finish();
    assertEquals(AFTER, read(other));
  }

  /** Base offset, number of records and checksum of each batch. */
  private List<String> batches(TopicIdPartition partition) {
    List<String> found = new ArrayList<>();
    long offset = 0;
    while (offset < fixture.log(partition).logEndOffset()) {
      List<ReadResult> answer =
          fixture.read(partition, offset, 1, 0, IsolationLevel.READ_UNCOMMITTED);
      host.runAll();
      ByteBuf bytes = (ByteBuf) answer.get(0).records().part();
      for (RecordBatch batch : BatchesWithOffsets.check(bytes, 0, 0, 0)) {
        found.add(batch.baseOffset() + " " + batch.recordsCount() + " " + batch.crc());
        offset = batch.nextOffset();
      }
      answer.get(0).records().release();
    }
    return found;
  }

  @ParameterizedTest
  @EnumSource
  void batchThatNobodyCanReadStaysAndReplacesNothing(Codec codec) {
    for (ByteBuf odd :
        List.of(
            OddBatches.cutOff(codec, host.timestampMs(), "a", "b"),
            OddBatches.sameOffsets(codec, host.timestampMs(), "a", "b"))) {
      TopicIdPartition partition = fixture.create("topic-" + ended.size(), COMPACT);
      append(partition, "a", "b");
      // As an earlier release has stored it: what brokers write is not checked.
      fixture.append(partition, odd, Origin.COORDINATOR, 1);
      host.runAll();
      host.elapse(2000);
      append(partition, "b", "c");
      append(partition, "active");
      List<String> before = batches(partition);
      assertTrue(clean(partition));
      finish();
      List<String> after = batches(partition);
      assertTrue(after.get(0).startsWith("0 1 "), after::toString); // Only b came again.
      assertEquals(before.subList(1, 4), after.subList(1, 4));
      assertTrue(shard.cleanings().dirtiest().isEmpty());
    }
  }

  /** Otherwise consumers reading from the beginning would see the value in that batch as valid. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void tombstoneStaysBehindABatchThatCanNotBeCompacted(boolean odd) {
    Map<String, String> settings = new HashMap<>(COMPACT);
    settings.put("delete.retention.ms", "1000");
    settings.put("min.cleanable.dirty.ratio", "0");
    TopicIdPartition partition = fixture.create("topic", settings);
    long timestampMs = host.timestampMs();
    ByteBuf deleted =
        odd
            ? OddBatches.sameOffsets(Codec.NONE, timestampMs, "a", "b")
            : Batches.plain(timestampMs, "a", "b");
    fixture.append(partition, deleted, Origin.COORDINATOR, 1);
    host.runAll();
    host.elapse(2000);
    ByteBuf tombstone =
        new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT)
            .add(host.timestampMs(), Optional.of(Batches.utf8("key-a")), Optional.empty())
            .build();
    fixture.append(partition, tombstone, Origin.CLIENT, 1);
    host.runAll();
    host.elapse(2000);
    for (int round = 0; round < 3; round++) {
      append(partition, "c");
      append(partition, "active");
      assertTrue(clean(partition));
      finish();
    }
    assertEquals(odd, batches(partition).stream().anyMatch(each -> each.startsWith("2 1 ")));
  }

  @Test
  void fullDiskIsTriedAgainLater() {
    TopicIdPartition partition = dirty("topic");
    clean(partition);
    host.runCleaning();
    disk.beforeWrite(
        () -> {
          throw new IOException("no space left");
        });
    finish();
    assertEquals(List.of(partition), ended);
    disk.beforeWrite(() -> {});
    assertTrue(shard.cleanings().dirtiest().isEmpty());
    append(partition, "appends go on");
    host.advance(ShardCleaning.RETRY_MS);
    assertTrue(clean(partition));
    finish();
    Map<String, String> last = new HashMap<>();
    read(partition).forEach(each -> last.put(each.split("=")[1], each));
    assertEquals(6, last.size());
    assertEquals(6, read(partition).size());
  }
}
