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

  private final Kind kind;
  private final boolean isAnswerTooLarge;
  private final transient Fault fault;

  public ClientException(Kind kind, String message) {
    this(kind, message, false);
  }

  ClientException(Kind kind, Fault fault) {
    this(kind, fault.message(), false, fault);
  }

  ClientException(Kind kind, String message, boolean isAnswerTooLarge) {
    this(kind, message, isAnswerTooLarge, null);
  }

  private ClientException(Kind kind, String message, boolean isAnswerTooLarge, Fault fault) {
    super(message, null, false, false);
    this.fault = fault;
    this.isAnswerTooLarge = isAnswerTooLarge;
    this.kind = Objects.requireNonNull(kind, "kind");
  }

  public Kind kind() {
    return kind;
  }

  /** Whether the client has closed the connection, because an answer exceeded its limit. */
  public boolean isAnswerTooLarge() {
    return isAnswerTooLarge;
  }

  /** Present if further attempts are of no use for now. */
  public Optional<Fault> fault() {
    return Optional.ofNullable(fault);
  }
}
