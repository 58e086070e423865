package io.gofka.platform.config;

import static io.gofka.platform.config.KeyBuilder.ofBoolean;
import static io.gofka.platform.config.KeyBuilder.ofInt;
import static io.gofka.platform.config.KeyBuilder.ofLong;
import static io.gofka.platform.config.KeyBuilder.ofText;
import static io.gofka.platform.config.ValueRule.atLeast;
import static io.gofka.platform.config.ValueRule.matching;
import static io.gofka.platform.config.ValueRule.oneOf;
import static io.gofka.platform.config.ValueRule.readableBy;

import java.net.URI;
import java.util.Map;

/** The broker's settings of tiered storage, which are read as a {@link RemoteConfig}. */
final class BrokerRemoteKeys {
  static final KeySection REMOTE_KEYS = new KeySection("Tiered storage");

  static final ConfigKey<Boolean> REMOTE_LOG_STORAGE_SYSTEM_ENABLE =
      REMOTE_KEYS.add(
          ofBoolean("remote.log.storage.system.enable", false),
          "Whether topics may keep records in the bucket. Set it on every broker.");

  static final ConfigKey<String> GOFKA_REMOTE_BUCKET =
      REMOTE_KEYS.add(
          ofText(
              "gofka.remote.bucket",
              "",
              matching("a bucket's name, without s3:// and folders", "\\w[\\w.-]{2,254}")
                  .orEmpty()),
          "The bucket of tiered topics, in Amazon S3 or a compatible server. It must exist.");

  static final ConfigKey<String> GOFKA_REMOTE_REGION =
      REMOTE_KEYS.add(
          ofText(
              "gofka.remote.region",
              RemoteConfig.DEFAULT_REGION,
              matching("a region such as eu-central-1", "[\\w-]{1,63}")),
          "The region of the bucket. If it is not set, the region in AWS_REGION is tried first.");

  static final ConfigKey<String> GOFKA_REMOTE_ENDPOINT =
      REMOTE_KEYS.add(
          ofText(
              "gofka.remote.endpoint",
              "",
              readableBy(
                      "an address such as https://s3.internal:9000, without user and path",
                      BrokerRemoteKeys::isEndpoint)
                  .orEmpty()),
          "The server that has the bucket. By default the server in AWS_ENDPOINT_URL_S3 or"
              + " AWS_ENDPOINT_URL, or else Amazon S3.");

  static final ConfigKey<String> GOFKA_REMOTE_ADDRESSING =
      REMOTE_KEYS.add(
          ofText("gofka.remote.addressing", "auto", oneOf("auto", "path", "virtual")),
          "Whether requests have the bucket's name in the path, or in the host name (virtual)."
              + " With auto, it is in the path if gofka.remote.endpoint is set.");

  static final ConfigKey<String> GOFKA_REMOTE_ENCRYPTION =
      REMOTE_KEYS.add(
          ofText(
              "gofka.remote.encryption", "", oneOf("AES256", "aws:kms", "aws:kms:dsse").orEmpty()),
          "The server-side encryption that each upload asks for. Empty leaves it to the bucket.");

  static final ConfigKey<String> GOFKA_REMOTE_KMS_KEY_ID =
      REMOTE_KEYS.add(
          ofText(
              "gofka.remote.kms.key.id",
              "",
              matching("a key's ARN, id or alias", "[!-~]{1,2048}").orEmpty()),
          "The KMS key that each upload asks for. With it, the encryption is aws:kms by default.");

  static final ConfigKey<String> GOFKA_REMOTE_SSL_TRUSTSTORE_LOCATION =
      REMOTE_KEYS.add(
          ofText(RemoteConfig.TRUSTSTORE, "", ValueRule.ANY),
          "A file in PEM with the CAs of that server. By default the one in AWS_CA_BUNDLE, or else"
              + " the JVM's public CAs.");

  static final ConfigKey<String> GOFKA_REMOTE_PREFIX =
      REMOTE_KEYS.add(
          ofText(
                  "gofka.remote.prefix",
                  "",
                  matching(
                          "a folder such as kafka/production, of up to 200 characters",
                          "(?=\\P{Cc}{1,200}$)(?!(.*/)?\\.{0,2}/|(.*/)?\\.\\.?$).*")
                      .orEmpty())
              .as(folder -> folder.isEmpty() || folder.endsWith("/") ? folder : folder + "/"),
          "A folder in the bucket for all objects. Clusters can share a bucket without it.");

  static final ConfigKey<String> GOFKA_REMOTE_CREDENTIALS =
      REMOTE_KEYS.add(
          ofText("gofka.remote.credentials", "environment", oneOf("environment", "aws")),
          "Where the keys come from. With environment: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY"
              + " and, if it is set, AWS_SESSION_TOKEN. With aws: also profiles, and the role of"
              + " the pod or instance. A mirror's login with AWS IAM uses the same keys.");

  static final ConfigKey<Long> GOFKA_REMOTE_CACHE_BYTES =
      REMOTE_KEYS.add(
          ofLong("gofka.remote.cache.bytes", atLeast(1 << 20)),
          "Memory outside the heap for reading from the bucket. By default 256 MiB, and at most a"
              + " quarter of the heap's size.");

  static final ConfigKey<Long> GOFKA_REMOTE_DELETE_DELAY_MS =
      REMOTE_KEYS.add(
          ofLong(
              "gofka.remote.delete.delay.ms", RemoteConfig.DEFAULT_DELETE_DELAY_MS, atLeast(1_000)),
          "How long the objects of deleted topics and records stay in the bucket. In this time, a"
              + " deleted topic can be restored, and a copy of the cluster can be noticed. The"
              + " longest delay of all brokers counts.");

  static final ConfigKey<Long> REMOTE_LOG_MANAGER_COPY_MAX_BYTES_PER_SECOND =
      REMOTE_KEYS.add(
          ofLong("remote.log.manager.copy.max.bytes.per.second", Long.MAX_VALUE, atLeast(1))
              .clusterWide(),
          "Highest rate of a broker's uploads.");

  static final ConfigKey<Integer> REMOTE_LOG_READER_THREADS =
      REMOTE_KEYS.add(
          ofInt("remote.log.reader.threads", 10, atLeast(1)).clusterWide(),
          "Number of downloads that a broker runs at a time.");

  static final ConfigKey<Integer> REMOTE_FETCH_MAX_WAIT_MS =
      REMOTE_KEYS.add(
          ofInt("remote.fetch.max.wait.ms", 500, atLeast(1)).clusterWide(),
          "How long a fetch waits for records from the bucket. Their download continues after it.");

  private static final String NO_LAG =
      "because Gofka doesn't delay the upload of complete segments";

  /** For {@link KeysWithoutEffect}: the values of {@code remote.copy.lag.*} that delay nothing. */
  static final Map<String, ValueRule> COPY_LAG_RULES =
      Map.of(
          "no lag in time",
              new ValueRule(
                  "0, " + NO_LAG, value -> value.equals(0L), ValueForm.Simple.FEW_NUMBERS),
          "no lag in bytes",
              new ValueRule(
                  "-1 or 0, " + NO_LAG,
                  ValueRule.between(-1, 0).test(),
                  ValueForm.Simple.FEW_NUMBERS));

  private BrokerRemoteKeys() {}

  private static boolean isEndpoint(Object text) {
    return ((String) text).matches("https?://[^/@?#]+/?")
        && URI.create((String) text).getHost() != null
        && URI.create((String) text).getPort() <= 65_535;
  }
}
