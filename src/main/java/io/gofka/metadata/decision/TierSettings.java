package io.gofka.metadata.decision;

import static io.gofka.platform.config.BrokerLogKeys.LOG_CLEANUP_POLICY;
import static io.gofka.platform.config.TopicConfigs.CLEANUP_POLICY;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.BrokerBucket;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.TieredTopicRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * What follows from settings for tiered storage (KIP-405, KIP-950): a topic has a folder exactly
 * while it has remote.storage.enable=true. The rules that need no image are in {@link
 * TopicConfigs}.
 */
final class TierSettings {
  private final Supplier<UUID> randomIds;

  TierSettings(Supplier<UUID> randomIds) {
    this.randomIds = randomIds;
  }

  /**
   * The records to write with a topic's new settings.
   *
   * @throws ApiException INVALID_CONFIG
   */
  List<MetadataRecord> following(ClusterImage image, UUID id, String name, TopicConfig settings) {
    if (settings.tiered() == image.tiers().topics().containsKey(id)) {
      return List.of();
    }
    if (settings.tiered()) {
      return enabling(image, id, name);
    }
    if (!settings.get(TopicConfigs.REMOTE_LOG_DELETE_ON_DISABLE)) {
      throw new ApiException(
          ErrorCode.INVALID_CONFIG,
          "It is invalid to disable remote storage without deleting remote data. Disabling tiered storage deletes the records of topic '%s' in the bucket."
                  .formatted(name)
              + " To do so, also set remote.log.delete.on.disable=true; to keep them and only"
              + " stop uploads, set remote.log.copy.disable=true instead.");
    }
    return List.of(new TieredTopicRecord().topicId(id));
  }

  private List<MetadataRecord> enabling(ClusterImage image, UUID id, String name) {
    if (TopicImage.isInternal(name) || name.equals(TopicImage.SCHEMAS)) {
      throw notTiered(name, "brokers load it from their disks");
    }
    BrokerBucket.whyNotShared(image)
        .ifPresent(
            why -> {
              throw new ApiException(
                  ErrorCode.INVALID_CONFIG,
                  "Tiered Storage functionality is disabled for topic '" + name + "': " + why);
            });
    String folder;
    do {
      int random = (int) randomIds.get().getLeastSignificantBits();
      folder = TieredTopicImage.folderOf(image.clusterId(), name, random);
    } while (image.tiers().deletedFolders().containsKey(folder));
    return List.of(new TieredTopicRecord().topicId(id).folder(folder));
  }

  private static ApiException notTiered(String name, String why) {
    return new ApiException(
        ErrorCode.INVALID_CONFIG, "Topic '" + name + "' can't have tiered storage: " + why);
  }

  /**
   * @param resource one broker or all
   * @param after its new overrides
   * @throws ApiException INVALID_REQUEST, as for all settings of brokers, if they would make
   *     compact the policy of a tiered topic
   */
  static void checkDefaults(
      ClusterImage image, BrokerConfig config, ConfigResource resource, Map<String, String> after) {
    String key = LOG_CLEANUP_POLICY.name();
    if (Objects.equals(after.get(key), image.overrides(resource).get(key))) {
      return;
    }
    BrokerConfig changed =
        resource.equals(ConfigResource.ALL_BROKERS)
            ? config.withDynamic(after, Map.of())
            : config.withDynamic(image.overrides(ConfigResource.ALL_BROKERS), after);
    if (!changed.get(LOG_CLEANUP_POLICY).contains("compact")) {
      return;
    }
    for (UUID id : image.tiers().topics().keySet()) {
      String name = image.topicsById().get(id).name();
      if (!image.overrides(ConfigResource.topic(name)).containsKey(CLEANUP_POLICY.name())) {
        throw new ApiException(
            ErrorCode.INVALID_REQUEST,
            "%s can't contain compact: set cleanup.policy on tiered topics such as '%s' first"
                .formatted(key, name));
      }
    }
  }
}
