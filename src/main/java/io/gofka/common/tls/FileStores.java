package io.gofka.common.tls;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** What the key store and the trust store contain at one moment. */
record FileStores(List<StoreContent> keys, List<StoreContent> trust) {
  private static final int MAX_BYTES = 8 << 20;

  /**
   * Blocks. Follows symbolic links anew each time.
   *
   * @throws TlsException when a file can't be read, or the settings contradict each other
   */
  static FileStores read(TlsSettings settings) {
    return new FileStores(
        read(settings, TlsSettings.KEYSTORE, TlsSettings.KEY, TlsSettings.CHAIN),
        read(settings, TlsSettings.TRUSTSTORE, TlsSettings.TRUSTED));
  }

  private static List<StoreContent> read(TlsSettings settings, String location, String... inline) {
    List<StoreContent> contents = new ArrayList<>();
    for (String name : inline) {
      settings
          .text(name)
          .map(text -> text.getBytes(StandardCharsets.UTF_8))
          .ifPresent(bytes -> contents.add(new StoreContent(settings.fullName(name), bytes)));
    }
    String paths = settings.text(location).orElse("");
    if (paths.isEmpty()) {
      return contents;
    }
    String name = settings.fullName(location);
    if (!contents.isEmpty()) {
      throw new TlsException("both " + name + " and " + contents.get(0).origin + " are set");
    }
    if (paths.contains(Pem.BEGIN)) {
      throw new TlsException(name + " must be a path; text in PEM belongs into " + inline[0]);
    }
    for (String path : new File(paths).exists() ? List.of(paths) : settings.list(location)) {
      contents.add(file(path, path + " (" + name + ")"));
    }
    if (contents.isEmpty()) {
      throw new TlsException(name + " must be a path");
    }
    return contents;
  }

  private static StoreContent file(String path, String origin) {
    try {
      Path file = Path.of(path);
      if (Files.exists(file) && !Files.isRegularFile(file)) {
        throw new TlsException(origin + " is not a file");
      }
      try (InputStream in = Files.newInputStream(file)) {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
          throw new TlsException(origin + " is too large for keys and certificates");
        }
        return new StoreContent(origin, bytes);
      }
    } catch (NoSuchFileException | InvalidPathException missing) {
      throw new TlsException("the file " + origin + " doesn't exist");
    } catch (AccessDeniedException denied) {
      throw new TlsException("this user is not allowed to read " + origin);
    } catch (IOException failure) {
      throw new TlsException(origin + " can't be read: " + failure.getMessage());
    }
  }

  boolean hasSameBytes(FileStores other) {
    return same(keys, other.keys) && same(trust, other.trust);
  }

  private static boolean same(List<StoreContent> some, List<StoreContent> others) {
    return some.size() == others.size()
        && IntStream.range(0, some.size())
            .allMatch(i -> Arrays.equals(some.get(i).bytes, others.get(i).bytes));
  }
}
