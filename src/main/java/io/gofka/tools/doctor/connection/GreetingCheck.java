package io.gofka.tools.doctor.connection;

import io.gofka.common.Clock;
import io.gofka.common.HostPort;
import io.gofka.common.tls.FileTls;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.connection.PortProbes.Answer;
import io.gofka.tools.doctor.connection.PortProbes.Greeting;
import io.gofka.tools.doctor.connection.PortProbes.OfferedTls;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Checks that an open port answers as Kafka does, with or without TLS as the client expects. If it
 * doesn't, other probes run side by side, and the first conclusive probe names the cause.
 */
final class GreetingCheck {
  /** A healthy broker answers sooner, and so gets no probes that it would log as errors. */
  private static final long HEAD_START_MS = 1_000;

  private final HostPort address;
  private final Optional<FileTls> tls;
  private final PortProbes probes;
  private final Executor threads;
  private final Duration patience;

  /** The greeting, or the {@link Obstacle}. */
  private final CompletableFuture<Greeting> verdict = new CompletableFuture<>();

  GreetingCheck(
      HostPort address,
      Optional<FileTls> tls,
      PortProbes probes,
      Executor threads,
      Duration patience) {
    this.address = address;
    this.tls = tls;
    this.probes = probes;
    this.threads = threads;
    this.patience = patience;
  }

  /** Returns the certificates of the server; none without TLS. */
  List<X509Certificate> run(Socket connected) throws Obstacle, InterruptedException {
    CompletableFuture<Greeting> own = start(() -> probes.greet(connected, tls));
    awaitQuietly(own.thenAccept(this::onGreeting), HEAD_START_MS);
    if (!verdict.isDone()) {
      awaitQuietly(CompletableFuture.anyOf(verdict, probeFurther(own)), patience.toMillis());
      verdict.completeExceptionally(unexplained(own));
    }
    try {
      return verdict.get().chain();
    } catch (ExecutionException failed) {
      throw (Obstacle) failed.getCause();
    }
  }

  private void onGreeting(Greeting greeting) {
    if (greeting.answer() == Answer.KAFKA) {
      verdict.complete(greeting);
    } else if (greeting.answer() == Answer.HTTP) {
      onHttp(true);
    }
  }

  /** Completes when all probes have ended. */
  private CompletableFuture<?> probeFurther(CompletableFuture<Greeting> own) {
    List<CompletableFuture<?>> all = new ArrayList<>();
    CompletableFuture<Optional<OfferedTls>> offered = start(() -> probes.offeredTls(tls));
    all.add(own.thenAccept(this::onGreeting));
    all.add(start(() -> probes.answersHttp(Optional.empty())).thenAccept(this::onHttp));
    if (tls.isEmpty()) {
      all.add(offered.thenAccept(found -> found.ifPresent(any -> fail(tlsRequired()))));
    } else {
      all.add(start(() -> probes.answersHttp(tls)).thenAccept(this::onHttp));
      all.add(
          start(() -> probes.greet(probes.connect(), Optional.empty()))
              .thenAccept(this::onPlainGreeting));
      all.add(
          own.handle((greeting, failure) -> Optional.ofNullable(failure))
              .thenAcceptBoth(offered, this::onHandshakes));
    }
    return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new));
  }

  private void onHttp(boolean answers) {
    if (answers) {
      fail(
          new Obstacle(
              Check.PORT,
              Cause.HTTP_PORT,
              address + " answers in HTTP, not in Kafka's protocol.",
              "Use the port of a Kafka listener, not that of a dashboard, a schema registry or an"
                  + " HTTP proxy. A proxy in front of brokers must pass TCP through."));
    }
  }

  private void onPlainGreeting(Greeting greeting) {
    if (greeting.answer() == Answer.KAFKA) {
      fail(
          new Obstacle(
              Check.TLS,
              Cause.TLS_NOT_OFFERED,
              "The client uses TLS, but the listener at " + address + " has no TLS.",
              "Use the port of a listener with TLS. Or set security.protocol to PLAINTEXT or"
                  + " SASL_PLAINTEXT, and leave out the --tls options."));
    }
  }

  private Obstacle tlsRequired() {
    return new Obstacle(
        Check.TLS,
        Cause.TLS_REQUIRED,
        "The listener at " + address + " expects TLS, but the client sends plaintext.",
        "Set security.protocol to SSL or SASL_SSL, or give --tls or --tls-ca.");
  }

  private void onHandshakes(Optional<Throwable> ownFailure, Optional<OfferedTls> offered) {
    if (ownFailure.isPresent() && offered.isPresent()) {
      new TlsCauses(address, tls.orElseThrow().latest().certificates(), offered.get())
          .explain(ownFailure.get(), Instant.ofEpochMilli(Clock.SYSTEM.timestampMs()))
          .ifPresent(this::fail);
    }
  }

  private Obstacle unexplained(CompletableFuture<Greeting> own) {
    Throwable failure = own.handle((greeting, cause) -> cause).getNow(new SocketTimeoutException());
    if (failure instanceof SocketTimeoutException) {
      return new Obstacle(
          Check.PORT,
          Cause.NO_ANSWER,
          "%s accepts connections, but doesn't answer within %s s."
              .formatted(address, patience.toSeconds()),
          "Check that the broker isn't frozen or at its max.connections, and that a proxy or port"
              + " mapping leads to it. If its disk hangs, its /health/ready says so. For a slow"
              + " broker, raise --timeout.");
    }
    if (failure == null || String.valueOf(failure.getMessage()).contains("unrecognized SSL")) {
      return new Obstacle(
          Check.PORT,
          Cause.NOT_KAFKA,
          address + " answers, but not in Kafka's protocol.",
          "Use the port of a Kafka listener; the broker's setting listeners names it.");
    }
    return new Obstacle(
        Check.PORT,
        Cause.CONNECTION_CLOSED,
        address + " accepts connections, but closes them without an answer.",
        "Check that this is the port of a Kafka listener, and that the broker has started. Behind"
            + " a container's port mapping, the listener must be bound to 0.0.0.0. A broker also"
            + " closes connections beyond max.connections.per.ip, or while its disk is stalled,"
            + " which its /health/ready tells.");
  }

  private void fail(Obstacle obstacle) {
    verdict.completeExceptionally(obstacle);
  }

  private <T> CompletableFuture<T> start(Callable<T> probe) {
    CompletableFuture<T> result = new CompletableFuture<>();
    threads.execute(
        () -> {
          try {
            result.complete(probe.call());
          } catch (Exception failure) {
            result.completeExceptionally(failure);
          }
        });
    return result;
  }

  private static void awaitQuietly(CompletableFuture<?> end, long ms) throws InterruptedException {
    try {
      end.get(ms, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException noVerdict) {
      // The caller looks at the results.
    }
  }
}
