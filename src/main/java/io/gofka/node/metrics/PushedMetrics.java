package io.gofka.node.metrics;

import io.gofka.broker.telemetry.ClientTraits;
import io.gofka.broker.telemetry.ListPushed.Client;
import io.gofka.broker.telemetry.ListPushed.Pushed;
import io.gofka.broker.telemetry.Series;
import io.gofka.common.ClientName;
import io.gofka.common.Uuids;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The metrics that clients have pushed. All names get a prefix and only characters that Prometheus
 * allows, so that a client can neither imitate the node's metrics nor make the page unreadable.
 */
final class PushedMetrics {
  private static final String PREFIX = "kafka_client_";
  private static final String STANDARD_PREFIX = "org.apache.kafka.";

  /** Samples by their labels, because a page must not have the same series twice. */
  private record Family(boolean counter, Map<Map<String, String>, Double> samples) {}

  private PushedMetrics() {}

  static String text(Pushed pushed) {
    MetricsText text = new MetricsText();
    text.gauge("gofka_telemetry_clients", "Clients that this broker has asked to push metrics.");
    text.sample(pushed.clients().size());
    text.counter("gofka_telemetry_pushes_total", "Pushes of client metrics since the start.");
    text.sample("outcome", "accepted", (double) pushed.pushes());
    text.sample("outcome", "refused", (double) pushed.refusals());
    text.counter(
        "gofka_telemetry_dropped_series_total", "Pushed values that were left out by a limit.");
    text.sample((double) pushed.droppedSeries());
    families(pushed)
        .forEach(
            (name, family) -> {
              if (family.counter()) {
                text.counter(name, "Pushed by clients.");
              } else {
                text.gauge(name, "Pushed by clients.");
              }
              family.samples().forEach(text::sample);
            });
    return text.toString();
  }

  private static Map<String, Family> families(Pushed pushed) {
    Map<String, Family> families = new TreeMap<>();
    for (Client client : pushed.clients()) {
      Map<String, String> ofClient = labels(client.traits());
      for (Series series : client.series()) {
        Map<String, String> labels = new LinkedHashMap<>(ofClient);
        series.labels().forEach((key, value) -> addLabel(labels, key, value));
        families
            .computeIfAbsent(
                name(series.name()), first -> new Family(series.counter(), new LinkedHashMap<>()))
            .samples()
            .put(labels, series.value());
      }
    }
    return families;
  }

  private static Map<String, String> labels(ClientTraits client) {
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put("client_id", client.clientId());
    labels.put("client_instance_id", Uuids.toBase64(client.instanceId()));
    labels.put("user", ClientName.shown(client.principal().name()));
    return labels;
  }

  /** For Prometheus, an empty label is the same as none. */
  private static void addLabel(Map<String, String> labels, String key, String value) {
    String name = allowed(key);
    if (!value.isEmpty()) {
      boolean letterFirst = !name.isEmpty() && Character.isLetter(name.charAt(0));
      labels.putIfAbsent(letterFirst ? name : "label_" + name, value);
    }
  }

  private static String name(String pushed) {
    int start = pushed.startsWith(STANDARD_PREFIX) ? STANDARD_PREFIX.length() : 0;
    return PREFIX + allowed(pushed.substring(start));
  }

  private static String allowed(String name) {
    char[] characters = name.toCharArray();
    for (int i = 0; i < characters.length; i++) {
      if (characters[i] > 'z' || !Character.isLetterOrDigit(characters[i])) {
        characters[i] = '_';
      }
    }
    return new String(characters);
  }
}
