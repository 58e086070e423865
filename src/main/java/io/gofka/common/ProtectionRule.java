package io.gofka.common;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says which topics are protected. Nodes refuse by this rule, and tools predict by it. */
public final class ProtectionRule {
  public static final String PROTECTED_PATTERN = "gofka.topic.policy.protected.pattern";
  public static final String UNPROTECTED_PATTERN = "gofka.topic.policy.unprotected.pattern";

  /** The settings that make up the rule. */
  public static final List<String> SETTINGS = List.of(PROTECTED_PATTERN, UNPROTECTED_PATTERN);

  /** Protects no topic. */
  public static final ProtectionRule NONE = new ProtectionRule(Optional.empty(), Optional.empty());

  private static final ShellCommand SET = ShellCommand.of("gofka configs set broker all");
  private static final ShellCommand UNPROTECT = ShellCommand.of("gofka topics unprotect");
  private static final String REMEDY = "To allow that, first run: ";

  private record Names(String pattern, Predicate<String> matcher) {}

  private final Optional<Names> included;
  private final Optional<Names> excluded;

  private ProtectionRule(Optional<Names> included, Optional<Names> excluded) {
    this.included = included;
    this.excluded = excluded;
  }

  /**
   * @param settings the values that are set for all brokers
   * @param compiler gives the test for whole names; empty for a pattern that isn't valid
   */
  public static ProtectionRule of(
      Map<String, String> settings, Function<String, Optional<Predicate<String>>> compiler) {
    Function<String, Optional<Names>> read =
        name ->
            Optional.ofNullable(settings.get(name))
                .map(String::trim)
                .flatMap(text -> compiler.apply(text).map(test -> new Names(text, test)));
    return new ProtectionRule(read.apply(PROTECTED_PATTERN), read.apply(UNPROTECTED_PATTERN));
  }

  /** Empty if the cluster protects no topics. */
  public Optional<String> pattern() {
    return included.map(Names::pattern);
  }

  /** Empty if no protection is lifted. */
  public Optional<String> liftingPattern() {
    return excluded.map(Names::pattern).filter(it -> !it.isEmpty());
  }

  /** The values of the {@link #SETTINGS} that are set. */
  public Map<String, String> settings() {
    Map<String, String> values = new HashMap<>();
    pattern().ifPresent(it -> values.put(PROTECTED_PATTERN, it));
    liftingPattern().ifPresent(it -> values.put(UNPROTECTED_PATTERN, it));
    return values;
  }

  /** The rule as it would be if no protection were lifted. */
  public ProtectionRule withoutExceptions() {
    return new ProtectionRule(included, Optional.empty());
  }

  /**
   * @param isMarker whether the topic of a name marks an application; see {@link StreamsTopics}
   */
  public boolean covers(String topic, Predicate<String> isMarker) {
    return included.filter(it -> it.matcher().test(topic)).isPresent()
        && excluded.filter(it -> it.matcher().test(topic)).isEmpty()
        && !StreamsTopics.isEmptiedByKafkaStreams(topic)
        && StreamsTopics.markers(topic).stream().noneMatch(isMarker);
  }

  /** Adds options to the command that each {@link #refusal} in the text ends with. */
  public static String withOptions(String text, ShellCommand options) {
    String ofOlderNodes = Pattern.quote(SET + " ") + ShellCommand.QUOTED_WORD;
    return text.replaceAll(
        Pattern.quote(REMEDY)
            + "(?:"
            + Pattern.quote(UNPROTECT.toString())
            + "|"
            + ofOlderNodes
            + ")",
        "$0" + Matcher.quoteReplacement((" " + options).stripTrailing()));
  }

  /** The message that refuses the deletion of a topic. */
  public String refusalOfDeletion(String topic) {
    return refusal(topic, "it can't be deleted");
  }

  /**
   * The message that refuses a change of a topic, with the way out. It quotes no pattern, since the
   * patterns name other topics.
   */
  public String refusal(String topic, String how) {
    return "Topic '%s' is protected: %s. %s%s"
        .formatted(topic, how, REMEDY, UNPROTECT.followedBy("%s", topic));
  }
}
