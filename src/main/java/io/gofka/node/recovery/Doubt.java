package io.gofka.node.recovery;

import io.gofka.common.TopicIdPartition;

/** The uploads that a partition gets from a folder may be another cluster's or topic's. */
record Doubt(TopicIdPartition partition, String folder, Reason reason) {
  enum Reason {
    ONLY_OFFSETS_FIT("fits only by its name and offsets, and may be another topic's"),
    AHEAD_OF_THE_LOGS(
        "has uploads or deletions that the logs don't show, as if the disks are a cold copy, or have lost power"),
    DIFFERS_FROM_A_STALE_LOG(
        "differs from the surviving log, whose last records may be uncommitted"),
    FIRST_MARKS(
        "fits only by its name and offsets, and the metadata has no mark that rules out a copy"),
    UNMARKED_RIVAL("also has uploads of a cluster whose marks are gone"),
    OTHER_MARKS("has later uploads of a cluster with other marks"),
    LATER_START(
        "has uploads or deletions from a later start of this cluster or of a copy, and no surviving log confirms them"),
    NOT_COMMITTED("ends with an upload that is older than the metadata, but unknown to it"),
    SHARED_MARK("may end with the original's uploads, if this cluster began from copied disks"),
    NO_LOGS("has uploads, but the topic has no logs");

    private final String words;

    Reason(String words) {
      this.words = words;
    }

    /**
     * A restart, a deleted topic or a first tiered topic explains these reasons, unless something
     * shows a copy.
     */
    boolean isUsualWithoutACopy() {
      return this == SHARED_MARK || this == NO_LOGS || this == FIRST_MARKS;
    }
  }

  /** For the operator. */
  String description() {
    return partition + ": " + folder + " " + reason.words;
  }
}
