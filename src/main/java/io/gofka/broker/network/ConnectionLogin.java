package io.gofka.broker.network;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.network.RequestReader.RefusedException;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.EndedLogins;
import io.gofka.platform.security.sasl.LoginResult;
import io.gofka.platform.security.sasl.LoginResult.Accepted;
import io.gofka.platform.security.sasl.LoginResult.Challenge;
import io.gofka.platform.security.sasl.LoginResult.Refused;
import io.gofka.platform.security.sasl.SaslSession;
import io.gofka.platform.security.sasl.SaslSession.Request;
import io.gofka.platform.security.sasl.SaslSession.Verdict;
import io.gofka.platform.security.sasl.SaslStep;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ApiVersionsRequest;
import io.gofka.protocol.message.ApiVersionsResponse;
import io.gofka.protocol.message.SaslAuthenticateRequest;
import io.gofka.protocol.message.SaslAuthenticateResponse;
import io.gofka.protocol.message.SaslHandshakeRequest;
import io.gofka.protocol.message.SaslHandshakeResponse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The login of one connection to a SASL listener: the shell of its {@link SaslSession}. Looks at
 * each frame before it is decoded, and answers SaslHandshake (key 17, versions 0 and 1) and
 * SaslAuthenticate (key 36, versions 0 to 2; v1 the session's lifetime, v2 flexible).
 *
 * <p>A failure is answered after {@code connection.failed.authentication.delay.ms}, and then the
 * connection is closed. If a login can't be checked at the moment, the connection is closed without
 * an answer, because clients don't try again after SASL_AUTHENTICATION_FAILED.
 *
 * <p>Confined to the connection's event loop.
 */
final class ConnectionLogin implements ApiHandler<ApiMessage> {
  /** A connection is closed whose login takes longer. */
  static final long TIMEOUT_MS = 30_000;

  private final ListenerLogin listener;
  private final SaslSession session;
  private final ClientConnection connection;
  private final EventExecutor loop;
  private final Clock clock;

  /** From before the login, so that a removal during the login counts. */
  private final EndedLogins endedBefore;

  /** What {@link EndedLogins} calls the login; empty before the login. */
  private List<String> names = List.of();

  /** Null unless a login is in progress. */
  private ScheduledFuture<?> deadline;

  private boolean closed;

  ConnectionLogin(
      ListenerLogin listener, ClientConnection connection, EventExecutor loop, Clock clock) {
    this.listener = listener;
    this.session = new SaslSession(listener.settings());
    this.connection = connection;
    this.loop = loop;
    this.clock = clock;
    this.endedBefore = listener.ended().get();
    setDeadline();
  }

  SaslSession session() {
    return session;
  }

  /**
   * Reads a frame, if the state of the login allows it.
   *
   * @throws RefusedException when it doesn't; the frame is still the caller's
   */
  PendingRequest read(ByteBuf frame, RequestReader requests) {
    if (session.expectsBareMessage()) {
      return PendingRequest.ofBareMessage(frame, this);
    }
    short key = frame.readableBytes() < Short.BYTES ? -1 : frame.getShort(frame.readerIndex());
    Verdict verdict = session.onRequest(request(key), clock.nowMs());
    if (verdict == Verdict.EXPIRED) {
      throw new RefusedException(
          "its session has ended after " + session.lifetimeMs() + " ms without re-authentication");
    }
    if (verdict == Verdict.NOT_LOGGED_IN) {
      throw new RefusedException(
          "it has sent "
              + ApiKey.of(key).map(ApiKey::apiName).orElse("an unknown request")
              + " without a login; clients of the listener "
              + listener.settings().listener()
              + " need a security.protocol with SASL, and one of the mechanisms "
              + String.join(", ", listener.settings().mechanisms()));
    }
    PendingRequest pending = requests.read(frame);
    return verdict == Verdict.LOG_IN ? pending.handledBy(this) : pending;
  }

  private static Request request(short key) {
    if (key == ApiKey.SASL_HANDSHAKE.id()) {
      return Request.HANDSHAKE;
    }
    if (key == ApiKey.SASL_AUTHENTICATE.id()) {
      return Request.AUTHENTICATE;
    }
    return key == ApiKey.API_VERSIONS.id() ? Request.API_VERSIONS : Request.OTHER;
  }

  @Override
  public Future<Reply> handle(ApiMessage request, RequestContext context) {
    SaslStep step;
    try {
      if (request instanceof ApiVersionsRequest) {
        throw session.onLateApiVersions();
      }
      if (request instanceof SaslHandshakeRequest handshake) {
        setDeadline();
        session.onHandshake(handshake.mechanism(), context.apiVersion() == 0);
        return Future.succeededFuture(Reply.of(handshakeResponse()));
      }
      step =
          session.onMessage(
              ((SaslAuthenticateRequest) request).authBytes().toString(session.charset()));
    } catch (ApiException refused) {
      return fail(Refused.because("", refused.getMessage()), errorResponse(request, refused));
    }
    return listener
        .evaluate()
        .apply(step)
        .compose(
            result -> onResult(request, result),
            cause ->
                Future.succeededFuture(
                    new Reply.Close("its login can't be checked: " + cause.getMessage())));
  }

  private SaslHandshakeResponse handshakeResponse() {
    return new SaslHandshakeResponse().mechanisms(listener.settings().mechanisms());
  }

  private Future<Reply> onResult(ApiMessage request, LoginResult evaluated) {
    boolean expectsLastAnswer = session.expectsLastAnswer();
    LoginResult result = session.onResult(evaluated, clock.nowMs(), clock.timestampMs());
    return switch (result) {
      case Refused refused -> {
        String message = "Authentication failed: " + refused.forClient();
        yield fail(
            refused,
            errorResponse(
                request, new ApiException(ErrorCode.SASL_AUTHENTICATION_FAILED, message)));
      }
      case Accepted accepted -> {
        cancelDeadline();
        String user = accepted.principal().toString();
        names =
            accepted.byToken()
                ? List.of(EndedLogins.ofUser(user), EndedLogins.byTokensOf(user))
                : List.of(EndedLogins.ofUser(user));
        connection.authenticated(accepted.principal());
        yield expectsLastAnswer
            ? answer(accepted.answer(), session.lifetimeMs())
            : Future.succeededFuture(Reply.NOTHING);
      }
      case Challenge challenge -> answer(challenge.answer(), 0);
    };
  }

  private Future<Reply> answer(String message, long lifetimeMs) {
    return Future.succeededFuture(
        Reply.of(
            new SaslAuthenticateResponse()
                .errorMessage(null)
                .authBytes(Unpooled.wrappedBuffer(message.getBytes(session.charset())))
                .sessionLifetimeMs(lifetimeMs)));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The answer is needed also if the client has left.
  private Future<Reply> fail(Refused refusal, ApiMessage response) {
    cancelDeadline();
    listener.failures().failed(connection.identity(), session.mechanism(), refusal);
    Promise<Reply> delayed = Promise.promise();
    loop.schedule(
        () -> delayed.complete(Reply.of(response)),
        listener.settings().failureDelayMs(),
        TimeUnit.MILLISECONDS);
    return delayed.future();
  }

  @Override
  public ApiMessage errorResponse(ApiMessage request, ApiException error) {
    short code = error.errorCode().code();
    if (request instanceof ApiVersionsRequest) {
      return new ApiVersionsResponse().errorCode(code);
    }
    if (error.errorCode() == ErrorCode.UNSUPPORTED_SASL_MECHANISM) {
      return handshakeResponse().errorCode(code);
    }
    return request instanceof SaslHandshakeRequest
        ? new SaslHandshakeResponse().errorCode(code)
        : new SaslAuthenticateResponse().errorCode(code).errorMessage(error.getMessage());
  }

  /** The parts of the frame that answers a bare message. */
  static List<Object> bareFrame(ApiMessage response) {
    ByteBuf message = ((SaslAuthenticateResponse) response).authBytes();
    return List.of(Unpooled.buffer().writeInt(message.readableBytes()).writeBytes(message));
  }

  /** Whether the client has logged in with a delegation token. */
  boolean byToken() {
    return session.login().filter(Accepted::byToken).isPresent();
  }

  /** Whether the removal of a user has ended this login. */
  boolean isEnded() {
    EndedLogins now = listener.ended().get();
    for (String name : names) {
      if (now.endedSince(endedBefore, name)) {
        return true;
      }
    }
    return false;
  }

  private void setDeadline() {
    if (deadline == null && !closed) {
      deadline =
          loop.schedule(
              () -> connection.close("it has not logged in within " + TIMEOUT_MS + " ms"),
              TIMEOUT_MS,
              TimeUnit.MILLISECONDS);
    }
  }

  private void cancelDeadline() {
    if (deadline != null) {
      deadline.cancel(false);
      deadline = null;
    }
  }

  void onClosed() {
    closed = true;
    cancelDeadline();
  }
}
