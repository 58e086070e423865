package io.gofka.cli.login;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads files with passwords and properties; they may be pipes. */
public final class SmallFiles {
  private static final int MAX_BYTES = 4 << 20;

  private SmallFiles() {}

  public static byte[] read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new IllegalArgumentException("The file " + file + " is larger than 4 MiB");
      }
      return bytes;
    } catch (NoSuchFileException missing) {
      throw new IllegalArgumentException("There is no file " + file, missing);
    } catch (IOException unreadable) {
      throw new IllegalArgumentException("The file " + file + " can't be read", unreadable);
    }
  }
}
