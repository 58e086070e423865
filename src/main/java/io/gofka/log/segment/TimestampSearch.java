package io.gofka.log.segment;

import io.gofka.common.ApiException;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.util.Optional;

/**
 * Searches a segment for the first record of at least a timestamp. May read much data and inflate a
 * batch, so it is for a worker; it doesn't use the log's state.
 *
 * @param fromPosition start of a batch, at or before the one searched for
 * @param end of the segment when the search was requested
 * @param minOffset records below it are ignored
 */
public record TimestampSearch(
    DiskFile file, int fromPosition, int end, long baseOffset, long timestampMs, long minOffset) {

  /** A record that was found. */
  public record Found(long offset, long timestampMs) {}

  /**
   * Searches, and verifies the batches that the search has passed: a damaged header could have
   * hidden the right record, or given it another offset.
   *
   * @throws IOException when the disk fails, or these batches are damaged
   */
  public Optional<Found> run(TopicIdPartition partition, Indexed known) throws IOException {
    Optional<Found> found = Optional.empty();
    int searchedTo = end;
    try (BatchScanner scanner =
        new BatchScanner(file, fromPosition, end, baseOffset, BatchScanner.SEARCH_CHUNK_BYTES)) {
      while (found.isEmpty() && scanner.next()) {
        RecordBatch header = scanner.header();
        if (header.maxTimestamp() >= timestampMs && header.lastOffset() >= minOffset) {
          found = within(scanner.position(), header.sizeInBytes());
          searchedTo = found.isPresent() ? scanner.nextPosition() : end;
        }
      }
    }
    SegmentScan.Part passed = SegmentScan.around(known, fromPosition, searchedTo);
    SegmentScan.verify(file, partition, baseOffset, known, passed);
    return found;
  }

  /**
   * The first record with the highest timestamp.
   *
   * @throws IOException when the disk fails
   */
  public Optional<Found> latest() throws IOException {
    Optional<Found> latest = Optional.empty();
    long known = RecordBatch.NO_TIMESTAMP;
    int position = -1;
    int size = 0;
    try (BatchScanner scanner =
        new BatchScanner(file, fromPosition, end, baseOffset, BatchScanner.SEARCH_CHUNK_BYTES)) {
      while (scanner.next()) {
        RecordBatch header = scanner.header();
        if (header.lastOffset() < minOffset || header.maxTimestamp() <= known) {
          continue;
        }
        if (header.baseOffset() < minOffset) {
          latest = latestWithin(scanner.position(), header.sizeInBytes());
          known = latest.map(Found::timestampMs).orElse(known);
        } else {
          known = header.maxTimestamp();
          position = scanner.position();
          size = header.sizeInBytes();
        }
      }
      if (scanner.nextPosition() != end) {
        throw new LogCorruptException("there is no batch at position " + scanner.nextPosition());
      }
    }
    return position < 0 ? latest : later(known - 1).within(position, size);
  }

  /** For the batch that contains the log start: its header also covers records that are deleted. */
  private Optional<Found> latestWithin(int position, int size) throws IOException {
    Optional<Found> latest = Optional.empty();
    Optional<Found> next = within(position, size);
    while (next.isPresent()
        && next.get().timestampMs()
            > latest.map(Found::timestampMs).orElse(RecordBatch.NO_TIMESTAMP)) {
      latest = next;
      next = later(next.get().timestampMs()).within(position, size);
    }
    return latest;
  }

  private TimestampSearch later(long thanMs) {
    return new TimestampSearch(file, fromPosition, end, baseOffset, thanMs + 1, minOffset);
  }

  private Optional<Found> within(int position, int size) throws IOException {
    ByteBuf bytes = LogSlice.read(file, position, size, PooledByteBufAllocator.DEFAULT);
    RecordBatch batch = new RecordBatch(bytes, 0);
    try {
      if (!batch.crcMatches()) {
        throw new LogCorruptException("the batch at position " + position + " has changed");
      }
      return firstIn(batch, timestampMs, minOffset);
    } finally {
      bytes.release();
    }
  }

  /** The same search in one batch whose checksum is right. */
  public static Optional<Found> firstIn(RecordBatch batch, long timestampMs, long minOffset) {
    try (RecordReader reader = new RecordReader(batch)) {
      while (reader.next()) {
        if (reader.timestampMs() >= timestampMs && reader.offset() >= minOffset) {
          return Optional.of(new Found(reader.offset(), reader.timestampMs()));
        }
      }
      return Optional.empty();
    } catch (ApiException unreadable) {
      // The records are invalid, so the batch's beginning is the best answer.
      return Optional.of(new Found(Math.max(batch.baseOffset(), minOffset), batch.maxTimestamp()));
    }
  }
}
