package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.UpgradeType;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.ToRecord;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.UpdateFeaturesRequest;
import io.gofka.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.gofka.protocol.message.UpdateFeaturesResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** Decisions about the finalized feature levels of the cluster. */
final class FeatureDecisions {
  private final TopicRules topicRules;

  FeatureDecisions(TopicRules topicRules) {
    this.topicRules = topicRules;
  }

  /** The levels of a new cluster: the highest that keep no node of release 0.2.0 out. */
  static List<MetadataRecord> firstLevels() {
    List<MetadataRecord> records = new ArrayList<>();
    Features.supported()
        .forEach(
            (feature, range) -> {
              if (!feature.equals(Features.GOFKA_VERSION)) {
                records.add(
                    new FeatureLevelRecord()
                        .feature(feature)
                        .level(Features.HIGHEST_FIRST_LEVELS.getOrDefault(feature, range.max())));
              }
            });
    return records;
  }

  /**
   * @throws ApiException UNSUPPORTED_VERSION when a node doesn't support a finalized level
   */
  static void checkSupported(
      ClusterImage image, String nodeId, Map<String, VersionRange> features) {
    if (features.isEmpty()) {
      return; // The node sent no features.
    }
    image
        .featureLevels()
        .forEach(
            (feature, level) -> {
              VersionRange range = features.get(feature);
              if (range == null || !range.contains(level)) {
                throw new ApiException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    String.format(
                        Locale.ROOT,
                        "node %s can't register: the cluster has %s at level %d, the node supports"
                            + " %s; start it with the release of the other nodes",
                        nodeId,
                        feature,
                        level,
                        range == null ? "none" : range));
              }
            });
  }

  /**
   * @throws ApiException for the first update that can't be done; see {@link
   *     io.gofka.metadata.command.Commands#UPDATE_FEATURES}
   */
  Decision<UpdateFeaturesResponse> update(ClusterImage image, UpdateFeaturesRequest request) {
    Set<String> seen = new HashSet<>();
    List<MetadataRecord> records = new ArrayList<>();
    List<Update> updates = request.featureUpdates().stream().map(Update::of).toList();
    for (Update update : updates) {
      if (!seen.add(update.feature())) {
        throw new ApiException(
            ErrorCode.INVALID_REQUEST, update.feature() + " occurs twice in the request");
      }
      check(image, update);
      if (level(image, update.feature()) != update.level()) {
        records.add(new FeatureLevelRecord().feature(update.feature()).level(update.level()));
      }
    }
    // Dependencies are checked between the new levels, independent of their order in the request.
    ClusterImage after = ImageUpdate.apply(image, image.metadataOffset(), records).image();
    checkDependencies(after);
    short release =
        updates.stream()
            .filter(update -> update.feature().equals(Features.GOFKA_VERSION))
            .map(Update::level)
            .findAny()
            .orElse(level(image, Features.GOFKA_VERSION));
    if (level(image, Features.GOFKA_VERSION) >= Features.FIRST_GOFKA_VERSION_WITH_MIRRORS
        && release < level(image, Features.GOFKA_VERSION)) {
      throw refused(
          Features.GOFKA_VERSION,
          release,
          "the cluster may have used features that earlier releases lack, such as mirrors or tiered storage, or schema validation; docs/upgrade.md lists them");
    }
    if (!image.delegationTokens().isEmpty() && release == 0) {
      throw refused(
          Features.GOFKA_VERSION,
          (short) 0,
          "the cluster has delegation tokens, which earlier releases can't read");
    }
    boolean admitsEarlierReleases =
        seen.contains(Features.GOFKA_VERSION)
            && image.topic(TopicImage.TRANSACTION_STATE).isEmpty();
    if (Features.hasTransactions(image)
        && !Features.hasTransactions(after)
        && !admitsEarlierReleases) {
      records.add(keepingTransactions(image));
    }
    if (TopicRules.isElrEnabled(image) && !TopicRules.isElrEnabled(after)) {
      records.addAll(withoutElr(after));
    }
    UpdateFeaturesResponse response = new UpdateFeaturesResponse().errorMessage(null);
    return request.validateOnly()
        ? Decision.unchanged(response)
        : new Decision<>(records, response);
  }

  /**
   * @param level 0 switches the feature off
   */
  private record Update(String feature, short level, UpgradeType type) {
    static Update of(FeatureUpdateKey wanted) {
      return new Update(
          wanted.feature(),
          wanted.maxVersionLevel(),
          UpgradeType.of(wanted.feature(), wanted.upgradeType()));
    }
  }

  private static short level(ClusterImage image, String feature) {
    return image.featureLevels().getOrDefault(feature, (short) 0);
  }

  private static void check(ClusterImage image, Update update) {
    String feature = update.feature();
    short level = update.level();
    if (feature.isEmpty()) {
      throw new ApiException(ErrorCode.INVALID_UPDATE_VERSION, "a feature has no name");
    }
    if (level < 0) {
      throw refused(feature, level, "a level is 0 or more");
    }
    VersionRange own = Features.supported().get(feature);
    if (own == null) {
      throw refused(feature, level, "this controller does not support the feature");
    }
    if (!own.contains(level)) {
      throw refused(feature, level, "this controller only supports the levels " + own);
    }
    for (BrokerImage broker : image.brokers().values()) {
      checkNode("broker " + broker.id(), broker.features(), feature, level);
    }
    for (ControllerImage controller : image.controllers().values()) {
      checkNode("controller " + controller.id(), controller.features(), feature, level);
    }
    checkDirection(level(image, feature), update);
  }

  private static void checkNode(
      String node, SortedMap<String, VersionRange> features, String feature, short level) {
    if (features.isEmpty()) {
      return; // The node sent no features: it runs the oldest release, or is in this process.
    }
    VersionRange range = features.get(feature);
    if (level > 0 && range == null) {
      throw refused(feature, level, node + " does not support the feature");
    }
    if (range != null && !range.contains(level)) {
      throw refused(feature, level, node + " only supports the levels " + range);
    }
  }

  private static void checkDirection(short present, Update update) {
    String feature = update.feature();
    short level = update.level();
    if (level >= present) {
      if (level > present && update.type() != UpgradeType.UPGRADE) {
        throw refused(feature, level, "that is no downgrade from " + present);
      }
      return;
    }
    if (update.type() == UpgradeType.UPGRADE) {
      throw refused(
          feature,
          level,
          String.format(
              Locale.ROOT,
              "this is a downgrade from %d, which must be requested as a safe or an unsafe one",
              present));
    }
    if (feature.equals(Features.KRAFT_VERSION)) {
      throw refused(feature, level, "this feature can't be downgraded");
    }
    if (feature.equals(Features.METADATA_VERSION)
        && update.type() == UpgradeType.UNSAFE_DOWNGRADE) {
      throw refused(feature, level, "an unsafe downgrade of it is not supported");
    }
  }

  /**
   * While clients may use transactions, releases without them have to stay out. When
   * transaction.version is lowered to 0, as Kafka allows, gofka.version does that in its place.
   */
  private static MetadataRecord keepingTransactions(ClusterImage image) {
    if (level(image, Features.GOFKA_VERSION) > 0) {
      throw refused(
          Features.GOFKA_VERSION,
          (short) 0,
          "the cluster has used transactions, whose data earlier releases can't read");
    }
    return new FeatureLevelRecord().feature(Features.GOFKA_VERSION).level((short) 1);
  }

  /**
   * The records that raise gofka.version to 1, to be written together with a kind of record that
   * earlier releases can't read; none if it is raised already.
   *
   * @throws ApiException UNSUPPORTED_VERSION while a node runs that release
   */
  static List<MetadataRecord> keepingEarlierReleasesOut(ClusterImage image) {
    if (level(image, Features.GOFKA_VERSION) > 0) {
      return List.of();
    }
    try {
      check(image, new Update(Features.GOFKA_VERSION, (short) 1, UpgradeType.UPGRADE));
    } catch (ApiException earlierRelease) {
      throw new ApiException(
          ErrorCode.UNSUPPORTED_VERSION, "upgrade all nodes first: " + earlierRelease.getMessage());
    }
    return List.of(new FeatureLevelRecord().feature(Features.GOFKA_VERSION).level((short) 1));
  }

  /**
   * The records that raise gofka.version for the first mirror or tiered topic; none if it is raised
   * already.
   *
   * @throws ApiException UNSUPPORTED_VERSION with the names of all nodes that are too old
   */
  static List<MetadataRecord> allowing(ClusterImage image, String what) {
    return allowing(image, what, Features.FIRST_GOFKA_VERSION_WITH_MIRRORS);
  }

  static List<MetadataRecord> allowing(ClusterImage image, String what, short needed) {
    if (level(image, Features.GOFKA_VERSION) >= needed) {
      return List.of();
    }
    requireOnAllNodes(image, what, needed);
    return List.of(new FeatureLevelRecord().feature(Features.GOFKA_VERSION).level(needed));
  }

  /**
   * @throws ApiException UNSUPPORTED_VERSION while a node keeps gofka.version below this level
   */
  static void requireOnAllNodes(ClusterImage image, String what, short needed) {
    Set<String> tooOld = nodesBelow(image, needed);
    if (!tooOld.isEmpty()) {
      throw new ApiException(
          ErrorCode.UNSUPPORTED_VERSION,
          "these nodes run a release without %s; upgrade or remove them first: %s"
              .formatted(what, String.join(", ", tooOld)));
    }
  }

  /** The ids of the nodes that keep gofka.version below this level. */
  static Set<String> nodesBelow(ClusterImage image, short needed) {
    Set<String> tooOld = new TreeSet<>();
    if (level(image, Features.GOFKA_VERSION) < needed) {
      image.brokers().values().stream()
          .filter(node -> lacks(node.features(), needed))
          .forEach(node -> tooOld.add(node.nodeId()));
      image.controllers().values().stream()
          .filter(node -> lacks(node.features(), needed))
          .forEach(node -> tooOld.add(node.nodeId()));
    }
    return tooOld;
  }

  /** As in {@link #checkNode}, a node that sent no features is no obstacle. */
  private static boolean lacks(Map<String, VersionRange> features, short gofkaVersion) {
    VersionRange range = features.get(Features.GOFKA_VERSION);
    return !features.isEmpty() && (range == null || !range.contains(gofkaVersion));
  }

  private static void checkDependencies(ClusterImage image) {
    short metadata = level(image, Features.METADATA_VERSION);
    short elr = level(image, Features.ELIGIBLE_LEADER_REPLICAS);
    if (elr > 0 && metadata < Features.FIRST_METADATA_VERSION_WITH_ELR) {
      throw refused(
          Features.ELIGIBLE_LEADER_REPLICAS,
          elr,
          String.format(
              Locale.ROOT,
              "it needs %s at %d or more, not at %d",
              Features.METADATA_VERSION,
              Features.FIRST_METADATA_VERSION_WITH_ELR,
              metadata));
    }
  }

  /**
   * Clears the ELR of all partitions. Fails if a partition only has eligible replicas and none in
   * sync.
   */
  private List<MetadataRecord> withoutElr(ClusterImage image) {
    List<MetadataRecord> records = new ArrayList<>();
    for (TopicImage topic : image.topicsByName().values()) {
      ElectionRules rules = topicRules.of(image, topic.name());
      for (int i = 0; i < topic.partitions().size(); i++) {
        PartitionImage state = topic.partitions().get(i);
        if (state.isr().isEmpty()) {
          throw new ApiException(
              ErrorCode.FEATURE_UPDATE_FAILED,
              "%s can't be switched off: partition %s has no in-sync replica, only eligible ones %s"
                  .formatted(Features.ELIGIBLE_LEADER_REPLICAS, topic.partition(i), state.elr()));
        }
        if (!state.elr().isEmpty() || !state.lastKnownElr().isEmpty()) {
          int index = i;
          Optional<PartitionImage> changed = new PartitionChange(state, rules).result();
          changed.ifPresent(next -> records.add(ToRecord.partitionChange(topic.id(), index, next)));
        }
      }
    }
    return records;
  }

  private static ApiException refused(String feature, short level, String why) {
    return new ApiException(
        ErrorCode.INVALID_UPDATE_VERSION,
        String.format(
            Locale.ROOT, "Invalid update version %d for feature %s: %s", level, feature, why));
  }
}
