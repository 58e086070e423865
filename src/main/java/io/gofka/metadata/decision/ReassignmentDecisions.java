package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.BalancingImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.gofka.protocol.message.MetadataRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decisions about partition reassignments (KIP-455). During a reassignment, a partition has both
 * its old and its new replicas. When the leader has added the new ones to the ISR, {@link
 * PartitionChange} drops the old ones.
 */
final class ReassignmentDecisions {
  private final TopicRules topicRules;

  ReassignmentDecisions(TopicRules topicRules) {
    this.topicRules = topicRules;
  }

  /**
   * @throws ApiException POLICY_VIOLATION when too many partitions are named
   */
  Decision<AlterPartitionReassignmentsResponse> alter(
      ClusterImage image, AlterPartitionReassignmentsRequest request) {
    RequestLimits.check(
        request.topics().stream().mapToLong(topic -> topic.partitions().size()).sum());
    List<MetadataRecord> records = new ArrayList<>();
    Map<String, ReassignableTopicResponse> answers = new LinkedHashMap<>();
    Set<TopicPartition> seen = new HashSet<>();
    for (ReassignableTopic wanted : request.topics()) {
      for (ReassignablePartition move : wanted.partitions()) {
        TopicPartition partition = new TopicPartition(wanted.name(), move.partitionIndex());
        ReassignablePartitionResponse answer =
            new ReassignablePartitionResponse()
                .partitionIndex(move.partitionIndex())
                .errorMessage(null);
        try {
          if (!seen.add(partition)) {
            throw new ApiException(
                ErrorCode.INVALID_REQUEST, partition + " occurs twice in the request");
          }
          alter(image, partition, move.replicas(), request.allowReplicationFactorChange())
              .ifPresent(records::add);
          if (move.replicas() != null) {
            takeOverFromBalancing(image, partition).ifPresent(records::add);
          }
        } catch (ApiException refused) {
          answer.errorCode(refused.errorCode().code()).errorMessage(refused.getMessage());
        }
        answers
            .computeIfAbsent(wanted.name(), name -> new ReassignableTopicResponse().name(name))
            .partitions()
            .add(answer);
      }
    }
    return new Decision<>(
        records,
        new AlterPartitionReassignmentsResponse()
            // Kafka leaves the default in the response to an empty request.
            .allowReplicationFactorChange(
                request.allowReplicationFactorChange() || request.topics().isEmpty())
            .errorMessage(null)
            .responses(List.copyOf(answers.values())));
  }

  /** Self-balancing forgets its move, so it can't cancel a client's move to the same replicas. */
  private static Optional<MetadataRecord> takeOverFromBalancing(
      ClusterImage image, TopicPartition partition) {
    ConfigResource balancing = ConfigResource.topic(BalancingImage.NAME);
    Map<String, String> stored = image.overrides(balancing);
    if (!stored.containsKey(BalancingImage.IN_USE)) {
      return Optional.empty();
    }
    PartitionId id =
        new PartitionId(TopicRules.topicOf(image, partition).id(), partition.partition());
    return Optional.of(BalancingImage.keyOfMove(id))
        .filter(stored::containsKey)
        .map(key -> ToRecord.config(balancing, key, Optional.empty()));
  }

  /**
   * @param target the new replicas, the preferred leader first; null cancels the current
   *     reassignment
   */
  private Optional<MetadataRecord> alter(
      ClusterImage image,
      TopicPartition partition,
      List<Integer> target,
      boolean allowReplicationFactorChange) {
    TopicImage topic = TopicRules.topicOf(image, partition);
    PartitionImage state = topic.partitions().get(partition.partition());
    PartitionChange change = new PartitionChange(state, topicRules.of(image, topic.name()));
    Optional<PartitionImage> next =
        target == null
            ? cancel(partition, state, change)
            : begin(image, partition, state, change, target, allowReplicationFactorChange);
    return next.map(after -> ToRecord.partitionChange(topic.id(), partition.partition(), after));
  }

  private Optional<PartitionImage> begin(
      ClusterImage image,
      TopicPartition partition,
      PartitionImage state,
      PartitionChange change,
      List<Integer> target,
      boolean allowReplicationFactorChange) {
    check(image, partition, target);
    List<Integer> original = withoutAll(state.replicas(), state.addingReplicas());
    if (!allowReplicationFactorChange && target.size() != original.size()) {
      throw new ApiException(
          ErrorCode.INVALID_REPLICATION_FACTOR,
          String.format(
              Locale.ROOT,
              "The replication factor is changed: %s has the replication factor %d; %s would change it",
              partition,
              original.size(),
              target));
    }
    Cordons.checkAssignable(image, withoutAll(target, state.replicas()));
    topicRules
        .policy(image, partition.topic())
        .checkReplicationFactor(Optional.of((long) original.size()), target.size());
    return reassigned(state, change, target);
  }

  /** The state at the start of a reassignment that is allowed; empty when nothing changes. */
  static Optional<PartitionImage> reassigned(
      PartitionImage state, PartitionChange change, List<Integer> target) {
    List<Integer> original = withoutAll(state.replicas(), state.addingReplicas());
    // Replicas that only an earlier reassignment wanted are removed like old ones: they may be in
    // sync by now, or even leader.
    List<Integer> adding = withoutAll(target, original);
    List<Integer> removing = withoutAll(state.replicas(), target);
    List<Integer> all = new ArrayList<>(target);
    all.addAll(removing);
    return change.withReplicas(all, adding, removing).result();
  }

  private static void check(ClusterImage image, TopicPartition partition, List<Integer> target) {
    String why = null;
    if (target.isEmpty()) {
      why = "a partition needs at least one replica";
    } else if (new HashSet<>(target).size() < target.size()) {
      why = "a broker occurs twice in " + target;
    } else {
      for (int id : target) {
        if (!image.brokers().containsKey(id)) {
          why = "no broker " + id + " of " + target + " is registered";
        }
      }
    }
    if (why != null) {
      throw new ApiException(
          ErrorCode.INVALID_REPLICA_ASSIGNMENT,
          "The manual partition assignment is invalid for " + partition + ": " + why);
    }
  }

  private static Optional<PartitionImage> cancel(
      TopicPartition partition, PartitionImage state, PartitionChange change) {
    if (!state.isReassigning()) {
      throw new ApiException(
          ErrorCode.NO_REASSIGNMENT_IN_PROGRESS,
          "No partition reassignment is in progress: " + partition + " is not being reassigned");
    }
    List<Integer> original = withoutAll(state.replicas(), state.addingReplicas());
    if (withoutAll(state.isr(), state.addingReplicas()).isEmpty()) {
      throw new ApiException(
          ErrorCode.INVALID_REPLICA_ASSIGNMENT,
          "Unable to revert partition assignment without an unclean leader election: %s can't go back to %s: none of these is in sync, only %s"
              .formatted(partition, original, state.isr()));
    }
    // An added replica in sync may be needed until enough of the old ones are in sync.
    List<Integer> all = new ArrayList<>(original);
    all.addAll(state.addingReplicas());
    return change.withReplicas(all, List.of(), state.addingReplicas()).result();
  }

  private static List<Integer> withoutAll(List<Integer> ids, List<Integer> gone) {
    return ids.stream().filter(id -> !gone.contains(id)).toList();
  }
}
