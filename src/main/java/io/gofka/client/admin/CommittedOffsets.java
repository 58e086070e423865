package io.gofka.client.admin;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.group.OffsetMessages;
import io.gofka.client.group.OffsetMessages.FetchedGroup;
import io.gofka.client.group.OffsetMessages.FetchedOffset;
import io.gofka.client.group.StartingPoint;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.OffsetCommitRequest;
import io.gofka.protocol.message.OffsetFetchResponse;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Reads the committed offsets of groups, and commits in their place while they have no members. */
public final class CommittedOffsets {
  private static final int NO_LEADER_EPOCH = -1;
  private static final int LAST_FETCH_WITH_TOPIC_NAMES = 9;

  private final AdminCalls calls;
  private final GroupCalls groups;
  private final int highestBatchVersion;

  CommittedOffsets(AdminCalls calls, GroupCalls groups) {
    this(calls, groups, Integer.MAX_VALUE);
  }

  private CommittedOffsets(AdminCalls calls, GroupCalls groups, int highestBatchVersion) {
    this.calls = calls;
    this.groups = groups;
    this.highestBatchVersion = highestBatchVersion;
  }

  /** For frequent batches: an answer with topic ids would need the metadata of all topics. */
  CommittedOffsets withoutTopicIds() {
    return new CommittedOffsets(calls, groups, LAST_FETCH_WITH_TOPIC_NAMES);
  }

  /** An offset in a response, which names the topic by its name or its id. */
  private record Found(String topic, UUID id, int partition, long offset, String metadata) {}

  /**
   * All offsets of a group, those of deleted topics included as long as the broker has them. None
   * when there is no such group.
   *
   * @param stable whether to wait for transactions that are about to commit offsets
   */
  Future<Map<TopicPartition, Long>> of(String group, boolean stable) {
    return groups
        .ask(
            group,
            OffsetMessages.fetchAll(List.of(group), stable),
            response -> stable(group, response))
        .compose(found -> topicNames(List.of(found)).map(names -> named(found, names).offsets()));
  }

  private static List<Found> stable(String group, OffsetFetchResponse response) {
    List<Found> found = found(OffsetMessages.fetched(response, group).get(0));
    if (found.stream().anyMatch(each -> each.offset == GroupWithOffsets.PENDING)) {
      check(group, ErrorCode.UNSTABLE_OFFSET_COMMIT.code());
    }
    return found;
  }

  /**
   * Asks the coordinator of these groups once. An old one answers only for the first.
   *
   * @param stable whether offsets can be {@link GroupWithOffsets#PENDING}
   */
  Future<Map<String, GroupProgress>> of(int brokerId, List<String> batch, boolean stable) {
    return calls
        .send(brokerId, OffsetMessages.fetchAll(batch, stable).upTo(highestBatchVersion))
        .compose(
            response -> {
              Map<String, List<Found>> found = new HashMap<>();
              OffsetMessages.fetched(response, batch.get(0))
                  .forEach(answer -> found.put(answer.group(), found(answer)));
              return topicNames(found.values())
                  .map(
                      names -> {
                        Map<String, GroupProgress> all = new HashMap<>();
                        found.forEach((group, its) -> all.put(group, named(its, names)));
                        return all;
                      });
            });
  }

  private static List<Found> found(FetchedGroup answer) {
    if (answer.errorCode() != ErrorCode.GROUP_ID_NOT_FOUND.code()) {
      check(answer.group(), answer.errorCode());
    }
    List<Found> found = new ArrayList<>();
    for (FetchedOffset each : answer.offsets()) {
      long offset = offset(answer.group(), each.errorCode(), each.offset());
      found.add(new Found(each.topic(), each.topicId(), each.partition(), offset, each.metadata()));
    }
    return found;
  }

  private static long offset(String group, short errorCode, long committed) {
    if (errorCode == ErrorCode.UNSTABLE_OFFSET_COMMIT.code()) {
      return GroupWithOffsets.PENDING;
    }
    check(group, errorCode);
    return committed;
  }

  private static void check(String group, short errorCode) {
    AdminCalls.check(errorCode, "the offsets of group " + group + " can't be read", null);
  }

  /** By id; asks only when a name is missing. */
  private Future<Map<UUID, String>> topicNames(Collection<List<Found>> found) {
    if (found.stream().flatMap(List::stream).noneMatch(each -> each.topic.isEmpty())) {
      return Future.succeededFuture(Map.of());
    }
    return calls
        .cluster()
        .allTopics()
        .map(
            topics -> {
              Map<UUID, String> names = new HashMap<>();
              topics.values().forEach(topic -> names.put(topic.id(), topic.name()));
              return names;
            });
  }

  private static GroupProgress named(List<Found> found, Map<UUID, String> names) {
    Map<TopicPartition, Long> offsets = new TreeMap<>();
    Map<TopicPartition, String> metadata = new HashMap<>();
    for (Found each : found) {
      String name = each.topic.isEmpty() ? names.get(each.id) : each.topic;
      boolean exists = each.offset >= 0 || each.offset == GroupWithOffsets.PENDING;
      if (name != null && exists) { // A deleted topic has no name.
        TopicPartition partition = new TopicPartition(name, each.partition);
        offsets.put(partition, each.offset);
        if (!each.metadata.isEmpty()) {
          metadata.put(partition, each.metadata);
        }
      }
    }
    return new GroupProgress(false, offsets, Map.of(), metadata);
  }

  /** Commits offsets of one topic. The coordinator refuses that while the group has members. */
  Future<Void> commit(String group, TopicLayout topic, Map<Integer, Long> offsets) {
    Map<TopicPartition, StartingPoint> points = new LinkedHashMap<>();
    offsets.forEach(
        (partition, offset) ->
            points.put(
                new TopicPartition(topic.name(), partition),
                new StartingPoint(offset, NO_LEADER_EPOCH, topic.id())));
    var topics = OffsetMessages.commitTopics(points, "", Map.of(topic.name(), topic.id()));
    return commit(new OffsetCommitRequest().groupId(group).topics(topics));
  }

  /** The request names its topics by name and by id. */
  public Future<Void> commit(OffsetCommitRequest request) {
    String group = request.groupId();
    Map<String, UUID> ids = new HashMap<>();
    request.topics().forEach(topic -> ids.put(topic.name(), topic.topicId()));
    return groups.ask(
        group,
        OffsetMessages.commit(version -> request, ids),
        response -> {
          if (response.topics().size() != request.topics().size()) {
            throw new ClientException(Kind.UNREADABLE, "the node answers for other topics");
          }
          OffsetMessages.commitErrors(response, ids)
              .forEach((partition, error) -> checkCommit(group, partition.topic(), error));
          return null;
        });
  }

  private static void checkCommit(String group, String topic, ErrorCode error) {
    if (error == ErrorCode.UNKNOWN_MEMBER_ID || error == ErrorCode.STALE_MEMBER_EPOCH) {
      throw hasMembers(group);
    }
    AdminCalls.check(error.code(), "group " + group + " can't get offsets in " + topic, null);
  }

  static GofkaException hasMembers(String group) {
    return new GofkaException.Refused(
        "group " + group + " has running members; stop its consumers first",
        ErrorCode.NON_EMPTY_GROUP.toString());
  }
}
