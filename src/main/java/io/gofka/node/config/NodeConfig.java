package io.gofka.node.config;

import io.gofka.node.config.file.MirrorReferences;
import io.gofka.node.config.file.References;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.ConfigValues;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of a node. Read and checked once, by {@link NodeConfigReader}.
 *
 * @param values of the keys in {@link NodeKeys}
 * @param opensNodePort whether the node accepts connections of other nodes: a controller without
 *     peers does only if {@code server.port} or {@code server.address} is set
 * @param kafka settings with Kafka's names, without dynamic ones
 * @param notes sentences for the log: settings without effect, and environment variables that look
 *     like spelling mistakes
 * @param interpretations sentences for the log about settings that could be meant otherwise:
 *     environment variables that other programs read, too, and durations without a unit
 * @param references with the node's config providers, for files that the node itself names
 */
public record NodeConfig(
    NodeValues values,
    ServerSettings server,
    HttpEndpoint http,
    LoginSettings login,
    boolean opensNodePort,
    BrokerConfig kafka,
    List<String> notes,
    List<String> interpretations,
    References references,
    MirrorReferences mirrorReferences)
    implements ConfigValues {

  public NodeConfig {
    notes = List.copyOf(notes);
    interpretations = List.copyOf(interpretations);
  }

  @Override
  public <T> Optional<T> find(ConfigKey<T> key) {
    if (NodeKeys.find(key.name()).isEmpty()) {
      throw new IllegalArgumentException(key.name() + " is none of the node's own settings");
    }
    return values.find(key);
  }
}
