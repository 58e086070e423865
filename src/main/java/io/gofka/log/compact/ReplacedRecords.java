package io.gofka.log.compact;

import io.gofka.protocol.record.BatchThinning;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/**
 * Compacts a few batches: removes the records that later records have replaced. Needs memory only
 * for the keys of these batches. One thread at a time.
 */
public final class ReplacedRecords {
  private static final long MAX_KEY_BYTES = 64 << 20;
  private static final double LOAD_FACTOR = 0.75;

  private final List<RecordBatch> batches;
  private final OffsetMap lastOffsets;

  /**
   * @param hashKey random, so that the hashes of keys can't be predicted
   * @throws IOException if the batches have too many keys
   */
  public ReplacedRecords(List<RecordBatch> batches, UUID hashKey) throws IOException {
    this.batches = batches;
    this.lastOffsets =
        new OffsetMap(
            MAX_KEY_BYTES,
            batches.stream().mapToLong(RecordBatch::recordsCount).sum(),
            LOAD_FACTOR,
            hashKey.getMostSignificantBits(),
            hashKey.getLeastSignificantBits());
    for (RecordBatch batch : withKeys(batches)) {
      try (RawRecords each = new RawRecords(batch)) {
        while (each.next()) {
          if (each.hasKey() && !put(each, 0)) {
            throw new IOException("a copy has more than " + lastOffsets.maxKeys() + " keys");
          }
        }
      }
    }
  }

  private static List<RecordBatch> withKeys(List<RecordBatch> batches) {
    return batches.stream().filter(it -> !it.isControl() && RawRecords.areReadable(it)).toList();
  }

  private boolean put(RawRecords each, long offset) {
    return lastOffsets.put(each.bytes(), each.keyAt(), each.keyLength(), offset);
  }

  private long lastOffsetOf(RawRecords each) {
    return each.hasKey() ? lastOffsets.get(each.bytes(), each.keyAt(), each.keyLength()) : -1;
  }

  /** Takes the log's batches in order, without records that are aborted or undecided. */
  public void onCommitted(List<RecordBatch> committed) {
    for (RecordBatch batch : withKeys(committed)) {
      try (RawRecords each = new RawRecords(batch)) {
        while (each.next()) {
          if (lastOffsetOf(each) >= 0) {
            put(each, each.offset());
          }
        }
      }
    }
  }

  /** The batches without the replaced records, on the heap. */
  public ByteBuf remaining() {
    var thinning = new BatchThinning(Unpooled.buffer(), Unpooled.buffer());
    ByteBuf out = Unpooled.buffer();
    for (RecordBatch batch : batches) {
      thinning.thinInPlace(batch, each -> each.offset() >= lastOffsetOf(each), out);
    }
    thinning.release();
    return out;
  }
}
