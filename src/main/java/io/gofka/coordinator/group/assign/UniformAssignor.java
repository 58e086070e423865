package io.gofka.coordinator.group.assign;

import io.gofka.common.PartitionId;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The assignor {@code uniform} (KIP-848). Its goals, in this order:
 *
 * <ol>
 *   <li>Balance: no member has a partition that a member with at least two fewer could take.
 *   <li>Racks: a partition goes to a member in the rack of one of its replicas.
 *   <li>Stickiness: a partition stays with its member.
 * </ol>
 */
public final class UniformAssignor implements Assignor {
  /** A topic's partitions start at position {@code first} of its pool. */
  private record Position(int pool, int first, int count) {}

  @Override
  public Map<String, Set<PartitionId>> assign(List<Subscriber> members, ClusterImage image) {
    List<Pool> pools = Pool.of(members, image);
    int[][] owners = owners(pools, members);
    int[][] quotas = Quotas.balanced(pools, owners, members.size());
    Racks racks = new Racks(members, image);
    Map<String, Set<PartitionId>> result = new HashMap<>();
    for (int i = 0; i < pools.size(); i++) {
      Pool pool = pools.get(i);
      var placement =
          new Placement(
              owners[i], replicaRacks(pool, racks), racks.ofMembers(pool.subscribers()), quotas[i]);
      // With several pools, an exchange in one could unbalance another.
      int[] newOwners = (pools.size() == 1 ? placement.withQuotaExchange() : placement).newOwners();
      int position = 0;
      for (TopicImage topic : pool.topics()) {
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
          String memberId = members.get(pool.subscribers()[newOwners[position++]]).memberId();
          result
              .computeIfAbsent(memberId, id -> new HashSet<>())
              .add(new PartitionId(topic.id(), partition));
        }
      }
    }
    return result;
  }

  /** By pool and partition: the subscriber that has it now, if it may keep it. */
  private static int[][] owners(List<Pool> pools, List<Subscriber> members) {
    Map<UUID, Position> positions = new HashMap<>();
    int[][] owners = new int[pools.size()][];
    for (int pool = 0; pool < owners.length; pool++) {
      int first = 0;
      for (TopicImage topic : pools.get(pool).topics()) {
        positions.put(topic.id(), new Position(pool, first, topic.partitions().size()));
        first += topic.partitions().size();
      }
      owners[pool] = new int[first];
      Arrays.fill(owners[pool], Placement.NOBODY);
    }
    for (int member = 0; member < members.size(); member++) {
      for (PartitionId owned : members.get(member).target()) {
        Position topic = positions.get(owned.topicId());
        if (topic != null && owned.partition() < topic.count()) {
          int subscriber = Arrays.binarySearch(pools.get(topic.pool()).subscribers(), member);
          if (subscriber >= 0) {
            owners[topic.pool()][topic.first() + owned.partition()] = subscriber;
          }
        }
      }
    }
    return owners;
  }

  private static BitSet[] replicaRacks(Pool pool, Racks racks) {
    BitSet[] result = new BitSet[pool.partitionCount()];
    int position = 0;
    for (TopicImage topic : pool.topics()) {
      for (int partition = 0; partition < topic.partitions().size(); partition++) {
        result[position++] = racks.ofReplicas(topic, partition);
      }
    }
    return result;
  }
}
