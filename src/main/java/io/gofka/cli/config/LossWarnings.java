package io.gofka.cli.config;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.StandardStreams;
import io.gofka.client.ConfigResource;
import io.gofka.common.ProtectionRule;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.loss.LossCheck;
import io.gofka.tools.loss.Losses;
import io.gofka.tools.loss.ProtectedTopics;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Option;

/**
 * Warns of what a change of settings deletes. On a terminal, it leaves time for Ctrl-C; a question
 * would make scripts hang.
 */
final class LossWarnings {
  private static final Duration PAUSE = Duration.ofSeconds(10);

  /** Lets time pass. */
  @FunctionalInterface
  interface Sleeper {
    void sleep(long ms) throws InterruptedException;
  }

  @Option(
      names = {"-y", "--yes"},
      description =
          "Don't wait ten seconds on a terminal before a change that deletes records or ends a protection.")
  private boolean yes;

  BooleanSupplier isWatched = StandardStreams::isWatched;
  Sleeper sleeper = Thread::sleep;

  /** Returns when the change may be made. Fails if the cluster would refuse a risky change. */
  void give(
      ClientConnection connection,
      Tools tools,
      ConfigResource of,
      Map<String, String> set,
      Set<String> removed)
      throws InterruptedException {
    if (set.containsKey(ProtectionRule.PROTECTED_PATTERN)) {
      connection.await(tools.settings().validate(of, set, removed));
      checkPattern(connection, tools, ProtectedTopics.ruleIn(set).withoutExceptions());
    }
    Losses losses =
        new LossCheck(tools, connection.timeout())
            .ofSettings(of, set, removed)
            .await()
            .indefinitely();
    if (losses.sentences().isEmpty()) {
      return;
    }
    connection.await(tools.settings().validate(of, set, removed));
    losses.sentences().forEach(connection::warn);
    if (losses.areImminent() && !yes && isWatched.getAsBoolean()) {
      connection.warn(
          "The change is made in %s seconds. Press Ctrl-C to cancel it; --yes skips this wait."
              .formatted(PAUSE.toSeconds()));
      sleeper.sleep(PAUSE.toMillis());
    }
  }

  /** A wildcard or a list with commas is a valid regular expression, but protects nothing. */
  private static void checkPattern(ClientConnection connection, Tools tools, ProtectionRule rule) {
    if (rule.pattern().isPresent()) {
      var topics = connection.await(tools.topics().listing()).topics().values();
      if (ProtectedTopics.among(topics, rule).isEmpty()) {
        connection.warn(ProtectedTopics.noMatch(rule) + " " + ProtectedTopics.SYNTAX);
      }
    }
  }
}
