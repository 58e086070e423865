package io.gofka.platform.disk.watch;

import io.gofka.common.DiskHealth;
import io.gofka.platform.disk.FileCalls.Call;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when one directory is probed, and judges its disk by the time that the probes and the
 * node's other writes and syncs take.
 *
 * <pre>
 * QUICK, SLOW, RECOVERING → CRAWLING  all probes were slow for {@link #STALL_TICKS}, or a sync was
 * any        → HUNG        a single write takes that long, or a sync hangs
 * HUNG       → CRAWLING    the next probe is slow, but doesn't hang
 * HUNG, CRAWLING → RECOVERING  a probe isn't slow, and no call stalls
 * RECOVERING → QUICK, SLOW no probe was slow for {@link #RECOVERY_TICKS}
 * QUICK      ⇄ SLOW        a probe or call was late at one of the last {@link #CALM_TICKS} ticks
 * </pre>
 *
 * <p>A sync hangs after {@link #STALL_TICKS} if appends wait for the disk, and else after {@link
 * #UNAWAITED_SYNC_TICKS}: the broker of a hung disk gives up partitions that have no other replica.
 *
 * <p>Pure, confined to one thread. Time is counted in ticks, so that a pause of the whole process
 * doesn't count against the disk.
 */
final class DiskWatch {
  static final int PROBE_INTERVAL_TICKS = 3;

  /** A probe that runs for this time is slow. */
  static final int SLOW_TICKS = 2;

  static final int STALL_TICKS = 15;

  /** Below {@link #STALL_TICKS}, so that a stall is of the right kind when it is first reported. */
  static final int AWAITED_TICKS = 10;

  /**
   * Reads of older records and new segments of compacted topics wait for syncs too, so a sync that
   * doesn't end must move the leaders in any case.
   */
  static final int UNAWAITED_SYNC_TICKS = 120;

  /**
   * When a stall of shared storage ends, the disks of other nodes must not look quick before this
   * node's next probe has ended.
   */
  static final int CALM_TICKS = 5;

  static final int RECOVERY_TICKS = 60;

  /** A sync gets an extra tick for so many bytes: a healthy disk can take long for a segment. */
  static final long SYNCED_BYTES_PER_TICK = 4 << 20;

  private static final long NEVER = Long.MAX_VALUE;

  private long now;
  private boolean probing;
  private long probeBegan = -PROBE_INTERVAL_TICKS;
  private long probeWritten = NEVER;
  private long lastProbeTicks;
  private long lastWriteTicks;

  /** When the first of the latest consecutive slow probes began. */
  private long slowSince = NEVER;

  private boolean stalled;
  private long recoveredAt;
  private long calmAt;

  /** The tick at which each running call was first seen. */
  private final Map<Call, Long> calls = new HashMap<>();

  private long longestWriteTicks;
  private long longestSyncTicks;
  private Optional<String> stalledFile = Optional.empty();

  /**
   * Lasts until the disk answers in time again: a fenced broker gets no appends that could wait.
   */
  private boolean appendsWait;

  /** Returns whether a probe must begin; {@link #onProbed} then has to follow. */
  boolean onTick() {
    now++;
    if (probing) {
      onStillProbing();
      return false;
    }
    probing = now - probeBegan >= PROBE_INTERVAL_TICKS;
    if (probing) {
      probeBegan = now;
      probeWritten = NEVER;
    }
    return probing;
  }

  private void onStillProbing() {
    calmAt = now + CALM_TICKS;
    if (now - probeBegan >= SLOW_TICKS) {
      slowSince = Math.min(slowSince, probeBegan);
      stalled |= now - slowSince >= STALL_TICKS;
      if (stalled || now < recoveredAt) {
        recoveredAt = now + RECOVERY_TICKS;
      }
    }
  }

  /** To be called after each tick, with the writes and syncs that run in the directory. */
  void onCalls(List<Call> running) {
    calls.keySet().retainAll(running);
    stalledFile = Optional.empty();
    longestWriteTicks = 0;
    longestSyncTicks = 0;
    for (Call call : running) {
      calls.putIfAbsent(call, now);
      long lateTicks = now - calls.get(call) - call.syncedBytes() / SYNCED_BYTES_PER_TICK;
      if (lateTicks > 0) {
        calmAt = now + CALM_TICKS;
      }
      if (call.isSync()) {
        longestSyncTicks = Math.max(longestSyncTicks, lateTicks);
      } else {
        longestWriteTicks = Math.max(longestWriteTicks, lateTicks);
      }
      if (lateTicks >= STALL_TICKS) {
        stalledFile = Optional.of(call.file());
        recoveredAt = now + RECOVERY_TICKS;
      }
    }
    appendsWait &= hasLongWait();
  }

  private boolean hasLongWait() {
    return slowSince <= now - AWAITED_TICKS || longestSyncTicks >= AWAITED_TICKS;
  }

  /** Whether the health may soon depend on {@link #onAppendWait}. */
  boolean needsAppendWait() {
    return hasLongWait() && !appendsWait;
  }

  /** For how long the node's oldest append has been waiting for its write or sync. */
  void onAppendWait(long ticks) {
    appendsWait |= ticks >= AWAITED_TICKS;
  }

  Optional<String> stalledFile() {
    return stalledFile;
  }

  /** The probe has written its byte, and syncs it now. */
  void onProbeWritten() {
    probeWritten = now;
  }

  private long probeWriteTicks() {
    return Math.min(now, probeWritten) - probeBegan;
  }

  /** The probe has ended, also with an error. */
  void onProbed() {
    probing = false;
    lastProbeTicks = now - probeBegan;
    lastWriteTicks = probeWriteTicks();
    if (lastProbeTicks < SLOW_TICKS) {
      slowSince = NEVER;
      stalled = false;
    }
  }

  DiskHealth health() {
    if (hangs(longestWriteTicks, longestSyncTicks) || (stalled && probeHangs())) {
      return DiskHealth.HUNG;
    }
    if (stalled || stalledFile.isPresent()) {
      return DiskHealth.CRAWLING;
    }
    if (now < recoveredAt) {
      return DiskHealth.RECOVERING;
    }
    return now < calmAt ? DiskHealth.SLOW : DiskHealth.QUICK;
  }

  private boolean probeHangs() {
    return hangs(lastWriteTicks, lastProbeTicks)
        || (probing && hangs(probeWriteTicks(), now - probeBegan));
  }

  private boolean hangs(long writeTicks, long syncTicks) {
    return writeTicks >= STALL_TICKS
        || syncTicks >= (appendsWait ? STALL_TICKS : UNAWAITED_SYNC_TICKS);
  }
}
