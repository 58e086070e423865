package io.gofka.client.group;

import static io.gofka.client.group.OffsetMessages.WITH_TOPIC_IDS;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Remedy;
import io.gofka.client.group.MemberEffect.Identity;
import io.gofka.client.group.OffsetMessages.FetchedGroup;
import io.gofka.client.group.OffsetMessages.FetchedOffset;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.OffsetCommitRequest;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.gofka.protocol.message.OffsetFetchRequest;
import io.gofka.protocol.message.OffsetFetchResponse;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Reads and writes the committed offsets of a group, each time with one request. Who calls tries
 * again.
 */
final class GroupOffsets {

  /** The broker's retention, in versions that could ask for another one. */
  private static final long DEFAULT_RETENTION = -1;

  private final Cluster cluster;
  private final CoordinatorLink coordinator;
  private final Membership membership;
  private final TopicIds topicIds;

  /** Whether the last request could only name its topics. */
  private boolean namesTopics;

  GroupOffsets(
      Cluster cluster, CoordinatorLink coordinator, Membership membership, TopicIds topicIds) {
    this.topicIds = topicIds;
    this.cluster = cluster;
    this.coordinator = coordinator;
    this.membership = membership;
  }

  /**
   * A committed offset with its leader epoch.
   *
   * @param metadata that came with it
   */
  record Committed(StartingPoint point, String metadata) {}

  // ---- reading

  /**
   * The offsets that the group has for these partitions; those without one are missing.
   *
   * <p>Fails with an {@link ApiException} when the coordinator refuses one of them, for instance
   * while a transaction that commits it is under way.
   */
  Future<Map<TopicPartition, Committed>> fetch(Collection<TopicPartition> partitions) {
    return fetch(partitions, true);
  }

  /**
   * The same, but an offset may be one that a transaction is about to replace. So this succeeds
   * also in a group in which some member is always committing.
   */
  Future<Map<TopicPartition, Committed>> fetchAny(Collection<TopicPartition> partitions) {
    return fetch(partitions, false)
        .compose(
            found -> {
              List<TopicPartition> missing =
                  partitions.stream().filter(each -> !found.containsKey(each)).toList();
              return missing.isEmpty()
                  ? Future.succeededFuture(found)
                  : fetch(missing)
                      .map(
                          more -> {
                            found.putAll(more);
                            return found;
                          });
            });
  }

  private Future<Map<TopicPartition, Committed>> fetch(
      Collection<TopicPartition> partitions, boolean stable) {
    Map<String, List<Integer>> topics = new TreeMap<>();
    partitions.forEach(
        each ->
            topics.computeIfAbsent(each.topic(), name -> new ArrayList<>()).add(each.partition()));
    return topicIds
        .known(topics.keySet())
        .compose(
            ids ->
                coordinator
                    .send(
                        new Call<>(
                                ApiKey.OFFSET_FETCH,
                                version -> fetchRequest(version, topics, ids, stable),
                                OffsetFetchResponse.class)
                            .namingTopics(WITH_TOPIC_IDS, ids.values()))
                    .map(response -> committed(response, ids))
                    .onFailure(
                        cause -> {
                          if (cause instanceof ApiException refused) {
                            onError(refused.errorCode(), topics.keySet());
                          }
                        }));
  }

  /** Whether the group has an offset in any topic. */
  Future<Boolean> exist() {
    return coordinator
        .send(OffsetMessages.fetchAll(List.of(membership.group()), false).upTo(WITH_TOPIC_IDS - 1))
        .map(response -> !committed(response, Map.of()).isEmpty());
  }

  private OffsetFetchRequest fetchRequest(
      int version, Map<String, List<Integer>> topics, Map<String, UUID> ids, boolean stable) {
    namesTopics = version < WITH_TOPIC_IDS;
    return OffsetMessages.fetchRequest(version, membership.group(), topics, ids, stable);
  }

  private Map<TopicPartition, Committed> committed(
      OffsetFetchResponse response, Map<String, UUID> ids) {
    Map<TopicPartition, Committed> offsets = new HashMap<>();
    for (FetchedGroup group : OffsetMessages.fetched(response, membership.group())) {
      requireNone(group.errorCode());
      for (FetchedOffset each : group.offsets()) {
        String topic = OffsetMessages.topicName(each.topic(), each.topicId(), ids);
        requireNone(each.errorCode());
        if (each.offset() >= 0) {
          var point =
              new StartingPoint(
                  each.offset(), each.leaderEpoch(), ids.getOrDefault(topic, Uuids.ZERO));
          offsets.put(
              new TopicPartition(topic, each.partition()), new Committed(point, each.metadata()));
        }
      }
    }
    return offsets;
  }

  private static void requireNone(short errorCode) {
    ErrorCode error = ErrorCode.of(errorCode);
    if (error != ErrorCode.NONE) {
      throw new ApiException(error, "the offsets of the group can't be read: " + error);
    }
  }

  // ---- writing

  /**
   * Commits offsets. Those of a topic that has been replaced are left out, and count as committed.
   *
   * @return what the coordinator says about each partition
   */
  Future<Map<TopicPartition, ErrorCode>> commit(
      Identity committer, Map<TopicPartition, StartingPoint> offsets, String metadata) {
    Set<String> names =
        offsets.keySet().stream()
            .map(TopicPartition::topic)
            .collect(Collectors.toCollection(TreeSet::new));
    return topicIds
        .known(names)
        .compose(ids -> namesTopics ? topicIds.atCoordinator(ids) : Future.succeededFuture(ids))
        .compose(
            current -> {
              Map<TopicPartition, ErrorCode> errors = new HashMap<>();
              Map<TopicPartition, StartingPoint> valid = new HashMap<>();
              Map<String, UUID> ids = new TreeMap<>();
              offsets.forEach(
                  (partition, point) -> {
                    String topic = partition.topic();
                    UUID id = current.get(topic);
                    if (topicIds.isReplaced(topic, point, id)) {
                      errors.put(partition, ErrorCode.NONE);
                    } else {
                      valid.put(partition, point);
                      ids.put(topic, id.equals(Uuids.ZERO) ? topicIds.of(topic, point) : id);
                    }
                  });
              return valid.isEmpty()
                  ? Future.succeededFuture(errors)
                  : send(committer, OffsetMessages.commitTopics(valid, metadata, ids), ids)
                      .map(
                          answered -> {
                            errors.putAll(answered);
                            return errors;
                          });
            });
  }

  private Future<Map<TopicPartition, ErrorCode>> send(
      Identity committer, List<OffsetCommitRequestTopic> topics, Map<String, UUID> ids) {
    return coordinator
        .send(
            OffsetMessages.commit(version -> commitRequest(version, committer).topics(topics), ids))
        .map(response -> OffsetMessages.commitErrors(response, ids))
        .onSuccess(
            errors -> Set.copyOf(errors.values()).forEach(error -> onError(error, ids.keySet())));
  }

  private OffsetCommitRequest commitRequest(int version, Identity committer) {
    namesTopics = version < WITH_TOPIC_IDS;
    return new OffsetCommitRequest()
        .groupId(membership.group())
        .generationIdOrMemberEpoch(committer.generationId())
        .memberId(committer.memberId())
        .groupInstanceId(
            version < 7 || committer.memberId().isEmpty()
                ? null
                : membership.instanceId().orElse(null))
        .retentionTimeMs(DEFAULT_RETENTION);
  }

  /** Finds out what the coordinator says is wrong, so that the next request can succeed. */
  private void onError(ErrorCode error, Set<String> topics) {
    if (Remedy.of(ApiKey.OFFSET_COMMIT, error) == Remedy.FIND_COORDINATOR) {
      coordinator.forget();
    } else if (error == ErrorCode.UNKNOWN_TOPIC_ID) { // It may have been deleted and created again.
      topics.forEach(cluster::refresh);
    }
  }

  /** Whether an error is the same for all partitions, because of the group or this member. */
  static boolean concernsMember(ErrorCode error) {
    return switch (error) {
      case UNKNOWN_MEMBER_ID,
          GROUP_ID_NOT_FOUND,
          ILLEGAL_GENERATION,
          STALE_MEMBER_EPOCH,
          REBALANCE_IN_PROGRESS,
          FENCED_INSTANCE_ID,
          GROUP_AUTHORIZATION_FAILED ->
          true;
      default -> false;
    };
  }
}
