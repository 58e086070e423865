package io.gofka.node.metrics;

import io.gofka.broker.network.Latencies;
import io.gofka.broker.network.MeasureTraffic.Requests;
import io.gofka.broker.network.MeasureTraffic.Traffic;
import io.gofka.log.disk.SyncWaits.Totals;
import io.gofka.log.message.MeasureLogs.Condition;
import io.gofka.log.message.MeasureLogs.DirectoryMeasures;
import io.gofka.log.message.MeasureLogs.LogMeasures;
import io.gofka.log.message.MeasureLogs.ReplicaMeasures;
import io.gofka.log.message.MeasureLogs.SyncMeasures;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * The node's metrics, from the figures of its log shards. Their names begin with {@code gofka_}.
 */
final class NodeMetrics {
  /** The bounds of the latency buckets double from 256 µs to 34 s, as the steps of Latencies do. */
  private static final long FIRST_BUCKET_MICROS = 1 << 8;

  private static final long LAST_BUCKET_MICROS = 1 << 25;

  private NodeMetrics() {}

  static String text(List<LogMeasures> shards, List<Traffic> loops, JvmMetrics jvm) {
    MetricsText text = new MetricsText();
    Map<String, Directory> directories = directories(shards);
    text.gauge("gofka_log_directory_offline", "1 if the log directory as a whole has failed.");
    directories.forEach((path, all) -> text.sample("directory", path, all.offline ? 1 : 0));
    text.gauge("gofka_log_partitions", "Partitions by directory and state.");
    directories.forEach((path, all) -> all.writePartitions(text, path));
    text.gauge("gofka_log_size_bytes", "Size of all segments in the directory.");
    directories.forEach((path, all) -> text.sample("directory", path, (double) all.sizeBytes));
    text.counter(
        "gofka_log_appended_bytes_total", "Bytes of record batches appended since the start.");
    text.sample(shards.stream().mapToDouble(LogMeasures::appendedBytes).sum());
    text.gauge(
        "gofka_log_disk_stalls",
        "Log shards that write by worker threads because the disk is slow.");
    text.sample((double) shards.stream().filter(LogMeasures::diskStalls).count());
    syncs(text, SyncMeasures.byDirectory(shards));
    replicas(
        text,
        shards.stream()
            .map(LogMeasures::replicas)
            .reduce(ReplicaMeasures.NONE, ReplicaMeasures::plus));
    clients(text, loops);
    jvm(text, jvm);
    return text.toString();
  }

  private static void syncs(MetricsText text, Map<String, SyncMeasures> directories) {
    text.counter(
        "gofka_log_syncs_total",
        "Syncs that appends have waited for, with the target journal or segment.");
    byTarget(text, directories, totals -> (double) totals.count());
    text.counter("gofka_log_sync_seconds_total", "Time spent waiting for these syncs.");
    byTarget(text, directories, totals -> totals.durationMs() / 1e3);
    text.counter(
        "gofka_log_sync_bytes_total", "Bytes of record batches that have waited for these syncs.");
    byTarget(text, directories, totals -> (double) totals.bytes());
    text.gauge("gofka_log_journal_size_bytes", "Size of the journal's files in the directory.");
    directories.forEach((path, all) -> text.sample("directory", path, (double) all.journalBytes()));
    text.gauge(
        "gofka_log_journal_damaged",
        "1 if the node's start may have lost records of the directory's journal.");
    directories.forEach(
        (path, all) -> text.sample("directory", path, all.wasJournalDamaged() ? 1 : 0));
  }

  private static void byTarget(
      MetricsText text, Map<String, SyncMeasures> directories, ToDoubleFunction<Totals> figure) {
    directories.forEach(
        (path, all) -> {
          text.sample(
              "directory", path, "target", "journal", figure.applyAsDouble(all.ofJournal()));
          text.sample(
              "directory", path, "target", "segment", figure.applyAsDouble(all.ofSegments()));
        });
  }

  private static void replicas(MetricsText text, ReplicaMeasures replicas) {
    text.gauge("gofka_partitions_led", "Partitions that this broker leads.");
    text.sample(replicas.led());
    text.gauge(
        "gofka_partitions_followed", "Partitions that this broker copies from their leaders.");
    text.sample(replicas.followed());
    text.gauge(
        "gofka_partitions_under_replicated",
        "Partitions led by this broker that have a replica out of sync.");
    text.sample(replicas.underReplicated());
    text.gauge(
        "gofka_partitions_under_min_isr",
        "Partitions led by this broker with fewer in-sync replicas than min.insync.replicas.");
    text.sample(replicas.underMinIsr());
    text.gauge(
        "gofka_replication_lag_offsets",
        "Largest number of offsets that a follower of this broker is behind.");
    text.sample((double) replicas.largestLag());
    text.counter(
        "gofka_replication_pushed_bytes_total",
        "Bytes of record batches sent to followers since the start.");
    text.sample((double) replicas.pushedBytes());
    text.counter(
        "gofka_replication_copied_bytes_total",
        "Bytes of record batches copied from leaders since the start.");
    text.sample((double) replicas.copiedBytes());
  }

  private static void clients(MetricsText text, List<Traffic> loops) {
    text.gauge("gofka_connections", "Open connections of Kafka clients.");
    text.sample((double) loops.stream().mapToInt(Traffic::open).sum());
    text.counter("gofka_requests_total", "Answered requests of Kafka clients since the start.");
    byApi(text, loops, Requests::count);
    text.counter("gofka_request_bytes_total", "Bytes of these requests, with their records.");
    byApi(text, loops, Requests::receivedBytes);
    text.counter("gofka_response_bytes_total", "Bytes of the responses, with their records.");
    byApi(text, loops, Requests::sentBytes);
    text.histogram(
        "gofka_request_duration_seconds", "Time from the arrival of a request to its response.");
    Map<String, Latencies> sums = new TreeMap<>();
    for (Traffic loop : loops) {
      loop.requests().forEach(each -> sums.merge(each.api(), each.latencies(), Latencies::plus));
    }
    sums.forEach((api, latencies) -> buckets(text, api, latencies));
  }

  private static void buckets(MetricsText text, String api, Latencies latencies) {
    text.series("_bucket");
    for (long micros = FIRST_BUCKET_MICROS; micros <= LAST_BUCKET_MICROS; micros *= 2) {
      String bound = BigDecimal.valueOf(micros, 6).toPlainString();
      text.sample("api", api, "le", bound, (double) latencies.countBelow(micros));
    }
    text.sample("api", api, "le", "+Inf", (double) latencies.count());
    text.series("_sum").sample("api", api, latencies.sumMicros() / 1e6);
    text.series("_count").sample("api", api, (double) latencies.count());
  }

  private static void byApi(
      MetricsText text, List<Traffic> loops, ToLongFunction<Requests> figure) {
    Map<String, Long> sums = new TreeMap<>();
    for (Traffic loop : loops) {
      loop.requests().forEach(each -> sums.merge(each.api(), figure.applyAsLong(each), Long::sum));
    }
    sums.forEach((api, sum) -> text.sample("api", api, (double) sum));
  }

  private static void jvm(MetricsText text, JvmMetrics jvm) {
    text.gauge("process_start_time_seconds", "Start of the process, in seconds since 1970.");
    text.sample(jvm.startedSeconds());
    text.counter("process_cpu_seconds_total", "Processor time used by the process, in seconds.");
    text.sample(jvm.cpuSeconds());
    text.gauge("jvm_memory_used_bytes", "Used size of the heap.");
    text.sample("area", "heap", (double) jvm.heapUsedBytes());
    text.gauge("jvm_memory_max_bytes", "Maximum size of the heap.");
    text.sample("area", "heap", (double) jvm.heapMaxBytes());
    text.gauge("jvm_threads_current", "Number of threads.").sample(jvm.threads());
    text.summary("jvm_gc_pause_seconds", "Pauses of the process for garbage collection.");
    for (JvmMetrics.Pauses pauses : jvm.pauses()) {
      text.series("_sum").sample("gc", pauses.collector(), pauses.sumMs() / 1e3);
      text.series("_count").sample("gc", pauses.collector(), (double) pauses.count());
    }
  }

  /** Paths of the log directories that have failed as a whole, sorted. */
  static List<String> offlineDirectories(List<LogMeasures> shards) {
    return directories(shards).entrySet().stream()
        .filter(directory -> directory.getValue().offline)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The figures of all shards, added up for each directory, by path. */
  private static Map<String, Directory> directories(List<LogMeasures> shards) {
    Map<String, Directory> directories = new TreeMap<>();
    for (LogMeasures shard : shards) {
      for (DirectoryMeasures measured : shard.directories()) {
        directories.computeIfAbsent(measured.path(), path -> new Directory()).add(measured);
      }
    }
    return directories;
  }

  private static final class Directory {
    private boolean offline;
    private long sizeBytes;
    private final Map<Condition, Integer> partitions = new TreeMap<>();

    void add(DirectoryMeasures measured) {
      offline |= measured.offline();
      sizeBytes += measured.sizeBytes();
      measured
          .partitions()
          .forEach((condition, count) -> partitions.merge(condition, count, Integer::sum));
    }

    void writePartitions(MetricsText text, String path) {
      partitions.forEach(
          (condition, count) ->
              text.sample(
                  "directory", path, "state", condition.name().toLowerCase(Locale.ROOT), count));
    }
  }
}
