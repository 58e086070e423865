package io.gofka.platform.disk.watch;

import io.gofka.common.Clock;
import io.gofka.common.DiskHealth;
import io.gofka.common.Loggers;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.bus.Pool;
import io.gofka.platform.bus.VertxLoop;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.FileCalls.Call;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Probes the disks of a node, each on a thread of its own, and announces their health. Shell of
 * {@link DiskWatch}, on the control loop.
 */
public final class DiskWatchVerticle extends BusVerticle {
  /** The tick in a node; the texts of {@link DiskHealth} count with it. */
  public static final long TICK_MS = 1_000;

  /** Overwritten in place, so that a probe needs no space and changes no folder. */
  static final String PROBE_FILE = ".probe";

  private static final Logger LOG = Loggers.of(DiskWatchVerticle.class);

  private final Map<String, Disk> disks;
  private final String dataDirectory;
  private final Supplier<List<Call>> runningCalls;
  private final Supplier<Future<Long>> longestAppendWaitMs;
  private final long tickMs;
  private final Pool probes;
  private final SortedMap<String, DiskWatch> watches = new TreeMap<>();
  private DiskStates announced = DiskStates.NONE;
  private VertxLoop loop;
  private boolean isAsking;

  /**
   * @param disks where the probes write, by the path of the data or log directory
   * @param runningCalls may include calls outside these directories
   * @param longestAppendWaitMs for a write or sync that is still running; asked only in a stall
   */
  public DiskWatchVerticle(
      Bus bus,
      Map<String, Disk> disks,
      Supplier<List<Call>> runningCalls,
      Supplier<Future<Long>> longestAppendWaitMs,
      String dataDirectory,
      long tickMs) {
    super(bus);
    this.disks = Map.copyOf(disks);
    this.dataDirectory = dataDirectory;
    this.runningCalls = runningCalls;
    this.longestAppendWaitMs = longestAppendWaitMs;
    this.tickMs = tickMs;
    this.probes = Pool.background("disk-probe", disks.size());
    disks.keySet().forEach(directory -> watches.put(directory, new DiskWatch()));
  }

  @Override
  public Future<?> start() {
    loop = new VertxLoop(context, bus, Clock.SYSTEM);
    loop.after(tickMs, this::onTick);
    return handlers.serve(DiskAddresses.DISK_STATES, asked -> Future.succeededFuture(states()));
  }

  @Override
  public Future<?> stop() {
    return super.stop().eventually(loop::close);
  }

  private void onTick() {
    // Not periodic: after a pause of the process, a periodic timer fires all missed ticks at once.
    loop.after(tickMs, this::onTick);
    Map<Optional<String>, List<Call>> calls =
        runningCalls.get().stream().collect(Collectors.groupingBy(this::directoryOf));
    watches.forEach(
        (directory, watch) -> {
          if (watch.onTick()) {
            probe(disks.get(directory), watch);
          }
          watch.onCalls(calls.getOrDefault(Optional.of(directory), List.of()));
          if (watch.needsAppendWait()) {
            askForAppendWait();
          }
        });
    maybeAnnounce();
  }

  /** No answer comes while a write blocks a log shard; that write is among the running calls. */
  private void askForAppendWait() {
    if (!isAsking) {
      isAsking = true;
      longestAppendWaitMs
          .get()
          .otherwise(0L)
          .onSuccess(
              waitMs -> {
                isAsking = false;
                watches.values().forEach(watch -> watch.onAppendWait(waitMs / tickMs));
                maybeAnnounce();
              });
    }
  }

  /** A log directory may lie inside the data directory. */
  private Optional<String> directoryOf(Call call) {
    return watches.keySet().stream()
        .filter(directory -> Path.of(call.file()).startsWith(Path.of(directory).normalize()))
        .max(Comparator.comparingInt(String::length));
  }

  private void probe(Disk disk, DiskWatch watch) {
    Consumer<Throwable> failed =
        failure -> {
          // The logs handle a full or failed disk, when their own writes fail.
          LOG.debug("The probe of {} has failed: {}", disk.description(), failure.toString());
          onProbed(watch);
        };
    loop.work(
        probes,
        () -> write(disk),
        written -> {
          watch.onProbeWritten();
          loop.work(probes, () -> sync(disk), synced -> onProbed(watch), failed);
        },
        failed);
  }

  private static boolean write(Disk disk) throws IOException {
    try (DiskFile file = disk.openToWrite(PROBE_FILE)) {
      file.write(Unpooled.wrappedBuffer(new byte[1]), 0, 1, 0);
    }
    return true;
  }

  private static boolean sync(Disk disk) throws IOException {
    try (DiskFile file = disk.openToWrite(PROBE_FILE)) {
      file.sync();
    }
    return true;
  }

  private void onProbed(DiskWatch watch) {
    watch.onProbed();
    maybeAnnounce();
  }

  private DiskStates states() {
    SortedMap<String, DiskHealth> byDirectory = new TreeMap<>();
    watches.forEach((directory, watch) -> byDirectory.put(directory, watch.health()));
    return new DiskStates(byDirectory, dataDirectory);
  }

  private void maybeAnnounce() {
    DiskStates states = states();
    if (isStopped() || states.equals(announced)) {
      return;
    }
    DiskStates before = announced;
    announced = states;
    bus.announce(DiskAddresses.DISK_STATES_CHANGED, states);
    states
        .newsSince(before)
        .forEach(
            (directory, health) ->
                LOG.atLevel(health.isStalled() ? Level.WARN : Level.INFO)
                    .log(
                        "The disk of {} {}{}",
                        directory,
                        health.predicate(),
                        watches
                            .get(directory)
                            .stalledFile()
                            .map(file -> ", in " + file)
                            .orElse("")));
  }
}
