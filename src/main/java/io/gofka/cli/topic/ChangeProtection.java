package io.gofka.cli.topic;

import static io.gofka.common.ProtectionRule.UNPROTECTED_PATTERN;

import io.gofka.cli.ClientConnection;
import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.common.ErrorCode;
import io.gofka.common.PatternNames;
import io.gofka.common.ProtectionRule;
import io.gofka.common.ShellCommand;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.loss.ProtectedTopics;
import io.gofka.tools.loss.ProtectionChange;
import io.smallrye.mutiny.Uni;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code gofka topics protect} and {@code gofka topics unprotect}. */
abstract class ChangeProtection implements Callable<Integer> {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

  @Mixin private ClientConnection connection;
  @ParentCommand private TopicsCommand topics;

  @Parameters(paramLabel = "TOPIC", arity = "0..*", description = "Names of topics.")
  private List<String> names = List.of();

  @Option(
      names = {"-y", "--yes"},
      description = "Make the change even if a topic has the name of this command.")
  private boolean yes;

  private final boolean protects;
  private final String word;

  ChangeProtection(boolean protects) {
    this.protects = protects;
    this.word = protects ? "protect" : "unprotect";
  }

  @Command(
      name = "protect",
      description = "Make topics refuse their deletion, and changes that delete their records.",
      abbreviateSynopsis = true)
  static final class Protect extends ChangeProtection {
    Protect() {
      super(true);
    }
  }

  @Command(
      name = "unprotect",
      description = "End the protection of topics. Other topics stay protected.",
      abbreviateSynopsis = true)
  static final class Unprotect extends ChangeProtection {
    Unprotect() {
      super(false);
    }
  }

  @Override
  public Integer call() {
    String usage =
        "Name the topics after the command, as in "
            + ShellCommand.of("gofka topics %s orders", word).inQuotes();
    if (topics.hasNames() || names.isEmpty()) {
      return topics.describeIfTopic(connection, word, names, usage);
    }
    AtomicBoolean isTopic = new AtomicBoolean();
    int exitCode =
        connection.use(
            kafka -> {
              isTopic.set(!yes && namesTopic(kafka));
              if (!isTopic.get()) {
                change(kafka, names.stream().distinct().toList());
              }
              return 0;
            });
    if (!isTopic.get()) {
      return exitCode;
    }
    connection.noteProblem();
    connection.warn(
        "Nothing has been changed, because '%1$s' is also a topic. To %1$s topics, add --yes."
            .formatted(word));
    return topics.describeIfTopic(connection, word, names, usage);
  }

  private boolean namesTopic(Gofka kafka) {
    try {
      return TopicLookup.findIfExists(connection, kafka, word).isPresent();
    } catch (GofkaException.AccessDenied hidden) {
      return false;
    }
  }

  private void change(Gofka kafka, List<String> chosen) {
    Tools tools = Tools.of(kafka);
    chosen.forEach(Topic::ofStrings); // Explains names that no topic can have.
    ProtectionRule before = connection.await(ProtectedTopics.rule(tools));
    ProtectionChange change =
        protects
            ? ProtectionChange.protecting(chosen)
            : ProtectionChange.unprotecting(chosen, before);
    ProtectionRule after = change.appliedTo(before);
    for (String name : chosen) {
      // The name of a deleted topic may still be removed from a pattern.
      String edited = (protects ? before.liftingPattern() : before.pattern()).orElse("");
      if (PatternNames.without(edited, name).equals(edited)) {
        TopicLookup.findExisting(connection, kafka, name);
      }
      if (protects) {
        requireProtectable(tools, after, name);
      }
    }
    try {
      connection.await(
          tools
              .settings()
              .editLists(ConfigResource.allBrokers(), change.appended(), change.subtracted()));
    } catch (GofkaException refused) {
      throw withRemedy(refused);
    }
    connection.await(seenByABroker(tools, chosen));
    connection.print(
        chosen.stream().map(name -> result(name, change)).toList(),
        JsonObject.of("topics", chosen, "protected", protects));
  }

  private void requireProtectable(Tools tools, ProtectionRule after, String name) {
    String cause;
    if (!connection.await(ProtectedTopics.includes(tools, after.withoutExceptions(), name))) {
      cause = "it is an internal topic of a Streams application, which deletes its records";
    } else if (!after.covers(name, any -> false)) {
      cause =
          "%s=%s lifts its protection. Narrow that pattern, or run %s"
              .formatted(
                  UNPROTECTED_PATTERN,
                  after.liftingPattern().orElseThrow(),
                  ShellCommand.of("gofka configs unset broker all %s", UNPROTECTED_PATTERN)
                      .followedBy(connection.clusterOptions())
                      .inQuotes());
    } else {
      return;
    }
    throw new GofkaException.Refused(
        "Topic '%s' can't be protected: %s. Nothing has been changed.".formatted(name, cause),
        ErrorCode.POLICY_VIOLATION.toString());
  }

  /**
   * Setting the whole pattern instead would work with more clusters, but could undo the change that
   * somebody else makes at the same time.
   */
  private GofkaException withRemedy(GofkaException refused) {
    String code = refused.code().orElse("");
    String remedy;
    if (refused.getMessage().contains("the pattern for topics")) {
      remedy = "Replace some of its names by a wider pattern, such as shop[.].*";
    } else if (code.matches("INVALID_(CONFIG|REQUEST)|UNKNOWN_SERVER_ERROR")
        || refused.getMessage().contains("IncrementalAlterConfigs")) {
      // Kafka 2.8 and 3.9 answer UNKNOWN_SERVER_ERROR for a list that they don't know.
      remedy = "This command needs Gofka 0.5.0 or later. Apache Kafka can't protect topics.";
    } else {
      return refused;
    }
    String cause = connection.error(refused).message().replaceFirst("\\.$", "");
    return new GofkaException.Refused(cause + ". " + remedy, connection.error(refused).code());
  }

  /** Confirms the result, which somebody else's pattern could have prevented. */
  private Uni<ProtectionRule> seenByABroker(Tools tools, List<String> chosen) {
    return ProtectedTopics.rule(tools)
        .repeat()
        .withDelay(CHECK_INTERVAL)
        .indefinitely()
        .filter(rule -> chosen.stream().allMatch(it -> rule.covers(it, any -> false) == protects))
        .toUni();
  }

  private String result(String name, ProtectionChange change) {
    String exception =
        Optional.of(name)
            .filter(change.exceptions()::contains)
            .map(
                it ->
                    " The pattern still matches it, so it is an exception until you run "
                        + ShellCommand.of("gofka topics protect %s", it)
                            .followedBy(connection.clusterOptions())
                            .inQuotes()
                        + ".")
            .orElse("");
    return "Topic '%s' is %sprotected.%s".formatted(name, protects ? "" : "not ", exception);
  }
}
