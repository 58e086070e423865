package io.gofka.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.backup.format.Point;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Tells Prometheus when the last complete round began. A job that has ended can't be scraped, and a
 * dead job must still raise the alert. So the metric is a time, and goes to something that keeps
 * it.
 */
final class BackupMetric {
  private static final String NAME = "gofka_backup_complete_timestamp_seconds";
  private static final int TIMEOUT_MS = 10_000;

  private BackupMetric() {}

  /**
   * @param destination a file for the node exporter's textfile collector, or a Pushgateway's URL
   */
  static void publish(String destination, Point complete) throws IOException {
    byte[] text =
        "# HELP %s When the last complete round of the backup began.\n# TYPE %s gauge\n%s{cluster_id=\"%s\"} %s\n"
            .formatted(
                NAME,
                NAME,
                NAME,
                complete.clusterId().replaceAll("[\\\\\"\n]", "_"),
                complete.beganMs() / 1_000)
            .getBytes(UTF_8);
    if (destination.matches("https?://.*")) {
      push(URI.create(destination), text);
    } else {
      Path part = Files.write(Path.of(destination + ".part"), text);
      Files.move(part, Path.of(destination), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static void push(URI gateway, byte[] text) throws IOException {
    var http = (HttpURLConnection) gateway.toURL().openConnection();
    try {
      http.setConnectTimeout(TIMEOUT_MS);
      http.setReadTimeout(TIMEOUT_MS);
      http.setRequestMethod("PUT");
      http.setRequestProperty("Content-Type", "text/plain; version=0.0.4");
      http.setDoOutput(true);
      try (var body = http.getOutputStream()) {
        body.write(text);
      }
      if (http.getResponseCode() / 100 != 2) {
        throw new IOException("the Pushgateway answers with status " + http.getResponseCode());
      }
    } finally {
      http.disconnect();
    }
  }
}
