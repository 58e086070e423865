package io.gofka.log.aside;

/** Why records were set aside. Notes store the constants' names. */
public enum SetAsideReason {
  UNREADABLE("Some of the folder's files can't be read. Check the disk and their permissions."),
  DIVERGED("The leader doesn't have these records. They were not known to be committed."),
  COMMITTED("These records begin below the high watermark, and the leader doesn't have them."),
  UNCLEAN_ELECTION("A leader was elected that may lack these records. They may be committed."),
  COPIED_AGAIN("The replica could not continue this log, and copies the leader's log again."),
  LOST_OBJECTS("The bucket may have lost objects with these records."),
  DAMAGED("This log is damaged, and the replica copies the leader's log again."),
  REASSIGNED("The partition no longer has a replica on this broker."),
  TOPIC_DELETED("The topic was deleted while this broker was away."),
  UNKNOWN_TOPIC("The cluster's metadata has no such partition, and may be older than this log."),
  UNKNOWN("The folder has no note. A disaster recovery or an earlier release may have left it.");

  private final String sentence;

  SetAsideReason(String sentence) {
    this.sentence = sentence;
  }

  /** For an operator. */
  public String sentence() {
    return sentence;
  }
}
