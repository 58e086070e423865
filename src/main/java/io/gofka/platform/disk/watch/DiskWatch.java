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
 * QUICK, SLOW, RECOVERING → CRAWLING  all probes were slow for {@link #STALL_TICKS}
 * any        → HUNG        a single probe or other call takes that long
 * HUNG       → CRAWLING    the next probe is slow, but doesn't take that long
 * HUNG, CRAWLING → RECOVERING  a probe isn't slow, and no call hangs
 * RECOVERING → QUICK, SLOW no probe was slow for {@link #RECOVERY_TICKS}
 * QUICK      ⇄ SLOW        a probe or call was late at one of the last {@link #CALM_TICKS} ticks
 * </pre>
 *
 * <p>Pure, confined to one thread. Time is counted in ticks, so that a pause of the whole process
 * doesn't count against the disk.
 */
final class DiskWatch {
  static final int PROBE_INTERVAL_TICKS = 3;

  /** A probe that runs for this time is slow. */
  static final int SLOW_TICKS = 2;

  static final int STALL_TICKS = 15;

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
  private long lastProbeTicks;

  /** When the first of the latest consecutive slow probes began. */
  private long slowSince = NEVER;

  private boolean stalled;
  private long recoveredAt;
  private long calmAt;

  /** The tick at which each running call was first seen. */
  private final Map<Call, Long> calls = new HashMap<>();

  private Optional<String> hungFile = Optional.empty();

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
    hungFile = Optional.empty();
    for (Call call : running) {
      calls.putIfAbsent(call, now);
      long lateTicks = now - calls.get(call) - call.syncedBytes() / SYNCED_BYTES_PER_TICK;
      if (lateTicks > 0) {
        calmAt = now + CALM_TICKS;
      }
      if (lateTicks >= STALL_TICKS) {
        hungFile = Optional.of(call.file());
        recoveredAt = now + RECOVERY_TICKS;
      }
    }
  }

  Optional<String> hungFile() {
    return hungFile;
  }

  /** The probe has ended, also with an error. */
  void onProbed() {
    probing = false;
    lastProbeTicks = now - probeBegan;
    if (lastProbeTicks < SLOW_TICKS) {
      slowSince = NEVER;
      stalled = false;
    }
  }

  DiskHealth health() {
    if (hungFile.isPresent()) {
      return DiskHealth.HUNG;
    }
    if (stalled) {
      long longestTicks = Math.max(lastProbeTicks, probing ? now - probeBegan : 0);
      return longestTicks >= STALL_TICKS ? DiskHealth.HUNG : DiskHealth.CRAWLING;
    }
    if (now < recoveredAt) {
      return DiskHealth.RECOVERING;
    }
    return now < calmAt ? DiskHealth.SLOW : DiskHealth.QUICK;
  }
}
