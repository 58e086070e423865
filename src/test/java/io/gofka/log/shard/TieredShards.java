package io.gofka.log.shard;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.tier.read.Pieces;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One partition on two brokers that are not connected yet, and a bucket. Broker 1 leads. */
public final class TieredShards {
  public static final String TOPIC = "clicks";

  public final ReplicatedShards cluster = new ReplicatedShards(2);
  public final TopicIdPartition id;
  public final MemoryBucket bucket =
      new MemoryBucket() {
        @Override
        public synchronized long get(String key, long position, ByteBuffer target) {
          if (isBucketDown) {
            throw new BucketException("The bucket can't be reached.");
          }
          return super.get(key, position, target);
        }
      };
  public boolean isBucketDown;
  private TierPointer pointer = TierPointer.EMPTY;
  private final Pieces pieces = new Pieces(bucket, "cluster/topic/0", 170);
  private int leaderEpoch;

  public TieredShards() throws IOException {
    for (int broker : List.of(1, 2)) {
      cluster.broker(broker).host().readFrom(bucket, 1 << 20);
    }
    cluster.start();
    id = cluster.lead(TOPIC, 1, leaderEpoch, 1);
    cluster.settle();
  }

  public void commit(TierPointer next) {
    pointer = next;
    cluster.tier(id, Optional.of(next));
    cluster.settle();
  }

  public void raiseStart(long offset) {
    commit(pointer.withStartAtLeast(offset));
  }

  /** Puts a piece with the leader's batches up to the offset, and commits them. */
  public void upload(long endOffset) throws IOException {
    commit(put(endOffset));
  }

  /** The same without the commit. */
  public TierPointer put(long endOffset) throws IOException {
    long from = pointer.nextOffset();
    ByteBuf bytes = Unpooled.wrappedBuffer(cluster.broker(leader()).bytes(id));
    while (bytes.isReadable()) {
      RecordBatch batch = new RecordBatch(bytes, bytes.readerIndex());
      ByteBuf whole = bytes.readSlice(batch.sizeInBytes());
      if (batch.lastOffset() >= from && batch.lastOffset() < endOffset) {
        pieces.add(whole);
      }
    }
    return pieces.put(pointer, leaderEpoch, log(leader()).reader().aborted(from, endOffset));
  }

  /** Whatever its log has. */
  public void elect(int broker) {
    cluster.lead(TOPIC, broker, ++leaderEpoch, broker);
    cluster.settle();
  }

  public void connect() {
    cluster.connect(1, 2);
    cluster.advance(2_000);
  }

  public PartitionImage state() {
    return cluster.state(id);
  }

  public int leader() {
    return state().leader();
  }

  public PartitionLog log(int broker) {
    return cluster.broker(broker).log(id);
  }

  /** Start and end of the broker's own log. */
  public List<Long> local(int broker) {
    return List.of(log(broker).logStartOffset(), log(broker).logEndOffset());
  }

  /** One batch of one record for each. */
  public void appendPlain(int count) {
    for (int i = 0; i < count; i++) {
      append(Origin.CLIENT, Batches.plain(ManualShardHost.NOW, "value"));
    }
  }

  public void appendWithTimestamp(long timestampMs) {
    append(Origin.CLIENT, Batches.plain(timestampMs, "value"));
  }

  public AppendResult produce(long producerId, int sequence) {
    return append(
        Origin.CLIENT, Batches.produced(producerId, 0, sequence, ManualShardHost.NOW, "value"));
  }

  public AppendResult produceInTransaction(long producerId, int sequence) {
    return append(
        Origin.CLIENT, Batches.transactional(producerId, 0, sequence, ManualShardHost.NOW, "v"));
  }

  public void end(long producerId, EndTxnMarker.Type type) {
    append(Origin.MARKER, Batches.marker(type, producerId, 0, 3, ManualShardHost.NOW));
  }

  private AppendResult append(Origin origin, ByteBuf batch) {
    var appends = List.of(new PartitionAppend(id, Unpooled.copiedBuffer(batch)));
    batch.release();
    var transaction = Optional.of(new AppendRecords.Transaction("id", Optional.empty()));
    List<AppendResult> results = new ArrayList<>();
    cluster
        .broker(leader())
        .shard()
        .appends()
        .append(
            new AppendRecords(appends, origin, (short) 1, 1_000, "", transaction), results::addAll);
    cluster.settle();
    return results.get(0);
  }

  /** With read_committed; the records are released. */
  public ReadResult read(int broker, long offset) {
    var request =
        new ReadRecords(
            1,
            List.of(new PartitionRead(id, offset, 1 << 20, -1, -1)),
            0,
            1 << 20,
            0,
            IsolationLevel.READ_COMMITTED,
            ReadRecords.Form.BUFFER,
            ReadRecords.Source.ANY_REPLICA);
    List<ReadResult> results = new ArrayList<>();
    cluster.broker(broker).shard().reads().read(request, results::addAll);
    cluster.settle();
    results.get(0).records().release();
    return results.get(0);
  }

  /** Asks the leader, as ListOffsets does. */
  public long offset(long timestamp) {
    return find(timestamp).offset();
  }

  public FindOffsets.Found find(long timestamp) {
    var query = new FindOffsets.Query(id, -1, timestamp);
    List<FindOffsets.Found> found = new ArrayList<>();
    cluster
        .broker(leader())
        .shard()
        .queries()
        .findOffsets(
            new FindOffsets(List.of(query), IsolationLevel.READ_UNCOMMITTED), found::addAll);
    cluster.settle();
    return found.get(0);
  }
}
