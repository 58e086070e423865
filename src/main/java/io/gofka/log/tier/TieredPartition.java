package io.gofka.log.tier;

import io.gofka.common.Backoff;
import io.gofka.common.ClockMoves;
import io.gofka.log.tier.ManifestDraft.Hole;
import io.gofka.log.tier.ObjectCheck.Findings;
import io.gofka.log.tier.PieceScan.Scanned;
import io.gofka.log.tier.Repairs.Available;
import io.gofka.log.tier.TierStep.Check;
import io.gofka.log.tier.TierStep.Commit;
import io.gofka.log.tier.TierStep.FindPieces;
import io.gofka.log.tier.TierStep.Load;
import io.gofka.log.tier.TierStep.PutManifest;
import io.gofka.log.tier.TierStep.PutMeta;
import io.gofka.log.tier.TierStep.PutPiece;
import io.gofka.log.tier.TierStep.RaiseStart;
import io.gofka.log.tier.TierStep.Report;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.Manifest.Topic;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.format.PieceOrigin;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TierPointer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The rules of one tiered partition's leader; a new leader epoch or folder gets a new instance.
 * Confined to one thread, without I/O or clock. The owner calls {@link #onImage} first, then takes
 * a step from {@link #next}, carries it out, and answers it with exactly one event.
 *
 * <p>An upload puts piece, meta and manifest, and commits. A failed piece is given up, because
 * another scan may have other bytes. Each later step is repeated unchanged, the commit until the
 * image shows it. Uploads, retention and {@link FolderChecks} pause separately after their
 * failures. {@link Repairs} come before new records, with the same steps. A leader deletes nothing
 * in the bucket.
 */
public final class TieredPartition {
  /** Only a piece with a single batch is larger. */
  public static final int PIECE_BYTES = 128 << 20;

  /** A request that the controller has accepted is repeated if no image shows it in this time. */
  static final long IMAGE_WAIT_MS = 5_000;

  /** A new start or setting waits this long for an upload, before it gets a manifest of its own. */
  static final long MANIFEST_WAIT_MS = 60_000;

  /** Records above the last stable offset are a problem when they are overdue by this time. */
  private static final long HELD_MS = 600_000;

  static final long FIRST_PAUSE_MS = 500;
  static final long LONGEST_PAUSE_MS = 30_000;
  private static final long NEVER = Long.MAX_VALUE;

  /** Retention is total, and negative for none. Only tests have other limits than the constants. */
  public record Rules(
      long retentionMs,
      long retentionBytes,
      long retentionCheckMs,
      long uploadMs,
      boolean isCopyDisabled,
      int pieceBytes,
      int maxPieces) {}

  /**
   * How the cluster shares the bucket with its copies and with other topics.
   *
   * @param mark the cluster's latest; empty until this broker knows the first mark
   * @param whyUploadsWait see {@link Uploader#whyUploadsWait}
   * @param borrowedFolders of this partition, as the controllers know them
   */
  public record Sharing(
      Optional<Mark> mark,
      boolean hasConflict,
      Optional<String> whyUploadsWait,
      List<String> borrowedFolders) {}

  /**
   * The batches of one segment from the pointer's next offset on.
   *
   * @param sizeBytes above 0
   * @param newestMs from which the segment's retention counts
   * @param isComplete whether no more batches of this segment can follow
   */
  public record Waiting(long endOffset, int sizeBytes, long newestMs, boolean isComplete) {}

  /**
   * @param oldestWaitingMs an age; it and the waiting bytes are 0 while uploads are disabled
   * @param problem a sentence, or empty
   */
  public record Figures(
      long bucketBytes, long waitingBytes, long oldestWaitingMs, String problem) {}

  /** The pause and the last failure of one kind of work. */
  private static final class Retry {
    final Backoff backoff;
    long atMs = Long.MIN_VALUE;
    String problem = "";

    Retry(RandomGenerator random) {
      backoff = new Backoff(FIRST_PAUSE_MS, LONGEST_PAUSE_MS, random);
    }

    void succeeded(long nextAtMs) {
      backoff.reset();
      atMs = nextAtMs;
      problem = "";
    }
  }

  private final String folder;
  private final int leaderEpoch;
  private final ClockMoves moves;
  private final RandomGenerator random;
  private final FolderChecks checks;
  private final Repairs repairs = new Repairs();
  private final Backlog backlog = new Backlog();
  private final Retry uploads;
  private final Retry retention;
  private final Retry listings;

  // Each of these is null for none.
  private TierPointer pointer;
  private Topic topic;
  private Rules rules;
  private List<Waiting> waiting;
  private Manifest manifest;
  private PutManifest proposed;
  private TierStep decided;
  private TierStep inFlight;

  private Sharing sharing = new Sharing(Optional.empty(), false, Optional.empty(), List.of());
  private long bucketBytes;
  private long expiredOffset;
  private long checkAtMs = Long.MIN_VALUE;
  private long manifestAtMs = NEVER;
  private List<String> borrowedFolders = List.of();
  private long reportedGeneration;
  private boolean isBorrowingReported;
  private boolean hasProposedInConflict;
  private String obstacle = "";

  /**
   * @param folder see {@link ObjectKey#folderOf}
   */
  public TieredPartition(String folder, int leaderEpoch, ClockMoves moves, RandomGenerator random) {
    this.folder = folder;
    this.leaderEpoch = leaderEpoch;
    this.moves = moves;
    this.random = random;
    this.checks = new FolderChecks(folder, leaderEpoch);
    this.uploads = new Retry(random);
    this.retention = new Retry(random);
    this.listings = new Retry(random);
  }

  public void onImage(
      TierPointer next, Topic nextTopic, Rules nextRules, Sharing nextSharing, long nowMs) {
    if (!nextRules.equals(rules)) {
      expiredOffset = 0;
      checkAtMs = nowMs;
    }
    TierPointer before = pointer;
    pointer = next;
    topic = nextTopic;
    rules = nextRules;
    sharing = nextSharing;
    hasProposedInConflict &= sharing.hasConflict();
    checks.onPointer(next);
    if (before == null || !next.manifest().equals(before.manifest())) {
      boolean isOwn = proposed != null && proposed.key().toString().equals(next.manifest());
      Manifest known = isOwn ? proposed.manifest() : null;
      setManifest(next.hasManifest() ? known : Manifest.empty(topic), nowMs);
    }
    if (before != null && next.startOffset() > before.startOffset()) {
      retention.succeeded(nowMs);
    }
  }

  private void setManifest(Manifest committed, long nowMs) {
    manifest = committed;
    bucketBytes =
        committed == null ? 0 : committed.pieces().stream().mapToLong(Piece::sizeBytes).sum();
    proposed = null;
    decided = null;
    manifestAtMs = NEVER;
    borrowedFolders = foldersOfOthers(committed == null ? List.of() : committed.pieces());
    isBorrowingReported = false;
    obstacle = "";
    uploads.succeeded(nowMs);
    checks.onManifest(Optional.ofNullable(committed));
    repairs.onManifest();
  }

  /**
   * Empty while a step is unanswered, and when nothing is due. Call it after each event, and about
   * once a second.
   *
   * @param stable in order, for the pointer of the last image, up to the last stable offset
   * @param all the same up to the log's end
   */
  public Optional<TierStep> next(
      long localStartOffset,
      long lastStableOffset,
      List<Waiting> stable,
      List<Waiting> all,
      long nowMs,
      long timestampMs) {
    waiting = stable;
    backlog.update(all, pointer.nextOffset(), rules, nowMs, timestampMs);
    if (inFlight != null) {
      return Optional.empty();
    }
    if (manifest != null && nowMs >= checkAtMs) {
      expiredOffset =
          new TotalRetention(rules, moves)
              .expiredOffset(pointer.startOffset(), manifest.pieces(), waiting, timestampMs);
      checkAtMs = nowMs + rules.retentionCheckMs();
    }
    long start = Math.max(pointer.startOffset(), expiredOffset);
    // Without records in the bucket, the log begins where the local one does.
    if (start >= pointer.endOffset()) {
      start = Math.max(start, localStartOffset);
    }
    boolean isCheckDue = checks.isDue(nowMs) && nowMs >= listings.atMs;
    if (start > pointer.startOffset() && nowMs >= retention.atMs) {
      inFlight = new RaiseStart(start);
    } else if (nowMs >= uploads.atMs
        && !(isCheckDue && manifest != null && listings.problem.isEmpty())) {
      Available available =
          sharing.mark().isEmpty() || rules.isCopyDisabled()
              ? Available.NOTHING
              : new Available(localStartOffset, lastStableOffset);
      if (decided != null) {
        inFlight = sharing.whyUploadsWait().isEmpty() ? decided : null;
      } else {
        inFlight = begin(localStartOffset, start, available, nowMs);
      }
    }
    if (inFlight == null && isCheckDue) {
      inFlight = checks.begin();
    }
    return Optional.ofNullable(inFlight);
  }

  /** Null if the manifest is loaded. */
  private TierStep maybeLoad() {
    return manifest == null ? new Load(ObjectKey.parse(pointer.manifest()).orElseThrow()) : null;
  }

  /** Loads the committed manifest, or makes it again. */
  private TierStep findManifest(long localStartOffset, Available available, long nowMs) {
    if (pointer.startOffset() >= pointer.endOffset() && !uploads.problem.isEmpty()) {
      return manifestAlone(); // All its records are deleted.
    }
    obstacle =
        repairs.unfillable(pointer.startOffset(), available).map(this::unreadable).orElse("");
    return repair(available)
        .orElse(
            repairs.isSearchDue(nowMs)
                ? new FindPieces(folder, pointer, localStartOffset)
                : maybeLoad());
  }

  private String unreadable(Hole hole) {
    return "The object %s is missing or damaged, and can't be made again without offsets %s to %s. Put the objects back, make a replica with these records the leader, or delete the records before %s."
        .formatted(pointer.manifest(), hole.fromOffset(), hole.toOffset() - 1, hole.toOffset());
  }

  /** The next step of the draft; empty without a draft, or if the leader can't complete it. */
  private Optional<TierStep> repair(Available available) {
    long start = pointer.startOffset();
    if (repairs.draft().isEmpty() || repairs.unfillable(start, available).isPresent()) {
      return Optional.empty();
    }
    ManifestDraft draft = repairs.draft().get();
    List<Hole> holes = draft.holes(start);
    List<Piece> pieces = draft.pieces(start);
    if (holes.isEmpty()) {
      // After a gap at the end, the last piece has new records. A restore tells that by the name.
      boolean addsOffsets = !pieces.isEmpty() && draft.endOffset() > pointer.endOffset();
      ObjectKey key =
          addsOffsets ? pieces.getLast().key().as(Kind.MANIFEST) : newKey(Kind.MANIFEST);
      decided = propose(key, draft.endOffset(), draft.lastEpoch(), pieces);
      return Optional.of(decided);
    }
    if (pieces.size() >= rules.maxPieces() || (draft.endsInGap() && waiting.isEmpty())) {
      return Optional.empty();
    }
    Hole hole = holes.get(0);
    long to = draft.endsInGap() ? available.toOffset() : hole.toOffset();
    return Optional.of(putPiece(hole.fromOffset(), to, hole.previous()));
  }

  private PutPiece putPiece(long fromOffset, long toOffset, Optional<Piece> previous) {
    boolean isLost = previous.filter(piece -> manifest == null || checks.isLost(piece)).isPresent();
    return new PutPiece(
        newKey(Kind.LOG), fromOffset, toOffset, rules.pieceBytes(), previous, isLost);
  }

  private boolean isReportDue() {
    boolean isAhead =
        checks.highestGeneration() > Math.max(pointer.generation() + 1, reportedGeneration);
    boolean isBorrowingKnown =
        manifest == null
            || isBorrowingReported
            || Set.copyOf(borrowedFolders).equals(Set.copyOf(sharing.borrowedFolders()));
    return sharing.mark().isPresent() && (isAhead || !isBorrowingKnown);
  }

  /** The first step of the next generation; null if none is due. */
  private TierStep begin(
      long localStartOffset, long retainedStart, Available available, long nowMs) {
    obstacle = "";
    if (isReportDue()) {
      return new Report(
          checks.highestGeneration(),
          manifest == null ? sharing.borrowedFolders() : borrowedFolders);
    }
    if (!checks.isListed() || sharing.whyUploadsWait().isPresent()) {
      return maybeLoad();
    }
    if (sharing.mark().isEmpty() && checks.highestGeneration() > pointer.generation() + 1) {
      // The copy can be reported only with a mark, and only until the generations are level.
      obstacle =
          "The folder %s has uploads of a copy of this cluster, or from after the cold copy that it began from. Uploads wait for the cluster's first mark."
              .formatted(folder);
      return maybeLoad();
    }
    if (localStartOffset > Math.max(retainedStart, pointer.nextOffset())) {
      obstacle =
          ("Offsets %s to %s are neither in the bucket nor on the leader. Uploads continue when a"
                  + " replica with these offsets leads, or the records before %s are deleted."
                  + " To keep the bucket's, first copy the topic's"
                  + " folder, and restore it under another name.")
              .formatted(pointer.nextOffset(), localStartOffset - 1, localStartOffset);
      return maybeLoad(); // A commit would make garbage of the objects that may have them.
    }
    if (manifest == null) {
      return findManifest(localStartOffset, available, nowMs);
    }
    repairs.maybeBegin(manifest.pieces(), checks.lostPieces(), pointer, available, nowMs);
    Optional<TierStep> repair = repair(available);
    if (repair.isPresent()) {
      return repair.get();
    }
    repairs.giveUp(nowMs);
    return checks.isManifestLost() ? manifestAlone() : upload(retainedStart, nowMs);
  }

  private TierStep upload(long retainedStart, long nowMs) {
    boolean isDue = backlog.isDue(waiting, rules, nowMs);
    if (!isDue && overdueMs(nowMs) >= HELD_MS) {
      obstacle = "Uploads wait until an open transaction ends, or enough replicas are in sync.";
    }
    boolean isOutdated = isOutdated();
    // The remains of an upload become garbage only when their generation is committed.
    // During a conflict they may be the other cluster's; one manifest then tells a restore so.
    boolean hasRemains =
        checks.highestGeneration() > pointer.generation() && !hasProposedInConflict;
    boolean isWanted = isOutdated || hasRemains;
    // A restore from this folder would find the partition empty until it has a manifest here.
    long waitMs = isManifestBorrowed() ? 0 : MANIFEST_WAIT_MS;
    manifestAtMs = isWanted ? Math.min(manifestAtMs, nowMs + waitMs) : NEVER;
    if (isOutdated && nowMs >= manifestAtMs) {
      return manifestAlone(); // First, so that retention frees space even if each piece fails.
    }
    if (retainedStart <= pointer.nextOffset() && isDue) {
      List<Piece> kept = manifest.from(pointer.startOffset());
      obstacle = obstacle(kept.size());
      if (obstacle.isEmpty()) {
        return putPiece(
            pointer.nextOffset(),
            waiting.get(waiting.size() - 1).endOffset(),
            kept.isEmpty() ? Optional.empty() : Optional.of(kept.get(kept.size() - 1)));
      }
    }
    return nowMs >= manifestAtMs ? manifestAlone() : null;
  }

  /** Whether a restore from this folder would miss something. */
  private boolean isOutdated() {
    return manifest.startOffset() < pointer.startOffset()
        || isManifestBorrowed()
        || (pointer.hasManifest() && !manifest.topic().equals(topic));
  }

  private boolean isManifestBorrowed() {
    return pointer.hasManifest() && !pointer.manifest().startsWith(folder + "/");
  }

  private String obstacle(int pieces) {
    return pieces < rules.maxPieces()
        ? ""
        : "The partition has " + pieces + " uploads, which is the limit. Shorten its retention.";
  }

  private TierStep manifestAlone() {
    List<Piece> kept = manifest == null ? List.of() : manifest.from(pointer.startOffset());
    decided = propose(newKey(Kind.MANIFEST), pointer.endOffset(), pointer.lastEpoch(), kept);
    return decided;
  }

  private PutManifest propose(ObjectKey key, long endOffset, int lastEpoch, List<Piece> pieces) {
    hasProposedInConflict = sharing.hasConflict();
    proposed =
        new PutManifest(
            key,
            new Manifest(
                topic, pointer.startOffset(), endOffset, lastEpoch, pieces, sharing.mark()));
    return proposed;
  }

  private ObjectKey newKey(Kind kind) {
    checks.onGeneration(pointer.generation() + 1);
    return new ObjectKey(folder, pointer.generation() + 1, leaderEpoch, random.nextInt(), kind);
  }

  public void onLoaded(Manifest loaded, long nowMs) {
    if (((Load) answered()).key().toString().equals(pointer.manifest())) {
      setManifest(loaded.until(pointer.endOffset()), nowMs);
    }
  }

  public void onChecked(Findings findings, long nowMs) {
    checks.onChecked((Check) answered(), findings, nowMs);
    listings.succeeded(nowMs);
  }

  public void onPiecesFound(List<Piece> pieces, long nowMs) {
    FindPieces search = (FindPieces) answered();
    if (search.pointer().manifest().equals(pointer.manifest())) {
      repairs.onPiecesFound(pieces, pointer, search.localStartOffset(), nowMs);
    }
  }

  /** A read of the manifest, or of the piece with this offset, has failed. This answers no step. */
  public void suspect(long offset, long nowMs) {
    checks.suspect(offset, nowMs);
  }

  /** The piece with this offset has been read. This answers no step. */
  public void onRead(long offset) {
    checks.onRead(offset);
  }

  public void onGap(long nowMs) {
    long fromOffset = ((PutPiece) inFlight).fromOffset();
    repairs.draft().ifPresent(draft -> draft.onGap(fromOffset));
    answered();
    uploads.succeeded(nowMs + FIRST_PAUSE_MS);
  }

  public void onPiecePut(Scanned scanned, long nowMs, long timestampMs) {
    PutPiece put = (PutPiece) answered();
    if (put.key().generation() <= pointer.generation()) {
      return;
    }
    Piece unmarked = scanned.meta().piece(put.key(), put.fromOffset(), timestampMs);
    PieceMeta meta =
        sharing
            .mark()
            .map(mark -> PieceOrigin.of(mark, unmarked, scanned.lastEpoch(), put.previous()))
            .map(scanned.meta()::with)
            .orElse(scanned.meta());
    Piece piece = meta.piece(put.key(), put.fromOffset(), timestampMs);
    decided = new PutMeta(piece.metaKey(), meta);
    if (repairs.draft().isPresent()) {
      repairs.draft().get().add(piece, scanned.lastEpoch());
      return;
    }
    List<Piece> pieces = new ArrayList<>(manifest.from(pointer.startOffset()));
    pieces.add(piece);
    propose(put.key().as(Kind.MANIFEST), piece.endOffset(), scanned.lastEpoch(), pieces);
    backlog.onPiecePut(put.stableOffset(), nowMs);
  }

  public void onDone(long nowMs) {
    TierStep step = answered();
    if (step instanceof Report report) {
      reportedGeneration = report.listedGeneration();
      isBorrowingReported = report.borrowedFolders().equals(borrowedFolders);
      uploads.succeeded(nowMs);
    } else if (step instanceof RaiseStart raise) {
      retention.succeeded(
          raise.startOffset() > pointer.startOffset() ? nowMs + IMAGE_WAIT_MS : nowMs);
    } else if (step.equals(decided)) {
      uploads.succeeded(step instanceof Commit ? nowMs + IMAGE_WAIT_MS : nowMs);
      decided = step instanceof PutMeta ? proposed : commit();
    }
  }

  private Commit commit() {
    ObjectKey key = proposed.key();
    Manifest it = proposed.manifest();
    return new Commit(
        new TierPointer(
            key.generation(), key.toString(), it.startOffset(), it.endOffset(), it.lastEpoch()));
  }

  /** As {@link #onFailed}, when the step has found an object missing or damaged. */
  public void onLost(String problem, long nowMs) {
    if (inFlight instanceof Load) {
      repairs.onLoadFoundLoss();
    } else if (inFlight instanceof PutPiece put) {
      checks.suspect(put.fromOffset() - 1, nowMs);
    }
    onFailed(problem, nowMs);
  }

  /**
   * @param problem a sentence for users
   */
  public void onFailed(String problem, long nowMs) {
    TierStep step = answered();
    if ((step instanceof Commit && !step.equals(decided))
        || (step instanceof RaiseStart raise && raise.startOffset() <= pointer.startOffset())) {
      return; // The image has shown the outcome.
    }
    if (step instanceof PutPiece && manifest != null) {
      repairs.giveUp(nowMs);
    }
    Retry retry =
        step instanceof Check ? listings : step instanceof RaiseStart ? retention : uploads;
    retry.problem = problem;
    retry.atMs = nowMs + retry.backoff.nextMs();
  }

  private TierStep answered() {
    TierStep step = inFlight;
    if (step == null) {
      throw new IllegalStateException("no step of " + folder + " is unanswered");
    }
    inFlight = null;
    return step;
  }

  /** As of the last {@link #next}. */
  public Figures figures(long nowMs) {
    boolean waits = waiting != null && !rules.isCopyDisabled();
    return new Figures(
        bucketBytes,
        waits ? backlog.sizeBytes() : 0,
        waits ? backlog.oldestWaitingMs(nowMs) : 0,
        Stream.of(
                sharing.whyUploadsWait().orElse(""),
                obstacle,
                uploads.problem,
                checks.problem(),
                retention.problem,
                listings.problem)
            .filter(problem -> !problem.isEmpty())
            .findFirst()
            .orElse(""));
  }

  /** How long an upload of the oldest waiting records has been due; 0 if none is. */
  public long overdueMs(long nowMs) {
    return backlog.overdueMs(nowMs);
  }

  /** The committed one; empty until it is loaded. */
  public Optional<Manifest> manifest() {
    return Optional.ofNullable(manifest);
  }

  /** The folders of other topics that still have records of this one. */
  public List<String> borrowedFolders() {
    return manifest == null || borrowedFolders.isEmpty()
        ? borrowedFolders
        : foldersOfOthers(manifest.from(pointer.startOffset()));
  }

  private List<String> foldersOfOthers(List<Piece> kept) {
    return Stream.concat(
            kept.stream().map(Piece::key), ObjectKey.parse(pointer.manifest()).stream())
        .map(ObjectKey::folder)
        .filter(other -> !other.equals(folder))
        .distinct()
        .map(other -> other.substring(0, other.lastIndexOf('/')))
        .toList();
  }
}
