package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.BrokerBucket;
import io.gofka.metadata.image.BucketOwnership;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.DeletedFolder;
import io.gofka.metadata.image.ManifestHistory;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.record.TierRecords;
import io.gofka.protocol.message.DeletedFolderRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.UpdateTiersCommand;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import io.gofka.protocol.message.UpdateTiersReply;
import io.gofka.protocol.message.UpdateTiersReply.TierRefusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
    DeleteDelay delay = DeleteDelay.of(image);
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
        ManifestHistory history = topic.history(update.partition());
        if (next.generation() > old.generation()) {
          history = history.withCommit(next.manifest(), tiers.ownership(), delay);
        }
        if (update.borrowedFolders() != null) {
          history = history.withBorrowedFolders(update.borrowedFolders());
        }
        if (!next.equals(old) || !history.equals(topic.history(update.partition()))) {
          tiers =
              tiers.with(
                  update.topicId(),
                  topic.with(update.partition(), next).with(update.partition(), history));
          records.add(TierRecords.pointer(update.topicId(), update.partition(), next, history));
        }
        if (revealsCopy(update, next, tiers.ownership())) {
          String sign =
              "upload %s in %s/%s"
                  .formatted(update.listedGeneration(), update.folder(), update.partition());
          tiers = tiers.withOwnership(tiers.ownership().withForeignSigns(List.of(sign)));
          records.add(TierRecords.ownership(tiers.ownership()));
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
        .filter(folder -> mayForget(image.tiers(), folder))
        .forEach(folder -> records.add(new DeletedFolderRecord().folder(folder).emptied(true)));
    return new Decision<>(records, reply);
  }

  /**
   * A cluster of release 0.2.0 puts no marks, so only its uploads reveal it. After a claim, such
   * uploads are expected.
   */
  private static boolean revealsCopy(
      TierUpdate update, TierPointer pointer, BucketOwnership ownership) {
    return update.listedGeneration() > pointer.generation() + 1
        && ownership.lastMark().isPresent()
        && !ownership.hasConflict()
        && ownership.lastClaim().equals(BucketOwnership.Claim.NONE);
  }

  /** Until the first mark, a broker of release 0.5.0 may empty any deleted folder. */
  private static boolean mayForget(TiersImage tiers, String folder) {
    DeletedFolder deleted = tiers.deletedFolders().get(folder);
    return deleted != null && (deleted.isEmptying() || tiers.ownership().lastMark().isEmpty());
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

  static void requireInFolder(String manifest, String folder, int partition) {
    String expected = folder + "/" + partition + "/";
    if (!manifest.startsWith(expected)) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST, "manifest " + manifest + " is not in " + expected);
    }
  }
}
