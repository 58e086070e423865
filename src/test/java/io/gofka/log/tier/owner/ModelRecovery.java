package io.gofka.log.tier.owner;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.common.HostPort;
import io.gofka.log.tier.PieceChain;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceOrigin;
import io.gofka.log.tier.owner.BucketCluster.Content;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.QuorumHistory;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.recovery.Finding;
import io.gofka.metadata.recovery.Inspection;
import io.gofka.metadata.recovery.Inspection.FirstBatch;
import io.gofka.metadata.recovery.MetadataExport;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.metadata.recovery.RecoveryFiles;
import io.gofka.metadata.recovery.RecoveryPlan;
import io.gofka.metadata.recovery.RecoveryPlanner;
import io.gofka.metadata.recovery.Uploads;
import io.gofka.node.recovery.RecoverySearch;
import io.gofka.node.recovery.UploadChoices;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An operator recovers a {@link BucketCluster} from an export, with the real plan. */
record ModelRecovery(
    BucketCluster cluster, ClusterImage export, boolean keepsLogs, UploadChoices choices) {
  private static final Pattern HISTORY = Pattern.compile("--history (\\d+)-(\\w{16})");
  private static final Pattern FOLDER = Pattern.compile("--distrust ([^, ]+)");

  ModelRecovery(BucketCluster cluster, ClusterImage export, boolean keepsLogs) {
    this(cluster, export, keepsLogs, UploadChoices.NONE);
  }

  ModelRecovery choosing(String history) {
    return with(new UploadChoices(Optional.of(history), choices.trusted(), choices.distrusted()));
  }

  ModelRecovery trusting(String folder) {
    return with(
        new UploadChoices(
            choices.historyId(), plus(choices.trusted(), folder), choices.distrusted()));
  }

  ModelRecovery distrusting(String folder) {
    Set<String> trusted = new HashSet<>(choices.trusted());
    trusted.remove(folder);
    return with(
        new UploadChoices(choices.historyId(), trusted, plus(choices.distrusted(), folder)));
  }

  private ModelRecovery with(UploadChoices next) {
    return new ModelRecovery(cluster, export, keepsLogs, next);
  }

  private static Set<String> plus(Set<String> folders, String folder) {
    Set<String> all = new HashSet<>(folders);
    assertTrue(all.add(folder), folder + " is still in doubt");
    return all;
  }

  /** The operator checks only the folders that the plan doubts. */
  Optional<String> wrongFolder(RecoveryPlan plan) {
    String doubts = findings(plan, Finding.UNPROVEN_UPLOADS).toString();
    return plan.image().tiers().topics().entrySet().stream()
        .filter(it -> doubts.contains(takenFolder(plan, it.getValue())))
        .filter(
            it ->
                !cluster.isOwn(it.getValue().pointer(0))
                    || hasOthersDeletion(it.getKey(), it.getValue().pointer(0))
                    || cluster.image.tiers().topic(it.getKey()).stream()
                        .anyMatch(own -> !own.folder().equals(takenFolder(plan, it.getValue()))))
        .map(it -> takenFolder(plan, it.getValue()))
        .findFirst();
  }

  private boolean hasOthersDeletion(UUID topicId, TierPointer pointer) {
    TopicImage topic = cluster.image.topicsById().get(topicId);
    return topic != null
        && !cluster.othersManifestsIn(cluster.folder(topic.name())).isEmpty()
        && pointer.startOffset() > cluster.firstUndeletedOffset(topic);
  }

  /** A topic that only reads its folder gets a new folder for its uploads. */
  private static String takenFolder(RecoveryPlan plan, TieredTopicImage topic) {
    return findings(plan, Finding.BORROWED_FOLDERS).stream()
        .filter(topic.pointer(0).manifest()::startsWith)
        .findFirst()
        .orElse(topic.folder());
  }

  RecoveryPlan plan() {
    return plan(Optional.of(RecoverySearch.in(cluster.bucket, choices)));
  }

  RecoveryPlan plan(Optional<Uploads.Search> search) {
    return plan(search, List.of(inspect(1), inspect(2)));
  }

  /** The second broker has lost its logs. The first knows no later commit than this offset. */
  RecoveryPlan planWithAStaleLog(long highWatermark) {
    var withoutLogs = new ModelRecovery(cluster, export, false);
    return plan(
        Optional.of(RecoverySearch.in(cluster.bucket, choices)),
        List.of(inspect(1, highWatermark), withoutLogs.inspect(2)));
  }

  /** The second broker has the logs of another cluster with the same past. */
  RecoveryPlan planWithTheLogsOf(BucketCluster other) {
    return plan(
        Optional.of(RecoverySearch.in(cluster.bucket, choices)),
        List.of(inspect(1), new ModelRecovery(other, export, true).inspect(2)));
  }

  private RecoveryPlan plan(Optional<Uploads.Search> search, List<Inspection> inspections) {
    var exports = Map.of("export", new MetadataExport(export, 0));
    var planner =
        new RecoveryPlanner(inspections, exports, Set.of(), cluster.bucket.world.random());
    return RecoveryFiles.plan("plan", RecoveryFiles.encode(planner.plan(search)));
  }

  /** The operator knows until when the cluster has run, and trusts a folder to see its plan. */
  ModelRecovery answering(RecoveryException question) {
    Optional<String> folder = folderIn(question);
    if (folder.isPresent()) {
      return trusting(folder.get());
    }
    assertEquals(Optional.empty(), choices.historyId(), question::getMessage);
    Mark own =
        HISTORY
            .matcher(question.getMessage())
            .results()
            .map(
                it ->
                    new Mark(
                        Long.parseLong(it.group(1)), HexFormat.fromHexDigitsToLong(it.group(2))))
            .filter(cluster.image.tiers()::isOwn)
            .max(Comparator.comparingLong(Mark::round))
            .orElseThrow(
                () -> new AssertionError("the cluster's history is not offered", question));
    return choosing(own.toString());
  }

  /** The first folder that the question is about. */
  static Optional<String> folderIn(RecoveryException question) {
    return FOLDER.matcher(question.getMessage()).results().map(it -> it.group(1)).findFirst();
  }

  private ModelLog log(TopicImage topic) {
    return keepsLogs ? cluster.log(topic) : ModelLog.EMPTY;
  }

  private Inspection inspect(int id) {
    return inspect(id, Long.MAX_VALUE);
  }

  private Inspection inspect(int id, long maxHighWatermark) {
    List<InspectedLog> logs = new ArrayList<>();
    List<FirstBatch> firstBatches = new ArrayList<>();
    List<String> unusable = new ArrayList<>();
    for (TopicImage topic : cluster.image.topicsByName().values()) {
      if (!keepsLogs) {
        unusable.add(topic.partition(0).toString());
      } else if (log(topic).endOffset() > 0) {
        logs.add(
            log(topic).inspected(topic.partition(0), cluster.createdMs(topic), maxHighWatermark));
        firstBatches.addAll(log(topic).firstBatches(topic.partition(0)));
      }
    }
    var node =
        new Inspection(
            "n" + id,
            OptionalInt.of(id),
            true,
            true,
            new HostPort("127.0.0.1", id),
            new UUID(2, id),
            export.clusterId(),
            List.of(),
            0,
            Optional.empty(),
            List.of(),
            logs,
            unusable,
            new TreeMap<>(),
            new Inspection.Details(true, firstBatches, List.of(), false, -1, QuorumHistory.EMPTY));
    return RecoveryFiles.inspection("inspection", RecoveryFiles.encode(node));
  }

  /** Every uploaded record can be read, or is in a folder that the plan names and spares. */
  void judgeAndCarryOut(RecoveryPlan plan) {
    TiersImage tiers = plan.image().tiers();
    Map<String, Content> kept = new HashMap<>();
    for (TopicImage topic : cluster.image.topicsByName().values()) {
      String folder = cluster.folder(topic.name());
      tiers.topic(topic.id()).ifPresent(it -> assertOwn(topic, it.pointer(0)));
      // After a copy's claim, the export alone may not show which uploads are this cluster's.
      boolean mayLeaveOutUploads =
          choices.distrusted().contains(folder) || cluster.hasLostItsLastMark();
      if ((mayLeaveOutUploads || !keepsLogs)
          && findings(plan, Finding.BORROWED_FOLDERS).contains(folder)) {
        assertSpared(tiers, folder);
        assertNoAvoidableGap(plan, topic, folder);
        if (!mayLeaveOutUploads && cluster.hasUploads(folder)) {
          tiers.pointer(topic.partition(0)).ifPresent(it -> assertHasRecords(topic, it));
        }
        continue;
      }
      tiers
          .topic(topic.id())
          .ifPresent(it -> assertEquals(folder, it.folder(), plan.findings()::toString));
      if (!cluster.hasUploads(folder)) {
        continue;
      }
      if (tiers.topic(topic.id()).isEmpty()) {
        assertNamed(plan, topic);
      }
      var reader =
          tiers.topics().values().stream().filter(it -> it.folder().equals(folder)).findAny();
      if (reader.isPresent() && !reader.get().pointer(0).hasManifest()) {
        TierPointer pointer = reader.get().pointer(0);
        assertTrue(
            cluster.content(folder).pieces().stream()
                .allMatch(piece -> isInTheLogAfter(pointer, topic, piece)),
            folder + " has records that neither the pointer nor the log has");
      } else if (reader.isPresent()) {
        kept.put(folder, assertHasRecords(topic, reader.get().pointer(0)));
      } else if (cluster.content(folder).manifest().folder().startsWith(folder)) {
        assertTrue(
            findings(plan, Finding.SPARED_FOLDERS).contains(folder), folder + " is not named");
        assertFalse(tiers.deletedFolders().containsKey(folder), folder + " is not spared");
      }
    }
    cluster.continueFrom(plan.image(), kept);
  }

  private static void assertSpared(TiersImage tiers, String folder) {
    assertFalse(
        tiers.deletedFolders().containsKey(folder)
            || tiers.topics().values().stream().anyMatch(it -> it.folder().equals(folder)),
        folder + " is not spared");
  }

  private void assertNoAvoidableGap(RecoveryPlan plan, TopicImage topic, String folder) {
    var partition = topic.partition(0);
    Optional<TierPointer> pointer = plan.image().tiers().pointer(partition);
    long end = pointer.map(TierPointer::nextOffset).orElse(0L);
    long knownEnd = export.tiers().pointer(partition).map(TierPointer::nextOffset).orElse(0L);
    assertTrue(end >= knownEnd, pointer + " lacks uploads that the export knows");
    long start = log(topic).startOffset();
    if (pointer.isPresent() && end < start) {
      assertTrue(
          cluster.hasLostItsLastMark() || isDistrustedAfterAClaim(folder),
          pointer + " leaves a gap");
      String note = partition + ": Offsets before " + start + " can't be read.";
      assertTrue(findings(plan, Finding.BUCKET_NOTES).contains(note), note + " is missing");
    }
  }

  /** The plan can't know that the only marks are this cluster's, and not those of its copy. */
  private boolean isDistrustedAfterAClaim(String folder) {
    return choices.distrusted().contains(folder)
        && cluster.hasClaimed()
        && !cluster.othersManifestsIn(folder).isEmpty();
  }

  private void assertOwn(TopicImage topic, TierPointer pointer) {
    assertTrue(
        cluster.isOwn(pointer) || isUploadOfTheLog(topic, pointer),
        pointer + " is another cluster's upload");
  }

  /**
   * Whether the upload deletes nothing, and adds only batches of the surviving log. The original
   * uploads such batches after the copying, which leaves the same disks and bucket as if it had
   * uploaded them before.
   */
  private boolean isUploadOfTheLog(TopicImage topic, TierPointer pointer) {
    String folder = cluster.folder(topic.name());
    List<Piece> own = cluster.hasUploads(folder) ? cluster.content(folder).pieces() : List.of();
    List<Piece> added =
        content(topic, pointer).pieces().stream().filter(it -> !own.contains(it)).toList();
    return pointer.startOffset() <= cluster.pointer(topic).startOffset()
        && !added.isEmpty()
        && added.stream().allMatch(it -> log(topic).has(cluster.bucket.bytes(it.key().toString())));
  }

  private void assertNamed(RecoveryPlan plan, TopicImage topic) {
    long start = log(topic).startOffset();
    assertTrue(
        log(topic).batches().isEmpty()
            || start >= cluster.pointer(topic).endOffset()
            || cluster.hasLostItsLastMark()
            || hasOtherClusterDeleted(topic, start),
        "a batch proves the folder of " + topic.name());
    assertTrue(
        start == 0
            || Stream.of(Finding.WITHOUT_FOLDER, Finding.LATER_UPLOADS_MISSING)
                .flatMap(it -> findings(plan, it).stream())
                .toList()
                .contains(topic.partition(0) + " begins at offset " + start),
        topic.name() + " is not named");
  }

  /** As the original may do just after the copying. */
  private boolean hasOtherClusterDeleted(TopicImage topic, long offset) {
    return cluster.othersManifestsIn(cluster.folder(topic.name())).stream()
        .anyMatch(key -> TierObjects.manifest(cluster.bucket, key).startOffset() > offset);
  }

  static List<String> findings(RecoveryPlan plan, Finding finding) {
    return plan.findings().getOrDefault(finding, List.of());
  }

  @CanIgnoreReturnValue
  private Content assertHasRecords(TopicImage topic, TierPointer pointer) {
    assertOwn(topic, pointer);
    Content recovered = content(topic, pointer);
    for (Piece own : cluster.content(cluster.folder(topic.name())).pieces()) {
      if (own.baseOffset() >= cluster.firstUndeletedOffset(topic)
          && !isInTheLogAfter(pointer, topic, own)) {
        Piece found =
            recovered.pieces().stream()
                .filter(
                    it ->
                        it.baseOffset() == own.baseOffset()
                            && it.baseOffset() >= pointer.startOffset())
                .findAny()
                .orElseThrow(() -> new AssertionError(pointer + " lacks " + own));
        assertArrayEquals(
            cluster.bucket.bytes(own.key().toString()),
            cluster.bucket.bytes(found.key().toString()),
            found + " is not " + own);
      }
    }
    return recovered;
  }

  /** Consumers then read the record from the log, and the leader uploads the record again. */
  private boolean isInTheLogAfter(TierPointer pointer, TopicImage topic, Piece piece) {
    return piece.baseOffset() >= pointer.nextOffset()
        && log(topic).startOffset() <= pointer.nextOffset()
        && log(topic).has(cluster.bucket.bytes(piece.key().toString()));
  }

  /** Like a leader, this makes the manifest of an interrupted upload. */
  private Content content(TopicImage topic, TierPointer pointer) {
    SharedBucket bucket = cluster.bucket;
    ObjectKey key = ObjectKey.parse(pointer.manifest()).orElseThrow();
    if (!bucket.keys().contains(pointer.manifest())) {
      List<Piece> pieces = new PieceChain(bucket, key.folder()).of(pointer, mark -> false);
      Optional<Mark> mark =
          TierObjects.meta(bucket, pieces.get(pieces.size() - 1)).origin().map(PieceOrigin::mark);
      var manifest =
          new Manifest(
              BucketCluster.stored(topic),
              pointer.startOffset(),
              pointer.endOffset(),
              pointer.lastEpoch(),
              pieces,
              mark);
      bucket.put(key.toString(), manifest.encode(key));
    }
    return new Content(key, TierObjects.manifest(bucket, key).until(pointer.endOffset()).pieces());
  }
}
