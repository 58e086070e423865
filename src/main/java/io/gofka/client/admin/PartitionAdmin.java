package io.gofka.client.admin;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.gofka.protocol.message.ElectLeadersRequest;
import io.gofka.protocol.message.ElectLeadersRequest.TopicPartitions;
import io.gofka.protocol.message.ElectLeadersResponse;
import io.gofka.protocol.message.ListPartitionReassignmentsRequest;
import io.gofka.protocol.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.gofka.protocol.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Moves partitions and elects their leaders. These requests can safely be sent twice, and are when
 * a node stops answering.
 */
final class PartitionAdmin {
  private static final byte PREFERRED = 0;

  private final Cluster cluster;

  PartitionAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  Future<Map<TopicPartition, List<Integer>>> addingReplicas() {
    return cluster
        .ask(
            Call.of(
                new ListPartitionReassignmentsRequest()
                    .topics(null)
                    .timeoutMs(cluster.settings().requestTimeoutMs())))
        .map(
            response -> {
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
            });
  }

  Future<Map<TopicPartition, ApiException>> reassign(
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
        .ask(Call.of(request))
        .map(
            response -> {
              AdminCalls.check(response.errorCode(), response.errorMessage());
              Map<TopicPartition, ApiException> refused = new TreeMap<>();
              for (ReassignableTopicResponse topic : response.responses()) {
                for (ReassignablePartitionResponse partition : topic.partitions()) {
                  ErrorCode error = ErrorCode.of(partition.errorCode());
                  if (error != ErrorCode.NONE) {
                    refused.put(
                        new TopicPartition(topic.name(), partition.partitionIndex()),
                        new ApiException(
                            error, AdminCalls.reason(error, partition.errorMessage())));
                  }
                }
              }
              return refused;
            });
  }

  Future<Map<TopicPartition, ApiException>> electPreferred(Collection<TopicPartition> partitions) {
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
        .ask(
            new Call<>(
                ApiKey.ELECT_LEADERS,
                version -> version >= 1 ? request.electionType(PREFERRED) : request,
                ElectLeadersResponse.class))
        .map(
            response -> {
              AdminCalls.check(response.errorCode(), null);
              Map<TopicPartition, ApiException> refused = new TreeMap<>();
              for (var topic : response.replicaElectionResults()) {
                for (var partition : topic.partitionResult()) {
                  ErrorCode error = ErrorCode.of(partition.errorCode());
                  if (error != ErrorCode.NONE && error != ErrorCode.ELECTION_NOT_NEEDED) {
                    refused.put(
                        new TopicPartition(topic.topic(), partition.partitionId()),
                        new ApiException(
                            error, AdminCalls.reason(error, partition.errorMessage())));
                  }
                }
              }
              return refused;
            });
  }
}
