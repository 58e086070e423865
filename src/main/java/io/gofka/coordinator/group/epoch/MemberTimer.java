package io.gofka.coordinator.group.epoch;

import io.gofka.coordinator.group.table.GroupTimer;

/** When it fires, the member is removed from its group. */
public record MemberTimer(String groupId, String memberId, Kind kind) implements GroupTimer {
  /** What the member has failed to do. */
  public enum Kind {
    /** No heartbeat has come. */
    SESSION("send a heartbeat"),
    /** The member hasn't confirmed that it gave up units. */
    REVOCATION("give up its partitions"),
    /** A member of the classic protocol was told to join again. */
    JOIN("join again"),
    /** A member of the classic protocol has joined. */
    SYNC("ask for its assignment");

    final String awaited;

    Kind(String awaited) {
      this.awaited = awaited;
    }
  }
}
