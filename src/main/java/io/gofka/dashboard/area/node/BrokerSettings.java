package io.gofka.dashboard.area.node;

import io.gofka.client.ConfigResource;
import io.gofka.client.Setting.Source;
import io.gofka.client.admin.DescribedSetting;
import io.gofka.dashboard.area.topic.SettingChanges;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.UpdateMode;
import io.gofka.platform.security.Operation;
import io.gofka.tools.admin.Tools;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Shows and changes the settings of one broker, and the defaults of all brokers. */
final class BrokerSettings {
  private static final String ALL = "all";
  private static final Field BROKER =
      Field.required(
          "broker", Field.Type.TEXT, "Id of a broker, or all for the cluster's defaults.");

  /**
   * @param value empty if there is none, and for a secret
   */
  record Shown(
      String name,
      String value,
      Source source,
      String about,
      boolean readOnly,
      boolean secret,
      List<String> choices) {}

  private final Cluster cluster;
  private final ClientAnswers client;

  BrokerSettings(Cluster cluster, ClientAnswers client) {
    this.cluster = cluster;
    this.client = client;
  }

  List<Call> calls() {
    return List.of(
        new Call(
            "broker.settings",
            "GET",
            "/brokers/{broker}/settings",
            Access.FIGURES,
            Permission.onCluster(Operation.DESCRIBE_CONFIGS),
            "The settings of a broker or of all brokers, with their sources; without secrets.",
            List.of(BROKER),
            this::show),
        new Call(
            "broker.configure",
            "PUT",
            "/brokers/{broker}/settings",
            Access.COMMAND,
            Permission.onCluster(Operation.ALTER_CONFIGS),
            "Changes settings of a broker or of all brokers; others stay as they are.",
            List.of(BROKER, SettingChanges.SET, SettingChanges.RESET),
            this::change),
        new Call(
            "broker.losses",
            "POST",
            "/brokers/{broker}/settings/check",
            Access.FIGURES,
            Permission.onCluster(Operation.DESCRIBE_CONFIGS),
            "What new settings of a broker or of all brokers would delete. Changes nothing.",
            List.of(BROKER, SettingChanges.SET, SettingChanges.RESET),
            asked -> SettingChanges.check(client, asked, resource(asked), BrokerConfigs.KEYS)));
  }

  /** Only a broker itself answers for its settings. */
  private ConfigResource resource(Arguments asked) {
    String broker = asked.text("broker");
    if (broker.equals(ALL)) {
      return ConfigResource.allBrokers();
    }
    if (!broker.matches("\\d{1,9}") || cluster.image().broker(Integer.parseInt(broker)).isEmpty()) {
      throw Refused.notFound("There is no broker " + broker + ".");
    }
    if (!cluster.image().isActive(Integer.parseInt(broker))) {
      throw Refused.unavailable(
          "Broker "
              + broker
              + " is not running. Only a running broker shows and changes its settings.");
    }
    return ConfigResource.broker(Integer.parseInt(broker));
  }

  private Future<JsonObject> show(Arguments asked) {
    ConfigResource resource = resource(asked);
    return client
        .ask(
            asked.caller(),
            "The settings of " + resource + " can't be shown.",
            gofka -> Tools.of(gofka).describeSettings(resource))
        .map(told -> shown(told, asked.text("broker").equals(ALL)))
        .map(all -> new JsonObject().put("settings", RecordJson.list(all)));
  }

  /** Of the cluster's defaults, brokers tell only those that are set; the others are added. */
  private List<Shown> shown(Map<String, DescribedSetting> told, boolean ofAll) {
    SortedMap<String, Shown> all = new TreeMap<>();
    for (ConfigKey<?> key : BrokerConfigs.KEYS.keys()) {
      if (ofAll && key.updateMode() == UpdateMode.CLUSTER_WIDE && isOffered(key)) {
        all.put(
            key.name(),
            new Shown(
                key.name(),
                "",
                Source.DEFAULT,
                key.documentation(),
                false,
                key.sensitive(),
                SettingChanges.choices(key)));
      }
    }
    told.forEach(
        (name, it) ->
            all.put(
                name,
                new Shown(
                    name,
                    it.setting().value().orElse(""),
                    it.setting().source(),
                    it.setting().documentation(),
                    it.readOnly(),
                    it.secret(),
                    BrokerConfigs.KEYS.find(name).map(SettingChanges::choices).orElse(List.of()))));
    return List.copyOf(all.values());
  }

  /** The brokers of a polled cluster may lack Gofka's own settings. */
  private boolean isOffered(ConfigKey<?> key) {
    return !key.internal()
        && (cluster.gap(Gap.Part.INTERNALS).isEmpty() || !key.name().startsWith("gofka."));
  }

  private Future<JsonObject> change(Arguments wanted) {
    return SettingChanges.apply(client, wanted, resource(wanted), BrokerConfigs.KEYS);
  }
}
