package io.gofka.dashboard.admission;

import io.gofka.common.HeapShare;
import io.gofka.common.Principal;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Admits the requests, messages and answers of a node's HTTP servers under one budget. A caller
 * without a login counts as the user of its host.
 */
public final class Admission {
  private static final long MAX_BUDGET_BYTES = 256 << 20;
  private static final long DEADLINE_MS = 30_000;

  /** Such an answer is hardly larger than its refusal. */
  private static final int SMALL_ANSWER_BYTES = 4 << 10;

  private static final long BYTES_OF_WRITE = 256;

  private final HttpBudget budget;
  private final long deadlineMs;

  public Admission() {
    this(Math.min(MAX_BUDGET_BYTES, HeapShare.HTTP.of(HeapShare.HEAP_BYTES)), DEADLINE_MS);
  }

  /**
   * @param deadlineMs time for a small request to arrive, and for a small answer to be read
   */
  public Admission(long budgetBytes, long deadlineMs) {
    this.budget = new HttpBudget(budgetBytes);
    this.deadlineMs = deadlineMs;
  }

  /** The memory that all users hold. */
  public long usedBytes() {
    return budget.usedBytes();
  }

  /**
   * Gives a server its routes. They get each request paused. A body that no route has read is
   * discarded after the answer, so that a sender who is still writing gets the answer.
   */
  public HttpServer guard(HttpServer server, Handler<HttpServerRequest> routes) {
    return server
        .connectionHandler(
            opened -> ConnectionGuard.install(opened, budget, host(opened), deadlineMs))
        .requestHandler(
            request -> {
              ConnectionGuard guard = ConnectionGuard.of(request);
              if (guard != null) {
                hold(request, guard);
                routes.handle(request);
              }
            });
  }

  private static void hold(HttpServerRequest request, ConnectionGuard guard) {
    guard.hold(request);
    HttpServerResponse response = request.response();
    if (waitsForContinue(request)) {
      // If it is refused, the body never comes, and the next request would be taken for it.
      response.putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
    }
    response.headersEndHandler(
        head -> {
          guard.onAnswer();
          request.resume();
        });
  }

  private static boolean waitsForContinue(HttpServerRequest request) {
    return request.version() == HttpVersion.HTTP_1_1
        && request.headers().contains(HttpHeaders.EXPECT, HttpHeaders.CONTINUE, true);
  }

  /**
   * Claims the memory of a request, reads its body, and runs the work. The memory is released when
   * the work ends. Fails with {@link Refused}, or as the work fails.
   */
  public <T> Future<T> admit(
      HttpServerRequest request,
      Caller caller,
      RequestKind kind,
      BiFunction<Buffer, Claim, Future<T>> work) {
    return admit(request, caller, kind, new BodyLimit(kind.maxBodyBytes(), Optional.empty()), work);
  }

  /** The same for a route with a limit of its own. */
  public <T> Future<T> admit(
      HttpServerRequest request,
      Caller caller,
      RequestKind kind,
      BodyLimit limit,
      BiFunction<Buffer, Claim, Future<T>> work) {
    Claim claim = new Claim(budget, user(request, caller));
    return Future.succeededFuture()
        .compose(start -> read(request, kind, limit, claim))
        .compose(body -> work.apply(body, claim))
        .andThen(done -> claim.release());
  }

  /** Whether a body is so small that any sender may have it read, like the body of a login. */
  public static boolean hasSmallBody(HttpServerRequest request) {
    return !request.headers().contains(HttpHeaders.TRANSFER_ENCODING)
        && !waitsForContinue(request)
        && declaredBytes(request) <= RequestKind.LOGIN.maxBodyBytes();
  }

  private static long declaredBytes(HttpServerRequest request) {
    String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    return length == null ? 0 : Long.parseLong(length);
  }

  private Future<Buffer> read(
      HttpServerRequest request, RequestKind kind, BodyLimit limit, Claim claim) {
    if (limit.bytes() == 0) {
      claim.require(kind.bytesFor(0, budget));
      return Future.succeededFuture(Buffer.buffer());
    }
    long declaredBytes = declaredBytes(request);
    limit.require(declaredBytes);
    claim.raiseTo(kind.bytesFor(declaredBytes, budget));
    Promise<Void> whole = Promise.promise();
    ConnectionGuard guard = ConnectionGuard.of(request);
    if (guard == null || !guard.isOpen()) {
      throw incomplete();
    }
    if (!guard.take(whole::tryFail)) {
      throw Claim.busy();
    }
    Buffer body = Buffer.buffer((int) declaredBytes);
    request.endHandler(whole::tryComplete);
    request.handler(
        part -> {
          try {
            long bytes = Math.max(declaredBytes, body.length() + part.length());
            limit.require(bytes);
            claim.raiseTo(kind.bytesFor(bytes, budget));
            body.appendBuffer(part);
          } catch (Refused refused) {
            whole.tryFail(refused);
          }
        });
    if (waitsForContinue(request)) {
      request.response().headers().remove(HttpHeaders.CONNECTION);
      request.response().writeContinue();
    }
    request.resume();
    return whole
        .future()
        .andThen(done -> request.handler(null))
        .map(
            done -> {
              claim.require(kind.bytesFor(body, budget));
              return body;
            });
  }

  static Refused incomplete() {
    return Refused.badRequest("The body is incomplete.");
  }

  /** To be called before a request becomes a WebSocket. */
  public void openSocket(HttpServerRequest request, Caller caller) {
    ConnectionGuard guard = ConnectionGuard.of(request);
    if (guard != null) {
      guard.openSocketFor(user(request, caller));
    }
  }

  /**
   * Claims the memory of a message that has arrived over the socket that a request has opened.
   *
   * @throws Refused when the user's share has no room
   */
  public Claim claim(HttpServerRequest request, Caller caller, RequestKind kind, Buffer message) {
    Claim claim = new Claim(budget, user(request, caller));
    claim.require(kind.bytesFor(message, budget));
    return claim;
  }

  /** Whether the user's share has room for an answer. Any answer fits into an empty share. */
  public boolean hasRoom(HttpServerRequest request, Caller caller, long answerBytes) {
    return budget.hasRoom(user(request, caller), Math.min(answerBytes, budget.maxClaimBytes() / 2));
  }

  /**
   * Returns the answer, unless it is the answer to a question and the user's share has no room for
   * it. The answer to a command is never refused, because the command has had its effect.
   *
   * @throws Refused in place of the answer
   */
  public Buffer requireRoom(HttpServerRequest request, Caller caller, Buffer answer) {
    if (request.method().equals(HttpMethod.GET)
        && answer.length() > SMALL_ANSWER_BYTES
        && !hasRoom(request, caller, answer.length())) {
      throw Claim.busy();
    }
    return answer;
  }

  /** Writes an answer or a part of it, and claims its memory until the peer has taken it. */
  public Future<Void> write(
      HttpServerRequest request, Caller caller, Buffer bytes, Function<Buffer, Future<Void>> to) {
    Claim claim = new Claim(budget, user(request, caller));
    long length = BYTES_OF_WRITE + bytes.length();
    Future<Void> written = to.apply(bytes);
    claim.set(length);
    return written.andThen(done -> claim.release());
  }

  /** Sets the headers that follow from the cause of a refusal. */
  public static void announce(HttpServerRequest request, Refused refused) {
    if (refused.kind() == Refused.Kind.BUSY) {
      request.response().putHeader(HttpHeaders.RETRY_AFTER, "1");
    } else if (refused.kind() == Refused.Kind.TOO_SLOW) {
      request
          .response()
          .putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE)
          .bodyEndHandler(sent -> request.connection().close());
    }
  }

  private static String user(HttpServerRequest request, Caller caller) {
    return caller.principal().equals(Principal.ANONYMOUS)
        ? host(request.connection())
        : caller.principal().type() + ":" + caller.principal().name();
  }

  private static String host(HttpConnection connection) {
    return "host " + (connection.remoteAddress() == null ? "" : connection.remoteAddress().host());
  }
}
