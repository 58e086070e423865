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
import java.util.function.Predicate;

/** Decisions about the finalized feature levels of the cluster. */
public final class FeatureDecisions {
  private final TopicRules topicRules;

  FeatureDecisions(TopicRules topicRules) {
    this.topicRules = topicRules;
  }

  /** The levels of a new cluster: the highest of each feature. */
  static List<MetadataRecord> firstLevels() {
    List<MetadataRecord> records = new ArrayList<>();
    Features.supported()
        .forEach(
            (feature, range) ->
                records.add(new FeatureLevelRecord().feature(feature).level(range.max())));
    return records;
  }

  /** The records that raise gofka.version to the required level; none if it is there already. */
  public static List<MetadataRecord> requiredLevel(ClusterImage image) {
    return allowing(image, "gofka.version 5", Features.REQUIRED_GOFKA_VERSION);
  }

  /**
   * @throws ApiException UNSUPPORTED_VERSION when a node doesn't support a finalized level
   */
  static void checkSupported(
      ClusterImage image, String nodeId, Map<String, VersionRange> features) {
    if (features.isEmpty()) {
      return; // The node sent no features.
    }
    if (Features.isTooOld(features) && Features.hasRequiredLevel(image)) {
      throw new ApiException(
          ErrorCode.UNSUPPORTED_VERSION,
          "node %s can't register: it runs a release before 0.5.0; start it with the release of the other nodes. %s"
              .formatted(nodeId, Features.UPGRADE_REMEDY));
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
    if (!holdsBackLevels(features)) {
      return;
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
    if (feature.equals(Features.KRAFT_VERSION) || feature.equals(Features.GOFKA_VERSION)) {
      throw refused(feature, level, "this feature can't be downgraded");
    }
    if (feature.equals(Features.METADATA_VERSION)
        && update.type() == UpgradeType.UNSAFE_DOWNGRADE) {
      throw refused(feature, level, "an unsafe downgrade of it is not supported");
    }
  }

  /**
   * The records that raise gofka.version; none if it is high enough. New state that 0.5.0 can't
   * read, or would ignore, needs a level above 5: extend the range in {@link Features}, and write
   * these records in the entry that first stores the state.
   *
   * @param what names the new state in the refusal
   * @throws ApiException UNSUPPORTED_VERSION with the names of all nodes that lack the level
   */
  static List<MetadataRecord> allowing(ClusterImage image, String what, short needed) {
    if (level(image, Features.GOFKA_VERSION) >= needed) {
      return List.of();
    }
    Predicate<Map<String, VersionRange>> lacksLevel =
        features -> holdsBackLevels(features) && Features.lacks(features, needed);
    Set<String> behind = new TreeSet<>();
    image.brokers().values().stream()
        .filter(node -> lacksLevel.test(node.features()))
        .forEach(node -> behind.add(node.nodeId()));
    image.controllers().values().stream()
        .filter(node -> lacksLevel.test(node.features()))
        .forEach(node -> behind.add(node.nodeId()));
    if (!behind.isEmpty()) {
      throw new ApiException(
          ErrorCode.UNSUPPORTED_VERSION,
          "these nodes run a release without %s; upgrade or remove them first: %s"
              .formatted(what, String.join(", ", behind)));
    }
    return List.of(new FeatureLevelRecord().feature(Features.GOFKA_VERSION).level(needed));
  }

  /** A node that is too old can only return with another release, and so with other features. */
  private static boolean holdsBackLevels(Map<String, VersionRange> features) {
    return !features.isEmpty() && !Features.isTooOld(features);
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
