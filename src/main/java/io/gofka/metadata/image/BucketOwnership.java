package io.gofka.metadata.image;

import java.util.List;
import java.util.Optional;

/**
 * What the rounds of marks have shown: whether this cluster is the only one that uses its folder in
 * the bucket, and for how long it has been.
 *
 * @param location of the bucket in the last finished round; empty before the first
 * @param lastMark of the last finished round, or of round 0 after a recovery before the first round
 * @param quietMs a clock that advances only with rounds that find no conflict
 * @param lastClaim the waits of all objects begin again with it
 * @param foreignSigns some of the marks or uploads that reveal a copy; they stay until a claim
 * @param lentFolders some of the folders that other clusters have restored topics from; for users
 */
public record BucketOwnership(
    String location,
    Optional<Mark> lastMark,
    long quietMs,
    Claim lastClaim,
    List<String> foreignSigns,
    List<String> lentFolders) {
  public static final BucketOwnership UNKNOWN =
      new BucketOwnership("", Optional.empty(), 0, Claim.NONE, List.of(), List.of());

  private static final int MAX_NAMED = 20;

  /**
   * An operator's statement that no other cluster needs the folder.
   *
   * @param round the last round that had begun
   */
  public record Claim(long round, long quietMs) {
    public static final Claim NONE = new Claim(0, 0);
  }

  public BucketOwnership {
    foreignSigns = foreignSigns.stream().limit(MAX_NAMED).toList();
    lentFolders = lentFolders.stream().limit(MAX_NAMED).toList();
  }

  public boolean hasConflict() {
    return !foreignSigns.isEmpty();
  }

  /** The conflict and its remedy, for users. */
  public Optional<String> conflict() {
    return foreignSigns.stream()
        .findFirst()
        .map(
            sign ->
                "Deletions in the bucket are paused: another cluster with the same id has used it ("
                    + sign
                    + "), as after a start from copied disks. Stop the cluster that is"
                    + " not needed, and run `gofka tiered claim` in the cluster that stays.");
  }

  /** 0 before the first finished round. */
  public long lastRound() {
    return lastMark.map(Mark::round).orElse(0L);
  }

  /** Whether objects that are unused since that time may be deleted. */
  public boolean hasWaited(long sinceQuietMs, DeleteDelay delay) {
    // The first round after that time also counts the part of its interval that lay before.
    return !hasConflict()
        && quietMs - waitsFrom(sinceQuietMs) - delay.roundIntervalMs() >= delay.ms();
  }

  /** For at least this long, objects that are unused since that time stay in the bucket. */
  public long remainingMs(long sinceQuietMs, DeleteDelay delay) {
    return hasConflict()
        ? delay.ms()
        : Math.max(0, delay.ms() - (quietMs - waitsFrom(sinceQuietMs)));
  }

  long waitsFrom(long sinceQuietMs) {
    return Math.max(sinceQuietMs, lastClaim.quietMs());
  }

  /** The waits of all objects begin again. A conflict stays. */
  public BucketOwnership withClaimAfter(long round) {
    return new BucketOwnership(
        location, lastMark, quietMs, new Claim(round, quietMs), foreignSigns, lentFolders);
  }

  /** With a conflict, also before the first round: the state is stored only with a mark. */
  public BucketOwnership paused(String sign) {
    Optional<Mark> mark = lastMark.or(() -> Optional.of(new Mark(0, 0)));
    return new BucketOwnership(location, mark, quietMs, lastClaim, List.of(sign), lentFolders);
  }

  public BucketOwnership withForeignSigns(List<String> signs) {
    return new BucketOwnership(location, lastMark, quietMs, lastClaim, signs, lentFolders);
  }
}
