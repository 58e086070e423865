package io.gofka.mirror.plan;

import io.gofka.metadata.image.MirrorImage;
import java.util.List;

/**
 * The result of comparing both clusters.
 *
 * @param version of the mirror for which the steps were decided
 * @param problems what is not copied, and why
 */
public record MirrorPlan(long version, List<Step> steps, List<Problem> problems) {
  /**
   * @param topic empty if it concerns the whole mirror
   * @param message sentences for users
   */
  public record Problem(Kind kind, String topic, String message) {}

  public enum Kind {
    /** The source doesn't answer, or is another cluster. Nothing is copied. */
    PAUSED,
    NAME_TAKEN,
    TOPIC_UNREADABLE,
    SETTINGS_OMITTED,
    GROUPS_UNREADABLE,
    OFFSET_REFUSED,
    ACLS_UNREADABLE
  }

  /**
   * Patterns decide only which topics are created: a mirrored topic is copied until it is stopped,
   * promoted or deleted here. The work is proportional to the size of the views, so a large
   * comparison doesn't belong on an event loop.
   *
   * @param timestampMs wall clock
   * @throws io.gofka.common.ApiException INVALID_REGULAR_EXPRESSION for a pattern of the mirror
   */
  public static MirrorPlan of(
      MirrorImage mirror, Listing<SourceView> source, LocalView local, long timestampMs) {
    return new Comparison(mirror, local, timestampMs).with(source);
  }
}
