package io.gofka.coordinator.group.assign;

import io.gofka.common.PartitionId;
import io.gofka.metadata.image.ClusterImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;

/** Computes which member of a group should read which partitions. Equal input, equal result. */
public interface Assignor {
  /**
   * @param topicIds of the topics to which it subscribes; all of them exist
   * @param target what the last assignment gave it; may have partitions that no longer exist, or to
   *     which it no longer subscribes
   */
  record Subscriber(
      String memberId,
      Optional<String> instanceId,
      Optional<String> rackId,
      SortedSet<UUID> topicIds,
      Set<PartitionId> target) {}

  /**
   * The partitions of each member, by member id; a member without any may be missing.
   *
   * @param members in the order of their ids
   */
  Map<String, Set<PartitionId>> assign(List<Subscriber> members, ClusterImage image);
}
