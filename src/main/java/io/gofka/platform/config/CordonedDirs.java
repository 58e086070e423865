package io.gofka.platform.config;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The value of {@code cordoned.log.dirs}: log directories that get no new partitions (KIP-1066).
 *
 * @param entries absolute paths, or only {@link #ALL}
 */
public record CordonedDirs(List<String> entries) {
  public static final String ALL = "*";
  public static final CordonedDirs NONE = new CordonedDirs(List.of());

  static final ValueRule RULE =
      new ValueRule(
          "of log directories, or only *",
          value -> value instanceof List<?> list && (list.size() == 1 || !list.contains(ALL)));

  public CordonedDirs {
    entries =
        entries.stream()
            .map(
                path ->
                    path.length() > 1 && path.endsWith("/")
                        ? path.substring(0, path.length() - 1)
                        : path)
            .toList();
  }

  public boolean contains(String directory) {
    return entries.contains(ALL) || entries.contains(directory);
  }

  /** Why the value doesn't fit a broker with these log directories; empty if it does. */
  public Optional<String> mistake(Collection<String> directories) {
    return entries.stream()
        .filter(entry -> !entry.equals(ALL) && !directories.contains(entry))
        .findFirst()
        .map(
            entry ->
                "All entries in cordoned.log.dirs must be present in log.dirs: %s is not among %s"
                    .formatted(entry, directories));
  }
}
