package io.gofka.system.node;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.Prometheus;
import io.gofka.system.Prometheus.Series;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ClusterPlace;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Prometheus watches a cluster with the alert rules and the Grafana dashboard of conf/. */
@InLongRuns
class PrometheusIT {
  private static final Path RULES = Path.of("conf/prometheus-alerts.yaml");
  private static final Path DASHBOARD = Path.of("conf/grafana-dashboard.json");
  private static final Pattern DURATION = Pattern.compile("(for: |\\[)(\\d+)([mh])\\b");
  private static final String ODD_GROUP = "a \"quoted\\\" группа\nof two lines";
  private static final TopicPartition ARCHIVE = new TopicPartition("archive", 0);

  /** This cluster has no bucket. TierMetricsTest checks these names. */
  private static final String OF_BUCKET = "gofka_remote_";

  /** This cluster has no worker. ConnectRoutesTest checks these names. */
  private static final String OF_CONNECT = "gofka_connect_";

  /** A command writes these metrics, and no node has them. The backup's tests check their names. */
  private static final String OF_BACKUP = "gofka_backup_";

  /** Metrics without series in this cluster. GrafanaDashboardTest checks their names. */
  private static final Pattern WITHOUT_SERIES =
      Pattern.compile("gofka_(remote_|connect_|mirror_|certificate_|group_unowned_)");

  /** These alerts depend on the disk of the machine that runs the test. */
  private static final String OF_FREE_SPACE = "GofkaDisk(Filling|SpaceLow|AlmostFull)";

  @TempDir Path folder;

  private List<String> targets;
  private Prometheus prometheus;
  private Admin admin;
  private Producer<String, String> producer;
  private final List<Consumer<String, String>> reading = new ArrayList<>();
  private int sent;

  @Test
  @Needs(Need.PROMETHEUS)
  void dashboardHasDataAndAlertsFireForAKilledBrokerAndADeadConsumerOnly() throws Exception {
    Prometheus.check(RULES, "rules", "--lint-fatal", RULES.toString());
    BrokerSettings settings =
        BrokerSettings.ofCluster("prometheus", "256m")
            .with("group.initial.rebalance.delay.ms", "0")
            .with("offsets.topic.num.partitions", "3");
    try (Cluster cluster = Cluster.combined(3, settings)) {
      cluster.start();
      targets = cluster.nodes().stream().map(PrometheusIT::target).toList();
      try (Prometheus started =
              new Prometheus(folder, targets, shortened(Files.readString(RULES)));
          Admin ofCluster = KafkaClients.admin(cluster.bootstrap());
          Producer<String, String> toCluster =
              KafkaClients.producer(cluster.bootstrap(), Map.of());
          Consumer<String, String> billing = consumer(cluster, "billing");
          Consumer<String, String> assigned = consumer(cluster, "assigned")) {
        prometheus = started;
        admin = ofCluster;
        producer = toCluster;
        get(admin.createTopics(List.of(new NewTopic("orders", 3, (short) 3))).all());
        limitEveryProducer();
        billing.subscribe(List.of("orders"));
        assigned.assign(List.of(new TopicPartition("orders", 0)));
        reading.addAll(List.of(billing, assigned));

        seriesOfATopicComeAndGoWithIt();
        prometheus.awaitReady();
        everyQueryOfTheDashboardHasData();
        noAlertIsPending();
        metricsAreWellFormedAndHaveAllThatTheRulesName();

        reading.remove(billing);
        billing.unsubscribe();
        int id = cluster.activeController();
        Broker killed = cluster.node(id);
        killed.kill();
        awaitFiring("GofkaConsumerDead", "group", "billing");
        awaitFiring("GofkaBrokerDown", "node_id", ClusterPlace.nodeId(id));
        awaitFiring("GofkaNodeUnreachable", "instance", target(killed));
      }
    }
  }

  @Test
  @Needs(Need.PROMETHEUS)
  void mirrorAlertsFireOnceForAllBrokersAndNotForAnElection() throws Exception {
    String cases =
        """
        rule_files: ['%s']
        tests:
          - interval: 1m
            input_series:
              - {series: 'gofka_mirror_stopped_topics{mirror="a",instance="1"}', values: 0 1x20}
              - {series: 'gofka_mirror_stopped_topics{mirror="a",instance="2"}', values: 0 1x20}
              - {series: 'gofka_mirror_stopped_topics{mirror="b",instance="1"}', values: 0x20}
              - {series: 'gofka_mirror_lag_seconds{mirror="a",topic="t"}', values: 0x10 9000 0x9}
              - {series: 'gofka_mirror_lag_seconds{mirror="b",topic="u"}', values: 0+60x20}
              - {series: 'gofka_mirror_lag_seconds{mirror="b",topic="v"}', values: 0+60x20}
            promql_expr_test:
              - expr: count by (alertname, mirror) (ALERTS{alertstate="firing", mirror!=""})
                eval_time: 11m
                exp_samples:
                  - {labels: '{alertname="GofkaMirrorStopped",mirror="a"}', value: 1}
                  - {labels: '{alertname="GofkaMirrorBehind",mirror="b"}', value: 1}
        """;
    testRules(cases);
  }

  @Test
  @Needs(Need.PROMETHEUS)
  void tieredAlertsFireForLastingTroubleAndNotForWaitingRecordsOrOneError() throws Exception {
    testRules(
        """
        rule_files: ['%s']
        tests:
          - interval: 1m
            input_series:
              - {series: 'gofka_remote_upload_lag_seconds{topic="idle"}', values: 80000+60x30}
              - {series: 'gofka_remote_upload_overdue_seconds{topic="idle"}', values: 0x30}
              - {series: 'gofka_remote_upload_overdue_seconds{topic="busy"}', values: 20x30}
              - {series: 'gofka_remote_upload_overdue_seconds{topic="t",instance="1"}', values: 0+60x30}
              - {series: 'gofka_remote_upload_overdue_seconds{topic="t",instance="2"}', values: 0+50x30}
              - {series: 'gofka_remote_errors_total{instance="1"}', values: 0+1x30}
              - {series: 'gofka_remote_errors_total{instance="2"}', values: 3x16 90x13}
              - {series: 'gofka_remote_conflict{instance="1"}', values: 0x15 1x15}
              - {series: 'gofka_remote_conflict{instance="2"}', values: 0x15 1x15}
            promql_expr_test:
              - expr: count by (alertname, topic, instance) (ALERTS{alertstate="firing"})
                eval_time: 20m
                exp_samples:
                  - {labels: '{alertname="GofkaUploadsBehind",topic="t"}', value: 1}
                  - {labels: '{alertname="GofkaBucketFailing",instance="1"}', value: 1}
                  - {labels: '{alertname="GofkaBucketConflict"}', value: 1}
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"outages.yaml", "resources.yaml", "connect.yaml"})
  @Needs(Need.PROMETHEUS)
  void alertsFireAsTheirCasesSay(String name) {
    Path cases = Path.of("src/test/resources/prometheus", name);
    Prometheus.promtool(cases, "test", "rules", cases.toString());
  }

  /** The quota is never reached, but gives its panels data. */
  private void limitEveryProducer() throws Exception {
    var anyClient =
        new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, null));
    var limit = new ClientQuotaAlteration.Op("producer_byte_rate", 1e9);
    get(
        admin
            .alterClientQuotas(List.of(new ClientQuotaAlteration(anyClient, List.of(limit))))
            .all());
  }

  private void testRules(String cases) throws Exception {
    Path file = folder.resolve("cases.yaml");
    Files.writeString(file, cases.formatted(RULES.toAbsolutePath()));
    Prometheus.promtool(file, "test", "rules", file.toString());
  }

  private void seriesOfATopicComeAndGoWithIt() throws Exception {
    KafkaClients.createTopic(admin, ARCHIVE.topic(), 1, Map.of("max.message.bytes", "1000"));
    long anHourAgoMs = System.currentTimeMillis() - 3_600_000;
    for (int minute = 0; minute < 10; minute++) {
      producer
          .send(new ProducerRecord<>("archive", 0, anHourAgoMs + minute * 60_000L, "k", "v"))
          .get();
    }
    assertThrows(
        ExecutionException.class,
        () -> producer.send(new ProducerRecord<>("archive", "x".repeat(20_000))).get());
    get(admin.deleteRecords(Map.of(ARCHIVE, RecordsToDelete.beforeOffset(4))).all());
    get(
        admin
            .alterConsumerGroupOffsets(ODD_GROUP, Map.of(ARCHIVE, new OffsetAndMetadata(1)))
            .all());

    String labels = "{group=\"a \\\"quoted\\\\\\\" группа\\nof two lines\",topic=\"archive\"}";
    until(
        "deleted records are no lag",
        () -> scraped("gofka_group_lag_records" + labels).equals(List.of(6.0)));
    double ageSeconds = scraped("gofka_group_lag_seconds" + labels).get(0);
    double expectedAtMost = (System.currentTimeMillis() - anHourAgoMs) / 1e3 - 4 * 60;
    assertTrue(ageSeconds >= 56 * 60 && ageSeconds <= expectedAtMost, ageSeconds + " s");
    assertEquals(List.of(10.0), scraped("gofka_topic_produced_records_total{topic=\"archive\"}"));
    assertEquals(
        List.of(10 * 70.0), scraped("gofka_topic_produced_bytes_total{topic=\"archive\"}"));
    assertEquals(
        List.of(1.0),
        scraped("gofka_partition_errors_total{api=\"Produce\",error=\"MESSAGE_TOO_LARGE\"}"));
    checkWithPromtool();

    get(admin.deleteTopics(List.of("archive")).all());
    until(
        "the deleted topic has no series", () -> !String.join("", texts()).contains("\"archive\""));
  }

  private void everyQueryOfTheDashboardHasData() throws Exception {
    JsonObject dashboard = new JsonObject(Files.readString(DASHBOARD));
    List<String> queries = new ArrayList<>();
    for (Object panel : dashboard.getJsonArray("panels")) {
      if (!((JsonObject) panel).getString("type").equals("row")) {
        ((JsonObject) panel)
            .getJsonArray("targets")
            .forEach(one -> queries.add(((JsonObject) one).getString("expr")));
      }
    }
    for (Object variable : dashboard.getJsonObject("templating").getJsonArray("list")) {
      if (((JsonObject) variable).getString("type").equals("query")) {
        queries.add(
            ((JsonObject) variable)
                .getString("query")
                .replaceAll("label_values\\((.*), (\\w+)\\)", "$1 unless on ($2) vector(1)"));
      }
    }
    assertFalse(queries.isEmpty());
    for (String query : queries) {
      String filled =
          query
              .replace("$job", "shop")
              .replaceAll("\\$(group|topic)", ".*")
              .replace("$__rate_interval", "10s");
      if (WITHOUT_SERIES.matcher(query).find()) {
        prometheus.query(filled); // Fails on a mistake in the query.
        continue;
      }
      until(
          "data for " + filled,
          () -> prometheus.query(filled).stream().anyMatch(one -> !Double.isNaN(one.value())));
    }
  }

  /** A busy machine may make requests and scrapes slow for a while, so this waits for quiet. */
  private void noAlertIsPending() {
    until(
        "5 s without a pending alert",
        () ->
            prometheus.query("count_over_time(gofka_group_lag_records[6s]) >= 5").size() == 2
                && prometheus
                    .query("count_over_time(ALERTS{alertname!~\"" + OF_FREE_SPACE + "\"}[5s])")
                    .isEmpty());
  }

  private void metricsAreWellFormedAndHaveAllThatTheRulesName() throws Exception {
    checkWithPromtool();
    String all = String.join("", texts());
    Pattern.compile("\\b((gofka|jvm|process)_\\w+?)(_bucket|_sum)?\\b")
        .matcher(Files.readString(RULES))
        .results()
        .filter(name -> !name.group().startsWith(OF_CONNECT))
        .filter(name -> !name.group().startsWith(OF_BUCKET) && !name.group().startsWith(OF_BACKUP))
        .forEach(name -> assertTrue(all.contains("# TYPE " + name.group(1) + " "), name.group()));
    assertEquals(List.of(0.0), scraped("gofka_partitions_offline"));
    assertEquals(List.of(1.0), scraped("gofka_group_members{group=\"billing\"}"));
  }

  private void checkWithPromtool() throws Exception {
    for (String text : texts()) {
      Prometheus.check(Files.writeString(folder.resolve("metrics.txt"), text), "metrics");
    }
  }

  private void awaitFiring(String alert, String label, String value) {
    String firing = "ALERTS{alertstate=\"firing\",alertname=\"" + alert + "\"}";
    until(
        alert + " fires for " + value + " only",
        () ->
            prometheus.query(firing).stream()
                .map(Series::labels)
                .map(labels -> labels.getString(label))
                .toList()
                .equals(List.of(value)));
  }

  /** Waits while records are produced, read and committed. */
  private void until(String what, Callable<Boolean> condition) {
    Await.until(
        what,
        () -> {
          if (condition.call()) {
            return true;
          }
          producer.send(new ProducerRecord<>("orders", sent++ % 3, "k", "v"));
          reading.forEach(consumer -> consumer.poll(Duration.ofMillis(50)));
          return false;
        });
  }

  /** The value of a series on each node that has it. */
  private List<Double> scraped(String series) throws Exception {
    return texts().stream()
        .flatMap(String::lines)
        .filter(line -> line.startsWith(series + " "))
        .map(line -> Double.valueOf(line.substring(series.length() + 1)))
        .toList();
  }

  private List<String> texts() throws Exception {
    List<String> texts = new ArrayList<>();
    for (String target : targets) {
      texts.add(Prometheus.get(target, "/metrics"));
    }
    return texts;
  }

  private static Consumer<String, String> consumer(Cluster cluster, String group) {
    return KafkaClients.consumer(
        cluster.bootstrap(),
        Map.of("group.id", group, "enable.auto.commit", "true", "auto.commit.interval.ms", "100"));
  }

  private static String target(Broker node) {
    return URI.create(node.httpAddress()).getAuthority();
  }

  /** Each minute of a duration becomes a second. */
  private static String shortened(String rules) {
    return DURATION.matcher(rules).replaceAll(PrometheusIT::shortened);
  }

  private static String shortened(MatchResult duration) {
    return duration.group(1) + duration.group(2) + (duration.group(3).equals("h") ? "m" : "s");
  }
}
