package io.gofka.system.process;

import io.gofka.support.Hang;
import io.gofka.system.process.SegmentFiles.Place;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * An ext4 file system in which one sector can be made to answer EIO. The sector is mapped to the
 * last block of a loop device, and the device then loses that block. It takes root.
 */
public final class BadSectorDisk implements AutoCloseable {
  private static final long SECTOR_BYTES = 4_096;
  private static final long SECTORS = 1 << 18;

  private final Path folder = TestFolders.create("bad-sector");
  private final Path image = folder.resolve("disk.img");
  private final Path root = folder.resolve("disk");
  private boolean isMounted;

  public BadSectorDisk() throws IOException {
    resize(SECTORS);
    run(0, "mkfs.ext4", "-q", "-b", "" + SECTOR_BYTES, image.toString());
    Files.createDirectory(root);
    mount();
  }

  public Path root() {
    return root;
  }

  /** Works once, and only while no file of the disk is open. */
  public void loseSectorAt(Place place) throws IOException {
    Path file = root.toRealPath().relativize(place.segment().toRealPath());
    String remap = "bmap /" + file + " " + place.position() / SECTOR_BYTES + " " + (SECTORS - 1);
    // Another test's mount namespace may keep the old image mounted, so a copy replaces it.
    run(0, "mount", "-o", "remount,ro", root.toString());
    unmount();
    Path copy = folder.resolve("copy.img");
    run(0, "cp", "--sparse=always", image.toString(), copy.toString());
    Files.move(copy, image, StandardCopyOption.REPLACE_EXISTING);
    run(0, "debugfs", "-w", "-R", remap, image.toString());
    run(1, "e2fsck", "-f", "-y", image.toString()); // Corrects the map of free blocks.
    mount();
    resize(SECTORS - 1);
    run(0, "losetup", "-c", run(0, "findmnt", "-n", "-o", "SOURCE", root.toString()).strip());
  }

  private void resize(long sectors) throws IOException {
    try (var file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(sectors * SECTOR_BYTES);
    }
  }

  private void mount() {
    run(0, "mount", "-o", "loop", image.toString(), root.toString());
    isMounted = true;
  }

  private void unmount() {
    run(0, "umount", "-l", root.toString());
    isMounted = false;
  }

  @Override
  public void close() {
    if (isMounted) {
      unmount();
    }
    TestFolders.delete(folder);
  }

  private static String run(int exitCode, String... command) {
    var result = ForkedProcess.run(List.of(command), Hang.LIMIT);
    if (result.exitCode() != exitCode) {
      throw new IllegalStateException(String.join(" ", command) + ": " + result.all());
    }
    return result.out();
  }
}
