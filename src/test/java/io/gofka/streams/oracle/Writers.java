package io.gofka.streams.oracle;

import io.gofka.streams.differential.Event;
import io.gofka.streams.oracle.Scenario.Write;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether the time of a link's reader must wait for the link's writers. If so, a record
 * that is punctual in its writer is punctual in the reader, too.
 *
 * <p>The reader must know each writer before time passes the writer's records.
 *
 * @param read the writes to all topics that the reader reads, in the order of each partition
 */
record Writers(Step link, Scenario scenario, List<Write> read) {
  /** The 150 seconds of a quiet partition, less the time that faults can take. */
  private static final long QUIET_MS = Duration.ofSeconds(100).toMillis();

  /** After this time, all instances know a writer whose record one instance has read. */
  private static final long SPREAD_MS = Duration.ofMinutes(1).toMillis();

  /**
   * @param written by application, what it has written to the link
   */
  boolean holdTimeBack(Map<Integer, List<Event>> written) {
    if (scenario.timing().idleAfter().isPresent() || graceMs() < scenario.timing().graceMs()) {
      return false;
    }
    Set<Event> ofEarlierWriters = new HashSet<>();
    for (int writer : written.keySet()) {
      Set<Event> events = new HashSet<>();
      written.get(writer).forEach(event -> events.add(event.in(link.name())));
      List<Write> own = read.stream().filter(write -> events.contains(write.event())).toList();
      if (events.stream().anyMatch(ofEarlierWriters::contains)) {
        return false; // Equal records don't tell who has written first.
      }
      ofEarlierWriters.addAll(events);
      if (!own.isEmpty() && (isPassedWhileQuiet(own) || isOvertaken(own))) {
        return false;
      }
    }
    return true;
  }

  /** Before the writer's first record, quiet partitions follow another writer's records. */
  private boolean isPassedWhileQuiet(List<Write> own) {
    long knownMs = firstSeenMs(own);
    long oldestMs = own.stream().mapToLong(Writers::timestampMs).min().orElseThrow();
    return read.stream()
        .filter(other -> isOnLink(other) && seenMs(other) + QUIET_MS <= knownMs)
        .anyMatch(other -> timestampMs(other) - graceMs() > oldestMs);
  }

  /** Before the reader knows this writer, another writer's record raises the time. */
  private boolean isOvertaken(List<Write> own) {
    Map<Integer, Long> oldestAheadMs = new HashMap<>();
    own.forEach(write -> oldestAheadMs.merge(partitionOf(write), timestampMs(write), Math::min));
    long knownMs = knownToAllInstancesMs(own);
    for (Write write : read.stream().filter(this::isOnLink).toList()) {
      if (own.contains(write)) {
        oldestAheadMs.remove(partitionOf(write));
      } else if (write.atMs() < knownMs
          && timestampMs(write) - graceMs()
              > oldestAheadMs.getOrDefault(partitionOf(write), Long.MAX_VALUE)) {
        return true;
      }
    }
    return false;
  }

  private long knownToAllInstancesMs(List<Write> own) {
    long firstMs = firstSeenMs(own);
    boolean isReaderDown =
        scenario.chain().outagesOf(link.application()).stream()
            .anyMatch(down -> down.fromMs() < firstMs + SPREAD_MS && down.untilMs() > firstMs);
    return isReaderDown ? Long.MAX_VALUE : firstMs + SPREAD_MS;
  }

  private long firstSeenMs(List<Write> writes) {
    return writes.stream().mapToLong(this::seenMs).min().orElseThrow();
  }

  private long seenMs(Write write) {
    return Math.max(write.atMs(), startMs());
  }

  private long startMs() {
    return scenario.chain().startMs(link.application());
  }

  private long graceMs() {
    return scenario.graceMs(link);
  }

  private boolean isOnLink(Write write) {
    return write.event().topic().equals(link.name());
  }

  private int partitionOf(Write write) {
    return scenario.cluster().partitionOf(write.event());
  }

  private static long timestampMs(Write write) {
    return write.event().timestampMs();
  }
}
