package io.gofka.cluster.rpc;

import io.gofka.cluster.rpc.metadata.Leaders;
import io.gofka.cluster.rpc.metadata.Leaders.Known;
import io.gofka.cluster.rpc.proto.Refusal;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;

/**
 * Creates and reads {@link Refusal} messages: the error, and the active controller if it is another
 * node.
 */
public final class Refusals {
  private Refusals() {}

  static Refusal of(ErrorCode code, String message) {
    return Refusal.newBuilder().setErrorCode(code.code()).setMessage(message).build();
  }

  public static Refusal of(Throwable failed) {
    ErrorCode code =
        failed instanceof ApiException refused
            ? refused.errorCode()
            : ErrorCode.UNKNOWN_SERVER_ERROR;
    return of(code, String.valueOf(failed.getMessage()));
  }

  /**
   * A refusal of a request that only the active controller can serve. It names the active
   * controller if that is another node.
   */
  public static Refusal of(Leaders leaders, String selfNodeId, Throwable failed) {
    Refusal refusal = of(failed);
    if (refusal.getErrorCode() == ErrorCode.COORDINATOR_NOT_AVAILABLE.code()) {
      // No handler yet: this node is still starting.
      refusal = of(ErrorCode.NOT_CONTROLLER, refusal.getMessage());
    }
    Known leader = leaders.current();
    return refusal.getErrorCode() == ErrorCode.NOT_CONTROLLER.code()
            && leader.isSomebody()
            && !leader.nodeId().equals(selfNodeId)
        ? refusal.toBuilder().setLeader(Forms.leader(leader)).build()
        : refusal;
  }

  public static ApiException read(Refusal refusal) {
    return new ApiException(ErrorCode.of((short) refusal.getErrorCode()), refusal.getMessage());
  }

  /** The error of a failed call. Without one of its own, the other node counts as unavailable. */
  public static ApiException asApiException(Throwable cause) {
    if (cause instanceof ApiException refused) {
      return refused;
    }
    return new ApiException(
        NodeConnection.isLate(cause) ? ErrorCode.REQUEST_TIMED_OUT : ErrorCode.BROKER_NOT_AVAILABLE,
        String.valueOf(cause.getMessage()));
  }

  /** Learns the active controller from a refusal, unless it names the refusing node itself. */
  public static void learn(Leaders leaders, String refuserNodeId, Refusal refusal) {
    if (refusal.hasLeader()) {
      try {
        Known leader = Forms.leader(refusal.getLeader());
        if (!leader.nodeId().equals(refuserNodeId)) {
          leaders.learn(leader);
        }
      } catch (IllegalArgumentException unreadable) {
        // As if it named no controller.
      }
    }
  }
}
