package io.gofka.cli.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.gofka.cli.ProgramFile;
import io.gofka.common.Clock;
import io.gofka.common.HeapShare;
import io.gofka.node.MemoryLimit;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * The archives for this Java and this jar: the archive for commands, which a script has named, and
 * beside it the archives for nodes and for {@code gofka dev}. They are separate because a JVM reads
 * all of its archive, and keeps it in memory.
 *
 * <p>A file says for which versions of Java and jar the last attempt to make the archives began,
 * and its date says when. Each archive has a file with its length and checksum. The scripts compare
 * the length, because a JVM can crash on an archive that is cut short. The JVM finds other damage
 * itself.
 */
public final class ClassDataArchive {
  static final String STAMP_SUFFIX = ".txt";
  static final String CHECKSUM_SUFFIX = ".crc";

  private static final String PROPERTY = "gofka.class.archive";

  /** An attempt without a result, so far or for ever, is repeated after this time. */
  private static final long RETRY_MS = 3_600_000;

  /** For the processes that make the archive. */
  private static final long MAKER_BYTES = 640L << 20;

  private ClassDataArchive() {}

  /** The archive for nodes, if it has its length. It may be out of date or otherwise damaged. */
  public static Optional<Path> ofNodes() {
    return path().map(ClassDataArchive::ofNodes).filter(ClassDataArchive::hasItsLength);
  }

  static Path ofNodes(Path archive) {
    return Path.of(archive + ".node");
  }

  static Path ofDev(Path archive) {
    return Path.of(archive + ".dev");
  }

  static List<Path> all(Path archive) {
    return List.of(archive, ofNodes(archive), ofDev(archive));
  }

  private static Optional<Path> path() {
    String name = System.getProperty(PROPERTY);
    return name == null ? Optional.empty() : Optional.of(Path.of(name));
  }

  /**
   * Starts the process that makes the archives, if that is due. Neither waits nor fails. In a
   * container with too little memory for both, the system might kill a node instead of the maker.
   */
  public static void maybeMake() {
    try {
      Optional<Path> archive = path();
      if (archive.isPresent()
          && ProgramFile.script().isPresent()
          && claim(
              archive.get(),
              versions(ProgramFile.path()),
              sharesClasses(),
              Clock.SYSTEM.timestampMs())
          && MemoryLimit.OF_PROCESS.spareBytes(HeapShare.HEAP_BYTES) >= MAKER_BYTES) {
        ArchiveMaker.start(archive.get());
      }
    } catch (IOException | InvalidPathException unwritable) {
      // Nodes and commands work without the archive.
    }
  }

  /**
   * Ends the making of the archives, also if another process has started it. The maker deletes its
   * files, and the next successful command begins again. Finished archives stay.
   */
  public static void cancel() {
    try {
      Optional<Path> archive = path();
      System.clearProperty(PROPERTY); // This process must not begin again.
      if (archive.isPresent() && !areWritten(archive.get())) {
        Files.deleteIfExists(stampOf(archive.get()));
      }
    } catch (IOException | InvalidPathException unwritable) {
      // Then no maker has started.
    }
  }

  static Path stampOf(Path archive) {
    return Path.of(archive + STAMP_SUFFIX);
  }

  /**
   * False when this JVM has rejected its archive: for damage, or because of an option such as a
   * very large heap.
   */
  private static boolean sharesClasses() {
    return System.getProperty("java.vm.info", "").contains("sharing");
  }

  static byte[] checksum(Path archive) throws IOException {
    try (var in = new CheckedInputStream(Files.newInputStream(archive), new CRC32C())) {
      long length = in.transferTo(OutputStream.nullOutputStream());
      return (length + " " + Long.toHexString(in.getChecksum().getValue()) + "\n").getBytes(UTF_8);
    }
  }

  private static boolean hasItsLength(Path archive) {
    try {
      String line = Files.readString(Path.of(archive + CHECKSUM_SUFFIX));
      return line.startsWith(Files.size(archive) + " ") && line.endsWith("\n");
    } catch (IOException unreadable) {
      return false;
    }
  }

  private static boolean areUsable(Path archive, boolean isAccepted) {
    for (Path each : all(archive)) {
      if (isAccepted ? !hasItsLength(each) : !isIntact(each)) {
        return false;
      }
    }
    return true;
  }

  private static boolean areWritten(Path archive) {
    return Files.exists(archive) && Files.exists(ofNodes(archive)) && Files.exists(ofDev(archive));
  }

  private static boolean isIntact(Path archive) {
    try {
      return Arrays.equals(
          Files.readAllBytes(Path.of(archive + CHECKSUM_SUFFIX)), checksum(archive));
    } catch (IOException unreadable) {
      return false;
    }
  }

  private static String versions(Path jar) throws IOException {
    BasicFileAttributes file = Files.readAttributes(jar, BasicFileAttributes.class);
    return String.join(
        "\n",
        System.getProperty("java.home"),
        System.getProperty("java.vm.version"),
        jar.toString(),
        file.size() + " bytes, changed at " + file.lastModifiedTime().toMillis());
  }

  /**
   * Whether the caller is to make the archives. Of processes that ask together, only one is.
   *
   * @param isAccepted whether the JVM has verified its archive, which then need not be read again
   */
  static boolean claim(Path archive, String versions, boolean isAccepted, long timestampMs)
      throws IOException {
    Path stamp = stampOf(archive);
    byte[] wanted = versions.getBytes(UTF_8);
    if (!Files.isDirectory(archive.getParent())) {
      Files.createDirectories(archive.getParent());
    }
    try (FileChannel file = FileChannel.open(stamp, CREATE, READ, WRITE)) {
      if (file.tryLock() == null) {
        return false;
      }
      if (Arrays.equals(wanted, Channels.newInputStream(file).readNBytes(wanted.length + 1))
          && (areWritten(archive)
              ? areUsable(archive, isAccepted)
              : timestampMs - Files.getLastModifiedTime(stamp).toMillis() < RETRY_MS)) {
        return false;
      }
      for (Path each : all(archive)) {
        Files.deleteIfExists(each);
      }
      file.truncate(0).write(ByteBuffer.wrap(wanted));
      return true;
    }
  }
}
