package io.gofka.node.directory;

import io.gofka.common.Loggers;
import io.gofka.log.message.LogDirs;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;

/**
 * Stores the broker epoch of a controlled shutdown until the next start. With that epoch the
 * controllers know that the broker's logs are complete (KIP-966). It is stored in each log
 * directory and in the data directory, and deleted at the next start: a directory that was emptied,
 * or restored from a backup, has no epoch or another one.
 *
 * <p>A single node stores the epoch only if it has transactions. Its next start as a single node
 * ignores the epoch.
 */
public final class FileCleanStop {
  static final String NAME = "clean-stop";
  private static final Logger LOG = Loggers.of(FileCleanStop.class);
  private static final int MAX_BYTES = 100;

  private final List<Disk> directories;
  private final boolean complete;

  /**
   * @param dataDirectory of the node
   * @param logs its log directories, including those that can't be used, for which no epoch is
   *     found
   */
  public FileCleanStop(Path dataDirectory, LogDirs logs) {
    List<Disk> all = new ArrayList<>();
    all.add(disk(logs, dataDirectory, dataDirectory.toString()));
    logs.usable()
        .forEach(directory -> all.add(disk(logs, Path.of(directory, LogDirs.FOLDER), directory)));
    directories = List.copyOf(all);
    complete = logs.offline().isEmpty();
  }

  private static Disk disk(LogDirs logs, Path path, String directory) {
    return logs.disks().disk(path.toString(), logs.reserve(directory));
  }

  /** Reads and deletes the epoch; empty unless all directories have the same one. */
  public OptionalLong readAndDelete() {
    List<String> kept = new ArrayList<>();
    boolean everywhere = complete;
    for (Disk directory : directories) {
      try {
        Optional<String> here =
            directory
                .read(NAME, MAX_BYTES)
                .map(content -> new String(content, StandardCharsets.UTF_8).trim())
                .filter(text -> text.matches("\\d{1,18}"));
        if (here.isPresent()) {
          directory.replace(NAME, new byte[0]);
          kept.add(here.get());
        }
        everywhere &= here.isPresent();
      } catch (IOException failure) {
        LOG.warn("Can't read whether the broker was stopped cleanly", failure);
        everywhere = false;
      }
    }
    return everywhere && new HashSet<>(kept).size() == 1
        ? OptionalLong.of(Long.parseLong(kept.get(0)))
        : OptionalLong.empty();
  }

  /** Stores the epoch of a controlled shutdown; nothing if there was none. */
  public void store(OptionalLong epoch) {
    if (epoch.isEmpty()) {
      return;
    }
    byte[] content = Long.toString(epoch.getAsLong()).getBytes(StandardCharsets.UTF_8);
    try {
      for (Disk directory : directories) {
        directory.replace(NAME, content);
      }
    } catch (IOException failure) {
      LOG.warn("Can't store that the broker was stopped cleanly", failure);
    }
  }
}
