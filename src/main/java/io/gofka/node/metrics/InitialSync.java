package io.gofka.node.metrics;

import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Decides when a broker that has started has all its replicas in sync again. After that, another
 * broker can be restarted without leaving a partition with too few replicas. A later lag changes
 * nothing: the broker still serves.
 *
 * <p>Not waited for: replicas that a reassignment adds, because the partition still has its former
 * ones; replicas that it removes; and partitions without a leader, since nobody is there to copy
 * from.
 *
 * <p>Confined to one thread.
 */
public final class InitialSync {
  private final int brokerId;
  private final UUID incarnationId;
  private Optional<TopicPartition> behind = Optional.empty();
  private boolean seen;
  private boolean done;

  /**
   * @param incarnationId of its process: earlier images may show its previous one, still in sync
   */
  public InitialSync(int brokerId, UUID incarnationId) {
    this.brokerId = brokerId;
    this.incarnationId = incarnationId;
  }

  /** The node has a new image. */
  void onImage(ClusterImage image) {
    boolean active =
        image
            .broker(brokerId)
            .filter(broker -> broker.incarnationId().equals(incarnationId) && broker.isActive())
            .isPresent();
    if (done || !active) {
      return;
    }
    seen = true;
    // Most changes don't concern the one that was behind, so they cost no search.
    if (behind.filter(replica -> isBehind(image, replica)).isEmpty()) {
      behind = firstBehind(image);
      done = behind.isEmpty();
    }
  }

  /** Why the broker isn't in sync yet, as a sentence without the full stop; empty once it is. */
  Optional<String> obstacle() {
    if (done) {
      return Optional.empty();
    }
    return Optional.of(
        seen && behind.isPresent()
            ? "not all replicas are in sync since the start; one that isn't is " + behind.get()
            : "the node has no metadata yet in which its broker is active");
  }

  private boolean isBehind(ClusterImage image, TopicPartition replica) {
    return image
        .topic(replica.topic())
        .filter(topic -> replica.partition() < topic.partitions().size())
        .filter(topic -> isBehind(topic.partitions().get(replica.partition())))
        .isPresent();
  }

  private Optional<TopicPartition> firstBehind(ClusterImage image) {
    for (TopicImage topic : image.topicsByName().values()) {
      List<PartitionImage> partitions = topic.partitions();
      for (int index = 0; index < partitions.size(); index++) {
        if (isBehind(partitions.get(index))) {
          return Optional.of(new TopicPartition(topic.name(), index));
        }
      }
    }
    return Optional.empty();
  }

  private boolean isBehind(PartitionImage partition) {
    return partition.replicas().contains(brokerId)
        && !partition.isr().contains(brokerId)
        && partition.hasLeader()
        && !partition.addingReplicas().contains(brokerId)
        && !partition.removingReplicas().contains(brokerId);
  }
}
