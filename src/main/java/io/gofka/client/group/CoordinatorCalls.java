package io.gofka.client.group;

import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Failures;
import io.gofka.client.group.ConsumerProtocol.Assignment;
import io.gofka.client.group.MemberEffect.Heartbeat;
import io.gofka.client.group.MemberEffect.Join;
import io.gofka.client.group.MemberEffect.Sync;
import io.gofka.client.group.assign.Assignor;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.protocol.message.JoinGroupResponse;
import io.gofka.protocol.message.SyncGroupResponse;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Sends the requests that a {@link MemberCore} wants, and tells it the answers. Each method returns
 * what the core decides then; its future always succeeds.
 */
final class CoordinatorCalls {
  private static final Logger LOG = Loggers.of(CoordinatorCalls.class);

  private final CoordinatorLink coordinator;
  private final MemberRequests requests;
  private final MemberCore core;
  private final int heartbeatTimeoutMs;

  /** The topics to which the member has subscribed when it joined. */
  private Set<String> subscribed = Set.of();

  CoordinatorCalls(
      CoordinatorLink coordinator,
      MemberRequests requests,
      MemberCore core,
      GroupSettings settings) {
    this.coordinator = coordinator;
    this.requests = requests;
    this.core = core;
    this.heartbeatTimeoutMs = settings.heartbeatTimeoutMs();
  }

  /**
   * @param topics to subscribe to
   * @param preferred the assignor to vote for
   */
  Future<List<MemberEffect>> join(Join join, Set<String> topics, Optional<Assignor> preferred) {
    int turn = join.turn();
    subscribed = topics;
    return told(
        turn,
        coordinator
            .sendPatiently(requests.join(join, topics, preferred))
            .map(response -> joined(turn, response)));
  }

  private List<MemberEffect> joined(int turn, JoinGroupResponse response) {
    ErrorCode error = ErrorCode.of(response.errorCode());
    return switch (error) {
      case NONE -> core.onJoined(turn, requests.joined(response), nowMs());
      case MEMBER_ID_REQUIRED -> core.onMemberId(turn, response.memberId(), nowMs());
      default -> core.onRefused(turn, error, nowMs());
    };
  }

  Future<List<MemberEffect>> sync(Sync sync) {
    int turn = sync.turn();
    return told(
        turn,
        coordinator.sendPatiently(requests.sync(sync)).map(response -> synced(turn, response)));
  }

  private List<MemberEffect> synced(int turn, SyncGroupResponse response) {
    ErrorCode error = ErrorCode.of(response.errorCode());
    if (error != ErrorCode.NONE) {
      return core.onRefused(turn, error, nowMs());
    }
    coordinator.endPatience();
    Assignment assignment = requests.assignment(response);
    Assignment own = assignment.only(subscribed);
    List<MemberEffect> decided = core.onSynced(turn, own, nowMs());
    if (own.partitions().size() == assignment.partitions().size()) {
      return decided;
    }
    // A static member that comes back with another subscription gets its old assignment.
    List<MemberEffect> all = new ArrayList<>(decided);
    all.addAll(core.joinAgain("its subscription has changed since it was assigned", nowMs()));
    return all;
  }

  Future<List<MemberEffect>> heartbeat(Heartbeat heartbeat) {
    int turn = heartbeat.turn();
    return told(
        turn,
        coordinator
            .sendWithin(heartbeatTimeoutMs, requests.heartbeat(heartbeat))
            .map(response -> ErrorCode.of(response.errorCode()))
            .map(
                error ->
                    error == ErrorCode.NONE
                        ? core.onHeartbeat(turn, nowMs())
                        : core.onRefused(turn, error, nowMs())));
  }

  /** Tells the core also that there is no answer. */
  Future<List<MemberEffect>> told(int turn, Future<List<MemberEffect>> answer) {
    return told(core, turn, answer);
  }

  /** The same for the core of either protocol. */
  static Future<List<MemberEffect>> told(
      ProtocolCore core, int turn, Future<List<MemberEffect>> answer) {
    return answer.recover(cause -> Future.succeededFuture(failed(core, turn, cause)));
  }

  private static List<MemberEffect> failed(ProtocolCore core, int turn, Throwable cause) {
    if (cause instanceof ApiException refused) {
      return core.onRefused(turn, refused.errorCode(), nowMs());
    }
    if (cause instanceof ClientException && MemberRequests.isTemporary(cause)) {
      return core.onNoAnswer(turn, nowMs());
    }
    if (Failures.isDenied(cause)) {
      LOG.error("The group's coordinator can't be asked: {}", cause.getMessage());
      return core.onRefused(turn, ErrorCode.SASL_AUTHENTICATION_FAILED, nowMs());
    }
    if (!(cause instanceof ClientException failure
        && failure.kind() == ClientException.Kind.UNSUPPORTED)) {
      LOG.error("An answer of the coordinator can't be handled", cause);
    }
    return core.onRefused(turn, ErrorCode.UNSUPPORTED_VERSION, nowMs());
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
