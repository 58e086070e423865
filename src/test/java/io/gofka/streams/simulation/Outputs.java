package io.gofka.streams.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.value.StoredRecord;
import io.gofka.simulation.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Judges each record that the shop commits, at once. */
final class Outputs {
  private static final String EXACT = "the committed output is that of the run without faults";
  private static final String ONE_RESULT = "each window has one result";
  private static final String NOT_LATE = "no record is late that wasn't at its source";

  private final Inputs inputs;
  private final Expected expected;
  private final Map<String, Map<String, List<String>>> sequences = new TreeMap<>();
  private final Map<String, Map<String, String>> lastValues = new TreeMap<>();
  private final Set<String> closedWindows = new HashSet<>();

  /** The ids of the orders that were in a window of their customer, or late for it. */
  private final Set<Integer> windowed = new HashSet<>();

  private final Set<String> audited = new HashSet<>();

  Outputs(Inputs inputs, Shop.Version last) {
    this.inputs = inputs;
    this.expected = new Expected(inputs, last);
    expected.sequences.keySet().forEach(topic -> sequences.put(topic, new TreeMap<>()));
    expected.lastValues.keySet().forEach(topic -> lastValues.put(topic, new TreeMap<>()));
  }

  void onCommitted(StoredRecord record) {
    String topic = record.topic();
    if (Shop.OUTPUTS.stream().noneMatch(output -> output.name().equals(topic))) {
      return;
    }
    String key = new String(record.key(), UTF_8);
    String value = record.value() == null ? null : new String(record.value(), UTF_8);
    if (topic.endsWith("-windows")
        && !closedWindows.add(topic + " " + key + " " + startOf(value))) {
      throw new Violation(ONE_RESULT, topic + " has " + value + " again for " + key);
    }
    if (sequences.containsKey(topic)) {
      onNext(topic, key, value);
    } else if (topic.equals(Shop.COUNTS.name())) {
      onCount(key, value);
    } else if (topic.equals(Shop.BILLING.name())) {
      lastValues.get(topic).compute(key, (same, before) -> value);
    } else if (topic.equals(Shop.CUSTOMER_WINDOWS.name())) {
      onWindow(key, value);
    } else if (topic.equals(Shop.CUSTOMER_LATE.name())) {
      onLate(Integer.parseInt(value));
    } else if (!audited.add(value)) {
      throw new Violation(EXACT, "order " + value + " is audited twice");
    }
  }

  private void onNext(String topic, String key, String value) {
    List<String> all = expected.sequences.get(topic).getOrDefault(key, List.of());
    List<String> soFar = sequences.get(topic).computeIfAbsent(key, any -> new ArrayList<>());
    String next = soFar.size() < all.size() ? all.get(soFar.size()) : "nothing more";
    if (!next.equals(value)) {
      throw new Violation(
          EXACT, "%s has '%s' for %s in place of '%s'".formatted(topic, value, key, next));
    }
    soFar.add(value);
  }

  private void onCount(String customer, String value) {
    long count = Long.parseLong(value);
    if (count <= count(customer) || count > finalCount(customer)) {
      throw new Violation(
          EXACT,
          "%s has %s of %s orders, after %s"
              .formatted(customer, count, finalCount(customer), count(customer)));
    }
    lastValues.get(Shop.COUNTS.name()).put(customer, value);
  }

  /** The last one that is committed. */
  long count(String customer) {
    return Long.parseLong(lastValues.get(Shop.COUNTS.name()).getOrDefault(customer, "0"));
  }

  private long finalCount(String customer) {
    return Long.parseLong(expected.lastValues.get(Shop.COUNTS.name()).getOrDefault(customer, "0"));
  }

  /** An order that was late at its source may still be in time behind the {@code keyBy}. */
  private void onWindow(String customer, String value) {
    List<Integer> ids = Arrays.stream(value.split(" ", -1)).skip(1).map(Integer::valueOf).toList();
    for (Inputs.Placed placed : inputs.orders) {
      Shop.Order order = placed.order();
      boolean belongs =
          order.customer().equals(customer)
              && Expected.startOfWindow(placed.timestampMs()) == startOf(value);
      if (belongs && !order.isLate() && !ids.contains(order.id())) {
        throw new Violation(NOT_LATE, "the window " + value + " has closed without " + placed);
      }
      if (!belongs && ids.contains(order.id())) {
        throw new Violation(EXACT, "the window " + value + " of " + customer + " has " + placed);
      }
    }
    ids.forEach(this::onWindowed);
  }

  private void onLate(int id) {
    if (!inputs.orders.get(id - 1).order().isLate()) {
      throw new Violation(NOT_LATE, inputs.orders.get(id - 1).toString());
    }
    onWindowed(id);
  }

  private void onWindowed(int id) {
    if (!windowed.add(id)) {
      throw new Violation(EXACT, "order " + id + " has reached its window twice");
    }
  }

  private static long startOf(String window) {
    return Long.parseLong(window.substring(0, window.indexOf(':')));
  }

  /** Empty when all is there. */
  Optional<String> missing() {
    return firstDifference(sequences, expected.sequences)
        .or(() -> firstDifference(lastValues, expected.lastValues))
        .or(
            () ->
                inputs.orders.stream()
                    .filter(placed -> !windowed.contains(placed.order().id()))
                    .map(placed -> placed + " is in no window")
                    .findFirst());
  }

  private static Optional<String> firstDifference(Map<String, ?> found, Map<String, ?> wanted) {
    return wanted.keySet().stream()
        .filter(topic -> !found.get(topic).equals(wanted.get(topic)))
        .map(topic -> topic + " has " + found.get(topic) + " in place of " + wanted.get(topic))
        .findFirst();
  }
}
