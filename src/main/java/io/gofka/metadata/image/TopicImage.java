package io.gofka.metadata.image;

import io.gofka.common.TopicIdPartition;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * The state of one topic.
 *
 * @param partitions by index; a changed topic shares unchanged parts with the previous one
 */
public record TopicImage(UUID id, String name, List<PartitionImage> partitions) {
  /** The internal topic with the groups' state and offsets. */
  public static final String CONSUMER_OFFSETS = "__consumer_offsets";

  /** The internal topic with the transactions' state. */
  public static final String TRANSACTION_STATE = "__transaction_state";

  /** The internal topic with what share groups have read. */
  public static final String SHARE_GROUP_STATE = "__share_group_state";

  /** The state of the schema registry. Not internal: another registry may write it as a client. */
  public static final String SCHEMAS = "_schemas";

  public static final Set<String> INTERNAL =
      Set.of(CONSUMER_OFFSETS, TRANSACTION_STATE, SHARE_GROUP_STATE);

  public TopicImage {
    partitions = PersistentList.copyOf(partitions);
  }

  /** Whether this is an internal topic. */
  public boolean internal() {
    return isInternal(name);
  }

  /** Whether an internal topic has this name. */
  public static boolean isInternal(String name) {
    return INTERNAL.contains(name);
  }

  public TopicIdPartition partition(int index) {
    return new TopicIdPartition(id, name, index);
  }

  /** The topic with one partition in another state. */
  public TopicImage with(int index, PartitionImage state) {
    return new TopicImage(id, name, PersistentList.copyOf(partitions).with(index, state));
  }

  /** The topic with more partitions. */
  public TopicImage withAppended(List<PartitionImage> more) {
    return new TopicImage(id, name, PersistentList.copyOf(partitions).withAppended(more));
  }
}
