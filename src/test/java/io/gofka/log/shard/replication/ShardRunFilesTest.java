package io.gofka.log.shard.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.log.Batches;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.LogShards;
import io.gofka.log.partition.LogAppend;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.LogWithTrailingGap;
import io.gofka.log.partition.PartitionMetadata;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.report.RunFile;
import io.gofka.log.report.RunFile.State;
import io.gofka.log.shard.LogShard;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ShardFixture;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.ReportReplicasCommand;
import io.gofka.protocol.message.TopicRecord;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shard of broker 1, which is in the last known ELR of a partition without a leader. */
class ShardRunFilesTest {
  private static final TopicIdPartition ORDERS =
      new TopicIdPartition(Images.id("orders"), "orders", 0);
  private static final RunFile.Name FILE = new RunFile.Name(0, new LogShards(1));

  private record Sent(
      ReportReplicasCommand report, Consumer<Void> answer, Consumer<Throwable> failure) {}

  private final MemoryDisk disk = new MemoryDisk();
  private final ManualShardHost host = new ManualShardHost();
  private final Deque<Sent> sent = new ArrayDeque<>();
  private ClusterImage image;
  private LogShard shard;
  private boolean started;
  private UUID lastServedId = Uuids.ZERO;

  @Test
  void startAndNewFileWaitUntilTheLossIsCommitted() throws IOException {
    start();
    sent.remove().failure().accept(new ApiException(ErrorCode.REQUEST_TIMED_OUT, "no controller"));
    host.advance(60_000);
    host.runAll();
    assertFalse(started);
    assertEquals(Map.of(), RunFile.readAll(disk, FILE));

    assertEquals(1, answer().losses().size());
    assertTrue(started);
    assertEquals(State.CACHED, noted());
  }

  @Test
  void logGoesOnSyncingUntilTheFileTakesThePromiseBack() throws IOException {
    start();
    answer();
    setDurability("fsync");
    host.runAll();
    assertEquals(State.SYNCED, noted());

    setDurability("os");
    assertTrue(partition().config().fsync());
    host.runAll();
    assertFalse(partition().config().fsync());
    disk.losePower(new Random(1));
    assertEquals(State.CACHED, noted());
  }

  @Test
  void cutDamageCountsAsALossUntilAStartHasReportedIt() throws IOException {
    String folder = LogDirectory.folderOf(ORDERS);
    disk.createFolder(folder);
    disk.put(LogFiles.in(folder, LogFiles.PARTITION_METADATA), PartitionMetadata.encode(ORDERS));
    disk.put(LogFiles.segment(folder, 0), new byte[100]);
    killAndStartInIsr();
    assertTrue(sent.remove().report().losses().get(0).lost());

    killAndStartInIsr();
    assertFalse(started);
    assertTrue(answer().losses().get(0).lost());

    killAndStartInIsr();
    assertTrue(sent.isEmpty());
  }

  private void killAndStartInIsr() throws IOException {
    host.forgetWork();
    disk.kill();
    start(state(List.of(2, 1), List.of(), 1));
  }

  @Test
  void stopIsNoted() throws IOException {
    start();
    answer();
    shard.stop(() -> {});
    host.runAll();
    assertEquals(State.CLOSED, noted());
  }

  @Test
  void logIsReportedOnceTheBrokerIsActiveAndUntilThereIsALeader() throws IOException {
    start();
    answer();
    assertTrue(sent.isEmpty());
    change(ToRecord.brokerChange(image.brokers().get(1), false, false));
    host.runAll();
    assertTrue(answer().logs().get(0).readable());
    host.advance(2_000);
    host.runAll();
    assertEquals(1, answer().logs().size());

    change(ToRecord.partitionChange(ORDERS.topicId(), 0, state(List.of(2), List.of(1), 2)));
    host.advance(2_000);
    host.runAll();
    assertTrue(sent.isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 0", "2, 1, 2", "2, 5000000000, 5000000000", "0, 5000000000, 0"})
  void trailingGapIsReportedOnlyIfItIsCommittedInALeaderEpoch(
      int records, long highWatermark, long reportedEnd) throws IOException {
    LogWithTrailingGap.write(disk, ORDERS, records);
    start();
    answer();
    partition().log().onCommitted(highWatermark);

    change(ToRecord.brokerChange(image.brokers().get(1), false, false));
    host.runAll();

    var report = answer().logs().get(0);
    assertEquals(reportedEnd, report.endOffset());
    assertEquals(Math.min(highWatermark, reportedEnd), report.highWatermark());
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "5000000000, 5000000000"})
  void trailingGapIsNotedAtAStopOnlyIfItIsCommitted(long highWatermark, long notedEnd)
      throws IOException {
    LogWithTrailingGap.write(disk, ORDERS, 2);
    start();
    answer();
    partition().log().onCommitted(highWatermark);

    shard.stop(() -> {});
    host.runAll();

    assertEquals(
        new RunFile.Replica(State.CLOSED, notedEnd, 0),
        RunFile.readAll(disk, FILE).get(FILE).replicas().get(ORDERS));
  }

  @Test
  void listedReplicaLeavesTheListBeforeItEmptiesItsLog() throws IOException {
    start();
    answer();
    change(ToRecord.partitionChange(ORDERS.topicId(), 0, state(List.of(2), List.of(1), 2)));
    assertFalse(shard.reports().mayEmpty(partition()));
    host.runAll();
    assertTrue(answer().losses().get(0).lost());

    change(ToRecord.partitionChange(ORDERS.topicId(), 0, state(List.of(2), List.of(), 3)));
    assertTrue(shard.reports().mayEmpty(partition()));
  }

  @Test
  void logIsCopiedAgainIfTheEpochOfItsLastBatchHasChangedOnTheDisk() throws IOException {
    start();
    answer();
    ByteBuf batch = Batches.plain(0, "v");
    LogAppend append = partition().log().begin(Batches.view(batch), batch.readableBytes(), 1, 0);
    append.write();
    partition().log().commit(append, 0, 0);
    batch.release();
    partition().log().onCommitted(1);
    host.advance(5_000);
    host.runAll();
    host.forgetWork();
    disk.kill();
    disk.flip(disk.files(LogFiles.SEGMENT).get(0), RecordBatch.PARTITION_LEADER_EPOCH_AT, 0);
    // The opening would correct the epoch, but the next segment's torn header may have it too.
    disk.put(LogFiles.segment(LogDirectory.folderOf(ORDERS), 1), new byte[1]);

    lastServedId = new UUID(1, 1);
    start();
    assertTrue(answer().losses().get(0).lost());
    assertEquals(LogState.OFFLINE, partition().state());
    change(ToRecord.partitionChange(ORDERS.topicId(), 0, state(List.of(2), List.of(), 2)));
    host.runAll();
    assertEquals(0, partition().log().logEndOffset());
  }

  private void start() throws IOException {
    start(state(List.of(), List.of(1), 1));
  }

  private void start(PartitionImage state) throws IOException {
    image =
        Images.apply(
            Images.cluster(2),
            Images.broker(1, Features.supported())
                .incarnationId(new UUID(1, 1))
                .fenced(true)
                .lastServedId(lastServedId),
            new TopicRecord().topicId(ORDERS.topicId()).name("orders"),
            ToRecord.partition(ORDERS.topicId(), 0, state));
    host.serveAtOnce(
        ReplicaAddresses.REPLICA_REPORT,
        (report, answer, failure) -> sent.add(new Sent(report, answer, failure)));
    shard =
        new LogShard(
            1,
            0,
            FILE.shards(),
            List.of(LogDirectory.open(disk, (topic, index) -> true)),
            new TreeMap<>(),
            (now, topic) -> ShardFixture.config(now.overrides(ConfigResource.topic(topic))),
            new ReplicaSettings(0, 30_000, 5_000, false),
            host,
            host.connect(1));
    shard.start(
        image,
        () -> started = true,
        failure -> {
          throw new AssertionError(failure);
        });
    host.runAll();
  }

  private static PartitionImage state(List<Integer> isr, List<Integer> lastKnownElr, int epoch) {
    return new PartitionImage(
        List.of(1, 2),
        isr,
        List.of(),
        lastKnownElr,
        isr.isEmpty() ? PartitionImage.NO_LEADER : isr.get(0),
        epoch,
        epoch,
        List.of(),
        List.of(),
        LeaderRecoveryState.RECOVERED);
  }

  private ReportReplicasCommand answer() {
    Sent next = sent.remove();
    next.answer().accept(null);
    host.runAll();
    return next.report();
  }

  private void setDurability(String value) {
    change(ToRecord.config(ConfigResource.topic("orders"), "gofka.durability", Optional.of(value)));
  }

  private void change(MetadataRecord record) {
    ImageChange change = ImageUpdate.apply(image, image.metadataOffset() + 1, List.of(record));
    image = change.image();
    shard.onChange(change);
  }

  private ShardPartition partition() {
    return shard.table().partition(ORDERS).orElseThrow();
  }

  private State noted() throws IOException {
    return RunFile.readAll(disk, FILE).get(FILE).replicas().get(ORDERS).state();
  }
}
