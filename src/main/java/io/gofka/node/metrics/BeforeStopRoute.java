package io.gofka.node.metrics;

import io.gofka.metadata.command.AskToStop;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.platform.bus.Bus;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * {@code GET /health/before-stop?seconds=240}: to be called before the node is stopped; answered
 * when that harms nobody, and at the latest after the given time. Kubernetes calls it as {@code
 * preStop} hook and ignores the status.
 *
 * <p>Only a program on this machine takes the node's permit to stop. For other callers the node
 * takes it when the signal to stop follows the answer.
 */
final class BeforeStopRoute {
  /**
   * The result.
   *
   * @param status of HTTP
   */
  record Answer(int status, String text) {}

  /** Longest time that a request may ask for. */
  static final int MAX_SECONDS = AskToStop.MAX_WAIT_MS / 1_000;

  private static final int DEFAULT_SECONDS = 60;
  private static final String SECONDS = "seconds";

  /**
   * Time between signs of life on a connection that waits; less than the server's time limit for
   * idle ones. Clients accept at least five of them.
   */
  private static final long SIGN_MS = 80_000;

  private final Vertx vertx;
  private final Bus bus;

  BeforeStopRoute(Vertx vertx, Bus bus) {
    this.vertx = vertx;
    this.bus = bus;
  }

  Future<Answer> answer(HttpServerRequest request) {
    OptionalInt seconds = seconds(Optional.ofNullable(request.getParam(SECONDS)));
    if (seconds.isEmpty()) {
      return Future.succeededFuture(
          new Answer(400, SECONDS + " must be a whole number from 1 to " + MAX_SECONDS));
    }
    long signs =
        vertx.setPeriodic(
            SIGN_MS,
            due -> {
              if (request.version() != HttpVersion.HTTP_1_0) {
                request.response().writeContinue();
              }
            });
    return bus.request(
            CommandAddresses.BEFORE_STOP,
            new AskToStop.Await(seconds.getAsInt() * 1_000, kind(request)))
        .compose(answer -> harm().map(harm -> answer(answer, harm)))
        .otherwise(cause -> new Answer(503, "not known: " + cause.getMessage()))
        .onComplete(done -> vertx.cancelTimer(signs));
  }

  /** A browser sends what any page tells it to, and a proxy what anybody does. */
  private static AskToStop.Kind kind(HttpServerRequest request) {
    boolean own =
        NetUtil.createInetAddressFromIpAddressString(request.remoteAddress().hostAddress())
                .isLoopbackAddress()
            && !String.valueOf(request.getHeader(HttpHeaders.USER_AGENT)).startsWith("Mozilla/")
            && !Proxies.haveMarked(request);
    return own ? AskToStop.Kind.PERMIT : AskToStop.Kind.ADVICE;
  }

  /** As a further line, or empty. */
  private Future<String> harm() {
    return bus.request(CommandAddresses.STOP_HARM, new AskToStop.Harm())
        .map(harm -> harm.isEmpty() ? "" : "\n" + harm)
        .otherwise("");
  }

  private static Answer answer(AskToStop.Answer answer, String harm) {
    return answer.mayStop()
        ? new Answer(200, "the node may stop" + harm)
        : new Answer(503, "the node should not stop yet: " + answer.obstacle() + harm);
  }

  private static OptionalInt seconds(Optional<String> text) {
    if (text.isEmpty()) {
      return OptionalInt.of(DEFAULT_SECONDS);
    }
    return text.filter(digits -> digits.matches("0*[1-9]\\d{0,2}"))
        .map(Integer::parseInt)
        .filter(seconds -> seconds <= MAX_SECONDS)
        .map(OptionalInt::of)
        .orElse(OptionalInt.empty());
  }
}
