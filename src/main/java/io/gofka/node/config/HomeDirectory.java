package io.gofka.node.config;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Replaces {@code ~} at the beginning of a path with the home directory. A shell does that only for
 * arguments, not for configuration files and most environment variables.
 */
public final class HomeDirectory {
  public static final String SIGN = "~";

  private static final Set<String> PATHS =
      Set.of(
          NodeKeys.DATA_DIR.name(),
          NodeKeys.CLUSTER_FILE.name(),
          ClusterSecurityKeys.KEYSTORE.name(),
          ClusterSecurityKeys.TRUSTSTORE.name(),
          LoginKeys.TRUSTSTORE.name(),
          NodeConfigReader.KAFKA + NodeValues.METADATA_LOG_DIR,
          NodeConfigReader.KAFKA + "log.dir",
          NodeConfigReader.KAFKA + "log.dirs");

  private HomeDirectory() {}

  /** Whether the value of a setting is a path or a list of paths. */
  public static boolean isPath(String key) {
    return PATHS.contains(key)
        || key.endsWith("ssl.keystore.location")
        || key.endsWith("ssl.truststore.location");
  }

  /**
   * The same path, or comma-separated paths, without a tilde.
   *
   * @throws IllegalArgumentException when the meaning is ambiguous; the message says what to write
   */
  public static String expand(String paths) {
    if (!paths.contains(SIGN)) {
      return paths;
    }
    List<String> each = Arrays.asList(paths.split(",", -1));
    return each.stream().map(path -> expandOne(path.trim())).collect(Collectors.joining(","));
  }

  private static String expandOne(String path) {
    if (!path.startsWith(SIGN)) {
      return path;
    }
    if (!path.equals(SIGN) && !path.startsWith("~/") && !path.startsWith(SIGN + File.separator)) {
      throw new IllegalArgumentException(
          "a full path: ~ is only supported for the home directory of the user who runs Gofka, as"
              + " in ~/data; for a folder of that name, write ./"
              + path);
    }
    // Earlier releases took the tilde literally, so there may be data in a folder of that name.
    if (Files.exists(Path.of(path))) {
      throw new IllegalArgumentException(
          "a full path, or ./"
              + path
              + " for the folder that exists in the working directory: ~ alone is the home"
              + " directory");
    }
    String home = System.getProperty("user.home", "");
    if (!new File(home).isAbsolute()) {
      throw new IllegalArgumentException(
          "a full path: the user who runs Gofka has no home directory");
    }
    return home + path.substring(1);
  }
}
