package io.gofka.backup.restore;

import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.mirror.plan.GroupView;
import io.gofka.protocol.message.UpdateRestoreRequest;
import io.gofka.protocol.message.WriteRestoreRequest.RestoreWrite;
import io.gofka.protocol.message.WriteRestoreResponse.RestoredLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The cluster into which a backup is restored. Calls block. */
public interface RestoreTarget extends Clock {
  /** A topic that a restore has created. */
  record Created(UUID id, int partitions, State state) {}

  /**
   * @param point its name
   * @param topics by their names
   */
  record Unfinished(String point, Map<String, Created> topics) {}

  /** The cluster refuses a topic or a group, and would refuse it again. */
  final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Refusal(String message) {
      super(message);
    }

    String about(String kind, String name) {
      return "%s '%s' is refused by the cluster: %s.".formatted(kind, name, getMessage());
    }
  }

  String clusterId();

  /** Fenced brokers included. */
  int brokerCount();

  /** The ids of all topics, by their names. */
  Map<String, UUID> topics();

  /** The names among these that the user may not describe, whether such a topic exists or not. */
  Set<String> forbiddenTopics(List<String> names);

  Optional<Unfinished> find(String restore);

  /** By partition. */
  Map<Integer, Long> logStartOffsets(String topic);

  /** The first batch that has this offset or a later offset; empty if the log has none. */
  Optional<BatchHeader> batchAt(TopicIdPartition partition, long offset);

  /**
   * @throws Refusal if the cluster doesn't tell
   */
  boolean hasMembers(String group);

  void begin(String restore, String point, String backupClusterId);

  /**
   * Returns the omitted settings.
   *
   * @throws Refusal for the first topic that the cluster refuses; it has taken the other topics
   */
  List<String> update(UpdateRestoreRequest request);

  /**
   * Sends each write once, to its leader. A failure that may pass is an error code in the answer.
   */
  Map<TopicIdPartition, RestoredLog> write(
      String restore, Map<TopicIdPartition, RestoreWrite> writes);

  /**
   * @throws Refusal also if the group has got some of the offsets
   */
  void commit(String group, Map<TopicIdPartition, GroupView.Offset> offsets);

  /** As {@link #commit}, for a share group. */
  void setStartOffsets(String group, Map<TopicIdPartition, GroupView.Offset> offsets);

  /** Why the topics don't take clients' records yet on all brokers; empty if they do. */
  List<String> waitingForPromotion(String restore, List<UUID> topicIds);

  void remove(String restore);

  void pause(long delayMs);
}
