package io.gofka.client.group;

import io.gofka.client.connection.TopicLayout;
import io.gofka.client.group.GroupOffsets.Committed;
import io.gofka.client.group.MemberEffect.Identity;
import io.gofka.client.value.Place;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.Map;

/** What {@link GroupBeginning} needs of the cluster. Simulations stand in for it. */
interface BeginningAccess {
  /** What the coordinator remembers of a group's members. */
  enum Members {
    /** There is no such group, or it has only ever had offsets. */
    NEVER,
    /** It has had members, and has none but this one's predecessor with the same instance id. */
    GONE,
    /**
     * It has members of the consumer protocol, and none of them has a partition. In a classic group
     * the leader tells what was added.
     */
    WAITING,
    PRESENT
  }

  /** As {@link SubscribedTopics#layouts}. */
  Future<Map<String, TopicLayout>> topics();

  /** As {@link GroupOffsets#fetchAny}. */
  Future<Map<TopicPartition, Committed>> offsets(Collection<TopicPartition> partitions);

  /** As {@link GroupOffsets#exist}. */
  Future<Boolean> hasOffsets();

  /** Fails unless all are committed. */
  Future<Void> commit(Identity member, Map<TopicPartition, StartingPoint> points, String metadata);

  /** Where a place is in each partition. */
  Future<Map<TopicPartition, StartingPoint>> find(
      Collection<TopicPartition> partitions, Place place);

  /** As {@link io.gofka.client.fetch.OffsetLookup#firstTimestampsMs}. */
  Future<Map<TopicPartition, Long>> firstTimestampsMs(Collection<TopicPartition> partitions);

  Future<Members> members();
}
