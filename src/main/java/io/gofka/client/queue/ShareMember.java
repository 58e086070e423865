package io.gofka.client.queue;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Remedy;
import io.gofka.client.group.CoordinatorLink;
import io.gofka.client.group.GroupSettings;
import io.gofka.client.group.Membership;
import io.gofka.client.group.WrongGroupType;
import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.protocol.GofkaField.Flag;
import io.gofka.protocol.message.ShareGroupHeartbeatRequest;
import io.gofka.protocol.message.ShareGroupHeartbeatResponse;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Keeps a member in its share group with heartbeats, and tells its assignment. Locks belong to
 * share sessions, not to the membership: a member that has to join again keeps its records.
 * Confined to the client's event loop.
 */
final class ShareMember {
  private static final int JOIN_EPOCH = 0;
  private static final int LEAVE_EPOCH = -1;
  private static final int RETRY_MS = 50;
  private static final int MAX_RETRY_MS = 1_000;

  /** A change is often followed by another: the pause begins short, and doubles each time. */
  private static final int FIRST_PAUSE_MS = 100;

  private final Cluster cluster;
  private final String group;
  private final String rack;
  private final String memberId;
  private final GroupSettings settings;
  private final CoordinatorLink coordinator;
  private final Consumer<Set<PartitionId>> onAssignment;
  private final Consumer<Throwable> onFailure;
  private final Backoff retries;

  private Set<String> topics = Set.of();

  /** The subscription that the coordinator knows; empty when that is uncertain. */
  private Optional<Set<String>> told = Optional.empty();

  private int sinceCompleteHeartbeat;
  private int epoch = JOIN_EPOCH;
  private int pauseMs = FIRST_PAUSE_MS;
  private boolean hasBegun;
  private boolean hasEnded;

  /**
   * @param onFailure told what trying again doesn't cure
   */
  ShareMember(
      Cluster cluster,
      Membership membership,
      String memberId,
      GroupSettings settings,
      Consumer<Set<PartitionId>> onAssignment,
      Consumer<Throwable> onFailure) {
    this.cluster = cluster;
    this.retries = cluster.retryPauses(RETRY_MS, MAX_RETRY_MS);
    this.group = membership.group();
    this.rack = membership.rack();
    this.memberId = memberId;
    this.settings = settings;
    this.coordinator = new CoordinatorLink(cluster, group);
    this.onAssignment = onAssignment;
    this.onFailure = onFailure;
  }

  /** Joins with the first topic: the coordinator refuses a join without one. */
  void subscribe(Set<String> names) {
    if (!names.isEmpty()) {
      topics = names;
      if (!hasBegun) {
        hasBegun = true;
        heartbeat();
      }
    }
  }

  private void heartbeat() {
    if (hasEnded) {
      return;
    }
    ShareGroupHeartbeatRequest request = request(epoch);
    if (!told.equals(Optional.of(topics))
        || ++sinceCompleteHeartbeat == GroupSettings.HEARTBEATS_PER_COMPLETE_HEARTBEAT) {
      sinceCompleteHeartbeat = 0;
      request.subscribedTopicNames(List.copyOf(topics)).rackId(rack.isEmpty() ? null : rack);
      told = Optional.of(topics);
    }
    send(request).onSuccess(this::onAnswer).onFailure(this::onNoAnswer);
  }

  private ShareGroupHeartbeatRequest request(int memberEpoch) {
    return new ShareGroupHeartbeatRequest()
        .groupId(group)
        .memberId(memberId)
        .memberEpoch(memberEpoch)
        .unknownTaggedFields(Flag.STARTS_AT_EARLIEST.fields());
  }

  private Future<ShareGroupHeartbeatResponse> send(ShareGroupHeartbeatRequest request) {
    return coordinator
        .sendWithin(settings.heartbeatTimeoutMs(), Call.of(request))
        .map(
            response -> {
              ErrorCode error = ErrorCode.of(response.errorCode());
              if (error != ErrorCode.NONE) {
                throw new ApiException(
                    error, Objects.requireNonNullElse(response.errorMessage(), error.toString()));
              }
              return response;
            });
  }

  private void onAnswer(ShareGroupHeartbeatResponse response) {
    if (hasEnded) {
      return;
    }
    retries.reset();
    int intervalMs =
        Math.max(
            RETRY_MS, Math.min(response.heartbeatIntervalMs(), settings.heartbeatIntervalMs()));
    pauseMs = Math.min(intervalMs, response.memberEpoch() == epoch ? 2 * pauseMs : FIRST_PAUSE_MS);
    epoch = response.memberEpoch();
    cluster.pause(pauseMs).onSuccess(over -> heartbeat());
    if (response.assignment() != null) {
      Set<PartitionId> assigned = new TreeSet<>();
      for (var topic : response.assignment().topicPartitions()) {
        topic.partitions().forEach(index -> assigned.add(new PartitionId(topic.topicId(), index)));
      }
      onAssignment.accept(assigned);
    }
  }

  private void onNoAnswer(Throwable cause) {
    if (hasEnded) {
      return;
    }
    told = Optional.empty();
    boolean isTemporary = cause instanceof ClientException failure && failure.kind().isTemporary();
    if (cause instanceof ApiException refused) {
      Remedy remedy = Remedy.of(refused.errorCode());
      boolean isDeleted =
          refused.errorCode() == ErrorCode.GROUP_ID_NOT_FOUND && epoch != JOIN_EPOCH;
      if (remedy == Remedy.START_OVER || isDeleted) {
        epoch = JOIN_EPOCH;
      } else if (remedy == Remedy.FIND_COORDINATOR) {
        coordinator.forget();
      }
      isTemporary = remedy != Remedy.GIVE_UP || isDeleted;
    }
    if (isTemporary) {
      cluster.pause(retries.nextMs()).onSuccess(over -> heartbeat());
    } else if (cause instanceof ApiException refused
        && refused.errorCode() == ErrorCode.GROUP_ID_NOT_FOUND) {
      WrongGroupType.actualType(coordinator, group, settings.heartbeatTimeoutMs())
          .onSuccess(this::onWrongType);
    } else {
      onFailure.accept(cause);
    }
  }

  private void onWrongType(Optional<GroupType> actual) {
    if (!hasEnded) {
      onFailure.accept(QueueRefusals.noShareGroup(actual));
    }
  }

  /** One attempt: a member that the coordinator still lists keeps no records from others. */
  Future<Void> leave() {
    hasEnded = true;
    return (hasBegun ? send(request(LEAVE_EPOCH)).<Void>mapEmpty() : Future.<Void>succeededFuture())
        .otherwiseEmpty()
        .eventually(coordinator::close);
  }
}
