package io.gofka.log.tier.verify;

import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta.Chunk;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Checks the batches of one piece, on a worker. They pass through a window, so a batch of any size
 * needs the same memory. A failed download is a {@link BucketException}.
 */
final class PieceContent {
  static final int WINDOW_BYTES = 4 << 20;

  private final Bucket bucket;
  private final Piece piece;
  private final ByteBuffer window;
  private final ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
  private final RecordBatch batch = new RecordBatch(Unpooled.wrappedBuffer(header.array()), 0);
  private final CRC32C chunkCrc = new CRC32C();
  private int windowPosition;

  PieceContent(Bucket bucket, Piece piece) {
    this.bucket = bucket;
    this.piece = piece;
    window = ByteBuffer.allocate(Math.min(piece.sizeBytes(), WINDOW_BYTES)).limit(0);
  }

  /**
   * The first damage in a chunk, as a sentence. Chunks must be checked in their order.
   *
   * @param baseOffset the first offset that the chunk covers
   */
  Optional<String> damageIn(Chunk chunk, long baseOffset) {
    chunkCrc.reset();
    Optional<String> damage = damageOfBatches(chunk, baseOffset);
    return damage.isPresent() || (int) chunkCrc.getValue() == chunk.crc()
        ? damage
        : Optional.of("The bytes from " + chunk.position() + " on have a wrong checksum.");
  }

  /** The first damage in the whole piece that the batches and the manifest alone reveal. */
  Optional<String> damageWithoutMeta() {
    var whole = new Chunk(piece.endOffset(), 0, piece.sizeBytes(), piece.maxTimestampMs(), 0);
    return damageOfBatches(whole, piece.baseOffset());
  }

  private Optional<String> damageOfBatches(Chunk chunk, long baseOffset) {
    int end = chunk.position() + chunk.sizeBytes();
    long offset = baseOffset;
    long maxTimestampMs = RecordBatch.NO_TIMESTAMP;
    for (int position = chunk.position(); position < end; position += batch.sizeInBytes()) {
      if (!readHeader(position, end)) {
        return ofBatch(position, "has an impossible header");
      }
      if (!crcMatches(position)) {
        return ofBatch(position, "has a wrong checksum");
      }
      // The log's start may have been inside the first batch of a piece.
      if (batch.nextOffset() <= offset || (position > 0 && batch.baseOffset() < offset)) {
        return ofBatch(position, "has offsets out of order");
      }
      offset = batch.nextOffset();
      maxTimestampMs = Math.max(maxTimestampMs, batch.maxTimestamp());
    }
    return offset == chunk.endOffset() && maxTimestampMs == chunk.maxTimestampMs()
        ? Optional.empty()
        : Optional.of(
            "The batches before byte " + end + " have other offsets or times than were uploaded.");
  }

  private static Optional<String> ofBatch(int position, String damage) {
    return Optional.of("The batch at byte " + position + " " + damage + ".");
  }

  /** Returns whether a batch begins at {@code position} and fits before {@code end}. */
  private boolean readHeader(int position, int end) {
    if (end - position < RecordBatch.HEADER_BYTES) {
      return false;
    }
    header.clear();
    read(position, position + RecordBatch.HEADER_BYTES, header::put);
    return batch.magic() == RecordBatch.MAGIC
        && batch.sizeInBytes() >= RecordBatch.HEADER_BYTES
        && batch.sizeInBytes() <= end - position;
  }

  private boolean crcMatches(int position) {
    CRC32C crc = new CRC32C();
    crc.update(header.position(RecordBatch.ATTRIBUTES_AT));
    read(position + RecordBatch.HEADER_BYTES, position + batch.sizeInBytes(), crc::update);
    return crc.getValue() == batch.crc();
  }

  private void read(int from, int end, Consumer<ByteBuffer> target) {
    for (int position = from; position < end; ) {
      if (position >= windowPosition + window.limit()) {
        download(position);
      }
      int length = Math.min(end, windowPosition + window.limit()) - position;
      ByteBuffer part = window.slice(position - windowPosition, length);
      chunkCrc.update(part.duplicate());
      target.accept(part);
      position += length;
    }
  }

  private void download(int position) {
    if (bucket.get(piece.key().toString(), position, window.clear()) != piece.sizeBytes()) {
      throw new BucketException("The download has another size than the upload.");
    }
    window.flip();
    windowPosition = position;
  }
}
