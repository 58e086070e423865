package io.gofka.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.node.config.NodeConfig;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigKey;

/** Compares what two configurations come to. */
public final class SameConfig {
  private SameConfig() {}

  public static void assertSame(NodeConfig expected, NodeConfig actual) {
    assertEquals(expected.server(), actual.server());
    assertEquals(expected.kraft(), actual.kraft());
    assertEquals(expected.broker(), actual.broker());
    assertEquals(expected.http(), actual.http());
    assertEquals(expected.visualizer(), actual.visualizer());
    assertEquals(expected.chaos(), actual.chaos());
    for (ConfigKey<?> key : BrokerConfigs.KEYS.keys()) {
      assertEquals(expected.kafka().text(key.name()), actual.kafka().text(key.name()), key.name());
    }
  }
}
