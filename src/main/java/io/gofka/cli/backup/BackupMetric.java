package io.gofka.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.backup.format.Point;
import io.gofka.backup.store.ArchivedPacks;
import io.gofka.node.metrics.MetricsText;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Tells Prometheus when the last complete round began. A job that has ended can't be scraped, and a
 * dead job must still raise the alert. So the metric is a time, and goes to something that keeps
 * it. A second metric says that the backup exists, for the alert before the first complete round. A
 * third metric says that the last complete point is archived.
 *
 * @param destination a file for the node exporter's textfile collector, or a Pushgateway's URL
 * @param location of the backup
 */
record BackupMetric(String destination, String location) {
  private static final String INFO = "gofka_backup_info";
  private static final String COMPLETE = "gofka_backup_complete_timestamp_seconds";
  private static final String ARCHIVED = "gofka_backup_archived";
  private static final String LOCATION = "location";
  private static final int TIMEOUT_MS = 10_000;

  /** Says that the backup exists, and leaves the time of an earlier round as it is. */
  void announce() throws IOException {
    if (isUrl()) {
      push("POST", info()); // Unlike PUT, it replaces only the metrics that it names.
    } else if (!Files.isRegularFile(Path.of(destination))
        || Files.size(Path.of(destination)) == 0) {
      write(info());
    }
  }

  void publish(Point complete) throws IOException {
    long beganSeconds = complete.beganMs() / 1_000;
    MetricsText text =
        info()
            .gauge(COMPLETE, "When the last complete round of the backup began.")
            .sample("cluster_id", complete.clusterId(), LOCATION, location, (double) beganSeconds)
            .gauge(ARCHIVED, "1 if the bucket has archived packs of the last complete point.")
            .sample(LOCATION, location, ArchivedPacks.areNamedIn(complete.warnings()) ? 1 : 0);
    if (isUrl()) {
      push("PUT", text);
    } else {
      write(text);
    }
  }

  private boolean isUrl() {
    return destination.matches("https?://.*");
  }

  private MetricsText info() {
    return new MetricsText()
        .gauge(INFO, "1 for a backup that was started.")
        .sample(LOCATION, location, 1);
  }

  private void write(MetricsText text) throws IOException {
    Path part = Files.writeString(Path.of(destination + ".part"), text.toString());
    Files.move(part, Path.of(destination), StandardCopyOption.ATOMIC_MOVE);
  }

  private void push(String method, MetricsText text) throws IOException {
    var http = (HttpURLConnection) URI.create(destination).toURL().openConnection();
    try {
      http.setConnectTimeout(TIMEOUT_MS);
      http.setReadTimeout(TIMEOUT_MS);
      http.setRequestMethod(method);
      http.setRequestProperty("Content-Type", MetricsText.CONTENT_TYPE);
      http.setDoOutput(true);
      try (var body = http.getOutputStream()) {
        body.write(text.toString().getBytes(UTF_8));
      }
      if (http.getResponseCode() / 100 != 2) {
        throw new IOException("the Pushgateway answers with status " + http.getResponseCode());
      }
    } finally {
      http.disconnect();
    }
  }
}
