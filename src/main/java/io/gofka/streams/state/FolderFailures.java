package io.gofka.streams.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What users are told when a state folder fails, and the file that marks a store as damaged. */
final class FolderFailures {
  private static final String MARK = "DAMAGED";
  private static final int MAX_MARK_BYTES = 4096;

  private FolderFailures() {}

  static StoreException of(Path folder, Throwable cause) {
    String text = String.valueOf(cause.getMessage());
    if (text.contains("No space left")
        || text.contains("not enough space")
        || text.contains("quota exceeded")) {
      return full(folder, text, cause);
    }
    return new StoreException(
        "The state folder %s can't be used: %s. It must be a folder that this process may read and write, on a disk with free space."
            .formatted(folder, cause),
        cause);
  }

  static StoreException full(Path folder, String detail, Throwable cause) {
    return new StoreException(
        "The disk of the state folder %s is full (%s). Nothing is lost. Free some space, or give stateIn a larger disk, and start the instance again."
            .formatted(folder, detail),
        cause);
  }

  /** Marks the store, so that the next start doesn't run into the same damage. */
  static StoreException damaged(Path store, Throwable cause) {
    String remedy = "Start the instance again";
    try {
      Files.writeString(store.resolve(MARK), String.valueOf(cause.getMessage()));
    } catch (IOException unwritable) {
      remedy = "Delete the folder and start the instance again";
    }
    return new StoreException(
        "The state folder %s is damaged (%s). Nothing is lost. %s: the state is then restored from its changelogs."
            .formatted(store.getParent(), cause.getMessage(), remedy),
        cause);
  }

  /** What {@link #damaged} was told about this store. */
  static Optional<String> damage(Path store) throws IOException {
    if (!Files.exists(store.resolve(MARK))) {
      return Optional.empty();
    }
    try (var in = Files.newInputStream(store.resolve(MARK))) {
      return Optional.of(new String(in.readNBytes(MAX_MARK_BYTES), UTF_8));
    }
  }
}
