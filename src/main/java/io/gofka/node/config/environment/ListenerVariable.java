package io.gofka.node.config.environment;

import io.gofka.node.config.GivenSettings;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.platform.config.BrokerConfigs;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * The setting that a variable {@code KAFKA_LISTENER_NAME_…} stands for. As in Kafka's images, two
 * underscores stand for one and three for a hyphen. The names of the node's listeners and of the
 * SCRAM mechanisms are also understood with single ones.
 */
final class ListenerVariable {
  static final String PREFIX = "KAFKA_LISTENER_NAME_";

  /** What follows ssl. in a setting: then SASL_SSL_ begins a setting of a listener named SASL. */
  private static final String SSL_WORDS = "key|trust|client|cipher|enabled|pr|endpoint";

  private ListenerVariable() {}

  /**
   * @param listeners the names that the node knows
   */
  static String key(String variable, List<String> listeners) {
    String rest =
        variable
            .substring(PREFIX.length())
            .toLowerCase(Locale.ROOT)
            .replace("___", "-")
            .replace('_', '.')
            .replace("..", "_")
            .replaceFirst("\\.scram\\.sha\\.(?=256\\.|512\\.)", ".scram-sha-");
    String literal =
        rest.replaceFirst("(?<=^sasl)\\.(?=plaintext\\.|ssl\\.(?!" + SSL_WORDS + "))", "_");
    return NodeConfigReader.KAFKA
        + listeners.stream()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .filter(listener -> dotted(rest).startsWith(dotted(listener) + "."))
            .map(it -> GivenSettings.ofListener(it, rest.substring(it.length() + 1)))
            .filter(name -> BrokerConfigs.KEYS.find(name).isPresent())
            .findFirst()
            .orElse("listener.name." + literal);
  }

  private static String dotted(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', '.').replace('-', '.');
  }
}
