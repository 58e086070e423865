package io.gofka.metadata.controller;

import io.gofka.common.DiskHealth;

/**
 * Decides when an active controller with a stalled disk hands over to another voter. A quick commit
 * proves that a majority of the voters has quick disks for the metadata log. Without that proof the
 * controller stays: a successor with a stalled disk could not store its vote, and the quorum would
 * have no leader. An idle controller stays too, and needs no disk.
 *
 * <p>Pure, confined to one thread; times are monotonic.
 */
final class DiskHandover {
  /** Half the time that a stalled disk takes at least for a write. */
  static final long QUICK_COMMIT_MS = 1_000;

  /**
   * Time for the fencing of this node's broker. After the handover, the node gets no more metadata
   * until its disk has stored the new term.
   */
  static final long DELAY_MS = 2_000;

  /** Time between two attempts. */
  static final long PAUSE_MS = 60_000;

  private static final long NEVER = Long.MAX_VALUE;

  private boolean stalled;
  private long dueMs = NEVER;
  private long pauseEndsMs = Long.MIN_VALUE;

  /** The health of the disk with the metadata log has changed. */
  void onDisk(DiskHealth disk) {
    stalled = disk.isStalled();
    if (!stalled) {
      dueMs = NEVER;
    }
  }

  /** This controller has become the active one. */
  void onActive() {
    dueMs = NEVER;
  }

  /** A proposal of this controller is committed. */
  void onCommitted(long proposedMs, long nowMs) {
    if (stalled && nowMs - proposedMs < QUICK_COMMIT_MS && nowMs >= pauseEndsMs) {
      dueMs = Math.min(dueMs, nowMs + DELAY_MS);
    }
  }

  /** Returns whether the controller hands over now. */
  boolean onTick(long nowMs) {
    if (nowMs < dueMs) {
      return false;
    }
    dueMs = NEVER;
    pauseEndsMs = nowMs + PAUSE_MS;
    return true;
  }
}
