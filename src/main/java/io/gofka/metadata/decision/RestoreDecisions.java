package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.DeletedFolder;
import io.gofka.metadata.image.ManifestHistory;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.record.TierRecords;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.PartitionRecord;
import io.gofka.protocol.message.RestoreTopicCommand;
import io.gofka.protocol.message.RestoreTopicCommand.RestoredPartition;
import io.gofka.protocol.message.TieredTopicRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Creates a topic from another cluster's folder in the bucket, or from a deleted topic's folder.
 */
final class RestoreDecisions {
  private RestoreDecisions() {}

  /** See {@link io.gofka.metadata.command.Commands#RESTORE_TOPIC}. */
  static Decision<Void> restore(
      ClusterImage image,
      RestoreTopicCommand command,
      TopicDecisions topics,
      RandomGenerator random) {
    RequestLimits.check(command.partitions().size());
    checkUnused(image, command.folder());
    Optional<DeletedFolder> deleted =
        Optional.ofNullable(image.tiers().deletedFolders().get(command.folder()));
    if (deleted.isPresent() || command.takesBack()) {
      checkTakeBack(image, command, deleted.orElse(DeletedFolder.EMPTYING));
    }
    Set<String> borrowed = new TreeSet<>(command.borrowedFolders());
    borrowed.addAll(deleted.map(DeletedFolder::borrowedFolders).orElse(List.of(command.folder())));
    ManifestHistory before = ManifestHistory.EMPTY.withBorrowedFolders(List.copyOf(borrowed));
    DeleteDelay delay = DeleteDelay.of(image);
    List<MetadataRecord> records = new ArrayList<>(topics.createOne(image, creatable(command)));
    List<MetadataRecord> pointers = new ArrayList<>();
    List<TierPointer> ends = new ArrayList<>();
    for (RestoredPartition old : command.partitions()) {
      int index = ends.size();
      ends.add(
          deleted
              .map(folder -> folder.pointers().get(index))
              .orElseGet(() -> pointer(old, command.folder(), index)));
    }
    for (MetadataRecord record : records) {
      if (record instanceof TieredTopicRecord tiered) {
        tiered
            .restored(true)
            .restoredEndOffsets(ends.stream().map(TierPointer::endOffset).toList());
        deleted.ifPresent(folder -> tiered.folder(command.folder()));
      } else if (record instanceof PartitionRecord created) {
        RestoredPartition old = command.partitions().get(created.partition());
        int index = created.partition();
        TierPointer pointer = ends.get(index);
        int usedEpoch = deleted.map(DeletedFolder::leaderEpoch).orElse(old.leaderEpoch());
        created.leaderEpoch(Math.max(0, Math.max(usedEpoch, pointer.lastEpoch()) + 1));
        if (!pointer.equals(TierPointer.EMPTY)) {
          ManifestHistory history =
              pointer.hasManifest()
                  ? before.withCommit(pointer.manifest(), image.tiers().ownership(), delay)
                  : ManifestHistory.EMPTY;
          pointers.add(TierRecords.pointer(created.topicId(), index, pointer, history));
        }
      }
    }
    records.addAll(pointers);
    records.addAll(ProducerIdBlocks.continuingAtHighId(image, random));
    return new Decision<>(records, null);
  }

  /** An older manifest than the last committed one may name objects that are being deleted. */
  private static void checkTakeBack(
      ClusterImage image, RestoreTopicCommand command, DeletedFolder deleted) {
    if (!deleted.isRestorable() || image.tiers().ownership().lastMark().isEmpty()) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "folder " + command.folder() + " can't be restored: this cluster is deleting it");
    }
    List<String> committed = deleted.pointers().stream().map(TierPointer::manifest).toList();
    if (!committed.equals(
        command.partitions().stream().map(RestoredPartition::manifest).toList())) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "folder " + command.folder() + " has changed during the restore; try again");
    }
  }

  /** A topic deletes objects in its folder without regard to the cluster's other topics. */
  private static void checkUnused(ClusterImage image, String folder) {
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

  private static TierPointer pointer(RestoredPartition old, String folder, int index) {
    if (old.manifest().isEmpty()) {
      return TierPointer.EMPTY;
    }
    TierDecisions.requireInFolder(old.manifest(), folder, index);
    if (old.generation() < 1 || old.startOffset() < 0 || old.endOffset() < 0) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, "impossible manifest: " + old);
    }
    return new TierPointer(
        old.generation(), old.manifest(), old.startOffset(), old.endOffset(), old.lastEpoch());
  }
}
