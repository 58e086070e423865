package io.gofka.cli.metadata;

import io.gofka.common.HeapShare;
import io.gofka.common.OwnerOnlyFiles;
import io.gofka.common.Uuids;
import io.gofka.metadata.raft.storage.SealedFile;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.metadata.recovery.RecoveryFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** The files of a recovery. They contain credentials, so only their owner may read them. */
final class PrivateFiles {
  /** A file is in the heap twice while it is read. */
  private static final int MAX_BYTES =
      (int) Math.min(SealedFile.MAX_CONTENT_BYTES, HeapShare.HEAP_BYTES / 3);

  private PrivateFiles() {}

  static byte[] read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(MAX_BYTES + 1);
      if (content.length > MAX_BYTES) {
        throw new RecoveryException(
            "The file %s has more than %s bytes. Check its name. A larger file of a recovery needs a larger heap: -Xmx in GOFKA_OPTS."
                .formatted(file, MAX_BYTES));
      }
      return content;
    } catch (NoSuchFileException missing) {
      throw new RecoveryException("There is no file " + file + ".");
    } catch (IOException failure) {
      throw new RecoveryException("The file " + file + " can't be read: " + failure);
    }
  }

  /** Replaces the file atomically, but only a file of the same kind. */
  static void write(Path file, byte[] content, PrintWriter warnings) {
    try {
      Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
      if (Files.exists(target) && !isReplaceable(target, content)) {
        throw new RecoveryException(
            file + " exists, and is another kind of file. Choose another name.");
      }
      Path temporary =
          OwnerOnlyFiles.create(target.resolveSibling(".gofka-" + Uuids.random() + ".tmp"));
      try {
        try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
          ByteBuffer rest = ByteBuffer.wrap(content);
          while (rest.hasRemaining()) {
            channel.write(rest);
          }
          channel.force(true);
        }
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(temporary);
      }
      OwnerOnlyFiles.warning(file).ifPresent(warnings::println);
    } catch (NoSuchFileException missing) {
      throw new RecoveryException("The folder of " + file + " doesn't exist.");
    } catch (IOException failure) {
      throw new RecoveryException("The file " + file + " can't be written: " + failure);
    }
  }

  private static boolean isReplaceable(Path file, byte[] content) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] start = in.readNBytes(Long.BYTES);
      return start.length == 0
          || RecoveryFiles.Kind.of(start).equals(RecoveryFiles.Kind.of(content));
    }
  }
}
