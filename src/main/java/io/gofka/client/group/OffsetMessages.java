package io.gofka.client.group;

import io.gofka.client.connection.Call;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.OffsetCommitRequest;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.gofka.protocol.message.OffsetCommitResponse;
import io.gofka.protocol.message.OffsetFetchRequest;
import io.gofka.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.gofka.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopic;
import io.gofka.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.gofka.protocol.message.OffsetFetchResponse;
import io.gofka.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntFunction;

/**
 * Writes and reads OffsetFetch and OffsetCommit in all versions, for members and administrators.
 */
public final class OffsetMessages {
  /** Since this version, one request may ask for several groups. */
  private static final int WITH_GROUPS = 8;

  /** Since this version, a request can wait for transactions that commit offsets. */
  private static final int WITH_STABLE = 7;

  /** Since this version, requests name topics by their ids only. */
  static final int WITH_TOPIC_IDS = 10;

  private OffsetMessages() {}

  /** The answer for a group. */
  public record FetchedGroup(String group, short errorCode, List<FetchedOffset> offsets) {}

  /**
   * The answer for a partition.
   *
   * @param topic empty if the response has only the id
   * @param offset negative if the group has none
   */
  public record FetchedOffset(
      String topic,
      UUID topicId,
      int partition,
      short errorCode,
      long offset,
      int leaderEpoch,
      String metadata) {
    public FetchedOffset {
      metadata = Objects.requireNonNullElse(metadata, "");
    }
  }

  /**
   * Asks for all offsets of these groups. An old coordinator answers only for the first group.
   *
   * @param stable whether to refuse offsets that a transaction is about to replace
   */
  public static Call<OffsetFetchResponse> fetchAll(List<String> groups, boolean stable) {
    var all =
        groups.stream()
            .map(group -> new OffsetFetchRequestGroup().groupId(group).topics(null))
            .toList();
    return new Call<>(
        ApiKey.OFFSET_FETCH,
        version ->
            version < WITH_GROUPS
                ? emptyFetch(version, stable).groupId(groups.get(0)).topics(null)
                : emptyFetch(version, stable).groups(all),
        OffsetFetchResponse.class);
  }

  /** Asks for these partitions of each topic. */
  static OffsetFetchRequest fetchRequest(
      int version,
      String groupId,
      Map<String, List<Integer>> topics,
      Map<String, UUID> ids,
      boolean stable) {
    OffsetFetchRequest request = emptyFetch(version, stable);
    if (version < WITH_GROUPS) {
      request.groupId(groupId).topics(new ArrayList<>());
      topics.forEach(
          (name, indexes) ->
              request
                  .topics()
                  .add(new OffsetFetchRequestTopic().name(name).partitionIndexes(indexes)));
      return request;
    }
    OffsetFetchRequestGroup group =
        new OffsetFetchRequestGroup().groupId(groupId).topics(new ArrayList<>());
    topics.forEach(
        (name, indexes) ->
            group
                .topics()
                .add(
                    new OffsetFetchRequestTopics()
                        .name(name)
                        .topicId(ids.get(name))
                        .partitionIndexes(indexes)));
    return request.groups(List.of(group));
  }

  private static OffsetFetchRequest emptyFetch(int version, boolean stable) {
    return new OffsetFetchRequest().requireStable(stable && version >= WITH_STABLE);
  }

  /**
   * The groups in a response; at least one.
   *
   * @param firstGroup of the request, because old responses name no group
   */
  public static List<FetchedGroup> fetched(OffsetFetchResponse response, String firstGroup) {
    if (!response.groups().isEmpty()) {
      return response.groups().stream().map(OffsetMessages::fetched).toList();
    }
    List<FetchedOffset> offsets = new ArrayList<>();
    for (var topic : response.topics()) {
      for (var each : topic.partitions()) {
        offsets.add(
            new FetchedOffset(
                topic.name(),
                Uuids.ZERO,
                each.partitionIndex(),
                each.errorCode(),
                each.committedOffset(),
                each.committedLeaderEpoch(),
                each.metadata()));
      }
    }
    return List.of(new FetchedGroup(firstGroup, response.errorCode(), offsets));
  }

  private static FetchedGroup fetched(OffsetFetchResponseGroup group) {
    List<FetchedOffset> offsets = new ArrayList<>();
    for (var topic : group.topics()) {
      for (var each : topic.partitions()) {
        offsets.add(
            new FetchedOffset(
                topic.name(),
                topic.topicId(),
                each.partitionIndex(),
                each.errorCode(),
                each.committedOffset(),
                each.committedLeaderEpoch(),
                each.metadata()));
      }
    }
    return new FetchedGroup(group.groupId(), group.errorCode(), offsets);
  }

  /** A commit, in a version with topic names if a topic has no id. */
  public static Call<OffsetCommitResponse> commit(
      IntFunction<OffsetCommitRequest> request, Map<String, UUID> ids) {
    return new Call<>(ApiKey.OFFSET_COMMIT, request, OffsetCommitResponse.class)
        .namingTopics(WITH_TOPIC_IDS, ids.values());
  }

  public static List<OffsetCommitRequestTopic> commitTopics(
      Map<TopicPartition, StartingPoint> offsets, String metadata, Map<String, UUID> ids) {
    Map<String, OffsetCommitRequestTopic> topics = new TreeMap<>();
    offsets.forEach(
        (partition, point) ->
            topics
                .computeIfAbsent(
                    partition.topic(),
                    name -> new OffsetCommitRequestTopic().name(name).topicId(ids.get(name)))
                .partitions()
                .add(
                    new OffsetCommitRequestPartition()
                        .partitionIndex(partition.partition())
                        .committedOffset(point.offset())
                        .committedLeaderEpoch(point.leaderEpoch())
                        .committedMetadata(metadata)));
    return List.copyOf(topics.values());
  }

  /** The result for each partition, in the order of the response. */
  public static Map<TopicPartition, ErrorCode> commitErrors(
      OffsetCommitResponse response, Map<String, UUID> ids) {
    Map<TopicPartition, ErrorCode> errors = new LinkedHashMap<>();
    for (var topic : response.topics()) {
      for (var each : topic.partitions()) {
        errors.put(
            new TopicPartition(
                topicName(topic.name(), topic.topicId(), ids), each.partitionIndex()),
            ErrorCode.of(each.errorCode()));
      }
    }
    return errors;
  }

  /** The name of a topic that a response gives by name or by id. */
  static String topicName(String name, UUID id, Map<String, UUID> ids) {
    if (!name.isEmpty()) {
      return name;
    }
    return ids.entrySet().stream()
        .filter(known -> known.getValue().equals(id))
        .findFirst()
        .map(Map.Entry::getKey)
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.UNKNOWN_TOPIC_ID, "the coordinator names an unknown topic: " + id));
  }
}
