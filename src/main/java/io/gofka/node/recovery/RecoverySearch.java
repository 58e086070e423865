package io.gofka.node.recovery;

import io.gofka.log.tier.restore.BucketSearch;
import io.gofka.log.tier.restore.History;
import io.gofka.metadata.image.Lineage;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.metadata.recovery.Uploads;
import io.gofka.metadata.recovery.Uploads.Evidence;
import io.gofka.node.recovery.RecoveredHistory.Misfit;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the uploads of a cluster whose metadata is being recovered, among the uploads of its
 * copies. Used once; blocks.
 *
 * <p>The cluster's history has the last mark that its metadata knows, and the records of its
 * pointers. If that leaves different histories, the operator chooses.
 *
 * <p>A single history may be a copy's, too: the copy of a stopped cluster looks like its restart,
 * and removes its last mark. Only the logs show that. The cluster's own history is then an earlier
 * part of the copy's history.
 *
 * <p>Within the history, the operator decides about each folder whose uploads are in {@link Doubt}.
 */
public final class RecoverySearch {
  /** Each earlier part of a history costs a search of all folders. */
  private static final int MAX_EARLIER_PARTS = 20;

  private final BucketSearch search;
  private final Evidence evidence;
  private final UploadChoices choices;
  private final History ofMetadata;
  private final List<History> marked;

  /** The marked histories that continue the metadata. */
  private final List<History> continuing;

  private final Set<String> folders = new TreeSet<>();
  private final Map<History, RecoveredHistory> examined = new HashMap<>();

  public static Uploads.Search in(Bucket bucket, UploadChoices choices) {
    return evidence -> {
      try {
        var search = new RecoverySearch(new BucketSearch(bucket), evidence, choices);
        return choices.historyId().map(search::chosen).orElseGet(search::own);
      } catch (BucketException failure) {
        return withoutBucket(evidence, choices, failure);
      }
    };
  }

  /** Only the operator may give up uploads that are known to exist. */
  private static Uploads withoutBucket(
      Evidence evidence, UploadChoices choices, BucketException failure) {
    String cause = "The bucket can't be read: " + failure.getMessage();
    if (evidence.image().tiers().topics().isEmpty() && choices.equals(UploadChoices.NONE)) {
      return Uploads.unread(evidence, cause);
    }
    throw new RecoveryException(
        cause
            + " Plan again when the bucket works. To recover now, add --without-bucket: the plan then names the partitions that may lack records.");
  }

  private RecoverySearch(BucketSearch search, Evidence evidence, UploadChoices choices) {
    this.choices = choices;
    this.search = search;
    this.evidence = evidence;
    TiersImage tiers = evidence.image().tiers();
    ofMetadata = History.knownTo(tiers);
    marked = search.histories(evidence.image().clusterId() + "/");
    continuing = marked.stream().filter(it -> it.mayContinue(ofMetadata.lastMark())).toList();
    folders.addAll(search.foldersOf(evidence.image().clusterId()));
    folders.removeIf(
        it ->
            tiers.deletedFolders().containsKey(it) && tiers.deletedFolders().get(it).isEmptying());
    tiers.topics().values().forEach(topic -> folders.add(topic.folder()));
    requireKnownFolders("--trust", choices.trusted());
    requireKnownFolders("--distrust", choices.distrusted());
  }

  private void requireKnownFolders(String option, Set<String> named) {
    for (String folder : named) {
      if (!folders.contains(folder)) {
        throw new RecoveryException(
            "This cluster has no folder '%s' in the bucket. Give %s a folder as the plan names it."
                .formatted(folder, option));
      }
    }
  }

  private RecoveredHistory examine(History history) {
    return examined.computeIfAbsent(
        history,
        it ->
            new RecoveredHistory(
                search, evidence, it, marked.equals(List.of(it)), folders, choices.distrusted()));
  }

  private Uploads own() {
    if (marked.contains(History.UNMARKED)
        && ofMetadata.lastMark().round() > 0
        && evidence.image().tiers().usesBucket()) {
      throw new RecoveryException(
          "The bucket lacks this cluster's marks, which were put into %s. Correct the bucket and the prefix. If the marks are lost, add --history %s."
              .formatted(evidence.image().tiers().ownership().location(), History.UNMARKED.id()));
    }
    if (marked.size() == 1 && continuing.size() == 1 && showsNoStart(marked.get(0))) {
      return uploads(List.of(examine(marked.get(0))));
    }
    List<RecoveredHistory> possible =
        continuing.stream().map(this::examine).filter(it -> !it.has(Misfit.OTHER_RECORDS)).toList();
    boolean hasRival = marked.size() > 1 || possible.isEmpty();
    if (possible.isEmpty()) {
      possible = earlierParts();
    }
    RecoveredHistory first = possible.get(0);
    if (first.suggestsCopy()
        || (hasRival && first.has(Misfit.GAP))
        || possible.stream().anyMatch(it -> !it.manifests().equals(first.manifests()))) {
      throw new RecoveryException(
          "A copy of this cluster may have used the bucket, and the disks don't prove which uploads are this cluster's. "
              + histories());
    }
    return uploads(possible);
  }

  /** Each start of a broker begins a new run of marks, also in a copy. */
  private boolean showsNoStart(History history) {
    return history.equals(History.UNMARKED)
        || ofMetadata.issued(new Mark(0, history.lastMark().run()));
  }

  /** Of each history that may be a copy's, the longest part that may be this cluster's. */
  private List<RecoveredHistory> earlierParts() {
    if (continuing.isEmpty()) {
      return List.of(examine(ofMetadata));
    }
    return continuing.stream()
        .filter(history -> examine(history).suggestsCopy())
        .map(this::partBeforeTheCopying)
        .toList();
  }

  /** Each broker of a copy has its own run, so the last runs without uploads are left out, too. */
  private RecoveredHistory partBeforeTheCopying(History history) {
    Optional<RecoveredHistory> fitting = Optional.empty();
    for (History earlier : earlierParts(history).limit(MAX_EARLIER_PARTS).toList()) {
      RecoveredHistory part = examine(earlier);
      if (fitting.isPresent() && !fitting.get().manifests().equals(part.manifests())) {
        break;
      }
      if (!part.suggestsCopy()) {
        fitting = Optional.of(part);
      }
    }
    return fitting.orElseGet(() -> examine(ofMetadata));
  }

  private Stream<History> earlierParts(History history) {
    return history.earlierParts().takeWhile(it -> it.mayContinue(ofMetadata.lastMark()));
  }

  /** The metadata's history is for a cluster whose later marks a claim has removed. */
  private String histories() {
    return Stream.of(
            continuing.stream().map(this::examine),
            earlierParts().stream(),
            Stream.of(ofMetadata).filter(it -> it.lastMark().round() > 0).map(this::examine))
        .flatMap(histories -> histories)
        .map(RecoveredHistory::choice)
        .distinct()
        .collect(Collectors.joining(". Or ", "Choose ", "."));
  }

  private Uploads chosen(String id) {
    List<History> named =
        Stream.of(
                continuing.stream(),
                Stream.of(ofMetadata),
                continuing.stream().flatMap(this::earlierParts))
            .flatMap(histories -> histories)
            .filter(it -> it.id().equals(id))
            .limit(1)
            .toList();
    if (named.isEmpty()) {
      named = continuing.stream().filter(it -> it.hasId(id)).toList();
    }
    if (named.size() != 1) {
      throw new RecoveryException(
          "The bucket has no history '%s' that continues this metadata. %s"
              .formatted(id, histories()));
    }
    return uploads(List.of(examine(named.get(0))));
  }

  /** Of histories with the same uploads, only the common marks are surely this cluster's. */
  private Uploads uploads(List<RecoveredHistory> equal) {
    Lineage common =
        equal.stream()
            .map(it -> it.history().lineage().orElse(Lineage.EMPTY))
            .reduce(Lineage::commonWith)
            .orElseThrow();
    RecoveredHistory taken = equal.get(0);
    taken.takeUploadsBeforeRefutedUploads();
    requireDecisions(taken);
    return taken.uploads(common);
  }

  private void requireDecisions(RecoveredHistory taken) {
    boolean showsCopy = !marked.equals(List.of(taken.history())) || taken.leavesOutUploads();
    SortedMap<String, Doubt> firstByFolder = new TreeMap<>();
    taken.doubts().stream()
        .filter(doubt -> showsCopy || !doubt.reason().isUsualWithoutACopy())
        .filter(doubt -> !choices.decides(doubt.folder()))
        .forEach(doubt -> firstByFolder.putIfAbsent(doubt.folder(), doubt));
    if (!firstByFolder.isEmpty()) {
      throw new RecoveryException(
          ("Some uploads may be another cluster's or topic's. %s. Choose for each folder: --trust"
                  + " takes these uploads. --distrust %s leaves them out, and nothing in these"
                  + " folders is ever deleted.")
              .formatted(
                  firstByFolder.values().stream()
                      .map(Doubt::description)
                      .collect(Collectors.joining(". ")),
                  String.join(",", firstByFolder.keySet())));
    }
  }
}
