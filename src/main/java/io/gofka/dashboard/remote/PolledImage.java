package io.gofka.dashboard.remote;

import io.gofka.common.Clock;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.cluster.ClusterMemory;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageDifference;
import io.gofka.platform.config.ConfigResource;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Puts the image together from several polls, and tells its changes as events. */
final class PolledImage {
  private final Clock clock;
  private final ClusterMemory memory;
  private final PolledMetadata metadata;
  private final PolledQuorum quorum;
  private final PolledSettings settings;
  private final PolledAccess access;
  private ClusterImage image = ClusterImage.EMPTY;
  private Set<UUID> knownSettings;
  private Map<String, String> defaults = Map.of();
  private int lastLeaderId = -1;
  private boolean resumed;

  PolledImage(
      Clock clock,
      ClusterMemory memory,
      PolledMetadata metadata,
      PolledQuorum quorum,
      PolledSettings settings,
      PolledAccess access) {
    this.clock = clock;
    this.memory = memory;
    this.metadata = metadata;
    this.quorum = quorum;
    this.settings = settings;
    this.access = access;
    this.knownSettings = settings.known();
  }

  ClusterImage current() {
    return image;
  }

  boolean knowsSettings(String topic) {
    return image.topic(topic).filter(it -> knownSettings.contains(it.id())).isPresent();
  }

  /** Nobody has polled for a while. */
  void onResumed() {
    resumed = true;
  }

  /** Takes over an answer with brokers and topics. */
  void onMetadata() {
    boolean changed =
        !metadata.topics().byName().equals(image.topicsByName())
            || !metadata.brokers().equals(image.brokers());
    if (resumed && changed && image.metadataOffset() >= 0) {
      memory.tell(
          clock.timestampMs(),
          ClusterEvent.Type.OTHER,
          ClusterEvent.Level.INFO,
          "The cluster changed while no page was open. These changes have the time at which they were noticed.",
          new JsonObject());
    }
    resumed = false;
    settings.onTopics(metadata.topics().byId());
    renew();
  }

  /** Takes over what the polls know now. Views keep their results until the offset rises. */
  @SuppressWarnings("ReferenceEquality") // A set that has changed is another object.
  void renew() {
    if (!assemble(image.metadataOffset()).equals(image)
        || knownSettings != settings.known()
        || !defaults.equals(settings.defaults())) {
      ClusterImage before = image;
      image = assemble(before.metadataOffset() + 1);
      if (before.metadataOffset() < 0) {
        memory.begin(image, clock.timestampMs());
      } else {
        remember();
      }
    }
    knownSettings = settings.known();
    defaults = settings.defaults();
  }

  /** It is no event that something becomes known or unknown. */
  private void remember() {
    if (lastLeaderId < 0 && image.controllerId() >= 0) {
      memory.begin(memory.image().withControllerId(image.controllerId()), clock.timestampMs());
    }
    lastLeaderId = image.controllerId() < 0 ? lastLeaderId : image.controllerId();
    ImageChange all = ImageDifference.between(memory.image(), image.withControllerId(lastLeaderId));
    Set<ConfigResource> configs = new HashSet<>(all.changedConfigs());
    configs.removeIf(
        topic ->
            !knowsSettings(topic.name())
                || !settings.known().contains(image.topic(topic.name()).orElseThrow().id()));
    memory.onChange(
        new ImageChange(
            all.image(), all.changedTopics(), all.deletedTopics(), configs, all.changedBrokers()),
        clock.timestampMs());
  }

  private ClusterImage assemble(long metadataOffset) {
    PSortedMap<Integer, BrokerImage> brokers = metadata.brokers();
    PSortedMap<Integer, ControllerImage> controllers = quorum.controllers();
    Map<String, Integer> nodeIds = new HashMap<>();
    brokers.values().forEach(node -> nodeIds.put(node.nodeId(), node.id()));
    controllers.values().forEach(node -> nodeIds.put(node.nodeId(), node.id()));
    ClusterImage none = ClusterImage.EMPTY;
    return new ClusterImage(
        metadata.clusterId(),
        metadataOffset,
        quorum.leaderId(),
        brokers,
        metadata.topics().byName(),
        metadata.topics().byId(),
        settings.overrides(),
        none.featureLevels(),
        none.nextProducerId(),
        none.firstSafeProducerId(),
        TreePMap.from(nodeIds),
        controllers,
        access.quotas().current(),
        access.users().current(),
        access.acls().current(),
        none.delegationTokens(),
        none.mirrors(),
        none.tiers(),
        none.groupsByUser(),
        none.deletedTopicIds(),
        none.quorumHistory());
  }
}
