package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.protocol.message.CreatePartitionsRequest;
import io.gofka.protocol.message.CreatePartitionsRequest.CreatePartitionsAssignment;
import io.gofka.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.gofka.protocol.message.CreatePartitionsResponse;
import io.gofka.protocol.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import io.gofka.protocol.message.MetadataRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Decisions about new partitions: their replicas and first state. */
public final class PartitionDecisions {
  private final ClusterConfig config;
  private final ReplicaPlacement placement;

  public PartitionDecisions(ClusterConfig config, RandomGenerator random) {
    this.config = config;
    this.placement = new ReplicaPlacement(random);
  }

  /**
   * @throws ApiException POLICY_VIOLATION when the request asks for more partitions than one change
   *     may make
   */
  public Decision<CreatePartitionsResponse> create(
      ClusterImage image, CreatePartitionsRequest request) {
    Map<String, Integer> timesGiven = new HashMap<>();
    long count = 0;
    for (CreatePartitionsTopic growth : request.topics()) {
      timesGiven.merge(growth.name(), 1, Integer::sum);
      int present = image.topic(growth.name()).map(topic -> topic.partitions().size()).orElse(0);
      count += present == 0 ? 0 : Math.max(0, (long) growth.count() - present);
    }
    RequestLimits.check(count);
    RequestLimits.check(request.topics().size());

    CreatePartitionsResponse response = new CreatePartitionsResponse();
    List<MetadataRecord> records = new ArrayList<>();
    for (CreatePartitionsTopic growth : request.topics()) {
      try {
        if (timesGiven.get(growth.name()) > 1) {
          throw new ApiException(
              ErrorCode.INVALID_REQUEST,
              "Duplicate topic name: topic '" + growth.name() + "' occurs twice in the request");
        }
        MirrorOwnership.checkPartitions(image, growth.name());
        List<MetadataRecord> added = grow(image, growth);
        TopicPolicy.of(config.under(image), growth.name()).checkPartitions(growth.count());
        records.addAll(added);
        response.results().add(new CreatePartitionsTopicResult().name(growth.name()));
      } catch (ApiException refused) {
        response
            .results()
            .add(
                new CreatePartitionsTopicResult()
                    .name(growth.name())
                    .errorCode(refused.errorCode().code())
                    .errorMessage(refused.getMessage()));
      }
    }
    return request.validateOnly()
        ? Decision.unchanged(response)
        : new Decision<>(records, response);
  }

  /**
   * Chooses the replicas of new partitions.
   *
   * @throws ApiException INVALID_REPLICATION_FACTOR when there are not enough brokers
   */
  List<List<Integer>> place(ClusterImage image, int count, int replicationFactor) {
    return placement.place(Cordons.openBrokers(image, replicationFactor), count, replicationFactor);
  }

  /**
   * Checks replicas that the request assigns.
   *
   * @param replicationFactor required number of replicas; 0 when it only has to be the same for all
   *     partitions
   * @throws ApiException INVALID_REPLICA_ASSIGNMENT when they are invalid
   */
  List<List<Integer>> checkAssignments(
      ClusterImage image, List<List<Integer>> assignments, int replicationFactor) {
    int expected = replicationFactor == 0 ? assignments.get(0).size() : replicationFactor;
    for (List<Integer> replicas : assignments) {
      if (replicas.isEmpty()) {
        throw notAssignable("a partition needs at least one replica");
      }
      if (new HashSet<>(replicas).size() < replicas.size()) {
        throw notAssignable("a broker occurs twice in " + replicas);
      }
      for (int brokerId : replicas) {
        if (!image.brokers().containsKey(brokerId)) {
          throw notAssignable("no broker " + brokerId + " of " + replicas + " is registered");
        }
      }
      Cordons.checkAssignable(image, replicas);
      if (replicas.size() != expected) {
        throw notAssignable(
            String.format(
                Locale.ROOT,
                "%s are %d replicas, other partitions of the topic have %d",
                replicas,
                replicas.size(),
                expected));
      }
    }
    return assignments;
  }

  /**
   * The first state of a partition: all active replicas are in sync, since all are empty.
   *
   * @throws ApiException INVALID_REPLICA_ASSIGNMENT when none of the brokers is active
   */
  PartitionImage firstState(ClusterImage image, int partition, List<Integer> replicas) {
    List<Integer> isr = replicas.stream().filter(image::isActive).toList();
    if (isr.isEmpty()) {
      throw notAssignable(
          String.format(
              Locale.ROOT,
              "all brokers of partition %d, %s, are fenced or in controlled shutdown",
              partition,
              replicas));
    }
    return new PartitionImage(replicas, isr, isr.get(0), 0, 0);
  }

  List<MetadataRecord> grow(ClusterImage image, CreatePartitionsTopic growth) {
    TopicImage topic =
        image.topic(growth.name()).orElseThrow(() -> TopicNames.unknown(growth.name()));
    int present = topic.partitions().size();
    if (growth.count() == present) {
      throw new ApiException(
          ErrorCode.INVALID_PARTITIONS,
          String.format(Locale.ROOT, "Topic already has %d partition(s).", present));
    }
    if (growth.count() < present) {
      throw new ApiException(
          ErrorCode.INVALID_PARTITIONS,
          String.format(
              Locale.ROOT,
              "The topic %s currently has %d partition(s); %d would not be an increase.",
              growth.name(),
              present,
              growth.count()));
    }
    int more = growth.count() - present;
    int replicationFactor = topic.partitions().get(0).replicas().size();
    List<List<Integer>> placed = replicas(image, growth, more, replicationFactor);
    List<MetadataRecord> records = new ArrayList<>(more);
    for (int i = 0; i < more; i++) {
      int partition = present + i;
      PartitionImage state = firstState(image, partition, placed.get(i));
      records.add(ToRecord.partition(topic.id(), partition, state));
    }
    return records;
  }

  private List<List<Integer>> replicas(
      ClusterImage image, CreatePartitionsTopic growth, int more, int replicationFactor) {
    if (growth.assignments() == null) {
      return place(image, more, replicationFactor);
    }
    List<List<Integer>> assignments =
        growth.assignments().stream().map(CreatePartitionsAssignment::brokerIds).toList();
    if (assignments.size() != more) {
      throw notAssignable(
          String.format(
              Locale.ROOT,
              "%d more partitions need as many assignments, not %d",
              more,
              assignments.size()));
    }
    return checkAssignments(image, assignments, replicationFactor);
  }

  private static ApiException notAssignable(String message) {
    return new ApiException(
        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
        "The manual partition assignment is invalid: " + message);
  }
}
