package io.gofka.platform.config;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * The replicas of a topic that replication throttles apply to (KIP-73).
 *
 * @param all whether they apply to all replicas, whatever the pairs are
 * @param pairs of partition and broker, in the form {@code 0:101}
 */
public record ThrottledReplicas(boolean all, Set<String> pairs) {
  private static final String ALL = "*";

  public ThrottledReplicas {
    pairs = Set.copyOf(pairs);
  }

  /** Parses the items of the setting's list. */
  static ThrottledReplicas of(Collection<?> items) {
    Set<String> pairs = new HashSet<>();
    items.forEach(item -> pairs.add((String) item));
    return new ThrottledReplicas(pairs.remove(ALL), pairs);
  }

  public boolean contains(int partition, int brokerId) {
    return all || (!pairs.isEmpty() && pairs.contains(partition + ":" + brokerId));
  }
}
