package io.gofka.balancing;

import io.gofka.common.PartitionId;
import io.gofka.metadata.image.BalancingImage;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The partitions that an operator has moved into fewer racks than they could have. Spreading them
 * again would undo the operator's work. Pure, confined to one thread.
 */
final class Pins {
  /** All pins travel with every step. */
  private static final int MAX_PINS = 10_000;

  private final Set<PartitionId> unstored = new TreeSet<>();

  /** The pins that should be stored. */
  Set<PartitionId> update(
      ClusterImage image, Set<PartitionId> stored, Set<PartitionId> movedByOthers) {
    long racks = racks(image, image.brokers().keySet());
    unstored.addAll(movedByOthers);
    unstored.removeIf(it -> stored.contains(it) || !lacksRacks(it, image, racks));
    return Stream.concat(
            stored.stream().filter(it -> lacksRacks(it, image, racks)), unstored.stream())
        .limit(MAX_PINS)
        .collect(Collectors.toSet());
  }

  private static boolean lacksRacks(PartitionId partition, ClusterImage image, long racks) {
    List<Integer> replicas =
        BalancingImage.stateOf(partition, image).map(BalancingImage::targetOf).orElse(List.of());
    return racks(image, replicas) < Math.min(replicas.size(), racks);
  }

  private static long racks(ClusterImage image, Collection<Integer> brokerIds) {
    return brokerIds.stream()
        .map(id -> image.broker(id).flatMap(BrokerImage::rack))
        .distinct()
        .count();
  }
}
