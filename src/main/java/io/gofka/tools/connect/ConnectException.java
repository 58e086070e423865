package io.gofka.tools.connect;

/** A request to Kafka Connect has failed. The message is made of sentences, and has no secret. */
public final class ConnectException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Programs read these names, so they don't change. */
  public enum Kind {
    /** No worker has got the request. */
    UNREACHABLE,
    /** A change may have been made. */
    NO_ANSWER,
    REBALANCING,
    LOGIN_REFUSED,
    NOT_FOUND,
    /** The worker is too old for the request. */
    UNSUPPORTED,
    INVALID,
    REFUSED
  }

  private final Kind kind;

  ConnectException(Kind kind, String message) {
    super(message, null, false, false);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }

  /** For programs, such as {@code CONNECT_NOT_FOUND}. */
  public String code() {
    return "CONNECT_" + kind;
  }

  /** Whether the failure says nothing about the request, so that other requests fail too. */
  public boolean isOfWorkers() {
    return switch (kind) {
      case UNREACHABLE, NO_ANSWER, REBALANCING, LOGIN_REFUSED -> true;
      case NOT_FOUND, UNSUPPORTED, INVALID, REFUSED -> false;
    };
  }

  static boolean is(Throwable cause, Kind kind) {
    return cause instanceof ConnectException failure && failure.kind == kind;
  }

  /** Whether a worker has answered, and has refused this very request. */
  static boolean isRefusal(Throwable cause) {
    return cause instanceof ConnectException failure && !failure.isOfWorkers();
  }

  /** Whether a worker has refused the request with these words. */
  static boolean says(Throwable cause, String words) {
    return isRefusal(cause) && cause.getMessage().contains(words);
  }

  static ConnectException noConnector(String name) {
    return new ConnectException(Kind.NOT_FOUND, "There is no connector '" + name + "'.");
  }
}
