package io.gofka.log.aside;

import io.gofka.log.aside.SetAsideFolder.Kind;

/** Why records were set aside. Notes store the constants' names. */
public enum SetAsideReason {
  UNREADABLE("Some of the folder's files can't be read. Check the disk and their permissions."),
  DIVERGED("The leader doesn't have these records. They were not known to be committed."),
  COPIED_AGAIN("The replica could not continue this log, and has begun a new log."),
  DAMAGED("This log is damaged, and the replica copies the leader's log again."),
  UNREPAIRED(
      "This log could not be repaired, and is copied again. Keep it until the replica is in sync."),
  REMOVED(
      "A reassignment has removed this replica while it was out of sync, or while no other replica was known to be undamaged."),
  OTHERS_DAMAGED(
      "A reassignment has removed this replica, and all remaining in-sync replicas were damaged."),
  BEHIND_DAMAGE(
      "A power failure or the disk has damaged the log before these records, and the log has gone on without them."),
  COMMITTED("Consumers may have read these records, but the leader doesn't have them."),
  UNCLEAN_ELECTION("A leader was elected that may lack these records. They may be committed."),
  LOST_OBJECTS("The bucket may have lost objects with these records."),
  REASSIGNED(
      "The replica was reassigned while this broker was away, or the metadata is older than this log."),
  UNKNOWN_TOPIC("The cluster's metadata has no such partition, and may be older than this log."),
  NO_TOPIC_ID("The log has no topic id. A power failure before its first sync can cause that."),
  UNFINISHED_MOVE("This is the unfinished copy of a log whose original is gone."),
  UNKNOWN("The folder has no note. A disaster recovery or an earlier release may have left it.");

  private final String sentence;

  SetAsideReason(String sentence) {
    this.sentence = sentence;
  }

  /** For an operator. */
  public String sentence() {
    return sentence;
  }

  /** The kind of a new folder. */
  public Kind kind() {
    return switch (this) {
      case DIVERGED, COPIED_AGAIN, DAMAGED, REMOVED -> Kind.EXPIRING;
      default -> Kind.KEPT;
    };
  }
}
