package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.decision.PartitionChange.Election;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.protocol.message.AlterPartitionCommand;
import io.gofka.protocol.message.AlterPartitionCommand.AlterPartitionCommandInSync;
import io.gofka.protocol.message.AlterPartitionCommand.AlterPartitionCommandPartition;
import io.gofka.protocol.message.AlterPartitionReply;
import io.gofka.protocol.message.AlterPartitionReply.AlterPartitionReplyPartition;
import io.gofka.protocol.message.ElectLeadersRequest;
import io.gofka.protocol.message.ElectLeadersRequest.TopicPartitions;
import io.gofka.protocol.message.ElectLeadersResponse;
import io.gofka.protocol.message.ElectLeadersResponse.PartitionResult;
import io.gofka.protocol.message.ElectLeadersResponse.ReplicaElectionResult;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.ReplicasFailedCommand;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Decisions about leaders and ISRs of partitions. */
final class LeaderDecisions {
  private final TopicRules topicRules;
  private final LogElections logElections;

  LeaderDecisions(TopicRules topicRules, LogElections logElections) {
    this.logElections = logElections;
    this.topicRules = topicRules;
  }

  /**
   * ISR changes requested by leaders.
   *
   * @throws ApiException STALE_BROKER_EPOCH, BROKER_ID_NOT_REGISTERED
   */
  Decision<AlterPartitionReply> alter(
      ClusterImage image, AlterPartitionCommand command, IntPredicate mustStay) {
    checkProcess(image, command.brokerId(), command.brokerEpoch());
    List<MetadataRecord> records = new ArrayList<>();
    List<AlterPartitionReplyPartition> results = new ArrayList<>();
    Set<List<Object>> seen = new HashSet<>();
    for (AlterPartitionCommandPartition change : command.partitions()) {
      ErrorCode error =
          seen.add(List.of(change.topicId(), change.partition()))
              ? mistake(image, command.brokerId(), change, mustStay)
              : ErrorCode.INVALID_REQUEST;
      if (error != ErrorCode.NONE) {
        results.add(refused(change, error));
        continue;
      }
      TopicImage topic = image.topicsById().get(change.topicId());
      PartitionImage state = topic.partitions().get(change.partition());
      // The partition epoch increases even if the ISR stays the same: so a leader can invalidate an
      // earlier request with unknown result.
      PartitionImage now =
          new PartitionChange(state, topicRules.of(image, topic.name()))
              .withIsr(
                  change.isr().stream().map(AlterPartitionCommandInSync::brokerId).toList(),
                  LeaderRecoveryState.of(change.leaderRecoveryState()))
              .result()
              .orElseGet(() -> PartitionChange.withNextPartitionEpoch(state));
      records.add(ToRecord.partitionChange(topic.id(), change.partition(), now));
      results.add(
          now.leader() == command.brokerId()
              ? accepted(change, now)
              : refused(change, ErrorCode.NEW_LEADER_ELECTED));
    }
    return new Decision<>(records, new AlterPartitionReply().partitions(results));
  }

  private static AlterPartitionReplyPartition accepted(
      AlterPartitionCommandPartition change, PartitionImage state) {
    return new AlterPartitionReplyPartition()
        .topicId(change.topicId())
        .partition(change.partition())
        .leader(state.leader())
        .leaderEpoch(state.leaderEpoch())
        .partitionEpoch(state.partitionEpoch())
        .isr(state.isr())
        .leaderRecoveryState(state.leaderRecoveryState().code());
  }

  private static AlterPartitionReplyPartition refused(
      AlterPartitionCommandPartition change, ErrorCode error) {
    return new AlterPartitionReplyPartition()
        .topicId(change.topicId())
        .partition(change.partition())
        .errorCode(error.code())
        .leader(PartitionImage.NO_LEADER)
        .leaderEpoch(-1)
        .partitionEpoch(-1);
  }

  /**
   * Removes replicas that their broker can't use from the ISRs.
   *
   * @throws ApiException STALE_BROKER_EPOCH, BROKER_ID_NOT_REGISTERED
   */
  Decision<Void> giveUp(ClusterImage image, ReplicasFailedCommand command) {
    checkProcess(image, command.brokerId(), command.brokerEpoch());
    List<MetadataRecord> records = new ArrayList<>();
    for (var replica : command.partitions().stream().distinct().toList()) {
      TopicImage topic = image.topicsById().get(replica.topicId());
      if (topic == null
          || replica.partition() < 0
          || replica.partition() >= topic.partitions().size()) {
        continue;
      }
      PartitionImage state = topic.partitions().get(replica.partition());
      if (state.isr().contains(command.brokerId()) && hasHeir(image, state, command.brokerId())) {
        new PartitionChange(state, topicRules.of(image, topic.name()))
            .withUnusable(command.brokerId())
            .result()
            .ifPresent(
                next ->
                    records.add(ToRecord.partitionChange(topic.id(), replica.partition(), next)));
      }
    }
    return new Decision<>(records, null);
  }

  /** Whether another active broker has all committed records. */
  private static boolean hasHeir(ClusterImage image, PartitionImage state, int brokerId) {
    Stream<Integer> eligible =
        TopicRules.isElrEnabled(image) ? state.elr().stream() : Stream.empty();
    return Stream.concat(state.isr().stream(), eligible)
        .anyMatch(id -> id != brokerId && image.isActive(id));
  }

  private static void checkProcess(ClusterImage image, int brokerId, long brokerEpoch) {
    BrokerImage broker = image.brokers().get(brokerId);
    if (broker == null) {
      throw new ApiException(
          ErrorCode.BROKER_ID_NOT_REGISTERED, "no broker " + brokerId + " is registered");
    }
    if (broker.epoch() != brokerEpoch) {
      throw new ApiException(
          ErrorCode.STALE_BROKER_EPOCH,
          String.format(
              Locale.ROOT,
              "broker %d has epoch %d, not %d",
              brokerId,
              broker.epoch(),
              brokerEpoch));
    }
  }

  private static ErrorCode mistake(
      ClusterImage image,
      int brokerId,
      AlterPartitionCommandPartition change,
      IntPredicate mustStay) {
    TopicImage topic = image.topicsById().get(change.topicId());
    if (topic == null) {
      return ErrorCode.UNKNOWN_TOPIC_ID;
    }
    if (change.partition() < 0 || change.partition() >= topic.partitions().size()) {
      return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }
    PartitionImage state = topic.partitions().get(change.partition());
    if (change.leaderEpoch() > state.leaderEpoch()
        || change.partitionEpoch() > state.partitionEpoch()) {
      return ErrorCode.NOT_CONTROLLER; // The broker has newer metadata than this controller.
    }
    if (change.leaderEpoch() < state.leaderEpoch()) {
      return ErrorCode.FENCED_LEADER_EPOCH;
    }
    if (brokerId != state.leader()) {
      return ErrorCode.INVALID_REQUEST;
    }
    if (change.partitionEpoch() < state.partitionEpoch()) {
      return ErrorCode.INVALID_UPDATE_VERSION;
    }
    Set<Integer> ids = new HashSet<>();
    change.isr().forEach(inSync -> ids.add(inSync.brokerId()));
    boolean recovering = change.leaderRecoveryState() == LeaderRecoveryState.RECOVERING.code();
    if (ids.size() < change.isr().size()
        || !state.replicas().containsAll(ids)
        || !ids.contains(state.leader())
        || (recovering && ids.size() > 1)
        || (recovering && state.leaderRecoveryState() == LeaderRecoveryState.RECOVERED)) {
      return ErrorCode.INVALID_REQUEST;
    }
    for (AlterPartitionCommandInSync inSync : change.isr()) {
      boolean sameProcess =
          inSync.brokerEpoch() == -1
              || image
                  .broker(inSync.brokerId())
                  .filter(broker -> broker.epoch() == inSync.brokerEpoch())
                  .isPresent();
      if (!image.isActive(inSync.brokerId()) || !sameProcess) {
        return ErrorCode.INELIGIBLE_REPLICA; // KIP-841, KIP-903
      }
    }
    return state.isr().stream().anyMatch(id -> !ids.contains(id) && mustStay.test(id))
        ? ErrorCode.INELIGIBLE_REPLICA
        : ErrorCode.NONE;
  }

  /**
   * Requested leader elections.
   *
   * @throws ApiException POLICY_VIOLATION when too many partitions are named, INVALID_REQUEST for
   *     an unknown type
   */
  Steps<ElectLeadersResponse> elect(ElectLeadersRequest request) {
    ElectionType type = ElectionType.of(request.electionType());
    if (request.topicPartitions() == null) {
      return new ElectionsEverywhere(type);
    }
    RequestLimits.check(
        request.topicPartitions().stream().mapToLong(topic -> topic.partitions().size()).sum());
    List<TopicPartition> named = new ArrayList<>();
    for (TopicPartitions topic : request.topicPartitions()) {
      topic.partitions().forEach(index -> named.add(new TopicPartition(topic.topic(), index)));
    }
    return (image, index) -> electNamed(image, type, named);
  }

  private Steps.Step<ElectLeadersResponse> electNamed(
      ClusterImage image, ElectionType type, List<TopicPartition> partitions) {
    List<MetadataRecord> records = new ArrayList<>();
    ElectionResults results = new ElectionResults();
    Set<TopicPartition> seen = new HashSet<>();
    for (TopicPartition partition : partitions) {
      try {
        if (!seen.add(partition)) {
          throw new ApiException(
              ErrorCode.INVALID_REQUEST, partition + " occurs twice in the request");
        }
        TopicImage topic = TopicRules.topicOf(image, partition);
        ElectionRules rules = topicRules.of(image, topic.name());
        PartitionImage state = elect(image, topic, partition.partition(), type, rules);
        records.add(ToRecord.partitionChange(topic.id(), partition.partition(), state));
        results.elected(partition);
      } catch (ApiException refused) {
        results.refused(partition, refused);
      }
    }
    return Steps.Step.last(records, results.response());
  }

  /** Collects the results of elections, by topic in the order of the request. */
  private static final class ElectionResults {
    private final Map<String, ReplicaElectionResult> topics = new LinkedHashMap<>();

    void elected(TopicPartition partition) {
      add(partition, new PartitionResult().errorMessage(null));
    }

    void refused(TopicPartition partition, ApiException why) {
      add(
          partition,
          new PartitionResult().errorCode(why.errorCode().code()).errorMessage(why.getMessage()));
    }

    private void add(TopicPartition partition, PartitionResult result) {
      topics
          .computeIfAbsent(partition.topic(), name -> new ReplicaElectionResult().topic(name))
          .partitionResult()
          .add(result.partitionId(partition.partition()));
    }

    ElectLeadersResponse response() {
      return new ElectLeadersResponse().replicaElectionResults(List.copyOf(topics.values()));
    }
  }

  private PartitionImage elect(
      ClusterImage image, TopicImage topic, int partition, ElectionType type, ElectionRules rules) {
    PartitionImage state = topic.partitions().get(partition);
    boolean notNeeded =
        type == ElectionType.PREFERRED
            ? state.leader() == state.preferredLeader()
            : state.hasLeader();
    if (notNeeded) {
      throw new ApiException(
          ErrorCode.ELECTION_NOT_NEEDED,
          String.format(
              Locale.ROOT,
              "Leader election not needed: %s is led by %d already",
              topic.partition(partition),
              state.leader()));
    }
    Election election = type == ElectionType.PREFERRED ? Election.PREFERRED : Election.UNCLEAN;
    PartitionChange change = new PartitionChange(state, rules).with(election);
    if (election == Election.UNCLEAN && rules.byLogs()) {
      logElections.bestReported(image, topic, partition).ifPresent(change::withWinner);
    }
    Optional<PartitionImage> next = change.result();
    boolean elected =
        next.isPresent()
            && (type == ElectionType.PREFERRED
                ? next.get().leader() == state.preferredLeader()
                : next.get().hasLeader());
    if (!elected) {
      throw type == ElectionType.PREFERRED
          ? new ApiException(
              ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE,
              String.format(
                  Locale.ROOT,
                  "The preferred leader was not available: broker %d of %s is not in sync; in sync are %s",
                  state.preferredLeader(),
                  topic.partition(partition),
                  state.isr()))
          : new ApiException(
              ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE,
              "Eligible topic partition leaders are not available: no replica of %s is alive, of %s"
                  .formatted(topic.partition(partition), state.replicas()));
    }
    return next.get();
  }

  /** Elections for all partitions, in slices; partitions that need none are skipped. */
  private final class ElectionsEverywhere implements Steps<ElectLeadersResponse> {
    private final ElectionResults results = new ElectionResults();
    private final PartitionSweep sweep;
    private ClusterImage image = ClusterImage.EMPTY;

    ElectionsEverywhere(ElectionType type) {
      this.sweep =
          new PartitionSweep(
              topicRules,
              (topic, partition, rules) -> {
                TopicPartition name = new TopicPartition(topic.name(), partition);
                try {
                  PartitionImage next = elect(image, topic, partition, type, rules);
                  results.elected(name);
                  return Optional.of(next);
                } catch (ApiException refused) {
                  if (refused.errorCode() != ErrorCode.ELECTION_NOT_NEEDED) {
                    results.refused(name, refused);
                  }
                  return Optional.empty();
                }
              });
    }

    @Override
    public Step<ElectLeadersResponse> next(ClusterImage current, long index) {
      image = current;
      List<MetadataRecord> records = sweep.next(image);
      return sweep.isDone() ? Step.last(records, results.response()) : Step.more(records);
    }
  }

  /** Makes preferred leaders that are in sync leaders again (auto.leader.rebalance.enable). */
  PartitionSweep preferredLeaders(IntPredicate brokers) {
    return new PartitionSweep(
        topicRules,
        (topic, partition, rules) -> {
          PartitionImage state = topic.partitions().get(partition);
          return state.leader() == state.preferredLeader()
                  || !state.isr().contains(state.preferredLeader())
                  || !brokers.test(state.preferredLeader())
              ? Optional.empty()
              : new PartitionChange(state, rules).with(Election.PREFERRED).result();
        });
  }
}
