package io.gofka.broker.telemetry;

import static io.gofka.platform.config.ClientMetricsConfigs.INTERVAL_MS;
import static io.gofka.platform.config.ClientMetricsConfigs.MATCH;
import static io.gofka.platform.config.ClientMetricsConfigs.METRICS;

import io.gofka.common.Uuids;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A config resource of type CLIENT_METRICS: which clients send which metrics, and how often. */
final class Subscription {
  /** Also the time after which a client without a subscription asks again. */
  static final int DEFAULT_INTERVAL_MS = INTERVAL_MS.parse(INTERVAL_MS.defaultText().orElseThrow());

  private record Condition(String trait, Pattern pattern) {}

  private final List<String> prefixes;
  private final int intervalMs;
  private final List<Condition> conditions = new ArrayList<>();

  /**
   * @param settings which the controller has validated
   */
  Subscription(Map<String, String> settings) {
    prefixes = list(settings.get(METRICS.name()));
    String interval = settings.get(INTERVAL_MS.name());
    intervalMs = interval == null ? DEFAULT_INTERVAL_MS : Integer.parseInt(interval.trim());
    for (String condition : list(settings.get(MATCH.name()))) {
      String[] sides = condition.split("=", 2);
      conditions.add(new Condition(sides[0].trim(), Pattern.compile(sides[1].trim())));
    }
  }

  private static List<String> list(String text) {
    return text == null
        ? List.of()
        : Arrays.stream(text.split(",")).map(String::trim).filter(item -> !item.isEmpty()).toList();
  }

  List<String> prefixes() {
    return prefixes;
  }

  int intervalMs() {
    return intervalMs;
  }

  boolean matches(ClientTraits client) {
    return conditions.stream()
        .allMatch(
            condition ->
                spellings(client, condition.trait()).stream()
                    .anyMatch(value -> condition.pattern().matcher(value).matches()));
  }

  private static List<String> spellings(ClientTraits client, String trait) {
    return switch (trait) {
      case "client_instance_id" ->
          List.of(Uuids.toBase64(client.instanceId()), client.instanceId().toString());
      case "client_id" -> List.of(client.clientId());
      case "client_software_name" -> List.of(client.softwareName());
      case "client_software_version" -> List.of(client.softwareVersion());
      case "client_source_address" -> List.of(client.address());
      case "client_source_port" -> List.of(Integer.toString(client.port()));
      default -> List.of();
    };
  }
}
