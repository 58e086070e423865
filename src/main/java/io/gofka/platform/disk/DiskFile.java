package io.gofka.platform.disk;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.common.Payload;
import io.netty.buffer.ByteBuf;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** An open file of a {@link Disk}. It is closed when its last reference is released. */
public interface DiskFile extends Closeable {
  long size() throws IOException;

  /** Writes {@code length} bytes from {@code index}; all of them, unless it throws an exception. */
  void write(ByteBuf bytes, int index, int length, long position) throws IOException;

  /**
   * Writes the readable bytes of all {@code parts} contiguously from {@code position} on, without
   * changing their indexes. After an exception, it is unknown how many were written.
   */
  default void write(List<ByteBuf> parts, long position) throws IOException {
    long at = position;
    for (ByteBuf part : parts) {
      write(part, part.readerIndex(), part.readableBytes(), at);
      at += part.readableBytes();
    }
  }

  /** Reads until {@code target} is full or the file ends. */
  void read(ByteBuffer target, long position) throws IOException;

  void truncate(long size) throws IOException;

  /**
   * Makes everything written so far durable. After one failure, all later calls fail: the kernel
   * reports an error only once, and then considers the lost data written.
   */
  void sync() throws IOException;

  /**
   * For a file that is mostly overwritten: from now on, {@link #sync} leaves out the time of the
   * last write. So it needs no commit of the file system, and doesn't count for {@link
   * Disk#isSyncing}.
   */
  default void syncOnlyData() {}

  /** The data that was not durable when a sync failed has been written again. */
  default void trustSyncsAgain() {}

  /** Whether the bytes can be read without waiting for the disk. */
  boolean isResident(long position, int length);

  /**
   * The bytes in a form that a socket can send without copying. Holds a reference of its own, so it
   * stays valid when the file is deleted.
   */
  Payload region(long position, int length);

  DiskFile retain();

  /** Releases one reference; the last one closes the file. */
  @CanIgnoreReturnValue
  boolean release();

  /** The same as {@link #release}, for files that only one block of code uses. */
  @Override
  default void close() {
    release();
  }
}
