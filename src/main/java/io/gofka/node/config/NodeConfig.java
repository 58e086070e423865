package io.gofka.node.config;

import io.gofka.platform.config.BrokerConfig;
import java.util.List;

/**
 * The configuration of a node. Read and checked once, by {@link NodeConfigReader}.
 *
 * @param opensNodePort whether the node accepts connections of other nodes: a controller without
 *     peers does only if {@code server.port} or {@code server.address} is set
 * @param kafka settings with Kafka's names, without dynamic ones
 * @param notes sentences for the log: settings without effect, and environment variables that look
 *     like spelling mistakes
 * @param interpretations sentences for the log about settings that could be meant otherwise:
 *     environment variables that other programs read, too, and durations without a unit
 */
public record NodeConfig(
    ServerSettings server,
    KraftSettings kraft,
    BrokerSettings broker,
    HttpEndpoint http,
    VisualizerSettings visualizer,
    ChaosSettings chaos,
    LoginSettings login,
    boolean opensNodePort,
    BrokerConfig kafka,
    List<String> notes,
    List<String> interpretations) {

  public NodeConfig {
    notes = List.copyOf(notes);
    interpretations = List.copyOf(interpretations);
  }
}
