package io.gofka.platform.disk;

import io.gofka.common.Payload;
import io.gofka.common.ReadableRegion;
import io.netty.channel.DefaultFileRegion;
import io.netty.channel.FileRegion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** A part of a segment that the socket sends directly from the file. */
record FileRegionPayload(FileRegion part, int size) implements Payload {

  /**
   * Takes ownership of one reference to {@code file}; releases it when the region is sent or
   * released.
   */
  static FileRegionPayload of(FileChannel channel, long position, int length, DiskFile file) {
    return new FileRegionPayload(new Region(channel, position, length, file), length);
  }

  /** A subclass of Netty's class, because the native transports use sendfile only for that one. */
  private static final class Region extends DefaultFileRegion implements ReadableRegion {
    private final DiskFile file;

    Region(FileChannel channel, long position, long length, DiskFile file) {
      super(channel, position, length);
      this.file = file;
    }

    @Override
    public void read(ByteBuffer target, long from) throws IOException {
      file.read(target, position() + from);
      if (target.hasRemaining()) {
        throw new IOException(target.remaining() + " bytes of a segment are missing");
      }
    }

    /** All readers of the segment share the channel, so it must not be closed here. */
    @Override
    protected void deallocate() {
      file.release();
    }
  }
}
