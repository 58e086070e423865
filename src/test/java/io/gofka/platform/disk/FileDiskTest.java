package io.gofka.platform.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDiskTest {
  private static final String NAME = "0.log";

  @TempDir Path root;
  private FileDisk disk;

  @BeforeEach
  void create() {
    disk = new FileDisk(root);
  }

  @Test
  void everyDiskOfADirectorySeesASyncUntilTheLastSyncEnds() throws IOException {
    var ofOtherShard = new FileDisk(root);
    var elsewhere = new FileDisk(root.resolve("other"));

    disk.runAsSync(
        () -> {
          assertTrue(ofOtherShard.isSyncing());
          assertFalse(elsewhere.isSyncing());
          ofOtherShard.runAsSync(() -> {});
          assertTrue(ofOtherShard.isSyncing());
        });

    assertFalse(ofOtherShard.isSyncing());
  }

  @Test
  void failedSyncIsNoLongerInProgress() throws IOException {
    FileChannel closed = FileChannel.open(Files.createFile(root.resolve(NAME)));
    closed.close();

    assertThrows(IOException.class, () -> disk.force(closed, root, 0));

    assertFalse(disk.isSyncing());
  }

  @Test
  @Needs(Need.LINUX)
  void readingAfterAWriteNotesNoTimeOfAccess() throws IOException {
    DiskFile file = disk.open(NAME);
    FileTime before = accessed();
    file.write(Unpooled.wrappedBuffer(new byte[100]), 0, 100, 0);
    file.read(ByteBuffer.allocate(100), 0);
    file.release();
    assertEquals(before, accessed());
    FileTime future = FileTime.from(Instant.now().plus(Duration.ofDays(1)));
    assertTrue(before.compareTo(future) > 0, before + ": reads after a write would be noted");
  }

  @Test
  @Needs(Need.LINUX)
  void openingAFileAgainLeavesItAlone() throws IOException {
    disk.open(NAME).release();
    Object changed = Files.getAttribute(root.resolve(NAME), "unix:ctime");
    disk.open(NAME).release();
    assertEquals(changed, Files.getAttribute(root.resolve(NAME), "unix:ctime"));
  }

  @Test
  void largeContentOnTheHeapIsWrittenAndReadWhole() throws IOException {
    byte[] written = new byte[3 * FileHandle.HEAP_SLICE_BYTES + 11];
    new Random(1).nextBytes(written);
    int before = 7;
    try (DiskFile file = disk.openToWrite("large")) {
      file.write(Unpooled.wrappedBuffer(written), 5, written.length - 5, before);
      assertEquals(before + written.length - 5, file.size());

      ByteBuffer into = ByteBuffer.allocate(written.length + 100).position(5);
      file.read(into, before);
      assertEquals(written.length, into.position());
      assertArrayEquals(
          Arrays.copyOfRange(written, 5, written.length),
          Arrays.copyOfRange(into.array(), 5, written.length));
      file.read(into, file.size());
      assertEquals(written.length, into.position(), "there is nothing behind the end");

      ByteBuffer limited = ByteBuffer.allocate(FileHandle.HEAP_SLICE_BYTES + 1);
      file.read(limited, before);
      assertEquals(0, limited.remaining());
    }
  }

  @Test
  @Needs(Need.LINUX)
  void fileThatMayNotBeWrittenIsOpenedToReadButNotToWrite() throws IOException {
    disk.createFolder("folder"); // A folder can't be written like a file, not even by root.
    disk.open("folder").release();
    assertThrows(IOException.class, () -> disk.openToWrite("folder"));
  }

  @Test
  void folderThatIsMissingOrAFileHasNoNames() throws IOException {
    disk.write(NAME, new byte[1]);
    assertEquals(List.of(), disk.list("missing"));
    assertEquals(List.of(), disk.list(NAME));
    assertEquals(List.of(NAME), disk.list(Disk.ROOT));
  }

  /** A snapshot of the metadata may take a large part of the heap. */
  @Test
  void contentIsReadIntoMemoryOnce() throws IOException {
    byte[] written = new byte[8 << 20];
    new Random(1).nextBytes(written);
    disk.write(NAME, written);
    disk.readStart(NAME, 1); // Loads what it needs.
    ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = thread.getCurrentThreadAllocatedBytes();
    byte[] read = disk.readStart(NAME, Integer.MAX_VALUE).orElseThrow();
    long allocated = thread.getCurrentThreadAllocatedBytes() - before;
    assertArrayEquals(written, read);
    assertTrue(allocated < written.length * 3L / 2, allocated + " bytes");
  }

  private FileTime accessed() throws IOException {
    return Files.readAttributes(root.resolve(NAME), BasicFileAttributes.class).lastAccessTime();
  }

  @Test
  void eachWriteIsSeenAsAnotherCallWhileItRuns() throws IOException {
    Set<FileCalls.Call> seen = new HashSet<>();
    var observing =
        new UnpooledHeapByteBuf(UnpooledByteBufAllocator.DEFAULT, 1, 1) {
          @Override
          public int nioBufferCount() {
            seen.addAll(runningCalls());
            return 1;
          }
        };
    try (DiskFile file = disk.open(NAME)) {
      file.write(observing, 0, 1, 0);
      file.write(List.of(observing.writerIndex(1)), 1);
      file.sync();
      assertThrows(IllegalArgumentException.class, () -> file.write(observing, 0, 1, -1));

      assertEquals(3, seen.size());
      assertEquals(List.of(), runningCalls());
    }
  }

  private List<FileCalls.Call> runningCalls() {
    return FileCalls.running().stream()
        .filter(call -> Path.of(call.file()).startsWith(root))
        .toList();
  }
}
