package io.gofka.cli.topic;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.text.SettingText;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.NewTopic;
import io.gofka.client.Topic;
import io.gofka.client.TopicDescription;
import io.gofka.client.value.TopicToCreate;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.tools.admin.Tools;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka topics create}. */
@Command(
    name = "create",
    description = "Create topics.",
    abbreviateSynopsis = true,
    footer = {"", "Example:", "  gofka topics create orders -p 6 -r 3 --config retention.ms=30d"})
final class CreateTopic implements Callable<Integer> {

  @Mixin private ClientConnection connection;

  @Parameters(
      paramLabel = "TOPIC",
      arity = "1..*",
      description = "Names of topics. All get the same options.")
  private List<String> names;

  @Option(
      names = {"-p", "--partitions"},
      paramLabel = "N",
      description = "Number of partitions. Default: the brokers' num.partitions.")
  private Integer partitions;

  @Option(
      names = {"-r", "--replicas", "--replication-factor"},
      paramLabel = "N",
      description =
          "Replicas of each partition. Default: 3, or as many as there are brokers, unless they set"
              + " default.replication.factor.")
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

  /**
   * @param partitions empty if the user may not learn their number
   */
  private record Outcome(String topic, boolean created, Optional<Integer> partitions) {
    String size() {
      return partitions.map(count -> ", with " + Counts.of(count, "partition")).orElse("");
    }

    String sentence() {
      return "Topic '%s' %s%s.".formatted(topic, created ? "is created" : "exists already", size());
    }

    JsonObject json() {
      return new JsonObject()
          .put("topic", topic)
          .put("created", created)
          .put("partitions", partitions.orElse(null));
    }
  }

  @Override
  public Integer call() {
    Optional<String> number = names.stream().skip(1).filter(it -> it.matches("\\d+")).findFirst();
    if (number.isPresent()) {
      throw connection.mistake(
          "'%s' would be a further topic; a number needs --partitions or --replicas before it"
              .formatted(number.get()));
    }
    return connection.use(
        kafka -> {
          // With a name that no topic can have, no topic is created.
          names.forEach(Topic::ofStrings);
          List<Outcome> outcomes = new ArrayList<>();
          try {
            names.stream().distinct().forEach(name -> outcomes.add(accepted(create(kafka, name))));
          } finally {
            report(outcomes);
          }
          return 0;
        });
  }

  private Outcome create(Gofka kafka, String name) {
    Optional<TopicDescription> existing;
    try {
      existing = TopicLookup.findIfExists(connection, kafka, name);
    } catch (GofkaException.AccessDenied denied) {
      if (!denied.code().equals(Optional.of(ErrorCode.TOPIC_AUTHORIZATION_FAILED.toString()))) {
        throw denied;
      }
      // The permission Create doesn't include Describe.
      boolean created = connection.await(Tools.of(kafka).topics().create(topic(name)));
      return new Outcome(
          name, created, created ? Optional.ofNullable(partitions) : Optional.empty());
    }
    if (existing.isEmpty()) {
      connection.await(kafka.admin().ensureTopic(topic(name)));
    }
    TopicDescription topic = existing.orElseGet(() -> connection.await(kafka.admin().topic(name)));
    return new Outcome(name, existing.isEmpty(), Optional.of(topic.partitions().size()));
  }

  private NewTopic topic(String name) {
    NewTopic topic =
        partitions == null ? TopicToCreate.withDefaults(name) : NewTopic.of(name, partitions);
    for (var setting : SettingText.parseAll(settings, connection::mistake).entrySet()) {
      topic = topic.setting(setting.getKey(), setting.getValue());
    }
    return replicas == null ? topic : topic.replicas(replicas);
  }

  private Outcome accepted(Outcome outcome) {
    if (!outcome.created() && !ifNotExists) {
      throw new GofkaException.Refused(
          "There is a topic '%s' already%s".formatted(outcome.topic(), outcome.size()),
          ErrorCode.TOPIC_ALREADY_EXISTS.toString());
    }
    return outcome;
  }

  /** After a failure, tells of the topics before it. */
  private void report(List<Outcome> outcomes) {
    if (!outcomes.isEmpty()) {
      List<JsonObject> all = outcomes.stream().map(Outcome::json).toList();
      connection.print(
          outcomes.stream().map(Outcome::sentence).toList(),
          names.size() == 1 ? all.get(0) : JsonObject.of("topics", all));
    }
  }
}
