package io.gofka.client.group;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Remedy;
import io.gofka.client.group.assign.Assignor;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.DescribeGroupsRequest;
import io.gofka.protocol.message.DescribeGroupsResponse;
import io.gofka.protocol.message.DescribeGroupsResponse.DescribedGroup;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * Asks, before a member joins, whether its group is a classic one, and which assignor that uses. A
 * heartbeat of the consumer protocol would convert the group, and votes for another assignor would
 * change it, for all members. Confined to the client's event loop.
 *
 * <p>The questions fail when the coordinator has to be asked again.
 */
final class ClassicGroup {
  /** A rebalance usually ends within one heartbeat interval, which is 3 s by default. */
  private static final long MAX_REBALANCE_MS = 5_000;

  private static final long RETRY_MS = 100;

  private final Cluster cluster;
  private final CoordinatorLink coordinator;
  private final Membership membership;
  private Future<Optional<Assignor>> assignor = Future.failedFuture("not asked yet");

  ClassicGroup(Cluster cluster, CoordinatorLink coordinator, Membership membership) {
    this.cluster = cluster;
    this.coordinator = coordinator;
    this.membership = membership;
  }

  /** Also when all its members are stopped; not for a group that has only ever had offsets. */
  Future<Boolean> exists(int timeoutMs) {
    return coordinator.sendWithin(timeoutMs, describe()).map(answer -> find(answer).isPresent());
  }

  /** The one that the group had when this member first came, as far as known. */
  Future<Optional<Assignor>> assignor(int timeoutMs) {
    if (assignor.failed()) {
      assignor = findAssignor(timeoutMs, Clock.SYSTEM.nowMs() + MAX_REBALANCE_MS);
    }
    return assignor;
  }

  private Future<Optional<Assignor>> findAssignor(int timeoutMs, long untilMs) {
    if (coordinator.isClosed()) {
      return Future.succeededFuture(Optional.empty());
    }
    return coordinator
        .sendWithin(timeoutMs, describe())
        .map(ClassicGroup::find)
        .compose(
            group ->
                group.filter(this::isWorthWaitingFor).isPresent() && Clock.SYSTEM.nowMs() < untilMs
                    ? cluster.pause(RETRY_MS).compose(over -> findAssignor(timeoutMs, untilMs))
                    : Future.succeededFuture(
                        group
                            .filter(found -> !found.members().isEmpty())
                            .flatMap(found -> Assignor.of(found.protocolData()))));
  }

  /**
   * A coordinator names no assignor during a rebalance. Members with this one's client id vote as
   * it does anyway, and a rebalance that waits for this one's instance id doesn't end without it.
   */
  private boolean isWorthWaitingFor(DescribedGroup group) {
    return group.protocolData().isEmpty()
        && group.members().stream()
            .anyMatch(member -> !member.clientId().equals(cluster.settings().clientId()))
        && group.members().stream()
            .noneMatch(
                member ->
                    membership
                        .instanceId()
                        .filter(id -> id.equals(member.groupInstanceId()))
                        .isPresent());
  }

  private Call<DescribeGroupsResponse> describe() {
    return Call.of(new DescribeGroupsRequest().groups(List.of(membership.group())));
  }

  /** Groups of other types are described as missing. A refusal is left to the join to explain. */
  private static Optional<DescribedGroup> find(DescribeGroupsResponse response) {
    for (DescribedGroup group : response.groups()) {
      ErrorCode error = ErrorCode.of(group.errorCode());
      if (error == ErrorCode.NONE) {
        return Optional.of(group).filter(found -> !found.protocolType().isEmpty());
      }
      if (Remedy.isTemporary(error)) {
        throw new ApiException(error, "the group can't be described now");
      }
    }
    return Optional.empty();
  }
}
