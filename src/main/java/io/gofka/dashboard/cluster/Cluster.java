package io.gofka.dashboard.cluster;

import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** What this node knows of the cluster while somebody looks. */
public interface Cluster {
  /** Wall-clock time in milliseconds since 1970. */
  long nowMs();

  /** The name of this node. */
  String selfNodeId();

  ClusterImage image();

  /** Why a part is unknown or outdated. A node knows all parts of its own cluster. */
  default Optional<Gap> gap(Gap.Part part) {
    return Optional.empty();
  }

  /** Whether the reported partitions of a topic have their sizes. */
  default boolean knowsSizes(String topic) {
    return gap(Gap.Part.SIZES).isEmpty();
  }

  /** Whether the reported partitions of a topic have their rates. */
  default boolean knowsRates(String topic) {
    return gap(Gap.Part.RATES).isEmpty();
  }

  /** Whether the image has the topic's overrides, and the defaults of its settings are known. */
  default boolean knowsSettings(String topic) {
    return true;
  }

  /**
   * The values that a polled cluster gives to topics without an override, by the names of the
   * topics' settings. Empty on a node, which derives the values from the broker's settings.
   */
  default Optional<Map<String, String>> topicDefaults() {
    return Optional.empty();
  }

  /** Addresses of the active brokers, with commas, for a client; empty while there is none. */
  default String bootstrapServers() {
    return image().brokers().values().stream()
        .filter(BrokerImage::isActive)
        .flatMap(broker -> broker.endpoints().stream().limit(1))
        .map(endpoint -> endpoint.host().orElse("127.0.0.1") + ":" + endpoint.port())
        .collect(Collectors.joining(","));
  }

  /** All registered nodes, by name, with this one. */
  SortedMap<String, NodeState> nodes();

  /** What has happened lately, the oldest first; a bounded number. */
  List<ClusterEvent> events();

  /** Adds an event that only this node knows of, such as a fault that it causes. */
  void tell(ClusterEvent.Type type, ClusterEvent.Level level, String text, JsonObject about);

  /** The metadata at an earlier time, as far as this node remembers it. */
  ClusterImage imageAt(long atMs);

  /** Calls an action each second while somebody looks at this node's page. */
  void eachSecond(Runnable action);

  /**
   * Asks all nodes to report more than the usual in one section, until {@code close} is called.
   *
   * @param details passed to {@link ReportSource#read}; those of several callers are merged
   */
  AutoCloseable interest(Section<?> section, JsonObject details);

  /** Keeps the reports of all nodes coming as if somebody looked, until {@code close} is called. */
  default AutoCloseable watch() {
    return () -> {};
  }

  /**
   * Sends a call to another node, which answers it as if it came from its own page. Fails with
   * {@link io.gofka.dashboard.call.Refused}, also when the node can't be reached.
   */
  Future<JsonObject> ask(String nodeId, String call, JsonObject request);
}
