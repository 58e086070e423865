package io.gofka.tools.clusterfile.plan;

import io.gofka.common.SettingValues;
import io.gofka.common.TopicRisks;
import io.gofka.tools.clusterfile.ManagedElsewhere;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * How the settings of a resource differ from the file's.
 *
 * @param set settings that the resource lacks, or has with another value
 * @param removed settings that the resource has, and the file doesn't
 */
record SettingsDifference(SortedMap<String, String> set, SortedSet<String> removed) {
  static SettingsDifference between(Map<String, String> wanted, Map<String, String> own) {
    SortedMap<String, String> set = new TreeMap<>(wanted);
    set.entrySet()
        .removeIf(
            it ->
                own.containsKey(it.getKey())
                    && isSame(it.getKey(), it.getValue(), own.get(it.getKey())));
    SortedSet<String> removed = new TreeSet<>(own.keySet());
    removed.removeIf(name -> wanted.containsKey(name) || ManagedElsewhere.isThrottle(name));
    return new SettingsDifference(set, removed);
  }

  /** Brokers tell a value in their own spelling: 0.5 for 0.50, and lists without spaces. */
  private static boolean isSame(String name, String wanted, String actual) {
    String written = wanted.trim();
    if (written.equals(actual.trim()) || name.endsWith(".name")) {
      return written.equals(actual.trim());
    }
    if (name.endsWith(".tags")) {
      return items(wanted).equals(items(actual)); // A tag is a text, also 007 or TRUE.
    }
    Optional<Boolean> sameNumber =
        isSameAs(Long::valueOf, written, actual)
            .or(() -> isSameAs(Double::valueOf, written, actual));
    if (sameNumber.isPresent()) {
      return sameNumber.get();
    }
    if (actual.matches("(?i)true|false")) {
      return written.equalsIgnoreCase(actual);
    }
    return wanted.startsWith("{")
        ? isSameJson(wanted, actual)
        : items(wanted).equals(items(actual));
  }

  /** Brokers read numbers with Java's parsers. Empty unless both texts are such numbers. */
  private static Optional<Boolean> isSameAs(
      Function<String, Number> parser, String wanted, String actual) {
    try {
      return Optional.of(parser.apply(wanted).equals(parser.apply(actual)));
    } catch (NumberFormatException otherType) {
      return Optional.empty();
    }
  }

  private static boolean isSameJson(String wanted, String actual) {
    try {
      return new JsonObject(wanted).equals(new JsonObject(actual));
    } catch (DecodeException noJson) {
      return false;
    }
  }

  static Set<String> items(String list) {
    return Arrays.stream(list.split(",", -1)).map(String::trim).collect(Collectors.toSet());
  }

  /**
   * Adds the changes to a plan. If the plan deletes, one change sets and removes: a topic that had
   * only half of its new settings for a moment could delete records.
   */
  void addTo(Steps steps, Function<SettingsDifference, Change> change) {
    if (steps.deletes() && !set.isEmpty()) {
      steps.add(change.apply(this));
      return;
    }
    if (!set.isEmpty()) {
      steps.add(change.apply(new SettingsDifference(set, new TreeSet<>())));
    }
    if (!removed.isEmpty()) {
      steps.delete(change.apply(new SettingsDifference(new TreeMap<>(), removed)));
    }
  }

  /**
   * @param effective the values that are in force now
   */
  List<String> details(Map<String, String> own, Map<String, String> effective) {
    List<String> details = new ArrayList<>();
    set.forEach(
        (name, value) -> {
          String before =
              effective.containsKey(name)
                  ? shown(name, effective.get(name))
                      + (own.containsKey(name) ? "" : " (default)")
                      + " -> "
                  : "";
          details.add(name + ": " + before + shown(name, value));
        });
    removed.forEach(name -> details.add(name + ": " + shown(name, own.get(name)) + " -> not set"));
    return details;
  }

  /** The default that follows a removed setting isn't known here, so it counts as the worst. */
  List<String> risks(Map<String, String> effective) {
    Map<String, String> after = new TreeMap<>(effective);
    after.putAll(set);
    after.keySet().removeAll(removed);
    return TopicRisks.between(effective, after).stream()
        .filter(risk -> !risk.keepsRecords())
        .map(
            risk ->
                (removed.contains(risk.setting()) ? "the default of " : "the new ")
                    + risk.setting()
                    + " can delete "
                    + risk.lost())
        .toList();
  }

  private static String shown(String name, String value) {
    return value.isEmpty() ? "''" : SettingValues.withUnit(name, value);
  }
}
