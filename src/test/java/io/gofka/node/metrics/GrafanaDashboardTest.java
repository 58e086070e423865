package io.gofka.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Holds the Grafana dashboard against the alert rules and the metrics that a node has. */
class GrafanaDashboardTest {
  /** Not the name of a recording rule, which has colons. */
  private static final Pattern METRIC =
      Pattern.compile("(?<![\\w:])((?:gofka|jvm|process)_\\w+?)(?:_bucket|_sum|_count)?(?![\\w:])");

  /** Comments and annotations may name metrics that no rule uses. */
  private static final Pattern PROSE = Pattern.compile("(?m)^ *(#|summary:|description:).*$");

  /** The dashboard shows a job's nodes, and no node has the metrics of backups. */
  @Test
  void everyMetricOfAnAlertHasAPanel() throws IOException {
    assertEquals(
        Set.of(
            "gofka_backup_archived",
            "gofka_backup_complete_timestamp_seconds",
            "gofka_backup_info"),
        without(ofRules(), ofPanels()));
  }

  @Test
  void quotasHavePanels() throws IOException {
    Set<String> ofQuotas =
        Set.of(
            "gofka_quota_used_ratio",
            "gofka_quota_throttled_total",
            "gofka_quota_throttle_seconds_total");
    assertEquals(Set.of(), without(ofQuotas, ofPanels()));
  }

  /** MonitoringPageTest holds the page's table against the code. */
  @Test
  void panelsNameOnlyMetricsThatExist() throws IOException {
    String table =
        Files.readAllLines(Path.of("docs/monitoring.md")).stream()
            .filter(line -> line.matches("\\| `.*` \\| (gauge|counter|histogram|summary) \\|.*"))
            .collect(Collectors.joining("\n"));
    assertEquals(Set.of(), without(ofPanels(), metricsIn(table)));
  }

  @Test
  void panelsHaveTheirOwnIdsAndPlaces() throws IOException {
    Set<Integer> ids = new HashSet<>();
    Set<List<Integer>> cells = new HashSet<>();
    for (JsonObject panel : panels()) {
      assertTrue(ids.add(panel.getInteger("id")), panel.getString("title"));
      JsonObject place = panel.getJsonObject("gridPos");
      for (int x = 0; x < place.getInteger("w"); x++) {
        for (int y = 0; y < place.getInteger("h"); y++) {
          assertTrue(
              cells.add(List.of(place.getInteger("x") + x, place.getInteger("y") + y)),
              panel.getString("title"));
        }
      }
    }
  }

  private static Set<String> ofRules() throws IOException {
    String rules = Files.readString(Path.of("conf/prometheus-alerts.yaml"));
    return metricsIn(PROSE.matcher(rules).replaceAll(""));
  }

  private static Set<String> ofPanels() throws IOException {
    return metricsIn(
        panels().stream()
            .filter(panel -> panel.containsKey("targets"))
            .flatMap(panel -> panel.getJsonArray("targets").stream())
            .map(target -> ((JsonObject) target).getString("expr"))
            .collect(Collectors.joining("\n")));
  }

  private static List<JsonObject> panels() throws IOException {
    return new JsonObject(Files.readString(Path.of("conf/grafana-dashboard.json")))
        .getJsonArray("panels").stream().map(JsonObject.class::cast).toList();
  }

  private static Set<String> metricsIn(String text) {
    Set<String> names =
        METRIC.matcher(text).results().map(name -> name.group(1)).collect(Collectors.toSet());
    assertFalse(names.isEmpty());
    return names;
  }

  private static Set<String> without(Set<String> all, Set<String> some) {
    Set<String> rest = new TreeSet<>(all);
    rest.removeAll(some);
    return rest;
  }
}
