package io.gofka.node.recovery;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.restore.FoundPartition;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.image.DeletedFolder;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.recovery.Inspection.FirstBatch;
import io.gofka.metadata.recovery.SurvivingLogs;
import io.gofka.metadata.recovery.Uploads.Evidence;
import io.gofka.platform.bucket.Bucket;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds each topic's folder for a recovery. Since the metadata was written, topics may have been
 * created, tiered, deleted and restored. Manifests have a topic's name but not its id, so a topic
 * gets another folder only if its logs continue that folder. Blocks.
 *
 * @param contents by folder, with the folders of all tiered topics
 * @param distrusted the folders that no topic gets without proof
 */
record FolderOwners(
    Bucket bucket,
    Evidence evidence,
    Map<String, FolderOwners.Content> contents,
    Set<String> distrusted) {

  /** How a topic's logs continue a folder. */
  private enum Fit {
    NONE,
    /** The logs begin where the uploads end, as they may after a restore of any other folder. */
    OFFSETS,
    EQUAL_BATCH
  }

  /**
   * One history's uploads in a folder.
   *
   * @param partitions by index
   */
  record Content(String folder, SortedMap<Integer, FoundPartition> partitions) {
    Optional<Manifest.Topic> topic() {
      return partitions.values().stream()
          .filter(it -> it.topic().isPresent())
          .max(Comparator.comparingLong(FoundPartition::writtenMs))
          .flatMap(FoundPartition::topic);
    }

    String topicName() {
      return topic().map(Manifest.Topic::name).orElseGet(() -> TieredTopicImage.topicOf(folder));
    }

    List<FoundPartition> uploaded() {
      return partitions.values().stream().filter(FoundPartition::hasUploads).toList();
    }

    int partitionCount() {
      int stored = topic().map(Manifest.Topic::partitionCount).orElse(0);
      return uploaded().stream().mapToInt(it -> it.index() + 1).reduce(stored, Math::max);
    }

    long sumOfEndOffsets() {
      return uploaded().stream().mapToLong(it -> it.pointer().endOffset()).sum();
    }
  }

  /** By topic id. */
  Map<UUID, Content> assign() {
    Map<UUID, Content> assigned = new TreeMap<>();
    Map<String, UUID> owners = new HashMap<>();
    evidence
        .image()
        .tiers()
        .topics()
        .forEach(
            (id, tiered) -> {
              assigned.put(id, contents.get(tiered.folder()));
              owners.put(tiered.folder(), id);
            });
    var byName = contents.values().stream().collect(Collectors.groupingBy(Content::topicName));
    // New topics go first: they may have been restored from another topic's folder.
    for (TopicImage topic :
        evidence.image().topicsByName().values().stream()
            .sorted(Comparator.comparing(it -> !isNew(it)))
            .toList()) {
      List<Content> candidates = new ArrayList<>(byName.getOrDefault(topic.name(), List.of()));
      candidates.removeIf(
          it -> !isNew(topic) && (owners.containsKey(it.folder()) || isFromBeforeTheMetadata(it)));
      keepBestFits(topic, candidates);
      // The folder that a topic has left may have another cluster's higher offsets.
      Optional.ofNullable(assigned.get(topic.id()))
          .filter(known -> candidates.stream().allMatch(it -> lastRound(it) <= lastRound(known)))
          .ifPresent(candidates::add);
      long furthest = candidates.stream().mapToLong(Content::sumOfEndOffsets).max().orElse(0);
      candidates.removeIf(it -> it.sumOfEndOffsets() < furthest);
      if (candidates.size() == 1) {
        Optional.ofNullable(owners.get(candidates.get(0).folder())).ifPresent(assigned::remove);
        assigned.put(topic.id(), candidates.get(0));
      }
    }
    return assigned;
  }

  private void keepBestFits(TopicImage topic, List<Content> candidates) {
    Map<String, Fit> fits = new HashMap<>();
    candidates.forEach(it -> fits.put(it.folder(), fit(topic, it)));
    Fit best = fits.containsValue(Fit.EQUAL_BATCH) ? Fit.EQUAL_BATCH : Fit.OFFSETS;
    candidates.removeIf(it -> fits.get(it.folder()) != best);
  }

  private long lastRound(Content content) {
    return content.uploaded().stream()
        .flatMap(found -> UploadedBatches.of(bucket, found).mark().stream())
        .mapToLong(Mark::round)
        .reduce(0, Math::max);
  }

  /**
   * Whether the metadata, the time of an upload or a batch shows that the folder is the topic's.
   */
  boolean isProven(TopicImage topic, Content content) {
    return evidence.image().tiers().topic(topic.id()).stream()
            .anyMatch(known -> known.folder().equals(content.folder()))
        || isProvenByTime(topic, content)
        || fit(topic, content) == Fit.EQUAL_BATCH;
  }

  /** Without a mark in the metadata, all uploads may be a copy's, also for a topic of this name. */
  private boolean isProvenByTime(TopicImage topic, Content content) {
    return evidence.image().tiers().ownership().lastMark().isPresent()
        && hasUploadsFromItsLifetime(topic, content);
  }

  /**
   * Whether the uploads were made while this topic had the name. A deleted topic can come back with
   * a recovery after another topic has had the name, so a later folder must continue the known
   * folder.
   */
  boolean hasUploadsFromItsLifetime(TopicImage topic, Content content) {
    if (!isNew(topic)) { // Such a topic gets only a folder from after the metadata.
      return evidence.image().tiers().topic(topic.id()).stream()
          .allMatch(
              known -> content.uploaded().stream().anyMatch(it -> continues(topic, it, known)));
    }
    long createdMs =
        IntStream.range(0, topic.partitions().size())
            .mapToObj(index -> evidence.logs().apply(topic.partition(index)))
            .flatMap(logs -> logs.chosen().stream())
            .mapToLong(InspectedLog::createdMs)
            .reduce(Long.MAX_VALUE, Math::min);
    return content.uploaded().stream().anyMatch(found -> found.pieces().uploadedMs() > createdMs);
  }

  /**
   * Whether a partition has pieces of the known folder, has later offsets that the logs no longer
   * have, or ends with a batch of the known folder.
   */
  private boolean continues(TopicImage topic, FoundPartition later, TieredTopicImage known) {
    int index = later.index();
    FoundPartition earlier =
        contents.get(known.folder()).partitions().getOrDefault(index, FoundPartition.none(index));
    long knownEnd = Math.max(known.pointer(index).nextOffset(), earlier.tierPointer().nextOffset());
    long end = later.tierPointer().nextOffset();
    var partition = new TopicIdPartition(topic.id(), topic.name(), index);
    if (later.pieces().folders().contains(known.folder())
        || Math.min(end, evidence.logs().apply(partition).startOffset()) > knownEnd) {
      return true;
    }
    Optional<Long> crc = UploadedBatches.of(bucket, later).crcAt(end - 1);
    return crc.isPresent() && crc.equals(UploadedBatches.of(bucket, earlier).crcAt(end - 1));
  }

  private boolean isNew(TopicImage topic) {
    return evidence.source().topic(topic.id()).isEmpty();
  }

  /** The logs also continue a folder whose tiered storage was disabled. */
  private boolean isFromBeforeTheMetadata(Content content) {
    TiersImage tiers = evidence.image().tiers();
    return tiers.deletedFolders().containsKey(content.folder())
        || content.uploaded().stream()
            .map(found -> UploadedBatches.of(bucket, found).mark())
            .allMatch(
                mark -> mark.filter(it -> it.round() < tiers.ownership().lastRound()).isPresent());
  }

  private Fit fit(TopicImage topic, Content content) {
    // A restored topic's leader epochs are above the deleted topic's.
    DeletedFolder deleted = evidence.image().tiers().deletedFolders().get(content.folder());
    int firstEpoch = deleted == null ? 0 : deleted.leaderEpoch() + 1;
    boolean adjoins = false;
    boolean differs = false;
    for (FoundPartition found : content.uploaded()) {
      SurvivingLogs logs =
          evidence.logs().apply(new TopicIdPartition(topic.id(), topic.name(), found.index()));
      var batches = UploadedBatches.of(bucket, found);
      for (FirstBatch local : logs.firstBatches()) {
        Optional<Long> crc = batches.crcAt(local.offset());
        if (crc.equals(Optional.of(local.crc()))) {
          return Fit.EQUAL_BATCH;
        }
        differs |= crc.isPresent();
      }
      TierPointer pointer = found.tierPointer();
      adjoins |= logs.startOffset() > 0 && logs.startOffset() == pointer.nextOffset();
      differs |=
          logs.contradicts(pointer)
              || logs.hasEpochBelow(firstEpoch)
              || (!logs.mayLackRecords() && logs.endOffset() < pointer.endOffset());
    }
    boolean isRefused = distrusted.contains(content.folder()) && !isProvenByTime(topic, content);
    return adjoins && !differs && !isRefused ? Fit.OFFSETS : Fit.NONE;
  }
}
