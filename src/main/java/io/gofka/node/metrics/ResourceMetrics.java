package io.gofka.node.metrics;

import io.gofka.platform.disk.Disks;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The node's version, and the metrics that warn before a resource runs out.
 *
 * @param disks by directory; without directories whose disk has failed
 * @param silentDisks the directories whose disk has failed or hangs
 * @param certificateEnds by the listener or setting that uses the certificate
 * @param files empty where the JVM doesn't count open files
 */
public record ResourceMetrics(
    String version,
    Map<String, Disks.Space> disks,
    List<String> silentDisks,
    Map<String, Instant> certificateEnds,
    long failedLogins,
    Optional<OpenFiles> files) {

  public record OpenFiles(long count, long limit) {}

  String text() {
    MetricsText text = new MetricsText();
    text.gauge("gofka_build_info", "Always 1; the label is the version of this node.");
    text.sample("version", version, 1);
    Map<String, Disks.Space> byPath = new TreeMap<>(disks);
    text.gauge("gofka_directory_free_bytes", "Free space on the disk of a data or log directory.");
    byPath.forEach((path, space) -> text.sample("directory", path, (double) space.usableBytes()));
    text.gauge("gofka_directory_capacity_bytes", "Size of that disk.");
    byPath.forEach((path, space) -> text.sample("directory", path, (double) space.totalBytes()));
    text.gauge(
        "gofka_certificate_expiry_timestamp_seconds",
        "When a certificate that the node uses now expires, in seconds since 1970.");
    new TreeMap<>(certificateEnds)
        .forEach((user, end) -> text.sample("used_by", user, (double) end.getEpochSecond()));
    text.counter(
        "gofka_failed_logins_total",
        "Failed logins by SASL, at the dashboard and at the registry since the start.");
    text.sample((double) failedLogins);
    files.ifPresent(
        open -> {
          text.gauge("process_open_fds", "Open files and sockets of the process.");
          text.sample((double) open.count());
          text.gauge("process_max_fds", "Limit of open files and sockets.");
          text.sample((double) open.limit());
        });
    return text.toString();
  }
}
