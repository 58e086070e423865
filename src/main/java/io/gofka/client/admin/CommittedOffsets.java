package io.gofka.client.admin;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.TopicLayout;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.OffsetCommitRequest;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.gofka.protocol.message.OffsetFetchRequest;
import io.gofka.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.gofka.protocol.message.OffsetFetchResponse;
import io.gofka.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Reads the committed offsets of groups, and commits in their place while they have no members. */
final class CommittedOffsets {
  /** Since this version, one request may ask for several groups. */
  private static final int WITH_GROUPS = 8;

  /** Since this version, a request can wait for transactions that commit offsets. */
  private static final int WITH_STABLE = 7;

  /** Since this version, requests name topics by their ids only. */
  private static final int WITH_TOPIC_IDS = 10;

  private final AdminCalls calls;
  private final GroupCalls groups;

  CommittedOffsets(AdminCalls calls, GroupCalls groups) {
    this.calls = calls;
    this.groups = groups;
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
        .ask(group, fetch(List.of(group), stable), response -> stable(group, response))
        .compose(found -> topicNames(List.of(found)).map(names -> named(found, names).offsets()));
  }

  private static List<Found> stable(String group, OffsetFetchResponse response) {
    List<Found> found = found(group, response);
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
        .send(brokerId, fetch(batch, stable))
        .compose(
            response -> {
              Map<String, List<Found>> found = new HashMap<>();
              if (response.groups().isEmpty()) {
                found.put(batch.get(0), found(batch.get(0), response));
              }
              response.groups().forEach(answer -> found.put(answer.groupId(), found(answer)));
              return topicNames(found.values())
                  .map(
                      names -> {
                        Map<String, GroupProgress> all = new HashMap<>();
                        found.forEach((group, its) -> all.put(group, named(its, names)));
                        return all;
                      });
            });
  }

  private static Call<OffsetFetchResponse> fetch(List<String> batch, boolean stable) {
    return new Call<>(
        ApiKey.OFFSET_FETCH,
        version -> question(batch, stable, version),
        OffsetFetchResponse.class);
  }

  private static OffsetFetchRequest question(List<String> batch, boolean stable, int version) {
    OffsetFetchRequest request =
        new OffsetFetchRequest().requireStable(stable && version >= WITH_STABLE);
    return version < WITH_GROUPS
        ? request.groupId(batch.get(0)).topics(null)
        : request.groups(
            batch.stream()
                .map(group -> new OffsetFetchRequestGroup().groupId(group).topics(null))
                .toList());
  }

  private static List<Found> found(String group, OffsetFetchResponse response) {
    List<Found> found = new ArrayList<>();
    check(group, response.errorCode());
    for (var topic : response.topics()) {
      for (var each : topic.partitions()) {
        long offset = offset(group, each.errorCode(), each.committedOffset());
        found.add(new Found(topic.name(), null, each.partitionIndex(), offset, each.metadata()));
      }
    }
    response.groups().forEach(answer -> found.addAll(found(answer)));
    return found;
  }

  private static List<Found> found(OffsetFetchResponseGroup answer) {
    if (answer.errorCode() != ErrorCode.GROUP_ID_NOT_FOUND.code()) {
      check(answer.groupId(), answer.errorCode());
    }
    List<Found> found = new ArrayList<>();
    for (var topic : answer.topics()) {
      for (var each : topic.partitions()) {
        long offset = offset(answer.groupId(), each.errorCode(), each.committedOffset());
        found.add(
            new Found(
                topic.name(), topic.topicId(), each.partitionIndex(), offset, each.metadata()));
      }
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
        if (each.metadata != null && !each.metadata.isEmpty()) {
          metadata.put(partition, each.metadata);
        }
      }
    }
    return new GroupProgress(false, offsets, Map.of(), metadata);
  }

  /** Commits offsets of one topic. The coordinator refuses that while the group has members. */
  Future<Void> commit(String group, TopicLayout topic, Map<Integer, Long> offsets) {
    OffsetCommitRequest request =
        new OffsetCommitRequest()
            .groupId(group)
            .topics(
                List.of(
                    new OffsetCommitRequestTopic()
                        .name(topic.name())
                        .topicId(topic.id())
                        .partitions(
                            offsets.entrySet().stream()
                                .map(
                                    each ->
                                        new OffsetCommitRequestPartition()
                                            .partitionIndex(each.getKey())
                                            .committedOffset(each.getValue())
                                            .committedMetadata(""))
                                .toList())));
    return commit(request);
  }

  /** The request names its topics by name and by id. */
  Future<Void> commit(OffsetCommitRequest request) {
    String group = request.groupId();
    List<UUID> ids = request.topics().stream().map(OffsetCommitRequestTopic::topicId).toList();
    return groups.ask(
        group,
        Call.of(request).namingTopics(WITH_TOPIC_IDS, ids),
        response -> {
          if (response.topics().size() != ids.size()) {
            throw new ClientException(Kind.UNREADABLE, "the node answers for other topics");
          }
          for (int i = 0; i < ids.size(); i++) {
            String what =
                "group " + group + " can't get offsets in " + request.topics().get(i).name();
            for (var answer : response.topics().get(i).partitions()) {
              ErrorCode error = ErrorCode.of(answer.errorCode());
              if (error == ErrorCode.UNKNOWN_MEMBER_ID || error == ErrorCode.STALE_MEMBER_EPOCH) {
                throw hasMembers(group);
              }
              AdminCalls.check(answer.errorCode(), what, null);
            }
          }
          return null;
        });
  }

  static GofkaException hasMembers(String group) {
    return new GofkaException.Refused(
        "group " + group + " has running members; stop its consumers first",
        ErrorCode.NON_EMPTY_GROUP.toString());
  }
}
