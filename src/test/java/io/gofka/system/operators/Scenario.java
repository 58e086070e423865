package io.gofka.system.operators;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster and what happens to it. {@link #parse} reads what {@link #toString} prints. */
record Scenario(Setup setup, List<Step> steps) {
  record Setup(int nodes, int deleteDelayMs) {
    static final int SHORT_DELAY_MS = 2_000;
    static final int DAY_MS = 86_400_000;

    /** Whether the delete delay can end during a run. */
    boolean hasShortDelay() {
      return deleteDelayMs < DAY_MS;
    }
  }

  Scenario {
    steps = List.copyOf(steps);
  }

  Scenario with(List<Step> others) {
    return new Scenario(setup, others);
  }

  @Override
  public String toString() {
    return Stream.concat(Stream.of(setup), steps.stream())
        .map(Scenario::line)
        .collect(Collectors.joining("\n"));
  }

  /** The name of a record's type, and each component or setting as {@code name=value}. */
  static String line(Object record) {
    var line = new StringBuilder(record.getClass().getSimpleName());
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      try {
        Object value = component.getAccessor().invoke(record);
        Map<?, ?> pairs =
            value instanceof Map<?, ?> settings
                ? new TreeMap<>(settings)
                : Map.of(component.getName(), value);
        pairs.forEach((name, each) -> line.append(' ').append(name).append('=').append(each));
      } catch (ReflectiveOperationException impossible) {
        throw new IllegalStateException(impossible);
      }
    }
    return line.toString();
  }

  /** Ignores empty lines, and lines that begin with {@code #}. */
  static Scenario parse(String text) {
    List<Object> records =
        text.lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .map(Scenario::parseLine)
            .toList();
    return new Scenario(
        (Setup) records.get(0), records.stream().skip(1).map(Step.class::cast).toList());
  }

  /** Reads {@code name=value} pairs with spaces between them. */
  static Map<String, String> pairs(String text) {
    Map<String, String> pairs = new TreeMap<>();
    for (String pair : text.split(" ")) {
      if (!pair.isEmpty()) {
        String[] parts = pair.split("=", 2);
        pairs.put(parts[0], parts[1]);
      }
    }
    return pairs;
  }

  private static Object parseLine(String line) {
    String name = line.split(" ")[0];
    try {
      Class<?> type =
          name.equals("Setup") ? Setup.class : Class.forName(Step.class.getName() + "$" + name);
      Map<String, String> pairs = pairs(line.substring(name.length()));
      List<Object> values = new ArrayList<>();
      for (RecordComponent component : type.getRecordComponents()) {
        values.add(
            component.getType() == Map.class
                ? pairs
                : value(
                    component.getType(),
                    Objects.requireNonNull(pairs.remove(component.getName()))));
      }
      return type.getDeclaredConstructors()[0].newInstance(values.toArray());
    } catch (ReflectiveOperationException | RuntimeException wrong) {
      throw new IllegalArgumentException("not a step: " + line, wrong);
    }
  }

  private static Object value(Class<?> type, String text) throws ReflectiveOperationException {
    if (type == int.class) {
      return Integer.valueOf(text);
    }
    if (type == boolean.class) {
      return Boolean.valueOf(text);
    }
    return type.isEnum() ? type.getField(text).get(null) : text;
  }
}
