package io.gofka.platform.bucket;

import io.gofka.common.Clock;
import io.gofka.common.http.Variables;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.profiles.ProfileFileSupplier;
import software.amazon.awssdk.regions.Region;

/**
 * Signs requests to other services of AWS than S3, with the keys that a bucket's client finds.
 * Blocks; for any number of threads. Each failure is an IllegalArgumentException without secrets.
 */
public final class AwsSigner {
  /** Providers keep connections, and a signer is never closed. So all signers share them. */
  private static final class Shared {
    static final AwsCredentialsProvider CHAIN = S3Credentials.defaultChain();
  }

  /** Shared, too. Has only the profiles that have given keys. */
  private static final Map<String, AwsCredentialsProvider> PROFILES = new ConcurrentHashMap<>();

  private final Variables variables;
  private final Clock clock;
  private final S3Credentials own;
  private final Optional<AwsRoleKeys> role;

  public AwsSigner(AwsIdentity identity, Clock clock) {
    this.clock = clock;
    variables = new Variables(identity.environment());
    own =
        new S3Credentials(
            variables,
            identity
                .profile()
                .<AwsCredentialsProvider>map(name -> () -> ofProfile(name))
                .or(() -> identity.awsCredentials() ? Optional.of(Shared.CHAIN) : Optional.empty()),
            () ->
                new IllegalArgumentException(
                    "there are no keys; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or allow"
                        + " roles with gofka.remote.credentials=aws, or --aws-role for a command"),
            causes -> new IllegalArgumentException("no profile or role has keys: " + causes));
    role = identity.role().map(it -> new AwsRoleKeys(it, own, variables, clock));
  }

  private static AwsCredentials ofProfile(String name) {
    return PROFILES.computeIfAbsent(name, AwsSigner::workingProfile).resolveCredentials();
  }

  /** Follows changes of the files, where other programs renew keys. */
  private static AwsCredentialsProvider workingProfile(String name) {
    S3Connections.useForCredentials();
    var provider =
        ProfileCredentialsProvider.builder()
            .profileName(name)
            .profileFile(ProfileFileSupplier.defaultSupplier())
            .build();
    try {
      var _ = provider.resolveCredentials();
      return provider;
    } catch (RuntimeException failed) {
      provider.close();
      throw failed;
    }
  }

  /**
   * The last region in a host's name, since the name of a cluster comes before it and may have a
   * region, too. Or else the machine's region. No metadata service is asked.
   */
  public String regionOf(String host) {
    return Region.regions().stream()
        .map(Region::id)
        .filter(host::contains)
        .max(Comparator.<String>comparingInt(host::lastIndexOf).thenComparingInt(String::length))
        .or(
            () ->
                variables
                    .first("aws.region", "AWS_REGION", "AWS_DEFAULT_REGION")
                    .map(Variables.Variable::value))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "the name " + host + " has no region; set AWS_REGION"));
  }

  /** The query of a GET of {@code https://host/}, with its signature. */
  public Map<String, String> presign(
      String service, String region, String host, Map<String, String> query, Duration lifetime) {
    AwsCredentials keys = role.map(it -> it.current(region)).orElseGet(own::resolveCredentials);
    var request = SdkHttpRequest.builder().method(SdkHttpMethod.GET).protocol("https").host(host);
    query.forEach(request::putRawQueryParameter);
    var now = java.time.Clock.fixed(Instant.ofEpochMilli(clock.timestampMs()), ZoneOffset.UTC);
    Map<String, String> signed = new LinkedHashMap<>();
    AwsV4HttpSigner.create()
        .sign(
            signing ->
                signing
                    .identity(keys)
                    .request(request.build())
                    .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                    .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                    .putProperty(
                        AwsV4HttpSigner.AUTH_LOCATION, AwsV4HttpSigner.AuthLocation.QUERY_STRING)
                    .putProperty(AwsV4HttpSigner.EXPIRATION_DURATION, lifetime)
                    .putProperty(AwsV4HttpSigner.SIGNING_CLOCK, now))
        .request()
        .forEachRawQueryParameter((name, values) -> signed.put(name, values.get(0)));
    return signed;
  }
}
