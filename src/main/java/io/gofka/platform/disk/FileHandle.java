package io.gofka.platform.disk;

import io.gofka.common.Payload;
import io.netty.buffer.ByteBuf;
import io.netty.util.AbstractReferenceCounted;
import io.netty.util.ReferenceCounted;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** A file opened through a {@link FileChannel}; its regions are sent with sendfile. */
final class FileHandle extends AbstractReferenceCounted implements DiskFile {
  /**
   * Heap buffers are written in pieces of this size. The JDK copies each one to a direct buffer of
   * the same size, which the thread keeps: a large snapshot would occupy its size once more.
   */
  static final int HEAP_SLICE_BYTES = 128 * 1024;

  private static final long UNKNOWN = -1;

  private final FileDisk disk;
  private final Path path;
  private final ReserveUse reserveUse;
  private final FileChannel channel;
  // Null while the file could only be opened for reading. Set by the writing thread, read by the
  // syncing one.
  private volatile FileChannel writable;
  // The channel's position, which only gathering writes use. There is one writer at a time, so it
  // needs no lock.
  private long channelPosition = UNKNOWN;
  private boolean syncFailed;
  private boolean syncsOnlyData;
  private final FileCalls writes;
  // Without a lock: a sync needs only an estimate of its work.
  private long writtenBytes;
  private long writtenBytesAtLastSync = UNKNOWN;

  /**
   * @param writable the same channel, or null if the file could only be opened for reading
   */
  FileHandle(
      FileDisk disk, Path path, ReserveUse reserveUse, FileChannel channel, FileChannel writable) {
    this.disk = disk;
    this.path = path;
    this.reserveUse = reserveUse;
    this.channel = channel;
    this.writable = writable;
    this.writes = FileCalls.ofWrites(path);
  }

  /** The file system may be writable again; if not, this fails like a write. */
  private FileChannel writable() throws IOException {
    if (writable == null) {
      writable = FileChannel.open(path, StandardOpenOption.WRITE);
    }
    return writable;
  }

  @Override
  public long size() throws IOException {
    return channel.size();
  }

  // ---- writing

  /** Only a file that grows needs space. */
  private void write(long position, long length, FileReserve.Work<Long> write) throws IOException {
    ReserveUse use = reserveUse.inForce();
    if (use != ReserveUse.ALL && disk.reserve().isUsed() && position + length > channel.size()) {
      disk.requireRoom(use);
    }
    writtenBytes += length;
    writes.begin();
    try {
      if (use == ReserveUse.NONE) {
        write.run();
      } else {
        disk.reserve().withRoom(write);
      }
    } finally {
      writes.end();
    }
  }

  @Override
  public void write(ByteBuf bytes, int index, int length, long position) throws IOException {
    write(position, length, () -> writeAll(bytes, index, length, position));
  }

  private long writeAll(ByteBuf bytes, int index, int length, long position) throws IOException {
    if (bytes.nioBufferCount() == 1) {
      return write(writable(), bytes.nioBuffer(index, length), position);
    }
    long at = position;
    for (ByteBuffer part : bytes.nioBuffers(index, length)) {
      at = write(writable(), part, at);
    }
    return at;
  }

  @Override
  public void write(List<ByteBuf> parts, long position) throws IOException {
    long length = 0;
    for (ByteBuf part : parts) {
      length += part.readableBytes();
    }
    write(position, length, () -> writeAll(parts, position));
  }

  private long writeAll(List<ByteBuf> parts, long position) throws IOException {
    ByteBuffer[] buffers = new ByteBuffer[parts.size()];
    long left = 0;
    for (int i = 0; i < buffers.length; i++) {
      ByteBuf part = parts.get(i);
      if (part.nioBufferCount() != 1) {
        return writeOneByOne(parts, position);
      }
      buffers[i] = part.nioBuffer();
      left += buffers[i].remaining();
    }
    FileChannel target = writable();
    if (channelPosition != position) {
      target.position(position);
    }
    channelPosition = UNKNOWN; // Unknown until the write has succeeded.
    long end = position + left;
    int first = 0;
    while (left > 0) {
      left -= target.write(buffers, first, buffers.length - first);
      while (first < buffers.length && !buffers[first].hasRemaining()) {
        first++;
      }
    }
    channelPosition = end;
    return end;
  }

  private long writeOneByOne(List<ByteBuf> parts, long position) throws IOException {
    long at = position;
    for (ByteBuf part : parts) {
      at = writeAll(part, part.readerIndex(), part.readableBytes(), at);
    }
    return at;
  }

  /** Writes the whole buffer; returns the position after it. */
  static long write(FileChannel target, ByteBuffer bytes, long position) throws IOException {
    long at = position;
    while (bytes.hasRemaining()) {
      ByteBuffer slice = slice(bytes);
      int written = target.write(slice, at);
      bytes.position(bytes.position() + written);
      at += written;
    }
    return at;
  }

  private static ByteBuffer slice(ByteBuffer buffer) {
    int length = buffer.remaining();
    return buffer.slice(
        buffer.position(), buffer.isDirect() ? length : Math.min(HEAP_SLICE_BYTES, length));
  }

  @Override
  public void truncate(long size) throws IOException {
    channelPosition = UNKNOWN;
    writable().truncate(size);
  }

  @Override
  public synchronized void sync() throws IOException {
    // One sync at a time: the kernel reports an error to only one of two concurrent ones.
    if (syncFailed) {
      throw new IOException("an earlier sync has failed");
    }
    try {
      FileChannel written = writable;
      FileChannel synced = written == null ? channel : written;
      if (syncsOnlyData) {
        forceData(synced);
      } else {
        disk.force(synced, path, takeUnsyncedBytes());
      }
    } catch (IOException failure) {
      syncFailed = true;
      throw failure;
    }
  }

  private void forceData(FileChannel synced) throws IOException {
    try (FileCalls sync = FileCalls.ofSync(path, takeUnsyncedBytes())) {
      sync.begin();
      synced.force(false);
    }
  }

  @Override
  public synchronized void syncOnlyData() {
    syncsOnlyData = true;
  }

  /** The first sync also covers what was written before the file was opened. */
  private long takeUnsyncedBytes() throws IOException {
    long before = writtenBytesAtLastSync;
    writtenBytesAtLastSync = writtenBytes;
    return before == UNKNOWN ? channel.size() : writtenBytesAtLastSync - before;
  }

  @Override
  public synchronized void trustSyncsAgain() {
    syncFailed = false;
  }

  // ---- reading

  @Override
  public void read(ByteBuffer target, long position) throws IOException {
    read(channel, target, position);
  }

  static void read(FileChannel channel, ByteBuffer target, long position) throws IOException {
    long at = position;
    while (target.hasRemaining()) {
      int read;
      try {
        read = channel.read(slice(target), at);
      } catch (ClosedChannelException closed) {
        throw closed;
      } catch (IOException failure) {
        throw new UnreadableException(failure);
      }
      if (read < 0) {
        return;
      }
      target.position(target.position() + read);
      at += read;
    }
  }

  @Override
  public boolean isResident(long position, int length) {
    return length == 0 || FileMappings.isResident(channel, position, length);
  }

  @Override
  public Payload region(long position, int length) {
    retain();
    return FileRegionPayload.of(channel, position, length, this);
  }

  // ---- references

  @Override
  public FileHandle retain() {
    super.retain();
    return this;
  }

  @Override
  protected void deallocate() {
    writes.close();
    FileChannel written = writable;
    try {
      channel.close();
      if (written != null) {
        written.close(); // Usually the same channel, which is closed already.
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public ReferenceCounted touch(Object hint) {
    return this;
  }
}
