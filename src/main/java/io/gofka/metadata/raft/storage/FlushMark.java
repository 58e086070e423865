package io.gofka.metadata.raft.storage;

import io.gofka.metadata.raft.LogDamagedException;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * The last index known to be on disk, in the file {@code flushed} with its CRC-32C.
 *
 * <p>Each entry records this index, too, but only for the entries before it. Without this file,
 * later damage to the last acknowledged entries would look like a write that a crash interrupted.
 * The file is written after each flush without a sync. A crash may lose it; then only the indexes
 * in the entries are known. The index is never too high, because it is lowered and synced before
 * the log is truncated.
 */
final class FlushMark implements Closeable {
  static final String NAME = "flushed";
  private static final int SIZE_BYTES = 16;

  private final DiskFile file;
  private long index;

  private FlushMark(DiskFile file, long index) {
    this.file = file;
    this.index = index;
  }

  static FlushMark open(Disk disk) throws IOException {
    DiskFile file = disk.openToWrite(NAME);
    try {
      return new FlushMark(file, read(file).orElse(-1));
    } catch (IOException failure) {
      file.close();
      throw LogDamagedException.unreadable(disk.description() + "/" + NAME, failure);
    }
  }

  /** The last index known to be on disk; -1 when unknown. */
  long index() {
    return index;
  }

  /** Everything up to this index is on disk. */
  void raise(long flushedIndex) throws IOException {
    write(flushedIndex);
  }

  /** The log will be truncated after this index; returns when the lower mark is synced. */
  void lower(long lastIndex) throws IOException {
    if (lastIndex < index) {
      write(lastIndex);
      file.sync();
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  private void write(long flushedIndex) throws IOException {
    ByteBuf bytes = Unpooled.buffer(SIZE_BYTES).writeLong(flushedIndex);
    bytes.writeLong(crc(flushedIndex));
    file.write(bytes, 0, SIZE_BYTES, 0);
    index = flushedIndex;
  }

  private static OptionalLong read(DiskFile file) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(SIZE_BYTES);
    file.read(bytes, 0);
    boolean whole = !bytes.hasRemaining() && bytes.getLong(8) == crc(bytes.getLong(0));
    return whole ? OptionalLong.of(bytes.getLong(0)) : OptionalLong.empty();
  }

  private static long crc(long index) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(8).putLong(index).flip());
    return crc.getValue();
  }
}
