package io.gofka.client.connection;

import io.gofka.client.connection.ClientException.Kind;
import io.gofka.common.HostPort;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Connects to the first of some addresses that answers. The next one is tried when one fails, or
 * when it takes long: then both go on.
 */
final class ConnectionRound {
  private final ClientLoop loop;
  private final long patienceMs;
  private final Function<HostPort, Future<KafkaConnection>> connector;
  private final Iterator<HostPort> left;
  private final Map<HostPort, String> failures = new LinkedHashMap<>();
  private final Promise<KafkaConnection> first = Promise.promise();
  private Optional<Throwable> denied = Optional.empty();
  private int running;

  ConnectionRound(
      ClientLoop loop,
      long patienceMs,
      List<HostPort> addresses,
      Function<HostPort, Future<KafkaConnection>> connector) {
    this.loop = loop;
    this.patienceMs = patienceMs;
    this.connector = connector;
    this.left = addresses.iterator();
  }

  /**
   * Fails with a {@link ClientException} that contains each address with its error, or only the
   * first refused login or certificate.
   */
  Future<KafkaConnection> begin() {
    if (left.hasNext()) {
      tryNext();
    } else {
      first.fail(new ClientException(Kind.UNREACHABLE, "no address is given"));
    }
    return first.future();
  }

  private void tryNext() {
    HostPort address = left.next();
    failures.put(address, ""); // Messages come in the order of the attempts.
    running++;
    long timer = loop.vertx().setTimer(patienceMs, late -> maybeTryNext());
    connector
        .apply(address)
        .onComplete(
            result -> {
              boolean isAlone = loop.vertx().cancelTimer(timer);
              running--;
              if (result.failed()) {
                onFailure(address, result.cause(), isAlone);
              } else if (!first.tryComplete(result.result())) {
                result.result().close();
              }
            });
  }

  private void maybeTryNext() {
    if (left.hasNext() && !first.future().isComplete()) {
      tryNext();
    }
  }

  private void onFailure(HostPort address, Throwable cause, boolean isAlone) {
    failures.put(address, cause.getMessage());
    denied = denied.or(() -> Optional.of(cause).filter(Failures::isDenied));
    if (isAlone) { // Otherwise the next attempt has begun already.
      maybeTryNext();
    }
    if (running == 0) {
      String all = String.join("; ", failures.values());
      ClientException last =
          cause instanceof ClientException failure
              ? failure.withMessage(all)
              : new ClientException(Kind.UNREACHABLE, all);
      first.tryFail(denied.orElse(last));
    }
  }
}
