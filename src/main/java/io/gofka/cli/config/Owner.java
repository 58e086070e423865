package io.gofka.cli.config;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.topic.TopicLookup;
import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ShellCommand;
import io.gofka.platform.config.BrokerConfigs;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Parameters;

/**
 * Whose settings a command is about: the first two words after its name. Picocli must not ask for
 * them, because it would do so above {@code configs set}, too.
 */
final class Owner {
  private static final Pattern ID = Pattern.compile("\\d{1,9}");

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "KIND",
      description = "topic, group or broker.")
  private String kind;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      description =
          "Name of the topic or group, id of the broker, or 'all' for the defaults of all brokers.")
  private String name;

  ConfigResource resource(ClientConnection connection) {
    if (kind == null || name == null) {
      throw connection.unknownWord(
          "Name a topic, group or broker, for instance 'topic orders' or 'broker 1'");
    }
    return switch (kind) {
      case "topic", "topics" -> ConfigResource.topic(name);
      case "group", "groups" -> ConfigResource.group(name);
      case "broker", "brokers" -> broker(connection);
      default ->
          throw connection.unknownWord(
              "'"
                  + kind
                  + "' has no settings; write for instance "
                  + ShellCommand.of("gofka configs topic %s", kind).inQuotes());
    };
  }

  private ConfigResource broker(ClientConnection connection) {
    if (name.equals("all")) {
      return ConfigResource.allBrokers();
    }
    if (!ID.matcher(name).matches()) {
      throw connection.mistake("A broker is given by its number, or 'all'; not '" + name + "'");
    }
    return ConfigResource.broker(Integer.parseInt(name));
  }

  /** Brokers store any name, as Apache Kafka does for its plugins. */
  void warnIfUnknown(ClientConnection connection, String setting) {
    if (kind.startsWith("broker") && BrokerConfigs.isUnknown(setting)) {
      connection.warn(
          "Gofka has no broker setting %s, so it has no effect on a Gofka cluster.%s"
              .formatted(
                  setting,
                  setting.startsWith("http.") || setting.startsWith("server.")
                      ? " A setting of the node belongs into its configuration file, and needs a restart."
                      : ""));
    }
  }

  /** Whether the value of a setting must not be printed. */
  boolean isSecret(String setting) {
    return kind.startsWith("broker") && BrokerConfigs.isSensitive(setting);
  }

  /**
   * Whether it exists. Otherwise a client waits for it, or gives it settings in advance.
   *
   * @throws GofkaException.Refused when it doesn't
   */
  void check(ClientConnection connection, Gofka kafka) {
    if (kind.startsWith("topic")) {
      TopicLookup.find(connection, kafka, name);
    } else if (kind.startsWith("broker") && !name.equals("all")) {
      List<String> running =
          connection.await(kafka.admin().brokers()).stream()
              .map(broker -> Integer.toString(broker.id()))
              .toList();
      if (!running.contains(name)) {
        throw new GofkaException.Refused(
            "There is no running broker "
                + name
                + "; the running brokers are "
                + String.join(", ", running),
            ErrorCode.BROKER_NOT_AVAILABLE.toString());
      }
    }
  }
}
