package io.gofka.node.metrics;

import io.gofka.platform.disk.watch.DiskStates;

/** Writes the health of the node's disks. */
final class DiskMetrics {
  private DiskMetrics() {}

  static String text(DiskStates disks) {
    MetricsText text = new MetricsText();
    text.gauge(
        "gofka_directory_stalled",
        "1 if the disk of a data or log directory has hung or crawled for 15 s.");
    disks
        .byDirectory()
        .forEach((path, health) -> text.sample("directory", path, health.isStalled() ? 1 : 0));
    return text.toString();
  }
}
