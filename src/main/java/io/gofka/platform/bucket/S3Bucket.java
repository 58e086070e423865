package io.gofka.platform.bucket;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.common.http.HttpProxy;
import io.gofka.common.http.Variables;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.TlsException;
import io.gofka.common.tls.TlsSettings;
import io.gofka.platform.config.RemoteConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.TlsTrustManagersProvider;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/**
 * A bucket through S3's API, with the AWS SDK. It asks for nothing that compatible servers lack: no
 * newer checksums, no chunked encoding, no deletes in bulk. Region and defaults mode are never
 * discovered, which would ask a cloud's metadata service.
 */
final class S3Bucket implements Bucket {
  static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final String CA_BUNDLE = "AWS_CA_BUNDLE";
  private static final int MAX_ATTEMPTS = 3;
  private static final int MAX_CONNECTIONS = 1024;

  private final RemoteConfig config;
  private final Duration timeout;
  private final BucketFailures failures;
  private final Optional<FileTls> trust;
  private final S3Connections http;
  private final S3Credentials credentials;
  private final ScheduledThreadPoolExecutor timer = BucketCall.newTimer();

  /** The SDK prepares each request on the thread of its caller. */
  private final Map<Thread, BucketCall> running = new ConcurrentHashMap<>();

  /** A client for each of {@link BucketAddress#regions}. */
  private final List<S3Client> clients;

  /** All clients at first, and later only the client whose region the server has accepted. */
  private volatile List<S3Client> candidates;

  static Bucket open(RemoteConfig config, Map<String, String> environment) {
    return new S3Bucket(config, environment, S3Credentials::defaultChain, CALL_TIMEOUT);
  }

  S3Bucket(
      RemoteConfig config,
      Map<String, String> environment,
      Supplier<AwsCredentialsProvider> awsChain,
      Duration timeout) {
    this.config = config;
    this.timeout = timeout;
    var variables = new Variables(environment);
    var address = new BucketAddress(config, environment);
    failures = new BucketFailures(config, address, Optional.empty());
    trust = address.usesTls() ? trustIn(variables) : Optional.empty();
    credentials =
        new S3Credentials(
            variables,
            config.awsCredentials() ? Optional.of(awsChain.get()) : Optional.empty(),
            failures::noKeys,
            failures::noKeysInChain);
    boolean isLocal =
        address.endpoint().filter(uri -> HttpProxy.isLoopback(uri.getHost())).isPresent();
    http =
        new S3Connections(
            isLocal ? Optional.empty() : HttpProxy.find(variables, address.usesTls()),
            this::connections);
    clients = address.regions().stream().map(region -> client(address, region)).toList();
    candidates = clients;
  }

  private SdkHttpClient connections(Apache5HttpClient.Builder builder) {
    return builder
        .connectionTimeout(CONNECT_TIMEOUT)
        .socketTimeout(CALL_TIMEOUT)
        .maxConnections(MAX_CONNECTIONS)
        .tlsTrustManagersProvider(
            trust.<TlsTrustManagersProvider>map(tls -> tls::trustManagers).orElse(null))
        .build();
  }

  private S3Client client(BucketAddress address, String region) {
    return S3Client.builder()
        .httpClient(new AbortingClient())
        .region(Region.of(region))
        .defaultsMode(DefaultsMode.STANDARD)
        .endpointOverride(address.endpoint().orElse(null))
        .forcePathStyle(address.isPathStyle())
        .credentialsProvider(credentials)
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .serviceConfiguration(service -> service.chunkedEncodingEnabled(false))
        .overrideConfiguration(
            client ->
                client
                    .defaultProfileFile(ProfileFile.aggregator().build())
                    .retryStrategy(
                        AwsRetryStrategy.standardRetryStrategy().toBuilder()
                            .maxAttempts(MAX_ATTEMPTS)
                            .build()))
        .build();
  }

  private Optional<FileTls> trustIn(Variables variables) {
    boolean isSet = !config.truststore().isEmpty();
    String path = isSet ? config.truststore() : variables.text(CA_BUNDLE);
    var settings =
        new TlsSettings(
            name -> Optional.of(path).filter(any -> name.equals("ssl.truststore.location")),
            name -> isSet ? RemoteConfig.TRUSTSTORE : CA_BUNDLE);
    try {
      return Optional.of(settings)
          .filter(TlsSettings::hasTrust)
          .map(it -> FileTls.load(it, "The bucket's client"));
    } catch (TlsException unusable) {
      throw failures.noTrust(unusable.getMessage());
    }
  }

  @Override
  public void put(String key, Source source, long position, int length, byte[] md5)
      throws IOException {
    SourceRange range = new SourceRange(source, position, length);
    try {
      call(
          "put",
          key,
          (s3, call) -> {
            String tag =
                s3.putObject(
                        request ->
                            request
                                .bucket(config.bucket())
                                .key(config.prefix() + key)
                                .serverSideEncryption(config.requests().encryption().orElse(null))
                                .ssekmsKeyId(config.requests().kmsKeyId().orElse(null))
                                .contentMD5(Base64.getEncoder().encodeToString(md5)),
                        RequestBody.fromContentProvider(
                            () -> range.open(call), length, "application/octet-stream"))
                    .eTag();
            return required(tag);
          });
    } catch (BucketException failed) {
      range.rethrowFailure();
      throw failed;
    }
  }

  @Override
  public long get(String key, long position, ByteBuffer target) {
    String range = "bytes=" + position + "-" + (position + target.remaining() - 1);
    return call(
        "get",
        key,
        (s3, call) ->
            s3.getObject(
                request -> request.bucket(config.bucket()).key(config.prefix() + key).range(range),
                (GetObjectResponse response, AbortableInputStream body) -> {
                  String served = required(response.contentRange());
                  if (!served.matches("bytes " + position + "-\\d+/\\d{1,18}")) {
                    throw failures.notS3();
                  }
                  long size = Long.parseLong(served.substring(served.indexOf('/') + 1));
                  download(body, (int) Math.min(target.remaining(), size - position), target, call);
                  return size;
                }));
  }

  private static void download(InputStream body, int length, ByteBuffer target, BucketCall call) {
    ByteBuffer rest = target.slice().limit(length);
    byte[] part = new byte[Math.min(length, 64 << 10)];
    try {
      while (rest.hasRemaining()) {
        int read = body.read(part, 0, Math.min(part.length, rest.remaining()));
        if (read < 0) {
          throw new IOException("the answer ends early");
        }
        rest.put(part, 0, read);
        call.onTransferred(read);
      }
    } catch (IOException broken) {
      throw RetryableException.create("download", broken);
    }
    target.position(target.position() + length);
  }

  @Override
  public Page list(String prefix, Depth depth, String token) {
    int skipped = config.prefix().length();
    return call(
        "list",
        prefix,
        (s3, call) -> {
          ListObjectsV2Response page =
              s3.listObjectsV2(
                  request ->
                      request
                          .bucket(config.bucket())
                          .prefix(config.prefix() + prefix)
                          .delimiter(depth == Depth.ONE_LEVEL ? "/" : null)
                          .continuationToken(token.equals(NO_TOKEN) ? null : token));
          return new Page(
              page.contents().stream()
                  .map(
                      each ->
                          new Entry(
                              each.key().substring(skipped),
                              each.size(),
                              each.lastModified().toEpochMilli(),
                              Objects.requireNonNullElse(
                                  each.storageClassAsString(), Entry.STANDARD)))
                  .toList(),
              page.commonPrefixes().stream().map(each -> each.prefix().substring(skipped)).toList(),
              required(page.isTruncated()) ? required(page.nextContinuationToken()) : NO_TOKEN);
        });
  }

  @Override
  public void delete(String key) {
    try {
      call(
          "delete",
          key,
          (s3, call) ->
              s3.deleteObject(
                  request -> request.bucket(config.bucket()).key(config.prefix() + key)));
    } catch (BucketException failed) {
      if (!failed.isMissingObject()) { // Amazon doesn't report that, but other servers do.
        throw failed;
      }
    }
  }

  /** A get would move an object of Intelligent-Tiering back to the most expensive tier. */
  @Override
  public boolean isArchived(Entry object) {
    if (!object.storageClass().equals(Entry.INTELLIGENT_TIERING)) {
      return Bucket.super.isArchived(object);
    }
    String key = config.prefix() + object.key();
    return call(
        "get",
        object.key(),
        (s3, call) ->
            s3.headObject(request -> request.bucket(config.bucket()).key(key)).archiveStatus()
                != null);
  }

  @Override
  public Versioning versioning() {
    return call(
        BucketFailures.VERSIONING,
        "",
        (s3, call) -> {
          String status =
              s3.getBucketVersioning(request -> request.bucket(config.bucket())).statusAsString();
          return switch (Objects.requireNonNullElse(status, "")) {
            case "Enabled" -> Versioning.ON;
            case "Suspended" -> Versioning.SUSPENDED;
            default -> Versioning.OFF;
          };
        });
  }

  @Override
  public void close() {
    timer.shutdownNow();
    running.values().forEach(BucketCall::expire);
    clients.forEach(S3Client::close);
    http.close();
  }

  /** No cause is passed on: the messages of servers can contain the access key. */
  @CanIgnoreReturnValue
  private <T> T call(String action, String key, BiFunction<S3Client, BucketCall, T> request) {
    BucketCall call = new BucketCall(timer, timeout);
    running.put(Thread.currentThread(), call);
    try (call) {
      call.renewDeadline();
      return inItsRegion(s3 -> request.apply(s3, call));
    } catch (AwsServiceException refused) {
      throw failures
          .through(call.proxy())
          .ofAnswer(action, config.prefix() + key, refusal(refused));
    } catch (RuntimeException failed) {
      if (timer.isShutdown()) {
        throw new BucketException("The call has ended because the broker is stopping.");
      }
      trust.ifPresent(FileTls::latest); // The server may have a new CA, and the file too.
      BucketFailures ofCall = failures.through(call.proxy());
      throw call.isExpired() ? ofCall.timeout(timeout) : ofCall.of(failed);
    } finally {
      running.remove(Thread.currentThread());
    }
  }

  /** If all regions refuse, a refused signature says more than a wrong region. */
  private <T> T inItsRegion(Function<S3Client, T> request) {
    List<AwsServiceException> refusals = new ArrayList<>(0);
    for (S3Client client : candidates) {
      try {
        T answer = request.apply(client);
        candidates = List.of(client);
        return answer;
      } catch (AwsServiceException refused) {
        if (!refusal(refused).mayBeWrongRegion()) {
          throw refused;
        }
        refusals.add(refused);
      }
    }
    throw refusals.stream()
        .filter(refused -> !refusal(refused).isWrongRegion())
        .findFirst()
        .orElse(refusals.get(0));
  }

  private Refusal refusal(AwsServiceException refused) {
    var details = refused.awsErrorDetails();
    return new Refusal(
        refused.statusCode(),
        Refusal.shown(details.errorCode(), List.of()),
        credentials.shown(details.errorMessage()),
        credentials.shown(refused.requestId()),
        details
            .sdkHttpResponse()
            .firstMatchingHeader("x-amz-bucket-region")
            .map(credentials::shown));
  }

  /** Any web server answers with 200, which must not pass for an upload or an empty listing. */
  private <T> T required(T partOfAnswer) {
    if (partOfAnswer == null) {
      throw failures.notS3();
    }
    return partOfAnswer;
  }

  /** Lets the deadline of a call close the connection of its request. */
  private final class AbortingClient implements SdkHttpClient {
    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
      ExecutableHttpRequest prepared = http.prepareRequest(request);
      running.get(Thread.currentThread()).onAttempt(prepared::abort, http.proxyOf(request));
      return prepared;
    }

    @Override
    public void close() {}
  }
}
