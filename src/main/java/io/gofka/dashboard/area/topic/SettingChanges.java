package io.gofka.dashboard.area.topic;

import io.gofka.client.ConfigResource;
import io.gofka.client.value.NamedResource;
import io.gofka.common.SettingValues;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.CallsShell;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.ConfigSet;
import io.gofka.platform.config.ConfigType;
import io.gofka.platform.config.ValueForm;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.loss.LossCheck;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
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

  /** The two steps of a check end before the call does. */
  private static final Duration CHECK_LIMIT = Duration.ofMillis(CallsShell.TIMEOUT_MS).dividedBy(3);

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
    String undone = "The settings of " + owner(resource) + " were not changed.";
    Change change = Change.of(wanted, keys, undone);
    // In one request: a topic that has only half of its new settings could delete records.
    return client
        .change(
            wanted.caller(),
            undone,
            gofka -> Tools.of(gofka).settings().alter(resource, change.set(), change.reset()))
        .map(done -> new JsonObject().put("changed", change.set().size() + change.reset().size()));
  }

  /** Says what {@link #apply} would delete. */
  public static Future<JsonObject> check(
      ClientAnswers client, Arguments wanted, ConfigResource resource, ConfigSet keys) {
    String undone = "The new settings of " + owner(resource) + " can't be checked.";
    Change change = Change.of(wanted, keys, undone);
    return client
        .ask(
            wanted.caller(),
            undone,
            gofka ->
                new LossCheck(Tools.of(gofka), CHECK_LIMIT)
                    .ofSettings(resource, change.set(), change.reset()))
        .map(
            losses ->
                JsonObject.of(
                    "warnings",
                    new JsonArray(losses.sentences()),
                    "deletes",
                    losses.areImminent()));
  }

  private static String owner(ConfigResource resource) {
    NamedResource named = NamedResource.of(resource);
    return named.kind() == NamedResource.Kind.TOPIC ? named.name() : named.toString();
  }

  private record Change(Map<String, String> set, Set<String> reset) {
    static Change of(Arguments wanted, ConfigSet keys, String undone) {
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
      changed.keySet().removeAll(reset);
      return new Change(changed, reset);
    }
  }

  private static void refuse(String undone, ConfigKey<?> key, String value) {
    String hint = SettingValues.unitHint(key.name(), value);
    throw new Refused(
        "%s %s must be %s, not “%s”%s.".formatted(undone, key.name(), key.allowed(), value, hint));
  }
}
