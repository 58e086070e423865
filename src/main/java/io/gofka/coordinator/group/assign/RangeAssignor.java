package io.gofka.coordinator.group.assign;

import io.gofka.common.PartitionId;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The assignor {@code range} (KIP-848): each subscriber of a topic gets consecutive partitions, and
 * the first ones get one more. Static members come first, in the order of their instance ids, so
 * that a restart does not change their partitions.
 *
 * <p>Topics with the same subscribers and partition count are co-partitioned: their partitions with
 * the same number go to the same member. Such a set of partitions leaves its range only if that
 * puts more sets in a rack that has a replica of each of their partitions.
 */
public final class RangeAssignor implements Assignor {
  private static final Comparator<Subscriber> ORDER =
      Comparator.comparing((Subscriber member) -> member.instanceId().isEmpty())
          .thenComparing(member -> member.instanceId().orElse(member.memberId()));

  @Override
  public Map<String, Set<PartitionId>> assign(List<Subscriber> members, ClusterImage image) {
    List<Subscriber> ordered = members.stream().sorted(ORDER).toList();
    Racks racks = new Racks(ordered, image);
    Map<String, Set<PartitionId>> result = new HashMap<>();
    for (Pool pool : Pool.of(ordered, image)) {
      int[] memberRacks = racks.ofMembers(pool.subscribers());
      for (List<TopicImage> topics : byPartitionCount(pool)) {
        int[] owners = owners(replicaRacks(topics, racks), memberRacks);
        for (int partition = 0; partition < owners.length; partition++) {
          String memberId = ordered.get(pool.subscribers()[owners[partition]]).memberId();
          Set<PartitionId> assigned = result.computeIfAbsent(memberId, id -> new HashSet<>());
          for (TopicImage topic : topics) {
            assigned.add(new PartitionId(topic.id(), partition));
          }
        }
      }
    }
    return result;
  }

  private static Collection<List<TopicImage>> byPartitionCount(Pool pool) {
    return pool.topics().stream()
        .collect(Collectors.groupingBy(topic -> topic.partitions().size()))
        .values();
  }

  private static int[] owners(BitSet[] replicaRacks, int[] memberRacks) {
    int[] ranges = new int[replicaRacks.length];
    int[] quotas = new int[memberRacks.length];
    int start = 0;
    for (int member = 0; member < quotas.length; member++) {
      quotas[member] =
          ranges.length / quotas.length + (member < ranges.length % quotas.length ? 1 : 0);
      Arrays.fill(ranges, start, start + quotas[member], member);
      start += quotas[member];
    }
    return new Placement(ranges, replicaRacks, memberRacks, quotas).withQuotaExchange().newOwners();
  }

  /** By partition number: the racks that have a replica of that partition of every topic. */
  private static BitSet[] replicaRacks(List<TopicImage> topics, Racks racks) {
    BitSet[] common = new BitSet[topics.get(0).partitions().size()];
    Arrays.setAll(common, partition -> racks.ofReplicas(topics.get(0), partition));
    for (TopicImage topic : topics.subList(1, topics.size())) {
      for (int partition = 0; partition < common.length; partition++) {
        common[partition].and(racks.ofReplicas(topic, partition));
      }
    }
    return common;
  }
}
