package io.gofka.metadata.recovery;

import io.gofka.metadata.image.BucketOwnership;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.ManifestHistory;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.TierRecords;
import io.gofka.metadata.record.ToRecord;
import io.gofka.metadata.recovery.Uploads.Evidence;
import io.gofka.metadata.recovery.Uploads.Folder;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.BucketMarkRecord;
import io.gofka.protocol.message.DeletedFolderRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.TieredTopicRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Gives topics the folders and pointers that the bucket shows. Brokers may have removed records
 * from their disks that only a later manifest lists. Used once.
 *
 * <p>A cluster deletes only in the folders that its metadata names. So the new metadata forgets
 * each folder that may have records which no topic reads.
 */
final class TierRecovery {
  private final Evidence evidence;
  private final ClusterImage image;
  private final TiersImage tiers;
  private final RandomGenerator random;
  private final Findings findings;
  private final List<MetadataRecord> records = new ArrayList<>();

  TierRecovery(Evidence evidence, RandomGenerator random, Findings findings) {
    this.evidence = evidence;
    this.image = evidence.image();
    this.tiers = image.tiers();
    this.random = random;
    this.findings = findings;
  }

  List<MetadataRecord> with(Uploads uploads) {
    uploads.whyUnread().ifPresent(why -> findings.add(Finding.BUCKET_NOT_READ, why));
    // A folder may go to another topic, so all topics give up their folders first.
    tiers.topics().keySet().forEach(id -> records.add(new TieredTopicRecord().topicId(id)));
    Set<String> namesOfFolders =
        uploads.otherFolders().stream().map(TieredTopicImage::topicOf).collect(Collectors.toSet());
    for (TopicImage topic : image.topicsByName().values()) {
      Folder folder = uploads.byTopic().get(topic.id());
      if (folder != null) {
        attach(topic, folder);
        uploads.whyUnread().ifPresent(why -> nameKnownEnds(topic, folder));
      } else if (uploads.whyUnread().isPresent()) {
        nameLateStarts(topic, Finding.LATER_UPLOADS_MISSING);
      } else if (tiers.topic(topic.id()).isPresent()) {
        set(topic, TopicConfigs.REMOTE_STORAGE_ENABLE.name(), Optional.empty());
        findings.add(Finding.CHANGED_FOLDERS, topic.name() + ": none");
      } else if (isNew(topic) || namesOfFolders.contains(topic.name())) {
        nameLateStarts(topic, Finding.WITHOUT_FOLDER);
      }
    }
    uploads.otherFolders().forEach(this::spare);
    // Without these marks, a later restore or recovery would take the uploads for a copy's.
    uploads
        .lineage()
        .lastRounds()
        .forEach((run, round) -> records.add(new BucketMarkRecord().round(round).run(run)));
    maybePause(!uploads.byTopic().isEmpty());
    return records;
  }

  private boolean isNew(TopicImage topic) {
    return evidence.source().topic(topic.id()).isEmpty();
  }

  private long localStartOffset(TopicImage topic, int index) {
    return evidence.logs().apply(topic.partition(index)).startOffset();
  }

  private void attach(TopicImage topic, Folder folder) {
    if (tiers.topic(topic.id()).filter(known -> known.folder().equals(folder.name())).isEmpty()) {
      findings.add(Finding.CHANGED_FOLDERS, topic.name() + ": " + folder.name());
      takeSettings(topic, folder);
    }
    folder.doubts().forEach(doubt -> findings.add(Finding.UNPROVEN_UPLOADS, doubt));
    boolean borrows = folder.isSpared();
    for (int i = 0; i < topic.partitions().size(); i++) {
      Uploads.Partition found = folder.partition(i);
      List<String> notes = new ArrayList<>(found.notes());
      if (localStartOffset(topic, i) > found.pointer().nextOffset()) {
        notes.add("Offsets before " + localStartOffset(topic, i) + " can't be read.");
        borrows |= found.hasOtherUploads();
      }
      for (String note : notes) {
        findings.add(Finding.BUCKET_NOTES, topic.partition(i) + ": " + note);
      }
    }
    String own = folder.name();
    if (borrows) {
      own = TieredTopicImage.folderOf(image.clusterId(), topic.name(), random.nextInt());
      findings.add(Finding.BORROWED_FOLDERS, folder.name());
      forget(folder.name());
    }
    records.add(
        new TieredTopicRecord()
            .topicId(topic.id())
            .folder(own)
            .restored(!folder.restoredEndOffsets().isEmpty())
            .restoredEndOffsets(folder.restoredEndOffsets()));
    addPointers(topic, folder, own);
  }

  /** The wait before deletions begins again with the claim, so earlier commits don't matter. */
  private void addPointers(TopicImage topic, Folder folder, String ownFolder) {
    DeleteDelay delay = DeleteDelay.of(image);
    for (int i = 0; i < topic.partitions().size(); i++) {
      TierPointer pointer = folder.partition(i).pointer();
      Set<String> borrowed = new TreeSet<>(folder.partition(i).borrowedFolders());
      borrowed.add(folder.name());
      borrowed.remove(ownFolder);
      ManifestHistory history =
          pointer.hasManifest()
              ? ManifestHistory.EMPTY
                  .withBorrowedFolders(List.copyOf(borrowed))
                  .withCommit(pointer.manifest(), tiers.ownership(), delay)
              : ManifestHistory.EMPTY;
      if (!pointer.equals(TierPointer.EMPTY)) {
        records.add(TierRecords.pointer(topic.id(), i, pointer, history));
      }
    }
  }

  /** The manifests are newer than the metadata. A new topic keeps its unlimited retention. */
  private void takeSettings(TopicImage topic, Folder folder) {
    Map<String, String> known = image.overrides(ConfigResource.topic(topic.name()));
    Map<String, String> settings = new TreeMap<>(folder.settings().orElse(known));
    if (isNew(topic)) {
      settings.putAll(known);
    }
    settings.put(TopicConfigs.REMOTE_STORAGE_ENABLE.name(), "true");
    // The outdated default of the brokers may be compact, too.
    settings.compute(
        TopicConfigs.CLEANUP_POLICY.name(),
        (key, policy) -> policy == null || policy.contains("compact") ? "delete" : policy);
    Set<String> keys = new TreeSet<>(known.keySet());
    keys.addAll(settings.keySet());
    // The recovery ends all moves.
    keys.remove(TopicConfigs.LEADER_REPLICATION_THROTTLED_REPLICAS.name());
    keys.remove(TopicConfigs.FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name());
    keys.forEach(key -> set(topic, key, Optional.ofNullable(settings.get(key))));
  }

  private void set(TopicImage topic, String key, Optional<String> value) {
    records.add(ToRecord.config(ConfigResource.topic(topic.name()), key, value));
  }

  private void nameKnownEnds(TopicImage topic, Folder folder) {
    for (int i = 0; i < topic.partitions().size(); i++) {
      findings.add(
          Finding.LATER_UPLOADS_MISSING,
          "%s has known uploads up to offset %s, and its log begins at offset %s"
              .formatted(
                  topic.partition(i),
                  folder.partition(i).pointer().nextOffset(),
                  localStartOffset(topic, i)));
    }
  }

  private void nameLateStarts(TopicImage topic, Finding finding) {
    for (int i = 0; i < topic.partitions().size(); i++) {
      if (localStartOffset(topic, i) > 0 && !TopicImage.isInternal(topic.name())) {
        findings.add(
            finding, topic.partition(i) + " begins at offset " + localStartOffset(topic, i));
      }
    }
  }

  /** Even a deleted topic's folder may have been restored, to replicas that are lost. */
  private void spare(String folder) {
    findings.add(Finding.SPARED_FOLDERS, folder);
    forget(folder);
  }

  private void forget(String folder) {
    records.add(new DeletedFolderRecord().folder(folder).emptied(true));
  }

  private void maybePause(boolean hasUploads) {
    BucketOwnership ownership = tiers.ownership();
    if (hasUploads || ownership.lastMark().isPresent() || tiers.usesBucket()) {
      // The operator checks the topics first, and can still recover with another history.
      records.add(TierRecords.ownership(ownership.paused("before a recovery")));
      findings.add(
          Finding.BUCKET_PAUSED,
          ownership.location().isEmpty() ? "folder " + image.clusterId() : ownership.location());
    }
  }
}
