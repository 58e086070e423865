package io.gofka.broker.api.share;

import io.gofka.common.ErrorCode;

/** The messages for errors in the responses about offsets of share groups. */
final class OffsetErrors {
  private OffsetErrors() {}

  /** Null without an error, as in the responses. */
  static String message(ErrorCode error) {
    return switch (error) {
      case NONE -> null;
      case TOPIC_AUTHORIZATION_FAILED -> "not authorized for this topic";
      case UNKNOWN_TOPIC_OR_PARTITION -> "this topic or partition doesn't exist";
      case INVALID_REQUEST -> "a start offset is 0 or more, or -1 for share.auto.offset.reset";
      case COORDINATOR_NOT_AVAILABLE -> "the share coordinator has not answered in time; try again";
      case FENCED_STATE_EPOCH ->
          "the state was initialized with a higher epoch outside of this group; remove it with DeleteShareGroupState";
      default -> error.name();
    };
  }
}
