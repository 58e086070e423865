package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.election.LogElection;
import io.gofka.metadata.election.LogElection.Elected;
import io.gofka.metadata.election.LogElection.Outcome;
import io.gofka.metadata.election.LogElection.Waited;
import io.gofka.metadata.election.LogReports;
import io.gofka.metadata.election.ReportedLog;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.LogEnds;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.message.ElectByLogsResponse;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.ReportReplicasCommand;
import io.gofka.protocol.message.ReportReplicasCommand.ReplicaLogReport;
import io.gofka.protocol.message.ReportReplicasCommand.ReplicaLoss;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntPredicate;

/**
 * Decides about the brokers' reports of their replicas: see {@link LogElection}. Brokers repeat
 * their reports while a partition has no leader, so no timer is needed here.
 *
 * <p>Confined to one thread, without I/O or clock.
 */
public final class LogElections {
  /**
   * What the active controller knows besides the metadata.
   *
   * @param nowMs monotonic
   * @param heard whether a broker has sent a heartbeat within the session timeout
   * @param graceMs how long an election that is safe waits for the other brokers' start
   * @param briefWaitMs how long a running broker's report is awaited
   * @param longWaitMs how long a replica is awaited that wasn't in sync
   */
  public record Moment(
      long nowMs, IntPredicate heard, long graceMs, long briefWaitMs, long longWaitMs) {}

  /**
   * What a report has led to.
   *
   * @param complete the partitions that got a leader whose log {@linkplain Elected#isComplete is
   *     complete}
   * @param doubtful the partitions that got a leader that may lack committed records
   * @param bug of the first election that failed
   */
  public record Results(
      List<TopicIdPartition> complete,
      List<TopicIdPartition> doubtful,
      Optional<RuntimeException> bug) {
    /** To be called when the other partitions' changes are committed. */
    public void rethrowBug() {
      if (bug.isPresent()) {
        throw bug.get();
      }
    }
  }

  private record Won(PartitionImage state, boolean isComplete) {}

  private final TopicRules topicRules;
  private final LogReports reports = new LogReports();

  LogElections(TopicRules topicRules) {
    this.topicRules = topicRules;
  }

  public LogReports reports() {
    return reports;
  }

  /**
   * A bug in one partition's election doesn't stop the other partitions' elections.
   *
   * @throws ApiException STALE_BROKER_EPOCH unless the registered process has sent the report
   */
  public Decision<Results> onReport(
      ClusterImage image, ReportReplicasCommand command, Moment moment) {
    BrokerImage broker =
        image
            .broker(command.brokerId())
            .filter(known -> known.incarnationId().equals(command.incarnationId()))
            .orElseThrow(
                () ->
                    new ApiException(
                        ErrorCode.STALE_BROKER_EPOCH,
                        "this process is not registered as broker " + command.brokerId()));
    if (command.stops()) {
      return new Decision<>(
          List.of(ToRecord.logEnds(broker, endsOf(command.logs()))),
          new Results(List.of(), List.of(), Optional.empty()));
    }
    Map<TopicIdPartition, PartitionImage> changed = new LinkedHashMap<>();
    for (ReplicaLoss loss : command.losses()) {
      topicOf(image, loss.topicId(), loss.partition())
          .ifPresent(
              topic ->
                  afterLoss(image, topic, broker, loss)
                      .ifPresent(next -> changed.put(topic.partition(loss.partition()), next)));
    }
    List<TopicIdPartition> complete = new ArrayList<>();
    List<TopicIdPartition> doubtful = new ArrayList<>();
    List<RuntimeException> bugs = new ArrayList<>();
    for (ReplicaLogReport log : command.logs()) {
      Optional<TopicImage> topic = topicOf(image, log.topicId(), log.partition());
      if (topic.isPresent()) {
        TopicIdPartition id = topic.get().partition(log.partition());
        try {
          afterReport(image, topic.get(), broker, log, moment)
              .ifPresent(
                  won -> {
                    if (changed.putIfAbsent(id, won.state()) == null) {
                      (won.isComplete() ? complete : doubtful).add(id);
                    }
                  });
        } catch (RuntimeException bug) {
          bugs.add(new IllegalStateException("the leader election of " + id + " failed", bug));
        }
      }
    }
    List<MetadataRecord> records = new ArrayList<>();
    changed.forEach(
        (id, next) -> records.add(ToRecord.partitionChange(id.topicId(), id.partition(), next)));
    return new Decision<>(records, new Results(complete, doubtful, bugs.stream().findFirst()));
  }

  private static LogEnds endsOf(List<ReplicaLogReport> logs) {
    SortedMap<UUID, SortedMap<Integer, OffsetAndEpoch>> ends = new TreeMap<>();
    for (ReplicaLogReport log : logs) {
      int lastEpoch =
          log.epochs().isEmpty() ? -1 : log.epochs().get(log.epochs().size() - 1).leaderEpoch();
      ends.computeIfAbsent(log.topicId(), topic -> new TreeMap<>())
          .put(log.partition(), new OffsetAndEpoch(log.endOffset(), lastEpoch));
    }
    return new LogEnds(ends);
  }

  private static Optional<TopicImage> topicOf(ClusterImage image, UUID topicId, int partition) {
    return image
        .topic(topicId)
        .filter(topic -> partition >= 0 && partition < topic.partitions().size());
  }

  private Optional<PartitionImage> afterLoss(
      ClusterImage image, TopicImage topic, BrokerImage broker, ReplicaLoss loss) {
    PartitionImage state = topic.partitions().get(loss.partition());
    // A delayed report must not discredit a replica that has caught up since.
    boolean isCurrent =
        loss.partitionEpoch() < 0
            ? broker.isStarting()
            : loss.partitionEpoch() == state.partitionEpoch();
    // The recovery has seen the loss, and found no better log.
    boolean isLastChoice =
        state.awaitsRecoveredLeader()
            && state.replicas().stream().filter(state::hadAllRecords).count() == 1;
    if (!isCurrent
        || isLastChoice
        || state.replicas().size() == 1
        || !state.hadAllRecords(broker.id())) {
      return Optional.empty();
    }
    var change = new PartitionChange(state, topicRules.of(image, topic.name()));
    return (loss.lost() ? change.withLostLog(broker.id()) : change.withDoubtfulLog(broker.id()))
        .result();
  }

  private Optional<Won> afterReport(
      ClusterImage image,
      TopicImage topic,
      BrokerImage broker,
      ReplicaLogReport log,
      Moment moment) {
    PartitionImage state = topic.partitions().get(log.partition());
    if (state.hasLeader() || state.leaderEpoch() != log.leaderEpoch()) {
      return Optional.empty();
    }
    reports.add(
        broker, state, ReportedLog.of(topic.partition(log.partition()), log), moment.nowMs());
    if (!(decide(image, topic, log.partition(), Set.of(), moment) instanceof Elected elected)) {
      return Optional.empty();
    }
    TopicIdPartition id = topic.partition(log.partition());
    ElectionRules rules = topicRules.of(image, topic.name());
    Map<Integer, ReportedLog> reported = reports.of(image, id, state);
    if (!rules.unclean()
        && reports.waitedMs(id, state, moment.nowMs()) < moment.graceMs()
        && state.replicas().stream()
            .anyMatch(other -> !reported.containsKey(other) && mayStartSoon(image, other))) {
      return Optional.empty();
    }
    return new PartitionChange(state, rules)
        .withWinner(elected, reported)
        .result()
        .map(next -> new Won(next, elected.isComplete()));
  }

  /**
   * Brokers that have crashed together start together. The longest log should win then: a later
   * broker has to keep its further records, because the other logs may be snapshots.
   */
  private static boolean mayStartSoon(ClusterImage image, int brokerId) {
    return image.broker(brokerId).filter(broker -> !broker.inControlledShutdown()).isPresent();
  }

  Outcome decide(
      ClusterImage image, TopicImage topic, int partition, Set<Integer> givenUp, Moment moment) {
    long waitedMs =
        reports.waitedMs(
            topic.partition(partition), topic.partitions().get(partition), moment.nowMs());
    Waited waited =
        waitedMs >= moment.longWaitMs()
            ? Waited.LONG
            : waitedMs >= moment.briefWaitMs() ? Waited.BRIEFLY : Waited.NOT_YET;
    IntPredicate running =
        id ->
            image
                .broker(id)
                .filter(BrokerImage::reportsLogs)
                .filter(
                    broker -> broker.isActive() || (broker.isStarting() && moment.heard().test(id)))
                .isPresent();
    return election(image, topic, partition, givenUp)
        .decide(running, waited, topicRules.of(image, topic.name()).unclean());
  }

  /** The winner of a requested unclean election; empty if no log was reported. */
  Optional<Elected> bestReported(ClusterImage image, TopicImage topic, int partition) {
    return election(image, topic, partition, Set.of()).decide(id -> false, Waited.LONG, true)
            instanceof Elected elected
        ? Optional.of(elected)
        : Optional.empty();
  }

  private LogElection election(
      ClusterImage image, TopicImage topic, int partition, Set<Integer> givenUp) {
    PartitionImage state = topic.partitions().get(partition);
    ElectionRules rules = topicRules.of(image, topic.name());
    return new LogElection(
        state,
        rules.minIsr(),
        image.tiers().topics().containsKey(topic.id()),
        rules.registered(),
        reports.of(image, topic.partition(partition), state),
        id ->
            image
                .broker(id)
                .flatMap(BrokerImage::logEnds)
                .map(ends -> ends.of(topic.partition(partition))),
        givenUp);
  }

  /** Whether an active broker has yet to report a partition without a leader. */
  public boolean lacksReports(ClusterImage image) {
    for (TopicImage topic : image.topicsByName().values()) {
      for (int i = 0; i < topic.partitions().size(); i++) {
        PartitionImage state = topic.partitions().get(i);
        if (!state.hasLeader()
            && reports.of(image, topic.partition(i), state).size()
                < state.replicas().stream()
                    .filter(id -> image.isActive(id) && image.brokers().get(id).reportsLogs())
                    .count()) {
          return true;
        }
      }
    }
    return false;
  }

  /** See {@link io.gofka.metadata.command.Commands#ELECT_BY_LOGS}. */
  public Steps<ElectByLogsResponse> elect(ElectByLogsRequest request, Moment moment) {
    return new ElectionsWithout(this, topicRules, request, moment);
  }
}
