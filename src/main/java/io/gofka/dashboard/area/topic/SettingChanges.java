package io.gofka.dashboard.area.topic;

import io.gofka.client.ConfigResource;
import io.gofka.client.value.NamedResource;
import io.gofka.common.SettingValues;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.ConfigSet;
import io.gofka.platform.config.ConfigType;
import io.gofka.platform.config.ValueForm;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What the calls about the settings of topics and of brokers share. */
public final class SettingChanges {
  public static final Field SET =
      Field.optional("set", Field.Type.OBJECT, "New values by Kafka's names.");
  public static final Field RESET =
      Field.optional("reset", Field.Type.LIST, "Names of settings that lose their own value.");

  private SettingChanges() {}

  /** All values that are allowed, when there are few. */
  public static List<String> choices(ConfigKey<?> key) {
    if (key.type() == ConfigType.BOOLEAN) {
      return List.of("false", "true");
    }
    return key.form() instanceof ValueForm.Choice choice ? choice.words() : List.of();
  }

  /** Carries out the fields {@link #SET} and {@link #RESET}. */
  public static Future<JsonObject> apply(
      ClientAnswers client, Arguments wanted, ConfigResource resource, ConfigSet keys) {
    NamedResource named = NamedResource.of(resource);
    String owner = named.kind() == NamedResource.Kind.TOPIC ? named.name() : named.toString();
    String undone = "The settings of " + owner + " were not changed.";
    Map<String, String> changed = new TreeMap<>();
    for (Map.Entry<String, Object> each : wanted.object("set")) {
      changed.put(
          each.getKey(), SettingValues.parse(each.getKey(), String.valueOf(each.getValue())));
      keys.find(each.getKey())
          .filter(key -> !key.sensitive() && key.check(changed.get(each.getKey())).isPresent())
          .ifPresent(key -> refuse(undone, key, changed.get(each.getKey())));
    }
    Set<String> reset = new HashSet<>();
    wanted.list("reset").forEach(name -> reset.add(String.valueOf(name)));
    if (changed.isEmpty() && reset.isEmpty()) {
      throw new Refused(undone + " No setting was named.");
    }
    String notReset = changed.isEmpty() ? undone : "The new values are set, but none was reset.";
    return client
        .ask(wanted.caller(), undone, gofka -> gofka.admin().ensureSettings(resource, changed))
        .compose(
            set ->
                client.ask(
                    wanted.caller(),
                    notReset,
                    gofka -> gofka.admin().ensureDefaults(resource, reset)))
        .map(done -> new JsonObject().put("changed", changed.size() + reset.size()));
  }

  private static void refuse(String undone, ConfigKey<?> key, String value) {
    String hint = SettingValues.unitHint(key.name(), value);
    throw new Refused(
        "%s %s must be %s, not “%s”%s.".formatted(undone, key.name(), key.allowed(), value, hint));
  }
}
