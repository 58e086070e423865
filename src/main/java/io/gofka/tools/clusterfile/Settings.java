package io.gofka.tools.clusterfile;

import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings that a file gives one resource.
 *
 * @param line of the resource
 * @param values as the cluster takes them, without units
 * @param lines of the settings, by name
 */
public record Settings(int line, SortedMap<String, String> values, Map<String, Integer> lines) {
  public static final Settings NONE = of(Map.of());

  public Settings {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    lines = Map.copyOf(lines);
  }

  /** Settings that come from no file. */
  public static Settings of(Map<String, String> values) {
    return new Settings(Problem.NO_LINE, new TreeMap<>(values), Map.of());
  }

  public Optional<String> get(String name) {
    return Optional.ofNullable(values.get(name));
  }

  /** The line of the setting that a broker's message names, or else the line of the resource. */
  public int lineFor(String message) {
    return lines.keySet().stream()
        .filter(message::contains)
        .max(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
        .map(lines::get)
        .orElse(line);
  }
}
