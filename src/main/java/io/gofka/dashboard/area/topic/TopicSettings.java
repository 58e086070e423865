package io.gofka.dashboard.area.topic;

import io.gofka.client.ConfigResource;
import io.gofka.client.Position;
import io.gofka.client.Setting;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.metadata.decision.MirrorOwnership;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.platform.security.Operation;
import io.gofka.tools.admin.Tools;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;

/** Shows and changes the settings of topics. */
final class TopicSettings {
  private static final Field TOPIC = Field.required("topic", Field.Type.TEXT, "Name of the topic.");

  private final Cluster cluster;
  private final ClientAnswers client;
  private final TopicDefaults defaults;

  TopicSettings(Cluster cluster, ClientAnswers client, TopicDefaults defaults) {
    this.cluster = cluster;
    this.client = client;
    this.defaults = defaults;
  }

  List<Call> calls() {
    return List.of(
        new Call(
            "topic.settings",
            "GET",
            "/topics/{topic}/settings",
            Access.FIGURES,
            Permission.onTopic(Operation.DESCRIBE_CONFIGS),
            "All settings of a topic, with their sources and what applies without an own value.",
            List.of(TOPIC),
            this::show),
        new Call(
            "topic.configure",
            "PUT",
            "/topics/{topic}/settings",
            Access.COMMAND,
            Permission.onTopic(Operation.ALTER_CONFIGS),
            "Changes settings of a topic; others stay as they are.",
            List.of(TOPIC, SettingChanges.SET, SettingChanges.RESET),
            this::change),
        new Call(
            "topic.losses",
            "POST",
            "/topics/{topic}/settings/check",
            Access.FIGURES,
            Permission.onTopic(Operation.DESCRIBE_CONFIGS),
            "What new settings of a topic would delete. Changes nothing.",
            List.of(TOPIC, SettingChanges.SET, SettingChanges.RESET),
            asked ->
                SettingChanges.check(
                    client, asked, ConfigResource.topic(asked.text("topic")), TopicConfigs.KEYS)),
        new Call(
            "topic.older",
            "GET",
            "/topics/{topic}/older-records",
            Access.FIGURES,
            Permission.onTopic(Operation.DESCRIBE),
            "How many records of a topic are older than a time.",
            List.of(TOPIC, Field.required("ms", Field.Type.WHOLE, "Age in milliseconds.")),
            this::older));
  }

  private Future<JsonObject> show(Arguments asked) {
    String topic = asked.text("topic");
    return client
        .ask(
            asked.caller(),
            "The settings of " + topic + " can't be shown.",
            gofka -> gofka.admin().settings(ConfigResource.topic(topic)))
        .map(
            settings -> {
              JsonArray all = new JsonArray();
              settings.forEach((name, setting) -> all.add(described(topic, name, setting)));
              return new JsonObject().put("settings", all);
            });
  }

  private JsonObject described(String topic, String name, Setting setting) {
    JsonObject shown =
        new JsonObject()
            .put("name", name)
            .put("value", setting.value().orElse(""))
            .put("source", setting.source().name())
            .put("about", setting.documentation());
    defaults.value(name).ifPresent(value -> shown.put("standard", value));
    if (MirrorOwnership.isCopied(cluster.image(), topic, name)) {
      shown.put("mirrored", true);
    }
    TopicConfigs.KEYS
        .find(name)
        .ifPresent(
            key ->
                shown
                    .put("allowed", key.allowed())
                    .put("choices", new JsonArray(SettingChanges.choices(key))));
    return shown;
  }

  private Future<JsonObject> change(Arguments wanted) {
    ConfigResource topic = ConfigResource.topic(wanted.text("topic"));
    return SettingChanges.apply(client, wanted, topic, TopicConfigs.KEYS);
  }

  private Future<JsonObject> older(Arguments asked) {
    String topic = asked.text("topic");
    Duration age = Duration.ofMillis(Math.max(0, asked.whole("ms")));
    return client
        .ask(
            asked.caller(),
            "The records of " + topic + " can't be counted.",
            gofka -> Tools.of(gofka).topics().recordsBefore(topic, Position.ago(age)))
        .map(records -> new JsonObject().put("records", records));
  }
}
