package io.gofka.metadata.record;

import io.gofka.metadata.image.BucketOwnership;
import io.gofka.metadata.image.DeletedFolder;
import io.gofka.metadata.image.ManifestHistory;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TiersImage;
import io.gofka.protocol.message.BucketMarkRecord;
import io.gofka.protocol.message.BucketOwnershipRecord;
import io.gofka.protocol.message.DeletedFolderRecord;
import io.gofka.protocol.message.DeletedFolderRecord.DeletedFolderConfig;
import io.gofka.protocol.message.DeletedFolderRecord.DeletedFolderPointer;
import io.gofka.protocol.message.FolderLoanRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.TierPointerRecord;
import io.gofka.protocol.message.TierPointerRecord.TierCommit;
import io.gofka.protocol.message.TieredTopicRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Converts between the parts of a {@link TiersImage} and their records. */
public final class TierRecords {
  private TierRecords() {}

  /** The whole image, for a snapshot. */
  static List<MetadataRecord> all(TiersImage tiers) {
    List<MetadataRecord> records = new ArrayList<>();
    tiers
        .restoredEnds()
        .forEach(
            (id, ends) ->
                records.add(
                    new TieredTopicRecord().topicId(id).restored(true).restoredEndOffsets(ends)));
    tiers
        .topics()
        .forEach(
            (id, topic) -> {
              records.add(new TieredTopicRecord().topicId(id).folder(topic.folder()));
              topic
                  .pointers()
                  .forEach(
                      (index, at) -> records.add(pointer(id, index, at, topic.history(index))));
            });
    tiers
        .deletedFolders()
        .forEach((folder, deleted) -> records.add(deletedFolder(folder, deleted)));
    tiers
        .lineage()
        .lastRounds()
        .forEach((run, round) -> records.add(new BucketMarkRecord().round(round).run(run)));
    if (tiers.ownership().lastMark().isPresent()) {
      records.add(ownership(tiers.ownership()));
    }
    tiers
        .loans()
        .forEach(
            (folder, since) ->
                records.add(new FolderLoanRecord().folder(folder).unusedSinceQuietMs(since)));
    return records;
  }

  static TiersImage apply(TiersImage tiers, DeletedFolderRecord set) {
    var others = tiers.deletedFolders().minus(set.folder());
    return tiers.withDeletedFolders(
        set.emptied() ? others : others.plus(set.folder(), deletedFolderOf(set)));
  }

  static TiersImage apply(TiersImage tiers, BucketMarkRecord issued) {
    return tiers.withLineage(tiers.lineage().with(new Mark(issued.round(), issued.run())));
  }

  static TiersImage apply(TiersImage tiers, BucketOwnershipRecord set) {
    return tiers.withOwnership(ownershipOf(set));
  }

  static TiersImage apply(TiersImage tiers, FolderLoanRecord set) {
    var others = tiers.loans().minus(set.folder());
    return tiers.withLoans(
        set.returned() ? others : others.plus(set.folder(), set.unusedSinceQuietMs()));
  }

  public static TierPointerRecord pointer(
      UUID topicId, int partition, TierPointer pointer, ManifestHistory history) {
    return ToRecord.pointer(topicId, partition, pointer)
        .borrowedFolders(history.borrowedFolders())
        .commits(
            history.commits().stream()
                .map(it -> new TierCommit().manifest(it.manifest()).quietMs(it.quietMs()))
                .toList());
  }

  static ManifestHistory historyOf(TierPointerRecord record) {
    return new ManifestHistory(
        record.commits().stream()
            .map(it -> new ManifestHistory.Commit(it.manifest(), it.quietMs()))
            .toList(),
        record.borrowedFolders());
  }

  public static BucketOwnershipRecord ownership(BucketOwnership state) {
    Mark mark = state.lastMark().orElseThrow();
    return new BucketOwnershipRecord()
        .location(state.location())
        .round(mark.round())
        .run(mark.run())
        .quietMs(state.quietMs())
        .claimRound(state.lastClaim().round())
        .claimQuietMs(state.lastClaim().quietMs())
        .foreignSigns(state.foreignSigns())
        .lentFolders(state.lentFolders());
  }

  private static BucketOwnership ownershipOf(BucketOwnershipRecord record) {
    return new BucketOwnership(
        record.location(),
        Optional.of(new Mark(record.round(), record.run())),
        record.quietMs(),
        new BucketOwnership.Claim(record.claimRound(), record.claimQuietMs()),
        record.foreignSigns(),
        record.lentFolders());
  }

  public static DeletedFolderRecord deletedFolder(String folder, DeletedFolder deleted) {
    List<DeletedFolderConfig> configs = new ArrayList<>();
    deleted
        .settings()
        .forEach((key, value) -> configs.add(new DeletedFolderConfig().key(key).value(value)));
    List<DeletedFolderPointer> pointers = new ArrayList<>();
    for (TierPointer at : deleted.pointers()) {
      pointers.add(
          new DeletedFolderPointer()
              .generation(at.generation())
              .manifest(at.manifest())
              .startOffset(at.startOffset())
              .endOffset(at.endOffset())
              .lastEpoch(at.lastEpoch()));
    }
    return new DeletedFolderRecord()
        .folder(folder)
        .emptying(deleted.isEmptying())
        .sinceQuietMs(deleted.sinceQuietMs())
        .topic(deleted.topic())
        .replicationFactor(deleted.replicationFactor())
        .leaderEpoch(deleted.leaderEpoch())
        .configs(configs)
        .pointers(pointers)
        .borrowedFolders(deleted.borrowedFolders());
  }

  private static DeletedFolder deletedFolderOf(DeletedFolderRecord record) {
    Map<String, String> settings = new TreeMap<>();
    record.configs().forEach(setting -> settings.put(setting.key(), setting.value()));
    List<TierPointer> pointers = new ArrayList<>();
    for (DeletedFolderPointer at : record.pointers()) {
      pointers.add(
          new TierPointer(
              at.generation(), at.manifest(), at.startOffset(), at.endOffset(), at.lastEpoch()));
    }
    return new DeletedFolder(
        record.topic(),
        record.replicationFactor(),
        record.leaderEpoch(),
        settings,
        pointers,
        record.borrowedFolders(),
        record.sinceQuietMs(),
        record.emptying());
  }
}
