package io.gofka.tools.connect;

import io.gofka.tools.connect.ConnectException.Kind;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of a new connector, or those that change of an existing connector. Its text has no
 * value.
 *
 * @param secrets the names of settings that are secret, whatever their plugin says
 */
public record SettingsChange(
    String connector,
    boolean isNew,
    Map<String, String> set,
    Set<String> unset,
    Set<String> secrets) {
  private static final Pattern DESTINATION =
      Pattern.compile(
          "(?i)(?:^connector\\.class|ur[li]s?|host(?:name)?s?|servers?|endpoint|(?<![a-z])port|proxy)$");

  /** Whether a setting's name says that it decides who gets the connector's secrets. */
  public static boolean isDestination(String name) {
    return DESTINATION.matcher(name).find();
  }

  public static SettingsChange creating(String connector, Map<String, String> settings) {
    return new SettingsChange(connector, true, settings, Set.of(), Set.of());
  }

  public static SettingsChange changing(
      String connector, Map<String, String> set, Set<String> unset) {
    return new SettingsChange(connector, false, set, unset, Set.of());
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
    requireSecretsAgain(current, next, shown);
    return next.put(Connector.NAME, connector);
  }

  /** Otherwise a user could have a hidden password sent to a host of that user's choice. */
  private void requireSecretsAgain(JsonObject current, JsonObject next, Map<String, String> shown) {
    List<String> kept =
        shown.keySet().stream()
            .filter(
                name ->
                    next.containsKey(name)
                        && ConnectorSecrets.isMasked(set.getOrDefault(name, shown.get(name))))
            .toList();
    Optional<String> moved =
        Stream.concat(set.keySet().stream(), unset.stream())
            .filter(
                name ->
                    isDestination(name)
                        && !Objects.equals(current.getValue(name), next.getValue(name)))
            .findFirst();
    if (moved.isPresent() && !kept.isEmpty()) {
      throw invalid(
          "%s decides who gets the connector's secrets. To change it, also give %s again."
              .formatted(moved.get(), String.join(", ", kept)));
    }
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
