package io.gofka.platform.config;

import static io.gofka.platform.config.BrokerRemoteKeys.GOFKA_REMOTE_ADDRESSING;
import static io.gofka.platform.config.BrokerRemoteKeys.GOFKA_REMOTE_ENCRYPTION;
import static io.gofka.platform.config.BrokerRemoteKeys.GOFKA_REMOTE_KMS_KEY_ID;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a bucket's server or policy may demand of requests.
 *
 * @param encryption the value of an upload's header {@code x-amz-server-side-encryption}
 */
public record RemoteRequests(
    Addressing addressing, Optional<String> encryption, Optional<String> kmsKeyId) {
  public static final RemoteRequests DEFAULT =
      new RemoteRequests(Addressing.AUTO, Optional.empty(), Optional.empty());

  /** Where a request has the bucket's name. */
  public enum Addressing {
    /** In the path if {@code gofka.remote.endpoint} is set, and otherwise in the host name. */
    AUTO,
    PATH,
    VIRTUAL
  }

  static RemoteRequests of(BrokerConfig config) {
    Optional<String> keyId = config.find(GOFKA_REMOTE_KMS_KEY_ID).filter(id -> !id.isEmpty());
    return new RemoteRequests(
        Addressing.valueOf(config.get(GOFKA_REMOTE_ADDRESSING).toUpperCase(Locale.ROOT)),
        config
            .find(GOFKA_REMOTE_ENCRYPTION)
            .filter(name -> !name.isEmpty())
            .or(() -> keyId.map(id -> "aws:kms")),
        keyId);
  }

  List<ConfigError> mistakes(RemoteConfig remote) {
    List<ConfigError> errors = new ArrayList<>();
    if (kmsKeyId.isPresent() && encryption.equals(Optional.of("AES256"))) {
      errors.add(
          ConfigError.of(
              GOFKA_REMOTE_ENCRYPTION.name(),
              "AES256",
              "aws:kms or aws:kms:dsse when " + GOFKA_REMOTE_KMS_KEY_ID.name() + " is set"));
    }
    if (addressing == Addressing.VIRTUAL && !fitsIntoHostName(remote)) {
      errors.add(
          ConfigError.of(
              GOFKA_REMOTE_ADDRESSING.name(),
              "virtual",
              "path when the endpoint is an IP address, or when the bucket's name has other"
                  + " characters than a-z, 0-9 and hyphens"));
    }
    return errors;
  }

  /** Otherwise the SDK would use the path, whatever the setting says. */
  private static boolean fitsIntoHostName(RemoteConfig remote) {
    return remote.bucket().matches(remote.usesTls() ? "[a-z0-9-]{3,63}" : "[a-z0-9.-]{3,63}")
        && remote.endpoint().filter(uri -> uri.getHost().matches("[\\d.]+|\\[.*")).isEmpty();
  }
}
