package io.gofka.metadata.decision;

import static io.gofka.platform.config.BrokerLogKeys.CORDONED_LOG_DIRS;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.BrokerDirectories;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.CordonedDirs;
import io.gofka.protocol.message.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps new replicas from brokers whose log directories are all cordoned (KIP-1066). */
final class Cordons {
  private Cordons() {}

  /**
   * @throws ApiException INVALID_REPLICATION_FACTOR when cordons leave too few brokers
   */
  static List<BrokerImage> openBrokers(ClusterImage image, int replicationFactor) {
    List<BrokerImage> open = BrokerDirectories.openBrokers(image);
    if (open.size() < replicationFactor && replicationFactor <= image.brokers().size()) {
      List<Integer> cordoned =
          image.brokers().values().stream()
              .filter(it -> !open.contains(it))
              .map(BrokerImage::id)
              .toList();
      throw new ApiException(
          ErrorCode.INVALID_REPLICATION_FACTOR,
          "Unable to replicate the partition %s time(s): all log directories of the brokers %s are cordoned; add brokers, or change cordoned.log.dirs"
              .formatted(replicationFactor, cordoned));
    }
    // If brokers are missing regardless of cordons, the placement says how many are registered.
    return open.size() < replicationFactor ? List.copyOf(image.brokers().values()) : open;
  }

  /**
   * @param brokerIds of registered brokers that would get a new replica
   * @throws ApiException INVALID_REPLICA_ASSIGNMENT
   */
  static void checkAssignable(ClusterImage image, List<Integer> brokerIds) {
    for (int id : brokerIds) {
      if (BrokerDirectories.areCordoned(image, image.brokers().get(id))) {
        throw new ApiException(
            ErrorCode.INVALID_REPLICA_ASSIGNMENT,
            "The manual partition assignment includes broker %s, whose log directories are all cordoned; choose another broker, or change its cordoned.log.dirs"
                .formatted(id));
      }
    }
  }

  /** The records that cordon a broker as it is removed. Empty if the broker has a cordon. */
  static List<MetadataRecord> forRemoval(ClusterImage image, BrokerImage broker) {
    if (BrokerDirectories.areCordoned(image, broker)) {
      return List.of();
    }
    return List.of(
        ToRecord.config(
            ConfigResource.broker(broker.id()),
            CORDONED_LOG_DIRS.name(),
            Optional.of(CordonedDirs.ALL)));
  }

  /**
   * @param overrides the broker's new settings
   * @throws ApiException INVALID_REQUEST for a directory that the broker doesn't have
   */
  static void check(ClusterImage image, ConfigResource resource, Map<String, String> overrides) {
    String text = overrides.getOrDefault(CORDONED_LOG_DIRS.name(), "");
    if (text.isBlank() || text.equals(image.overrides(resource).get(CORDONED_LOG_DIRS.name()))) {
      return;
    }
    BrokerImage broker = image.brokers().get(Integer.valueOf(resource.name()));
    Optional<String> mistake =
        broker == null
            ? Optional.of("node " + resource.name() + " is no broker, so it has nothing to cordon")
            : CORDONED_LOG_DIRS.parse(text).mistake(broker.facts().directories());
    if (mistake.isPresent()) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, mistake.get());
    }
  }
}
