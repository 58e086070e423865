package io.gofka.coordinator.share.partition;

import io.gofka.coordinator.share.partition.message.MeasureShares.Event;
import java.util.EnumMap;
import java.util.Map;

/** The counters that all share partitions of one verticle add to. Confined to its thread. */
final class RecordCounts {
  private final long[] counts = new long[Event.values().length];

  @SuppressWarnings("EnumOrdinal") // A map would allocate for each acknowledgement.
  void add(Event event, long records) {
    counts[event.ordinal()] += records;
  }

  @SuppressWarnings("EnumOrdinal")
  Map<Event, Long> all() {
    Map<Event, Long> all = new EnumMap<>(Event.class);
    for (Event event : Event.values()) {
      all.put(event, counts[event.ordinal()]);
    }
    return all;
  }
}
