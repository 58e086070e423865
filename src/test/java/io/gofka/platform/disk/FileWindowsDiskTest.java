package io.gofka.platform.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.netty.buffer.Unpooled;
import io.netty.channel.FileRegion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileWindowsDiskTest {
  private static final String LONG = "0123456789".repeat(FileHandle.HEAP_SLICE_BYTES / 4);

  private Disk real;
  private Disk disk;

  @BeforeEach
  void create(@TempDir Path root) throws IOException {
    real = new FileDisk(root);
    disk = StrictDisks.asOnWindows(real);
    disk.createFolder("f");
    disk.write("f/a", LONG.getBytes(UTF_8));
  }

  private static String text(DiskFile file) throws IOException {
    ByteBuffer all = ByteBuffer.allocate((int) file.size());
    file.read(all, 0);
    return new String(all.array(), UTF_8);
  }

  private String text(String file) throws IOException {
    return new String(real.read(file, LONG.length()).orElseThrow(), UTF_8);
  }

  @Test
  void rulesRefuseToChangeTheNameOfAnOpenFile() throws IOException {
    Disk strict = new StrictDisk(real, "", new StrictDisk.State());
    try (DiskFile file = strict.open("F/A")) {
      assertEquals(LONG, text(file));
      assertThrows(AccessDeniedException.class, () -> strict.rename("f", "g"));
      assertThrows(AccessDeniedException.class, () -> strict.delete("f/a"));
      assertThrows(AccessDeniedException.class, () -> strict.replace("f/a", new byte[0]));
      assertThrows(AccessDeniedException.class, () -> strict.createFolder("aux.x-0"));
    }
  }

  @Test
  void openFileFollowsTheRenamingOfItselfAndOfItsFolder() throws IOException {
    try (DiskFile file = disk.open("f/a")) {
      disk.rename("f/a", "f/b");
      file.truncate(2);
      disk.rename("f", "g");
      file.write(Unpooled.copiedBuffer("x", UTF_8), 0, 1, 2);
      file.sync();
    }
    assertEquals("01x", text("g/b"));
  }

  @Test
  void regionOfADeletedFileIsSentAndTheFileThenRemoved() throws IOException {
    FileRegion region;
    try (DiskFile file = disk.open("f/a")) {
      region = (FileRegion) file.region(3, LONG.length() - 4).part();
    }
    disk.delete("f");
    assertEquals(List.of(), disk.list(Disk.ROOT));
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    while (region.transferred() < region.count()) {
      region.transferTo(Channels.newChannel(sent), region.transferred());
    }
    assertEquals(LONG.substring(3, LONG.length() - 1), sent.toString(UTF_8));
    region.release();
    assertEquals(List.of(), real.list(Disk.ROOT));
  }

  @Test
  void replacedFileKeepsItsReadersAndItsNameIsNeverMissing() throws IOException {
    List<String> renamed = new ArrayList<>();
    Disk watched =
        StrictDisks.asOnWindows(
            new ForwardingDisk(real) {
              @Override
              public void rename(String from, String to) throws IOException {
                renamed.add(from);
                super.rename(from, to);
              }
            });
    try (DiskFile old = watched.open("f/a")) {
      watched.replace("f/a", "new".getBytes(UTF_8));
      assertEquals(LONG, text(old));
      assertEquals("new", text("f/a"));
    }
    assertFalse(renamed.contains("f/a"), "a crash would have left no such file");
    assertEquals(List.of("f"), real.list(Disk.ROOT));
  }

  @Test
  void heldFileThatACrashHasLeftIsRemoved() throws IOException {
    DiskFile file = disk.open("f/a");
    disk.delete("f/a");
    assertEquals(2, real.list(Disk.ROOT).size());
    assertEquals(List.of("f"), StrictDisks.asOnWindows(real).list(Disk.ROOT));
    assertEquals(List.of("f"), real.list(Disk.ROOT));
    assertThrows(NoSuchFileException.class, file::size);
    file.release();
  }

  @Test
  void fileOfTheUserIsNotTakenForAHeldOne() throws IOException {
    real.write("notes.held", new byte[1]);
    assertEquals(List.of("f", "notes.held"), disk.list(Disk.ROOT));
  }

  @Test
  void renamingWaitsForAnotherProgramThatHasTheFileOpen() throws IOException {
    Disk scanned =
        StrictDisks.asOnWindows(
            new ForwardingDisk(real) {
              private int refusals = 2;

              @Override
              public void rename(String from, String to) throws IOException {
                if (refusals-- > 0) {
                  throw new AccessDeniedException(from);
                }
                super.rename(from, to);
              }
            });
    try (DiskFile file = scanned.open("f/a")) {
      scanned.rename("f", "g");
      assertEquals(text("g/a"), text(file));
    }
  }
}
