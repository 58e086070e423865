package io.gofka.node.metrics;

import io.gofka.tools.connect.Connector;
import io.gofka.tools.connect.Overview;
import java.util.Comparator;

/** The workers and connectors of Kafka Connect, on a node that is told the workers. */
final class ConnectMetrics {
  private static final int MAX_CONNECTORS = 5_000;
  private static final int MAX_NAME_CHARS = 1_000;

  private ConnectMetrics() {}

  static String text(Overview overview) {
    MetricsText text = new MetricsText();
    text.gauge(
        "gofka_connect_up",
        "1 if a worker of Kafka Connect has told the states of the connectors.");
    text.sample(overview.problem().isEmpty() ? 1 : 0);
    text.gauge(
        "gofka_connect_worker_up",
        "0 if the worker is down, slow, starting or rebalancing, or refuses the login.");
    overview.workers().forEach(it -> text.sample("worker", it.url(), it.isAvailable() ? 1 : 0));
    text.gauge(
        "gofka_connect_failed_tasks",
        "Failed tasks of the connector, plus 1 if the connector itself has failed.");
    overview.connectors().stream()
        .filter(connector -> connector.name().length() <= MAX_NAME_CHARS)
        .sorted(Comparator.comparing((Connector connector) -> connector.failed().isEmpty()))
        .limit(MAX_CONNECTORS)
        .forEach(it -> text.sample("connector", it.name(), it.failed().size()));
    return text.toString();
  }
}
