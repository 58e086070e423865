package io.gofka.log.shard.opening;

import io.gofka.log.partition.DamagedPlace;
import io.gofka.log.segment.BatchScanner;
import io.gofka.log.segment.DamagedFile;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A header that makes a single batch of all damaged bytes in a log's last segment. Its CRC is wrong
 * by one bit of the records, so every opening keeps the batch as a damaged range, and no read
 * returns it. For a worker.
 *
 * @param endPosition of the next intact batch, or the file's size
 * @param isDoubtful whether the later batches may be a value that ends like an unfinished write
 */
record Placeholder(DamagedPlace place, int endPosition, long endOffset, boolean isDoubtful) {

  /**
   * Empty if it is unknown where the damage ends. A record's value may look like batches, so only
   * batches count that continue each other up to the file's end.
   */
  static Optional<Placeholder> of(DamagedPlace place, DamagedFile file) throws IOException {
    int searchStart = searchStart(place, file);
    int position = searchStart;
    while (position < file.size()) {
      int start = file.find(position, header -> mayFollow(header, place));
      Optional<RecordBatch> first = file.batchAt(start);
      if (first.isEmpty()) {
        break;
      }
      RecordBatch last = first.get();
      position = start + last.sizeInBytes();
      for (var next = file.batchAt(position);
          next.isPresent() && continues(next.get(), last);
          next = file.batchAt(position)) {
        last = next.get();
        position += last.sizeInBytes();
      }
      if (position == file.size() || isUnfinishedWrite(file, position, last.nextOffset())) {
        boolean isDoubtful = position < file.size() && start > searchStart;
        return Optional.of(new Placeholder(place, start, first.get().baseOffset(), isDoubtful));
      }
    }
    return Optional.of(new Placeholder(place, file.size(), place.syncedOffset(), false))
        .filter(
            all ->
                all.endOffset > place.cut().offset() && all.sizeBytes() > RecordBatch.HEADER_BYTES);
  }

  /** Behind the first damaged batch, if its header looks right. */
  private static int searchStart(DamagedPlace place, DamagedFile file) throws IOException {
    int from = place.cut().position();
    int rest = file.size() - from;
    if (rest <= RecordBatch.HEADER_BYTES) {
      return file.size();
    }
    var header = new RecordBatch(file.read(from, RecordBatch.HEADER_BYTES), 0);
    boolean looksRight =
        header.magic() == RecordBatch.MAGIC
            && header.baseOffset() == place.cut().offset()
            && header.sizeInBytes() <= rest;
    return from + Math.max(RecordBatch.HEADER_BYTES + 1, looksRight ? header.sizeInBytes() : 0);
  }

  private static boolean mayFollow(RecordBatch header, DamagedPlace place) {
    return header.baseOffset() > place.cut().offset()
        && header.baseOffset() - place.cut().baseOffset() <= Integer.MAX_VALUE
        && header.partitionLeaderEpoch() >= place.lastEpoch();
  }

  private static boolean continues(RecordBatch batch, RecordBatch before) {
    return batch.baseOffset() == before.nextOffset()
        && batch.partitionLeaderEpoch() >= before.partitionLeaderEpoch();
  }

  private static boolean isUnfinishedWrite(DamagedFile file, int position, long offset)
      throws IOException {
    ByteBuf rest = file.read(position, RecordBatch.LOG_OVERHEAD_BYTES);
    return rest.readableBytes() >= Long.BYTES
        && rest.getLong(RecordBatch.BASE_OFFSET_AT) == offset
        && (rest.readableBytes() < RecordBatch.LOG_OVERHEAD_BYTES
            || rest.getInt(RecordBatch.LENGTH_AT)
                > file.size() - position - RecordBatch.LOG_OVERHEAD_BYTES);
  }

  private int sizeBytes() {
    return endPosition - place.cut().position();
  }

  /** Changes only the first bytes of the damage. */
  void write(DamagedFile file) throws IOException {
    int from = place.cut().position();
    ByteBuf header = Filler.withoutProducer(place.cut().offset(), endOffset);
    new RecordBatch(header, 0).assign(place.cut().offset(), Math.max(0, place.lastEpoch()));
    header.setInt(RecordBatch.LENGTH_AT, sizeBytes() - RecordBatch.LOG_OVERHEAD_BYTES);
    var crc = new CRC32C();
    crc.update(
        header.nioBuffer(
            RecordBatch.ATTRIBUTES_AT, RecordBatch.HEADER_BYTES - RecordBatch.ATTRIBUTES_AT));
    for (int at = from + RecordBatch.HEADER_BYTES; at < endPosition - 1; ) {
      int length = Math.min(BatchScanner.SCAN_CHUNK_BYTES, endPosition - 1 - at);
      crc.update(file.read(at, length).nioBuffer());
      at += length;
    }
    crc.update(file.read(endPosition - 1, 1).getByte(0) ^ 1);
    header.setInt(RecordBatch.CRC_AT, (int) crc.getValue());
    file.overwrite(header, from);
  }
}
