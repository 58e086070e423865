package io.gofka.dashboard.area.topic;

import io.gofka.client.Gofka;
import io.gofka.client.NewTopic;
import io.gofka.client.Position;
import io.gofka.common.SettingValues;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Creates and deletes topics, adds partitions, empties topics. */
final class TopicCommands {
  private static final int MOST_PARTITIONS = 10_000;
  private static final String NAME_IS_TAKEN = " There is already a topic of this name.";
  private static final Field TOPIC = Field.required("topic", Field.Type.TEXT, "Name of the topic.");

  private final Cluster cluster;
  private final ClientAnswers client;

  TopicCommands(Cluster cluster, ClientAnswers client) {
    this.cluster = cluster;
    this.client = client;
  }

  List<Call> calls() {
    return List.of(
        new Call(
            "topic.create",
            "POST",
            "/topics",
            Access.COMMAND,
            Permission.on(Operation.CREATE, ResourceType.TOPIC, "name")
                .orOnCluster(Operation.CREATE),
            "Creates a topic.",
            List.of(
                Field.required(
                    "name", Field.Type.TEXT, "Letters, digits, dots, dashes and underscores."),
                Field.required("partitions", Field.Type.WHOLE, "Number of partitions."),
                Field.optional(
                    "copies",
                    Field.Type.WHOLE,
                    "Replicas of each partition; the brokers' default if missing."),
                Field.optional("settings", Field.Type.OBJECT, "Settings by their Kafka names.")),
            this::create),
        new Call(
            "topic.delete",
            "DELETE",
            "/topics/{topic}",
            Access.COMMAND,
            Permission.onTopic(Operation.DELETE),
            "Deletes a topic with all its records.",
            List.of(TOPIC),
            this::delete),
        new Call(
            "topic.partitions",
            "PUT",
            "/topics/{topic}/partitions",
            Access.COMMAND,
            Permission.onTopic(Operation.ALTER),
            "Adds partitions to a topic.",
            List.of(
                TOPIC,
                Field.required(
                    "partitions", Field.Type.WHOLE, "The new total number of partitions.")),
            this::addPartitions),
        new Call(
            "topic.empty",
            "DELETE",
            "/topics/{topic}/records",
            Access.COMMAND,
            Permission.onTopic(Operation.DELETE),
            "Deletes all records that a topic has now. The topic itself stays.",
            List.of(TOPIC),
            this::empty));
  }

  private Future<JsonObject> create(Arguments wanted) {
    String name = wanted.text("name");
    String undone = name + " was not created.";
    if (cluster.image().topic(name).isPresent()) {
      throw new Refused(undone + NAME_IS_TAKEN);
    }
    long partitions = wanted.whole("partitions");
    if (partitions < 1 || partitions > MOST_PARTITIONS) {
      throw new Refused(undone + " It can have 1 to " + MOST_PARTITIONS + " partitions.");
    }
    OptionalLong copies = wanted.optionalWhole("copies");
    int brokers = cluster.image().brokers().size();
    if (copies.isPresent() && (copies.getAsLong() < 1 || copies.getAsLong() > brokers)) {
      throw new Refused(
          undone
              + " Each replica needs a broker of its own, and there "
              + (brokers == 1 ? "is 1 broker." : "are " + brokers + " brokers."));
    }
    return client
        .change(
            wanted.caller(),
            undone,
            gofka ->
                create(
                    gofka,
                    wanted.caller().seesTopic(name),
                    topic(wanted, name, (int) partitions, copies)))
        .map(
            isCreated -> {
              if (!isCreated) {
                throw new Refused(undone + NAME_IS_TAKEN);
              }
              return new JsonObject().put("topic", name);
            });
  }

  /** Waiting for the leaders needs Describe on the topic, which CreateTopics doesn't need. */
  private static Uni<Boolean> create(Gofka gofka, boolean mayDescribe, NewTopic topic) {
    return mayDescribe
        ? gofka.admin().ensureTopic(topic).replaceWith(true)
        : Tools.of(gofka).topics().create(topic);
  }

  private static NewTopic topic(
      Arguments wanted, String name, int partitions, OptionalLong copies) {
    NewTopic topic = NewTopic.of(name, partitions);
    if (copies.isPresent()) {
      topic = topic.replicas((int) copies.getAsLong());
    }
    for (Map.Entry<String, Object> setting : wanted.object("settings")) {
      topic =
          topic.setting(
              setting.getKey(),
              SettingValues.parse(setting.getKey(), String.valueOf(setting.getValue())));
    }
    return topic;
  }

  private Future<JsonObject> delete(Arguments wanted) {
    String name = known(wanted, "deleted");
    return client
        .carryOut(
            wanted.caller(),
            name + " was not deleted.",
            gofka -> gofka.admin().planDeleteTopic(name))
        .map(done -> new JsonObject().put("topic", name));
  }

  private Future<JsonObject> addPartitions(Arguments wanted) {
    String name = known(wanted, "changed");
    int now = cluster.image().topic(name).map(TopicImage::partitions).orElseThrow().size();
    long partitions = wanted.whole("partitions");
    if (partitions <= now || partitions > MOST_PARTITIONS) {
      throw new Refused(
          name
              + " was not changed. It has "
              + now
              + " partitions, and can only get more, up to "
              + MOST_PARTITIONS
              + ".");
    }
    return client
        .change(
            wanted.caller(),
            name + " got no new partitions.",
            gofka -> gofka.admin().ensurePartitions(name, (int) partitions))
        .map(done -> new JsonObject().put("topic", name).put("partitions", partitions));
  }

  private Future<JsonObject> empty(Arguments wanted) {
    String name = known(wanted, "emptied");
    if (cluster.image().mirrored(name).isPresent()) {
      throw new Refused(name + " was not emptied. It is mirrored, and read-only until promoted.");
    }
    return client
        .carryOut(
            wanted.caller(),
            name + " was not emptied.",
            gofka -> gofka.admin().planDeleteRecords(name, Position.latest()))
        .map(done -> new JsonObject().put("topic", name));
  }

  private String known(Arguments wanted, String done) {
    String name = wanted.text("topic");
    if (cluster.image().topic(name).isEmpty()) {
      throw new Refused(name + " was not " + done + ". There is no such topic.");
    }
    return name;
  }
}
