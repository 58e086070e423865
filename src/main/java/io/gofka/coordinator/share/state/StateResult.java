package io.gofka.coordinator.share.state;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;

/**
 * The outcome of one {@link StateOperation}.
 *
 * @param message empty without an error
 * @param state what was read; {@link ShareState#NONE} for other operations and after an error
 */
public record StateResult(ErrorCode error, String message, ShareState state) {
  public static final StateResult DONE = of(ShareState.NONE);

  public static StateResult of(ShareState state) {
    return new StateResult(ErrorCode.NONE, "", state);
  }

  public static StateResult failed(ErrorCode error, String message) {
    return new StateResult(error, message, ShareState.NONE);
  }

  public static StateResult failed(Throwable cause) {
    return cause instanceof ApiException refused
        ? failed(refused.errorCode(), String.valueOf(refused.getMessage()))
        : failed(ErrorCode.UNKNOWN_SERVER_ERROR, cause.toString());
  }

  public boolean succeeded() {
    return error == ErrorCode.NONE;
  }
}
