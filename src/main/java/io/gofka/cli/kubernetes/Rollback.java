package io.gofka.cli.kubernetes;

import io.gofka.common.SettingValues;
import io.gofka.tools.admin.Retention;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * Keeps a rollback from giving the brokers defaults that delete more records. It asks only
 * Kubernetes, because the rollback may be meant to repair the cluster.
 */
final class Rollback {
  private Rollback() {}

  /**
   * @param installed the chart's settings for retention and compaction now, as a JSON object
   * @param former the same in the revision that Helm goes back to
   */
  static void check(String installed, String former) {
    Retention now;
    Retention next;
    try {
      now = read(installed);
      next = read(former);
    } catch (NumberFormatException mistake) {
      return; // A rollback is the way out of an upgrade with such a value.
    }
    Optional<String> setting = next.deletesMoreThan(now);
    if (setting.isPresent()) {
      throw new StepFailed(
          "Nothing is changed: the rollback would change kafka.%s from %s to %s, which can delete records. Run helm upgrade with the values that you want."
              .formatted(
                  Retention.brokerSetting(setting.get()),
                  now.text(setting.get()),
                  next.text(setting.get())));
    }
  }

  private static Retention read(String json) {
    JsonObject settings = new JsonObject(json);
    return Retention.ofBroker(
        name ->
            Optional.ofNullable(settings.getValue("kafka." + name))
                .map(value -> SettingValues.parse(name, value.toString())));
  }
}
