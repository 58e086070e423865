package io.gofka.node.metrics;

import static io.gofka.docs.MarkdownTable.code;
import static io.gofka.docs.MarkdownTable.prose;

import io.gofka.broker.network.LatencyAmounts;
import io.gofka.broker.network.MeasureTraffic.Requests;
import io.gofka.broker.network.MeasureTraffic.Traffic;
import io.gofka.broker.telemetry.ListPushed;
import io.gofka.broker.validation.ValidationCounts;
import io.gofka.common.DiskHealth;
import io.gofka.docs.MarkdownTable;
import io.gofka.log.aside.SetAsideAddresses.DirectoryListing;
import io.gofka.log.message.DescribeDamage;
import io.gofka.log.message.MeasureLogs.Condition;
import io.gofka.log.message.MeasureLogs.DirectoryMeasures;
import io.gofka.log.message.MeasureLogs.LogMeasures;
import io.gofka.log.message.MeasureLogs.ReplicaMeasures;
import io.gofka.log.message.MeasureLogs.SyncMeasures;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.raft.QuorumState.Role;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.disk.watch.DiskStates;
import io.gofka.platform.quota.MeasureQuotas;
import io.gofka.platform.quota.QuotaKind;
import io.gofka.protocol.message.TopicRecord;
import io.gofka.tools.connect.Connector;
import io.gofka.tools.connect.Overview;
import io.gofka.tools.connect.SinkLags;
import io.gofka.tools.connect.Worker;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Holds the metrics in docs/monitoring.md against the code. */
class MonitoringPageTest {
  private static final Path PAGE = Path.of("docs/monitoring.md");

  @Test
  void pageExplainsEveryMetricAsTheNodeDoes() {
    DirectoryMeasures directory =
        new DirectoryMeasures("/a", false, Map.of(Condition.SERVING, 1), 1, SyncMeasures.NONE);
    LogMeasures shard = new LogMeasures(List.of(directory), false, 0, 0, ReplicaMeasures.NONE);
    Requests requests = new Requests("Produce", 1, 1, 1, 0, new LatencyAmounts().now());
    Traffic loop = new Traffic(List.of(requests), 1, List.of());
    var quotas =
        new MeasureQuotas.Measures(
            List.of(new MeasureQuotas.Throttled(QuotaKind.FETCH, 1, 1)),
            1,
            List.of(new MeasureQuotas.Use(QuotaKind.FETCH, "user", "client", 1)));
    List<String> lines =
        (NodeMetrics.text(
                    List.of(shard),
                    List.of(loop),
                    new JvmMetrics(1, 1, 1, 1, 1, List.of(new JvmMetrics.Pauses("Copy", 1, 1))))
                + new ResourceMetrics(
                        "1",
                        Map.of("/a", new Disks.Space(1, 1)),
                        List.of(),
                        Map.of("SSL", Instant.EPOCH),
                        1,
                        Optional.of(new ResourceMetrics.OpenFiles(1, 1)))
                    .text()
                + DiskMetrics.text(
                    new DiskStates(new TreeMap<>(Map.of("/a", DiskHealth.QUICK)), "/a"))
                + SetAsideMetrics.text(
                    List.of(new DirectoryListing("/a", List.of(), Optional.empty())))
                + RetentionMetrics.text(BrokerConfig.DEFAULTS)
                + DamageMetrics.text(DescribeDamage.Report.ofAll(List.of()))
                + ControllerMetricsTest.text(Role.LEADER)
                + TopicMetricsTest.example()
                + validation()
                + TransactionMetricsTest.EXAMPLE.text()
                + GroupMetricsTest.EXAMPLE.text()
                + LagMetricsTest.EXAMPLE
                + ShareMetricsTest.EXAMPLE.text()
                + MirrorMetricsTest.EXAMPLE
                + connect()
                + TierMetricsTest.EXAMPLE
                + QuotaMetrics.text(quotas)
                + PushedMetrics.text(new ListPushed.Pushed(List.of(), 1, 1, 1)))
            .lines()
            .toList();
    MarkdownTable table = new MarkdownTable("Metric", "Type", "Meaning");
    for (int i = 0; i < lines.size(); i++) {
      String[] help = lines.get(i).split(" ", 4);
      if (help[1].equals("HELP")) {
        String type = lines.get(i + 1).substring(lines.get(i + 1).lastIndexOf(' ') + 1);
        table.row(code(help[2] + labels(lines.get(i + 2))), type, prose(help[3]));
      }
    }
    table.assertStandsIn(PAGE);
  }

  /** The names of a sample's labels, without values. */
  private static String labels(String sample) {
    int end = sample.indexOf('}');
    return end < 0
        ? ""
        : List.of(sample.substring(sample.indexOf('{') + 1, end).split(",", -1)).stream()
            .map(label -> label.substring(0, label.indexOf('=')))
            .collect(Collectors.joining(", ", "{", "}"));
  }

  private static String connect() {
    var worker = new Worker("http://w", Worker.Condition.HEALTHY, "", "", "");
    var instance = new Connector.Instance(Optional.empty(), "RUNNING", "", Optional.empty());
    var connector = new Connector("c", "sink", new TreeMap<>(), instance, List.of());
    return ConnectMetrics.text(
        new Overview(List.of(worker), List.of(connector), Optional.empty(), SinkLags.unknown("")));
  }

  private static String validation() {
    TopicRecord topic = new TopicRecord().topicId(new UUID(1, 1)).name("t");
    return ValidationMetrics.text(
        Map.of(topic.topicId(), ValidationCounts.OfTopic.NOTHING),
        ImageUpdate.apply(ClusterImage.EMPTY, 1, List.of(topic)).image());
  }
}
