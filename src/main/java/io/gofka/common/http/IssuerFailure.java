package io.gofka.common.http;

import io.gofka.common.ConnectionFailure;
import io.gofka.common.TlsFailure;
import java.util.Optional;

/** A request to an identity provider got no whole answer. The message calls the provider "it". */
public final class IssuerFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Only UNREACHABLE may pass by itself. */
  public enum Kind {
    UNREACHABLE,
    TLS_REFUSED,
    TOO_LARGE
  }

  private final Kind kind;
  private final boolean lacksCa;

  IssuerFailure(Kind kind, String reason, boolean lacksCa) {
    super(reason, null, false, false);
    this.kind = kind;
    this.lacksCa = lacksCa;
  }

  static IssuerFailure of(Throwable cause) {
    if (cause instanceof IssuerFailure known) {
      return known;
    }
    Optional<String> refusal = TlsFailure.refusal(cause);
    // Netty puts addresses before the status with which a proxy refuses a tunnel.
    String reason =
        refusal.orElse(
            ConnectionFailure.reason(cause).replaceFirst("^http, .*, status: ", "status "));
    return new IssuerFailure(
        refusal.isPresent() ? Kind.TLS_REFUSED : Kind.UNREACHABLE,
        IssuerAnswer.shown(reason),
        TlsFailure.lacksCa(cause));
  }

  /** Whether a proxy has refused a tunnel for lack of a login that it accepts. */
  boolean demandsProxyLogin() {
    return getMessage().startsWith("status 407");
  }

  IssuerFailure on(Routes.Route route) {
    return new IssuerFailure(kind, getMessage() + " (" + route + ")", lacksCa);
  }

  /** The failure of two routes. */
  IssuerFailure and(IssuerFailure other) {
    return new IssuerFailure(
        kind == other.kind ? kind : Kind.UNREACHABLE,
        getMessage() + ", and " + other.getMessage(),
        lacksCa || other.lacksCa);
  }

  public Kind kind() {
    return kind;
  }

  /** The message, followed by the remedy if the provider's CA isn't trusted. */
  public String reason(String remedyForCa) {
    return lacksCa ? getMessage() + "; " + remedyForCa : getMessage();
  }
}
