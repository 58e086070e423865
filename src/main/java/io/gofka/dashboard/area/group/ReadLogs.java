package io.gofka.dashboard.area.group;

import io.gofka.common.PartitionId;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.report.LeaderReports.LogState;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The partitions that this broker's groups read, and where their logs end. */
final class ReadLogs {
  /** Records that came between two measurements this far apart count as having come evenly. */
  private static final long MAX_GAP_MS = 130_000;

  /** One partition, shared by the groups that read it. */
  static final class Log {
    private final TopicPartition partition;
    private int readers;
    private Optional<PartitionId> id = Optional.empty();
    private Optional<LogState> state = Optional.empty();

    private Log(TopicPartition partition) {
      this.partition = partition;
    }

    /** Empty until a leader has answered, and after the deletion of the topic. */
    Optional<LogState> state() {
      return state;
    }
  }

  /** The partitions of one leader; both lists have the same order. */
  record Led(List<Log> logs, List<PartitionId> ids) {
    private Led() {
      this(new ArrayList<>(), new ArrayList<>());
    }
  }

  /** In the order of their first use, which keeps the partitions of a topic together. */
  private final Map<TopicPartition, Log> logs = new LinkedHashMap<>();

  private LogEnds ends = new LogEnds(MAX_GAP_MS);
  private long latestMs;

  LogEnds ends() {
    return ends;
  }

  /** A further group reads the partition, until {@link #release}. */
  Log retain(TopicPartition partition) {
    Log log = logs.computeIfAbsent(partition, Log::new);
    log.readers++;
    return log;
  }

  void release(Log log) {
    if (--log.readers == 0) {
      logs.remove(log.partition);
      forget(log);
    }
  }

  private void forget(Log log) {
    log.id = Optional.empty();
    log.state = Optional.empty();
    ends.remove(log.partition);
  }

  /** Begins a measurement, and returns the partitions that exist by the ids of their leaders. */
  Map<Integer, Led> byLeader(ClusterImage image, long nowMs) {
    if (nowMs - latestMs > MAX_GAP_MS) {
      ends = new LogEnds(MAX_GAP_MS);
    }
    latestMs = nowMs;
    Map<Integer, Led> byLeader = new HashMap<>();
    TopicImage topic = null;
    for (Log log : logs.values()) {
      int index = log.partition.partition();
      if (topic == null || !topic.name().equals(log.partition.topic())) {
        topic = image.topic(log.partition.topic()).orElse(null);
      }
      if (topic == null || index >= topic.partitions().size()) {
        forget(log);
        continue;
      }
      if (log.id.isEmpty() || !log.id.get().topicId().equals(topic.id())) {
        log.id = Optional.of(new PartitionId(topic.id(), index));
      }
      Led led = byLeader.computeIfAbsent(topic.partitions().get(index).leader(), id -> new Led());
      led.logs.add(log);
      led.ids.add(log.id.get());
    }
    return byLeader;
  }

  /**
   * A leader has answered, perhaps so late that the partition is no longer read.
   *
   * @param leader its node id
   */
  void onEnd(Log log, long offset, String leader, long nowMs) {
    if (log.id.isPresent()) {
      log.state = Optional.of(new LogState(0, offset, offset, nowMs, 0, Map.of(), leader));
      ends.onSeen(log.partition, offset, nowMs);
    }
  }
}
