package io.gofka.client.connection;

import io.gofka.client.connection.ClientException.Detail;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.common.Clock;
import io.gofka.common.ConnectionFailure;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.TlsFailure;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.ThrottledResponse;
import io.gofka.protocol.WireException;
import io.gofka.protocol.message.ApiVersionsRequest;
import io.gofka.protocol.message.ApiVersionsResponse;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.TooLongFrameException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * One connection to one node. A node answers requests in the order in which they were sent, so a
 * time-out closes the connection.
 *
 * <p>Confined to the Vert.x context on which it was opened: all methods must be called there, and
 * all futures complete there.
 */
public final class KafkaConnection {

  private static final String SOFTWARE_NAME = "gofka";

  /**
   * Longest pause that a node can impose. Nothing is lost when it wants a longer one: it reads the
   * next request later then.
   */
  private static final int MAX_THROTTLE_MS = 60_000;

  private final Vertx vertx;
  private final Transport socket;
  private final HostPort address;
  private final ClientSettings settings;
  private final RequestQueue<PendingRequest> requests;
  private final Optional<Session> session;
  private NodeApis apis = NodeApis.NONE;
  private long lastAnswerMs = nowMs();
  private boolean isRetired;
  private long idleTimer;
  private int nextCorrelationId;
  private final Promise<Void> served = Promise.promise();
  private volatile boolean closed;
  private boolean isAnswerTooLarge; // A gauge reads it.
  private boolean isGreetingDropped;
  private short highestApiVersions = Short.MAX_VALUE;

  private KafkaConnection(
      Vertx vertx,
      Transport socket,
      HostPort address,
      ClientSettings settings,
      Optional<Session> session) {
    this.vertx = vertx;
    this.socket = socket;
    this.address = address;
    this.settings = settings;
    this.session = session;
    this.requests = new RequestQueue<>(settings.maxInFlight(), settings.maxWaiting());
  }

  /**
   * Requests the API versions of the node that the socket leads to, and logs in.
   *
   * <p>A failure means that no other request was sent.
   *
   * @param greetingVersion of the first ApiVersions request
   * @param greetingMs how long the node may take to tell its versions
   */
  static Future<KafkaConnection> begin(
      Vertx vertx,
      Transport socket,
      HostPort address,
      ClientSettings settings,
      Optional<Session> session,
      short greetingVersion,
      int greetingMs) {
    KafkaConnection connection = new KafkaConnection(vertx, socket, address, settings, session);
    connection.listen();
    return connection
        .negotiate(greetingVersion, greetingMs)
        .compose(negotiated -> session.map(connection::logIn).orElseGet(Future::succeededFuture))
        .map(connection)
        .recover(
            cause ->
                Future.failedFuture(
                    cause instanceof ClientException failure && failure.kind().isTemporary()
                        ? failure.as(Kind.UNREACHABLE)
                        : cause));
  }

  private void listen() {
    socket.listen(this::onFrame, this::onBroken, this::onClosedByNode);
    closeWhenIdle(settings.maxIdleMs());
  }

  /** In TLS 1.3, a node refuses the client's certificate only after the handshake. */
  private void onBroken(Throwable cause) {
    isAnswerTooLarge = cause instanceof TooLongFrameException;
    Optional<String> refusal = apis == NodeApis.NONE ? TlsFailure.refusal(cause) : Optional.empty();
    isGreetingDropped = apis == NodeApis.NONE && cause instanceof IOException && refusal.isEmpty();
    close(
        refusal.isPresent() ? Kind.TLS_REFUSED : Kind.DISCONNECTED,
        refusal.orElseGet(() -> ConnectionFailure.reason(cause)));
  }

  private Future<Void> logIn(Session of) {
    return of.logIn(new LoginChannel())
        .onFailure(cause -> close(Kind.DISCONNECTED, "the login has failed"));
  }

  /** The requests of a login don't wait in the queue. */
  private final class LoginChannel implements Authenticator.Channel {
    @Override
    public HostPort address() {
      return address;
    }

    @Override
    public <R extends ApiMessage> Future<R> exchange(Call<R> call) {
      if (closed) {
        return Future.failedFuture(failure(Kind.UNREACHABLE, "the connection is closed"));
      }
      short version = apis.versionOr(call.key(), (short) -1);
      if (version < 0) {
        return Future.failedFuture(failure(Kind.UNSUPPORTED, "it has no SASL"));
      }
      PendingRequest pending =
          new PendingRequest(
              call.key(),
              version,
              nextCorrelationId++,
              call.request().apply(version),
              settings.requestTimeoutMs());
      send(pending);
      return pending.answer.future().map(call.response()::cast);
    }
  }

  /**
   * Succeeds with the first answer after the API versions, which a node tells everybody. Fails when
   * the node seems to expect a login instead.
   */
  Future<Void> served() {
    return served.future();
  }

  /** Nodes don't say why they close a connection, but what they expected can be guessed. */
  private void onClosedByNode() {
    String reason = "the node has closed the connection";
    if (apis == NodeApis.NONE) {
      isGreetingDropped = true;
      reason +=
          " without an answer; perhaps it expects "
              + (socket.isTls() ? "a client certificate" : "TLS");
    } else if (!served().isComplete() && session.isEmpty() && requests.oldestSent().isPresent()) {
      reason += " at the first request; perhaps it expects a login";
      served.fail(failure(Kind.DISCONNECTED, reason));
    }
    close(Kind.DISCONNECTED, reason);
  }

  /** A node closes idle connections, too; a request that meets this on its way would be lost. */
  private void closeWhenIdle(long afterMs) {
    idleTimer =
        vertx.setTimer(
            Math.max(1, afterMs),
            due -> {
              long leftMs = lastAnswerMs + settings.maxIdleMs() - nowMs();
              if (requests.isEmpty() && leftMs <= 0) {
                close(Kind.DISCONNECTED, "the connection was idle");
              } else {
                closeWhenIdle(requests.isEmpty() ? leftMs : settings.maxIdleMs());
              }
            });
  }

  /**
   * A node that doesn't know the version of this request answers in version 0, with the versions
   * that it knows.
   */
  private Future<Void> negotiate(short version, int timeoutMs) {
    return send(ApiKey.API_VERSIONS, version, versionsRequest(), timeoutMs)
        .map(ApiVersionsResponse.class::cast)
        .compose(
            response -> {
              ErrorCode error = ErrorCode.of(response.errorCode());
              NodeApis offered = NodeApis.of(response);
              short next = offered.versionOr(ApiKey.API_VERSIONS, (short) 0);
              if (error == ErrorCode.UNSUPPORTED_VERSION && next < version) {
                return negotiate(next, timeoutMs);
              }
              if (error != ErrorCode.NONE) {
                close(Kind.UNSUPPORTED, "it refuses to list its API versions: " + error);
                return Future.failedFuture(failure(Kind.UNSUPPORTED, error.toString()));
              }
              apis = offered;
              return Future.succeededFuture();
            });
  }

  /**
   * The node has dropped an earlier connection at a higher version of ApiVersions. A proxy may do
   * so at a version that the broker behind it offers, so later requests keep to this version.
   *
   * @return the highest version of ApiVersions that the node offers
   */
  short limitApiVersions(short answeredVersion) {
    highestApiVersions = (short) Math.min(highestApiVersions, answeredVersion);
    return apis.versionOr(ApiKey.API_VERSIONS, highestApiVersions);
  }

  /** An ApiVersions request with the name and version of this client. */
  public static ApiVersionsRequest versionsRequest() {
    return new ApiVersionsRequest()
        .clientSoftwareName(SOFTWARE_NAME)
        .clientSoftwareVersion(softwareVersion());
  }

  /** The protocol allows only letters, digits, dots and dashes here. */
  private static String softwareVersion() {
    ModuleDescriptor module = KafkaConnection.class.getModule().getDescriptor();
    String version =
        module == null
            ? KafkaConnection.class.getPackage().getImplementationVersion()
            : module.rawVersion().orElse(null);
    return version == null ? "dev" : version.replaceAll("[^a-zA-Z0-9.-]", "-");
  }

  /** Whether a new connection is needed. */
  public boolean isClosed() {
    return closed;
  }

  /** The address of the node. */
  public HostPort address() {
    return address;
  }

  /**
   * Sends a request in the highest version that both sides know.
   *
   * @param request creates the request for a version
   * @param responseClass class of the response to {@code key}
   */
  public <R extends ApiMessage> Future<R> send(
      ApiKey key, IntFunction<? extends ApiMessage> request, Class<R> responseClass) {
    return send(key, request, responseClass, settings.requestTimeoutMs());
  }

  /** The same, with the time that the node may wait. */
  public <R extends ApiMessage> Future<R> send(Call<R> call) {
    return send(call, settings.requestTimeoutMs() + call.waitMs());
  }

  /** The same with its own time-out, for requests that may take longer. */
  public <R extends ApiMessage> Future<R> send(
      ApiKey key,
      IntFunction<? extends ApiMessage> request,
      Class<R> responseClass,
      int timeoutMs) {
    return send(new Call<>(key, request, responseClass), timeoutMs);
  }

  private <R extends ApiMessage> Future<R> send(Call<R> call, int timeoutMs) {
    try {
      short version = (short) Math.min(apis.version(call.key()), call.highestVersion());
      if (call.key() == ApiKey.API_VERSIONS) {
        version = (short) Math.min(version, highestApiVersions);
      }
      return send(call.key(), version, call.request().apply(version), timeoutMs)
          .map(call.response()::cast);
    } catch (ClientException unsupported) {
      return Future.failedFuture(failure(unsupported.kind(), unsupported.getMessage()));
    }
  }

  private Future<ApiMessage> send(ApiKey key, short version, ApiMessage request, int timeoutMs) {
    if (closed) {
      return Future.failedFuture(failure(Kind.UNREACHABLE, "the connection is closed"));
    }
    PendingRequest pending =
        new PendingRequest(key, version, nextCorrelationId++, request, timeoutMs);
    if (!requests.add(pending)) {
      return Future.failedFuture(
          failure(Kind.UNREACHABLE, requests.waiting() + " requests wait to be sent already"));
    }
    sendWaiting();
    if (pending.timer == PendingRequest.NO_TIMER && !pending.answer.future().isComplete()) {
      pending.timer = vertx.setTimer(timeoutMs, late -> giveUpWaiting(pending));
    }
    return pending.answer.future();
  }

  private void sendWaiting() {
    if (session.isPresent() && session.get().holdsRequests(nowMs())) {
      maybeLogInAgain(session.get());
    } else {
      sendNext();
    }
  }

  /**
   * If it fails, the requests that wait are sent on a new connection, or learn the reason there.
   */
  private void maybeLogInAgain(Session of) {
    if (!closed && !of.isLoggingIn() && requests.oldestSent().isEmpty() && requests.waiting() > 0) {
      logIn(of).onSuccess(renewed -> sendNext());
    }
  }

  private void sendNext() {
    Optional<PendingRequest> next = requests.next(nowMs());
    while (!closed && next.isPresent()) {
      send(next.get());
      next = requests.next(nowMs());
    }
  }

  private void send(PendingRequest pending) {
    vertx.cancelTimer(pending.timer);
    ByteBuf frame;
    try {
      frame = pending.frame(settings.clientId());
    } catch (WireException unwritable) {
      pending.answer.fail(failure(Kind.UNSUPPORTED, unwritable.getMessage()));
      return;
    }
    requests.onSent(pending);
    pending.sentMs = nowMs();
    pending.timer =
        vertx.setTimer(
            pending.timeoutMs,
            late ->
                close(
                    Kind.TIMED_OUT,
                    pending.key.apiName() + " not answered in " + pending.timeoutMs + " ms"));
    socket
        .write(frame)
        .onFailure(cause -> close(Kind.DISCONNECTED, ConnectionFailure.reason(cause)));
  }

  private void giveUpWaiting(PendingRequest pending) {
    if (requests.withdraw(pending)) {
      String reason = requests.throttledMs(nowMs()) > 0 ? "throttles this client" : "is too slow";
      pending.answer.fail(
          failure(
              Kind.UNREACHABLE,
              pending.key.apiName()
                  + " could not be sent in "
                  + pending.timeoutMs
                  + (" ms: the node " + reason)));
    }
  }

  private void onFrame(ByteBuf response) {
    Optional<PendingRequest> asked = requests.onAnswer();
    if (asked.isEmpty()) {
      close(Kind.UNREADABLE, "it sent an answer without a request");
      return;
    }
    PendingRequest pending = asked.get();
    vertx.cancelTimer(pending.timer);
    lastAnswerMs = nowMs();
    if (apis != NodeApis.NONE) {
      served.tryComplete();
    }
    ApiMessage answer;
    try {
      answer = pending.read(response);
    } catch (WireException | IndexOutOfBoundsException unreadable) {
      pending.answer.fail(
          failure(Kind.UNREADABLE, pending.key.apiName() + ": " + unreadable.getMessage()));
      close(Kind.DISCONNECTED, "an answer could not be read");
      return;
    } catch (OutOfMemoryError tooLarge) { // Otherwise, who has asked would wait forever.
      pending.answer.fail(failure(Kind.DISCONNECTED, "an answer needs more memory than there is"));
      close(Kind.DISCONNECTED, "an answer needed more memory than there was");
      return;
    }
    maybeThrottle(answer);
    pending.answer.complete(answer);
    sendWaiting();
    maybeRetire();
  }

  /** The node has answered first, and expects the client to pause now (KIP-219). */
  private void maybeThrottle(ApiMessage answer) {
    if (answer instanceof ThrottledResponse throttled && throttled.throttleTimeMs() > 0) {
      int pauseMs = Math.min(throttled.throttleTimeMs(), MAX_THROTTLE_MS);
      requests.throttle(pauseMs, nowMs());
      vertx.setTimer(pauseMs, over -> sendWaiting());
    }
  }

  /**
   * Whether the node should have answered something, and hasn't for this time. What the node may
   * wait itself doesn't count.
   */
  boolean isSilent(long forMs) {
    return requests
        .oldestSent()
        .filter(
            oldest -> {
              int mayWaitMs = Math.max(0, oldest.timeoutMs - settings.requestTimeoutMs());
              return nowMs() - Math.max(oldest.sentMs, lastAnswerMs) >= forMs + mayWaitMs;
            })
        .isPresent();
  }

  /** Whether a request is under way, and nothing was answered for this time. */
  boolean hasWaited(long ms) {
    return requests
        .oldestSent()
        .filter(oldest -> nowMs() - Math.max(oldest.sentMs, lastAnswerMs) >= ms)
        .isPresent();
  }

  /** The request whose answer comes next. */
  Optional<ApiKey> awaited() {
    return requests.oldestSent().map(oldest -> oldest.key);
  }

  /** The node answers on no connection. */
  void closeAsSilent() {
    close(Kind.TIMED_OUT, "the node doesn't answer");
  }

  /** Whether requests have no answer yet. */
  boolean isBusy() {
    return !requests.isEmpty();
  }

  /** The cluster does without this node, which doesn't answer. */
  void giveUp() {
    close(Kind.DISCONNECTED, "the node doesn't answer, and the cluster has replaced it");
  }

  /** Closes the connection once all requests are answered. */
  void retire() {
    isRetired = true;
    maybeRetire();
  }

  private void maybeRetire() {
    if (isRetired && requests.isEmpty()) {
      close(Kind.DISCONNECTED, "the connection is no longer needed");
    }
  }

  /** Closes the connection; requests without an answer fail. */
  public Future<Void> close() {
    close(Kind.DISCONNECTED, "the connection is closed");
    return socket.close();
  }

  /** Requests that were sent may have been carried out; those that weren't fail as UNREACHABLE. */
  private void close(Kind kind, String reason) {
    if (closed) {
      return;
    }
    closed = true;
    vertx.cancelTimer(idleTimer);
    if (requests.oldestSent().isPresent()) {
      socket.dropUnsentBytes();
    }
    socket.close().onFailure(gone -> {}); // It is closed in any case.
    requests.takeSent().forEach(pending -> fail(pending, kind, reason));
    requests.takeWaiting().forEach(pending -> fail(pending, Kind.UNREACHABLE, reason));
  }

  private void fail(PendingRequest pending, Kind kind, String reason) {
    vertx.cancelTimer(pending.timer);
    pending.answer.tryFail(failure(kind, reason));
  }

  private ClientException failure(Kind kind, String reason) {
    Detail other = isGreetingDropped ? Detail.GREETING_DROPPED : Detail.NONE;
    Detail detail = kind == Kind.TIMED_OUT ? Detail.SILENCE : other;
    return new ClientException(
        kind, address + ": " + reason, isAnswerTooLarge ? Detail.ANSWER_TOO_LARGE : detail);
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
