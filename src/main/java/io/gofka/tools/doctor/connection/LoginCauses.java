package io.gofka.tools.doctor.connection;

import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.Login;
import io.gofka.common.HostPort;
import io.gofka.common.Words;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Explains why a Kafka node that has told its API versions gives a client no metadata. */
record LoginCauses(HostPort address, ClientSecurity security) {
  /**
   * @param offered the listener's SASL mechanisms; empty if they are unknown
   */
  Obstacle explain(Throwable failure, Optional<List<String>> offered) {
    Optional<Kind> kind =
        Failures.original(failure) instanceof ClientException known
            ? Optional.of(known.kind())
            : Optional.empty();
    if (kind.equals(Optional.of(Kind.UNSUPPORTED))) {
      return new Obstacle(
          Check.LOGIN,
          Cause.CONTROLLER_LISTENER,
          address + " is the listener of a controller, which serves no clients.",
          "Use the address of a broker's listener.");
    }
    return offered
        .flatMap(this::mismatch)
        .or(() -> kind.flatMap(known -> ofKerberos(known, failure)))
        .or(() -> kind.flatMap(known -> ofAwsIam(known, failure)))
        .orElseGet(
            () -> kind.filter(Kind::isDenied).isPresent() ? refused(failure) : silent(failure));
  }

  private Optional<Obstacle> mismatch(List<String> offered) {
    if (security.login().isEmpty()) {
      return offered.isEmpty() ? Optional.empty() : Optional.of(required(offered));
    }
    if (offered.isEmpty()) {
      return Optional.of(
          new Obstacle(
              Check.LOGIN,
              Cause.LOGIN_NOT_OFFERED,
              "The client logs in by SASL, but the listener at " + address + " has no SASL.",
              "Use the port of a listener with SASL. Or set security.protocol to %s, and leave out --user."
                  .formatted(protocol())));
    }
    List<String> usable = security.login().get().mechanisms(security.tls().isPresent());
    if (!Collections.disjoint(usable, offered)) {
      return Optional.empty();
    }
    return Optional.of(
        new Obstacle(
            Check.LOGIN,
            Cause.MECHANISM_NOT_OFFERED,
            "The client uses %s, but the listener at %s offers only %s."
                .formatted(String.join(" or ", usable), address, Words.list(offered)),
            "Choose an offered mechanism with sasl.mechanism or --sasl-mechanism, or add the"
                + " client's mechanism to the broker's sasl.enabled.mechanisms."));
  }

  /** The client's own message has the remedy for each cause that it knows. */
  private Optional<Obstacle> ofKerberos(Kind kind, Throwable failure) {
    if (security.login().filter(Login::isKerberos).isEmpty()
        || !(Failures.original(failure) instanceof ClientException known && known.isOfLogin())) {
      return Optional.empty();
    }
    return Optional.of(
        new Obstacle(
            Check.LOGIN,
            kind.isDenied() ? Cause.LOGIN_REFUSED : Cause.NO_ANSWER,
            Failures.reason(failure) + ".",
            "To test Kerberos alone, run kinit, and then kvno with the broker's principal. The"
                + " broker's log says why it refuses a ticket."));
  }

  private Optional<Obstacle> ofAwsIam(Kind kind, Throwable failure) {
    if (security.login().filter(Login::isAwsIam).isEmpty()
        || !(Failures.original(failure) instanceof ClientException known && known.isOfLogin())) {
      return Optional.empty();
    }
    return Optional.of(
        new Obstacle(
            Check.LOGIN,
            kind.isDenied() ? Cause.LOGIN_REFUSED : Cause.NO_ANSWER,
            Failures.reason(failure) + ".",
            "Run 'aws sts get-caller-identity' to see whose keys this machine has. The IAM policy"
                + " must allow that identity kafka-cluster:Connect on this cluster."));
  }

  private Obstacle required(List<String> offered) {
    return new Obstacle(
        Check.LOGIN,
        Cause.LOGIN_REQUIRED,
        "The listener at %s requires a login by %s, and the client has none."
            .formatted(address, String.join(" or ", offered)),
        "Set security.protocol to SASL_%s, with sasl.mechanism and sasl.jaas.config, or give %s."
            .formatted(
                protocol(),
                offered.equals(List.of(Login.GSSAPI))
                    ? "--sasl-mechanism GSSAPI after kinit"
                    : "--user"));
  }

  private String protocol() {
    return security.tls().isPresent() ? "SSL" : "PLAINTEXT";
  }

  private Obstacle refused(Throwable failure) {
    return new Obstacle(
        Check.LOGIN,
        Cause.LOGIN_REFUSED,
        Failures.reason(failure) + ".",
        security.login().filter(Login::isBearer).isPresent()
            ? "Check the token's issuer, audience and end, and where the client gets it. The"
                + " broker's log says why it refuses a token."
            : "Check user and password. An administrator sets a password with 'gofka users set'.");
  }

  private Obstacle silent(Throwable failure) {
    return new Obstacle(
        Check.LOGIN,
        Cause.NO_ANSWER,
        "The broker at %s tells its API versions, but no metadata: %s."
            .formatted(address, Failures.reason(failure)),
        (security.login().filter(Login::isBearer).isPresent()
                ? "A likely cause is that the broker can't fetch the signing keys of the token's issuer; check its login.oauth.issuer and login.oauth.truststore. "
                : "")
            + "Read the broker's log. For a slow broker, raise --timeout.");
  }
}
