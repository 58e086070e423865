package io.gofka.tools.loss;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.gofka.client.ConfigResource;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.value.TopicNames;
import io.gofka.common.ProtectionRule;
import io.gofka.common.StreamsTopics;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.doctor.cluster.HiddenTopics;
import io.smallrye.mutiny.Uni;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Predicts which topics a cluster protects: DeleteTopics has no way to only validate. */
public final class ProtectedTopics {
  /** The remedy for {@link #noMatch}. */
  public static final String SYNTAX =
      "The pattern is a regular expression for whole names, as in shop[.].*|payments.";

  private ProtectedTopics() {}

  /** Needs DescribeConfigs on the cluster. */
  public static Uni<ProtectionRule> rule(Tools tools) {
    return tools
        .admin()
        .settings(ConfigResource.allBrokers())
        .map(
            settings -> {
              Map<String, String> values = new HashMap<>();
              settings.forEach((name, it) -> it.value().ifPresent(text -> values.put(name, text)));
              return ruleIn(values);
            });
  }

  /**
   * @param settings values that the cluster accepts for all brokers
   */
  public static ProtectionRule ruleIn(Map<String, String> settings) {
    return ProtectionRule.of(settings, ProtectedTopics::compile);
  }

  private static Optional<Predicate<String>> compile(String pattern) {
    try {
      return Optional.of(Pattern.compile(pattern)::matches);
    } catch (PatternSyntaxException invalid) {
      return Optional.empty(); // Apache Kafka stores any value.
    }
  }

  /** Asks for the topics by which Gofka Streams would claim this topic. */
  public static Uni<Boolean> includes(Tools tools, ProtectionRule rule, String topic) {
    List<String> markers =
        StreamsTopics.markers(topic).stream()
            .filter(it -> it.length() <= TopicNames.MAX_LENGTH)
            .toList();
    boolean matches = rule.covers(topic, any -> false);
    return !matches || markers.isEmpty()
        ? Uni.createFrom().item(matches)
        : tools
            .topicChecks()
            .lookUp(markers)
            .map(found -> rule.covers(topic, possibleMarkers(found.topics().values())::contains));
  }

  /** The topics whose protection ends with a change of the settings of all brokers, in order. */
  static Uni<Losses> unprotectedBy(Tools tools, Map<String, String> set, Set<String> removed) {
    return Uni.combine()
        .all()
        .unis(rule(tools), tools.topics().listing(), HiddenTopics.gaps(tools))
        .with(
            (before, listing, hidden) -> {
              Map<String, String> after = new HashMap<>(before.settings());
              after.putAll(set);
              after.keySet().removeAll(removed);
              Collection<TopicLayout> all = listing.topics().values();
              ProtectionRule next = ruleIn(after);
              // A protection that is lifted for a moment must not be lost meanwhile.
              List<String> unprotected =
                  Stream.concat(
                          lost(all, before, next),
                          lost(all, before.withoutExceptions(), next.withoutExceptions()))
                      .distinct()
                      .sorted()
                      .toList();
              return new Losses(
                  List.of(),
                  unprotected,
                  hidden.stream()
                      .findFirst()
                      .filter(any -> before.pattern().isPresent())
                      .map(why -> "Further topics may lose their protection. " + why));
            });
  }

  private static Stream<String> lost(
      Collection<TopicLayout> all, ProtectionRule before, ProtectionRule after) {
    Set<String> kept = Set.copyOf(among(all, after));
    return among(all, before).stream().filter(it -> !kept.contains(it));
  }

  /** The names of the protected topics, in order. */
  public static List<String> among(Collection<TopicLayout> all, ProtectionRule rule) {
    Set<String> markers = possibleMarkers(all);
    return all.stream()
        .map(TopicLayout::name)
        .filter(it -> rule.covers(it, markers::contains))
        .sorted()
        .toList();
  }

  /** A node also requires compaction, so it may protect a topic that this prediction leaves out. */
  private static Set<String> possibleMarkers(Collection<TopicLayout> topics) {
    return topics.stream()
        .filter(it -> it.partitions().size() == 1)
        .map(TopicLayout::name)
        .collect(Collectors.toSet());
  }

  /** A sentence for a rule whose pattern matches no topic that can be protected. */
  public static String noMatch(ProtectionRule rule) {
    return "%s=%s protects no topic."
        .formatted(ProtectionRule.PROTECTED_PATTERN, rule.pattern().orElseThrow());
  }
}
