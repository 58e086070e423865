package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.command.Alteration.Change;
import io.gofka.metadata.command.Alteration.Replacement;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.ToImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigAlterations;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.AlterConfigsRequest;
import io.gofka.protocol.message.AlterConfigsResponse;
import io.gofka.protocol.message.ConfigRecord;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsResponse;
import io.gofka.protocol.message.MetadataRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Decisions about the settings of topics, brokers, groups and client-metrics subscriptions. */
public final class ConfigDecisions {
  private static final String MIN_ISR = TopicConfigs.MIN_INSYNC_REPLICAS.name();

  private final ClusterConfig config;
  private final TopicRules topicRules;
  private final TierSettings tiers;

  /**
   * @param randomIds for the folders of tiered topics
   */
  public ConfigDecisions(ClusterConfig config, Supplier<UUID> randomIds) {
    this.tiers = new TierSettings(randomIds);
    this.config = config;
    this.topicRules = new TopicRules(config);
  }

  /**
   * The result of one alteration.
   *
   * @param message empty without error
   */
  public record Result(ConfigResource resource, ErrorCode error, Optional<String> message) {}

  /**
   * @throws ApiException as {@link #alter(ClusterImage, List, boolean)}; INVALID_REQUEST for an
   *     invalid resource, which the caller should have checked
   */
  public Decision<IncrementalAlterConfigsResponse> alter(
      ClusterImage image, IncrementalAlterConfigsRequest request) {
    List<Alteration> wanted = request.resources().stream().<Alteration>map(Alteration::of).toList();
    IncrementalAlterConfigsResponse response = new IncrementalAlterConfigsResponse();
    Decision<List<Result>> decision = alter(image, wanted, request.validateOnly());
    for (Result result : decision.reply()) {
      response
          .responses()
          .add(
              new IncrementalAlterConfigsResponse.AlterConfigsResourceResponse()
                  .resourceType(result.resource().type().code())
                  .resourceName(result.resource().name())
                  .errorCode(result.error().code())
                  .errorMessage(result.message().orElse(null)));
    }
    return new Decision<>(decision.records(), response);
  }

  /**
   * @throws ApiException as for {@link #alter(ClusterImage, IncrementalAlterConfigsRequest)}
   */
  Decision<AlterConfigsResponse> replace(ClusterImage image, AlterConfigsRequest request) {
    List<Alteration> wanted = request.resources().stream().<Alteration>map(Alteration::of).toList();
    AlterConfigsResponse response = new AlterConfigsResponse();
    Decision<List<Result>> decision = alter(image, wanted, request.validateOnly());
    for (Result result : decision.reply()) {
      response
          .responses()
          .add(
              new AlterConfigsResponse.AlterConfigsResourceResponse()
                  .resourceType(result.resource().type().code())
                  .resourceName(result.resource().name())
                  .errorCode(result.error().code())
                  .errorMessage(result.message().orElse(null)));
    }
    return new Decision<>(decision.records(), response);
  }

  /**
   * One result for each alteration, in the same order.
   *
   * @param validateOnly only check, and change nothing
   * @throws ApiException POLICY_VIOLATION when there are too many of them
   */
  public Decision<List<Result>> alter(
      ClusterImage image, List<Alteration> alterations, boolean validateOnly) {
    RequestLimits.check(alterations.size());
    Set<ConfigResource> seen = new HashSet<>();
    Set<ConfigResource> twice = new HashSet<>();
    for (Alteration alteration : alterations) {
      if (!seen.add(alteration.resource())) {
        twice.add(alteration.resource());
      }
    }
    List<Result> results = new ArrayList<>();
    List<MetadataRecord> records = new ArrayList<>();
    ClusterImage current = image;
    for (Alteration alteration : alterations) {
      ConfigResource resource = alteration.resource();
      try {
        if (twice.contains(resource)) {
          throw new ApiException(
              ErrorCode.INVALID_REQUEST, describe(resource) + " occurs twice in the request");
        }
        List<MetadataRecord> changes = decide(current, alteration);
        MirrorOwnership.checkSettings(image, resource, changes);
        checkPolicy(current, alteration);
        records.addAll(changes);
        // Changes that are allowed by themselves may break a rule together.
        current = ImageUpdate.apply(current, image.metadataOffset(), changes).image();
        results.add(new Result(resource, ErrorCode.NONE, Optional.empty()));
      } catch (ApiException refused) {
        results.add(new Result(resource, refused.errorCode(), Optional.of(refused.getMessage())));
      }
    }
    if (validateOnly) {
      return Decision.unchanged(results);
    }
    records.addAll(0, fewerEligible(image, records));
    return new Decision<>(records, results);
  }

  /**
   * A lower min.insync.replicas may end the eligibility of replicas (ELR): if the ISR is large
   * enough now, the leader commits records without them. This must take effect before the leader
   * gets the new setting, so both changes are in the same entry.
   */
  List<MetadataRecord> fewerEligible(ClusterImage image, List<MetadataRecord> records) {
    Set<ConfigResource> changed = new HashSet<>();
    for (MetadataRecord record : records) {
      if (record instanceof ConfigRecord set && set.key().equals(MIN_ISR)) {
        changed.add(ToImage.resource(set));
      }
    }
    if (changed.isEmpty() || !TopicRules.isElrEnabled(image)) {
      return List.of();
    }
    ClusterImage after = ImageUpdate.apply(image, image.metadataOffset(), records).image();
    List<MetadataRecord> changes = new ArrayList<>();
    Collection<TopicImage> topics =
        changed.contains(ConfigResource.ALL_BROKERS)
            ? after.topicsByName().values()
            : changed.stream()
                .filter(resource -> resource.type() == ConfigResource.Type.TOPIC)
                .map(ConfigResource::name)
                .sorted()
                .flatMap(name -> after.topic(name).stream())
                .toList();
    for (TopicImage topic : topics) {
      ElectionRules rules = topicRules.of(after, topic.name());
      for (int i = 0; i < topic.partitions().size(); i++) {
        int partition = i;
        PartitionImage state = topic.partitions().get(i);
        if (!state.elr().isEmpty() || !state.lastKnownElr().isEmpty()) {
          new PartitionChange(state, rules)
              .result()
              .ifPresent(
                  next -> changes.add(ToRecord.partitionChange(topic.id(), partition, next)));
        }
      }
    }
    return changes;
  }

  List<MetadataRecord> decide(ClusterImage image, Alteration alteration) {
    ConfigResource resource = alteration.resource();
    checkExists(image, resource);
    Map<String, String> before = image.overrides(resource);
    Map<String, String> after =
        DefaultMinIsr.toStore(alteration, before, altered(alteration, before, config.under(image)));
    checkMinIsr(image, resource, before, after);
    Set<String> keys = new TreeSet<>(before.keySet());
    keys.addAll(after.keySet());
    List<MetadataRecord> records = new ArrayList<>();
    for (String key : keys) {
      Optional<String> value = Optional.ofNullable(after.get(key));
      if (!value.equals(Optional.ofNullable(before.get(key)))) {
        records.add(ToRecord.config(resource, key, value));
      }
    }
    BrokerConfig holds = config.under(image);
    if (resource.type() == ConfigResource.Type.TOPIC) {
      UUID id = image.topicsByName().get(resource.name()).id();
      records.addAll(tiers.following(image, id, resource.name(), TopicConfig.of(holds, after)));
      ValidationSettings.check(resource.name(), after);
    } else if (resource.type() == ConfigResource.Type.BROKER) {
      TierSettings.checkDefaults(image, holds, resource, after);
      TopicPolicy.checkScope(image, resource, after);
      TopicPolicy.checkDefaults(image, holds, resource, after);
      Cordons.check(image, resource, after);
      BalancingSettings.check(image, resource, after);
    }
    return records;
  }

  /** Not part of {@link #decide}, because a mirrored topic follows its source. */
  private void checkPolicy(ClusterImage image, Alteration alteration) {
    TopicProtection.in(image).check(alteration, config.under(image));
    ConfigResource resource = alteration.resource();
    if (resource.type() == ConfigResource.Type.TOPIC) {
      BrokerConfig cluster = config.under(image);
      Map<String, String> before = image.overrides(resource);
      TopicPolicy.of(cluster, resource.name())
          .checkSettings(
              Optional.of(TopicConfig.of(cluster, before)),
              TopicConfig.of(cluster, altered(alteration, before, cluster)));
    }
  }

  static Map<String, String> altered(
      Alteration alteration, Map<String, String> before, BrokerConfig holds) {
    return switch (alteration) {
      case Change change ->
          ConfigAlterations.altered(change.resource(), before, change.operations(), holds);
      case Replacement replacement ->
          ConfigAlterations.replaced(replacement.resource(), replacement.overrides(), holds);
    };
  }

  /** With ELR, all nodes must use the same min.insync.replicas (KIP-966). */
  private static void checkMinIsr(
      ClusterImage image,
      ConfigResource resource,
      Map<String, String> before,
      Map<String, String> after) {
    if (resource.type() != ConfigResource.Type.BROKER || !TopicRules.isElrEnabled(image)) {
      return;
    }
    if (resource.equals(ConfigResource.ALL_BROKERS)) {
      if (before.containsKey(MIN_ISR) && !after.containsKey(MIN_ISR)) {
        throw new ApiException(
            ErrorCode.INVALID_CONFIG,
            "Cluster-level min.insync.replicas cannot be removed while ELR (eligible leader replicas) is enabled; set another value");
      }
    } else if (after.containsKey(MIN_ISR)) {
      throw new ApiException(
          ErrorCode.INVALID_CONFIG,
          "Broker-level min.insync.replicas cannot be altered while ELR (eligible leader replicas) is enabled; set it for all brokers or for a topic");
    }
  }

  private static void checkExists(ClusterImage image, ConfigResource resource) {
    switch (resource.type()) {
      case TOPIC -> checkTopic(image, resource.name());
      case BROKER -> checkBroker(image, resource.name());
      case GROUP, CLIENT_METRICS -> {
        if (resource.name().isEmpty()) {
          throw new ApiException(ErrorCode.INVALID_REQUEST, describe(resource) + " needs a name");
        }
      }
      default ->
          throw new ApiException(
              ErrorCode.INVALID_REQUEST, describe(resource) + " has no settings in the cluster");
    }
  }

  private static void checkTopic(ClusterImage image, String name) {
    if (name.isEmpty()) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "Default topic resources are not allowed: the defaults of all topics are settings of the"
              + " brokers");
    }
    TopicNames.mistake(name)
        .ifPresent(
            mistake -> {
              throw new ApiException(ErrorCode.INVALID_TOPIC_EXCEPTION, mistake);
            });
    if (image.topic(name).isEmpty()) {
      throw TopicNames.unknown(name);
    }
  }

  /**
   * An empty name means all brokers. Controllers are accepted, too, because Kafka's tools also
   * change the settings of controllers.
   */
  private static void checkBroker(ClusterImage image, String name) {
    if (name.isEmpty()) {
      return;
    }
    int id;
    try {
      id = Integer.parseInt(name);
    } catch (NumberFormatException notANumber) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST, "Broker id must be an integer, not '" + name + "'");
    }
    if (!image.brokers().containsKey(id) && !image.controllers().containsKey(id)) {
      throw new ApiException(
          ErrorCode.BROKER_ID_NOT_REGISTERED, "no broker or controller " + id + " is registered");
    }
  }

  private static String describe(ConfigResource resource) {
    return resource.type() + " '" + resource.name() + "'";
  }

  /** The name of a selected setting that gets a new value. Removed settings don't count. */
  static Optional<String> firstChanged(
      Map<String, String> before, Map<String, String> after, Predicate<String> isSelected) {
    return after.keySet().stream()
        .filter(isSelected)
        .filter(name -> !after.get(name).equals(before.get(name)))
        .findFirst();
  }
}
