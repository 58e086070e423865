package io.gofka.log.tier.restore;

import io.gofka.metadata.image.Lineage;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TiersImage;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The uploads of one cluster, as opposed to those of its copies, which have the same cluster id.
 *
 * @param lastMark the cluster's latest mark in the bucket
 * @param markedMs when that mark was put, by the bucket's clock
 * @param lineage empty without a mark that can be read; then every upload counts
 */
public record History(Mark lastMark, long markedMs, Optional<Lineage> lineage) {
  public static final History UNMARKED = new History(new Mark(0, 0), -1, Optional.empty());

  private static final Pattern ID = Pattern.compile("([0-9]{1,12})-([0-9a-f]{16})");

  /** For {@code --history}. */
  public String id() {
    return lastMark.toString();
  }

  /** An id stays valid while the cluster puts further marks. */
  public boolean hasId(String id) {
    var parts = ID.matcher(id);
    return parts.matches()
        && issued(
            new Mark(
                Long.parseLong(parts.group(1)), HexFormat.fromHexDigitsToLong(parts.group(2))));
  }

  public boolean issued(Mark mark) {
    return mark.equals(lastMark) || lineage.filter(known -> known.issued(mark)).isPresent();
  }

  /**
   * Whether an upload with this mark counts. The broker of the last mark may have put more since.
   */
  boolean includes(Optional<Mark> mark) {
    return mark.isEmpty()
        || lineage.isEmpty()
        || mark.get().run() == lastMark.run()
        || lineage.get().mayHaveIssued(mark.get());
  }

  /**
   * Whether this cluster may have been copied from a running cluster while that had this mark. The
   * original goes on using the mark until its next round ends, which may have begun already.
   */
  public boolean mayShare(Mark mark) {
    return lineage.isPresent()
        && mark.run() != lastMark.run()
        && !issued(new Mark(mark.round() + 2, mark.run()));
  }

  /** The history as far as the metadata has it. */
  public static History knownTo(TiersImage tiers) {
    return new History(
        tiers.ownership().lastMark().orElse(UNMARKED.lastMark), -1, Optional.of(tiers.lineage()));
  }

  /** False for a cluster that was copied before it had this mark. */
  public boolean mayContinue(Mark mark) {
    return mark.round() == 0 || lineage.stream().allMatch(known -> known.mayHaveIssued(mark));
  }

  /** Whether this cluster has reached the other's last round without its mark: it is a copy. */
  public boolean hasPartedFrom(Lineage other) {
    return other.lastRounds().entrySet().stream()
        .map(run -> new Mark(run.getValue(), run.getKey()))
        .filter(mark -> mark.round() == other.lastRound())
        .anyMatch(mark -> mark.round() <= lastMark.round() && !mayContinue(mark));
  }

  /** The history up to the end of each earlier run, the longest first. */
  public Stream<History> earlierParts() {
    Lineage all = lineage.orElse(Lineage.EMPTY);
    return all.lastRounds().entrySet().stream()
        .map(run -> new Mark(run.getValue(), run.getKey()))
        .filter(mark -> mark.round() < lastMark.round())
        .sorted(Comparator.comparingLong(Mark::round).reversed())
        .map(mark -> new History(mark, -1, Optional.of(all.endingBy(mark.round()))));
  }

  /** For an operator who chooses among histories. */
  public String choice(long records, long uploadedMs) {
    return String.format(
        Locale.ROOT,
        "--history %s (%,d records, last upload %s, last seen running %s)",
        id(),
        records,
        time(uploadedMs),
        time(markedMs));
  }

  private static String time(long timestampMs) {
    return timestampMs < 0
        ? "unknown"
        : Instant.ofEpochMilli(timestampMs).truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
