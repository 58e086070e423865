package io.gofka.platform.disk;

import io.gofka.common.ReadableRegion;
import io.netty.util.AbstractReferenceCounted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/**
 * A part of a file that is sent through a buffer. It needs no channel that stays open, and no
 * mapping, which Java on Windows uses in place of sendfile.
 */
final class FileCopyingRegion extends AbstractReferenceCounted implements ReadableRegion {
  private final DiskFile file;
  private final long position;
  private final int count;
  private long transferred;

  /** Takes ownership of one reference to {@code file}. */
  FileCopyingRegion(DiskFile file, long position, int count) {
    this.file = file;
    this.position = position;
    this.count = count;
  }

  @Override
  public void read(ByteBuffer target, long from) throws IOException {
    file.read(target, position + from);
    if (target.hasRemaining()) {
      throw new IOException(target.remaining() + " bytes of a segment are missing");
    }
  }

  @Override
  public long transferTo(WritableByteChannel target, long from) throws IOException {
    ByteBuffer part =
        ByteBuffer.allocate((int) Math.min(count - from, FileHandle.HEAP_SLICE_BYTES));
    read(part, from);
    int written = target.write(part.flip());
    transferred += written;
    return written;
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public long count() {
    return count;
  }

  @Override
  public long transferred() {
    return transferred;
  }

  @Override
  @Deprecated
  public long transfered() {
    return transferred;
  }

  @Override
  public FileCopyingRegion retain() {
    return retain(1);
  }

  @Override
  public FileCopyingRegion retain(int increment) {
    super.retain(increment);
    return this;
  }

  @Override
  public FileCopyingRegion touch() {
    return this;
  }

  @Override
  public FileCopyingRegion touch(Object hint) {
    return this;
  }

  @Override
  protected void deallocate() {
    file.release();
  }
}
