package io.gofka.node.recovery;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.restore.BucketSearch;
import io.gofka.log.tier.restore.FoundPartition;
import io.gofka.log.tier.restore.History;
import io.gofka.log.tier.restore.LastCopies;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.image.DeletedFolder;
import io.gofka.metadata.image.Lineage;
import io.gofka.metadata.image.ManifestHistory;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.recovery.SurvivingLogs;
import io.gofka.metadata.recovery.Uploads;
import io.gofka.metadata.recovery.Uploads.Evidence;
import io.gofka.node.recovery.FolderOwners.Content;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a recovery gets from one history, and how that fits the metadata and the logs. */
final class RecoveredHistory {
  /** The gravest first. Only the first proves a copy. */
  enum Misfit {
    OTHER_RECORDS("has other records than this cluster"),
    /** The upload may also be left from a topic that was deleted and restored. */
    OTHER_BATCHES("has uploads that differ from its logs"),
    RIVAL_UPLOADS("also has different uploads with this cluster's mark"),
    BEYOND_THE_LOGS("has uploads beyond the end of its logs"),
    DELETED_RECORDS("has deleted records that its logs still have"),
    /** The records may also have been deleted before their upload. */
    GAP("lacks records before the start of its logs");

    private final String words;

    Misfit(String words) {
      this.words = words;
    }
  }

  private final BucketSearch search;
  private final Evidence evidence;
  private final History history;
  private final boolean isOnlyMarked;
  private final History ofMetadata;
  private final FolderOwners owners;
  private final SortedMap<String, Content> contents = new TreeMap<>();
  private final SortedMap<UUID, Uploads.Folder> byTopic = new TreeMap<>();
  private final SortedMap<UUID, List<Doubt>> doubts = new TreeMap<>();

  /** The topics with a last upload that the logs refute. */
  private final Set<UUID> refuted = new TreeSet<>();

  /** Each with the first partition that shows it. */
  private final Map<Misfit, TopicIdPartition> misfits = new EnumMap<>(Misfit.class);

  /**
   * Reads the bucket.
   *
   * @param isOnlyMarked whether the bucket has the marks of only this history
   */
  RecoveredHistory(
      BucketSearch search,
      Evidence evidence,
      History history,
      boolean isOnlyMarked,
      Set<String> folders,
      Set<String> distrusted) {
    this.search = search;
    this.evidence = evidence;
    this.history = history;
    this.isOnlyMarked = isOnlyMarked;
    this.ofMetadata = History.knownTo(evidence.image().tiers());
    for (String folder : folders) {
      SortedMap<Integer, FoundPartition> found = new TreeMap<>();
      search
          .partitions(folder)
          .forEach(index -> found.put(index, search.wholePartition(folder, index, history)));
      contents.put(folder, new Content(folder, found));
    }
    this.owners = new FolderOwners(search.bucket(), evidence, contents, distrusted);
    owners.assign().forEach((id, content) -> take(evidence.image().topicsById().get(id), content));
  }

  /**
   * Goes back to the last uploads that the logs don't refute, where the logs need them. Each step
   * back costs a search, so this is only for the history that the cluster gets.
   */
  void takeUploadsBeforeRefutedUploads() {
    for (UUID topicId : List.copyOf(refuted)) {
      TopicImage topic = evidence.image().topicsById().get(topicId);
      Content content = contents.get(byTopic.get(topicId).name());
      TieredTopicImage known = known(topic, content.folder());
      SortedMap<Integer, FoundPartition> kept = new TreeMap<>(content.partitions());
      kept.replaceAll(
          (index, found) ->
              beforeRefutedUploads(
                  content.folder(),
                  proof(new TopicIdPartition(topicId, topic.name(), index), known, found, true),
                  found));
      take(topic, new Content(content.folder(), kept));
    }
  }

  private FoundPartition beforeRefutedUploads(
      String folder, PartitionProof proof, FoundPartition last) {
    FoundPartition kept = last;
    while (proof.logs().startOffset() > proof.committed().nextOffset()
        && kept.pointer().generation() > proof.committed().generation()
        && proof.refutes(kept)) {
      kept = search.before(folder, kept, history);
    }
    return kept;
  }

  private void take(TopicImage topic, Content content) {
    TieredTopicImage known = known(topic, content.folder());
    int count = Math.max(topic.partitions().size(), content.partitionCount());
    boolean hasLogs = hasLogs(topic);
    List<Uploads.Partition> partitions = new ArrayList<>();
    List<Long> restoredEnds = new ArrayList<>();
    List<Doubt> unproven = new ArrayList<>();
    boolean isProven = owners.isProven(topic, content);
    boolean isDistrusted = owners.distrusted().contains(content.folder());
    boolean isSpared = isDistrusted;
    for (int index = 0; index < count; index++) {
      var id = new TopicIdPartition(topic.id(), topic.name(), index);
      FoundPartition found = content.partitions().getOrDefault(index, FoundPartition.none(index));
      PartitionProof proof = proof(id, known, found, hasLogs);
      if (isDistrusted) {
        found = beforeDoubtfulUploads(content.folder(), proof, found);
      }
      Uploads.Partition taken = partition(id, known, proof, found);
      if (!isProven && taken.pointer().hasManifest()) {
        Doubt.Reason why =
            owners.hasUploadsFromItsLifetime(topic, content)
                ? proof
                    .doubt(found)
                    .filter(it -> !it.isUsualWithoutACopy())
                    .orElse(Doubt.Reason.FIRST_MARKS)
                : Doubt.Reason.ONLY_OFFSETS_FIT;
        unproven.add(new Doubt(id, content.folder(), why));
      } else if (!isDistrusted && taken.pointer().manifest().equals(found.pointer().manifest())) {
        proof.doubt(found).ifPresent(why -> unproven.add(new Doubt(id, content.folder(), why)));
      }
      partitions.add(taken);
      // The uploads that are left out may be the last copy of acknowledged records.
      isSpared |=
          (proof.logs().mayLackRecords() || proof.logs().mayHaveOtherBranch())
              && (taken.hasOtherUploads() || refuted.contains(topic.id()));
      isSpared = isSpared || leavesOutLastCopy(content.folder(), found, proof, taken.pointer());
      if (evidence.source().topic(topic.id()).isEmpty()) {
        restoredEnds.add(restoredEndOffset(id, known, found, taken.pointer()));
      }
      if (hasLogs) { // Otherwise the topic may have been deleted.
        compareRanges(id, proof, taken.pointer());
      }
    }
    doubts.put(topic.id(), unproven);
    byTopic.put(
        topic.id(),
        new Uploads.Folder(
            content.folder(),
            content.topic().map(Manifest.Topic::replicationFactor).orElse(1),
            content.topic().map(Manifest.Topic::settings),
            partitions,
            restoredEnds.stream().anyMatch(end -> end > 0) ? restoredEnds : List.of(),
            unproven.stream().map(Doubt::description).toList(),
            isSpared));
  }

  /**
   * A leader can upload only its log's records again, and drops a log that ends before the uploads
   * do.
   */
  private boolean leavesOutLastCopy(
      String folder, FoundPartition found, PartitionProof proof, TierPointer taken) {
    if (!taken.hasManifest()) {
      return false;
    }
    boolean lacksManifests = found.topic().isEmpty();
    // If all manifests and the first upload's meta are lost, the pointer starts after that upload.
    long start =
        lacksManifests && !UploadedBatches.rebuilt(search.bucket(), taken).beginsAtLogStart()
            ? proof.committed().startOffset()
            : taken.startOffset();
    long end =
        proof.logs().endOffset() < taken.endOffset()
            ? taken.endOffset()
            : Math.min(taken.endOffset(), proof.logs().startOffset());
    if (start >= end) {
      return false;
    }
    List<Piece> pieces = UploadedBatches.listedBy(search.bucket(), taken).pieces();
    if (pieces.isEmpty()) {
      pieces = UploadedBatches.rebuilt(search.bucket(), taken).pieces();
    }
    return new LastCopies(search, pieces, start, end)
        .areLeftOutIn(ObjectKey.folderOf(folder, found.index()));
  }

  private boolean hasLogs(TopicImage topic) {
    return IntStream.range(0, topic.partitions().size())
        .anyMatch(index -> evidence.logs().apply(topic.partition(index)).chosen().isPresent());
  }

  private PartitionProof proof(
      TopicIdPartition id, TieredTopicImage known, FoundPartition last, boolean topicHasLogs) {
    return new PartitionProof(
        search.bucket(),
        history,
        evidence.image().tiers(),
        known.pointer(id.partition()),
        evidence.logs().apply(id),
        topicHasLogs,
        last.hasOtherHistory(),
        isOnlyMarked);
  }

  /** Keeps an upload with confirmed records if no earlier upload reaches the start of the logs. */
  private FoundPartition beforeDoubtfulUploads(
      String folder, PartitionProof proof, FoundPartition last) {
    FoundPartition kept = last;
    while (proof.doubt(kept).isPresent()) {
      FoundPartition earlier = search.before(folder, kept, history);
      long reached = Math.max(earlier.tierPointer().nextOffset(), proof.committed().nextOffset());
      if (reached < proof.logs().startOffset() && proof.confirmsRecords(kept)) {
        break;
      }
      kept = earlier;
    }
    return kept;
  }

  /**
   * The uploads from before a new topic's log were made for another topic, so their batches are no
   * producer's duplicates. If the log is only a later replica, these batches are long acknowledged.
   */
  private long restoredEndOffset(
      TopicIdPartition id, TieredTopicImage known, FoundPartition found, TierPointer taken) {
    long createdMs =
        evidence.logs().apply(id).chosen().map(InspectedLog::createdMs).orElse(Long.MAX_VALUE);
    return UploadedBatches.of(search.bucket(), found).pieces().stream()
        .filter(piece -> piece.uploadedMs() < createdMs && piece.endOffset() <= taken.endOffset())
        .mapToLong(Piece::endOffset)
        .reduce(known.pointer(id.partition()).endOffset(), Math::max);
  }

  /** What the metadata has of a folder. */
  private TieredTopicImage known(TopicImage topic, String folder) {
    TiersImage tiers = evidence.image().tiers();
    DeletedFolder deleted = tiers.deletedFolders().get(folder);
    TieredTopicImage known = new TieredTopicImage(folder);
    for (int i = 0; deleted != null && i < deleted.pointers().size(); i++) {
      known =
          known
              .with(i, deleted.pointers().get(i))
              .with(i, ManifestHistory.EMPTY.withBorrowedFolders(deleted.borrowedFolders()));
    }
    return Stream.concat(tiers.topic(topic.id()).stream(), tiers.topics().values().stream())
        .filter(it -> it.folder().equals(folder))
        .findFirst()
        .orElse(known);
  }

  private Uploads.Partition partition(
      TopicIdPartition id, TieredTopicImage known, PartitionProof proof, FoundPartition found) {
    TierPointer committed = known.pointer(id.partition());
    TierPointer latest = found.tierPointer();
    List<String> notes = new ArrayList<>(found.notes());
    if (found.hasOtherHistory()) {
      notes.add("The uploads of a copy of the cluster are left out.");
    }
    boolean isLater = latest.generation() > committed.generation();
    found
        .topic()
        .filter(stored -> isLater && !stored.name().equals(id.topic()))
        .ifPresent(
            stored ->
                notes.add("Its last uploads were made under the name " + stored.name() + "."));
    if (!latest.manifest().equals(committed.manifest())
        && !isSurplusFromBeforeTheMetadata(id, committed, found)
        && continuesCluster(id, known, proof, found)
        && isLater) {
      return new Uploads.Partition(
          latest.withStartAtLeast(committed.startOffset()),
          found.pieces().folders(),
          notes,
          found.hasOtherUploads());
    }
    // A replaced leader's upload can have the generation of a committed manifest.
    boolean isLeftOut = isLater || latest.endOffset() > committed.endOffset();
    if (isLeftOut) {
      notes.add("Later uploads that neither the logs nor the metadata confirm are left out.");
    }
    if (latest.generation() < committed.generation()
        && ObjectKey.parse(committed.manifest()).flatMap(search::entry).isEmpty()) {
      notes.add(
          "The object "
              + committed.manifest()
              + " is missing. If you had deleted the topic, delete it again.");
    }
    return new Uploads.Partition(
        committed,
        known.history(id.partition()).borrowedFolders(),
        notes,
        isLeftOut || found.hasOtherUploads());
  }

  /**
   * If this cluster began as a copy, its original has gone on with their shared mark for a while.
   * Such an upload is not needed if the controllers didn't know it in a later round, and the logs
   * have all later records.
   */
  private boolean isSurplusFromBeforeTheMetadata(
      TopicIdPartition id, TierPointer committed, FoundPartition found) {
    SurvivingLogs logs = evidence.logs().apply(id);
    return !logs.mayLackRecords()
        && logs.startOffset() <= committed.nextOffset()
        && UploadedBatches.of(search.bucket(), found)
            .mark()
            .filter(
                mark -> mark.round() < ofMetadata.lastMark().round() && ofMetadata.mayShare(mark))
            .isPresent();
  }

  private boolean continuesCluster(
      TopicIdPartition id, TieredTopicImage known, PartitionProof proof, FoundPartition found) {
    TierPointer committed = proof.committed();
    var batches = UploadedBatches.of(search.bucket(), found);
    boolean differs = batches.differFrom(UploadedBatches.listedBy(search.bucket(), committed));
    boolean isRefuted = proof.refutes(found);
    if (isRefuted) {
      refuted.add(id.topicId());
    }
    if (differs) {
      misfits.putIfAbsent(Misfit.OTHER_RECORDS, id);
    } else if (isRefuted && !proof.logs().mayLackRecords()) {
      misfits.putIfAbsent(Misfit.OTHER_BATCHES, id);
    } else if (history.mayShare(ofMetadata.lastMark())) {
      // A copy removes the mark that it shares with its original, which may have gone on with it.
      FoundPartition rival = search.wholePartition(known.folder(), id.partition(), ofMetadata);
      if (batches.differFrom(UploadedBatches.of(search.bucket(), rival))) {
        misfits.putIfAbsent(Misfit.RIVAL_UPLOADS, id);
      }
    }
    return !differs && !isRefuted && found.pointer().endOffset() >= committed.endOffset();
  }

  private void compareRanges(TopicIdPartition id, PartitionProof proof, TierPointer taken) {
    if (proof.logs().startOffset() > taken.nextOffset()) {
      misfits.putIfAbsent(Misfit.GAP, id);
    }
    if (proof.endsBeyondTheLogs(taken)) {
      misfits.putIfAbsent(Misfit.BEYOND_THE_LOGS, id);
    }
    if (proof.hasDeletedRecordsOfTheLogs(taken)) {
      misfits.putIfAbsent(Misfit.DELETED_RECORDS, id);
    }
  }

  History history() {
    return history;
  }

  boolean has(Misfit misfit) {
    return misfits.containsKey(misfit);
  }

  /** Whether it has changes that the logs or the metadata should show, but don't. */
  boolean suggestsCopy() {
    return misfits.keySet().stream().anyMatch(misfit -> misfit != Misfit.GAP);
  }

  /** Whether the folders also have uploads of a cluster with the same id. */
  boolean leavesOutUploads() {
    return !refuted.isEmpty()
        || contents.values().stream()
            .flatMap(content -> content.partitions().values().stream())
            .anyMatch(FoundPartition::hasOtherHistory);
  }

  List<Doubt> doubts() {
    return doubts.values().stream().flatMap(List::stream).toList();
  }

  private Stream<FoundPartition> uploaded() {
    return contents.values().stream().flatMap(content -> content.uploaded().stream());
  }

  /** The keys of all partitions' last manifests. */
  List<String> manifests() {
    return uploaded().map(found -> found.pointer().manifest()).toList();
  }

  Uploads uploads(Lineage lineage) {
    SortedSet<String> others = new TreeSet<>(contents.keySet());
    byTopic.values().forEach(folder -> others.remove(folder.name()));
    return new Uploads(lineage, byTopic, others, Optional.empty());
  }

  /** For the operator. */
  String choice() {
    long records = uploaded().mapToLong(FoundPartition::records).sum();
    long uploadedMs = uploaded().mapToLong(found -> found.pieces().uploadedMs()).max().orElse(-1);
    return history.choice(records, uploadedMs)
        + (history.equals(ofMetadata) ? ", the metadata's history" : "")
        + ": "
        + misfits.entrySet().stream()
            .findFirst()
            .map(it -> it.getValue() + " " + it.getKey().words)
            .orElse("fits the logs");
  }
}
