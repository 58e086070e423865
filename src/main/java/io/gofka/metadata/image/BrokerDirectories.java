package io.gofka.metadata.image;

import static io.gofka.platform.config.BrokerLogKeys.CORDONED_LOG_DIRS;

import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.CordonedDirs;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells controllers each broker's log directories, and which of them its file cordons. Like {@link
 * BrokerBucket}, they are registered as features that never get a level.
 */
public final class BrokerDirectories {
  private static final String PREFIX = "gofka.log.dir.";
  private static final VersionRange OPEN = new VersionRange((short) 1, (short) 1);
  private static final VersionRange CORDONED = new VersionRange((short) 2, (short) 2);

  private BrokerDirectories() {}

  public static Map<String, VersionRange> addedTo(
      Map<String, VersionRange> features, List<String> directories, CordonedDirs inFile) {
    Map<String, VersionRange> all = new TreeMap<>(features);
    directories.forEach(path -> all.put(PREFIX + path, inFile.contains(path) ? CORDONED : OPEN));
    return all;
  }

  /** Absolute paths; empty for a broker of release 0.2. */
  public static List<String> of(BrokerImage broker) {
    return broker.features().keySet().stream()
        .filter(name -> name.startsWith(PREFIX))
        .map(name -> name.substring(PREFIX.length()))
        .toList();
  }

  /** Whether all directories of a broker are cordoned, so that it takes no new replicas. */
  public static boolean areCordoned(ClusterImage image, BrokerImage broker) {
    List<String> directories = of(broker);
    if (directories.isEmpty()) {
      return false;
    }
    String dynamic =
        image.overrides(ConfigResource.broker(broker.id())).get(CORDONED_LOG_DIRS.name());
    return (dynamic != null && CORDONED_LOG_DIRS.allows(dynamic))
        ? directories.stream().allMatch(CORDONED_LOG_DIRS.parse(dynamic)::contains)
        : directories.stream()
            .allMatch(path -> broker.features().get(PREFIX + path).equals(CORDONED));
  }

  /** The registered brokers that take new replicas. */
  public static List<BrokerImage> openBrokers(ClusterImage image) {
    return image.brokers().values().stream().filter(broker -> !areCordoned(image, broker)).toList();
  }
}
