package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.election.LogElection.Elected;
import io.gofka.metadata.election.LogElection.Outcome;
import io.gofka.metadata.election.LogElection.Waiting;
import io.gofka.metadata.election.ReportedLog;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.message.ElectByLogsRequest.ElectByLogsTopic;
import io.gofka.protocol.message.ElectByLogsResponse;
import io.gofka.protocol.message.ElectByLogsResponse.LeaderlessPartition;
import io.gofka.protocol.message.ElectByLogsResponse.LeaderlessReplica;
import io.gofka.protocol.message.MetadataRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Answers one ElectByLogs request, in slices: elects without the named brokers, and says why other
 * partitions wait.
 */
final class ElectionsWithout implements Steps<ElectByLogsResponse> {
  /** Further partitions are only counted. */
  static final int MAX_DESCRIBED = 1_000;

  private final LogElections elections;
  private final ElectByLogsRequest request;
  private final Set<Integer> givenUp;
  private final LogElections.Moment moment;
  private final PartitionSweep sweep;
  private final Set<String> wholeTopics = new HashSet<>();
  private final Set<TopicPartition> partitions = new HashSet<>();
  private final ElectByLogsResponse response = new ElectByLogsResponse();
  private ClusterImage image = ClusterImage.EMPTY;
  private boolean begun;

  ElectionsWithout(
      LogElections elections,
      TopicRules topicRules,
      ElectByLogsRequest request,
      LogElections.Moment moment) {
    this.elections = elections;
    this.request = request;
    this.givenUp = Set.copyOf(request.withoutBrokers());
    this.moment = moment;
    this.sweep = new PartitionSweep(topicRules, this::elect);
  }

  @Override
  public Step<ElectByLogsResponse> next(ClusterImage current, long index) {
    image = current;
    if (!begun) {
      begun = true;
      readRequest();
    }
    List<MetadataRecord> records = sweep.next(image);
    return sweep.isDone() ? Step.last(records, response) : Step.more(records);
  }

  private void readRequest() {
    for (int id : givenUp) {
      if (!image.nodeIds().containsValue(id)) {
        throw new ApiException(
            ErrorCode.BROKER_ID_NOT_REGISTERED,
            "the cluster has never had a broker "
                + id
                + "; its brokers are "
                + image.brokers().keySet());
      }
    }
    for (ElectByLogsTopic topic : Optional.ofNullable(request.topics()).orElse(List.of())) {
      if (topic.partitions() == null) {
        wholeTopics.add(TopicRules.topicOf(image, new TopicPartition(topic.name(), 0)).name());
      } else {
        for (int index : topic.partitions()) {
          var partition = new TopicPartition(topic.name(), index);
          TopicRules.topicOf(image, partition);
          partitions.add(partition);
        }
      }
    }
  }

  private Optional<PartitionImage> elect(TopicImage topic, int index, ElectionRules rules) {
    PartitionImage state = topic.partitions().get(index);
    if (state.hasLeader() || !isNamed(topic.name(), index)) {
      return Optional.empty();
    }
    Outcome outcome = elections.decide(image, topic, index, givenUp, moment);
    if (response.partitions().size() < MAX_DESCRIBED) {
      response.partitions().add(describe(topic.partition(index), state, outcome));
    }
    if (outcome instanceof Elected elected) {
      response.electedCount(response.electedCount() + 1);
      return request.validateOnly()
          ? Optional.empty()
          : new PartitionChange(state, rules).withWinner(elected).result();
    }
    response.waitingCount(response.waitingCount() + 1);
    return Optional.empty();
  }

  private boolean isNamed(String topic, int index) {
    return request.topics() == null
        || wholeTopics.contains(topic)
        || partitions.contains(new TopicPartition(topic, index));
  }

  private LeaderlessPartition describe(TopicIdPartition id, PartitionImage state, Outcome outcome) {
    var described = new LeaderlessPartition().topic(id.topic()).partition(id.partition());
    if (outcome instanceof Waiting waiting) {
      described
          .leader(PartitionImage.NO_LEADER)
          .reason(waiting.reason().code())
          .awaitedBrokers(waiting.awaited());
    } else {
      described.leader(((Elected) outcome).leader());
    }
    Map<Integer, ReportedLog> reports = elections.reports().of(image, id, state);
    for (int brokerId : state.replicas()) {
      Optional<ReportedLog> report = Optional.ofNullable(reports.get(brokerId));
      described
          .replicas()
          .add(
              new LeaderlessReplica()
                  .brokerId(brokerId)
                  .hadAllRecords(state.hadAllRecords(brokerId))
                  .reported(report.isPresent())
                  .readable(report.filter(ReportedLog::readable).isPresent())
                  .endOffset(report.map(each -> each.log().endOffset()).orElse(-1L))
                  .lastEpoch(report.map(each -> each.log().lastEpoch()).orElse(-1)));
    }
    return described;
  }
}
