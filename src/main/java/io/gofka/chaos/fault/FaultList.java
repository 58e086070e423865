package io.gofka.chaos.fault;

import io.gofka.common.NodeFaults;
import io.gofka.common.NodeFaults.LinkFault;
import io.gofka.platform.disk.DiskFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The faults that run in this node, and when each ends.
 *
 * <p>Confined to one thread; {@code nowMs} is monotonic.
 */
final class FaultList {
  static final int MAX_FAULTS = 64;

  /** Time by which a slow link delays everything. */
  static final long LINK_DELAY_MS = 200;

  /** Time that each write to a slow disk takes longer. */
  static final long DISK_DELAY_MS = 300;

  static final long NEVER = Long.MAX_VALUE;

  private record Entry(RunningFault running, long endMs) {}

  private final List<Entry> entries = new ArrayList<>();

  /**
   * @throws IllegalArgumentException when there are too many
   */
  void begin(Fault fault, long nowMs, long timestampMs) {
    entries.removeIf(entry -> entry.running.fault().isLike(fault));
    if (entries.size() >= MAX_FAULTS) {
      throw new IllegalArgumentException(
          "This node has " + MAX_FAULTS + " faults already. Undo some of them first.");
    }
    long endMs = fault.seconds().isPresent() ? nowMs + 1_000 * fault.seconds().getAsLong() : NEVER;
    entries.add(new Entry(new RunningFault(fault, timestampMs), endMs));
  }

  /** Ends one fault, or all. Returns those that have ended. */
  List<Fault> end(Optional<String> id) {
    return remove(entry -> id.isEmpty() || id.get().equals(entry.running.fault().id()));
  }

  /** Ends those whose time is over, and returns them. */
  List<Fault> onTick(long nowMs) {
    return remove(entry -> entry.endMs <= nowMs);
  }

  private List<Fault> remove(java.util.function.Predicate<Entry> ends) {
    List<Fault> ended = entries.stream().filter(ends).map(entry -> entry.running.fault()).toList();
    entries.removeIf(ends);
    return ended;
  }

  /** When {@link #onTick} must be called next. */
  long nextDeadlineMs() {
    return entries.stream().mapToLong(Entry::endMs).min().orElse(NEVER);
  }

  List<RunningFault> running() {
    return entries.stream().map(Entry::running).toList();
  }

  /** For the node's parts, except its disks. */
  NodeFaults node() {
    Map<String, LinkFault> links = new TreeMap<>();
    for (Entry entry : entries) {
      Fault fault = entry.running.fault();
      if (fault.kind().isLink()) {
        links.merge(fault.other().orElse(NodeFaults.ALL_NODES), linkFault(fault), LinkFault::and);
      }
    }
    return new NodeFaults(has(Fault.Kind.FENCE_BROKER), has(Fault.Kind.FENCE_CONTROLLER), links);
  }

  private static LinkFault linkFault(Fault fault) {
    boolean in = fault.way() != Fault.Way.OUT;
    boolean out = fault.way() != Fault.Way.IN;
    return fault.kind() == Fault.Kind.CUT_LINK
        ? new LinkFault(in, out, 0, 0)
        : new LinkFault(false, false, in ? LINK_DELAY_MS : 0, out ? LINK_DELAY_MS : 0);
  }

  /** For the node's disks. */
  DiskFaults.State disks() {
    return new DiskFaults.State(
        has(Fault.Kind.SLOW_DISK) ? DISK_DELAY_MS : 0,
        has(Fault.Kind.FULL_DISK),
        has(Fault.Kind.HANG_DISK));
  }

  private boolean has(Fault.Kind kind) {
    return entries.stream().anyMatch(entry -> entry.running.fault().kind() == kind);
  }
}
