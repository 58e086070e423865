package io.gofka.log.tier.verify;

import java.util.List;
import java.util.Locale;

/**
 * The result of a {@link VerifyQuery}.
 *
 * @param nextOffset where the next page begins; the pointer's end after the last page
 * @param sizeBytes of the records in the checked objects
 */
public record VerifiedPage(
    long nextOffset, int objectCount, long sizeBytes, List<Problem> problems) {
  public enum State {
    MISSING,
    DAMAGED,
    /** The bucket can be listed, but the download fails. The object may be intact. */
    UNREADABLE;

    /** As in the protocol and at the command line. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** An object, and the offsets that can't be read from the bucket because of it. */
  public record Problem(String key, State state, long startOffset, long endOffset, String detail) {}
}
