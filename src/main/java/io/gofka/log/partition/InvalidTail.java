package io.gofka.log.partition;

import io.gofka.log.disk.LogFiles;
import io.gofka.log.segment.BatchScanner;
import io.gofka.log.segment.DamagedFile;
import io.gofka.log.segment.Segment;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The bytes behind the last valid batch of a log, which recovery cuts off; for a worker. A killed
 * process leaves only the beginning of a batch there. Other bytes may be committed records that the
 * disk has damaged.
 */
final class InvalidTail {
  private static final int CHUNK_BYTES = BatchScanner.SCAN_CHUNK_BYTES;

  /** So many zeros in a row may be a part of a sector that was never written. */
  private static final int LOST_ZEROS = 16;

  private final DiskFile file;
  private final long offset;
  private final long from;
  private final long end;

  /**
   * @param valid the segment without these bytes
   */
  InvalidTail(DiskFile file, Segment valid, long fileSize) {
    this.file = file;
    this.offset = valid.endOffset();
    this.from = valid.sizeBytes();
    this.end = fileSize;
  }

  boolean isUnfinishedWrite() throws IOException {
    return mayBeUnfinishedWrite() && !hasIntactBatch();
  }

  /**
   * An intact batch among these bytes decides nothing: it may be the value of a record, or follow a
   * batch whose length and records are both damaged.
   */
  boolean mayBeUnfinishedWrite() throws IOException {
    if (end - from < RecordBatch.HEADER_BYTES) {
      return true;
    }
    var header = new RecordBatch(read(from, RecordBatch.HEADER_BYTES), 0);
    return mayBeHeader(header) && header.sizeInBytes() > end - from && !reachesCrc(header.crc());
  }

  /** Then the batch is complete, and only a field before its CRC is damaged. */
  private boolean reachesCrc(long expected) throws IOException {
    var crc = new CRC32C();
    for (long at = from + RecordBatch.ATTRIBUTES_AT; at < end; at += CHUNK_BYTES) {
      ByteBuf chunk = read(at, CHUNK_BYTES);
      while (chunk.isReadable()) {
        crc.update(chunk.readByte());
        if (crc.getValue() == expected) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether a batch seems to be complete, even if it is damaged. */
  boolean hasCompleteBatch() throws IOException {
    if (end - from < RecordBatch.HEADER_BYTES) {
      return false;
    }
    for (long at = from; at < end; at += CHUNK_BYTES) {
      ByteBuf chunk = read(at, CHUNK_BYTES + RecordBatch.HEADER_BYTES);
      for (int i = 0; i + RecordBatch.HEADER_BYTES <= chunk.writerIndex(); i++) {
        var header = new RecordBatch(chunk, i);
        if (mayBeHeader(header) && header.sizeInBytes() <= end - at - i) {
          return true;
        }
      }
    }
    return reachesCrc(new RecordBatch(read(from, RecordBatch.HEADER_BYTES), 0).crc());
  }

  /** Whether a batch with its CRC right follows the damage. */
  boolean hasIntactBatch() throws IOException {
    return new DamagedFile(file).find((int) from, this::mayBeHeader) < end;
  }

  /**
   * Whether an intact batch with records from this offset on follows damage that no power failure
   * explains. Such a batch may be synced, even if no file says so yet.
   */
  boolean hidesRecordsFrom(long firstOffset) throws IOException {
    var damaged = new DamagedFile(file);
    int intact = damaged.find((int) from, this::mayBeHeader);
    return intact < end
        && !mayBeUnfinishedWrite()
        && !mayBeLostWrite(damaged, intact)
        && damaged.find(intact, it -> mayBeHeader(it) && it.nextOffset() > firstOffset) < end;
  }

  /**
   * What a write has not brought to the disk reads as zeros. These are few only at the write's
   * beginning, where they lower the base offset, or at its end. A batch usually ends with one zero.
   */
  private boolean mayBeLostWrite(DamagedFile damaged, int to) throws IOException {
    if (to - from < Long.BYTES
        || Long.compareUnsigned(damaged.read((int) from, Long.BYTES).readLong(), offset) < 0) {
      return true;
    }
    int zeros = 0;
    for (long at = from; at < to; at += CHUNK_BYTES) {
      ByteBuf chunk = damaged.read((int) at, (int) Math.min(CHUNK_BYTES, to - at));
      while (chunk.isReadable()) {
        zeros = chunk.readByte() == 0 ? zeros + 1 : 0;
        if (zeros == LOST_ZEROS) {
          return true;
        }
      }
    }
    return zeros > 1;
  }

  private boolean mayBeHeader(RecordBatch header) {
    return header.magic() == RecordBatch.MAGIC
        && header.sizeInBytes() >= RecordBatch.HEADER_BYTES
        && header.baseOffset() >= offset
        && header.baseOffset() - offset <= Integer.MAX_VALUE;
  }

  /**
   * Copies the bytes into a durable file of their own, and returns its path. Empty on a full disk:
   * a log that stays closed could not free any space.
   */
  Optional<String> keep(Disk disk, String folder) throws IOException {
    // With the size in its name, a second attempt replaces the copy, and another tail doesn't.
    String path = LogFiles.segment(folder, offset) + "." + (end - from) + LogFiles.DAMAGED;
    try (DiskFile copy = disk.open(path)) {
      for (long at = from; at < end; at += CHUNK_BYTES) {
        ByteBuf chunk = read(at, CHUNK_BYTES);
        copy.write(chunk, 0, chunk.writerIndex(), at - from);
      }
      copy.sync();
    } catch (IOException failure) {
      boolean lacksRoom = disk.refusesWrites(end - from);
      disk.delete(path);
      if (lacksRoom) {
        return Optional.empty();
      }
      throw failure;
    }
    disk.syncFolder(folder);
    return Optional.of(path);
  }

  private ByteBuf read(long position, int maxBytes) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(maxBytes, end - position));
    file.read(bytes, position);
    return Unpooled.wrappedBuffer(bytes.flip());
  }
}
