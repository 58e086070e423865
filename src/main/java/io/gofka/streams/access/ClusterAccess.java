package io.gofka.streams.access;

import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.observe.Observer;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.TopicShape;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The cluster, as one instance of one application uses it. Confined to the instance's loop.
 *
 * <p>Futures fail with {@link GofkaException}s: after {@code Unavailable} the caller may try again;
 * the others stop the instance. Reading is always {@code read_committed}.
 */
public interface ClusterAccess {
  /**
   * Where the log of a partition begins and ends, asked of its leader after the call.
   *
   * @param topicId zero where brokers have no ids
   * @param highWatermark behind all that any transaction has written, also an open one
   */
  record LogEnds(UUID topicId, long logStartOffset, long lastStableOffset, long highWatermark) {}

  /** From any thread. */
  default boolean isReached() {
    return true;
  }

  /** Those of the topics that exist, as the cluster has them now. Never creates one. */
  Future<Map<String, TopicShape>> describe(Collection<String> topics);

  /** With the broker's default replication. Succeeds too when it exists, whatever its shape is. */
  Future<Void> create(String topic, int partitions, Map<String, String> settings);

  Future<Map<TopicPartition, LogEnds>> ends(Collection<TopicPartition> partitions);

  Future<Map<TopicPartition, Long>> offsetsAt(
      Position position, Collection<TopicPartition> partitions);

  Future<Void> deleteRecordsBefore(Map<TopicPartition, Long> offsets);

  /**
   * The group's offsets, of those partitions that have one. Waits while a transaction has offsets
   * for one of them that aren't decided yet.
   */
  Future<Map<TopicPartition, InputOffset>> committedOffsets(Collection<TopicPartition> partitions);

  /**
   * The same, but an offset may be one that a transaction is about to replace. So it is answered
   * also when some instance is always committing.
   */
  Future<Map<TopicPartition, InputOffset>> recentOffsets(Collection<TopicPartition> partitions);

  /** Writes records outside any transaction. Each has its partition. */
  Future<Void> send(List<EncodedRecord> records);

  /** With connections of its own, so that it waits for no other reader. */
  Reading read(Reading.Listener listener);

  /**
   * Joins the application's group, by the classic protocol. Once for an instance.
   *
   * @param topics the inputs of all its subtopologies
   */
  Member join(Set<String> topics, Optional<String> instanceId, Member.Listener listener);

  /** Once for an instance. */
  Commits commits(String transactionalId, Member member);

  /** The meters and the tracer of the client. */
  default Observer observer() {
    return Observer.NONE;
  }

  /** Closes all that it has handed out, without leaving the group. */
  Future<Void> close();
}
