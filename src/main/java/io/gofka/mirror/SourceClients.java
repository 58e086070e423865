package io.gofka.mirror;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.ClientTls;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Login;
import io.gofka.client.connection.Secret;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.client.security.JaasLogin;
import io.gofka.client.security.SaslProperties;
import io.gofka.client.security.Secrets;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.internals.Contexts;
import io.gofka.metadata.decision.MirrorDecisions;
import io.gofka.mirror.login.KerberosSourceLogin;
import io.gofka.mirror.login.LoginMachine;
import io.gofka.mirror.login.MskLogin;
import io.gofka.mirror.login.OAuthLogin;
import io.gofka.mirror.login.ReferencedKey;
import io.gofka.mirror.login.SecretReferences;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataResponse;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * Makes clients of a mirror's source. The secrets among the properties may be references, which are
 * resolved for each login.
 */
public final class SourceClients {
  /** Less than the command line waits for a broker by default. */
  private static final int MAX_PROBE_MS = 20_000;

  private final LoginMachine machine;

  public SourceClients(LoginMachine machine) {
    this.machine = machine;
  }

  /**
   * @throws IllegalArgumentException for a wrong login, or a login that the machine doesn't allow
   */
  public ClientBuilder builder(String mirror, String source, Map<String, String> properties) {
    SecretReferences.check(properties);
    Map<String, String> rest = new HashMap<>(properties);
    rest.putIfAbsent("client.id", "gofka-mirror-" + mirror);
    Optional<Login> login =
        MskLogin.find(properties)
            .map(msk -> msk.login(machine, Clock.SYSTEM))
            .or(() -> OAuthLogin.find(properties).map(oauth -> oauth.login(machine)))
            .or(() -> byKerberos(properties));
    if (login.isPresent()) {
      rest.keySet().removeIf(name -> name.startsWith("sasl."));
    } else {
      login = withReferencedPassword(properties);
      login.ifPresent(found -> rest.remove(SaslProperties.JAAS));
    }
    Optional<ClientTls> tls = Optional.empty();
    if (ReferencedKey.isIn(properties)) {
      tls = Optional.of(ReferencedKey.tls(properties, machine));
      rest.keySet().removeIf(name -> name.startsWith("ssl."));
    }
    ClientBuilder client =
        new ClientBuilder(source)
            .security(new ClientSecurity(tls, login, Optional.empty(), machine::refusalOf));
    client.properties(rest);
    return client;
  }

  /** Must take every login that the client would read as a login by Kerberos. */
  private Optional<Login> byKerberos(Map<String, String> properties) {
    Optional<String> mechanism =
        Optional.ofNullable(properties.get(SaslProperties.MECHANISM))
            .map(name -> name.strip().toUpperCase(Locale.ROOT))
            .filter(name -> !name.isEmpty());
    return SaslProperties.asksForKerberos(properties, mechanism)
        ? Optional.of(KerberosSourceLogin.login(properties, machine))
        : Optional.empty();
  }

  private Optional<Login> withReferencedPassword(Map<String, String> properties) {
    return Optional.ofNullable(properties.get(SaslProperties.JAAS))
        .flatMap(JaasLogin::parse)
        .filter(login -> SecretReferences.isReference(login.secret().get().join()))
        .map(
            login -> {
              Secret password =
                  Secrets.password(
                      "the password's reference on " + machine.name(),
                      () -> machine.passwords().apply(login.secret().get().join()));
              return new Login(login.user(), password, Optional.empty(), login.isToken(), Map.of());
            });
  }

  /** Logs in with the request's properties, never with stored ones. Call it on the loop. */
  Future<String> clusterId(AlterMirrorRequest request, ClientLoop loop) {
    String addresses = MirrorDecisions.addresses(request.source());
    Map<String, String> properties =
        MirrorDecisions.properties(
            Objects.requireNonNullElse(request.clientProperties(), List.of()));
    return loop.call(() -> clusterId(builder(request.name(), addresses, properties).cluster(loop)))
        .recover(cause -> Future.failedFuture(unusable(cause)));
  }

  /** Asks once: a source that expects a login closes every connection at this request. */
  private static Future<String> clusterId(Cluster source) {
    return Contexts.timeout(
            source
                .askOnce(
                    new Call<>(
                        ApiKey.METADATA,
                        version -> new MetadataRequest().allowAutoTopicCreation(version < 4),
                        MetadataResponse.class))
                .map(answer -> Objects.requireNonNullElse(answer.clusterId(), "")),
            MAX_PROBE_MS)
        .eventually(source::close);
  }

  private ApiException unusable(Throwable cause) {
    boolean isLogin =
        cause instanceof ClientException failure
            && failure.kind() == ClientException.Kind.LOGIN_REFUSED;
    String why =
        cause instanceof TimeoutException
            ? "no answer within " + MAX_PROBE_MS / 1_000 + " s"
            : String.valueOf(cause.getMessage()).replaceFirst("\\.$", "");
    return new ApiException(
        isLogin ? ErrorCode.SASL_AUTHENTICATION_FAILED : ErrorCode.INVALID_CONFIG,
        "The source can't be used from %s: %s. Check --source and --source-config."
            .formatted(machine.name(), why));
  }
}
