package io.gofka.log.segment;

import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds a single flipped bit in the batch headers between two index entries, by trying each bit
 * against the index's {@link HeaderHash}. Such a bit makes all these batches unusable. Without the
 * correction, replicas with a flipped bit in neighbouring batches could not repair each other.
 */
final class HeaderCorrection {
  /** The work grows with the square of the number. Usually there are fewer than 70 batches. */
  private static final int MAX_BATCHES = 256;

  /** A flipped bit in a later field costs only its own batch. */
  private static final int HEADER_BITS = RecordBatch.BASE_TIMESTAMP_AT * Byte.SIZE;

  private final ByteBuf bytes;
  private final Span span;
  private final int maxEpoch;

  /**
   * @param bytes of the span; they are changed
   */
  HeaderCorrection(ByteBuf bytes, Span span, int maxEpoch) {
    this.bytes = bytes;
    this.span = span;
    this.maxEpoch = maxEpoch;
  }

  /** The batches as they were written; none unless exactly one bit explains the damage. */
  List<RecordBatch> run() {
    List<RecordBatch> plausible = plausibleBatches();
    if (matchIndex(plausible)) {
      return List.of();
    }
    List<Integer> starts = new ArrayList<>(List.of(0));
    plausible.forEach(batch -> starts.add(batch.start() + batch.sizeInBytes()));
    int[] explaining =
        starts.stream()
            .filter(start -> start + RecordBatch.HEADER_BYTES <= bytes.writerIndex())
            .flatMapToInt(
                start -> IntStream.range(start * Byte.SIZE, start * Byte.SIZE + HEADER_BITS))
            .filter(this::explains)
            .toArray();
    if (explaining.length != 1) {
      return List.of();
    }
    flip(bytes, explaining[0]);
    return plausibleBatches();
  }

  private boolean explains(int bit) {
    flip(bytes, bit);
    List<RecordBatch> batches = plausibleBatches();
    boolean isRight = matchIndex(batches) && batches.stream().allMatch(RecordBatch::crcMatches);
    flip(bytes, bit);
    return isRight;
  }

  static void flip(ByteBuf bytes, int bit) {
    bytes.setByte(bit / Byte.SIZE, bytes.getByte(bit / Byte.SIZE) ^ (1 << (bit % Byte.SIZE)));
  }

  /** The batches before the first header that can't be right. */
  private List<RecordBatch> plausibleBatches() {
    List<RecordBatch> batches = new ArrayList<>();
    long offset = span.offsets().startOffset();
    int epoch = RecordBatch.NO_LEADER_EPOCH;
    int position = 0;
    while (position + RecordBatch.HEADER_BYTES <= bytes.writerIndex()
        && batches.size() < MAX_BATCHES) {
      var batch = new RecordBatch(bytes, position);
      if (batch.magic() != RecordBatch.MAGIC
          || batch.sizeInBytes() < RecordBatch.HEADER_BYTES
          || batch.sizeInBytes() > bytes.writerIndex() - position
          || batch.baseOffset() < offset
          || !span.offsets().contains(batch.lastOffset())
          || batch.partitionLeaderEpoch() < epoch
          || batch.partitionLeaderEpoch() > maxEpoch) {
        break;
      }
      batches.add(batch);
      offset = batch.nextOffset();
      epoch = batch.partitionLeaderEpoch();
      position += batch.sizeInBytes();
    }
    return batches;
  }

  private boolean matchIndex(List<RecordBatch> batches) {
    int hash = span.hashBefore();
    int sizeBytes = 0;
    for (RecordBatch batch : batches) {
      hash = HeaderHash.next(hash, batch);
      sizeBytes += batch.sizeInBytes();
    }
    return hash == span.hashAfter() && sizeBytes == bytes.writerIndex();
  }
}
