package io.gofka.node.directory;

import io.gofka.log.message.LogDirs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Looks at directories before a node chooses and locks its own. Changes nothing. */
public final class FileVolumes {
  /** Containers mount these for other reasons than to keep data. */
  private static final Set<String> OF_THE_SYSTEM = Set.of("/", "/tmp", "/var", "/var/lib", "/opt");

  private static final int MOUNT_POINT_COLUMN = 4;

  private FileVolumes() {}

  /** The places at which volumes are mounted; none on systems that don't tell. */
  public static Set<Path> mountPoints() {
    return text(Path.of("/proc/self/mountinfo"))
        .lines()
        .map(line -> line.split(" ", -1)[MOUNT_POINT_COLUMN])
        .filter(place -> !OF_THE_SYSTEM.contains(place) && place.matches("\\p{Graph}+"))
        .map(place -> Path.of(place.replace("\\040", " ")))
        .collect(Collectors.toSet());
  }

  /** The name of the node whose data directory this is. */
  public static Optional<String> owner(Path directory) {
    return Optional.of(text(directory.resolve(FileDataDirectory.NODE_ID_FILE)).strip())
        .filter(name -> !name.isEmpty());
  }

  /** Whether the controller of a data directory has formed or joined a quorum. */
  public static boolean hasMetadataLog(Path directory) {
    String[] files = directory.resolve(FileDataDirectory.METADATA).toFile().list();
    return files != null && Arrays.stream(files).anyMatch(file -> file.endsWith(".entries"));
  }

  /** Whether the node of a data directory has used this very log directory, not just its path. */
  public static boolean hasUsed(Path dataDir, Path logDir) {
    String id = text(logDir.resolve(LogDirs.FOLDER).resolve(FileLogDirs.ID_FILE)).strip();
    return !id.isEmpty() && text(dataDir.resolve(FileLogDirs.LIST_FILE)).contains(id + " ");
  }

  /** Whether the node of a data directory has had a log directory at this path. */
  public static boolean lists(Path dataDir, Path logDir) {
    String ending = " " + logDir.toAbsolutePath().normalize();
    return text(dataDir.resolve(FileLogDirs.LIST_FILE)).lines().anyMatch(it -> it.endsWith(ending));
  }

  /** Empty for a file that can't be read: whoever opens the directory says why. */
  private static String text(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      return "";
    }
  }
}
