package io.gofka.mirror.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.connection.ChangingSecret;
import io.gofka.client.connection.ChangingSecret.Limits;
import io.gofka.client.connection.ChangingSecret.Value;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientSettings.Pauses;
import io.gofka.client.connection.Secret;
import io.gofka.common.Clock;
import io.gofka.platform.bucket.AwsIdentity;
import io.gofka.platform.bucket.AwsSigner;
import io.gofka.platform.config.BrokerSaslKeys;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * What a client sends to Amazon MSK at each login: a request for {@code kafka-cluster:Connect} with
 * a new signature (AWS Signature Version 4). For any thread.
 *
 * <p>Whoever gets a signature can log in with it for 15 minutes. So each host is checked, also the
 * hosts that the source names as its brokers.
 */
final class MskSignatures implements Secret {
  private static final String SERVICE = "kafka-cluster";
  private static final Map<String, String> CONNECT = Map.of("Action", "kafka-cluster:Connect");
  private static final Duration LIFETIME = Duration.ofMinutes(15);
  private static final String AGENT = "gofka";
  private static final Limits LIMITS = new Limits(15_000, new Pauses(500, 5_000));

  private final boolean isBearer;
  private final AwsIdentity identity;
  private final LoginMachine machine;
  private final Clock clock;
  private final Map<String, Secret> byHost = new ConcurrentHashMap<>();
  private Optional<AwsSigner> signer = Optional.empty();

  /**
   * @param isBearer whether the mechanism is OAUTHBEARER, and not AWS_MSK_IAM
   */
  MskSignatures(boolean isBearer, AwsIdentity identity, LoginMachine machine, Clock clock) {
    this.isBearer = isBearer;
    this.identity = identity;
    this.machine = machine;
    this.clock = clock;
  }

  @Override
  public CompletableFuture<String> get() {
    return CompletableFuture.failedFuture(
        refusal("AWS IAM is only for Kafka's protocol; give a password or a token for HTTP"));
  }

  @Override
  public Secret forHost(String host) {
    if (!machine.awsHosts().test(host)) {
      String why =
          "%s signs for no such host; add %s to %s on each broker"
              .formatted(
                  machine.name(), host, BrokerSaslKeys.GOFKA_MIRROR_ALLOWED_AWS_HOSTS.name());
      return () -> CompletableFuture.failedFuture(refusal(why));
    }
    return byHost.computeIfAbsent(
        host,
        any ->
            new ChangingSecret(
                "AWS IAM on " + machine.name(), () -> new Value(sign(host), 0, 0), LIMITS, clock));
  }

  /** Blocks. */
  private String sign(String host) {
    try {
      AwsSigner aws = signer();
      String region = aws.regionOf(host);
      String signedHost = isBearer ? "kafka." + region + ".amazonaws.com" : host;
      Map<String, String> query = aws.presign(SERVICE, region, signedHost, CONNECT, LIFETIME);
      return isBearer ? token(signedHost, query) : payload(signedHost, query);
    } catch (IllegalArgumentException noKeys) {
      throw refusal(noKeys.getMessage());
    } catch (NoClassDefFoundError missing) {
      throw refusal(
          "it needs the AWS SDK: run gofka.jar, or add its modules sts and apache5-client");
    }
  }

  /** Loads the AWS SDK, which takes a second. */
  private synchronized AwsSigner signer() {
    if (signer.isEmpty()) {
      signer = Optional.of(new AwsSigner(identity, clock));
    }
    return signer.get();
  }

  private static String payload(String host, Map<String, String> query) {
    JsonObject payload = JsonObject.of("version", "2020_10_22", "host", host, "user-agent", AGENT);
    query.forEach((name, value) -> payload.put(name.toLowerCase(Locale.ROOT), value));
    return payload.encode();
  }

  private static String token(String host, Map<String, String> query) {
    String url =
        query.entrySet().stream()
            .map(it -> it.getKey() + "=" + URLEncoder.encode(it.getValue(), UTF_8))
            .collect(Collectors.joining("&", "https://" + host + "/?", "&User-Agent=" + AGENT));
    return Base64.getUrlEncoder().withoutPadding().encodeToString(url.getBytes(UTF_8));
  }

  private static ClientException refusal(String why) {
    return new ClientException(ClientException.Kind.LOGIN_REFUSED, why);
  }
}
