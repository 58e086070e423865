package io.gofka.mirror.status;

import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;

/** The state that is shown for a topic of a mirror. */
public enum TopicState {
  COPYING("copying", ""),
  PAUSED("paused", ""),
  UNSURE(
      "unsure",
      "It was behind, and the source's compaction may hide deletions or lost records. Run"
          + " `gofka mirror verify`. If that finds a difference, delete the topic here."),
  DIVERGED("stopped: diverged", "The source has lost records that are here. " + Remedies.KEEP),
  DELETED("stopped: deleted", Remedies.KEEP),
  OLD_FORMAT(
      "stopped: old format", "Upgrade all nodes, then delete the topic here to copy it again."),
  NAME_TAKEN("name taken", ""),
  PROMOTING("promoting", ""),
  PROMOTED("promoted", "");

  private static final class Remedies {
    static final String KEEP =
        "Keep the records with `gofka mirror promote --force`, or delete the topic here to copy it"
            + " again.";
  }

  private final String label;
  private final String remedy;

  TopicState(String label, String remedy) {
    this.label = label;
    this.remedy = remedy;
  }

  public static TopicState of(State state, StopReason reason, boolean isUnsure, boolean isPaused) {
    return switch (state) {
      case COPYING -> isUnsure ? UNSURE : isPaused ? PAUSED : COPYING;
      case STOPPED -> valueOf(reason.name());
      case ENDING -> PROMOTING;
      case PROMOTED -> PROMOTED;
    };
  }

  public String label() {
    return label;
  }

  /** Empty if there is none, or if it depends on the cause. */
  String remedy() {
    return remedy;
  }

  public boolean isStopped() {
    return this == DIVERGED || this == DELETED || this == OLD_FORMAT;
  }

  /** Whether the mirror fetches the topic's records, or tries to. */
  public boolean isFollowed() {
    return this == COPYING || this == PAUSED || this == UNSURE;
  }
}
