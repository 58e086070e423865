package io.gofka.metadata.decision;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.protocol.message.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Updates all partitions by the rules in {@link PartitionChange}, in slices. When it ends, the
 * partitions reflect all changes of brokers and settings from before it began. Between two slices,
 * the controller executes other commands. That is safe, because each slice uses the latest image.
 *
 * <p>Pure, confined to one thread.
 */
public final class PartitionSweep {
  /** Limit of partitions that one slice changes; each takes about 5 µs. */
  static final int MAX_CHANGES_PER_SLICE = 2_000;

  /** Limit of partitions that one slice checks. */
  static final int MAX_LOOKED_AT_PER_SLICE = 100_000;

  /** A requested change of a partition, in addition to the rules. */
  interface Wish {
    Optional<PartitionImage> next(TopicImage topic, int partition, ElectionRules rules);
  }

  /** Only applies the rules. */
  static final Wish IN_ORDER =
      (topic, partition, rules) -> {
        PartitionImage state = topic.partitions().get(partition);
        return PartitionChange.isInOrder(state, rules)
            ? Optional.empty()
            : new PartitionChange(state, rules).result();
      };

  private final TopicRules topicRules;
  private final Wish wish;
  private String topicName = "";
  private int partition;
  private boolean done;

  PartitionSweep(TopicRules topicRules, Wish wish) {
    this.topicRules = topicRules;
    this.wish = wish;
  }

  /** Whether all partitions have been checked. */
  public boolean isDone() {
    return done;
  }

  /**
   * The changes of the next slice. They must be proposed before the next call.
   *
   * @param image that includes all proposed records
   */
  public List<MetadataRecord> next(ClusterImage image) {
    List<MetadataRecord> changes = new ArrayList<>();
    int lookedAt = 0;
    Map.Entry<String, TopicImage> at = image.topicsByName().ceilingEntry(topicName);
    while (at != null) {
      TopicImage topic = at.getValue();
      if (!topic.name().equals(topicName)) {
        topicName = topic.name();
        partition = 0;
      }
      ElectionRules rules = topicRules.of(image, topicName);
      for (; partition < topic.partitions().size(); partition++) {
        if (changes.size() >= MAX_CHANGES_PER_SLICE || lookedAt >= MAX_LOOKED_AT_PER_SLICE) {
          return changes;
        }
        lookedAt++;
        int index = partition;
        wish.next(topic, index, rules)
            .ifPresent(state -> changes.add(ToRecord.partitionChange(topic.id(), index, state)));
      }
      at = image.topicsByName().higherEntry(topicName);
    }
    done = true;
    return changes;
  }
}
