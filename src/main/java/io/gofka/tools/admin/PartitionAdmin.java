package io.gofka.tools.admin;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.DescribedDirectory;
import io.gofka.client.admin.LogDirectories;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.gofka.protocol.message.ElectLeadersRequest;
import io.gofka.protocol.message.ElectLeadersRequest.TopicPartitions;
import io.gofka.protocol.message.ElectLeadersResponse;
import io.gofka.protocol.message.ListPartitionReassignmentsRequest;
import io.gofka.protocol.message.ListPartitionReassignmentsResponse;
import io.gofka.protocol.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.gofka.protocol.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import io.smallrye.mutiny.Uni;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Lists and moves partitions, and elects their leaders. These requests can safely be sent twice,
 * and are when a node stops answering.
 */
public final class PartitionAdmin {
  private static final byte PREFERRED = 0;

  private final Cluster cluster;
  private final LogDirectories directories;

  PartitionAdmin(Cluster cluster, LogDirectories directories) {
    this.cluster = cluster;
    this.directories = directories;
  }

  /** All partitions, by topic and index. During a move, they have old and new replicas. */
  public Uni<List<PartitionLayout>> list() {
    return cluster
        .loop()
        .uniWithCause(
            () ->
                cluster
                    .allTopics()
                    .map(
                        all ->
                            all.values().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .toList()));
  }

  /** The log directories with their replicas, by the ids of the brokers that answer. */
  public Uni<Map<Integer, List<DescribedDirectory>>> logDirectories() {
    return cluster.loop().uniWithCause(directories::ofAll);
  }

  /** Of one broker, which is asked once. */
  public Uni<List<DescribedDirectory>> logDirectoriesWithoutReplicas(int brokerId) {
    return cluster.loop().uniWithCause(() -> directories.withoutReplicas(brokerId));
  }

  /** The ids of the brokers that take no new replicas. */
  public Uni<Set<Integer>> cordonedBrokers() {
    return cordons().map(all -> all.keySet().stream().filter(all::get).collect(Collectors.toSet()));
  }

  /** By the ids of the brokers that answer, and whose directories the user may describe. */
  public Uni<Map<Integer, Boolean>> cordons() {
    return cluster.loop().uniWithCause(directories::cordons);
  }

  /** The partitions that are being moved. */
  public Uni<Set<TopicPartition>> moving() {
    return addingReplicas().map(Map::keySet);
  }

  /** Of each partition that is being moved, the replicas that are being added. */
  public Uni<Map<TopicPartition, List<Integer>>> addingReplicas() {
    return cluster
        .loop()
        .uniWithCause(
            () ->
                cluster
                    .askAnyThenController(
                        Call.of(
                            new ListPartitionReassignmentsRequest()
                                .topics(null)
                                .timeoutMs(cluster.settings().requestTimeoutMs())))
                    .map(PartitionAdmin::addingReplicasIn));
  }

  private static Map<TopicPartition, List<Integer>> addingReplicasIn(
      ListPartitionReassignmentsResponse response) {
    AdminCalls.check(response.errorCode(), response.errorMessage());
    Map<TopicPartition, List<Integer>> moving = new HashMap<>();
    for (OngoingTopicReassignment topic : response.topics()) {
      for (OngoingPartitionReassignment partition : topic.partitions()) {
        moving.put(
            new TopicPartition(topic.name(), partition.partitionIndex()),
            partition.addingReplicas());
      }
    }
    return moving;
  }

  /**
   * Starts moves of partitions. Completes when they have started, with the refused ones and the
   * reasons.
   *
   * @param targets new replicas of each partition, the preferred leader first; empty cancels its
   *     move
   */
  public Uni<Map<TopicPartition, ApiException>> reassign(
      Map<TopicPartition, Optional<List<Integer>>> targets) {
    SortedMap<String, ReassignableTopic> topics = new TreeMap<>();
    targets.forEach(
        (partition, replicas) ->
            topics
                .computeIfAbsent(partition.topic(), name -> new ReassignableTopic().name(name))
                .partitions()
                .add(
                    new ReassignablePartition()
                        .partitionIndex(partition.partition())
                        .replicas(replicas.orElse(null))));
    AlterPartitionReassignmentsRequest request =
        new AlterPartitionReassignmentsRequest()
            .timeoutMs(cluster.settings().requestTimeoutMs())
            .topics(List.copyOf(topics.values()));
    return cluster
        .loop()
        .uniWithCause(
            () -> cluster.askAnyThenController(Call.of(request)).map(PartitionAdmin::refusedMoves));
  }

  private static Map<TopicPartition, ApiException> refusedMoves(
      AlterPartitionReassignmentsResponse response) {
    AdminCalls.check(response.errorCode(), response.errorMessage());
    Map<TopicPartition, ApiException> refused = new TreeMap<>();
    for (ReassignableTopicResponse topic : response.responses()) {
      for (ReassignablePartitionResponse partition : topic.partitions()) {
        ErrorCode error = ErrorCode.of(partition.errorCode());
        if (error != ErrorCode.NONE) {
          refused.put(
              new TopicPartition(topic.name(), partition.partitionIndex()),
              new ApiException(error, AdminCalls.reason(error, partition.errorMessage())));
        }
      }
    }
    return refused;
  }

  /** Elects the preferred leaders, where these are in sync. Completes with the refusals. */
  public Uni<Map<TopicPartition, ApiException>> electPreferred(
      Collection<TopicPartition> partitions) {
    SortedMap<String, TopicPartitions> topics = new TreeMap<>();
    partitions.forEach(
        partition ->
            topics
                .computeIfAbsent(partition.topic(), name -> new TopicPartitions().topic(name))
                .partitions()
                .add(partition.partition()));
    ElectLeadersRequest request =
        new ElectLeadersRequest()
            .topicPartitions(List.copyOf(topics.values()))
            .timeoutMs(cluster.settings().requestTimeoutMs());
    return cluster
        .loop()
        .uniWithCause(
            () ->
                cluster
                    .askAnyThenController(
                        new Call<>(
                            ApiKey.ELECT_LEADERS,
                            version -> version >= 1 ? request.electionType(PREFERRED) : request,
                            ElectLeadersResponse.class))
                    .map(PartitionAdmin::refusedElections));
  }

  private static Map<TopicPartition, ApiException> refusedElections(ElectLeadersResponse response) {
    AdminCalls.check(response.errorCode(), null);
    Map<TopicPartition, ApiException> refused = new TreeMap<>();
    for (var topic : response.replicaElectionResults()) {
      for (var partition : topic.partitionResult()) {
        ErrorCode error = ErrorCode.of(partition.errorCode());
        if (error != ErrorCode.NONE && error != ErrorCode.ELECTION_NOT_NEEDED) {
          refused.put(
              new TopicPartition(topic.topic(), partition.partitionId()),
              new ApiException(error, AdminCalls.reason(error, partition.errorMessage())));
        }
      }
    }
    return refused;
  }
}
