package io.gofka.log.shard.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.DescribeDamage;
import io.gofka.log.message.DescribeDamage.Report;
import io.gofka.log.message.GiveUpRecords;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import io.gofka.log.message.ScrubLogs;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.IndexFile;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ReplicatedShards;
import io.gofka.log.shard.ReplicatedShards.Broker;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** A partition on all brokers, led by broker 1, whose bytes a test can damage. */
final class RottingShards {
  /** Within a batch, a byte that only the CRC protects. */
  static final int IN_RECORDS = RecordBatch.HEADER_BYTES + 3;

  final ReplicatedShards cluster;
  final TopicIdPartition id;
  private final int brokers;
  private long nextReadId;

  RottingShards(int brokers, Map<String, String> settings) throws IOException {
    this("t", brokers, settings);
  }

  RottingShards(String topic, int brokers, Map<String, String> settings) throws IOException {
    this.brokers = brokers;
    cluster = new ReplicatedShards(brokers);
    cluster.start();
    var all =
        new HashMap<>(Map.of("internal.segment.bytes", "1000", "index.interval.bytes", "300"));
    all.put("min.insync.replicas", brokers == 1 ? "1" : "2");
    all.putAll(settings);
    cluster.configure(topic, all);
    id =
        cluster.lead(
            topic, 1, 1, IntStream.rangeClosed(1, brokers).boxed().toArray(Integer[]::new));
    connect();
  }

  void connect() {
    for (int one = 1; one <= brokers; one++) {
      for (int other = one + 1; other <= brokers; other++) {
        cluster.connect(one, other);
      }
    }
    cluster.advance(100);
  }

  void isolate(int broker) {
    IntStream.rangeClosed(1, brokers)
        .filter(other -> other != broker)
        .forEach(other -> cluster.cut(broker, other));
  }

  Broker broker(int id) {
    return cluster.broker(id);
  }

  PartitionLog log(int broker) {
    return broker(broker).log(id);
  }

  /** Appends batches of one record. */
  void append(int count) {
    for (int i = 0; i < count; i++) {
      var answer = cluster.append(id, 1, "v" + (100 + i));
      cluster.settle();
      assertEquals(ErrorCode.NONE, answer.get(0).error());
    }
  }

  /** Appends a batch at the leader, and returns its offset. */
  long append(ByteBuf built, Origin origin) {
    AppendResult result = tryAppend(built, origin);
    assertEquals(ErrorCode.NONE, result.error());
    return result.baseOffset();
  }

  AppendResult tryAppend(ByteBuf built, Origin origin) {
    var append = new PartitionAppend(id, Unpooled.copiedBuffer(built));
    built.release();
    List<AppendResult> results = new ArrayList<>();
    var request = new AppendRecords(List.of(append), origin, (short) 1, 1_000);
    broker(cluster.state(id).leader()).shard().appends().append(request, results::addAll);
    cluster.advance(100);
    return results.get(0);
  }

  static RecordBatchBuilder batch(String key, Optional<String> value) {
    var builder = new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT);
    builder.add(ManualShardHost.NOW, Optional.of(Batches.utf8(key)), value.map(Batches::utf8));
    return builder;
  }

  static ByteBuf inTransaction(long producerId, String key) {
    var builder = batch(key, Optional.of("v"));
    builder.producer(producerId, (short) 0, RecordBatch.NO_SEQUENCE).transactional();
    return builder.build();
  }

  long putInTransaction(long producerId, String key) {
    return append(inTransaction(producerId, key), Origin.COORDINATOR);
  }

  long end(long producerId, EndTxnMarker.Type type) {
    return append(Batches.marker(type, producerId, 0, 0, ManualShardHost.NOW), Origin.MARKER);
  }

  List<RecordBatch> batches(int broker) throws IOException {
    ByteBuf all = Unpooled.wrappedBuffer(broker(broker).bytes(id));
    List<RecordBatch> batches = new ArrayList<>();
    for (int at = 0; at < all.writerIndex(); at += new RecordBatch(all, at).sizeInBytes()) {
      batches.add(new RecordBatch(all, at));
    }
    return batches;
  }

  /** Without confirmed ranges, the leader only names the lost offsets. */
  GiveUpRecords.Lost giveUp(List<OffsetRange> confirmed) {
    List<GiveUpRecords.Lost> answer = new ArrayList<>();
    broker(cluster.state(id).leader())
        .shard()
        .damage()
        .giveUp(new GiveUpRecords(id, confirmed), answer::add);
    cluster.settle();
    return answer.get(0);
  }

  /** Afterwards no record counts as just written. */
  void age() {
    cluster.advance(20_000);
  }

  void flip(int broker, long offset, int byteOfBatch) {
    flipBit(broker, offset, byteOfBatch, 0);
  }

  /** Costs the batches between two index entries, which only another replica can repair. */
  void ruinHeader(int broker, long offset) {
    flip(broker, offset, RecordBatch.MAGIC_AT);
    flip(broker, offset, RecordBatch.PARTITION_LEADER_EPOCH_AT);
  }

  void flipBit(int broker, long offset, int byteOfBatch, int bit) {
    broker(broker)
        .disk()
        .flip(segment(broker, offset).path(), at(broker, offset) + byteOfBatch, bit);
  }

  /** Broker 1 of two restarts first, so the segment's aborted transactions aren't in memory. */
  void damageLeadersMarkerAndIndex(long marker) throws IOException {
    isolate(1);
    broker(1).restart();
    cluster.lead("t", 1, 2, 1, 2);
    String index = LogFiles.index(log(1).folder(), segment(1, marker).baseOffset());
    broker(1).disk().flip(index, IndexFile.HEADER_BYTES, 0);
    flip(1, marker, IN_RECORDS);
    connect();
  }

  void makeUnreadable(int broker, long offset) {
    broker(broker).disk().makeUnreadable(segment(broker, offset).path(), at(broker, offset));
  }

  /** Returns what makes the sector readable again, unless the segment was written anew. */
  Runnable loseForAWhile(int broker, long offset, boolean isUnreadable) {
    String path = segment(broker, offset).path();
    int position = at(broker, offset) + IN_RECORDS;
    MemoryDisk disk = broker(broker).disk();
    if (isUnreadable) {
      disk.makeUnreadable(path, position);
    } else {
      disk.flip(path, position, 0);
    }
    return () -> {
      if (disk.hasRot(path, position)) {
        disk.removeRot(path, position);
      }
    };
  }

  private Segment segment(int broker, long offset) {
    return log(broker).reader().segmentFor(offset);
  }

  int batchBytes(long offset) {
    return new RecordBatch(written(1, offset), at(1, offset)).sizeInBytes();
  }

  private ByteBuf written(int broker, long offset) {
    return Unpooled.wrappedBuffer(broker(broker).disk().content(segment(broker, offset).path()));
  }

  private int at(int broker, long offset) {
    ByteBuf bytes = written(broker, offset);
    var batch = new RecordBatch(bytes, 0);
    while (batch.lastOffset() < offset) {
      batch = new RecordBatch(bytes, batch.start() + batch.sizeInBytes());
    }
    assertTrue(batch.baseOffset() <= offset, "broker " + broker + " has no offset " + offset);
    return batch.start();
  }

  /** What a consumer has got until the end or an error. */
  record Consumed(ByteBuf bytes, long nextOffset, ErrorCode error) {
    byte[] array() {
      return ByteBufUtil.getBytes(bytes);
    }
  }

  /** Reads from the leader. No time passes, so no repair begins. */
  Consumed consume(long fromOffset) {
    Broker leader = broker(cluster.state(id).leader());
    ByteBuf all = Unpooled.buffer();
    long offset = fromOffset;
    while (offset < leader.log(id).highWatermark()) {
      var request =
          new ReadRecords(
              nextReadId++,
              List.of(new PartitionRead(id, offset, 500, -1, -1)),
              1,
              500,
              0,
              IsolationLevel.READ_UNCOMMITTED,
              ReadRecords.Form.BUFFER);
      List<ReadResult> results = new ArrayList<>();
      leader.shard().reads().read(request, results::addAll);
      cluster.work();
      ReadResult result = results.get(0);
      if (result.error() != ErrorCode.NONE) {
        return new Consumed(all, offset, result.error());
      }
      int from = all.writerIndex();
      all.writeBytes((ByteBuf) result.records().part());
      result.records().release();
      assertTrue(all.writerIndex() > from, "nothing at offset " + offset);
      for (int at = from; at < all.writerIndex(); at += new RecordBatch(all, at).sizeInBytes()) {
        offset = new RecordBatch(all, at).nextOffset();
      }
    }
    return new Consumed(all, offset, ErrorCode.NONE);
  }

  void scrub(int broker) {
    broker(broker).shard().damage().scrub(new ScrubLogs(Optional.of("t")));
    cluster.settle();
    assertEquals(0, report(broker).waitingLogs());
  }

  Report report(int broker) {
    return broker(broker).shard().damage().describe(new DescribeDamage(Optional.empty()));
  }

  /** Start and end offset of each range. */
  List<String> damage(int broker) {
    return report(broker).damage().stream()
        .map(range -> range.startOffset() + "-" + range.endOffset())
        .toList();
  }

  /** A scrub of every replica finds nothing, and no file has damage. */
  void assertRepaired() {
    for (int broker = 1; broker <= brokers; broker++) {
      scrub(broker);
      assertEquals(List.of(), report(broker).damage(), "broker " + broker);
      for (Segment segment : log(broker).segments()) {
        assertTrue(!broker(broker).disk().hasRot(segment.path()), segment.path());
      }
    }
  }
}
