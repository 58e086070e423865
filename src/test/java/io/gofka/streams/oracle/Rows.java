package io.gofka.streams.oracle;

import io.gofka.streams.differential.Event;
import io.gofka.streams.differential.Values;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A table as a function of time. */
interface Rows {
  /** Later than all timestamps. */
  long END_MS = Long.MAX_VALUE;

  /**
   * The values that a row can have when all input before {@code fromMs} has been applied, and no
   * input after {@code toMs}.
   */
  Choices between(String key, long fromMs, long toMs);

  default Choices atEnd(String key) {
    return between(key, END_MS, END_MS);
  }

  /**
   * @param values with {@code null} for a missing row; empty when there are too many to list
   */
  record Choices(Set<String> values) {
    static final Choices ANY = new Choices(Collections.emptySet());
    private static final int MAX_LISTED = 64;

    static Choices of(String... values) {
      return new Choices(new HashSet<>(Arrays.asList(values)));
    }

    boolean isAny() {
      return values.isEmpty();
    }

    boolean permits(String value) {
      return isAny() || values.contains(value);
    }

    Choices or(Choices other) {
      Set<String> all = new HashSet<>(values);
      all.addAll(other.values);
      return isAny() || other.isAny() ? ANY : new Choices(all);
    }

    Choices map(UnaryOperator<String> function) {
      return flatMap(value -> of(function.apply(value)));
    }

    Choices flatMap(Function<String, Choices> function) {
      Set<String> all = new HashSet<>();
      for (String value : values) {
        Choices next = function.apply(value);
        all.addAll(next.values);
        if (next.isAny() || all.size() > MAX_LISTED) {
          return ANY;
        }
      }
      return new Choices(all);
    }
  }

  /** Each record replaces the row of its key, in the order of this list. */
  static Rows latest(List<Event> records) {
    return (key, fromMs, toMs) -> {
      Set<String> values = new HashSet<>();
      String settled = null;
      for (Event record : records) {
        if (record.key().equals(key) && record.timestampMs() < fromMs) {
          settled = record.value();
        } else if (record.key().equals(key) && record.timestampMs() <= toMs) {
          values.add(record.value());
        }
      }
      values.add(settled);
      return new Choices(values);
    };
  }

  static Rows sums(List<Event> records) {
    return (key, fromMs, toMs) -> {
      Choices sums = Choices.of((String) null);
      for (Event record : records) {
        if (record.key().equals(key) && record.timestampMs() < fromMs) {
          sums = sums.map(sum -> Functions.plus(sum, record.value()));
        } else if (record.key().equals(key) && record.timestampMs() <= toMs) {
          sums = sums.flatMap(sum -> Choices.of(sum, Functions.plus(sum, record.value())));
        }
      }
      return sums;
    };
  }

  default Rows readFirst() {
    return (key, fromMs, toMs) -> atEnd(key);
  }

  /** The function also gets {@code null} for a missing row. */
  default Rows map(UnaryOperator<String> function) {
    return (key, fromMs, toMs) -> between(key, fromMs, toMs).map(function);
  }

  default Rows sumsByGroup(Predicate<String> counts) {
    return (group, fromMs, toMs) -> {
      Choices sums = Choices.of((String) null);
      for (String key : Event.KEYS) {
        Choices rows = between(key, fromMs, toMs);
        sums =
            sums.flatMap(
                sum ->
                    rows.map(
                        row ->
                            row != null && counts.test(row) && Values.key(row).equals(group)
                                ? Functions.plus(sum, row)
                                : sum));
      }
      return sums;
    };
  }

  /**
   * @param otherKey gets a key and its row; may return {@code null}
   */
  default Rows join(Rows other, BinaryOperator<String> otherKey, Step.JoinType type) {
    return (key, fromMs, toMs) -> {
      Map<String, Choices> partners = new HashMap<>();
      return between(key, fromMs, toMs)
          .flatMap(
              left ->
                  partners
                      .computeIfAbsent(
                          otherKey.apply(key, left), named -> other.between(named, fromMs, toMs))
                      .map(right -> type.join(left, right)));
    };
  }
}
