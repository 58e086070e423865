package io.gofka.streams.assign;

import io.gofka.protocol.WireException;
import java.util.Arrays;

/**
 * Whether a member's tasks may commit deferred work: records that wait for a join, and subscribers
 * of a foreign key that have yet to be answered. An instance of release 0.2.0 stops at such a task.
 */
public enum Deferral {
  /** The group has a member of release 0.2.0, which can get any task at any time. */
  FORBIDDEN(0),
  /**
   * Such a member has joined, and gets no task yet. This member finishes its deferred work, and
   * then joins again.
   */
  ENDING(1),
  ALLOWED(2);

  final int code;

  Deferral(int code) {
    this.code = code;
  }

  static Deferral of(int code) {
    return Arrays.stream(values())
        .filter(each -> each.code == code)
        .findFirst()
        .orElseThrow(() -> new WireException("The assignment has the unknown deferral " + code));
  }
}
