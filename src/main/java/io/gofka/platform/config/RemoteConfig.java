package io.gofka.platform.config;

import static io.gofka.platform.config.BrokerRemoteKeys.GOFKA_REMOTE_BUCKET;
import static io.gofka.platform.config.BrokerRemoteKeys.REMOTE_LOG_STORAGE_SYSTEM_ENABLE;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A broker's settings of tiered storage. The last three can be altered while it runs.
 *
 * @param region empty if it is not set
 * @param endpoint empty if it is not set
 * @param truststore a path, or empty
 * @param prefix empty, or a folder with a slash at its end
 * @param awsCredentials whether keys are looked for wherever Amazon's tools do
 */
public record RemoteConfig(
    String bucket,
    String region,
    Optional<URI> endpoint,
    String truststore,
    String prefix,
    boolean awsCredentials,
    RemoteRequests requests,
    long cacheBytes,
    long copyMaxBytesPerSecond,
    int readerThreads,
    int fetchMaxWaitMs) {
  public static final String DEFAULT_REGION = "us-east-1";
  public static final String TRUSTSTORE = "gofka.remote.ssl.truststore.location";

  public static final long DEFAULT_DELETE_DELAY_MS = 86_400_000;

  private static final long DEFAULT_CACHE_BYTES = 256 << 20;

  private static final List<String> PLUG_IN_SETTINGS =
      List.of(
          "remote.log.storage.manager.class.name",
          "remote.log.storage.manager.class.path",
          "remote.log.metadata.manager.class.name",
          "remote.log.metadata.manager.class.path");

  private static final String OF_PLUG_IN = "rsm.config.";

  /** What replaces the settings of Aiven's plug-in. */
  private static final Map<String, String> COUNTERPARTS =
      Map.ofEntries(
          Map.entry("storage.s3.bucket.name", "gofka.remote.bucket"),
          Map.entry("storage.s3.region", "gofka.remote.region"),
          Map.entry("storage.s3.endpoint.url", "gofka.remote.endpoint"),
          Map.entry("key.prefix", "gofka.remote.prefix"),
          Map.entry("storage.aws.access.key.id", "the variable AWS_ACCESS_KEY_ID"),
          Map.entry("storage.aws.secret.access.key", "the variable AWS_SECRET_ACCESS_KEY"),
          Map.entry("storage.aws.credentials.provider.class", "gofka.remote.credentials"),
          Map.entry("fetch.chunk.cache.size", "gofka.remote.cache.bytes"),
          Map.entry(
              "upload.rate.limit.bytes.per.second", "remote.log.manager.copy.max.bytes.per.second"),
          Map.entry("encryption.enabled", "gofka.remote.encryption"),
          Map.entry("storage.s3.path.style.access.enabled", "gofka.remote.addressing"));

  /** Empty when tiered storage is off. */
  public static Optional<RemoteConfig> of(BrokerConfig config) {
    if (!config.get(REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
      return Optional.empty();
    }
    return Optional.of(
        new RemoteConfig(
            config.get(GOFKA_REMOTE_BUCKET),
            config.isSet(BrokerRemoteKeys.GOFKA_REMOTE_REGION)
                ? config.get(BrokerRemoteKeys.GOFKA_REMOTE_REGION)
                : "",
            config
                .find(BrokerRemoteKeys.GOFKA_REMOTE_ENDPOINT)
                .filter(text -> !text.isEmpty())
                .map(URI::create),
            config.get(BrokerRemoteKeys.GOFKA_REMOTE_SSL_TRUSTSTORE_LOCATION),
            config.get(BrokerRemoteKeys.GOFKA_REMOTE_PREFIX),
            hasAwsCredentials(config),
            RemoteRequests.of(config),
            config
                .find(BrokerRemoteKeys.GOFKA_REMOTE_CACHE_BYTES)
                .orElse(Math.min(DEFAULT_CACHE_BYTES, Runtime.getRuntime().maxMemory() / 4)),
            config.get(BrokerRemoteKeys.REMOTE_LOG_MANAGER_COPY_MAX_BYTES_PER_SECOND),
            config.get(BrokerRemoteKeys.REMOTE_LOG_READER_THREADS),
            config.get(BrokerRemoteKeys.REMOTE_FETCH_MAX_WAIT_MS)));
  }

  /** See {@link #awsCredentials}. It applies to mirrors, too, also without tiered storage. */
  public static boolean hasAwsCredentials(BrokerConfig config) {
    return config.get(BrokerRemoteKeys.GOFKA_REMOTE_CREDENTIALS).equals("aws");
  }

  /** This broker's own setting; the longest of all brokers counts. */
  public static long deleteDelayMs(BrokerConfig config) {
    return config.get(BrokerRemoteKeys.GOFKA_REMOTE_DELETE_DELAY_MS);
  }

  public boolean usesTls() {
    return endpoint.map(uri -> uri.getScheme().equals("https")).orElse(true);
  }

  /** Half of what tiered storage needs, or plug-ins that it would not use. */
  static List<ConfigError> mistakes(BrokerConfig config) {
    List<ConfigError> errors = new ArrayList<>();
    String enable = REMOTE_LOG_STORAGE_SYSTEM_ENABLE.name();
    String bucket = config.get(GOFKA_REMOTE_BUCKET);
    if (config.get(REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
      if (bucket.isEmpty()) {
        errors.add(
            ConfigError.of(enable, "true", "set together with " + GOFKA_REMOTE_BUCKET.name())
                .against(GOFKA_REMOTE_BUCKET.name()));
      }
      RemoteConfig remote = of(config).orElseThrow();
      errors.addAll(remote.requests.mistakes(remote));
      if (!remote.truststore.isEmpty() && !remote.usesTls()) {
        errors.add(
            ConfigError.of(TRUSTSTORE, remote.truststore, "left out with an http:// endpoint"));
      }
      String remedy = "left out, because tiered storage is built in";
      for (String name : PLUG_IN_SETTINGS) {
        config
            .setText(name)
            .filter(value -> !value.isBlank())
            .ifPresent(value -> errors.add(ConfigError.of(name, value, remedy)));
      }
      // Ignoring them could send records to another server, or without their encryption.
      for (String name : config.settingsWithoutEffect().keySet()) {
        if (name.startsWith(OF_PLUG_IN)) {
          String other = COUNTERPARTS.get(name.substring(OF_PLUG_IN.length()));
          errors.add(
              ConfigError.of(name, "[hidden]", other == null ? remedy : "replaced by " + other));
        }
      }
    } else if (!bucket.isEmpty() && !config.isSet(REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
      errors.add(
          ConfigError.of(GOFKA_REMOTE_BUCKET.name(), bucket, "set together with " + enable)
              .against(enable));
    }
    return errors;
  }
}
