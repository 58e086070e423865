package io.gofka.platform.config;

import static io.gofka.platform.config.KeyBuilder.ofInt;
import static io.gofka.platform.config.KeyBuilder.ofList;
import static io.gofka.platform.config.ValueRule.between;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The settings of a client-metrics subscription (KIP-714). */
public final class ClientMetricsConfigs {
  private static final Set<String> MATCHABLE =
      Set.of(
          "client_instance_id",
          "client_id",
          "client_software_name",
          "client_software_version",
          "client_source_address",
          "client_source_port");

  private static final KeySection SUBSCRIPTION_KEYS = new KeySection("Client metrics");

  public static final ConfigKey<List<String>> METRICS =
      SUBSCRIPTION_KEYS.add(
          ofList("metrics", "", ValueRule.ANY),
          "Prefixes of the metrics that clients should send; * stands for all.");

  public static final ConfigKey<Integer> INTERVAL_MS =
      SUBSCRIPTION_KEYS.add(
          ofInt("interval.ms", 300_000, between(100, 3_600_000)),
          "Time between two pushes of metrics by a client.");

  public static final ConfigKey<List<String>> MATCH =
      SUBSCRIPTION_KEYS.add(
          ofList(
              "match",
              "",
              ValueRule.readableBy(
                  "of name=pattern, where name is one of " + MATCHABLE.stream().sorted().toList(),
                  value -> ((List<?>) value).stream().allMatch(ClientMetricsConfigs::match))),
          "Which clients the subscription applies to, as name=pattern; a client must"
              + " match all of them.");

  /** It must follow the declarations. */
  public static final ConfigSet KEYS = new ConfigSet("client metrics", List.of(SUBSCRIPTION_KEYS));

  private ClientMetricsConfigs() {}

  /** Kafka answers INVALID_REQUEST to an unknown name and to an interval that is out of range. */
  static boolean isInvalidRequest(Map<String, String> values) {
    if (values.keySet().stream().anyMatch(name -> KEYS.find(name).isEmpty())) {
      return true;
    }
    String interval = values.getOrDefault(INTERVAL_MS.name(), "");
    try {
      INTERVAL_MS.type().parse(interval);
      return !INTERVAL_MS.allows(interval);
    } catch (IllegalArgumentException noNumber) {
      return false;
    }
  }

  private static boolean match(Object item) {
    String[] parts = ((String) item).split("=", -1);
    return parts.length == 2
        && MATCHABLE.contains(parts[0].trim())
        && Pattern.compile(parts[1].trim()) != null;
  }
}
