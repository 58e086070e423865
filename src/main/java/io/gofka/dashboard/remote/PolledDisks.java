package io.gofka.dashboard.remote;

import io.gofka.client.admin.AdminCalls;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.cluster.Report;
import io.gofka.dashboard.report.ReportedDisk;
import io.gofka.protocol.message.DescribeLogDirsRequest;
import io.gofka.protocol.message.DescribeLogDirsResponse;
import io.gofka.protocol.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.vertx.core.Future;
import java.util.HashMap;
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
        pauseMs,
        () -> source.send(brokerId, new DescribeLogDirsRequest().topics(null)).map(this::onAnswer));
  }

  private Void onAnswer(DescribeLogDirsResponse answer) {
    AdminCalls.check(answer.errorCode(), "broker " + brokerId, null);
    if (answer.results().isEmpty()) { // The refusal of a broker before Kafka 3.2.
      AdminCalls.check(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code(), null);
    }
    disks = new TreeMap<>();
    sizes = new HashMap<>();
    answer.results().forEach(this::onDirectory);
    return null;
  }

  private void onDirectory(DescribeLogDirsResult directory) {
    long usedBytes = 0;
    for (var topic : directory.topics()) {
      for (var replica : topic.partitions()) {
        usedBytes += replica.partitionSize();
        if (!replica.isFutureKey()) {
          sizes.put(
              new TopicPartition(topic.name(), replica.partitionIndex()), replica.partitionSize());
        }
      }
    }
    disks.put(
        directory.logDir(),
        new ReportedDisk(
            usedBytes,
            directory.errorCode() != ErrorCode.NONE.code(),
            Math.max(0, directory.totalBytes()),
            Math.max(0, directory.usableBytes())));
  }

  /** In bytes. The same object until the next answer. */
  Map<TopicPartition, Long> sizes() {
    return sizes;
  }

  Report addTo(Report report) {
    return poll.gap().isPresent() ? report : report.with(ReportedDisk.SECTION, disks);
  }
}
