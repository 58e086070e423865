package io.gofka.mirror;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Login;
import io.gofka.client.connection.Secret;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.client.security.JaasLogin;
import io.gofka.client.security.SaslProperties;
import io.gofka.client.security.Secrets;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.decision.MirrorDecisions;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataResponse;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Makes clients of a mirror's source. The password in {@code sasl.jaas.config} may be a reference,
 * which is resolved for each login. Nothing else may, since messages repeat other properties.
 */
public final class SourceClients {
  /** Less than the command line waits for a broker by default. */
  private static final int MAX_PROBE_MS = 20_000;

  private static final Pattern REFERENCE = Pattern.compile("\\$\\{[A-Za-z_][\\w.-]*:[^}]*}");

  private final String machine;
  private final UnaryOperator<String> references;

  /**
   * @param machine where references are resolved, for messages
   * @param references gives the value of one, or throws an IllegalArgumentException; may block
   */
  public SourceClients(String machine, UnaryOperator<String> references) {
    this.machine = machine;
    this.references = references;
  }

  /**
   * @throws IllegalArgumentException if a property or the user's name is a reference
   */
  public static void checkReferences(Map<String, String> properties) {
    Map<String, String> texts = new HashMap<>(properties);
    login(properties).ifPresent(login -> texts.put("the user's name", login.user()));
    texts.forEach(
        (name, text) -> {
          if (REFERENCE.matcher(text).matches()) {
            throw new IllegalArgumentException(
                "Only the password in sasl.jaas.config can be a reference, not " + name);
          }
        });
  }

  private static Optional<Login> login(Map<String, String> properties) {
    return Optional.ofNullable(properties.get(SaslProperties.JAAS)).flatMap(JaasLogin::parse);
  }

  /**
   * @throws IllegalArgumentException see {@link #checkReferences}
   */
  public ClientBuilder builder(String mirror, String source, Map<String, String> properties) {
    checkReferences(properties);
    ClientBuilder client = new ClientBuilder(source);
    Map<String, String> rest = new HashMap<>(properties);
    rest.putIfAbsent("client.id", "gofka-mirror-" + mirror);
    for (Login login : login(properties).stream().toList()) {
      String text = login.secret().get().join();
      if (REFERENCE.matcher(text).matches()) {
        Secret password =
            Secrets.password(
                "the password's reference on " + machine, () -> references.apply(text));
        rest.remove(SaslProperties.JAAS);
        client.security(
            ClientSecurity.NONE.withLogin(
                new Login(login.user(), password, Optional.empty(), login.isToken(), Map.of())));
      }
    }
    client.properties(rest);
    return client;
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
    return source
        .askOnce(
            new Call<>(
                ApiKey.METADATA,
                version -> new MetadataRequest().allowAutoTopicCreation(version < 4),
                MetadataResponse.class))
        .map(answer -> Objects.requireNonNullElse(answer.clusterId(), ""))
        .timeout(MAX_PROBE_MS, TimeUnit.MILLISECONDS)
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
            .formatted(machine, why));
  }
}
