package io.gofka.log.tier;

import io.gofka.common.Backoff;
import io.gofka.common.ClockMoves;
import io.gofka.log.tier.PieceScan.Scanned;
import io.gofka.log.tier.TierStep.Commit;
import io.gofka.log.tier.TierStep.Delete;
import io.gofka.log.tier.TierStep.ListPage;
import io.gofka.log.tier.TierStep.Load;
import io.gofka.log.tier.TierStep.PutManifest;
import io.gofka.log.tier.TierStep.PutMeta;
import io.gofka.log.tier.TierStep.PutPiece;
import io.gofka.log.tier.TierStep.RaiseStart;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.Manifest.Topic;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The rules of one tiered partition's leader; a new leader epoch or folder gets a new instance.
 * Confined to one thread, without I/O or clock. The owner calls {@link #onImage} first, then takes
 * a step from {@link #next}, carries it out, and answers it with exactly one event.
 *
 * <p>An upload puts piece, meta and manifest, and commits. A failed piece is given up, because
 * another scan may have other bytes. Each later step is repeated unchanged, the commit until the
 * image shows it. Uploads, retention and {@link Orphans} pause separately after their failures.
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
  private final Orphans orphans;
  private final Retry uploads;
  private final Retry retention;
  private final Retry sweeps;

  /** Since when the records from an offset on have waited, at the longest. */
  private final TreeMap<Long, Long> waitingSinceMs = new TreeMap<>();

  // Each of these is null for none.
  private TierPointer pointer;
  private Topic topic;
  private Rules rules;
  private List<Waiting> waiting;
  private List<Waiting> notUploaded;
  private Manifest manifest;
  private PutManifest proposed;
  private TierStep decided;
  private TierStep inFlight;

  private long bucketBytes;
  private long expiredOffset;
  private long checkAtMs = Long.MIN_VALUE;
  private long manifestAtMs = NEVER;
  private long dueSinceMs = NEVER;
  private boolean isSweepsTurn;
  private String obstacle = "";

  /**
   * @param folder see {@link ObjectKey#folderOf}
   */
  public TieredPartition(String folder, int leaderEpoch, ClockMoves moves, RandomGenerator random) {
    this.folder = folder;
    this.leaderEpoch = leaderEpoch;
    this.moves = moves;
    this.random = random;
    this.orphans = new Orphans(folder, leaderEpoch);
    this.uploads = new Retry(random);
    this.retention = new Retry(random);
    this.sweeps = new Retry(random);
  }

  public void onImage(TierPointer next, Topic nextTopic, Rules nextRules, long nowMs) {
    if (!nextRules.equals(rules)) {
      expiredOffset = 0;
      checkAtMs = nowMs;
    }
    TierPointer before = pointer;
    pointer = next;
    topic = nextTopic;
    rules = nextRules;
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
    isSweepsTurn = committed != null;
    uploads.succeeded(nowMs);
    orphans.onCommitted(pointer, Optional.ofNullable(committed), nowMs);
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
      List<Waiting> stable,
      List<Waiting> all,
      long nowMs,
      long timestampMs) {
    waiting = stable;
    noteWaiting(all, nowMs, timestampMs);
    if (inFlight != null) {
      return Optional.empty();
    }
    Optional<TierStep> sweep = nowMs < sweeps.atMs ? Optional.empty() : orphans.next(nowMs);
    if (manifest != null && nowMs >= checkAtMs) {
      expiredOffset = expiredOffset(timestampMs);
      checkAtMs = nowMs + rules.retentionCheckMs();
    }
    long start = Math.max(pointer.startOffset(), expiredOffset);
    // Without records in the bucket, the log begins where the local one does.
    boolean hasHole = localStartOffset > pointer.nextOffset();
    if (start >= pointer.endOffset() || (hasHole && isHoleHarmless(nowMs))) {
      start = Math.max(start, localStartOffset);
    }
    if (start > pointer.startOffset() && nowMs >= retention.atMs) {
      inFlight = new RaiseStart(start);
    } else if (nowMs >= uploads.atMs && !(isSweepsTurn && sweep.isPresent())) {
      inFlight =
          decided != null && orphans.isChecked() ? decided : begin(localStartOffset, start, nowMs);
    }
    if (inFlight == null) {
      inFlight = sweep.orElse(null);
      isSweepsTurn = false;
    }
    return Optional.ofNullable(inFlight);
  }

  /**
   * Whether this replica can have deleted more than the last leader before the topic was tiered:
   * then the bucket has no record that is newer than its first upload. Objects of the next
   * generation may be a commit that restored metadata has lost, and fill the hole.
   */
  private boolean isHoleHarmless(long nowMs) {
    return manifest != null
        && orphans.hasNothingAhead(nowMs)
        && manifest.pieces().stream()
            .allMatch(piece -> piece.newestMs() <= manifest.pieces().get(0).uploadedMs());
  }

  private void noteWaiting(List<Waiting> segments, long nowMs, long timestampMs) {
    if (segments.isEmpty()) {
      waitingSinceMs.clear();
    } else if (waitingSinceMs.isEmpty()) {
      // Only timestamps tell how long records have waited under earlier leaders.
      long ageMs = notUploaded == null ? Math.max(0, timestampMs - segments.get(0).newestMs()) : 0;
      waitingSinceMs.put(0L, nowMs - ageMs);
    } else {
      waitingSinceMs.headMap(waitingSinceMs.floorKey(pointer.nextOffset())).clear();
    }
    notUploaded = segments;
    dueSinceMs = isDue(segments, nowMs) ? Math.min(dueSinceMs, nowMs) : NEVER;
  }

  /** Where the log begins without the oldest pieces and segments that retention gives up. */
  private long expiredOffset(long timestampMs) {
    long start = pointer.startOffset();
    long bytes = bucketBytes + bytesOf(waiting);
    for (Piece piece : manifest.pieces()) {
      bytes -= piece.sizeBytes();
      if (piece.endOffset() > start && isRetained(newestMs(piece), bytes, timestampMs)) {
        return start;
      }
      start = Math.max(start, piece.endOffset());
    }
    for (Waiting segment : waiting) {
      bytes -= segment.sizeBytes();
      if (isRetained(segment.newestMs(), bytes, timestampMs)) {
        break;
      }
      start = Math.max(start, segment.endOffset());
    }
    return start;
  }

  private long newestMs(Piece piece) {
    return piece.newestMs() + (piece.maxTimestampMs() < 0 ? 0 : moves.totalMs(piece.uploadedMs()));
  }

  private boolean isRetained(long newestMs, long laterBytes, long timestampMs) {
    return (rules.retentionMs() < 0 || newestMs >= timestampMs - rules.retentionMs())
        && (rules.retentionBytes() < 0 || laterBytes < rules.retentionBytes());
  }

  /** The first step of the next generation; null if none is due. */
  private TierStep begin(long localStartOffset, long retainedStart, long nowMs) {
    if (manifest == null) {
      // A manifest that can't be read is replaced once all its records are deleted.
      boolean isNeeded = pointer.startOffset() < pointer.endOffset() || uploads.problem.isEmpty();
      return isNeeded || !orphans.isChecked()
          ? new Load(ObjectKey.parse(pointer.manifest()).orElseThrow())
          : manifestAlone(nowMs);
    }
    obstacle = "";
    if (!orphans.isChecked()) {
      return null;
    }
    if (localStartOffset > Math.max(retainedStart, pointer.nextOffset())) {
      obstacle =
          ("Offsets %s to %s are neither in the bucket nor on the leader. Uploads continue when the"
                  + " records before %s are deleted. To keep the bucket's, first copy the topic's"
                  + " folder, and restore it under another name.")
              .formatted(pointer.nextOffset(), localStartOffset - 1, localStartOffset);
      return null; // A commit would make orphans of the objects that may have them.
    }
    if (!isDue(waiting, nowMs) && overdueMs(nowMs) >= HELD_MS) {
      obstacle = "Uploads wait until an open transaction ends, or enough replicas are in sync.";
    }
    boolean isOutdated = isOutdated();
    boolean isWanted = isOutdated || orphans.needsCommit();
    // A restore from this folder would find the partition empty until it has a manifest here.
    long waitMs = isManifestBorrowed() ? 0 : MANIFEST_WAIT_MS;
    manifestAtMs = isWanted ? Math.min(manifestAtMs, nowMs + waitMs) : NEVER;
    if (isOutdated && nowMs >= manifestAtMs) {
      return manifestAlone(nowMs); // First, so that retention frees space even if each piece fails.
    }
    if (retainedStart <= pointer.nextOffset() && isDue(waiting, nowMs)) {
      List<Piece> kept = manifest.from(pointer.startOffset());
      obstacle = obstacle(kept.size());
      if (obstacle.isEmpty()) {
        return new PutPiece(
            newKey(Kind.LOG, nowMs),
            pointer.nextOffset(),
            waiting.get(waiting.size() - 1).endOffset(),
            rules.pieceBytes(),
            kept.isEmpty() ? Optional.empty() : Optional.of(kept.get(kept.size() - 1)));
      }
    }
    return nowMs >= manifestAtMs ? manifestAlone(nowMs) : null;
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

  private boolean isDue(List<Waiting> segments, long nowMs) {
    return !rules.isCopyDisabled()
        && !segments.isEmpty()
        && (segments.get(0).isComplete()
            || bytesOf(segments) >= rules.pieceBytes()
            || oldestWaitingMs(nowMs) >= rules.uploadMs());
  }

  private String obstacle(int pieces) {
    return pieces < rules.maxPieces()
        ? ""
        : "The partition has " + pieces + " uploads, which is the limit. Shorten its retention.";
  }

  private TierStep manifestAlone(long nowMs) {
    List<Piece> kept = manifest == null ? List.of() : manifest.from(pointer.startOffset());
    var next =
        new Manifest(topic, pointer.startOffset(), pointer.endOffset(), pointer.lastEpoch(), kept);
    proposed = new PutManifest(newKey(Kind.MANIFEST, nowMs), next);
    decided = proposed;
    return decided;
  }

  private ObjectKey newKey(Kind kind, long nowMs) {
    var key = new ObjectKey(folder, pointer.generation() + 1, leaderEpoch, random.nextInt(), kind);
    orphans.mayExist(key, nowMs);
    return key;
  }

  public void onLoaded(Manifest loaded, long nowMs) {
    if (((Load) answered()).key().toString().equals(pointer.manifest())) {
      setManifest(loaded.until(pointer.endOffset()), nowMs);
    }
  }

  public void onListed(Bucket.Page page, long nowMs) {
    answered();
    orphans.onListed(page, nowMs);
    sweeps.succeeded(nowMs);
  }

  public void onPiecePut(Scanned scanned, long nowMs, long timestampMs) {
    PutPiece put = (PutPiece) answered();
    if (put.key().generation() <= pointer.generation()) {
      return;
    }
    Piece piece = scanned.meta().piece(put.key(), put.fromOffset(), timestampMs);
    List<Piece> pieces = new ArrayList<>(manifest.from(pointer.startOffset()));
    pieces.add(piece);
    var next =
        new Manifest(topic, pointer.startOffset(), piece.endOffset(), scanned.lastEpoch(), pieces);
    proposed = new PutManifest(put.key().as(Kind.MANIFEST), next);
    decided = new PutMeta(piece.metaKey(), scanned.meta());
    if (!waitingSinceMs.isEmpty()) {
      waitingSinceMs.putIfAbsent(put.stableOffset(), nowMs);
    }
  }

  public void onDone(long nowMs) {
    TierStep step = answered();
    if (step instanceof Delete delete) {
      orphans.onDeleted(delete.keys());
      sweeps.succeeded(nowMs);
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

  /**
   * @param problem a sentence for users
   */
  public void onFailed(String problem, long nowMs) {
    TierStep step = answered();
    if ((step instanceof Commit && !step.equals(decided))
        || (step instanceof RaiseStart raise && raise.startOffset() <= pointer.startOffset())) {
      return; // The image has shown the outcome.
    }
    if (step instanceof ListPage) {
      orphans.onListingFailed();
    }
    boolean isSweep = step instanceof ListPage || step instanceof Delete;
    Retry retry = isSweep ? sweeps : step instanceof RaiseStart ? retention : uploads;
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
        waits ? bytesOf(notUploaded) : 0,
        waits ? oldestWaitingMs(nowMs) : 0,
        Stream.of(orphans.problem(), obstacle, uploads.problem, retention.problem, sweeps.problem)
            .filter(problem -> !problem.isEmpty())
            .findFirst()
            .orElse(""));
  }

  /** How long an upload of the oldest waiting records has been due; 0 if none is. */
  public long overdueMs(long nowMs) {
    return Math.min(nowMs - Math.min(dueSinceMs, nowMs), oldestWaitingMs(nowMs));
  }

  /** The committed one; empty until it is loaded. */
  public Optional<Manifest> manifest() {
    return Optional.ofNullable(manifest);
  }

  /** The folders of other topics that still have records of this one. */
  public List<String> borrowedFolders() {
    List<Piece> kept = manifest == null ? List.of() : manifest.from(pointer.startOffset());
    return Stream.concat(
            kept.stream().map(Piece::key), ObjectKey.parse(pointer.manifest()).stream())
        .map(ObjectKey::folder)
        .takeWhile(other -> !other.equals(folder))
        .distinct()
        .map(other -> other.substring(0, other.lastIndexOf('/')))
        .toList();
  }

  private static long bytesOf(List<Waiting> segments) {
    return segments.stream().mapToLong(Waiting::sizeBytes).sum();
  }

  private long oldestWaitingMs(long nowMs) {
    return waitingSinceMs.isEmpty() ? 0 : nowMs - waitingSinceMs.firstEntry().getValue();
  }
}
