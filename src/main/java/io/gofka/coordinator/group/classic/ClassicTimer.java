package io.gofka.coordinator.group.classic;

import io.gofka.coordinator.group.table.GroupTimer;

/**
 * A timer of a {@link ClassicGroup}. It fires if the event of its kind doesn't happen in time.
 *
 * @param memberId empty for timers of the whole group
 */
record ClassicTimer(Kind kind, String groupId, String memberId) implements GroupTimer {
  enum Kind {
    /** A member sends a request, or a client joins with the member id that it was given. */
    SESSION,
    /** All members have joined. */
    JOIN,
    /** All members have asked for their assignment. */
    SYNC
  }
}
