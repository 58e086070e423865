package io.gofka.streams.differential;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** What of two outputs must be equal. */
public enum Comparison {
  SEQUENCE,
  SEQUENCE_WITHOUT_TIMESTAMPS,
  SEQUENCE_PER_KEY,
  MULTISET,
  /** Without timestamps, and without updates that change nothing. */
  CHANGES_PER_KEY,
  LAST_ROWS;

  public List<String> of(List<Event> output) {
    return switch (this) {
      case SEQUENCE -> output.stream().map(Event::toString).toList();
      case SEQUENCE_WITHOUT_TIMESTAMPS -> output.stream().map(Comparison::row).toList();
      case SEQUENCE_PER_KEY -> SEQUENCE.of(byKey(output));
      case MULTISET -> SEQUENCE.of(output).stream().sorted().toList();
      case CHANGES_PER_KEY -> SEQUENCE_WITHOUT_TIMESTAMPS.of(byKey(changes(output)));
      case LAST_ROWS -> lastRows(output);
    };
  }

  private static String row(Event event) {
    return event.key() + "=" + event.value();
  }

  private static List<Event> byKey(List<Event> output) {
    return output.stream().sorted(Comparator.comparing(Event::key)).toList();
  }

  private static List<Event> changes(List<Event> output) {
    Map<String, String> rows = new HashMap<>();
    List<Event> changes = new ArrayList<>();
    for (Event event : output) {
      if (!Objects.equals(rows.put(event.key(), event.value()), event.value())) {
        changes.add(event);
      }
    }
    return changes;
  }

  private static List<String> lastRows(List<Event> output) {
    Map<String, Event> rows = new TreeMap<>();
    output.forEach(event -> rows.put(event.key(), event));
    return rows.values().stream().filter(row -> row.value() != null).map(Comparison::row).toList();
  }
}
