package io.gofka.backup.format;

import io.gofka.mirror.plan.SourceView;
import java.util.List;
import java.util.UUID;

/**
 * A topic in a point.
 *
 * @param id zero if the cluster has no topic ids
 * @param problem sentences on why the topic is incomplete; empty if it is complete
 */
public record SavedTopic(
    String name,
    UUID id,
    int replicas,
    String problem,
    SourceView.Settings settings,
    Chain chain,
    List<SavedPartition> partitions) {

  /**
   * @param beganMs wall clock
   * @param lastNumber of its last pack; 0 for none
   */
  public record Chain(long id, long beganMs, long lastNumber, long lastId) {}

  public boolean isComplete() {
    return problem.isEmpty();
  }

  public SavedTopic with(String otherProblem) {
    return new SavedTopic(name, id, replicas, otherProblem, settings, chain, partitions);
  }

  /** The number of the first pack that the topic needs; beyond the last pack if it needs none. */
  public long firstNumber() {
    return partitions.stream()
        .mapToLong(SavedPartition::firstNumber)
        .reduce(chain.lastNumber + 1, Math::min);
  }

  /** More than the records, if the topic has transactions or is compacted. */
  public long offsetCount() {
    return partitions.stream().mapToLong(it -> it.endOffset() - it.startOffset()).sum();
  }
}
