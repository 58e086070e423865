package io.gofka.tools.balance;

import io.gofka.common.TopicPartition;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * The brokers and partitions of a cluster.
 *
 * @param partitions with their replicas; brokers that no longer exist may be among these
 */
public record ClusterLoad(List<Member> brokers, List<Placement> partitions) {
  /** What the plan may do with a broker. */
  public enum Participation {
    /** Replicas may be moved to it and from it. */
    BALANCED,
    /** It is fenced: its replicas stay, and it gets no others. */
    FENCED,
    /** Its log directories are all cordoned: its replicas stay, and it gets no others. */
    CORDONED,
    /** All its replicas are moved away. */
    DRAINED
  }

  /** A broker. */
  public record Member(int id, Optional<String> rack, Participation participation) {}

  /**
   * A partition.
   *
   * @param replicas broker ids, the preferred leader first
   * @param bytes size of one replica; 0 when unknown
   * @param fixed whether it can't be moved, because it is already being moved or has no leader
   */
  public record Placement(
      TopicPartition partition, List<Integer> replicas, long bytes, boolean fixed) {
    public Placement {
      replicas = List.copyOf(replicas);
      if (replicas.isEmpty() || new HashSet<>(replicas).size() < replicas.size() || bytes < 0) {
        throw new IllegalArgumentException(partition + " on " + replicas + ", " + bytes + " bytes");
      }
    }
  }

  public ClusterLoad {
    brokers = List.copyOf(brokers);
    partitions = List.copyOf(partitions);
  }

  /** The ids of the brokers that take part in this way. */
  public List<Integer> ids(Participation participation) {
    return brokers.stream()
        .filter(member -> member.participation() == participation)
        .map(Member::id)
        .toList();
  }
}
