package io.gofka.metadata.decision;

import static io.gofka.platform.config.BrokerClusterKeys.DEFAULT_REPLICATION_FACTOR;
import static io.gofka.platform.config.BrokerClusterKeys.DELETE_TOPIC_ENABLE;
import static io.gofka.platform.config.BrokerClusterKeys.NUM_PARTITIONS;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Uuids;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigAlterations;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.gofka.protocol.message.DeleteTopicsRequest;
import io.gofka.protocol.message.DeleteTopicsResponse;
import io.gofka.protocol.message.DeleteTopicsResponse.DeletableTopicResult;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.TopicRecord;
import io.gofka.protocol.message.TopicRemovalRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Decisions about creating and deleting topics and adding partitions. The topics of a request are
 * checked one by one; the accepted ones are committed together.
 */
public final class TopicDecisions {
  /** Use the active controller's default for the number of partitions or the replication factor. */
  static final int DEFAULT = -1;

  private final ClusterConfig config;
  private final PartitionDecisions partitions;
  private final Supplier<UUID> topicIds;
  private final TierSettings tiers;

  /**
   * @param topicIds generates unique topic ids
   */
  public TopicDecisions(
      ClusterConfig config, PartitionDecisions partitions, Supplier<UUID> topicIds) {
    this.config = config;
    this.partitions = partitions;
    this.topicIds = topicIds;
    this.tiers = new TierSettings(topicIds);
  }

  /**
   * @throws ApiException POLICY_VIOLATION when the request asks for more partitions than one change
   *     may make
   */
  public Decision<CreateTopicsResponse> create(ClusterImage image, CreateTopicsRequest request) {
    Map<String, CreatableTopic> wanted = new LinkedHashMap<>();
    Set<String> twice = new HashSet<>();
    long count = 0;
    for (CreatableTopic topic : request.topics()) {
      if (wanted.put(topic.name(), topic) != null) {
        twice.add(topic.name());
      }
      count += Math.max(1, partitionCount(image, topic)); // A topic counts even if it is refused.
    }
    RequestLimits.check(count);

    CreateTopicsResponse response = new CreateTopicsResponse();
    List<MetadataRecord> records = new ArrayList<>();
    ClusterImage soFar = image;
    for (CreatableTopic topic : wanted.values()) {
      try {
        if (twice.contains(topic.name())) {
          throw new ApiException(
              ErrorCode.INVALID_REQUEST,
              "Duplicate topic name: topic '" + topic.name() + "' occurs twice in the request");
        }
        List<MetadataRecord> own = createOne(soFar, topic);
        // Not in createOne: mirrors and restores would lose records with a shorter retention.
        TopicPolicy.of(config.under(image), topic.name())
            .checkSettings(
                Optional.empty(), TopicConfig.of(config.under(image), overrides(image, topic)));
        // The next topic of the request must not collide with this one.
        soFar = ImageUpdate.apply(soFar, image.metadataOffset(), own).image();
        TopicImage created = soFar.topicsByName().get(topic.name());
        records.addAll(own);
        response
            .topics()
            .add(
                new CreatableTopicResult()
                    .name(topic.name())
                    .errorMessage(null)
                    .topicId(created.id())
                    .numPartitions(created.partitions().size())
                    .replicationFactor((short) created.partitions().get(0).replicas().size()));
      } catch (ApiException refused) {
        response
            .topics()
            .add(
                new CreatableTopicResult()
                    .name(topic.name())
                    .errorCode(refused.errorCode().code())
                    .errorMessage(refused.getMessage()));
      }
    }
    return request.validateOnly()
        ? Decision.unchanged(response)
        : new Decision<>(records, response);
  }

  /**
   * @throws ApiException TOPIC_DELETION_DISABLED when the cluster is configured so;
   *     POLICY_VIOLATION when there are too many topics in the request
   */
  public Decision<DeleteTopicsResponse> delete(ClusterImage image, DeleteTopicsRequest request) {
    if (!config.under(image).get(DELETE_TOPIC_ENABLE)) {
      throw new ApiException(
          ErrorCode.TOPIC_DELETION_DISABLED,
          "Topic deletion is disabled: the controller has delete.topic.enable=false");
    }
    RequestLimits.check(request.topics().size());
    List<TopicReference> wanted = request.topics().stream().map(TopicReference::of).toList();
    Map<TopicReference, Integer> timesGiven = new HashMap<>();
    wanted.forEach(topic -> timesGiven.merge(topic, 1, Integer::sum));
    DeleteTopicsResponse response = new DeleteTopicsResponse();
    Map<UUID, MetadataRecord> records = new LinkedHashMap<>();
    TopicProtection protection = TopicProtection.in(image);
    for (TopicReference given : wanted) {
      try {
        if (timesGiven.get(given) > 1) {
          throw new ApiException(
              ErrorCode.INVALID_REQUEST, "the topic occurs twice in the request");
        }
        TopicImage topic = resolve(image, given);
        protection.checkDeletion(topic.name());
        if (records.putIfAbsent(topic.id(), new TopicRemovalRecord().topicId(topic.id())) != null) {
          throw new ApiException(
              ErrorCode.INVALID_REQUEST,
              "topic '" + topic.name() + "' occurs in the request by its name and by its id");
        }
        response.responses().add(new DeletableTopicResult().name(topic.name()).topicId(topic.id()));
      } catch (ApiException refused) {
        response
            .responses()
            .add(
                new DeletableTopicResult()
                    .name(given.name().orElse(null))
                    .topicId(given.id().orElse(Uuids.ZERO))
                    .errorCode(refused.errorCode().code())
                    .errorMessage(refused.getMessage()));
      }
    }
    return new Decision<>(List.copyOf(records.values()), response);
  }

  /** A topic by its name or by its id; both and neither are refused. */
  private record TopicReference(Optional<String> name, Optional<UUID> id) {
    static TopicReference of(DeleteTopicsRequest.DeleteTopicState topic) {
      return new TopicReference(
          Optional.ofNullable(topic.name()),
          Optional.of(topic.topicId()).filter(id -> !id.equals(Uuids.ZERO)));
    }
  }

  private static TopicImage resolve(ClusterImage image, TopicReference given) {
    if (given.name().isPresent() == given.id().isPresent()) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          given.name().isPresent()
              ? "a topic must be given by its name or by its id, not by both"
              : "a topic must be given by its name or by its id");
    }
    if (given.name().isPresent()) {
      String name = given.name().get();
      return image.topic(name).orElseThrow(() -> TopicNames.unknown(name));
    }
    UUID id = given.id().orElseThrow();
    return image
        .topic(id)
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.UNKNOWN_TOPIC_ID,
                    "This server does not host this topic ID: there is no topic with the id "
                        + Uuids.toBase64(id)));
  }

  List<MetadataRecord> createOne(ClusterImage image, CreatableTopic topic) {
    checkName(image, topic.name());
    Map<String, String> overrides = overrides(image, topic);
    UUID id = topicIds.get();
    List<MetadataRecord> records = new ArrayList<>();
    records.add(new TopicRecord().topicId(id).name(topic.name()));
    List<List<Integer>> placed = place(image, topic);
    TopicPolicy.of(config.under(image), topic.name())
        .checkNew(topic.name(), placed.size(), placed.get(0).size());
    for (int i = 0; i < placed.size(); i++) {
      records.add(ToRecord.partition(id, i, partitions.firstState(image, i, placed.get(i))));
    }
    ConfigResource resource = ConfigResource.topic(topic.name());
    overrides.forEach(
        (key, value) -> records.add(ToRecord.config(resource, key, Optional.of(value))));
    records.addAll(
        tiers.following(image, id, topic.name(), TopicConfig.of(config.under(image), overrides)));
    ValidationSettings.check(topic.name(), overrides);
    return records;
  }

  private static void checkName(ClusterImage image, String name) {
    if (name.equals(TopicNames.CLUSTER_METADATA)) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, TopicNames.CLUSTER_METADATA_IS_RESERVED);
    }
    TopicNames.mistake(name)
        .ifPresent(
            mistake -> {
              throw new ApiException(ErrorCode.INVALID_TOPIC_EXCEPTION, mistake);
            });
    if (image.topic(name).isPresent()) {
      throw new ApiException(
          ErrorCode.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists.");
    }
    TopicNames.colliding(name, image.topicsByName())
        .ifPresent(
            other -> {
              throw new ApiException(
                  ErrorCode.INVALID_TOPIC_EXCEPTION,
                  "Topic '%s' collides with existing topic: %s; they differ in '.' and '_' only"
                      .formatted(name, other));
            });
  }

  private Map<String, String> overrides(ClusterImage image, CreatableTopic topic) {
    Map<String, String> wanted = new TreeMap<>(); // A value may be null, which is refused.
    topic.configs().forEach(setting -> wanted.put(setting.name(), setting.value()));
    return ConfigAlterations.replaced(
        ConfigResource.topic(topic.name()), wanted, config.under(image));
  }

  private List<List<Integer>> place(ClusterImage image, CreatableTopic topic) {
    if (!topic.assignments().isEmpty()) {
      if (topic.numPartitions() != DEFAULT || topic.replicationFactor() != DEFAULT) {
        throw new ApiException(
            ErrorCode.INVALID_REQUEST,
            String.format(
                Locale.ROOT,
                "A manual partition assignment was specified, so partitions and replication factor must be -1, not %d and %d",
                topic.numPartitions(),
                topic.replicationFactor()));
      }
      return partitions.checkAssignments(image, inOrder(topic.assignments()), 0);
    }
    if (topic.replicationFactor() < DEFAULT || topic.replicationFactor() == 0) {
      throw new ApiException(
          ErrorCode.INVALID_REPLICATION_FACTOR,
          "Replication factor must be larger than 0, or -1 for the default, not "
              + topic.replicationFactor());
    }
    if (topic.numPartitions() < DEFAULT || topic.numPartitions() == 0) {
      throw new ApiException(
          ErrorCode.INVALID_PARTITIONS,
          "Number of partitions must be larger than 0, or -1 for the default, not "
              + topic.numPartitions());
    }
    int replicationFactor =
        topic.replicationFactor() == DEFAULT
            ? defaultReplicas(image, topic.name())
            : topic.replicationFactor();
    return partitions.place(image, partitionCount(image, topic), replicationFactor);
  }

  /** A configured factor that breaks the rules for topics is refused, like a requested one. */
  private int defaultReplicas(ClusterImage image, String topic) {
    BrokerConfig cluster = config.under(image);
    int usual = DefaultReplicas.of(image, cluster);
    return cluster.isSet(DEFAULT_REPLICATION_FACTOR)
        ? usual
        : TopicPolicy.of(cluster, topic).replicasUpTo(usual);
  }

  /** The replicas by partition, when the partitions are 0, 1, 2 and so on, each once. */
  private static List<List<Integer>> inOrder(List<CreatableReplicaAssignment> assignments) {
    Map<Integer, List<Integer>> byPartition = new TreeMap<>();
    for (CreatableReplicaAssignment assignment : assignments) {
      if (byPartition.put(assignment.partitionIndex(), assignment.brokerIds()) != null) {
        throw new ApiException(
            ErrorCode.INVALID_REPLICA_ASSIGNMENT,
            "partition " + assignment.partitionIndex() + " is assigned twice");
      }
    }
    int expected = 0;
    for (int partition : byPartition.keySet()) {
      if (partition != expected++) {
        throw new ApiException(
            ErrorCode.INVALID_REPLICA_ASSIGNMENT,
            "Partitions should be a consecutive 0-based integer sequence, not "
                + byPartition.keySet());
      }
    }
    return List.copyOf(byPartition.values());
  }

  private int partitionCount(ClusterImage image, CreatableTopic topic) {
    if (!topic.assignments().isEmpty()) {
      return topic.assignments().size();
    }
    return topic.numPartitions() == DEFAULT
        ? config.under(image).get(NUM_PARTITIONS)
        : Math.max(0, topic.numPartitions());
  }
}
