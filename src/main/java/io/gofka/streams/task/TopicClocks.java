package io.gofka.streams.task;

import io.gofka.common.TopicPartition;
import io.gofka.streams.operator.Times;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Works out the time for the quiet partitions of each input topic, from the offsets that all
 * instances commit. For one thread.
 *
 * <ol>
 *   <li>A topic's clock is its highest timestamp, plus the time since that was committed. Each
 *       topic has its own clock, so that a live topic doesn't make a delayed topic late.
 *   <li>Quiet partitions take what the clock showed {@link #QUIET_MS} ago, so that a fast replay
 *       doesn't overtake them. They pass the highest timestamp only when the whole topic is quiet.
 *   <li>A wholly quiet topic trails the foremost topic by at most {@link #MAX_TRAIL_MS}.
 * </ol>
 *
 * <p>A topic that leads only to outputs never moves the time of a topic that leads to a window.
 */
public final class TopicClocks {
  /** A producer's default {@code delivery.timeout.ms}, and half a minute more. */
  public static final long QUIET_MS = 150_000;

  /** A longer gap between two answers is an outage, and counts only this much. */
  static final long MAX_GAP_MS = 5_000;

  private static final long MAX_TRAIL_MS = 600_000;

  /**
   * What the clocks show.
   *
   * @param timesMs by topic, for its quiet partitions
   * @param startsInMs until the first clock shows a time
   * @param atMs monotonic
   */
  public record Snapshot(Map<String, Long> timesMs, long startsInMs, long atMs) {
    public static final Snapshot NONE = new Snapshot(Map.of(), QUIET_MS, 0);

    long timeMs(String topic) {
      return timesMs.getOrDefault(topic, Times.NONE);
    }
  }

  /** The delayed clock shows {@code timeMs} when {@link #uptimeMs} is {@code fromMs}. */
  private record Setting(long timeMs, long fromMs) {}

  private final Set<String> untimed;
  private final Map<String, TopicClock> clocks = new HashMap<>();
  private final Map<TopicPartition, Long> offsets = new HashMap<>();

  /** Monotonic, without outages. */
  private long uptimeMs;

  private long answeredAtMs;

  /**
   * @param untimed the topics that lead only to outputs
   */
  public TopicClocks(Set<String> untimed) {
    this.untimed = untimed;
  }

  /**
   * To be called about once a second.
   *
   * @param committed of all partitions whose time counts, as far as they have an offset
   */
  public Snapshot onOffsets(Map<TopicPartition, InputOffset> committed, Now now) {
    uptimeMs += clocks.isEmpty() ? 0 : Math.min(now.nowMs() - answeredAtMs, MAX_GAP_MS);
    answeredAtMs = now.nowMs();
    Map<String, Long> byClock = new HashMap<>();
    Map<String, Long> byRecord = new HashMap<>();
    committed.forEach(
        (partition, at) -> {
          TopicClock clock = clockOf(partition);
          Long before = offsets.put(partition, at.offset());
          if (before == null ? !at.byClock() : before != at.offset()) {
            clock.onActive();
          }
          (at.byClock() ? byClock : byRecord).merge(partition.topic(), at.timeMs(), Math::max);
        });
    clocks.values().forEach(TopicClock::applyDueSettings);
    byClock.forEach((topic, timeMs) -> clocks.get(topic).onQuietTime(timeMs));
    byRecord.forEach((topic, timeMs) -> clocks.get(topic).onTimestamp(timeMs));
    return snapshot(now);
  }

  /**
   * A topic isn't quiet while it has an open transaction, or records that no task has committed.
   */
  public void onHighWatermark(TopicPartition partition, long highWatermark) {
    if (offsets.getOrDefault(partition, 0L) < highWatermark) {
      clockOf(partition).onActive();
    }
  }

  private TopicClock clockOf(TopicPartition partition) {
    return clocks.computeIfAbsent(partition.topic(), any -> new TopicClock());
  }

  private Snapshot snapshot(Now now) {
    long leastOfTimedMs = leastMs(timedClocks(), now);
    long leastOfAllMs = leastMs(clocks.values().stream(), now);
    Map<String, Long> timesMs = new HashMap<>();
    clocks.forEach(
        (topic, clock) -> {
          long leastMs = untimed.contains(topic) ? leastOfAllMs : leastOfTimedMs;
          timesMs.put(topic, clock.isQuiet() ? Math.max(clock.timeMs(), leastMs) : clock.timeMs());
        });
    long startsInMs = timedClocks().mapToLong(TopicClock::startsInMs).min().orElse(QUIET_MS);
    return new Snapshot(Map.copyOf(timesMs), startsInMs, now.nowMs());
  }

  private Stream<TopicClock> timedClocks() {
    return clocks.keySet().stream().filter(topic -> !untimed.contains(topic)).map(clocks::get);
  }

  private static long leastMs(Stream<TopicClock> leaders, Now now) {
    long foremostMs = leaders.mapToLong(TopicClock::timeMs).max().orElse(Times.NONE);
    return Times.minus(Math.min(foremostMs, now.timestampMs() - QUIET_MS), MAX_TRAIL_MS);
  }

  private final class TopicClock {
    /** At most one for each answer of the last {@link #QUIET_MS}. */
    private final Deque<Setting> pending = new ArrayDeque<>();

    /** {@code null} until the first setting is due. */
    private Setting current;

    private long highestMs = Times.NONE;
    private long quietFromMs;

    void onActive() {
      quietFromMs = uptimeMs + QUIET_MS;
    }

    void onTimestamp(long timestampMs) {
      if (timestampMs > highestMs) {
        highestMs = timestampMs;
        pending.addLast(new Setting(timestampMs, uptimeMs + QUIET_MS));
      }
    }

    /**
     * A quiet partition's time is delayed already. It is news after a start, and when this instance
     * has missed the timestamp that it comes from.
     */
    void onQuietTime(long timeMs) {
      if (timeMs > Math.max(highestMs, delayedMs())) {
        highestMs = timeMs;
        pending.clear();
        current = new Setting(timeMs, uptimeMs);
      }
    }

    void applyDueSettings() {
      while (!pending.isEmpty() && pending.peekFirst().fromMs() <= uptimeMs) {
        current = pending.removeFirst();
      }
    }

    boolean isQuiet() {
      return uptimeMs >= quietFromMs;
    }

    long timeMs() {
      return isQuiet() ? delayedMs() : Math.min(delayedMs(), highestMs);
    }

    private long delayedMs() {
      return current == null ? Times.NONE : current.timeMs() + uptimeMs - current.fromMs();
    }

    long startsInMs() {
      if (current != null) {
        return 0;
      }
      return pending.isEmpty() ? QUIET_MS : pending.peekFirst().fromMs() - uptimeMs;
    }
  }
}
