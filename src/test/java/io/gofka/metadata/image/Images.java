package io.gofka.metadata.image;

import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.platform.config.ConfigResource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The next image of a cluster, as a test makes it up: one thing is different, and the metadata
 * offset is the next one. Node 1 is the active controller.
 */
public final class Images {
  private Images() {}

  /** There are these brokers, by their ids, and no others. */
  public static ClusterImage withBrokers(
      ClusterImage image, SortedMap<Integer, BrokerImage> brokers) {
    return next(
        image, TreePMap.from(brokers), image.topicsByName(), image.topicsById(), image.configs());
  }

  /** The topic is so, whether there was one before or not. */
  public static ClusterImage with(ClusterImage image, TopicImage topic) {
    return with(image, topic, image.overrides(ConfigResource.topic(topic.name())));
  }

  /** The topic is so, with these settings and no others. */
  public static ClusterImage with(
      ClusterImage image, TopicImage topic, Map<String, String> settings) {
    return next(
        image,
        image.brokers(),
        image.topicsByName().plus(topic.name(), topic),
        image.topicsById().plus(topic.id(), topic),
        configs(image, ConfigResource.topic(topic.name()), settings));
  }

  public static ClusterImage without(ClusterImage image, TopicImage topic) {
    return next(
        image,
        image.brokers(),
        image.topicsByName().minus(topic.name()),
        image.topicsById().minus(topic.id()),
        image.configs());
  }

  /** It has these settings and no others. */
  public static ClusterImage configured(
      ClusterImage image, ConfigResource resource, Map<String, String> settings) {
    return next(
        image,
        image.brokers(),
        image.topicsByName(),
        image.topicsById(),
        configs(image, resource, settings));
  }

  /** A mirror has created the topic, which is in this state. */
  public static ClusterImage mirrored(ClusterImage image, String topic, State state) {
    UUID id = image.topic(topic).orElseThrow().id();
    var mirrored = MirroredTopicImage.copying(id, "old", id, 0).with(state, Set.of());
    return withMirrors(image, image.mirrors().with(mirrored), image.metadataOffset() + 1);
  }

  /** The mirror "old", which has a password, has created the topic; then its state has changed. */
  public static ClusterImage mirrored(
      ClusterImage image, String topic, UnaryOperator<MirroredTopicImage> change) {
    UUID id = image.topic(topic).orElseThrow().id();
    var login = Map.of("sasl.jaas.config", "secret");
    var mirror =
        new MirrorImage("old", "kafka-1:9092", "c", ".*", "", "", Set.of(), login, false, 0, 1);
    var mirrored = change.apply(MirroredTopicImage.copying(id, "old", id, 0));
    return withMirrors(
        image, image.mirrors().with(mirror).with(mirrored), image.metadataOffset() + 1);
  }

  /** The partition has this pointer; without one, its topic is not tiered. */
  public static ClusterImage tiered(
      ClusterImage image, TopicIdPartition partition, Optional<TierPointer> pointer) {
    UUID id = partition.topicId();
    TieredTopicImage topic = image.tiers().topic(id).orElse(new TieredTopicImage("cluster/topic"));
    TiersImage tiers =
        pointer
            .map(it -> image.tiers().with(id, topic.with(partition.partition(), it)))
            .orElse(image.tiers().disabled(image.topic(id).orElseThrow(), Map.of()));
    return with(image, image.mirrors(), tiers, image.metadataOffset() + 1);
  }

  public static ClusterImage withMirrors(
      ClusterImage image, MirrorsImage mirrors, long metadataOffset) {
    return with(image, mirrors, image.tiers(), metadataOffset);
  }

  private static ClusterImage with(
      ClusterImage image, MirrorsImage mirrors, TiersImage tiers, long metadataOffset) {
    return new ClusterImage(
        image.clusterId(),
        metadataOffset,
        image.controllerId(),
        image.brokers(),
        image.topicsByName(),
        image.topicsById(),
        image.configs(),
        image.featureLevels(),
        image.nextProducerId(),
        image.firstSafeProducerId(),
        image.nodeIds(),
        image.controllers(),
        image.clientQuotas(),
        image.scramCredentials(),
        image.acls(),
        image.delegationTokens(),
        mirrors,
        tiers,
        image.groupsByUser(),
        image.deletedTopicIds(),
        image.quorumHistory());
  }

  private static PSortedMap<ConfigResource, PMap<String, String>> configs(
      ClusterImage image, ConfigResource resource, Map<String, String> settings) {
    return settings.isEmpty()
        ? image.configs().minus(resource)
        : image.configs().plus(resource, HashTreePMap.from(settings));
  }

  private static ClusterImage next(
      ClusterImage image,
      PSortedMap<Integer, BrokerImage> brokers,
      PSortedMap<String, TopicImage> topicsByName,
      PMap<UUID, TopicImage> topicsById,
      PSortedMap<ConfigResource, PMap<String, String>> configs) {
    long offset = image.metadataOffset() + 1;
    var next = new ClusterImage("cluster", offset, 1, brokers, topicsByName, topicsById, configs);
    return with(next, image.mirrors(), image.tiers(), offset)
        .withDeletedTopicIds(image.deletedTopicIds());
  }
}
