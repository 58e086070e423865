package io.gofka.dashboard.call;

/** A call had no effect. The message says what did not happen, why, and what to do about it. */
public final class Refused extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Why, for programs. */
  public enum Kind {
    BAD_REQUEST(400),
    NOT_LOGGED_IN(401),
    FORBIDDEN(403),
    NOT_FOUND(404),
    /** Nothing is wrong with the request, but with the state of what it concerns. */
    CONFLICT(409),
    WRONG_METHOD(405),
    TOO_LARGE(413),
    WRONG_TYPE(415),
    TOO_SLOW(408),
    TOO_MANY_ATTEMPTS(429),
    /** The caller's share of the node's memory is full for the moment. */
    BUSY(429),
    BUG(500),
    UNAVAILABLE(503),
    /** Nobody knows whether it had an effect. */
    NO_ANSWER(504);

    private final int status;

    Kind(int status) {
      this.status = status;
    }

    /** The status of an answer over HTTP. */
    public int status() {
      return status;
    }
  }

  private final Kind kind;
  private final String code;

  /**
   * @param code for programs: an error code of Kafka's protocol, or the name of the kind
   */
  public Refused(Kind kind, String code, String message) {
    super(message, null, false, false);
    this.kind = kind;
    this.code = code;
  }

  public Refused(Kind kind, String message) {
    this(kind, kind.name(), message);
  }

  public Refused(String message) {
    this(Kind.CONFLICT, message);
  }

  public static Refused badRequest(String message) {
    return new Refused(Kind.BAD_REQUEST, message);
  }

  public static Refused notFound(String message) {
    return new Refused(Kind.NOT_FOUND, message);
  }

  public static Refused unavailable(String message) {
    return new Refused(Kind.UNAVAILABLE, message);
  }

  public Kind kind() {
    return kind;
  }

  public String code() {
    return code;
  }
}
