package io.gofka.client.connection;

import io.gofka.client.GofkaException;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.util.Objects;

/** Turns the failures inside the client into those that users see. */
public final class Failures {
  private Failures() {}

  /** Whether there is no connection because of a user, password or certificate. */
  public static boolean isDenied(Throwable cause) {
    return cause instanceof ClientException failure && failure.kind().isDenied();
  }

  /** Whether a request was not sent, because the node lacks its API or the necessary version. */
  public static boolean isUnsupported(Throwable cause) {
    return original(cause) instanceof ClientException failure
        && failure.kind() == ClientException.Kind.UNSUPPORTED;
  }

  /** Leaves what users see already as it is, and bugs, too. */
  public static Throwable toUser(Throwable cause) {
    return toUser(cause, null);
  }

  /** As {@link #toUser}, and keeps the internal failure for {@link #original}. */
  static Throwable toUserWithCause(Throwable cause) {
    return toUser(cause, cause);
  }

  /** The internal failure that was kept in a translation, or else the failure itself. */
  public static Throwable original(Throwable failure) {
    boolean isOfCodec =
        failure instanceof GofkaException.BadData
            || (failure instanceof GofkaException.Unavailable unavailable
                && unavailable.isInCodec());
    return failure instanceof GofkaException && !isOfCodec && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  private static Throwable toUser(Throwable cause, Throwable keptCause) {
    if (cause instanceof ApiException refused) {
      return toUser(refused.errorCode(), refused.getMessage(), keptCause);
    }
    if (cause instanceof ClientException failure && failure.fault().isPresent()) {
      String code = failure.fault().get().code().toString();
      return new GofkaException.Unavailable(
          failure.getMessage(), code, failure.kind() != ClientException.Kind.UNREACHABLE, failure);
    }
    if (cause instanceof ClientException failure) {
      return switch (failure.kind()) {
        case UNREACHABLE ->
            new GofkaException.Unavailable(failure.getMessage(), null, false, keptCause);
        case DISCONNECTED, TIMED_OUT ->
            new GofkaException.Unavailable(failure.getMessage(), null, true, keptCause);
        case UNSUPPORTED, UNREADABLE ->
            new GofkaException.Refused(failure.getMessage(), null, keptCause);
        case LOGIN_REFUSED ->
            toUser(ErrorCode.SASL_AUTHENTICATION_FAILED, failure.getMessage(), keptCause);
        case TLS_REFUSED -> new GofkaException.AccessDenied(failure.getMessage(), null, keptCause);
      };
    }
    return cause;
  }

  private static GofkaException toUser(ErrorCode error, String message, Throwable keptCause) {
    String code = error.toString();
    return switch (error) {
      case TOPIC_AUTHORIZATION_FAILED,
          GROUP_AUTHORIZATION_FAILED,
          CLUSTER_AUTHORIZATION_FAILED,
          TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
          DELEGATION_TOKEN_AUTHORIZATION_FAILED,
          SASL_AUTHENTICATION_FAILED ->
          new GofkaException.AccessDenied(message, code, keptCause);
      case FENCED_INSTANCE_ID, PRODUCER_FENCED, INVALID_PRODUCER_EPOCH ->
          new GofkaException.Fenced(message, code, keptCause);
      case REQUEST_TIMED_OUT, NOT_ENOUGH_REPLICAS_AFTER_APPEND, UNKNOWN_SERVER_ERROR ->
          new GofkaException.Unavailable(message, code, true, keptCause);
      // Asked for again and again, and still missing.
      case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, OFFSET_OUT_OF_RANGE ->
          new GofkaException.Refused(message, code, keptCause);
      default ->
          Remedy.of(error) == Remedy.GIVE_UP
              ? new GofkaException.Refused(message, code, keptCause)
              : new GofkaException.Unavailable(message, code, false, keptCause);
    };
  }

  /** The message of the original failure, without a full stop, for use inside a sentence. */
  public static String reason(Throwable failure) {
    Throwable cause = original(failure);
    boolean isLate =
        cause instanceof java.util.concurrent.TimeoutException
            || cause instanceof io.smallrye.mutiny.TimeoutException;
    return isLate
        ? "no answer in time"
        : Objects.requireNonNullElse(cause.getMessage(), cause.toString()).replaceFirst("\\.$", "");
  }
}
