package io.gofka.cli.topic;

import io.gofka.cli.ClientConnection;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.TopicDescription;
import io.gofka.common.ProtectionRule;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.loss.ProtectedTopics;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Which topics a list or a description shows as protected. The rule is read while the command asks
 * its other questions. All answers are empty if the cluster doesn't tell the rule.
 */
record ShownProtection(CompletableFuture<ProtectionRule> asked) {
  static final ShownProtection UNKNOWN =
      new ShownProtection(CompletableFuture.completedFuture(null));

  static ShownProtection ask(Gofka kafka) {
    return new ShownProtection(ProtectedTopics.rule(Tools.of(kafka)).subscribeAsCompletionStage());
  }

  /**
   * @param all the cluster's topics, since a topic can mark other topics as an application's
   */
  Optional<Set<String>> among(ClientConnection connection, List<TopicDescription> all) {
    Set<String> markers =
        all.stream()
            .filter(it -> it.partitions().size() == 1)
            .map(TopicDescription::name)
            .collect(Collectors.toSet());
    return known(connection, Uni.createFrom().completionStage(asked))
        .map(
            rule ->
                all.stream()
                    .map(TopicDescription::name)
                    .filter(it -> rule.covers(it, markers::contains))
                    .collect(Collectors.toSet()));
  }

  Optional<Boolean> of(ClientConnection connection, Tools tools, String topic) {
    return known(connection, Uni.createFrom().completionStage(asked))
        .flatMap(rule -> known(connection, ProtectedTopics.includes(tools, rule, topic)));
  }

  private static <T> Optional<T> known(ClientConnection connection, Uni<T> answer) {
    try {
      return Optional.ofNullable(connection.await(answer));
    } catch (GofkaException untold) {
      return Optional.empty();
    }
  }
}
