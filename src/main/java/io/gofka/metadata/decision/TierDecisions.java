package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.BrokerBucket;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.gofka.protocol.message.DeletedFolderRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.PartitionRecord;
import io.gofka.protocol.message.RestoreTopicCommand;
import io.gofka.protocol.message.RestoreTopicCommand.RestoredPartition;
import io.gofka.protocol.message.TieredTopicRecord;
import io.gofka.protocol.message.UpdateTiersCommand;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import io.gofka.protocol.message.UpdateTiersReply;
import io.gofka.protocol.message.UpdateTiersReply.TierRefusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Decisions about the pointers of tiered partitions. An object in the bucket counts only once a
 * pointer names its manifest, so a replaced leader may go on uploading without harm.
 */
final class TierDecisions {
  private TierDecisions() {}

  /** See {@link io.gofka.metadata.command.Commands#UPDATE_TIERS}. */
  static Decision<UpdateTiersReply> update(ClusterImage image, UpdateTiersCommand command) {
    RequestLimits.check((long) command.partitions().size() + command.emptiedFolders().size());
    List<MetadataRecord> records = new ArrayList<>();
    UpdateTiersReply reply = new UpdateTiersReply();
    TiersImage tiers = image.tiers(); // Each change sees those before it.
    Optional<String> notShared = BrokerBucket.whyNotShared(image);
    for (TierUpdate update : command.partitions()) {
      try {
        TieredTopicImage topic = tiers.topics().get(update.topicId());
        checkSender(image, topic, update);
        if (notShared.isPresent() && !update.manifest().isEmpty()) {
          // Replicas would delete records that are in a bucket which they don't read.
          throw new ApiException(ErrorCode.INVALID_CONFIG, notShared.get());
        }
        TierPointer old = topic.pointer(update.partition());
        TierPointer next = committed(old, update).withStartAtLeast(update.startOffset());
        if (!next.equals(old)) {
          tiers = tiers.with(update.topicId(), topic.with(update.partition(), next));
          records.add(ToRecord.pointer(update.topicId(), update.partition(), next));
        }
      } catch (ApiException refused) {
        reply
            .refusals()
            .add(
                new TierRefusal()
                    .topicId(update.topicId())
                    .partition(update.partition())
                    .errorCode(refused.errorCode().code())
                    .errorMessage(refused.getMessage()));
      }
    }
    command.emptiedFolders().stream()
        .filter(tiers.deletedFolders()::contains)
        .forEach(folder -> records.add(new DeletedFolderRecord().folder(folder).emptied(true)));
    return new Decision<>(records, reply);
  }

  private static void checkSender(ClusterImage image, TieredTopicImage tiered, TierUpdate update) {
    if (tiered == null || !tiered.folder().equals(update.folder())) {
      throw new ApiException(
          ErrorCode.UNKNOWN_TOPIC_ID,
          "the topic of folder " + update.folder() + " was deleted or disabled");
    }
    TopicRules.requireLeaderEpoch(
        image.topicsById().get(update.topicId()), update.partition(), update.leaderEpoch());
  }

  private static TierPointer committed(TierPointer old, TierUpdate update) {
    if (update.manifest().isEmpty() || update.manifest().equals(old.manifest())) {
      return old;
    }
    if (update.generation() != old.generation() + 1) {
      throw new ApiException(
          ErrorCode.INVALID_UPDATE_VERSION,
          "generation %s doesn't follow %s".formatted(update.generation(), old.generation()));
    }
    if (update.endOffset() < old.endOffset()) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "the end can't fall from %s to %s".formatted(old.endOffset(), update.endOffset()));
    }
    requireInFolder(update.manifest(), update.folder(), update.partition());
    int lastEpoch = update.endOffset() == old.endOffset() ? old.lastEpoch() : update.lastEpoch();
    return new TierPointer(
        update.generation(), update.manifest(), old.startOffset(), update.endOffset(), lastEpoch);
  }

  private static void requireInFolder(String manifest, String folder, int partition) {
    String expected = folder + "/" + partition + "/";
    if (!manifest.startsWith(expected)) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST, "manifest " + manifest + " is not in " + expected);
    }
  }

  /** See {@link io.gofka.metadata.command.Commands#RESTORE_TOPIC}. */
  static Decision<Void> restore(
      ClusterImage image,
      RestoreTopicCommand command,
      TopicDecisions topics,
      RandomGenerator random) {
    RequestLimits.check(command.partitions().size());
    checkForeign(image, command.folder());
    List<MetadataRecord> records = new ArrayList<>(topics.createOne(image, creatable(command)));
    List<MetadataRecord> pointers = new ArrayList<>();
    for (MetadataRecord record : records) {
      if (record instanceof TieredTopicRecord tiered) {
        tiered.restored(true);
      } else if (record instanceof PartitionRecord created) {
        RestoredPartition old = command.partitions().get(created.partition());
        if (!old.manifest().isEmpty()) {
          requireInFolder(old.manifest(), command.folder(), created.partition());
          created.leaderEpoch(firstLeaderEpoch(old));
          pointers.add(ToRecord.pointer(created.topicId(), created.partition(), pointer(old)));
        }
      }
    }
    records.addAll(pointers);
    records.addAll(BrokerDecisions.continuingAtHighProducerId(image, random));
    return new Decision<>(records, null);
  }

  /** The objects of this cluster's folders are deleted without regard to other topics. */
  private static void checkForeign(ClusterImage image, String folder) {
    if (image.tiers().deletedFolders().contains(folder)) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "folder " + folder + " can't be restored: this cluster is deleting it");
    }
    image
        .tiers()
        .topics()
        .forEach(
            (id, tiered) -> {
              if (tiered.folder().equals(folder)) {
                throw new ApiException(
                    ErrorCode.POLICY_VIOLATION,
                    "folder %s can't be restored: it belongs to topic '%s' of this cluster"
                        .formatted(folder, image.topicsById().get(id).name()));
              }
            });
  }

  private static CreatableTopic creatable(RestoreTopicCommand command) {
    Map<String, String> settings = new TreeMap<>();
    command.configs().forEach(setting -> settings.put(setting.key(), setting.value()));
    settings.put(TopicConfigs.REMOTE_STORAGE_ENABLE.name(), "true");
    // These name the old cluster's brokers.
    settings.remove(TopicConfigs.LEADER_REPLICATION_THROTTLED_REPLICAS.name());
    settings.remove(TopicConfigs.FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name());
    CreatableTopic topic =
        new CreatableTopic()
            .name(command.name())
            .numPartitions(command.partitions().size())
            .replicationFactor(command.replicationFactor());
    settings.forEach(
        (key, value) -> topic.configs().add(new CreatableTopicConfig().name(key).value(value)));
    return topic;
  }

  private static int firstLeaderEpoch(RestoredPartition old) {
    return Math.max(0, Math.max(old.leaderEpoch(), old.lastEpoch()) + 1);
  }

  private static TierPointer pointer(RestoredPartition old) {
    if (old.generation() < 1 || old.startOffset() < 0 || old.endOffset() < 0) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, "impossible manifest: " + old);
    }
    return new TierPointer(
        old.generation(), old.manifest(), old.startOffset(), old.endOffset(), old.lastEpoch());
  }
}
