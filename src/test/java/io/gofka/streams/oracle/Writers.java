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
 * <p>The reader must know each writer before time passes the writer's records, and must hear of the
 * writer from then on.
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
      if (!own.isEmpty() && (isPassedByClock(own) || isOvertaken(own) || isGivenUp(writer, own))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Before the writer's first record, the clock of this or another topic moves quiet partitions.
   */
  private boolean isPassedByClock(List<Write> own) {
    long knownMs = firstSeenMs(own);
    long oldestMs = own.stream().mapToLong(Writers::timestampMs).min().orElseThrow();
    for (Write other : read) {
      long runMs = knownMs - seenMs(other) - QUIET_MS;
      long lagMs = isOnLink(other) ? 0 : Limits.MAX_TOPIC_LAG_MS;
      if (runMs >= 0 && timestampMs(other) + runMs - lagMs - graceMs() > oldestMs) {
        return true;
      }
    }
    return false;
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

  /** A reader stops waiting for a writer of which it has heard nothing for the whole wait. */
  private boolean isGivenUp(int writer, List<Write> own) {
    long beginMs = scenario.writersOf(link).size() == 1 ? firstSeenMs(own) : startMs();
    Map<Integer, Long> lastSeenMs = new HashMap<>();
    for (Write write : own) {
      long silentMs = seenMs(write) - lastSeenMs.getOrDefault(partitionOf(write), beginMs);
      if (silentMs > patienceMs(writer, write.atMs())) {
        return true;
      }
      lastSeenMs.put(partitionOf(write), seenMs(write));
    }
    return false;
  }

  /** How long a partition may have had no record of the writer before this time. */
  private long patienceMs(int writer, long atMs) {
    if (scenario.chain().outagesOf(writer).stream()
        .anyMatch(down -> down.lengthMs() >= Chain.MAX_WAIT_MS && down.untilMs() <= atMs)) {
      return QUIET_MS;
    }
    // Without the writer's status, only its records show that it runs.
    boolean isDenied = scenario.chain().denied().contains(link.application());
    return isDenied ? Chain.MAX_WAIT_MS : Limits.UNBOUNDED_MS;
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
