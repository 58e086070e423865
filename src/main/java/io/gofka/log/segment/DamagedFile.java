package io.gofka.log.segment;

import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.UnreadableException;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds batches in a segment's file without an index, and reads around bad sectors. For workers.
 */
public final class DamagedFile {
  private static final int SECTOR_BYTES = 512;
  private static final int PAGE_BYTES = 4 << 10;
  private static final int CHUNK_BYTES = BatchScanner.SCAN_CHUNK_BYTES;

  /** A damaged length may be larger than the heap. */
  private static final int MAX_BATCH_BYTES = 16 << 20;

  /** A failed read can take seconds. */
  private static final int MAX_BAD_SECTORS = 256;

  private final DiskFile file;
  private final int size;
  private final NavigableSet<Integer> badSectors = new TreeSet<>();

  public DamagedFile(DiskFile file) throws IOException {
    this.file = file;
    this.size = (int) Math.min(file.size(), Integer.MAX_VALUE);
  }

  public int size() {
    return size;
  }

  /** Fewer bytes at the file's end, and zeros in place of bad sectors. */
  public ByteBuf read(int position, int maxBytes) throws IOException {
    byte[] bytes = new byte[Math.min(maxBytes, size - position)];
    try {
      if (!hasBadSector(position, bytes.length)) {
        file.read(ByteBuffer.wrap(bytes), position);
        return Unpooled.wrappedBuffer(bytes);
      }
    } catch (UnreadableException somewhere) {
      // The sectors are tried one by one.
    }
    for (int done = 0; done < bytes.length; ) {
      int length = Math.min(SECTOR_BYTES - (position + done) % SECTOR_BYTES, bytes.length - done);
      readSector(ByteBuffer.wrap(bytes, done, length), position + done);
      done += length;
    }
    return Unpooled.wrappedBuffer(bytes);
  }

  private void readSector(ByteBuffer target, int position) throws IOException {
    try {
      if (!hasBadSector(position, 1)) {
        file.read(target, position);
      }
    } catch (UnreadableException bad) {
      badSectors.add(position / SECTOR_BYTES);
      if (badSectors.size() > MAX_BAD_SECTORS) {
        throw bad;
      }
    }
  }

  private boolean hasBadSector(int position, int length) {
    Integer next = badSectors.ceiling(position / SECTOR_BYTES);
    return next != null && (long) next * SECTOR_BYTES < (long) position + length;
  }

  /** Whether the file has these bytes at the position, and can give them. */
  public boolean has(ByteBuf bytes, int position) throws IOException {
    return read(position, bytes.readableBytes()).equals(bytes)
        && !hasBadSector(position, bytes.readableBytes());
  }

  /** The batch at a position, on the heap, if it is complete and matches its CRC. */
  public Optional<RecordBatch> batchAt(int position) throws IOException {
    if (size - position < RecordBatch.HEADER_BYTES) {
      return Optional.empty();
    }
    var header = new RecordBatch(read(position, RecordBatch.HEADER_BYTES), 0);
    if (header.magic() != RecordBatch.MAGIC
        || header.sizeInBytes() < RecordBatch.HEADER_BYTES
        || header.sizeInBytes() > Math.min(MAX_BATCH_BYTES, size - position)) {
      return Optional.empty();
    }
    return Optional.of(new RecordBatch(read(position, header.sizeInBytes()), 0))
        .filter(batch -> batch.crcMatches() && !hasBadSector(position, batch.sizeInBytes()));
  }

  /**
   * The position of the next intact batch with a wanted header; the file's size if there is none.
   * That batch may be the value of a record.
   */
  public int find(int from, Predicate<RecordBatch> wanted) throws IOException {
    for (long start = from; start < size; start += CHUNK_BYTES) {
      ByteBuf chunk = read((int) start, CHUNK_BYTES + RecordBatch.HEADER_BYTES);
      for (int i = 0; i + RecordBatch.HEADER_BYTES <= chunk.writerIndex(); i++) {
        if (chunk.getByte(i + RecordBatch.MAGIC_AT) == RecordBatch.MAGIC
            && wanted.test(new RecordBatch(chunk, i))
            && batchAt((int) start + i).isPresent()) {
          return (int) start + i;
        }
      }
    }
    return size;
  }

  /** Replaces bytes durably. A disk replaces a bad sector when its whole page is written. */
  public void overwrite(ByteBuf bytes, int position) throws IOException {
    boolean needsWholePage = position + bytes.readableBytes() == size && hasBadSector(size - 1, 1);
    ByteBuf padding =
        Unpooled.wrappedBuffer(new byte[needsWholePage ? -size & (PAGE_BYTES - 1) : 0]);
    ByteBuf all = Unpooled.copiedBuffer(bytes, padding);
    try {
      file.write(all, 0, all.readableBytes(), position);
    } finally {
      if (needsWholePage) {
        file.truncate(size);
      }
    }
    file.sync();
  }

  /** Writes zeros over the bad sectors from a position on. Their content is then lost for good. */
  public void clearBadSectors(int from) throws IOException {
    find(from, header -> false);
    while (!badSectors.isEmpty()) {
      int first = badSectors.first();
      int last = first;
      while (badSectors.contains(last + 1)) {
        last++;
      }
      int start = Math.max(from, first * SECTOR_BYTES);
      int end = (int) Math.min(size, (last + 1L) * SECTOR_BYTES);
      overwrite(Unpooled.wrappedBuffer(new byte[end - start]), start);
      badSectors.headSet(last, true).clear();
    }
  }
}
