package io.gofka.simulation;

import java.util.List;

/** Bugs that one could make where disks stall: see {@link StallPriceSimulation}. */
final class StallMutants {
  private static final String WATCH = "platform/disk/watch/DiskWatch.java";
  private static final String SYNC_LIMIT = "(appendsWait ? STALL_TICKS : UNAWAITED_SYNC_TICKS)";

  private StallMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant("a slow sync that nobody awaits is a hang", WATCH, SYNC_LIMIT, "STALL_TICKS"),
        new Mutant(
            "a slow sync that an append awaits is no hang",
            WATCH,
            SYNC_LIMIT,
            "UNAWAITED_SYNC_TICKS"),
        new Mutant(
            "a sync that nobody awaits never hangs",
            WATCH,
            SYNC_LIMIT,
            "(appendsWait ? STALL_TICKS : NEVER)"),
        new Mutant(
            "a disk never recovers from a stall", WATCH, "stalled = false;", "stalled |= false;"),
        new Mutant(
            "a broker whose disk crawls gives up a partition's only replica",
            "metadata/controller/DiskFencing.java",
            "disk == DiskHealth.HUNG ? takeover.possible() > 0 : takeover.isComplete()",
            "takeover.possible() > 0"));
  }
}
