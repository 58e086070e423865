package io.gofka.streams.task;

import io.gofka.common.TopicPartition;
import io.gofka.streams.operator.Times;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Works out the time for the quiet partitions of each input topic, from the offsets that all
 * instances commit. For one thread.
 *
 * <p>That time is the highest timestamp that the topic had {@link #QUIET_MS} ago. It never runs on
 * between two timestamps: a producer that returns with a backlog reaches one partition before the
 * others, whose records would then be late.
 */
public final class TopicTimes {
  /** A producer's default {@code delivery.timeout.ms}, and half a minute more. */
  public static final long QUIET_MS = 150_000;

  /** A longer gap between two answers is an outage, and counts only this much. */
  static final long MAX_GAP_MS = 5_000;

  /**
   * The time of one topic. Both times may be {@link Times#NONE}.
   *
   * @param delayedMs for its quiet partitions
   * @param highestMs of its records
   * @param standsForMs how long ago {@code highestMs} last rose
   */
  public record OfTopic(long delayedMs, long highestMs, long standsForMs) {
    static final OfTopic NONE = new OfTopic(Times.NONE, Times.NONE, Long.MAX_VALUE);
  }

  /**
   * The times at one moment.
   *
   * @param atMs monotonic
   */
  public record Snapshot(Map<String, OfTopic> topics, long atMs) {
    public static final Snapshot NONE = new Snapshot(Map.of(), 0);

    OfTopic of(String topic) {
      return topics.getOrDefault(topic, OfTopic.NONE);
    }
  }

  /** The topic had this timestamp when {@link #uptimeMs} was {@code seenAtMs}. */
  private record Rise(long timestampMs, long seenAtMs) {}

  private final Map<String, Timestamps> topics = new HashMap<>();

  /** Monotonic, without outages. */
  private long uptimeMs;

  private long answeredAtMs;

  /**
   * To be called about once a second.
   *
   * @param committed of all partitions whose time counts, as far as they have an offset
   */
  public Snapshot onOffsets(Map<TopicPartition, InputOffset> committed, Now now) {
    uptimeMs += topics.isEmpty() ? 0 : Math.min(now.nowMs() - answeredAtMs, MAX_GAP_MS);
    answeredAtMs = now.nowMs();
    Map<String, Long> highestMs = new HashMap<>();
    committed.forEach(
        (partition, at) -> {
          if (at.hasTime() && !at.byClock()) {
            highestMs.merge(partition.topic(), at.timeMs(), Math::max);
          }
        });
    highestMs.forEach(
        (topic, timeMs) -> topics.computeIfAbsent(topic, _ -> new Timestamps()).add(timeMs));
    Map<String, OfTopic> times = new HashMap<>();
    topics.forEach((topic, timestamps) -> times.put(topic, timestamps.advance()));
    return new Snapshot(Map.copyOf(times), now.nowMs());
  }

  private final class Timestamps {
    /** At most one for each answer of the last {@link #QUIET_MS}. */
    private final Deque<Rise> pending = new ArrayDeque<>();

    private Rise last = new Rise(Times.NONE, 0);
    private long delayedMs = Times.NONE;

    void add(long timestampMs) {
      if (timestampMs > last.timestampMs()) {
        last = new Rise(timestampMs, uptimeMs);
        pending.addLast(last);
      }
    }

    OfTopic advance() {
      while (!pending.isEmpty() && pending.peekFirst().seenAtMs() + QUIET_MS <= uptimeMs) {
        delayedMs = pending.removeFirst().timestampMs();
      }
      return new OfTopic(delayedMs, last.timestampMs(), uptimeMs - last.seenAtMs());
    }
  }
}
