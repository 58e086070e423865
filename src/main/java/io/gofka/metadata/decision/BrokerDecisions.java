package io.gofka.metadata.decision;

import static io.gofka.platform.config.BrokerClusterKeys.MIN_INSYNC_REPLICAS;

import io.gofka.common.ApiException;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.RegisterController;
import io.gofka.metadata.image.BrokerDirectories;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.StoredMinIsr;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.GofkaField.Flag;
import io.gofka.protocol.message.BrokerRemovalRecord;
import io.gofka.protocol.message.ClusterRecord;
import io.gofka.protocol.message.ControllerRemovalRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.UnregisterBrokerRequest;
import io.gofka.protocol.message.UnregisterBrokerResponse;
import io.gofka.protocol.message.UnregisterControllerResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decisions about nodes: cluster id, registrations, states of brokers. The {@link PartitionSweep}
 * that follows updates the partitions.
 */
public final class BrokerDecisions {
  private BrokerDecisions() {}

  /**
   * The first leader of an empty log creates the cluster id. As in Kafka, it also stores its
   * min.insync.replicas as a cluster setting: eligible leader replicas depend on it, so it must be
   * the same on all controllers. If nobody has chosen it, {@link DefaultMinIsr} raises it later.
   */
  public static Decision<String> createCluster(
      ClusterImage image, String clusterId, BrokerConfig config) {
    if (!image.clusterId().isEmpty()) {
      return Decision.unchanged(image.clusterId());
    }
    List<MetadataRecord> records = new ArrayList<>();
    records.add(new ClusterRecord().clusterId(clusterId));
    records.addAll(FeatureDecisions.firstLevels());
    records.add(
        ToRecord.config(
            ConfigResource.ALL_BROKERS,
            TopicConfigs.MIN_INSYNC_REPLICAS.name(),
            Optional.of(
                config.isSet(MIN_INSYNC_REPLICAS)
                    ? StoredMinIsr.chosen(config.get(MIN_INSYNC_REPLICAS))
                    : StoredMinIsr.FIRST)));
    return new Decision<>(records, clusterId);
  }

  /**
   * @throws ApiException INVALID_REGISTRATION as for brokers
   */
  static Decision<Integer> registerController(ClusterImage image, RegisterController command) {
    int id = NodeIds.idOf(image, command.nodeId(), command.numericId());
    FeatureDecisions.checkSupported(image, command.nodeId(), command.features());
    ControllerImage controller =
        new ControllerImage(
            id,
            command.nodeId(),
            command.incarnationId(),
            command.endpoints(),
            command.address(),
            command.features());
    return controller.equals(image.controllers().get(id))
        ? Decision.unchanged(id)
        : new Decision<>(List.of(ToRecord.controller(controller)), id);
  }

  /**
   * With {@link Flag#ONLY_IF_SAFE}, the broker also gets a cordon, in the same entry. Clients can't
   * cordon a dead broker, which would otherwise get replicas if it starts again.
   *
   * @throws ApiException BROKER_ID_NOT_REGISTERED for an unknown broker; INVALID_REPLICA_ASSIGNMENT
   *     if the request has {@link Flag#ONLY_IF_SAFE} and the broker has a replica
   */
  static Decision<UnregisterBrokerResponse> unregister(
      ClusterImage image, UnregisterBrokerRequest request) {
    BrokerImage broker = registered(image, request.brokerId());
    List<MetadataRecord> records = new ArrayList<>();
    UnregisterBrokerResponse response = new UnregisterBrokerResponse().errorMessage(null);
    if (Flag.ONLY_IF_SAFE.isIn(request.unknownTaggedFields())) {
      requireNoReplica(image, broker.id());
      records.addAll(Cordons.forRemoval(image, broker));
      if (!records.isEmpty() || BrokerDirectories.areCordoned(image, broker)) {
        response.unknownTaggedFields(Flag.IS_CORDONED.fields());
      }
    }
    records.add(new BrokerRemovalRecord().brokerId(broker.id()).brokerEpoch(broker.epoch()));
    return new Decision<>(records, response);
  }

  /** The error names no topic, because the user may have no right to describe it. */
  private static void requireNoReplica(ClusterImage image, int brokerId) {
    long replicas =
        image.topicsByName().values().stream()
            .flatMap(topic -> topic.partitions().stream())
            .filter(partition -> partition.replicas().contains(brokerId))
            .count();
    if (replicas > 0) {
      throw new ApiException(
          ErrorCode.INVALID_REPLICA_ASSIGNMENT,
          "broker %s still has %s".formatted(brokerId, Counts.of(replicas, "replica")));
    }
  }

  /**
   * @param voters the names of the nodes that have a vote
   * @throws ApiException CONTROLLER_ID_NOT_REGISTERED; INVALID_REQUEST for a voter
   */
  static Decision<UnregisterControllerResponse> unregisterController(
      ClusterImage image, int id, Set<String> voters) {
    ControllerImage controller = image.controllers().get(id);
    if (controller == null) {
      throw new ApiException(
          ErrorCode.CONTROLLER_ID_NOT_REGISTERED,
          "Controller ID %s is not registered; the controllers are %s"
              .formatted(id, image.controllers().keySet()));
    }
    if (voters.contains(controller.nodeId())) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "controller %s is a voter; remove it from the quorum first".formatted(id));
    }
    return new Decision<>(
        List.of(new ControllerRemovalRecord().controllerId(id)),
        new UnregisterControllerResponse().errorMessage(null));
  }

  /** No records when the broker has registered again since, or is already in that state. */
  public static Decision<Void> change(
      ClusterImage image, int brokerId, long epoch, boolean fenced, boolean inControlledShutdown) {
    BrokerImage broker = image.brokers().get(brokerId);
    boolean isSo =
        broker == null
            || broker.epoch() != epoch
            || (broker.fenced() == fenced && broker.inControlledShutdown() == inControlledShutdown);
    return isSo
        ? Decision.unchanged(null)
        : new Decision<>(
            List.of(ToRecord.brokerChange(broker, fenced, inControlledShutdown)), null);
  }

  static BrokerImage registered(ClusterImage image, int brokerId) {
    return image
        .broker(brokerId)
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.BROKER_ID_NOT_REGISTERED,
                    "no broker " + brokerId + " is registered"));
  }
}
