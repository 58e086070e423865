package io.gofka.log.segment;

import io.gofka.common.ApiException;
import io.gofka.log.disk.LogCorruptException;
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
 * <p>A search verifies the batches that it has passed: a damaged header could have hidden the right
 * record, or given it another offset.
 *
 * @param segment as it was when the search was requested
 * @param minOffset records below it are ignored
 */
public record TimestampSearch(
    SegmentCheck segment, DiskFile file, long timestampMs, long minOffset) {
  /** A record that was found. */
  public record Found(long offset, long timestampMs) {}

  /**
   * The first record of at least the timestamp.
   *
   * @throws IOException when the disk fails, or the batches are damaged
   */
  public Optional<Found> run() throws IOException {
    Optional<Found> found = Optional.empty();
    int from = startPosition();
    int searchedTo = end();
    try (BatchScanner scanner = scanner(from)) {
      while (found.isEmpty() && scanner.next()) {
        RecordBatch header = scanner.header();
        if (header.maxTimestamp() >= timestampMs && header.lastOffset() >= minOffset) {
          found = within(scanner.position(), header.sizeInBytes());
          searchedTo = found.isPresent() ? scanner.nextPosition() : end();
        }
      }
    }
    segment.requireIntact(file, from, searchedTo, minOffset);
    return found;
  }

  /**
   * The first record with the highest timestamp.
   *
   * @throws IOException when the disk fails, or the batches are damaged
   */
  public Optional<Found> latest() throws IOException {
    Optional<Found> latest = Optional.empty();
    long known = RecordBatch.NO_TIMESTAMP;
    int position = -1;
    int size = 0;
    int from = startPosition();
    try (BatchScanner scanner = scanner(from)) {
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
    }
    Optional<Found> found = position < 0 ? latest : later(known - 1).within(position, size);
    segment.requireIntact(file, from, end(), minOffset);
    return found;
  }

  /** Skips deleted records, whose damage could end the scan early. */
  private int startPosition() throws IOException {
    SparseIndex index = segment.indexed(file).index();
    return Math.max(
        index.positionForTimestamp(timestampMs), index.positionForOffset(minOffset - baseOffset()));
  }

  private BatchScanner scanner(int from) {
    return new BatchScanner(file, from, end(), baseOffset(), BatchScanner.SEARCH_CHUNK_BYTES);
  }

  private long baseOffset() {
    return segment.segment().baseOffset();
  }

  private int end() {
    return segment.summary().sizeBytes();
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
    return new TimestampSearch(segment, file, thanMs + 1, minOffset);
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
