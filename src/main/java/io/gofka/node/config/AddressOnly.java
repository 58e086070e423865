package io.gofka.node.config;

import io.gofka.common.HostPort;
import io.gofka.common.Role;
import java.util.Optional;

/**
 * Hints at a broker of a cluster on several machines that has kept the default listener. Clients
 * would be told an address at which each machine reaches its own broker.
 */
final class AddressOnly {
  private static final String LISTENERS = "listeners";

  private AddressOnly() {}

  /**
   * @param hasDefaultHost true if the user hasn't set listeners, although an option may have
   */
  static Optional<String> note(NodeValues values, boolean hasDefaultHost) {
    HostPort address = values.address();
    if (!values.isWritten(NodeKeys.ADDRESS)
        || address.isLoopback()
        || !values.roles().contains(Role.BROKER)
        || !hasDefaultHost
        || values.kafka("advertised.listeners").isPresent()) {
      return Optional.empty();
    }
    String open =
        values
            .kafka(LISTENERS)
            .map(AdvertisedOnly::onAllAddresses)
            .orElse("PLAINTEXT://0.0.0.0:9092");
    String setting =
        values
            .setting(NodeKeys.ADDRESS.name())
            .form()
            .assignment(NodeConfigReader.KAFKA + LISTENERS, open);
    return Optional.of(
        "Other nodes reach this one at %s, but Kafka clients only from this machine, because listeners isn't set. To accept others, set %s."
            .formatted(address.host(), setting));
  }
}
