package io.gofka.system;

import io.gofka.common.TopicPartition;
import java.util.Set;

/** A member of a consumer group, of whatever client. */
public interface GroupShare {
  /** The partitions that it has now. */
  Set<TopicPartition> owned();
}
