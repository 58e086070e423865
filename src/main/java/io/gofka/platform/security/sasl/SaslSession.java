package io.gofka.platform.security.sasl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.common.kerberos.KerberosOptions;
import io.gofka.platform.security.sasl.LoginResult.Accepted;
import io.gofka.platform.security.sasl.LoginResult.Challenge;
import io.gofka.platform.security.sasl.LoginResult.Refused;
import java.nio.charset.Charset;
import java.util.Optional;

/**
 * The authentication state of one connection: which requests it may send, and as whom.
 *
 * <p>A handshake chooses the mechanism, whose messages follow in SaslAuthenticate requests
 * (KIP-152), or as bare frames after a handshake of version 0. A session ends with its credential
 * or after {@code connections.max.reauth.ms}; another handshake renews it, for the same mechanism
 * and principal only (KIP-368). A failure is final.
 *
 * <p>Confined to one thread, without I/O or clock. While a login is {@link #inProgress}, the owner
 * must answer each request before it reads the next one.
 */
public final class SaslSession {
  /** Frames during a login, except for tokens and tickets. A client id alone may have 32 kB. */
  static final int SMALL_FRAME_BYTES = 64 * 1024;

  /** What a request means for the login. */
  public enum Request {
    API_VERSIONS,
    HANDSHAKE,
    AUTHENTICATE,
    OTHER
  }

  /** What is done with a request. */
  public enum Verdict {
    /** It goes to its handler. */
    SERVE,
    /** It belongs to the login. */
    LOG_IN,
    /** The connection is closed, because the login isn't complete. */
    NOT_LOGGED_IN,
    /** The connection is closed, because its session has ended. */
    EXPIRED
  }

  private enum Phase {
    HANDSHAKE,
    MESSAGES,
    BARE_MESSAGES,
    LOGGED_IN,
    FAILED
  }

  private final SaslSettings settings;
  private Phase phase = Phase.HANDSHAKE;
  private String mechanism = "";
  private Optional<Challenge> challenge = Optional.empty();
  private Optional<Accepted> login = Optional.empty();
  private long loggedInMs;
  private long lifetimeMs;

  public SaslSession(SaslSettings settings) {
    this.settings = settings;
  }

  /** A request has arrived, at a monotonic time. */
  public Verdict onRequest(Request request, long nowMs) {
    if (phase == Phase.LOGGED_IN) {
      if (request == Request.HANDSHAKE) {
        phase = Phase.HANDSHAKE;
        return Verdict.LOG_IN;
      }
      return lifetimeMs > 0 && nowMs - loggedInMs > lifetimeMs ? Verdict.EXPIRED : Verdict.SERVE;
    }
    if (phase == Phase.FAILED) {
      return Verdict.NOT_LOGGED_IN;
    }
    return switch (request) {
      case HANDSHAKE, AUTHENTICATE -> Verdict.LOG_IN;
      case API_VERSIONS -> phase == Phase.HANDSHAKE ? Verdict.SERVE : Verdict.LOG_IN;
      case OTHER -> Verdict.NOT_LOGGED_IN;
    };
  }

  /**
   * The client chooses a mechanism.
   *
   * @param bare whether its messages follow without requests around them
   * @throws ApiException UNSUPPORTED_SASL_MECHANISM, ILLEGAL_SASL_STATE; the login has failed then
   */
  public void onHandshake(String wanted, boolean bare) {
    if (phase != Phase.HANDSHAKE) {
      throw fail(ErrorCode.ILLEGAL_SASL_STATE, "a second SaslHandshake within one login");
    }
    if (!settings.maxSessionMs().containsKey(wanted)) {
      throw fail(
          ErrorCode.UNSUPPORTED_SASL_MECHANISM,
          "the mechanism %s is not enabled, only %s"
              .formatted(ClientName.shown(wanted), String.join(", ", settings.mechanisms())));
    }
    if (login.isPresent() && (bare || !wanted.equals(mechanism))) {
      throw fail(
          ErrorCode.ILLEGAL_SASL_STATE,
          "re-authentication needs SaslHandshake version 1 and the same mechanism, " + mechanism);
    }
    mechanism = wanted;
    phase = bare ? Phase.BARE_MESSAGES : Phase.MESSAGES;
  }

  /**
   * A message of the mechanism has arrived; returns what has to be evaluated for {@link #onResult}.
   *
   * @throws ApiException ILLEGAL_SASL_STATE; the login has failed then
   */
  public SaslStep onMessage(String message) {
    if (phase != Phase.MESSAGES && phase != Phase.BARE_MESSAGES) {
      throw fail(ErrorCode.ILLEGAL_SASL_STATE, "SaslAuthenticate must follow a SaslHandshake");
    }
    return new SaslStep(settings.listener(), mechanism, challenge, message);
  }

  /**
   * The last message was evaluated; returns what the client is told.
   *
   * @param nowMs monotonic time
   * @param timestampMs wall-clock time
   */
  public LoginResult onResult(LoginResult result, long nowMs, long timestampMs) {
    challenge = result instanceof Challenge next ? Optional.of(next) : Optional.empty();
    switch (result) {
      case Refused _ -> phase = Phase.FAILED;
      case Accepted accepted -> {
        Principal user = accepted.principal().withoutGroups();
        if (login.isPresent() && !login.get().principal().withoutGroups().equals(user)) {
          phase = Phase.FAILED;
          return Refused.because(
              accepted.principal().name(),
              "re-authentication can't change the principal " + login.get().principal());
        }
        phase = Phase.LOGGED_IN;
        login = Optional.of(accepted);
        loggedInMs = nowMs;
        lifetimeMs = lifetimeOf(accepted, timestampMs);
      }
      case Challenge _ -> {}
    }
    return result;
  }

  /** ApiVersions has arrived after the handshake, which fails the login; returns the error. */
  public ApiException onLateApiVersions() {
    return fail(ErrorCode.ILLEGAL_SASL_STATE, "ApiVersions must not follow a SaslHandshake");
  }

  private long lifetimeOf(Accepted accepted, long timestampMs) {
    long maxMs = settings.maxSessionMs().get(mechanism);
    if (accepted.expiresMs() == Accepted.NEVER) {
      return maxMs;
    }
    long leftMs = Math.max(1, accepted.expiresMs() - timestampMs); // 0 would mean no end.
    return maxMs > 0 ? Math.min(maxMs, leftMs) : leftMs;
  }

  private ApiException fail(ErrorCode error, String reason) {
    phase = Phase.FAILED;
    return new ApiException(error, reason);
  }

  /** Whether a first login or a re-authentication is incomplete, or has failed. */
  public boolean inProgress() {
    return phase != Phase.LOGGED_IN;
  }

  public boolean hasFailed() {
    return phase == Phase.FAILED;
  }

  /** Whether the next frame is a message of the mechanism instead of a request. */
  public boolean expectsBareMessage() {
    return phase == Phase.BARE_MESSAGES;
  }

  /** The size of the next frame while a login is in progress. */
  public int maxFrameBytes() {
    return phase != Phase.HANDSHAKE && (mechanism.equals(BearerMessage.MECHANISM) || isGssapi())
        ? settings.maxMessageBytes()
        : Math.min(SMALL_FRAME_BYTES, settings.maxMessageBytes());
  }

  /** Of the mechanism's messages. The messages of GSSAPI are binary: each byte is a character. */
  public Charset charset() {
    return isGssapi() ? ISO_8859_1 : UTF_8;
  }

  /** Whether the client reads an answer to its last message. Ask before {@link #onResult}. */
  public boolean expectsLastAnswer() {
    return !(expectsBareMessage() && isGssapi());
  }

  private boolean isGssapi() {
    return mechanism.equals(KerberosOptions.MECHANISM);
  }

  /** The chosen mechanism; empty before the handshake. */
  public String mechanism() {
    return mechanism;
  }

  /** The last successful login. */
  public Optional<Accepted> login() {
    return login;
  }

  /** For how long that login holds; 0 for no limit. */
  public long lifetimeMs() {
    return lifetimeMs;
  }
}
