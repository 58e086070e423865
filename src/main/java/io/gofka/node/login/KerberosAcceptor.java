package io.gofka.node.login;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.common.kerberos.KerberosError;
import io.gofka.common.kerberos.KerberosOptions;
import io.gofka.platform.config.KerberosConfig;
import io.gofka.platform.security.sasl.LoginResult;
import io.gofka.platform.security.sasl.LoginResult.Accepted;
import io.gofka.platform.security.sasl.LoginResult.Challenge;
import io.gofka.platform.security.sasl.LoginResult.Refused;
import java.io.File;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/**
 * The server's side of GSSAPI (RFC 4752) for one listener. A ticket is checked with the keytab
 * alone, so the node never asks a KDC. The JDK reads the keytab again whenever its date changes.
 *
 * <p>For any thread that may block.
 */
final class KerberosAcceptor {
  private final KerberosConfig config;

  KerberosAcceptor(KerberosConfig config) {
    this.config = config;
  }

  /** Why no ticket can be checked now, with the remedy; empty when tickets can be checked. */
  Optional<String> obstacle() {
    if (Boolean.getBoolean(KerberosOptions.NATIVE_PROPERTY)) {
      return Optional.of(
          "Gofka uses the JDK's own Kerberos; remove -D" + KerberosOptions.NATIVE_PROPERTY);
    }
    if (ModuleLayer.boot().findModule("jdk.security.jgss").isEmpty()) {
      return Optional.of("this Java lacks the module jdk.security.jgss; use a whole JDK");
    }
    if (!Files.isRegularFile(config.keytab()) || !Files.isReadable(config.keytab())) {
      return Optional.of(
          "the keytab %s can't be read; correct the JAAS option keyTab, or the file's permissions"
              .formatted(config.keytab()));
    }
    try {
      return principal()
          .filter(own -> keytab().getKeys(own).length == 0)
          .map(
              own ->
                  "the keytab %s has no usable key of %s; compare the JAAS option principal with 'klist -ek %1$s'"
                      .formatted(config.keytab(), own));
    } catch (IllegalArgumentException noPrincipal) {
      return Optional.of(
          "the JAAS option principal must have the form SERVICE/HOST@REALM, not " + ownName());
    }
  }

  /**
   * Evaluates the first message of a client, which has its ticket.
   *
   * @throws ApiException when the client should try again
   */
  LoginResult begin(String message) {
    Optional<String> obstacle = obstacle();
    if (obstacle.isPresent()) { // Perhaps the file is being replaced.
      throw new ApiException(ErrorCode.NETWORK_EXCEPTION, obstacle.get());
    }
    return new Exchange().evaluate(message);
  }

  private Optional<KerberosPrincipal> principal() {
    return config.principal().map(KerberosPrincipal::new);
  }

  private KeyTab keytab() {
    File file = config.keytab().toFile();
    return principal()
        .map(own -> KeyTab.getInstance(own, file))
        .orElseGet(() -> KeyTab.getUnboundInstance(file));
  }

  private String ownName() {
    return config.principal().orElse(config.service() + "/HOST");
  }

  /** Empty when krb5.conf has none; the rule DEFAULT applies to nobody then. */
  private static String defaultRealm() {
    try {
      return new KerberosPrincipal("any").getRealm();
    } catch (IllegalArgumentException none) {
      return "";
    }
  }

  /** One login. Its messages are evaluated one after the other. */
  private final class Exchange implements LoginResult.Continuation {
    private final Subject subject = new Subject();
    private SaslServer server;

    /** The principal that the ticket has proved. */
    private String proved = "";

    Exchange() {
      principal().ifPresent(subject.getPrincipals()::add);
      subject.getPrivateCredentials().add(keytab());
    }

    @Override
    public LoginResult evaluate(String message) {
      byte[] answer;
      try {
        answer =
            Subject.callAs(subject, () -> server().evaluateResponse(message.getBytes(ISO_8859_1)));
      } catch (CompletionException failure) {
        return refusal(failure); // Also wraps the unchecked exceptions of the JDK's parsers.
      }
      String text = answer == null ? "" : new String(answer, ISO_8859_1);
      return server.isComplete() ? user() : new Challenge("", text, Optional.of(this));
    }

    /** Without a host name, the JDK takes the subject's principals, and asks no name server. */
    private SaslServer server() throws SaslException {
      if (server == null) {
        server =
            Sasl.createSaslServer(
                KerberosOptions.MECHANISM, config.service(), null, Map.of(), this::authorize);
      }
      return server;
    }

    /** Ignores the authorization id, as Kafka does: kafka-python sends the service's name there. */
    private void authorize(Callback[] callbacks) {
      AuthorizeCallback names = (AuthorizeCallback) callbacks[0];
      proved = names.getAuthenticationID();
      names.setAuthorized(true);
    }

    private LoginResult user() {
      String realm = defaultRealm();
      Optional<String> user = config.rules().userOf(proved, realm);
      if (user.isPresent()) {
        return Accepted.user(user.get(), "");
      }
      return Refused.because(
          proved,
          "no rule gives a user's name for %s; add a rule to the node's sasl.kerberos.principal.to.local.rules%s"
              .formatted(
                  ClientName.shown(proved),
                  realm.isEmpty() ? ", or default_realm to its krb5.conf" : ""));
    }

    private Refused refusal(Exception failure) {
      String detail = KerberosError.detail(failure);
      String reason =
          switch (KerberosError.of(failure)) {
            case CLOCK ->
                "the clocks of client, KDC and node differ too much; set them right, as by NTP";
            case WRONG_KEY ->
                "the ticket is for another service, or the node's keytab lacks the ticket's key; the ticket must be for %s (check the client's %s), and the keytab must have that principal's current key"
                    .formatted(ownName(), KerberosOptions.SERVICE_SETTING);
            case EXPIRED_TICKET ->
                "the ticket has expired; get a new ticket with kinit, or set the node's clock right";
            // Two honest clients can choose the same microsecond, so Kafka lets them try again,
            // too.
            case REPLAY ->
                throw new ApiException(
                    ErrorCode.NETWORK_EXCEPTION, "its Kerberos message has been used before");
            default ->
                "the client's message is no valid Kerberos login for %s; check the client's %s, and the node's log"
                    .formatted(ownName(), KerberosOptions.SERVICE_SETTING);
          };
      return new Refused(proved, reason, reason + " (" + detail + ")");
    }
  }
}
