package io.gofka.mirror.plan;

import io.gofka.metadata.image.MirrorImage;
import java.util.List;
import java.util.OptionalInt;

/**
 * The result of comparing both clusters.
 *
 * @param version of the mirror for which the steps were decided
 * @param problems what is not copied, and why
 * @param copiedGroups how many groups have offsets of the source after the steps, or will get them
 *     in a topic that these create; empty if the groups can't be read
 */
public record MirrorPlan(
    long version, List<Step> steps, List<Problem> problems, OptionalInt copiedGroups) {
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
    /** The selection leaves out topics that may be needed. */
    TOPICS_LEFT_OUT,
    GROUPS_UNREADABLE,
    /** A share group's settings can't be read at the source, or set here. */
    GROUP_SETTINGS_OMITTED,
    OFFSET_REFUSED,
    /** A group has read on here, and keeps its offset. */
    OFFSET_AHEAD,
    ACLS_UNREADABLE,
    /** A copied ACL denies a user group that has no members here. */
    USER_GROUPS_EMPTY,
    /** A step was not carried out. */
    STEP_FAILED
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
    return new Comparison(mirror, local, timestampMs, false).with(source);
  }

  /** The same, but equal offsets are committed again, so that they don't expire here. */
  public static MirrorPlan renewing(
      MirrorImage mirror, Listing<SourceView> source, LocalView local, long timestampMs) {
    return new Comparison(mirror, local, timestampMs, true).with(source);
  }
}
