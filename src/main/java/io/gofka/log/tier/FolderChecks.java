package io.gofka.log.tier;

import io.gofka.log.tier.ObjectCheck.Findings;
import io.gofka.log.tier.ObjectCheck.Loss;
import io.gofka.log.tier.TierStep.Check;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.TierPointer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * When a leader compares its manifest with the bucket, and what it has found. Part of {@link
 * TieredPartition}.
 */
final class FolderChecks {
  static final long INTERVAL_MS = 3_600_000;

  /** While objects are lost, and after an election: the previous leader's PUT may land late. */
  static final long SHORT_INTERVAL_MS = 60_000;

  /** Between two checks that failed reads cause. */
  static final long LEAST_INTERVAL_MS = 10_000;

  private final String folder;
  private final Set<ObjectKey> suspects = new HashSet<>();
  private TierPointer pointer = TierPointer.EMPTY;
  private Optional<Manifest> manifest = Optional.empty();
  private Optional<String> manifestLoss = Optional.empty();
  private List<Loss> losses = List.of();
  private long highestGeneration;
  private long dueAtMs = Long.MIN_VALUE;
  private long suspectedAtMs = Long.MIN_VALUE;
  private long intervalMs;
  private boolean isListed;

  FolderChecks(String folder, int leaderEpoch) {
    this.folder = folder;
    this.intervalMs = leaderEpoch == 0 ? INTERVAL_MS : SHORT_INTERVAL_MS;
  }

  void onPointer(TierPointer next) {
    boolean hasNewStart = next.startOffset() > pointer.startOffset();
    pointer = next;
    if (hasNewStart) {
      forgetUnusedPieces();
    }
  }

  /**
   * @param committed empty while it isn't loaded
   */
  void onManifest(Optional<Manifest> committed) {
    if (manifest.isEmpty()) {
      dueAtMs = Long.MIN_VALUE;
    }
    manifest = committed;
    manifestLoss = Optional.empty();
    forgetUnusedPieces();
  }

  private void forgetUnusedPieces() {
    losses = losses.stream().filter(loss -> isUsed(loss.piece())).toList();
  }

  private boolean isUsed(Piece piece) {
    return piece.endOffset() > pointer.startOffset()
        && manifest
            .flatMap(it -> it.from(piece.endOffset() - 1).stream().findFirst())
            .filter(listed -> listed.key().equals(piece.key()))
            .isPresent();
  }

  /** A read of the manifest, or of the piece with this offset, has failed. */
  void suspect(long offset, long nowMs) {
    manifest
        .flatMap(it -> it.from(offset).stream().findFirst())
        .ifPresent(piece -> suspects.add(piece.key()));
    long atMs = Math.max(nowMs, suspectedAtMs + LEAST_INTERVAL_MS);
    if (atMs < dueAtMs) {
      dueAtMs = atMs;
      suspectedAtMs = atMs;
    }
  }

  /** Its objects were put back; the next check, within a minute, makes sure. */
  void onRead(long offset) {
    losses =
        losses.stream()
            .filter(
                loss -> offset < loss.piece().baseOffset() || offset >= loss.piece().endOffset())
            .toList();
  }

  boolean isDue(long nowMs) {
    return nowMs >= dueAtMs;
  }

  Check begin() {
    losses.forEach(loss -> suspects.add(loss.piece().key()));
    return new Check(
        folder,
        manifest.flatMap(loaded -> ObjectKey.parse(pointer.manifest())),
        manifest.map(it -> it.from(pointer.startOffset())).orElse(List.of()),
        Set.copyOf(suspects));
  }

  void onChecked(Check check, Findings findings, long nowMs) {
    boolean isCurrent = check.manifest().equals(ObjectKey.parse(pointer.manifest()));
    manifestLoss = findings.manifestLoss().filter(loss -> isCurrent);
    losses = findings.losses();
    forgetUnusedPieces();
    suspects.removeAll(check.suspects());
    onGeneration(findings.highestGeneration());
    isListed = true;
    if (!suspects.isEmpty() || (!isCurrent && check.manifest().isEmpty() && manifest.isPresent())) {
      dueAtMs = nowMs + LEAST_INTERVAL_MS; // The check began too early to cover them.
    } else {
      dueAtMs = nowMs + (problem().isEmpty() ? intervalMs : SHORT_INTERVAL_MS);
      intervalMs = INTERVAL_MS;
    }
  }

  /** An object of this generation may exist. */
  void onGeneration(long generation) {
    highestGeneration = Math.max(highestGeneration, generation);
  }

  long highestGeneration() {
    return highestGeneration;
  }

  boolean isListed() {
    return isListed;
  }

  boolean isManifestLost() {
    return manifestLoss.isPresent();
  }

  boolean isLost(Piece piece) {
    return losses.stream().anyMatch(loss -> loss.piece().key().equals(piece.key()));
  }

  /** By offset. */
  List<Piece> lostPieces() {
    return losses.stream().map(Loss::piece).toList();
  }

  /** Empty unless something is lost. */
  String problem() {
    if (losses.isEmpty()) {
      return manifestLoss.orElse("");
    }
    long from = Math.max(pointer.startOffset(), losses.get(0).piece().baseOffset());
    long end = losses.get(losses.size() - 1).piece().endOffset();
    return "%s The bucket lacks %s within offsets %s to %s. Replicas keep these records, and a leader that has them uploads them again. To give them up, delete the records before %s."
        .formatted(
            losses.get(0).sentence(),
            losses.size() == 1 ? "1 upload" : losses.size() + " uploads",
            from,
            end - 1,
            end);
  }
}
