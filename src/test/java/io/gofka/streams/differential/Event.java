package io.gofka.streams.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A record that a program reads or writes.
 *
 * @param value {@code null} for a tombstone
 */
public record Event(String topic, String key, String value, long timestampMs) {
  static final String IN = "in";
  public static final String OUT = "out";
  public static final List<String> KEYS = List.of("a", "b", "c", "d");

  /** The records that close everything come at multiples of this; all others long before it. */
  static final long FAR_MS = 1_000_000;

  private static final long FIRST_MS = 1_000;

  /** Topics whose names begin so are tables: they have few values, and tombstones. */
  static final String TABLE = "table";

  /** Few keys, equal timestamps and gaps. No record is more than the disorder behind another. */
  static List<Event> random(Random random, List<String> topics, int disorderMs) {
    List<Event> events = new ArrayList<>();
    int keys = 1 + random.nextInt(KEYS.size());
    long timeMs = FIRST_MS;
    for (int left = 10 + random.nextInt(30); left > 0; left--) {
      timeMs += random.nextInt(8) == 0 ? random.nextInt(30) : random.nextInt(4);
      String topic = topics.get(random.nextInt(topics.size()));
      String value =
          !topic.startsWith(TABLE)
              ? "v" + events.size()
              : random.nextInt(5) == 0 ? null : "r" + random.nextInt(7);
      events.add(
          new Event(
              topic,
              KEYS.get(random.nextInt(keys)),
              value,
              timeMs - random.nextInt(disorderMs + 1)));
    }
    return events;
  }

  /** The events, and then two far later ones on each of these topics. */
  static List<Event> closed(List<Event> events, List<String> topics) {
    List<Event> all = new ArrayList<>(events);
    for (long timestampMs : List.of(FAR_MS, 2 * FAR_MS)) {
      topics.stream()
          .filter(topic -> !topic.startsWith(TABLE))
          .forEach(topic -> all.add(new Event(topic, "end", "end", timestampMs)));
    }
    return all;
  }

  /** Whether it doesn't come from the records that close everything. */
  boolean counts() {
    return timestampMs < FAR_MS / 2;
  }

  public Event in(String other) {
    return new Event(other, key, value, timestampMs);
  }

  public Event result(String other) {
    return new Event(OUT, key, other, timestampMs);
  }

  @Override
  public String toString() {
    return topic + ":" + key + "=" + value + "@" + timestampMs;
  }
}
