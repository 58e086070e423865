package io.gofka.metadata.image;

import static io.gofka.platform.config.BrokerLogKeys.CORDONED_LOG_DIRS;

import io.gofka.platform.config.ConfigResource;
import java.util.List;

/** Which brokers are cordoned. A dynamic setting takes precedence over the broker's file. */
public final class BrokerDirectories {
  private BrokerDirectories() {}

  /** Whether all directories of a broker are cordoned, so that it takes no new replicas. */
  public static boolean areCordoned(ClusterImage image, BrokerImage broker) {
    List<String> directories = broker.facts().directories();
    if (directories.isEmpty()) {
      return false;
    }
    String dynamic =
        image.overrides(ConfigResource.broker(broker.id())).get(CORDONED_LOG_DIRS.name());
    return (dynamic != null && CORDONED_LOG_DIRS.allows(dynamic))
        ? directories.stream().allMatch(CORDONED_LOG_DIRS.parse(dynamic)::contains)
        : broker.facts().cordonedDirectories().equals(directories);
  }

  /** The registered brokers that take new replicas. */
  public static List<BrokerImage> openBrokers(ClusterImage image) {
    return image.brokers().values().stream().filter(broker -> !areCordoned(image, broker)).toList();
  }
}
