package io.gofka.platform.disk.memory;

import io.gofka.common.Payload;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.ReserveUse;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;

/** An open file of {@link MemoryDisks}. Regions need no reference to it: they have the bytes. */
final class MemoryFile implements DiskFile {
  private final Content content;
  private final ReserveUse reserveUse;
  private final MemoryDisks disks;
  private final AtomicInteger references = new AtomicInteger(1);

  MemoryFile(Content content, ReserveUse reserveUse, MemoryDisks disks) {
    this.content = content;
    this.reserveUse = reserveUse;
    this.disks = disks;
  }

  @Override
  public long size() {
    return content.size();
  }

  @Override
  public void write(ByteBuf bytes, int index, int length, long position) throws IOException {
    content.write(bytes, index, length, position, reserveUse);
    content.writtenMs(disks.timestampMs());
  }

  @Override
  public void read(ByteBuffer target, long position) {
    content.read(target, position);
  }

  @Override
  public void truncate(long size) {
    content.truncate(size);
  }

  @Override
  public void sync() {
    content.sync();
  }

  @Override
  public boolean isResident(long position, int length) {
    return true;
  }

  @Override
  public Payload region(long position, int length) {
    return Payload.of(content.region(position, length));
  }

  @Override
  public DiskFile retain() {
    references.incrementAndGet();
    return this;
  }

  @Override
  public boolean release() {
    int left = references.decrementAndGet();
    if (left < 0) {
      throw new IllegalStateException("released too often");
    }
    return left == 0;
  }
}
