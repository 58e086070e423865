package io.gofka.platform.disk;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/** A file whose reads come from the device, and leave the page cache as it is (O_DIRECT). */
final class FileUncachedHandle extends ForwardingFile {
  private static final Optional<OpenOption> DIRECT = findDirect();

  private final FileChannel channel;
  private final int blockBytes;

  private FileUncachedHandle(DiskFile file, FileChannel channel, int blockBytes) {
    super(file);
    this.channel = channel;
    this.blockBytes = blockBytes;
  }

  /** The option is outside the standard API, so a runtime may lack it. */
  private static Optional<OpenOption> findDirect() {
    try {
      return Arrays.stream(Class.forName("com.sun.nio.file.ExtendedOpenOption").getEnumConstants())
          .filter(option -> option.toString().equals("DIRECT"))
          .map(OpenOption.class::cast)
          .findFirst();
    } catch (ClassNotFoundException missing) {
      return Optional.empty();
    }
  }

  /**
   * Empty if the file can't be opened, or its file system has no such reads.
   *
   * @param blockBytes of the file system: reads must be aligned to it
   * @param handle makes the file that owns the channel
   */
  static Optional<DiskFile> open(
      Path path, int blockBytes, Function<FileChannel, DiskFile> handle) {
    if (DIRECT.isEmpty() || Integer.bitCount(blockBytes) != 1) {
      return Optional.empty();
    }
    FileChannel channel;
    try {
      channel = FileChannel.open(path, StandardOpenOption.READ, DIRECT.get());
    } catch (IOException | UnsupportedOperationException unsupported) {
      return Optional.empty();
    }
    DiskFile file = new FileUncachedHandle(handle.apply(channel), channel, blockBytes);
    try {
      file.read(ByteBuffer.allocate(1), 0); // Some file systems refuse only the read.
      return Optional.of(file);
    } catch (IOException unsupported) {
      file.release();
      return Optional.empty();
    }
  }

  @Override
  public void read(ByteBuffer target, long position) throws IOException {
    int skipped = (int) (position % blockBytes);
    int length = (skipped + target.remaining() + blockBytes - 1) / blockBytes * blockBytes;
    ByteBuf memory = PooledByteBufAllocator.DEFAULT.directBuffer(length + blockBytes);
    try {
      ByteBuffer blocks = memory.nioBuffer(0, length + blockBytes).alignedSlice(blockBytes);
      blocks.limit(length);
      int read;
      do {
        read = channel.read(blocks, position - skipped + blocks.position());
        // An incomplete block is the file's end.
      } while (read > 0 && read % blockBytes == 0 && blocks.hasRemaining());
      int found = Math.min(blocks.position() - skipped, target.remaining());
      if (found > 0) {
        target.put(blocks.slice(skipped, found));
      }
    } finally {
      memory.release();
    }
  }
}
