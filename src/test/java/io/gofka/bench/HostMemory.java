package io.gofka.bench;

import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Keeps memory that a virtual machine has got from its host ready for the brokers.
 *
 * <p>Linux may return each free block of 2 MB to the host after two seconds. Whoever next writes to
 * such a block pays ten times the cost of the copy, so a figure would depend on the moment at which
 * its pass begins. A server's page cache is full, and doesn't pay that cost.
 *
 * <p>So this class fills some gigabytes and frees them again, except for one page in each block.
 * Linux returns none of these blocks, and prefers their free pages to whole blocks.
 */
final class HostMemory {
  private static final Path IN_MEMORY = Path.of("/dev/shm");
  private static final Path RETURNS_BLOCKS = Path.of("/sys/module/page_reporting");

  /** Three heaps, the clients, and the page cache of a pass. */
  private static final long WANTED_BYTES = Scale.of(7L << 30);

  private static final int PAGE_BYTES = 4096;
  private static final int FREED_RUN_BYTES = 3 << 19;

  /** Has the remaining pages until the process ends. */
  private static FileChannel kept;

  private HostMemory() {}

  /** Does nothing on machines that return no memory, and from the second call on. */
  static void keep() throws IOException {
    if (kept != null || !Files.exists(RETURNS_BLOCKS) || !Files.isWritable(IN_MEMORY)) {
      return;
    }
    long bytes = Math.min(WANTED_BYTES, Files.getFileStore(IN_MEMORY).getUsableSpace() / 3);
    ByteBuffer zeros = ByteBuffer.allocateDirect(FREED_RUN_BYTES);
    kept = namelessFile();
    try (FileChannel freed = namelessFile()) {
      while (freed.position() < bytes) {
        freed.write(zeros.clear());
        kept.write(zeros.clear().limit(PAGE_BYTES));
      }
    }
  }

  private static FileChannel namelessFile() throws IOException {
    Path file = Files.createTempFile(IN_MEMORY, "gofka-bench", null);
    try {
      return FileChannel.open(file, WRITE);
    } finally {
      Files.delete(file);
    }
  }
}
