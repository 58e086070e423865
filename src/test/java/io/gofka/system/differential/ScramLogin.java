package io.gofka.system.differential;

import java.security.NoSuchAlgorithmException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;

/** A login by Kafka's SCRAM client, which also checks the broker's proof. */
record ScramLogin(ScramMechanism mechanism, String user, String password, boolean isToken) {
  /** Returns the connection if the broker accepts the login. */
  Optional<Session.Connection> compare(Session session) {
    session.mask("authBytes");
    Session.Connection connection = session.newConnectionWithoutLogin(session.anyNode());
    connection.compare(new SaslHandshakeRequestData().setMechanism(mechanism.mechanismName()), 1);
    int version = session.draw().version(ApiKeys.SASL_AUTHENTICATE);
    try {
      var client =
          new ScramSaslClient(mechanism, callbacks -> Stream.of(callbacks).forEach(this::fill));
      byte[] next = client.evaluateChallenge(new byte[0]);
      for (int sent = 0; !client.isComplete(); sent++) {
        var answer =
            connection
                .send(
                    new SaslAuthenticateRequestData().setAuthBytes(next),
                    version,
                    SaslAuthenticateResponseData.class)
                .get();
        if (answer.errorCode() != 0) {
          return Optional.empty();
        }
        // What is left of a token's life depends on the clock.
        answer.setSessionLifetimeMs(Long.signum(answer.sessionLifetimeMs()));
        next = client.evaluateChallenge(answer.authBytes());
        if (sent == 0) {
          Deviation.requireRow("refuses an unknown SCRAM user");
          session.forgetLastAnswer();
        }
      }
      return Optional.of(connection);
    } catch (SaslException | NoSuchAlgorithmException failure) {
      throw new AssertionError(this + " failed in the client", failure);
    }
  }

  private void fill(Callback callback) {
    switch (callback) {
      case NameCallback name -> name.setName(user);
      case PasswordCallback secret -> secret.setPassword(password.toCharArray());
      case ScramExtensionsCallback extensions when isToken ->
          extensions.extensions(Map.of("tokenauth", "true"));
      default -> {}
    }
  }
}
