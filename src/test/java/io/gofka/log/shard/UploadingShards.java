package io.gofka.log.shard;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.log.message.DeleteRecordsBefore.Deleted;
import io.gofka.log.message.MeasureTiers;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Shards that upload to a bucket in memory. Broker 1 leads, and is alone in the ISR. */
public abstract class UploadingShards {
  public static final String DOWN = "The bucket can't be reached.";
  public static final long NOW = ManualShardHost.NOW;

  public final MemoryBucket bucket =
      new MemoryBucket() {
        @Override
        public synchronized void put(String key, Source source, long at, int length, byte[] md5)
            throws IOException {
          if (isBucketDown) {
            throw new BucketException(DOWN);
          }
          super.put(key, source, at, length, md5);
        }

        @Override
        public synchronized long get(String key, long position, ByteBuffer target) {
          reads++;
          if (areReadsDown) {
            throw new BucketException(DOWN);
          }
          return super.get(key, position, target);
        }
      };
  public final List<ManualUploads> hosts = new ArrayList<>();
  public boolean isBucketDown;
  public boolean areReadsDown;
  int reads;
  public ReplicatedShards cluster;
  public ManualUploads first;
  public TopicIdPartition id;

  @BeforeEach
  public void start() throws IOException {
    cluster = new ReplicatedShards(2);
    for (int broker : List.of(1, 2)) {
      ManualShardHost host = cluster.broker(broker).host();
      hosts.add(new ManualUploads(host, bucket, this::decide));

      host.readFrom(bucket, 1 << 20);
    }
    first = hosts.get(0);
    cluster.start();
    id = create("clicks");
  }

  @AfterEach
  public void stop() {
    cluster.stop();
  }

  public TopicIdPartition create(String topic) {
    TopicIdPartition created = cluster.lead(topic, 1, 0, 1);
    cluster.configure(topic, Map.of("gofka.remote.upload.ms", "1"));
    cluster.tier(created, "cluster/" + topic, TierPointer.EMPTY);
    cluster.settle();
    return created;
  }

  public void configure(String... pairs) {
    Map<String, String> settings = new HashMap<>(Map.of("gofka.remote.upload.ms", "1"));
    for (int i = 0; i < pairs.length; i += 2) {
      settings.put(pairs[i], pairs[i + 1]);
    }
    cluster.configure(id.topic(), settings);
  }

  void decide(TierUpdate update) {
    TopicIdPartition asked =
        shard(1).table().image().topic(update.topicId()).orElseThrow().partition(0);
    if (update.leaderEpoch() != cluster.state(asked).leaderEpoch()) {
      throw new ApiException(ErrorCode.FENCED_LEADER_EPOCH, "another leader");
    }
    TierPointer old = pointer(asked);
    TierPointer next =
        update.generation() != old.generation() + 1
            ? old
            : new TierPointer(
                update.generation(),
                update.manifest(),
                old.startOffset(),
                update.endOffset(),
                update.lastEpoch());
    cluster.tier(asked, Optional.of(next.withStartAtLeast(update.startOffset())));
  }

  public LogShard shard(int broker) {
    return cluster.broker(broker).shard();
  }

  public PartitionLog log() {
    return cluster.broker(1).log(id);
  }

  public TierPointer pointer(TopicIdPartition partition) {
    return shard(1).table().image().tiers().pointer(partition).orElseThrow();
  }

  public void commit() {
    for (ManualUploads host : hosts) {
      while (!host.updates.isEmpty()) {
        host.updates.remove().run();
        cluster.settle();
      }
    }
  }

  public void transfer() {
    for (ManualUploads host : hosts) {
      while (!host.transfers.isEmpty()) {
        host.transfers.remove().run();
        cluster.settle();
      }
    }
  }

  /** One commit for each partition in a second, at most. */
  public void runFor(int seconds) {
    for (int i = 0; i < seconds; i++) {
      cluster.advance(1_000);
      transfer();
      commit();
    }
  }

  public void append(TopicIdPartition partition, int batches) {
    for (int i = 0; i < batches; i++) {
      cluster.append(partition, 1, "x".repeat(100));
      cluster.settle();
    }
  }

  public void write(Origin origin, ByteBuf batch) {
    var appends = List.of(new AppendRecords.PartitionAppend(id, Unpooled.copiedBuffer(batch)));
    batch.release();
    var transaction = Optional.of(new AppendRecords.Transaction("id", Optional.empty()));
    var request = new AppendRecords(appends, origin, (short) 1, 1_000, "", transaction);
    shard(1).appends().append(request, results -> {});
    cluster.settle();
  }

  public Manifest manifest() {
    return TierObjects.manifest(bucket, ObjectKey.parse(pointer(id).manifest()).orElseThrow());
  }

  public byte[] uploaded() {
    var all = new ByteArrayOutputStream();
    manifest().pieces().forEach(piece -> all.writeBytes(bucket.bytes(piece.key().toString())));
    return all.toByteArray();
  }

  public MeasureTiers.Partition status() {
    return shard(cluster.state(id).leader()).tier().measure().get(0);
  }

  public List<Deleted> deleteBefore(long offset) {
    List<Deleted> answer = new ArrayList<>();
    var deletion = new DeleteRecordsBefore.Deletion(id, offset);
    shard(1)
        .deletion()
        .deleteRecords(new DeleteRecordsBefore(List.of(deletion), 5_000), answer::addAll);
    return answer;
  }

  /** Whatever its log has. */
  public void elect(int broker) {
    cluster.lead(id.topic(), broker, cluster.state(id).leaderEpoch() + 1, broker);
    cluster.settle();
  }

  /** Retention looks at both logs each second. */
  public void runWithRetention(int seconds) {
    for (int i = 0; i < seconds; i++) {
      shard(1).tidy();
      shard(2).tidy();
      runFor(1);
    }
  }

  public PartitionLog leaderLog() {
    return cluster.broker(cluster.state(id).leader()).log(id);
  }

  public long localStart(int broker) {
    return cluster.broker(broker).log(id).logStartOffset();
  }

  /** The first offset of each batch with records that a consumer gets, up to the first error. */
  public List<Long> consume() {
    List<Long> offsets = new ArrayList<>();
    long offset = status().startOffset();
    for (long asked = -1; asked < offset && offset < leaderLog().logEndOffset(); ) {
      asked = offset;
      var reads = List.of(new PartitionRead(id, offset, 1 << 20, -1, -1));
      var request =
          new ReadRecords(
              1,
              reads,
              1,
              1 << 20,
              500,
              IsolationLevel.READ_COMMITTED,
              Form.BUFFER,
              ReadRecords.Source.LEADER);
      List<ReadResult> results = new ArrayList<>();
      shard(cluster.state(id).leader()).reads().read(request, results::addAll);
      cluster.settle();
      ByteBuf bytes = (ByteBuf) results.get(0).records().part();
      for (int at = bytes.readerIndex(); at < bytes.writerIndex(); ) {
        RecordBatch batch = new RecordBatch(bytes, at);
        if (batch.recordsCount() > 0) {
          offsets.add(batch.baseOffset());
        }
        offset = batch.nextOffset();
        at += batch.sizeInBytes();
      }
      results.get(0).records().release();
    }
    return offsets;
  }
}
