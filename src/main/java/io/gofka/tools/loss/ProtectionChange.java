package io.gofka.tools.loss;

import static io.gofka.common.ProtectionRule.PROTECTED_PATTERN;
import static io.gofka.common.ProtectionRule.UNPROTECTED_PATTERN;

import io.gofka.common.PatternNames;
import io.gofka.common.ProtectionRule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The names that the two patterns of the protection gain and lose. The controller edits the
 * patterns, so changes at the same time don't undo each other.
 *
 * @param appended names of topics, by setting
 * @param subtracted the same
 */
public record ProtectionChange(
    Map<String, List<String>> appended, Map<String, List<String>> subtracted) {

  /** Also ends the exceptions for these topics. */
  public static ProtectionChange protecting(List<String> topics) {
    return new ProtectionChange(
        Map.of(PROTECTED_PATTERN, topics), Map.of(UNPROTECTED_PATTERN, topics));
  }

  /** A topic that a wider part of the pattern protects becomes an exception. */
  public static ProtectionChange unprotecting(List<String> topics, ProtectionRule before) {
    Map<String, List<String>> subtracted = Map.of(PROTECTED_PATTERN, topics);
    ProtectionRule rest = new ProtectionChange(Map.of(), subtracted).appliedTo(before);
    List<String> exceptions = topics.stream().filter(it -> rest.covers(it, any -> false)).toList();
    return new ProtectionChange(
        exceptions.isEmpty() ? Map.of() : Map.of(UNPROTECTED_PATTERN, exceptions), subtracted);
  }

  /** The topics that stay in the pattern, and are excepted from it. */
  public List<String> exceptions() {
    return appended.getOrDefault(UNPROTECTED_PATTERN, List.of());
  }

  /** A rule that protects the same topics as the rule that the controller makes. */
  public ProtectionRule appliedTo(ProtectionRule before) {
    Map<String, String> values = new TreeMap<>(before.settings());
    appended.forEach(
        (setting, topics) ->
            topics.forEach(
                it ->
                    values.put(setting, PatternNames.with(values.getOrDefault(setting, ""), it))));
    subtracted.forEach(
        (setting, topics) ->
            topics.forEach(
                it ->
                    values.computeIfPresent(
                        setting, (same, old) -> PatternNames.without(old, it))));
    values.values().removeIf(String::isEmpty);
    return ProtectedTopics.ruleIn(values);
  }
}
