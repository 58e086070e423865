package io.gofka.cli.topic;

import io.gofka.cli.ClientConnection;
import io.gofka.client.ConfigResource;
import io.gofka.client.GofkaException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProtectionRule;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicRisks;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.loss.ProtectedTopics;
import java.util.Map;
import java.util.Optional;

/** Finds out why the cluster has refused DeleteRecords, whose answer has no field for a message. */
final class RecordRefusal {
  static final String HOW = "its records can't be deleted";

  private static final String POLICY = "cleanup.policy";

  private RecordRefusal() {}

  /** Sentences with the way out; empty for another failure, or if the user may not find out. */
  static Optional<String> cause(
      ClientConnection connection, Tools tools, String topic, GofkaException failure) {
    if (!failure.code().equals(Optional.of(ErrorCode.POLICY_VIOLATION.toString()))) {
      return Optional.empty();
    }
    try {
      return policy(connection, tools, topic)
          .or(() -> protection(connection, tools, topic))
          .or(() -> mirror(connection, tools, topic));
    } catch (GofkaException unknown) {
      return Optional.empty();
    }
  }

  private static Optional<String> policy(ClientConnection connection, Tools tools, String topic) {
    return Optional.ofNullable(
            connection.await(tools.admin().settings(ConfigResource.topic(topic))).get(POLICY))
        .flatMap(setting -> setting.value())
        .filter(policy -> !TopicRisks.deletes(Map.of(POLICY, policy)) && !policy.isBlank())
        .map(
            policy ->
                "Topic '%s' has %s=%s: %s. To allow that, and to let retention delete records too, first run: %s"
                    .formatted(
                        topic,
                        POLICY,
                        policy,
                        HOW,
                        ShellCommand.of(
                                "gofka configs set topic %s %s=compact,delete", topic, POLICY)
                            .followedBy(connection.clusterOptions())));
  }

  private static Optional<String> protection(
      ClientConnection connection, Tools tools, String topic) {
    ProtectionRule rule = connection.await(ProtectedTopics.rule(tools));
    return connection.await(ProtectedTopics.includes(tools, rule, topic))
        ? Optional.of(rule.refusal(topic, HOW))
        : Optional.empty();
  }

  private static Optional<String> mirror(ClientConnection connection, Tools tools, String topic) {
    return connection.await(tools.mirrors().list()).stream()
        .filter(mirror -> mirror.topics().stream().anyMatch(it -> it.name().equals(topic)))
        .findAny()
        .map(
            mirror ->
                "Topic '%s' belongs to mirror '%s': %s. Delete them in the mirror's source, or promote the topic first."
                    .formatted(topic, mirror.name(), HOW));
  }
}
