package io.gofka.log.tier.restore;

import static io.gofka.log.tier.restore.Replacements.reusesGeneration;

import io.gofka.common.ApiException;
import io.gofka.log.tier.PieceChain;
import io.gofka.log.tier.StoredPiece;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceOrigin;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what one partition has in the bucket. Used once; blocks, as {@link BucketSearch} does. */
final class PartitionSearch {
  /** Of manifests, and of uploads. Replaced manifests stay in the folder for the delete delay. */
  private static final int MAX_KEYS = 20_000;

  private static final Comparator<ObjectKey> HIGHEST_FIRST =
      Comparator.comparingLong(ObjectKey::generation)
          .thenComparingInt(ObjectKey::leaderEpoch)
          .thenComparingInt(ObjectKey::random)
          .reversed();

  /**
   * @param isRepair whether its upload only repeats offsets that were committed before
   */
  private record ReadManifest(ObjectKey key, Manifest manifest, long writtenMs, boolean isRepair) {
    long round() {
      return roundOf(manifest.mark());
    }

    /** A copy of the cluster uploads only with marks of its own runs. */
    boolean isRetryOf(ReadManifest other) {
      return key.generation() == other.key.generation()
          && key.leaderEpoch() == other.key.leaderEpoch()
          && manifest.mark().map(Mark::run).equals(other.manifest.mark().map(Mark::run));
    }

    Upload upload() {
      List<Piece> pieces = manifest.pieces();
      boolean hasAdded = !pieces.isEmpty() && last(pieces).key().generation() == key.generation();
      long baseOffset = hasAdded ? last(pieces).baseOffset() : manifest.endOffset();
      return new Upload(key, round(), baseOffset, manifest.endOffset());
    }
  }

  private final BucketSearch search;
  private final String topicFolder;
  private final String folder;
  private final int index;
  private final NavigableMap<ObjectKey, Bucket.Entry> manifests = new TreeMap<>(HIGHEST_FIRST);

  /** Without the uploads whose manifest has been read. */
  private final NavigableMap<ObjectKey, Bucket.Entry> uploads = new TreeMap<>(HIGHEST_FIRST);

  private final Map<ObjectKey, String> unreadable = new TreeMap<>(HIGHEST_FIRST);
  private final List<String> problems = new ArrayList<>();
  private long maxGeneration = Long.MAX_VALUE;
  private boolean hasOtherHistory;
  private List<Piece> lostListedPieces = List.of();
  private Optional<Long> manifestStartOffset = Optional.empty();

  PartitionSearch(BucketSearch search, String topicFolder, int index) {
    this.search = search;
    this.topicFolder = topicFolder;
    this.folder = ObjectKey.folderOf(topicFolder, index);
    this.index = index;
  }

  /** The history's last uploads that have no hole between them. */
  FoundPartition latest(History history) {
    return find(history, this::lastRun);
  }

  /** For a cluster that goes on in this folder: leaving out records would delete them. */
  FoundPartition whole(History history) {
    FoundPartition found = find(history, this::allPieces);
    if (found.isManifestLost()) {
      found.pointer().startOffset(manifestStartOffset.orElseGet(() -> lowestOffset(found)));
    }
    return !found.hasOtherHistory() && hasRivalAtAnEarlierGeneration(history)
        ? found.withOtherHistory()
        : found;
  }

  /** Looks only at the highest generation that has several manifests. */
  private boolean hasRivalAtAnEarlierGeneration(History history) {
    Set<Long> seen = new HashSet<>();
    long generation =
        manifests.keySet().stream()
            .map(ObjectKey::generation)
            .filter(it -> !seen.add(it))
            .findFirst()
            .orElse(-1L);
    return manifests.entrySet().stream()
        .filter(listed -> listed.getKey().generation() == generation)
        .flatMap(listed -> read(listed.getKey(), listed.getValue()).stream())
        .anyMatch(manifest -> !history.includes(manifest.mark()));
  }

  /** As {@link #whole}, without the uploads from this generation on. */
  FoundPartition wholeBefore(long generation, History history) {
    maxGeneration = generation - 1;
    return whole(history);
  }

  private long lowestOffset(FoundPartition found) {
    return new PieceChain(search.bucket(), folder)
        .stored().stream()
            .filter(StoredPiece::isWhole)
            .mapToLong(stored -> stored.piece().baseOffset())
            .reduce(found.pointer().startOffset(), Math::min);
  }

  private FoundPartition find(History history, Function<ReadManifest, FoundPartition> choice) {
    list();
    List<ObjectKey> allUploads = uploads.keySet().stream().map(key -> key.as(Kind.LOG)).toList();
    Optional<ReadManifest> read = newestManifest(history);
    long generation = read.map(it -> it.key().generation()).orElse(0L);
    Predicate<ObjectKey> isRival =
        key -> read.filter(it -> reusesGeneration(key, it.key())).isPresent();
    boolean hasLaterUpload =
        !uploads.isEmpty()
            && (uploads.firstKey().generation() > generation || isRival.test(uploads.firstKey()));
    boolean needsAllMetas = hasLaterUpload || unreadable.keySet().stream().anyMatch(isRival);
    var chain = new PieceChain(search.bucket(), folder);
    Optional<ReadManifest> newest =
        needsAllMetas ? read.map(it -> withoutReplacedPiece(it, chain, history)) : read;

    FoundPartition found = newest.map(choice).orElse(FoundPartition.none(index));
    manifestStartOffset = newest.map(it -> it.manifest().startOffset());
    var passedOver = new PassedOver(allUploads, newest.map(ReadManifest::manifest), generation);
    if (hasLaterUpload) {
      problems.add("No manifest lists the later upload " + uploads.firstKey().as(Kind.LOG) + ".");
    }
    List<StoredPiece> stored;
    if (needsAllMetas) {
      stored = stored(chain);
      found = withLaterUploads(chain, stored, history, newest, found);
    } else {
      Set<Long> generations = passedOver.unlistedGenerations();
      stored =
          generations.isEmpty()
              ? List.of()
              : StoredPiece.readAll(search.bucket(), folder, generations::contains);
    }
    found = withProblems(found, passedOver.sentences(found, this::isLost, stored, history));
    if (hasOtherHistory) {
      found = found.withOtherHistory();
    }
    boolean isMarked =
        history.lineage().isPresent() && newest.stream().allMatch(it -> it.round() > 0);
    if (!isMarked
        && manifests.keySet().stream().map(ObjectKey::generation).distinct().count()
            < manifests.size()) {
      found =
          found.withNote(
              "Partition "
                  + index
                  + " had two writers: a replaced leader, or a copy of the cluster. No marks tell them apart, so the highest upload is taken.");
    }
    return found;
  }

  private boolean isLost(Piece listed) {
    return lostListedPieces.contains(listed) || !search.hasReadableMeta(listed);
  }

  private List<StoredPiece> stored(PieceChain chain) {
    return chain.stored().stream().filter(it -> it.key().generation() <= maxGeneration).toList();
  }

  private ReadManifest withoutReplacedPiece(ReadManifest read, PieceChain chain, History history) {
    Upload added = read.upload();
    List<StoredPiece> stored = stored(chain);
    if (read.isRepair() || !replacements(stored, history).wasNeverCommitted(added)) {
      return read;
    }
    Manifest cut = read.manifest().until(added.baseOffset());
    int lastEpoch =
        Optional.of(cut.pieces())
            .filter(pieces -> !pieces.isEmpty())
            .flatMap(pieces -> lastEpochOf(last(pieces), stored, read.key(), history))
            .orElse(cut.lastEpoch());
    return new ReadManifest(read.key(), cut.withLastEpoch(lastEpoch), read.writtenMs(), false);
  }

  private Optional<Integer> lastEpochOf(
      Piece piece, List<StoredPiece> stored, ObjectKey nextManifest, History history) {
    return stored.stream()
        .filter(it -> it.key().equals(piece.key()))
        .flatMap(it -> it.origin().stream())
        .map(PieceOrigin::lastEpoch)
        .findAny()
        .or(() -> previousManifests(history).lastEpochOf(piece, nextManifest));
  }

  private FoundPartition withProblems(FoundPartition found, List<String> passedOver) {
    List<String> sentences = new ArrayList<>(passedOver);
    if (!found.isManifestLost() && !problems.isEmpty()) {
      sentences.add(0, problems.get(0));
    }
    FoundPartition noted =
        sentences.isEmpty() ? found : found.withProblem(String.join(" ", sentences));
    return passedOver.isEmpty() ? noted : noted.withPassedOverUploads();
  }

  /** All that the controllers' pointer names: leaving out records would delete them. */
  FoundPartition committed(TierPointer pointer, Predicate<Mark> isOwn) {
    if (!pointer.hasManifest()) {
      return FoundPartition.none(index);
    }
    ObjectKey key = ObjectKey.parse(pointer.manifest()).orElseThrow();
    Optional<Manifest> manifest = search.entry(key).flatMap(entry -> read(key, entry));
    List<Piece> pieces =
        manifest
            .map(it -> it.until(pointer.endOffset()).from(pointer.startOffset()))
            .orElseGet(() -> new PieceChain(search.bucket(), folder).of(pointer, isOwn));
    FoundPartition found = FoundPartition.of(index, pointer, pieces);
    if (manifest.isEmpty()) {
      found = found.withLostManifest();
    }
    long lostOffsets =
        found.records()
            - offsets(pieces, pointer.startOffset())
            + offsets(search.lost(pieces), pointer.startOffset());
    return lostOffsets <= 0
        ? found
        : found.withNote(
            "Partition %s lacks the objects of %s offsets, so consumers stop there. After the restore, `gofka tiered verify` names the objects."
                .formatted(index, lostOffsets));
  }

  private void list() {
    search.objects(
        folder,
        (key, entry) -> {
          if (key.generation() > maxGeneration) {
            return;
          }
          var kept = key.kind() == Kind.MANIFEST ? manifests : uploads;
          kept.put(key, entry);
          if (kept.size() > MAX_KEYS) {
            kept.pollLastEntry();
          }
        });
  }

  /**
   * Within a history, rounds rise with generations. So a higher generation of an earlier round is
   * the original's.
   */
  private Optional<ReadManifest> newestManifest(History history) {
    ReadManifest newest = null;
    for (var listed : manifests.entrySet()) {
      Optional<Manifest> manifest = read(listed.getKey(), listed.getValue());
      if (manifest.isEmpty()) {
        continue;
      }
      uploads.remove(listed.getKey());
      if (!history.includes(manifest.get().mark())) {
        hasOtherHistory = true;
        continue;
      }
      var next =
          new ReadManifest(
              listed.getKey(),
              manifest.get(),
              listed.getValue().modifiedTimestampMs(),
              previousManifests(history).isRepair(listed.getKey(), manifest.get()));
      if (newest == null || next.round() > newest.round()) {
        hasOtherHistory |= newest != null && !next.isRetryOf(newest);
        newest = next;
      }
      if (newest.manifest().mark().filter(history::mayShare).isEmpty()
          || next.round() < Math.max(1, newest.round() - 1)) {
        break;
      }
    }
    long generation = newest == null ? 0 : newest.key().generation();
    unreadable.forEach(
        (key, why) -> {
          if (key.generation() >= generation) {
            problems.add(why);
          }
        });
    return Optional.ofNullable(newest);
  }

  private PreviousManifests previousManifests(History history) {
    return new PreviousManifests(
        search, history, this::keysOf, key -> read(key, manifests.get(key)));
  }

  private List<ObjectKey> keysOf(long generation) {
    return Stream.concat(manifests.keySet().stream(), uploads.keySet().stream())
        .filter(key -> key.generation() == generation)
        .toList();
  }

  private FoundPartition allPieces(ReadManifest read) {
    Manifest manifest = read.manifest();
    List<Piece> pieces = manifest.from(manifest.startOffset());
    var pointer =
        new TierPointer(
            read.key().generation(),
            read.key().toString(),
            manifest.startOffset(),
            manifest.endOffset(),
            manifest.lastEpoch());
    FoundPartition found =
        FoundPartition.of(index, pointer, pieces)
            .withTopic(Optional.of(manifest.topic()), read.writtenMs());
    lostListedPieces = search.lost(pieces);
    long lostOffsets = offsets(lostListedPieces, manifest.startOffset());
    return lostOffsets == 0
        ? found
        : found.withNote(
            "The objects of "
                + lostOffsets
                + " offsets are lost. After the recovery, `gofka tiered verify` names them.");
  }

  /** If all pieces are lost, the partition is empty and keeps its end. */
  private FoundPartition lastRun(ReadManifest read) {
    Manifest manifest = read.manifest();
    List<Piece> pieces = manifest.from(manifest.startOffset());
    List<Piece> lost = search.lost(pieces);
    List<Piece> run = lastWithoutHole(pieces, lost);
    long start =
        Math.max(
            manifest.startOffset(), run.isEmpty() ? manifest.endOffset() : run.get(0).baseOffset());
    long end = run.isEmpty() ? manifest.endOffset() : last(run).endOffset();
    if (!lost.isEmpty()) {
      problems.add(
          "The object "
              + last(lost).key()
              + " or its meta is missing or has another size."
              + leftOut(pieces, lost, run, manifest.startOffset()));
    }
    var pointer =
        new TierPointer(
            read.key().generation(),
            read.key().toString(),
            start,
            end,
            manifest.until(end).lastEpoch());
    return FoundPartition.of(index, pointer, run)
        .withTopic(Optional.of(manifest.topic()), read.writtenMs());
  }

  /** Takes the history's last piece if possible, and names a last upload that is in doubt. */
  private FoundPartition withLaterUploads(
      PieceChain chain,
      List<StoredPiece> stored,
      History history,
      Optional<ReadManifest> newest,
      FoundPartition listed) {
    Replacements replacements = replacements(stored, history);
    List<StoredPiece> whole = stored.stream().filter(StoredPiece::isWhole).toList();
    Optional<StoredPiece> last = lastPiece(whole, replacements, history, newest);
    FoundPartition found =
        last.flatMap(it -> fromPieces(chain, it, replacements, newest, listed)).orElse(listed);

    long endOffset = found.pointer().endOffset();
    Optional<Upload> doubtful =
        (found.isManifestLost() ? last.map(Upload::of) : newest.map(ReadManifest::upload))
            .filter(it -> it.baseOffset() < endOffset && replacements.mayBeReplaced(it));
    return doubtful.map(it -> found.withNote(doubtNote(it)).withPassedOverUploads()).orElse(found);
  }

  private Replacements replacements(List<StoredPiece> stored, History history) {
    List<Upload> own =
        stored.stream().filter(it -> history.includes(it.mark())).map(Upload::of).toList();
    Set<ObjectKey> withMeta = stored.stream().map(StoredPiece::key).collect(Collectors.toSet());
    return new Replacements(
        own,
        Stream.concat(uploads.keySet().stream(), unreadable.keySet().stream())
            .filter(key -> !withMeta.contains(key.as(Kind.LOG)))
            .toList(),
        !hasOtherHistory
            && own.size() == stored.size()
            && search.histories(topicFolder).size() == 1);
  }

  private String doubtNote(Upload upload) {
    return "Partition %s ends with the upload %s, which may never have been committed. If the election was unclean, a later leader had other records from offset %s on."
        .formatted(index, upload.key(), upload.baseOffset());
  }

  /**
   * Points to the lost manifest of the last piece, which the new leader makes again. Empty if the
   * piece can't be linked to the pieces of {@code listed} that it adjoins.
   */
  private Optional<FoundPartition> fromPieces(
      PieceChain chain,
      StoredPiece last,
      Replacements replacements,
      Optional<ReadManifest> newest,
      FoundPartition listed) {
    long logStart = newest.map(it -> it.manifest().startOffset()).orElse(0L);
    // The new leader knows no mark of the old cluster, and must find the same pieces.
    List<Piece> pieces =
        chain.endingWith(last, mark -> false).stream()
            .filter(piece -> piece.endOffset() > logStart)
            .toList();
    List<Piece> lost = search.lost(pieces);
    List<Piece> run = lastWithoutHole(pieces, lost);
    if (run.isEmpty() || !last(run).key().equals(last.key())) {
      return Optional.empty();
    }
    long start = Math.max(logStart, run.get(0).baseOffset());
    long listedEnd =
        Math.min(
            listed.pointer().endOffset(), newest.map(it -> keptEnd(it, replacements)).orElse(0L));
    if (start > listed.pointer().startOffset() && start <= listedEnd) {
      return Optional.empty();
    }
    ObjectKey key = last.key().as(Kind.MANIFEST);
    int lastEpoch = last.origin().map(PieceOrigin::lastEpoch).orElse(-1);
    var pointer =
        new TierPointer(key.generation(), key.toString(), start, last(run).endOffset(), lastEpoch);
    FoundPartition found =
        FoundPartition.of(index, pointer, run)
            .withTopic(listed.topic(), listed.writtenMs())
            .withLostManifest();
    return Optional.of(
        start == logStart
            ? found
            : found.withProblem(
                "The upload before them is missing." + leftOut(pieces, lost, run, logStart)));
  }

  private Optional<StoredPiece> lastPiece(
      List<StoredPiece> whole,
      Replacements replacements,
      History history,
      Optional<ReadManifest> newest) {
    List<StoredPiece> later =
        newest.map(read -> following(whole, read, replacements)).orElse(whole);
    hasOtherHistory |= later.stream().anyMatch(stored -> !history.includes(stored.mark()));
    Set<ObjectKey> overtaken = overtaken(later, history);
    return later.stream()
        .filter(stored -> history.includes(stored.mark()) && !overtaken.contains(stored.key()))
        .sorted(
            Comparator.comparingLong((StoredPiece stored) -> -stored.piece().endOffset())
                .thenComparing(StoredPiece::key, HIGHEST_FIRST))
        .filter(stored -> !replacements.isReplaced(Upload.of(stored)))
        .findFirst();
  }

  /** The pieces for which the history has a later round at the same or a lower generation. */
  private static Set<ObjectKey> overtaken(List<StoredPiece> pieces, History history) {
    Set<ObjectKey> keys = new HashSet<>();
    long round = 0;
    var order =
        Comparator.comparingLong((StoredPiece stored) -> stored.key().generation())
            .thenComparingLong(stored -> -roundOf(stored.mark()));
    for (StoredPiece stored :
        pieces.stream().filter(it -> history.includes(it.mark())).sorted(order).toList()) {
      if (roundOf(stored.mark()) < round) {
        keys.add(stored.key());
      }
      round = Math.max(round, roundOf(stored.mark()));
    }
    return keys;
  }

  private static List<StoredPiece> following(
      List<StoredPiece> pieces, ReadManifest read, Replacements replacements) {
    long keptEnd = keptEnd(read, replacements);
    return pieces.stream().filter(stored -> follows(stored, read, keptEnd)).toList();
  }

  private static boolean follows(StoredPiece stored, ReadManifest read, long keptEnd) {
    ObjectKey key = stored.key();
    boolean isOfSuccessor = key.leaderEpoch() > read.key().leaderEpoch();
    return (key.generation() > read.key().generation() || reusesGeneration(key, read.key()))
        && stored.piece().endOffset() > (isOfSuccessor ? keptEnd : read.manifest().endOffset())
        && roundOf(stored.mark()) >= read.round();
  }

  /** Where a manifest ends, without the piece that it has added if a later leader replaced it. */
  private static long keptEnd(ReadManifest read, Replacements replacements) {
    Upload added = read.upload();
    return !read.isRepair() && replacements.isReplaced(added)
        ? added.baseOffset()
        : added.endOffset();
  }

  private static List<Piece> lastWithoutHole(List<Piece> pieces, List<Piece> lost) {
    List<Piece> whole = pieces.stream().filter(Predicate.not(Set.copyOf(lost)::contains)).toList();
    int first = Math.max(0, whole.size() - 1);
    while (first > 0 && whole.get(first - 1).endOffset() == whole.get(first).baseOffset()) {
      first--;
    }
    return whole.subList(first, whole.size());
  }

  private static String leftOut(List<Piece> all, List<Piece> lost, List<Piece> run, long start) {
    long count = offsets(all, start) - offsets(lost, start) - offsets(run, start);
    return count == 0 ? "" : " " + count + " earlier offsets are in the bucket, but are left out.";
  }

  private static long offsets(List<Piece> pieces, long start) {
    return pieces.stream()
        .mapToLong(piece -> piece.endOffset() - Math.max(start, piece.baseOffset()))
        .sum();
  }

  private Optional<Manifest> read(ObjectKey key, Bucket.Entry entry) {
    try {
      return Optional.of(
          entry.sizeBytes() == 0 // Its GET would fail as if the bucket did.
              ? Manifest.decode(key, ByteBuffer.allocate(0))
              : TierObjects.manifest(search.bucket(), key));
    } catch (ApiException | BucketException failure) {
      if (!TierObjects.isLost(failure)) {
        throw failure;
      }
      unreadable.put(key, failure.getMessage());
      return Optional.empty();
    }
  }

  private static long roundOf(Optional<Mark> mark) {
    return mark.map(Mark::round).orElse(0L);
  }

  private static Piece last(List<Piece> pieces) {
    return pieces.get(pieces.size() - 1);
  }
}
