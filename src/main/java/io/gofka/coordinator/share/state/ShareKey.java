package io.gofka.coordinator.share.state;

import io.gofka.common.PartitionId;
import io.gofka.common.Uuids;
import io.gofka.metadata.image.ClusterImage;
import java.util.Optional;
import java.util.UUID;

/** Names a share partition: one partition as one share group consumes it. */
public record ShareKey(String groupId, PartitionId partition) implements Comparable<ShareKey> {
  @Override
  public int compareTo(ShareKey other) {
    int byGroup = groupId.compareTo(other.groupId);
    return byGroup != 0 ? byGroup : partition.compareTo(other.partition);
  }

  /** The text from which its coordinator is computed, and its key in FindCoordinator. */
  public String coordinatorKey() {
    return groupId + ":" + Uuids.toBase64(partition.topicId()) + ":" + partition.partition();
  }

  /** The opposite of {@link #coordinatorKey}; empty for a text that has another form. */
  public static Optional<ShareKey> parse(String text) {
    int last = text.lastIndexOf(':');
    int first = text.lastIndexOf(':', last - 1); // The group id may contain colons.
    if (first <= 0) {
      return Optional.empty();
    }
    try {
      UUID topicId = Uuids.fromBase64(text.substring(first + 1, last));
      int partition = Integer.parseInt(text.substring(last + 1));
      return Optional.of(
          new ShareKey(text.substring(0, first), new PartitionId(topicId, partition)));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  boolean existsIn(ClusterImage image) {
    return image
        .topic(partition.topicId())
        .filter(topic -> partition.partition() < topic.partitions().size())
        .isPresent();
  }
}
