package io.gofka.tools.doctor.cluster;

import static io.gofka.common.ProtectionRule.PROTECTED_PATTERN;
import static io.gofka.common.ProtectionRule.UNPROTECTED_PATTERN;

import io.gofka.client.connection.TopicLayout;
import io.gofka.common.Counts;
import io.gofka.common.ProtectionRule;
import io.gofka.common.ShellCommand;
import io.gofka.common.Words;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.doctor.cluster.ClusterFacts.SharedSettings;
import io.gofka.tools.loss.ProtectedTopics;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Says how many topics are protected. Protection is a choice, so its lack is no warning. */
final class ProtectionCheck {
  private ProtectionCheck() {}

  static List<Finding> of(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.PROTECTION);
    // Apache Kafka has neither the descriptions of nodes nor the rule.
    if (facts.nodes().items().isEmpty()) {
      facts.nodes().gaps().forEach(verdict::gap);
    }
    return verdict.orPassed(
        verdict.use(facts.shared()).stream()
            .map(SharedSettings::protection)
            .filter(rule -> rule.pattern().isPresent())
            .findAny()
            .map(rule -> judge(rule, facts.topics(), verdict))
            .orElse(
                "No topic is protected against deletion. In production, set %s for all brokers."
                    .formatted(PROTECTED_PATTERN)));
  }

  private static String judge(ProtectionRule rule, Known<TopicLayout> topics, Verdict verdict) {
    List<TopicLayout> all = verdict.use(topics);
    List<String> covered = ProtectedTopics.among(all, rule);
    Set<String> lifted = new TreeSet<>(ProtectedTopics.among(all, rule.withoutExceptions()));
    covered.forEach(lifted::remove);
    String exceptions =
        lifted.isEmpty()
            ? ""
            : " %s lifts the protection of %s.".formatted(UNPROTECTED_PATTERN, Words.list(lifted));
    String summary =
        "The pattern %s protects %s.%s"
            .formatted(
                rule.pattern().orElseThrow(), Counts.of(covered.size(), "topic"), exceptions);
    String endLift =
        "Run %s."
            .formatted(
                ShellCommand.of("gofka configs unset broker all %s", UNPROTECTED_PATTERN)
                    .inQuotes());
    if (covered.isEmpty() && topics.gaps().isEmpty()) {
      verdict.warn(
          Cause.NO_TOPIC_PROTECTED,
          ProtectedTopics.noMatch(rule) + exceptions,
          lifted.isEmpty() ? ProtectedTopics.SYNTAX : endLift);
    }
    if (rule.liftingPattern().isPresent() && (!covered.isEmpty() || lifted.isEmpty())) {
      verdict.warn(
          Cause.PROTECTION_LIFTED,
          "%s=%s is still set, so no topic with such a name is protected. %s"
              .formatted(UNPROTECTED_PATTERN, rule.liftingPattern().orElseThrow(), summary),
          endLift);
    }
    return summary;
  }
}
