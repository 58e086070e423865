package io.gofka.backup.format;

import io.gofka.protocol.record.BatchThinning;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive batches of one partition.
 *
 * @param fromOffset the partition's end before these batches
 * @param records at least one whole batch; never consumed or released
 */
public record Piece(int partition, long fromOffset, ByteBuf records) {
  private static final int HEADER_BYTES = 2 * Integer.BYTES + Long.BYTES;

  public List<RecordBatch> batches() {
    List<RecordBatch> batches = new ArrayList<>();
    for (int at = records.readerIndex(); at < records.writerIndex(); ) {
      var batch = new RecordBatch(records, at);
      if (batch.sizeInBytes() < RecordBatch.HEADER_BYTES
          || batch.sizeInBytes() > records.writerIndex() - at) {
        throw new IndexOutOfBoundsException("a batch has " + batch.sizeInBytes() + " bytes");
      }
      batches.add(batch);
      at += batch.sizeInBytes();
    }
    return batches;
  }

  public RecordBatch lastBatch() {
    List<RecordBatch> batches = batches();
    return batches.get(batches.size() - 1);
  }

  public long endOffset() {
    return lastBatch().nextOffset();
  }

  /**
   * The records before an offset, which lies beyond the first batch's base offset. Only a source
   * that forms its batches anew sends a batch that reaches across an earlier high watermark.
   */
  public Piece before(long offset) {
    ByteBuf kept = Unpooled.buffer();
    for (RecordBatch batch : batches()) {
      if (batch.nextOffset() <= offset) {
        kept.writeBytes(batch.bytes(), batch.start(), batch.sizeInBytes());
      } else if (batch.baseOffset() < offset) {
        var thinning = new BatchThinning(Unpooled.buffer(), Unpooled.buffer());
        try {
          thinning.cutFrom(batch, offset, kept);
        } finally {
          thinning.release();
        }
      }
    }
    return new Piece(partition, fromOffset, Unpooled.wrappedBuffer(ByteBufUtil.getBytes(kept)));
  }

  public static byte[] pack(PackName name, List<Piece> pieces) {
    int bytes =
        Integer.BYTES
            + pieces.stream().mapToInt(it -> HEADER_BYTES + it.records.readableBytes()).sum();
    return Frame.write(
        name.key(),
        bytes,
        out -> {
          out.putInt(pieces.size());
          for (Piece piece : pieces) {
            out.putInt(piece.partition).putLong(piece.fromOffset);
            out.putInt(piece.records.readableBytes()).put(piece.records.nioBuffer());
          }
        });
  }

  /**
   * @throws BackupException if the pack is damaged or newer
   */
  public static List<Piece> unpack(PackName name, byte[] pack) {
    ByteBuf in = Frame.read(name.key(), pack);
    List<Piece> pieces = new ArrayList<>();
    try {
      for (int left = in.readInt(); left > 0; left--) {
        var piece = new Piece(in.readInt(), in.readLong(), in.readSlice(in.readInt()));
        if (piece.endOffset() <= piece.fromOffset
            || !piece.batches().stream().allMatch(RecordBatch::crcMatches)) {
          throw Frame.damaged(name.key(), "a batch has a wrong checksum or offset");
        }
        pieces.add(piece);
      }
    } catch (IndexOutOfBoundsException | IllegalArgumentException wrong) {
      throw Frame.damaged(name.key(), "a length in it is wrong");
    }
    return pieces;
  }
}
