package io.gofka.dashboard.call;

import static io.gofka.client.connection.Failures.toUser;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.ClientException;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Words;
import io.gofka.schema.RegistryException;
import io.gofka.tools.connect.ConnectException;
import java.util.Arrays;
import java.util.Optional;

/** What users are told when something fails. */
public final class Failures {
  private Failures() {}

  /** Whether the cause is neither a refusal nor an answer of the cluster, and must be logged. */
  public static boolean isBug(Throwable cause) {
    return !(cause instanceof Refused
        || cause instanceof ApiException
        || cause instanceof ClientException
        || cause instanceof GofkaException
        || cause instanceof RegistryException
        || cause instanceof ConnectException
        || isWrongArgument(cause));
  }

  /** The client refuses wrong names and values in this way. Subclasses come from elsewhere. */
  private static boolean isWrongArgument(Throwable cause) {
    return cause.getClass() == IllegalArgumentException.class;
  }

  /**
   * The refusal that a user or a program gets.
   *
   * @param what begin of the sentence for a bug, such as "This view can't be shown"
   */
  public static Refused refusal(Throwable cause, String what) {
    if (cause instanceof Refused refused) {
      return refused;
    }
    if (isBug(cause)) {
      return new Refused(
          Refused.Kind.BUG,
          what + " because of a bug in Gofka. The log of the node has the details.");
    }
    if (cause instanceof ClientException) {
      return refusal(toUser(cause), what);
    }
    String message = String.valueOf(cause.getMessage());
    if (cause instanceof RegistryException ofRegistry) {
      return new Refused(kind(ofRegistry), message);
    }
    if (cause instanceof ConnectException ofConnect) {
      return new Refused(kind(ofConnect), ofConnect.code(), message);
    }
    Optional<ErrorCode> code = code(cause);
    if (cause instanceof GofkaException.Unavailable unavailable) {
      return refused(
          unavailable.outcomeUnknown() ? Refused.Kind.NO_ANSWER : Refused.Kind.UNAVAILABLE,
          code,
          message);
    }
    return refused(
        code.map(Failures::kind)
            .orElse(isWrongArgument(cause) ? Refused.Kind.BAD_REQUEST : Refused.Kind.CONFLICT),
        code,
        message);
  }

  /**
   * The {@link #refusal} for a failure of the client while nothing was being changed, with its
   * consequence before the reason. Bugs stay as they are, so that they are logged.
   *
   * @param undone a sentence about what did not happen
   */
  public static Throwable explained(String undone, Throwable cause) {
    if (cause instanceof Refused || cause instanceof RegistryException) {
      return cause;
    }
    if (cause instanceof IllegalArgumentException) {
      return new Refused(undone + " " + sentence(cause));
    }
    if (isBug(cause)) {
      return cause;
    }
    Refused refused = refusal(toUser(cause), undone);
    Refused.Kind kind =
        switch (refused.kind()) {
          // Programs rely on status 409 for what the cluster refuses; the code tells the reason.
          case NOT_FOUND, BAD_REQUEST -> Refused.Kind.CONFLICT;
          case NO_ANSWER -> Refused.Kind.UNAVAILABLE;
          default -> refused.kind();
        };
    String code =
        refused.code().equals(Refused.Kind.NO_ANSWER.name()) ? kind.name() : refused.code();
    return new Refused(kind, code, undone + " " + sentence(cause));
  }

  /** As {@link #explained}, for the failure of a request that changes something. */
  public static Throwable ofChange(String undone, Throwable cause) {
    if (!isOutcomeUnknown(cause)) {
      return explained(undone, cause);
    }
    return new Refused(
        Refused.Kind.NO_ANSWER,
        refusal(toUser(cause), undone).code(),
        "Nobody knows whether this was done. " + sentence(cause) + " Look before you repeat it.");
  }

  /** Whether a request of the client may have been carried out although it has failed so. */
  public static boolean isOutcomeUnknown(Throwable cause) {
    return toUser(cause) instanceof GofkaException.Unavailable unavailable
        && unavailable.outcomeUnknown();
  }

  /** The message of a failure, with a capital letter and a full stop. */
  public static String sentence(Throwable cause) {
    return Words.sentence(String.valueOf(cause.getMessage()).trim());
  }

  private static Refused refused(Refused.Kind kind, Optional<ErrorCode> code, String message) {
    return new Refused(kind, code.map(ErrorCode::name).orElse(kind.name()), message);
  }

  private static Optional<ErrorCode> code(Throwable cause) {
    if (cause instanceof GofkaException answer) {
      return Arrays.stream(ErrorCode.values())
          .filter(code -> code.name().equals(answer.code().orElse("")))
          .findFirst();
    }
    return cause instanceof ApiException answer
        ? Optional.of(answer.errorCode())
        : Optional.empty();
  }

  /** Never NOT_LOGGED_IN: what another registry refuses is the node's login, not the user's. */
  private static Refused.Kind kind(RegistryException cause) {
    if (cause.code() == RegistryException.TIMED_OUT) {
      return Refused.Kind.NO_ANSWER;
    }
    return switch (cause.status()) {
      case 403 -> Refused.Kind.FORBIDDEN;
      case 404 -> Refused.Kind.NOT_FOUND;
      case 422 -> Refused.Kind.BAD_REQUEST;
      default -> cause.isTemporary() ? Refused.Kind.UNAVAILABLE : Refused.Kind.CONFLICT;
    };
  }

  /** Never NOT_LOGGED_IN either: workers get the dashboard's login. */
  private static Refused.Kind kind(ConnectException cause) {
    return switch (cause.kind()) {
      case UNREACHABLE, REBALANCING, LOGIN_REFUSED -> Refused.Kind.UNAVAILABLE;
      case NO_ANSWER -> Refused.Kind.NO_ANSWER;
      case NOT_FOUND -> Refused.Kind.NOT_FOUND;
      case INVALID -> Refused.Kind.BAD_REQUEST;
      case UNSUPPORTED, REFUSED -> Refused.Kind.CONFLICT;
    };
  }

  private static Refused.Kind kind(ErrorCode code) {
    return switch (code) {
      case UNKNOWN_TOPIC_OR_PARTITION,
          UNKNOWN_TOPIC_ID,
          GROUP_ID_NOT_FOUND,
          UNKNOWN_MEMBER_ID,
          RESOURCE_NOT_FOUND,
          BROKER_ID_NOT_REGISTERED ->
          Refused.Kind.NOT_FOUND;
      case REQUEST_TIMED_OUT, NETWORK_EXCEPTION -> Refused.Kind.NO_ANSWER;
      case UNKNOWN_SERVER_ERROR -> Refused.Kind.BUG;
      default -> {
        if (code.name().startsWith("INVALID_") || code.name().endsWith("_TOO_LARGE")) {
          yield Refused.Kind.BAD_REQUEST;
        }
        if (code.name().endsWith("_AUTHORIZATION_FAILED")) {
          yield Refused.Kind.FORBIDDEN;
        }
        yield code.retriable() ? Refused.Kind.UNAVAILABLE : Refused.Kind.CONFLICT;
      }
    };
  }
}
