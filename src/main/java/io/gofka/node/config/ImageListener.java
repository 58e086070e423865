package io.gofka.node.config;

import static io.gofka.platform.config.BrokerNetworkKeys.ADVERTISED_LISTENERS;

import io.gofka.platform.config.Listener;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The listener that a container of Gofka's image has while {@code listeners} isn't set. */
public final class ImageListener {
  private static final Listener DEFAULT = new Listener("PLAINTEXT", "0.0.0.0", 9092);

  private static final String LISTENERS = NodeConfigReader.KAFKA + GivenSettings.LISTENERS;

  private ImageListener() {}

  /** Whether this value of {@code listeners} is the value of the image's own file. */
  public static boolean isDefault(Setting listeners) {
    return listeners.form() == Setting.Form.YAML && listeners.value().equals(DEFAULT.toString());
  }

  /**
   * The advertised port, if the listener is to be open there too. That port is either published for
   * 9092, or other containers connect to it directly, as with Confluent's image.
   */
  public static Optional<Integer> secondPort(NodeConfig config) {
    NodeValues values = config.values();
    if (config.find(NodeKeys.CONTAINER_ROOT).isEmpty()
        || !values.isSet(LISTENERS)
        || !isDefault(values.setting(LISTENERS))) {
      return Optional.empty();
    }
    Set<Object> taken = new HashSet<>(List.of(0, DEFAULT.port()));
    NodeKeys.ALL.stream()
        .filter(key -> key.name().matches(".*[._]port"))
        .forEach(key -> config.find(key).ifPresent(taken::add));
    return config.kafka().find(ADVERTISED_LISTENERS).orElse(List.of()).stream()
        .filter(advertised -> advertised.name().equals(DEFAULT.name()))
        .map(Listener::port)
        .filter(port -> !taken.contains(port))
        .findFirst();
  }
}
