package io.gofka.log.message;

import io.gofka.common.TopicPartition;
import java.util.Optional;

/**
 * Has a shard damage a batch on purpose, and then scrub the batch's topic.
 *
 * @param target empty to let the shard choose a batch that another in-sync replica has too
 */
public record DamageBatch(Optional<Target> target) {
  /** The batch that has this offset. */
  public record Target(TopicPartition partition, long offset) {}

  public record Damaged(TopicPartition partition, long baseOffset) {}
}
