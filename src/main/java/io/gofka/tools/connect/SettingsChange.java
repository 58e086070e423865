package io.gofka.tools.connect;

import io.gofka.tools.connect.ConnectException.Kind;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Set;

/**
 * The settings of a new connector, or those that change of an existing connector. Its text has no
 * value.
 */
public record SettingsChange(
    String connector, boolean isNew, Map<String, String> set, Set<String> unset) {
  public static SettingsChange creating(String connector, Map<String, String> settings) {
    return new SettingsChange(connector, true, settings, Set.of());
  }

  public static SettingsChange changing(
      String connector, Map<String, String> set, Set<String> unset) {
    return new SettingsChange(connector, false, set, unset);
  }

  /**
   * The whole settings for the worker. A masked value that comes back unchanged keeps its secret.
   *
   * @param shown the current settings as users see them
   * @throws ConnectException for any other masked value
   */
  JsonObject applyTo(JsonObject current, Map<String, String> shown) {
    JsonObject next = current.copy();
    for (String name : unset) {
      if (!current.containsKey(name) || set.containsKey(name)) {
        throw invalid(
            name
                + (set.containsKey(name)
                    ? " is both set and unset."
                    : " isn't set, so it can't be unset."));
      }
      next.remove(name);
    }
    set.forEach(
        (name, value) -> {
          if (!ConnectorSecrets.isMasked(value)) {
            next.put(name, value);
          } else if (!value.equals(shown.get(name))) {
            throw invalid(name + " has a hidden part. Write its whole value, with the secret.");
          }
        });
    if (!set.getOrDefault(Connector.NAME, connector).equals(connector)) {
      throw invalid(
          "The setting name is '%s', but the connector is '%s'."
              .formatted(set.get(Connector.NAME), connector));
    }
    if (WorkerJson.text(next, Connector.CLASS).isBlank()) {
      throw invalid("A connector needs the setting " + Connector.CLASS + ".");
    }
    return next.put(Connector.NAME, connector);
  }

  /** What users are told once a worker has taken the change. */
  public String savedSentence() {
    return "Connector '" + connector + "' is " + (isNew ? "created." : "changed.");
  }

  private static ConnectException invalid(String message) {
    return new ConnectException(Kind.INVALID, message);
  }

  @Override
  public String toString() {
    return "settings of " + connector;
  }
}
