package io.gofka.log.shard.append;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.Inbox;
import io.gofka.log.Interception;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.LogShard;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ShardFixture;
import io.gofka.log.shard.table.AppendQueue;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.ForwardingFile;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.compression.Codec;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What becomes of the appends of one turn of the loop: in which order, written how, refused why.
 */
class AppendTurnsTest {
  private static final short ACKS_ALL = -1;

  private final MemoryDisk disk = new MemoryDisk();
  private final ShardFixture fixture = new ShardFixture(disk);
  private final ManualShardHost host = fixture.host();
  private LogShard shard;

  @BeforeEach
  void start() throws IOException {
    fixture.start();
    shard = fixture.shard();
  }

  private TopicIdPartition create(Map<String, String> overrides) {
    return fixture.create("topic", overrides);
  }

  /** Of its two replicas only the leader is in sync. */
  private TopicIdPartition createWithOneInSync() {
    TopicIdPartition topic = create(Map.of());
    List<Integer> alone = List.of(ShardFixture.BROKER);
    List<Integer> replicas = List.of(ShardFixture.BROKER, ShardFixture.BROKER + 1);
    fixture.change(topic, new PartitionImage(replicas, alone, ShardFixture.BROKER, 0, 1));
    return topic;
  }

  private Inbox<AppendResult> append(TopicIdPartition partition, ByteBuf records, int acks) {
    return new Inbox<>(fixture.append(partition, records, Origin.CLIENT, acks));
  }

  private Inbox<AppendResult> append(TopicIdPartition partition, String value) {
    return new Inbox<>(fixture.append(partition, value));
  }

  /** With more to come in the same turn of the loop. */
  private Inbox<AppendResult> arrive(TopicIdPartition partition, String value) {
    return new Inbox<>(fixture.arrive(partition, value));
  }

  @Test
  void firstRecordsOfManyPartitionsAreWrittenByAWorker() {
    int count = ShardWrites.MAX_OPENED_ON_LOOP + 10;
    TopicImage topic = ShardFixture.topic("topic", count);
    fixture.change(topic, Map.of());
    List<Inbox<AppendResult>> answers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      answers.add(arrive(topic.partition(i), "a"));
    }
    host.endTurn();
    assertEquals(10, answers.stream().filter(Inbox::isEmpty).count());
    assertEquals(1, host.writes(), "one change of threads for all of them");
    host.runAll();
    answers.forEach(inbox -> assertEquals(0, inbox.only().baseOffset()));
    assertFalse(append(topic.partition(count - 1), "open by now").isEmpty());
  }

  @Test
  void firstRecordsShareAWorkerAlsoWhileTheDiskSyncs() {
    int count = ShardWrites.MAX_OPENED_ON_LOOP + 10;
    TopicImage topic = ShardFixture.topic("topic", count);
    fixture.change(topic, Map.of());
    disk.syncing(true);
    List<Inbox<AppendResult>> answers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      answers.add(arrive(topic.partition(i), "a"));
    }
    host.endTurn();
    assertTrue(answers.stream().allMatch(Inbox::isEmpty), "the loop writes nothing");
    assertEquals(1, host.writes());
    host.runAll();
    answers.forEach(inbox -> assertEquals(0, inbox.only().baseOffset()));
  }

  @Test
  void onlySmallBatchesAreCheckedOnTheLoopOnceItsTurnHasTakenLong() {
    TopicIdPartition topic = create(Map.of());
    TopicIdPartition other = fixture.create("other", Map.of());
    arrive(topic, "a");
    host.elapse(10);
    Inbox<AppendResult> small = arrive(topic, "b");
    Inbox<AppendResult> larger = arrive(other, "c".repeat(AppendChecks.SMALL_BYTES));
    host.endTurn();
    assertEquals(1, small.only().baseOffset());
    assertTrue(larger.isEmpty());
    host.runAll();
    assertEquals(0, larger.only().baseOffset());
  }

  @Test
  void flushIntervalHoldsAlsoForWhatAWorkerHasWritten() {
    TopicImage topic = ShardFixture.topic("topic", ShardWrites.MAX_OPENED_ON_LOOP + 1);
    fixture.change(topic, Map.of("flush.ms", "100"));
    host.runAll();
    int partitions = topic.partitions().size();
    for (int i = 0; i < partitions; i++) {
      arrive(topic.partition(i), "a");
    }
    host.runAll();

    host.advance(100);
    host.runAll();

    for (int i = 0; i < partitions; i++) {
      assertEquals(1, fixture.log(topic.partition(i)).flushedOffset(), "partition " + i);
    }
  }

  @Test
  void bugInOnePartitionIsNoMatterOfOthersThatTheSameWorkerHasWritten() throws IOException {
    int first = ShardWrites.MAX_OPENED_ON_LOOP;
    Disk faulty =
        Interception.of(
            Disk.class,
            new MemoryDisk(),
            (method, arguments, result) ->
                method.equals("open") && arguments[0].equals(segment(first))
                    ? new LostFile((DiskFile) result)
                    : result);
    ShardFixture many = new ShardFixture(faulty);
    many.start();
    TopicImage topic = ShardFixture.topic("topic", first + 3);
    many.change(topic, Map.of());
    List<Inbox<AppendResult>> answers = new ArrayList<>();
    for (int i = 0; i < first + 3; i++) {
      answers.add(new Inbox<>(many.arrive(topic.partition(i), "a")));
    }
    many.host().runAll();
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, answers.get(first).only().error());
    assertEquals(LogState.OFFLINE, many.state(topic.partition(first)));
    answers.remove(first);
    answers.forEach(inbox -> assertEquals(0, inbox.only().baseOffset()));
  }

  private static String segment(int partition) {
    return LogFiles.segment("topic-" + partition, 0);
  }

  /** The log can't take it over. */
  private static final class LostFile extends ForwardingFile {
    LostFile(DiskFile file) {
      super(file);
    }

    @Override
    public DiskFile retain() {
      throw new LinkageError("as if");
    }
  }

  @Test
  void whatATurnBringsForAPartitionIsWrittenAtOnceAndInItsOrder() {
    TopicIdPartition topic = create(Map.of());
    TopicIdPartition other = fixture.create("other", Map.of());
    Inbox<AppendResult> first = arrive(topic, "a");
    Inbox<AppendResult> elsewhere = arrive(other, "b");
    Inbox<AppendResult> second = arrive(topic, "c");
    List<Boolean> together = new ArrayList<>();
    disk.beforeWrite(() -> together.add(first.isEmpty() == second.isEmpty()));
    host.endTurn();
    assertEquals(0, first.only().baseOffset());
    assertEquals(1, second.only().baseOffset());
    assertEquals(0, elsewhere.only().baseOffset());
    assertEquals(List.of(true, true, true), together);
  }

  /** So many wait for nothing but the end of the turn: the disk has not been asked yet. */
  @Test
  void noAppendIsRefusedForAllThatComeInTheSameTurn() {
    TopicIdPartition topic = create(Map.of());
    List<Inbox<AppendResult>> answers = new ArrayList<>();
    for (int i = 0; i < AppendQueue.MAX_WAITING + 10; i++) {
      answers.add(arrive(topic, "a"));
    }
    host.endTurn();
    for (int i = 0; i < answers.size(); i++) {
      assertEquals(i, answers.get(i).only().baseOffset());
    }
  }

  @Test
  void answerThatCanNotBeGivenCostsNobodyElseHis() {
    TopicIdPartition topic = create(Map.of());
    ByteBuf records = Batches.plain(host.timestampMs(), "a");
    shard
        .appends()
        .append(
            new AppendRecords(
                List.of(new PartitionAppend(topic, records)), Origin.CLIENT, (short) 1, 1000),
            results -> {
              throw new OutOfMemoryError("of the test");
            });
    records.release();
    Inbox<AppendResult> second = arrive(topic, "b");
    Inbox<AppendResult> elsewhere = arrive(fixture.create("other", Map.of()), "c");
    host.endTurn();
    assertEquals(1, second.only().baseOffset());
    assertEquals(0, elsewhere.only().baseOffset());
    assertEquals(2, append(topic, "d").only().baseOffset());
  }

  @Test
  void whatComesInTheTurnOfTheStopIsAnswered() {
    TopicIdPartition topic = create(Map.of());
    Inbox<AppendResult> answer = arrive(topic, "a");
    assertTrue(fixture.stop());
    host.endTurn();
    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, answer.only().error());
  }

  @Test
  void appendsWaitBehindOneThatIsInflated() {
    TopicIdPartition topic = create(Map.of("cleanup.policy", "compact"));
    Inbox<AppendResult> inflated =
        append(topic, Batches.compressed(Codec.GZIP, host.timestampMs(), "a".repeat(1_000_000)), 1);
    Inbox<AppendResult> plain = append(topic, "b");
    assertTrue(inflated.isEmpty() && plain.isEmpty());
    host.runAll();
    assertEquals(0, inflated.only().baseOffset());
    assertEquals(1, plain.only().baseOffset());
  }

  @Test
  void acksAllNeedsTheMinimumOfInSyncReplicas() {
    TopicIdPartition topic = createWithOneInSync();
    fixture.configure(topic, Map.of("min.insync.replicas", "2"));
    ByteBuf records = Batches.plain(host.timestampMs(), "a");
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, append(topic, records, ACKS_ALL).only().error());
    assertEquals(ErrorCode.NONE, append(topic, "a").only().error());
  }

  @Test
  void acksAllNeedsThemWhenItsTurnHasCome() {
    TopicIdPartition topic = createWithOneInSync();
    ByteBuf records = Batches.plain(host.timestampMs(), "a");
    Inbox<AppendResult> answer =
        new Inbox<>(fixture.arrive(topic, records, Origin.CLIENT, ACKS_ALL));
    fixture.configure(topic, Map.of("min.insync.replicas", "2"));
    host.endTurn();
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, answer.only().error());
    assertEquals(0, append(topic, "b").only().baseOffset());
  }

  @Test
  void acksAllNeedsNoMoreInSyncReplicasThanThereAre() {
    TopicIdPartition topic = create(Map.of("min.insync.replicas", "2"));
    ByteBuf records = Batches.plain(host.timestampMs(), "a");
    assertEquals(ErrorCode.NONE, append(topic, records, ACKS_ALL).only().error());
  }
}
