package io.gofka.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeKeys;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigKey;
import java.util.Set;

/** Compares what two configurations come to. */
public final class SameConfig {
  /** Their defaults follow from other settings, so only their outcome is compared. */
  private static final Set<String> DERIVED =
      Set.of(
          "server.id",
          "server.node_id",
          "broker.max_lag_timeout",
          "broker.consumer_group.joining_duration");

  private SameConfig() {}

  public static void assertSame(NodeConfig expected, NodeConfig actual) {
    assertEquals(expected.server(), actual.server());
    assertEquals(expected.http(), actual.http());
    for (ConfigKey<?> key : NodeKeys.ALL) {
      if (!DERIVED.contains(key.name())) {
        assertEquals(expected.find(key), actual.find(key), key.name());
      }
    }
    for (ConfigKey<?> key : BrokerConfigs.KEYS.keys()) {
      assertEquals(expected.kafka().text(key.name()), actual.kafka().text(key.name()), key.name());
    }
  }
}
