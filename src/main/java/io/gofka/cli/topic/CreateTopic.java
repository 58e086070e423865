package io.gofka.cli.topic;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.text.SettingText;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.NewTopic;
import io.gofka.client.TopicDescription;
import io.gofka.client.value.TopicToCreate;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.tools.admin.Tools;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code gofka topics create}. */
@Command(
    name = "create",
    description = "Create a topic.",
    abbreviateSynopsis = true,
    footer = {"", "Example:", "  gofka topics create orders -p 6 -r 3 --config retention.ms=30d"})
final class CreateTopic implements Callable<Integer> {

  @Mixin private ClientConnection connection;
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "TOPIC", description = "Name of the topic.")
  private String name;

  @Option(
      names = {"-p", "--partitions"},
      paramLabel = "N",
      description = "Number of partitions. Default: the brokers' num.partitions.")
  private Integer partitions;

  @Option(
      names = {"-r", "--replicas", "--replication-factor"},
      paramLabel = "N",
      description = "Replicas of each partition. Default: the brokers' default.replication.factor.")
  private Integer replicas;

  @Option(
      names = {"-c", "--config"},
      paramLabel = "NAME=VALUE",
      description =
          "A setting of the topic, by its Kafka name. May be repeated. Times may have a unit, as in"
              + " 7d, and sizes, as in 1GiB.")
  private List<String> settings = List.of();

  @Option(names = "--if-not-exists", description = "Leave a topic that exists as it is.")
  private boolean ifNotExists;

  @Override
  public Integer call() {
    return connection.use(
        kafka -> {
          create(kafka);
          return 0;
        });
  }

  private void create(Gofka kafka) {
    Optional<TopicDescription> existing;
    try {
      existing = TopicLookup.findIfExists(connection, kafka, name);
    } catch (GofkaException.AccessDenied denied) {
      if (!denied.code().equals(Optional.of(ErrorCode.TOPIC_AUTHORIZATION_FAILED.toString()))) {
        throw denied;
      }
      // The permission Create doesn't include Describe.
      boolean created = connection.await(Tools.of(kafka).topics().create(topic()));
      report(created, created ? Optional.ofNullable(partitions) : Optional.empty());
      return;
    }
    if (existing.isEmpty()) {
      connection.await(kafka.admin().ensureTopic(topic()));
    }
    TopicDescription topic = existing.orElseGet(() -> connection.await(kafka.admin().topic(name)));
    report(existing.isEmpty(), Optional.of(topic.partitions().size()));
  }

  private NewTopic topic() {
    NewTopic topic =
        partitions == null ? TopicToCreate.withDefaults(name) : NewTopic.of(name, partitions);
    for (var setting : SettingText.parseAll(settings, connection::mistake).entrySet()) {
      topic = topic.setting(setting.getKey(), setting.getValue());
    }
    return replicas == null ? topic : topic.replicas(replicas);
  }

  private void report(boolean created, Optional<Integer> partitionCount) {
    String size = partitionCount.map(count -> ", with " + Counts.of(count, "partition")).orElse("");
    if (!created && !ifNotExists) {
      throw new GofkaException.Refused(
          "There is a topic '%s' already%s".formatted(name, size),
          ErrorCode.TOPIC_ALREADY_EXISTS.toString());
    }
    spec.commandLine()
        .getOut()
        .println(
            connection.json()
                ? new JsonObject()
                    .put("topic", name)
                    .put("created", created)
                    .put("partitions", partitionCount.orElse(null))
                    .encodePrettily()
                : "Topic '%s' %s%s."
                    .formatted(name, created ? "is created" : "exists already", size));
  }
}
