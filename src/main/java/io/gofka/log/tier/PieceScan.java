package io.gofka.log.tier;

import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.BatchScanner;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.format.PieceMeta.Chunk;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Reads one piece of a segment before its upload. Made on the log's thread, and run on a worker.
 *
 * @param file retained by the caller
 * @param position of the first batch
 * @param length whole batches below the last stable offset, at least one
 * @param aborted from {@code LogReader.aborted}, for these batches or some more
 * @param writtenMs wall clock, not before the last batch was appended; producers expire from then
 *     on
 */
public record PieceScan(
    DiskFile file, int position, int length, List<AbortedTransaction> aborted, long writtenMs) {
  /** Only a chunk with a single batch is larger. */
  public static final int CHUNK_BYTES = 1 << 20;

  /**
   * @param lastEpoch the leader epoch of the last batch
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record Scanned(PieceMeta meta, byte[] md5, int lastEpoch) {}

  /**
   * @param producers before the first batch, and changed by this: those of the previous piece, or
   *     without one, a duplicate of the log's after {@link ProducerState#keepBefore}
   * @param expirationMs {@code producer.id.expiration.ms}
   * @throws LogCorruptException when the bytes are not whole batches with the right checksums
   */
  public Scanned run(ProducerState producers, long expirationMs, int chunkBytes)
      throws IOException {
    producers.expire(writtenMs, expirationMs);
    MessageDigest md5 = Bucket.newMd5();
    CRC32C crc = new CRC32C();
    Consumer<ByteBuffer> sums =
        bytes -> {
          md5.update(bytes.duplicate());
          crc.update(bytes);
        };
    List<Chunk> chunks = new ArrayList<>();
    int end = position + length;
    try (var scanner = new BatchScanner(file, position, end, 0, BatchScanner.SCAN_CHUNK_BYTES)) {
      RecordBatch batch = scanner.header();
      for (boolean more = scanner.next(); more; ) {
        int first = scanner.position();
        long maxTimestampMs = RecordBatch.NO_TIMESTAMP;
        long endOffset;
        int chunkEnd;
        crc.reset();
        do {
          if (!scanner.crcMatches(sums)) {
            throw damagedAt(scanner.position());
          }
          endOffset = batch.nextOffset();
          chunkEnd = scanner.nextPosition();
          maxTimestampMs = Math.max(maxTimestampMs, batch.maxTimestamp());
          note(scanner, producers);
          more = scanner.next();
        } while (more && scanner.nextPosition() - first <= chunkBytes);
        int sum = (int) crc.getValue();
        chunks.add(new Chunk(endOffset, first - position, chunkEnd - first, maxTimestampMs, sum));
      }
      if (scanner.nextPosition() != end) {
        throw damagedAt(scanner.nextPosition());
      }
      var inPiece = aborted.stream().filter(one -> one.firstOffset() < batch.nextOffset()).toList();
      PieceMeta meta = new PieceMeta(chunks, inPiece, producers.encode());
      return new Scanned(meta, md5.digest(), batch.partitionLeaderEpoch());
    }
  }

  private void note(BatchScanner scanner, ProducerState producers) throws IOException {
    RecordBatch header = scanner.header();
    if (header.isControl()) {
      // One that is too large to be read whole is no marker.
      scanner.whole().ifPresent(marker -> producers.appended(marker, writtenMs));
      producers.onCommitted(header.nextOffset());
    } else {
      producers.appended(header, writtenMs);
    }
  }

  private static LogCorruptException damagedAt(int position) {
    return new LogCorruptException(
        "The batch at byte " + position + " of the segment is damaged, so it can't be uploaded.");
  }
}
