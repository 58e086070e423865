package io.gofka.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.network.Latencies;
import io.gofka.broker.network.LatencyAmounts;
import io.gofka.broker.network.MeasureTraffic.Requests;
import io.gofka.broker.network.MeasureTraffic.Traffic;
import io.gofka.log.disk.SyncWaits.Totals;
import io.gofka.log.message.MeasureLogs.Condition;
import io.gofka.log.message.MeasureLogs.DirectoryMeasures;
import io.gofka.log.message.MeasureLogs.LogMeasures;
import io.gofka.log.message.MeasureLogs.ReplicaMeasures;
import io.gofka.log.message.MeasureLogs.SyncMeasures;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeMetricsTest {
  private static final JvmMetrics JVM =
      new JvmMetrics(
          1_700_000_000.5, 2.25, 100, 1000, 20, List.of(new JvmMetrics.Pauses("Copy", 3, 1_500)));

  @Test
  void shardsOfOneDirectoryAreTakenTogether() {
    List<LogMeasures> shards =
        List.of(
            shard(directory("/a", false, Map.of(Condition.SERVING, 3), 100), false, 10),
            shard(
                directory(
                    "/a", false, Map.of(Condition.SERVING, 2, Condition.WRITES_REFUSED, 1), 50),
                true,
                5));
    String text = NodeMetrics.text(shards, List.of(), JVM);
    assertHas(text, "gofka_log_partitions{directory=\"/a\",state=\"serving\"} 5");
    assertHas(text, "gofka_log_partitions{directory=\"/a\",state=\"writes_refused\"} 1");
    assertHas(text, "gofka_log_size_bytes{directory=\"/a\"} 150");
    assertHas(text, "gofka_log_appended_bytes_total 15");
    assertHas(text, "gofka_log_disk_stalls 1");
    assertHas(text, "process_cpu_seconds_total 2.25");
  }

  @Test
  void shardsCountTheirPartitionsTogetherAndTheWorstLagIsTold() {
    List<LogMeasures> shards =
        List.of(
            new LogMeasures(List.of(), false, 0, 0, new ReplicaMeasures(3, 5, 1, 0, 17, 1_000, 10)),
            new LogMeasures(List.of(), false, 0, 0, new ReplicaMeasures(2, 4, 1, 1, 5, 500, 20)));
    String text = NodeMetrics.text(shards, List.of(), JVM);
    assertHas(text, "gofka_partitions_led 5");
    assertHas(text, "gofka_partitions_followed 9");
    assertHas(text, "gofka_partitions_under_replicated 2");
    assertHas(text, "gofka_partitions_under_min_isr 1");
    assertHas(text, "gofka_replication_lag_offsets 17");
    assertHas(text, "gofka_replication_pushed_bytes_total 1500");
    assertHas(text, "gofka_replication_copied_bytes_total 30");
  }

  @Test
  void shardsAddUpTheirSyncsAndShareTheJournal() {
    var syncs = new SyncMeasures(new Totals(3, 250, 700), new Totals(1, 40, 9), 0, 8_192, true);
    LogMeasures shard = shard(new DirectoryMeasures("/a", false, Map.of(), 0, syncs), false, 0);
    String text = NodeMetrics.text(List.of(shard, shard), List.of(), JVM);
    assertHas(text, "gofka_log_syncs_total{directory=\"/a\",target=\"journal\"} 6");
    assertHas(text, "gofka_log_sync_seconds_total{directory=\"/a\",target=\"journal\"} 0.5");
    assertHas(text, "gofka_log_sync_bytes_total{directory=\"/a\",target=\"segment\"} 18");
    assertHas(text, "gofka_log_journal_size_bytes{directory=\"/a\"} 8192");
    assertHas(text, "gofka_log_journal_damaged{directory=\"/a\"} 1");
  }

  @Test
  void directoryIsOfflineWhenOneShardSaysSo() {
    List<LogMeasures> shards =
        List.of(
            shard(directory("/b", true, Map.of(), 0), false, 0),
            shard(directory("/a", false, Map.of(), 0), false, 0),
            shard(directory("/b", false, Map.of(), 0), false, 0));
    assertEquals(List.of("/b"), NodeMetrics.offlineDirectories(shards));
    assertHas(
        NodeMetrics.text(shards, List.of(), JVM),
        "gofka_log_directory_offline{directory=\"/b\"} 1");
    assertHas(
        NodeMetrics.text(shards, List.of(), JVM),
        "gofka_log_directory_offline{directory=\"/a\"} 0");
  }

  @Test
  void requestsOfAllLoopsAreTakenTogether() {
    Latencies none = new LatencyAmounts().now();
    Traffic one = new Traffic(List.of(new Requests("Fetch", 3, 10, 500, 0, none)), 2, List.of());
    Traffic other =
        new Traffic(
            List.of(
                new Requests("Fetch", 1, 5, 7, 0, none), new Requests("Produce", 9, 9, 9, 0, none)),
            1,
            List.of());
    String text = NodeMetrics.text(List.of(), List.of(one, other), JVM);
    assertHas(text, "gofka_connections 3");
    assertHas(text, "gofka_requests_total{api=\"Fetch\"} 4");
    assertHas(text, "gofka_requests_total{api=\"Produce\"} 9");
    assertHas(text, "gofka_request_bytes_total{api=\"Fetch\"} 15");
    assertHas(text, "gofka_response_bytes_total{api=\"Fetch\"} 507");
  }

  @Test
  void bucketsCountAllRequestsUpToTheirBound() {
    LatencyAmounts times = new LatencyAmounts();
    times.add(3, 1);
    times.add(1, 1.1);
    times.add(1, 60_000);
    Traffic loop =
        new Traffic(List.of(new Requests("Produce", 5, 0, 0, 0, times.now())), 1, List.of());
    String text = NodeMetrics.text(List.of(), List.of(loop, loop), JVM);
    String bucket = "gofka_request_duration_seconds_bucket{api=\"Produce\",le=";
    assertHas(text, bucket + "\"0.000512\"} 0");
    assertHas(text, bucket + "\"0.001024\"} 6");
    assertHas(text, bucket + "\"0.002048\"} 8");
    assertHas(text, bucket + "\"33.554432\"} 8");
    assertHas(text, bucket + "\"+Inf\"} 10");
    assertHas(text, "gofka_request_duration_seconds_sum{api=\"Produce\"} 120.0082");
    assertHas(text, "gofka_request_duration_seconds_count{api=\"Produce\"} 10");
  }

  @Test
  void collectorHasTheNumberAndTheTimeOfItsPauses() {
    String text = NodeMetrics.text(List.of(), List.of(), JVM);
    assertHas(text, "jvm_gc_pause_seconds_count{gc=\"Copy\"} 3");
    assertHas(text, "jvm_gc_pause_seconds_sum{gc=\"Copy\"} 1.5");
  }

  private static void assertHas(String text, String line) {
    assertTrue(text.lines().anyMatch(line::equals), line + " in\n" + text);
  }

  private static DirectoryMeasures directory(
      String path, boolean offline, Map<Condition, Integer> partitions, long sizeBytes) {
    return new DirectoryMeasures(path, offline, partitions, sizeBytes, SyncMeasures.NONE);
  }

  private static LogMeasures shard(DirectoryMeasures directory, boolean stalls, long bytes) {
    return new LogMeasures(List.of(directory), stalls, 0, bytes, ReplicaMeasures.NONE);
  }
}
