package io.gofka.dashboard.remote;

import io.gofka.client.admin.DescribedDirectory;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.cluster.Report;
import io.gofka.dashboard.report.ReportedDisk;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The log directories of one broker, and the sizes of its replicas. */
final class PolledDisks {
  private static final long LEAST_PAUSE_MS = 5_000;
  private static final int MS_PER_REPLICA = 12;

  private final Source source;
  private final int brokerId;
  private final Poll poll;
  private Map<String, ReportedDisk> disks = Map.of();
  private Map<TopicPartition, Long> sizes = Map.of();

  PolledDisks(Source source, int brokerId) {
    this.source = source;
    this.brokerId = brokerId;
    this.poll = new Poll(source.clock(), "The sizes of partitions and disks are unknown.");
  }

  Poll state() {
    return poll;
  }

  Future<Void> poll() {
    long pauseMs =
        Math.min(Poll.SLOW_MS, Math.max(LEAST_PAUSE_MS, (long) sizes.size() * MS_PER_REPLICA));
    return poll.every(
        pauseMs, () -> source.read(parts -> parts.directories().of(brokerId)).map(this::onAnswer));
  }

  private Void onAnswer(List<DescribedDirectory> directories) {
    disks = new TreeMap<>();
    sizes = new HashMap<>();
    for (DescribedDirectory directory : directories) {
      sizes.putAll(directory.sizes());
      disks.put(
          directory.path(),
          new ReportedDisk(
              directory.usedBytes(),
              directory.failed(),
              Math.max(0, directory.totalBytes()),
              Math.max(0, directory.usableBytes())));
    }
    return null;
  }

  /** In bytes. The same object until the next answer. */
  Map<TopicPartition, Long> sizes() {
    return sizes;
  }

  Report addTo(Report report) {
    return poll.gap().isPresent() ? report : report.with(ReportedDisk.SECTION, disks);
  }
}
