package io.gofka.broker.api.data;

import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.config.BrokerConfig;
import java.util.List;
import java.util.Optional;

/**
 * Which replicas a consumer should read from (KIP-392), by {@code replica.selector.class}. It knows
 * the racks of the replicas. The partition's leader, which knows their offsets, chooses among those
 * that are named here.
 */
public enum ReplicaSelector {
  /** All clients read from the leader. */
  LEADER {
    @Override
    List<Integer> closeReplicas(
        ClusterImage image, PartitionImage partition, String rack, String listener) {
      return List.of();
    }
  },

  /** A client whose rack doesn't have the leader reads from a replica in its own rack. */
  RACK_AWARE {
    @Override
    List<Integer> closeReplicas(
        ClusterImage image, PartitionImage partition, String rack, String listener) {
      if (rack.isEmpty() || isIn(rack, image.broker(partition.leader()))) {
        return List.of();
      }
      return partition.isr().stream()
          .filter(id -> id != partition.leader())
          .filter(id -> image.isActive(id) && isIn(rack, image.broker(id)))
          .filter(id -> isReachable(image.broker(id).orElseThrow(), listener))
          .toList();
    }
  };

  public static ReplicaSelector of(BrokerConfig config) {
    return config.isRackAware() ? RACK_AWARE : LEADER;
  }

  /**
   * Ids of the in-sync followers that are closer to the client than the leader is.
   *
   * @param rack of the client, empty when it doesn't tell
   * @param listener through which the client has come
   */
  abstract List<Integer> closeReplicas(
      ClusterImage image, PartitionImage partition, String rack, String listener);

  private static boolean isIn(String rack, Optional<BrokerImage> broker) {
    return broker.flatMap(BrokerImage::rack).filter(rack::equals).isPresent();
  }

  /** Whether the client can connect to the replica's broker. */
  private static boolean isReachable(BrokerImage broker, String listener) {
    return broker.endpoints().stream().anyMatch(endpoint -> endpoint.listener().equals(listener));
  }
}
