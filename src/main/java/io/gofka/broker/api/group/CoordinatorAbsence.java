package io.gofka.broker.api.group;

import io.gofka.common.ErrorCode;

/**
 * Error codes for members of a group whose coordinator is not available, is being loaded, or has
 * moved. For each API of groups there are a few errors after which all clients retry by themselves.
 * After any other error the application gets an exception, although nothing is wrong with the
 * group.
 */
final class CoordinatorAbsence {
  private CoordinatorAbsence() {}

  /**
   * While the coordinator is being loaded, a heartbeat succeeds: no member can lose its session
   * then, because all sessions begin anew after loading. Older clients don't expect the error here.
   * Kafka does the same.
   */
  static ErrorCode inHeartbeat(ErrorCode error) {
    return error == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS ? ErrorCode.NONE : error;
  }

  /**
   * The rebalance in which the member takes part was lost with the former coordinator. This error
   * makes the member join again at this coordinator; a client would pass on the original error to
   * the application.
   */
  static ErrorCode inSync(ErrorCode error) {
    return error == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS
        ? ErrorCode.REBALANCE_IN_PROGRESS
        : error;
  }

  /** Only after this error do consumers look for the coordinator again. */
  static ErrorCode inOffsetFetch(ErrorCode error) {
    return error == ErrorCode.COORDINATOR_NOT_AVAILABLE ? ErrorCode.NOT_COORDINATOR : error;
  }
}
