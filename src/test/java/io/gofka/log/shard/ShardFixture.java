package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.OsDurability;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import io.gofka.log.partition.LogConfig;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.replication.ReplicaSettings;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageDifference;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.disk.Disk;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A shard with the world around it: its disks, the topics of an image, a host in the test's hands,
 * and the plain requests that most tests need. It may be started again, on what the disks have.
 */
public final class ShardFixture {
  public static final int BROKER = 1;

  /** Each log syncs its own segments. */
  public static final int NO_JOURNAL = 0;

  /** A journal's file of this size is full after three blocks, so checkpoints are frequent. */
  public static final int SMALL_JOURNAL = 16 << 10;

  /** With this size, short tests see no checkpoint. */
  public static final int LARGE_JOURNAL = 1 << 20;

  private static final int PLENTY = 1 << 20;

  private final List<Disk> disks;
  private final ManualShardHost host = new ManualShardHost();
  private ClusterImage image = ClusterImage.EMPTY;
  private LogShard shard;
  private long nextReadId;
  private int topicIds;
  private int shards = 1;
  private int journalBytes;
  private ReplicaSettings replicas = ReplicaSettings.ALONE;

  public ShardFixture(Disk... disks) {
    this.disks = List.of(disks);
  }

  public ManualShardHost host() {
    return host;
  }

  public LogShard shard() {
    return shard;
  }

  public ClusterImage image() {
    return image;
  }

  /** Only the next start sees this image. */
  public void unseen(ClusterImage next) {
    image = next;
  }

  // ---- start and stop

  /** It is the first of so many from its next start on, with a share of the partitions. */
  public void shards(int count) {
    shards = count;
  }

  /** From the next start on, the broker's registration is at this offset of the metadata. */
  public void registerAt(long brokerEpoch) {
    replicas = new ReplicaSettings(brokerEpoch, 30_000, 5_000, false);
  }

  /** From the next start on. Otherwise each log syncs its own segments. */
  public void withJournals(int maxFileBytes) {
    journalBytes = maxFileBytes;
  }

  public void start() throws IOException {
    start(disks, new TreeMap<>());
  }

  /**
   * Starts it with the topics there are. What one before it had still to do is not done any more.
   *
   * @param offline why other directories can't be used, by name
   */
  public void start(List<? extends Disk> usable, SortedMap<String, String> offline)
      throws IOException {
    host.forgetWork();
    List<LogDirectory> found = new ArrayList<>();
    for (Disk disk : usable) {
      found.add(LogDirectory.open(disk, (topic, partition) -> true, usable.size() > 1));
    }
    host.openJournals(usable, journalBytes);
    shard =
        new LogShard(
            BROKER,
            0,
            new LogShards(shards),
            found,
            offline,
            ShardFixture::configOf,
            replicas,
            host,
            host.connect(shards));
    boolean[] started = new boolean[1];
    shard.start(
        image,
        () -> started[0] = true,
        failure -> {
          throw new AssertionError(failure);
        });
    host.runAll();
    assertEquals(true, started[0], "started");
  }

  /** Whether it has come to its end. */
  public boolean stop() {
    boolean[] stopped = new boolean[1];
    shard.stop(() -> stopped[0] = true);
    host.runAll();
    return stopped[0];
  }

  private static LogConfig configOf(ClusterImage image, String topic) {
    return config(image.overrides(ConfigResource.topic(topic)));
  }

  public static LogConfig config(Map<String, String> settings) {
    return OsDurability.log(settings);
  }

  // ---- topics

  /** A partition that this broker alone has. */
  static PartitionImage led() {
    return new PartitionImage(List.of(BROKER), List.of(BROKER), BROKER, 0, 0);
  }

  /** A topic with an id that follows from its name, so that runs are alike. */
  public static TopicImage topic(String name, int partitions) {
    return new TopicImage(
        new UUID(8, name.hashCode()), name, Collections.nCopies(partitions, led()));
  }

  /** Creates a topic with one partition, even if there was one of this name. */
  public TopicIdPartition create(String name, Map<String, String> settings) {
    TopicImage topic = new TopicImage(new UUID(7, ++topicIds), name, List.of(led()));
    change(topic, settings);
    return topic.partition(0);
  }

  /** The topic is so from now on, whether there was one before or not. */
  public void change(TopicImage topic, Map<String, String> settings) {
    ConfigResource resource = ConfigResource.topic(topic.name());
    image = Images.with(image, topic, settings);
    if (shard != null) {
      shard.onChange(new ImageChange(image, List.of(topic), List.of(), Set.of(resource)));
    }
  }

  /** The only partition of a topic is so from now on. */
  public void change(TopicIdPartition partition, PartitionImage state) {
    change(new TopicImage(partition.topicId(), partition.topic(), List.of(state)), Map.of());
  }

  public void configure(TopicIdPartition partition, Map<String, String> settings) {
    change(image.topicsById().get(partition.topicId()), settings);
  }

  /** As if a bucket had confirmed the pointer's records, with no transaction open at their end. */
  void tier(TopicIdPartition partition, TierPointer pointer) {
    ClusterImage before = image;
    image = Images.tiered(image, partition, Optional.of(pointer));
    shard.onChange(ImageDifference.between(before, image));
    log(partition).tier().setNeedsConfirmations(true);
    log(partition).tier().confirm(pointer, pointer.endOffset(), Long.MAX_VALUE);
  }

  public void delete(TopicIdPartition partition) {
    TopicImage topic = image.topicsById().get(partition.topicId());
    image = Images.without(image, topic);
    shard.onChange(new ImageChange(image, List.of(), List.of(topic), Set.of()));
  }

  public ShardPartition partition(TopicIdPartition partition) {
    return shard.table().partition(partition).orElseThrow();
  }

  public PartitionLog log(TopicIdPartition partition) {
    return partition(partition).log();
  }

  public LogState state(TopicIdPartition partition) {
    return partition(partition).state();
  }

  // ---- what clients ask

  /** The list has the answer as soon as there is one. The records are given back at once. */
  public List<AppendResult> append(
      TopicIdPartition partition, ByteBuf records, Origin origin, int requiredAcks) {
    List<AppendResult> answer = arrive(partition, records, origin, requiredAcks);
    host.endTurn();
    return answer;
  }

  /** The same, with more to come in the same turn of the loop. */
  public List<AppendResult> arrive(
      TopicIdPartition partition, ByteBuf records, Origin origin, int requiredAcks) {
    List<AppendResult> answer = new ArrayList<>();
    ByteBuf heap = Unpooled.copiedBuffer(records); // A process that dies gives nothing back.
    records.release();
    shard
        .appends()
        .append(
            new AppendRecords(
                List.of(new PartitionAppend(partition, heap)), origin, (short) requiredAcks, 1000),
            answer::addAll);
    return answer;
  }

  public List<AppendResult> append(TopicIdPartition partition, String... values) {
    List<AppendResult> answer = arrive(partition, values);
    host.endTurn();
    return answer;
  }

  /** The same, with more to come in the same turn of the loop. */
  public List<AppendResult> arrive(TopicIdPartition partition, String... values) {
    return arrive(partition, Batches.plain(host.timestampMs(), values), Origin.CLIENT, 1);
  }

  /** What comes of an append once all is done for it. */
  public ErrorCode errorOfAppend(TopicIdPartition partition, String value) {
    return errorsOfAppends(partition, value).get(0);
  }

  /** The same of several in one turn of the loop, which go into the log with one write. */
  public List<ErrorCode> errorsOfAppends(TopicIdPartition partition, String... values) {
    List<List<AppendResult>> answers =
        Arrays.stream(values).map(value -> arrive(partition, value)).toList();
    host.runAll();
    return answers.stream().map(answer -> answer.get(0).error()).toList();
  }

  /** The list has the answer as soon as there is one; its records are to be given back. */
  public List<ReadResult> read(
      TopicIdPartition partition,
      long offset,
      int minBytes,
      int maxWaitMs,
      IsolationLevel isolationLevel) {
    List<ReadResult> answer = new ArrayList<>();
    shard
        .reads()
        .read(
            new ReadRecords(
                nextReadId++,
                List.of(new PartitionRead(partition, offset, PLENTY, -1, -1)),
                minBytes,
                PLENTY,
                maxWaitMs,
                isolationLevel,
                Form.BUFFER),
            answer::addAll);
    return answer;
  }

  public long nextReadId() {
    return nextReadId++;
  }

  /** All records from the log's start on: offset, "=" and value of each. */
  public List<String> records(TopicIdPartition partition) {
    List<String> found = new ArrayList<>();
    PartitionLog log = log(partition);
    long offset = log.logStartOffset();
    while (offset < log.logEndOffset()) {
      List<ReadResult> answer = read(partition, offset, 1, 0, IsolationLevel.READ_UNCOMMITTED);
      while (answer.isEmpty()) {
        host.runBeside();
      }
      assertEquals(ErrorCode.NONE, answer.get(0).error());
      ByteBuf bytes = (ByteBuf) answer.get(0).records().part();
      for (int at = bytes.readerIndex(); at < bytes.writerIndex(); ) {
        RecordBatch batch = new RecordBatch(bytes, at);
        try (RecordReader reader = new RecordReader(batch)) {
          while (reader.next()) {
            ByteBuf value = reader.record().value().orElseThrow();
            found.add(reader.offset() + "=" + value.toString(StandardCharsets.UTF_8));
          }
        }
        offset = batch.nextOffset();
        at += batch.sizeInBytes();
      }
      answer.get(0).records().release();
    }
    return found;
  }
}
