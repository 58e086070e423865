package io.gofka.platform.disk;

import io.gofka.common.Payload;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;

/** A file that was to be created after its node had been killed. It is always empty. */
final class LostFile implements DiskFile {
  static final LostFile INSTANCE = new LostFile();

  private LostFile() {}

  @Override
  public long size() {
    return 0;
  }

  @Override
  public void write(ByteBuf bytes, int index, int length, long position) {}

  @Override
  public void read(ByteBuffer target, long position) {}

  @Override
  public void truncate(long size) {}

  @Override
  public void sync() {}

  @Override
  public boolean isResident(long position, int length) {
    return true;
  }

  @Override
  public Payload region(long position, int length) {
    return Payload.of(Unpooled.EMPTY_BUFFER);
  }

  @Override
  public DiskFile retain() {
    return this;
  }

  @Override
  public boolean release() {
    return false;
  }
}
