package io.gofka.cli.topic;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.text.Counts;
import io.gofka.cli.text.SettingText;
import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.NewTopic;
import io.gofka.client.Setting;
import io.gofka.client.TopicDescription;
import io.gofka.common.ErrorCode;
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
    optionListHeading = "%nOptions:%n",
    footer = {"", "Example:", "  gofka topics create orders -p 6 -r 3 --config retention.ms=30d"})
final class CreateTopic implements Callable<Integer> {
  private static final String DEFAULT_PARTITIONS = "num.partitions";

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
          Optional<TopicDescription> existing = TopicLookup.findIfExists(connection, kafka, name);
          if (existing.isPresent() && !ifNotExists) {
            throw new GofkaException.Refused(
                "There is a topic '%s' already, with %s"
                    .formatted(name, Counts.of(existing.get().partitions().size(), "partition")),
                ErrorCode.TOPIC_ALREADY_EXISTS.toString());
          }
          if (existing.isEmpty()) {
            connection.await(kafka.admin().ensureTopic(topic(kafka)));
          }
          print(existing.isEmpty(), connection.await(kafka.admin().topic(name)));
          return 0;
        });
  }

  private NewTopic topic(Gofka kafka) {
    NewTopic topic = NewTopic.of(name, partitions == null ? defaultPartitions(kafka) : partitions);
    for (var setting : SettingText.parseAll(settings, connection::mistake).entrySet()) {
      topic = topic.setting(setting.getKey(), setting.getValue());
    }
    return replicas == null ? topic : topic.replicas(replicas);
  }

  private int defaultPartitions(Gofka kafka) {
    int broker = connection.await(kafka.admin().brokers()).get(0).id();
    return connection
        .await(kafka.admin().settings(ConfigResource.broker(broker)))
        .getOrDefault(DEFAULT_PARTITIONS, new Setting(Optional.empty(), Setting.Source.DEFAULT, ""))
        .value()
        .map(Integer::parseInt)
        .orElse(1);
  }

  private void print(boolean created, TopicDescription topic) {
    int number = topic.partitions().size();
    spec.commandLine()
        .getOut()
        .println(
            connection.json()
                ? new JsonObject()
                    .put("topic", name)
                    .put("created", created)
                    .put("partitions", number)
                    .encodePrettily()
                : "Topic '%s' %s, with %s."
                    .formatted(
                        name,
                        created ? "is created" : "exists already",
                        Counts.of(number, "partition")));
  }
}
