package io.gofka.broker.network;

import io.gofka.broker.api.RequestContext.Connection;
import io.gofka.platform.security.sasl.LoginResult;
import io.gofka.platform.security.sasl.LoginResult.Refused;
import io.gofka.platform.security.sasl.SaslSettings;
import io.gofka.platform.security.sasl.SaslStep;
import io.vertx.core.Future;
import java.util.function.Function;

/**
 * How the connections of a SASL listener log in.
 *
 * @param evaluate checks one message of a client; fails when that isn't possible at the moment
 * @param failures is told of each failed login
 */
public record ListenerLogin(
    SaslSettings settings, Function<SaslStep, Future<LoginResult>> evaluate, Failures failures) {
  /** Called on the loops of all connections. */
  @FunctionalInterface
  public interface Failures {
    /**
     * @param mechanism empty when the client has not chosen one
     */
    void failed(Connection client, String mechanism, Refused refusal);
  }
}
