package io.gofka.log.tier.owner;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.recovery.Inspection.FirstBatch;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** The local log of a {@link BucketCluster}'s topic. Each batch has one record. */
record ModelLog(long startOffset, List<Batch> batches) {
  static final ModelLog EMPTY = new ModelLog(0, List.of());

  record Batch(long offset, int leaderEpoch, long value) {
    byte[] bytes() {
      var builder = new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT);
      builder.add(0, Optional.empty(), Optional.of(Unpooled.copyLong(value)));
      ByteBuf batch = builder.build();
      new RecordBatch(batch, 0).assign(offset, leaderEpoch);
      byte[] bytes = ByteBufUtil.getBytes(batch);
      batch.release();
      return bytes;
    }

    PieceMeta meta() {
      byte[] bytes = bytes();
      var crc = new CRC32C();
      crc.update(bytes);
      return new PieceMeta(
          List.of(new PieceMeta.Chunk(offset + 1, 0, bytes.length, 0, (int) crc.getValue())),
          List.of(),
          new byte[0]);
    }
  }

  long endOffset() {
    return startOffset + batches.size();
  }

  /** A batch's bytes include its offset and its leader epoch. */
  boolean has(byte[] batch) {
    return batches.stream().anyMatch(it -> Arrays.equals(it.bytes(), batch));
  }

  ModelLog with(int leaderEpoch, long value) {
    return new ModelLog(
        startOffset,
        Stream.concat(batches.stream(), Stream.of(new Batch(endOffset(), leaderEpoch, value)))
            .toList());
  }

  ModelLog from(long offset) {
    return new ModelLog(
        Math.max(startOffset, offset),
        batches.stream().filter(it -> it.offset() >= offset).toList());
  }

  InspectedLog inspected(TopicIdPartition partition, long createdMs, long maxHighWatermark) {
    var epochs =
        firstOfEachEpoch().map(it -> new OffsetAndEpoch(it.offset(), it.leaderEpoch())).toList();
    return new InspectedLog(
        partition,
        createdMs,
        startOffset,
        endOffset(),
        Math.min(endOffset(), maxHighWatermark),
        epochs);
  }

  List<FirstBatch> firstBatches(TopicIdPartition partition) {
    return firstOfEachEpoch()
        .map(
            it ->
                new FirstBatch(
                    partition,
                    it.offset(),
                    new RecordBatch(Unpooled.wrappedBuffer(it.bytes()), 0).crc()))
        .toList();
  }

  private Stream<Batch> firstOfEachEpoch() {
    Map<Integer, Batch> byEpoch = new TreeMap<>();
    batches.forEach(it -> byEpoch.putIfAbsent(it.leaderEpoch(), it));
    return byEpoch.values().stream();
  }
}
