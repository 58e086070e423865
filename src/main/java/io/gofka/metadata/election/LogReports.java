package io.gofka.metadata.election;

import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The latest report of each replica of the partitions without a leader. A report holds for one
 * leader epoch and one process of its broker: no log changes without a leader or a restart.
 *
 * <p>Confined to one thread; {@code nowMs} is monotonic.
 */
public final class LogReports {
  private record Report(UUID incarnationId, ReportedLog log) {}

  private record Round(
      int leaderEpoch, int partitionEpoch, long sinceMs, Map<Integer, Report> byBroker) {}

  private final Map<TopicIdPartition, Round> rounds = new HashMap<>();

  public void add(BrokerImage broker, PartitionImage state, ReportedLog report, long nowMs) {
    TopicIdPartition partition = report.log().partition();
    Map<Integer, Report> byBroker =
        round(partition, state.leaderEpoch()).map(Round::byBroker).orElseGet(HashMap::new);
    byBroker.put(broker.id(), new Report(broker.incarnationId(), report));
    long sinceMs = nowMs - waitedMs(partition, state, nowMs);
    rounds.put(
        partition, new Round(state.leaderEpoch(), state.partitionEpoch(), sinceMs, byBroker));
  }

  /** The reports of active brokers, by broker id. */
  public SortedMap<Integer, ReportedLog> of(
      ClusterImage image, TopicIdPartition partition, PartitionImage state) {
    Map<Integer, Report> all =
        round(partition, state.leaderEpoch()).map(Round::byBroker).orElse(Map.of());
    SortedMap<Integer, ReportedLog> valid = new TreeMap<>();
    for (int id : state.replicas()) {
      Report report = all.get(id);
      if (report != null
          && image.isActive(id)
          && image.brokers().get(id).incarnationId().equals(report.incarnationId())) {
        valid.put(id, report.log());
      }
    }
    return valid;
  }

  /**
   * The time since the first report in this state. An awaited broker that returns changes the
   * state, and so gets time to report.
   */
  public long waitedMs(TopicIdPartition partition, PartitionImage state, long nowMs) {
    return round(partition, state.leaderEpoch())
        .filter(round -> round.partitionEpoch() == state.partitionEpoch())
        .map(round -> nowMs - round.sinceMs())
        .orElse(0L);
  }

  /** Forgets the partitions that have a leader, or are deleted. */
  public void retainLeaderless(ClusterImage image) {
    rounds
        .keySet()
        .removeIf(
            id ->
                image
                    .topic(id.topicId())
                    .filter(topic -> !topic.partitions().get(id.partition()).hasLeader())
                    .isEmpty());
  }

  public void clear() {
    rounds.clear();
  }

  private Optional<Round> round(TopicIdPartition partition, int leaderEpoch) {
    return Optional.ofNullable(rounds.get(partition))
        .filter(round -> round.leaderEpoch() == leaderEpoch);
  }
}
