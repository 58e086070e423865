package io.gofka.client.queue;

import io.gofka.client.connection.ClientException;
import io.gofka.client.group.WrongGroupType;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import java.util.Optional;

/** Which failures end the consumer of a queue, and what its user can do about them. */
final class QueueRefusals {
  private QueueRefusals() {}

  /** For an error of a share session or of one of its partitions. All others are tried again. */
  static boolean isFinal(ErrorCode error) {
    return switch (error) {
      case GROUP_AUTHORIZATION_FAILED,
          TOPIC_AUTHORIZATION_FAILED,
          UNSUPPORTED_VERSION,
          UNSUPPORTED_COMPRESSION_TYPE,
          INVALID_REQUEST,
          CORRUPT_MESSAGE ->
          true;
      default -> false;
    };
  }

  static boolean isFinal(Throwable cause) {
    return cause instanceof ApiException refused
        ? isFinal(refused.errorCode())
        : !(cause instanceof ClientException failure && failure.kind().isTemporary());
  }

  static ApiException noShareGroup(Optional<GroupType> actual) {
    return new ApiException(
        ErrorCode.GROUP_ID_NOT_FOUND,
        actual
            .filter(type -> type != GroupType.SHARE)
            .map(WrongGroupType::explain)
            .orElse(
                "there is a group of this name that isn't a share group; use another name,"
                    + " or delete that group"));
  }

  static Throwable explain(String queue, Throwable cause) {
    if (cause instanceof ClientException failure
        && failure.kind() == ClientException.Kind.UNSUPPORTED) {
      return explain(queue, new ApiException(ErrorCode.UNSUPPORTED_VERSION, cause.getMessage()));
    }
    if (!(cause instanceof ApiException refused)) {
      return cause;
    }
    String text =
        switch (refused.errorCode()) {
          case UNSUPPORTED_VERSION ->
              "the cluster has no share groups; it needs Gofka or Kafka 4.1 or later, with the"
                  + " feature share.version=1";
          case GROUP_AUTHORIZATION_FAILED ->
              "this user may not consume as its member; grant Read on the group";
          case GROUP_MAX_SIZE_REACHED -> "it is full; the brokers' limit is group.share.max.size";
          default -> refused.getMessage();
        };
    return new ApiException(refused.errorCode(), "queue " + queue + ": " + text);
  }
}
