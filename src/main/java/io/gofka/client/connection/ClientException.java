package io.gofka.client.connection;

import java.util.Objects;
import java.util.Optional;

/**
 * A request without an answer. Has no stack trace, because the cause is in the network or on the
 * other side.
 */
public final class ClientException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Why there is no answer, and so what may have happened. */
  public enum Kind {
    /** No connection; the request was not sent. */
    UNREACHABLE,
    /**
     * The connection broke, or its limits are exceeded; a request that was sent may have been
     * carried out.
     */
    DISCONNECTED,
    /** No answer in time; the request may have been carried out. */
    TIMED_OUT,
    /** The node doesn't support the API in a version known here; the request was not sent. */
    UNSUPPORTED,
    /** The answer can't be decoded. */
    UNREADABLE,
    /** The login has failed; the request was not sent. */
    LOGIN_REFUSED,
    /**
     * One side doesn't accept the other's certificate or TLS settings; the request was not sent.
     */
    TLS_REFUSED;

    /** Whether the client needs another user, password or certificate. */
    public boolean isDenied() {
      return this == LOGIN_REFUSED || this == TLS_REFUSED;
    }

    /** Whether another node, or the same one later, may answer. */
    public boolean isTemporary() {
      return this != UNSUPPORTED && this != UNREADABLE && !isDenied();
    }
  }

  /** What has failed, where the kind doesn't tell it. */
  enum Detail {
    NONE,
    ANSWER_TOO_LARGE,
    /** A node, or the source of a secret, has not answered in time. */
    SILENCE,
    /** A node has closed or reset the connection instead of telling its API versions. */
    GREETING_DROPPED,
    LOGIN
  }

  private final Kind kind;
  private final Detail detail;
  private final transient Fault fault;

  public ClientException(Kind kind, String message) {
    this(kind, message, Detail.NONE);
  }

  ClientException(Kind kind, Fault fault) {
    this(kind, fault.message(), Detail.NONE, fault);
  }

  ClientException(Kind kind, String message, Detail detail) {
    this(kind, message, detail, null);
  }

  private ClientException(Kind kind, String message, Detail detail, Fault fault) {
    super(message, null, false, false);
    this.fault = fault;
    this.detail = detail;
    this.kind = Objects.requireNonNull(kind, "kind");
  }

  public Kind kind() {
    return kind;
  }

  /** Whether the client has closed the connection, because an answer exceeded its limit. */
  public boolean isAnswerTooLarge() {
    return detail == Detail.ANSWER_TOO_LARGE;
  }

  /** Whether the login has failed, also for a temporary cause such as a KDC that is down. */
  public boolean isOfLogin() {
    return kind == Kind.LOGIN_REFUSED || detail == Detail.LOGIN;
  }

  boolean isGreetingDropped() {
    return detail == Detail.GREETING_DROPPED;
  }

  boolean isSilence() {
    return detail == Detail.SILENCE;
  }

  /** This failure of one step or attempt, as the failure of the whole request. */
  ClientException as(Kind outcome) {
    // A greeting that is too large says nothing about the size of the request's answer.
    return new ClientException(
        outcome, getMessage(), isAnswerTooLarge() ? Detail.NONE : detail, fault);
  }

  ClientException withMessage(String message) {
    return new ClientException(kind, message, detail, fault);
  }

  /** Present if further attempts are of no use for now. */
  public Optional<Fault> fault() {
    return Optional.ofNullable(fault);
  }
}
