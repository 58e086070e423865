package io.gofka.streams.simulation;

import io.gofka.client.Topic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What the shop writes in a run without faults, computed by plain loops. */
final class Expected {
  /** By topic and key, where the whole sequence follows from the input. */
  final Map<String, Map<String, List<String>>> sequences = new TreeMap<>();

  /** By topic and key, where partitions meet. */
  final Map<String, Map<String, String>> lastValues = new TreeMap<>();

  Expected(Inputs inputs, Shop.Version last) {
    for (var topic :
        List.of(
            Shop.CHECKED,
            Shop.DIGESTS,
            Shop.ACCOUNT_WINDOWS,
            Shop.ACCOUNT_LATE,
            Shop.SILENCES,
            Shop.SESSION_WINDOWS,
            Shop.REFUNDED)) {
      sequences.put(topic.name(), new TreeMap<>());
    }
    byAccount(inputs.orders);
    byCustomer(inputs.orders);
    tables(inputs);
    if (last == Shop.Version.SECOND) {
      inputs.refunds.forEach(refund -> add(Shop.REFUNDED, refund.key(), refund.value()));
    }
  }

  static long startOfWindow(long timestampMs) {
    return timestampMs - timestampMs % Shop.WINDOW_MS;
  }

  private void byAccount(List<Inputs.Placed> orders) {
    Map<String, Long> digests = new HashMap<>();
    Map<Integer, Long> highestMs = new HashMap<>();
    Map<String, Map<Long, String>> windows = new TreeMap<>();
    for (Inputs.Placed placed : orders) {
      Shop.Order order = placed.order();
      String account = placed.account();
      add(Shop.CHECKED, account, order.id() + " " + Inputs.nameOf(order.customer()));
      digests.put(account, Shop.digest(digests.getOrDefault(account, 0L), order));
      add(Shop.DIGESTS, account, digests.get(account).toString());
      long timeMs =
          highestMs.merge(placed.partition(), placed.timestampMs(), Math::max) - Shop.GRACE_MS;
      long start = startOfWindow(placed.timestampMs());
      if (start + Shop.WINDOW_MS <= timeMs) {
        add(Shop.ACCOUNT_LATE, account, Integer.toString(order.id()));
      } else {
        windows
            .computeIfAbsent(account, any -> new TreeMap<>())
            .merge(start, " " + order.id(), String::concat);
      }
    }
    addWindows(Shop.ACCOUNT_WINDOWS, windows);
  }

  private void byCustomer(List<Inputs.Placed> orders) {
    Map<String, List<Inputs.Placed>> punctual =
        orders.stream()
            .filter(placed -> !placed.order().isLate())
            .sorted(Comparator.comparingLong(Inputs.Placed::timestampMs))
            .collect(Collectors.groupingBy(placed -> placed.order().customer()));
    Map<String, Map<Long, Long>> sessions = new TreeMap<>();
    punctual.forEach(
        (customer, own) -> {
          long count = 0;
          for (int i = 0; i < own.size(); i++) {
            long timestampMs = own.get(i).timestampMs();
            add(Shop.SILENCES, customer, ++count + ". " + own.get(i).order().id());
            if (i + 1 == own.size() || own.get(i + 1).timestampMs() > timestampMs + Shop.GAP_MS) {
              add(Shop.SILENCES, customer, "silent at " + (timestampMs + Shop.GAP_MS));
              sessions
                  .computeIfAbsent(Shop.sizeOf(count), any -> new TreeMap<>())
                  .merge(startOfWindow(timestampMs), count, Long::sum);
              count = 0;
            }
          }
        });
    addWindows(Shop.SESSION_WINDOWS, sessions);
  }

  private void tables(Inputs inputs) {
    lastValues.put(
        Shop.COUNTS.name(),
        inputs.orders.stream()
            .collect(
                Collectors.groupingBy(
                    placed -> placed.order().customer(),
                    TreeMap::new,
                    Collectors.collectingAndThen(Collectors.counting(), Object::toString))));
    Map<String, String> currencies = table(inputs.currencies);
    Map<String, String> billing = table(inputs.customers);
    billing.replaceAll((customer, country) -> Shop.bill(country, currencies.get(country)));
    lastValues.put(Shop.BILLING.name(), billing);
  }

  private static Map<String, String> table(List<Inputs.Row> rows) {
    Map<String, String> table = new TreeMap<>();
    rows.forEach(row -> table.compute(row.key(), (key, before) -> row.value()));
    return table;
  }

  private <V> void addWindows(Topic<String, String> topic, Map<String, Map<Long, V>> windows) {
    windows.forEach(
        (key, ofKey) -> ofKey.forEach((start, value) -> add(topic, key, start + ":" + value)));
  }

  private void add(Topic<String, String> topic, String key, String value) {
    sequences.get(topic.name()).computeIfAbsent(key, any -> new ArrayList<>()).add(value);
  }
}
