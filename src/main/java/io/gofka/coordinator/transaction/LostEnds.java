package io.gofka.coordinator.transaction;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers which partitions of {@code __transaction_state} may have lost their end, and which
 * producer ids existed then. Producers may have epochs of these ids that the log doesn't have.
 *
 * <p>The sign is an unclean election, which also follows an unclean restart of all eligible
 * replicas. The metadata shows the sign only until the new leader has answered. That leader always
 * sees it; another broker sees it only if it runs at that time. Nothing is stored.
 */
final class LostEnds {
  private final Map<Integer, Long> firstSafeProducerIds = new HashMap<>();
  private boolean allMayBeLost;

  /**
   * @param restartedWithoutElection whether this broker leads its partitions again after an unclean
   *     shutdown, as a single node does
   */
  LostEnds(boolean restartedWithoutElection) {
    this.allMayBeLost = restartedWithoutElection;
  }

  /** Takes each image, before a coordinator is loaded for it. */
  void onImage(ClusterImage image) {
    List<PartitionImage> partitions =
        image.topic(TopicImage.TRANSACTION_STATE).map(TopicImage::partitions).orElse(List.of());
    for (int index = 0; index < partitions.size(); index++) {
      if (allMayBeLost
          || partitions.get(index).leaderRecoveryState() == LeaderRecoveryState.RECOVERING) {
        firstSafeProducerIds.put(index, image.nextProducerId());
      }
    }
    allMayBeLost = false;
  }

  /** The partition has lost no epoch of this producer id or a higher id; 0 without a known loss. */
  long firstSafeProducerId(int partition) {
    return firstSafeProducerIds.getOrDefault(partition, 0L);
  }
}
