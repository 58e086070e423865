package io.gofka.node.login;

import io.gofka.node.StartException;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.KerberosConfig;
import io.gofka.platform.security.sasl.LoginResult;
import io.gofka.platform.security.sasl.LoginResult.Challenge;
import io.gofka.platform.security.sasl.LoginResult.Continuation;
import io.gofka.platform.security.sasl.SaslStep;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Evaluates the GSSAPI messages of a node. They have threads and a queue of their own, so that a
 * keytab on a slow disk delays no other mechanism. Confined to the loop of {@link LoginVerticle}.
 */
final class KerberosLogins {
  private static final int THREADS = 2;

  private final BrokerConfig config;
  private final WorkerExecutor workers;
  private final Map<String, KerberosAcceptor> acceptorsByListener = new HashMap<>();
  private int waiting;

  KerberosLogins(Vertx vertx, BrokerConfig config) {
    this.config = config;
    this.workers = vertx.createSharedWorkerExecutor("gofka-kerberos", THREADS);
  }

  /** Fails with a {@link StartException} if the listener's keytab can't be used. */
  Future<Void> check(String listener) {
    return workers
        .executeBlocking(acceptor(listener)::obstacle, false)
        .compose(
            obstacle ->
                obstacle.isEmpty()
                    ? Future.succeededFuture()
                    : Future.failedFuture(
                        new StartException(
                            "The listener %s can't offer GSSAPI: %s."
                                .formatted(listener, obstacle.get()))));
  }

  Future<LoginResult> evaluate(SaslStep step) {
    if (waiting >= LoginVerticle.MAX_WAITING) {
      return Future.failedFuture(LoginVerticle.tooMany());
    }
    Optional<Continuation> begun = step.challenge().flatMap(Challenge::continuation);
    Continuation exchange = begun.orElse(acceptor(step.listener())::begin);
    waiting++;
    return workers
        .executeBlocking(() -> exchange.evaluate(step.message()), false)
        .andThen(done -> waiting--);
  }

  private KerberosAcceptor acceptor(String listener) {
    return acceptorsByListener.computeIfAbsent(
        listener, name -> new KerberosAcceptor(KerberosConfig.of(config.listener(name))));
  }
}
