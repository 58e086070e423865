package io.gofka.log.tier.restore;

import io.gofka.metadata.image.Lineage;
import io.gofka.metadata.image.Mark;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The uploads of one cluster, as opposed to those of its copies, which have the same cluster id.
 *
 * @param lastMark the cluster's latest mark in the bucket
 * @param markedMs when that mark was put, by the bucket's clock
 * @param lineage empty without a mark that can be read; then every upload counts
 */
public record History(Mark lastMark, long markedMs, Optional<Lineage> lineage) {
  static final History UNMARKED = new History(new Mark(0, 0), -1, Optional.empty());

  private static final Pattern ID = Pattern.compile("([0-9]{1,12})-([0-9a-f]{16})");

  /** For {@code --history}. */
  String id() {
    return lastMark.toString();
  }

  /** An id stays valid while the cluster puts further marks. */
  boolean hasId(String id) {
    var parts = ID.matcher(id);
    return parts.matches()
        && issued(
            new Mark(
                Long.parseLong(parts.group(1)), HexFormat.fromHexDigitsToLong(parts.group(2))));
  }

  boolean issued(Mark mark) {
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
  boolean mayShare(Mark mark) {
    return lineage.isPresent()
        && mark.run() != lastMark.run()
        && !issued(new Mark(mark.round() + 2, mark.run()));
  }
}
