package io.gofka.system;

import io.gofka.support.Hang;
import io.gofka.support.Need;
import io.gofka.system.process.Broker;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.TestFolders;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The alerts of {@code conf/} that would fire if the nodes' metrics stayed as they are now. {@code
 * promtool} evaluates the rules in virtual time.
 */
public final class LastingAlerts {
  private static final Path RULES = Path.of("conf/prometheus-alerts.yaml").toAbsolutePath();
  private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)(?:\\{(.*)})? (\\S+)$");
  private static final Pattern ALERT = Pattern.compile("alertname=[^}]*");

  /** Longer than the rules' windows for recent events. */
  private static final int MINUTES = 15;

  private static final String NO_ALERT =
      """
      rule_files: ['%s']
      tests:
        - interval: 1m
          input_series: %s
          promql_expr_test:
            - {expr: ALERTS, eval_time: %dm, exp_samples: []}
      """;

  private LastingAlerts() {}

  /** Their labels. Pending alerts count too. */
  public static List<String> of(List<Broker> nodes) throws IOException, InterruptedException {
    Need.PROMETHEUS.require();
    String rules = Files.readString(RULES);
    var series = new JsonArray();
    for (Broker node : nodes) {
      String address = URI.create(node.httpAddress()).getAuthority();
      String target = "job=\"gofka\",instance=\"" + address + "\"";
      series.add(series("up", target, "1"));
      Matcher sample = SAMPLE.matcher(Prometheus.get(address, "/metrics"));
      while (sample.find()) {
        if (rules.contains(sample.group(1))) {
          String labels = target + "," + Objects.toString(sample.group(2), "");
          series.add(series(sample.group(1), labels, sample.group(3)));
        }
      }
    }
    Path test = TestFolders.create("alerts").resolve("test.yaml");
    Files.writeString(test, NO_ALERT.formatted(RULES, series.encode(), MINUTES));
    var result =
        ForkedProcess.run(List.of("promtool", "test", "rules", test.toString()), Hang.LIMIT);
    List<String> alerts = ALERT.matcher(result.all()).results().map(MatchResult::group).toList();
    if (result.exitCode() != 0 && alerts.isEmpty()) {
      throw new AssertionError("promtool has failed: " + result.all());
    }
    return alerts;
  }

  /** A counter has risen from 0, at the node's start, to its value. */
  private static JsonObject series(String name, String labels, String value) {
    String first = name.endsWith("_total") ? "0" : value;
    return new JsonObject()
        .put("series", name + "{" + labels + "}")
        .put("values", first + (" " + value).repeat(MINUTES));
  }
}
