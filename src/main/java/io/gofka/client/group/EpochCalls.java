package io.gofka.client.group;

import io.gofka.client.connection.Call;
import io.gofka.client.group.EpochMemberCore.Answer;
import io.gofka.client.group.MemberEffect.EpochHeartbeat;
import io.gofka.client.group.MemberEffect.ReleaseInstanceId;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.ConsumerGroupDescribeRequest;
import io.gofka.protocol.message.ConsumerGroupDescribeResponse;
import io.gofka.protocol.message.ConsumerGroupHeartbeatRequest;
import io.gofka.protocol.message.ConsumerGroupHeartbeatRequest.TopicPartitions;
import io.gofka.protocol.message.ConsumerGroupHeartbeatResponse;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;

/**
 * Sends the requests that an {@link EpochMemberCore} wants, and tells it the answers. The core
 * knows topics by name and the coordinator by id; this class translates.
 */
final class EpochCalls {
  private static final Logger LOG = Loggers.of(EpochCalls.class);

  private static final int LEAVE_EPOCH = -1;

  /** A static member leaves with this epoch; its partitions wait until its session ends. */
  private static final int STATIC_LEAVE_EPOCH = -2;

  private final CoordinatorLink coordinator;
  private final Membership membership;
  private final GroupSettings settings;
  private final SubscribedTopics topics;

  /**
   * The ids under which the member got its partitions. They stay valid until it has given them up,
   * also when a topic is deleted and created again.
   */
  private final Map<String, UUID> assignedIds = new HashMap<>();

  private Future<?> lookingForTopics = Future.succeededFuture();
  private Optional<GroupType> actualType = Optional.empty();

  EpochCalls(
      CoordinatorLink coordinator,
      Membership membership,
      GroupSettings settings,
      SubscribedTopics topics) {
    this.coordinator = coordinator;
    this.membership = membership;
    this.settings = settings;
    this.topics = topics;
  }

  /** Returns what the core decides about the answer; fails when there is none. */
  Future<List<MemberEffect>> heartbeat(
      EpochMemberCore core, EpochHeartbeat heartbeat, Set<String> subscribed) {
    var request = request(heartbeat.identity().memberId(), heartbeat.identity().generationId());
    heartbeat
        .owned()
        .ifPresent(
            owned ->
                request
                    .rackId(membership.rack().isEmpty() ? null : membership.rack())
                    .rebalanceTimeoutMs(settings.rebalanceTimeoutMs())
                    .subscribedTopicNames(List.copyOf(subscribed))
                    .topicPartitions(withIds(owned)));
    return coordinator
        .sendWithin(settings.heartbeatTimeoutMs(), call(request))
        .compose(this::learnActualType)
        .map(
            response -> {
              ErrorCode error = ErrorCode.of(response.errorCode());
              if (error == ErrorCode.NONE) {
                return core.onHeartbeat(heartbeat.turn(), answer(response), nowMs());
              }
              LOG.debug("Group {}: {}: {}", membership.group(), error, response.errorMessage());
              return core.onRefused(heartbeat.turn(), error, nowMs());
            });
  }

  private Future<ConsumerGroupHeartbeatResponse> learnActualType(
      ConsumerGroupHeartbeatResponse response) {
    actualType = Optional.empty();
    if (response.errorCode() != ErrorCode.GROUP_ID_NOT_FOUND.code()) {
      return Future.succeededFuture(response);
    }
    return WrongGroupType.actualType(coordinator, membership.group(), settings.heartbeatTimeoutMs())
        .map(
            type -> {
              actualType = type;
              return response;
            });
  }

  /** The group's type, if the last heartbeat was refused because no consumer can join that type. */
  Optional<GroupType> typeWithoutConsumers() {
    return actualType.filter(type -> type == GroupType.SHARE || type == GroupType.STREAMS);
  }

  private ConsumerGroupHeartbeatRequest request(String memberId, int epoch) {
    return new ConsumerGroupHeartbeatRequest()
        .groupId(membership.group())
        .memberId(memberId)
        .memberEpoch(epoch)
        .instanceId(membership.instanceId().orElse(null));
  }

  private static Call<ConsumerGroupHeartbeatResponse> call(ConsumerGroupHeartbeatRequest request) {
    return Call.of(request);
  }

  private List<TopicPartitions> withIds(Set<TopicPartition> owned) {
    Map<String, TopicPartitions> byName = new TreeMap<>();
    for (TopicPartition each : owned) {
      byName
          .computeIfAbsent(
              each.topic(), name -> new TopicPartitions().topicId(assignedIds.get(name)))
          .partitions()
          .add(each.partition());
    }
    assignedIds.keySet().retainAll(byName.keySet());
    return List.copyOf(byName.values());
  }

  Optional<UUID> assignedId(String topic) {
    return Optional.ofNullable(assignedIds.get(topic));
  }

  private Answer answer(ConsumerGroupHeartbeatResponse response) {
    int epoch = response.memberEpoch();
    if (response.assignment() == null) {
      return new Answer(epoch, response.heartbeatIntervalMs(), Optional.empty(), false);
    }
    Map<UUID, String> names = new HashMap<>(topics.namesById());
    assignedIds.forEach((name, id) -> names.put(id, name));
    Set<TopicPartition> partitions = new HashSet<>();
    boolean hasUnknownTopics = false;
    for (var topic : response.assignment().topicPartitions()) {
      String name = names.get(topic.topicId());
      if (name == null) {
        hasUnknownTopics = true;
      } else {
        assignedIds.put(name, topic.topicId());
        topic.partitions().forEach(index -> partitions.add(new TopicPartition(name, index)));
      }
    }
    if (hasUnknownTopics && lookingForTopics.isComplete()) {
      lookingForTopics = topics.find(); // If it fails, the next answer begins it again.
    }
    return new Answer(
        epoch, response.heartbeatIntervalMs(), Optional.of(partitions), hasUnknownTopics);
  }

  /** Returns the error of the answer. */
  Future<ErrorCode> leave(String memberId) {
    int epoch = membership.instanceId().isPresent() ? STATIC_LEAVE_EPOCH : LEAVE_EPOCH;
    return coordinator
        .send(call(request(memberId, epoch)))
        .map(response -> ErrorCode.of(response.errorCode()));
  }

  /**
   * The coordinator keeps the instance id of a crashed process until its session ends. So that a
   * restarted process gets its partitions at once, as in the classic protocol, it leaves the group
   * in the name of its predecessor. A predecessor that still runs is fenced by that.
   */
  Future<List<MemberEffect>> release(EpochMemberCore core, ReleaseInstanceId release) {
    return holderOfInstanceId()
        .compose(
            holder -> {
              if (holder.isEmpty()) {
                return Future.succeededFuture(core.onReleased(release.turn(), nowMs()));
              }
              if (!release.mayReplace() && !holder.get().equals(release.memberId())) {
                return Future.succeededFuture(
                    core.onRefused(release.turn(), ErrorCode.FENCED_INSTANCE_ID, nowMs()));
              }
              return leave(holder.get()).map(any -> core.onReleased(release.turn(), nowMs()));
            });
  }

  /** Empty also when the group can't be described: then the member waits for the session to end. */
  private Future<Optional<String>> holderOfInstanceId() {
    return coordinator
        .send(Call.of(new ConsumerGroupDescribeRequest().groupIds(List.of(membership.group()))))
        .map(
            response ->
                response.groups().stream()
                    .flatMap(group -> group.members().stream())
                    .filter(
                        member -> membership.instanceId().orElse("").equals(member.instanceId()))
                    .map(ConsumerGroupDescribeResponse.Member::memberId)
                    .findFirst());
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
