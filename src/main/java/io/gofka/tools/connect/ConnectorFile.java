package io.gofka.tools.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads a connector's settings in the forms that Connect has: properties, a JSON object, or JSON
 * with {@code name} and {@code config}.
 */
public final class ConnectorFile {
  private static final String CONFIG = "config";

  private ConnectorFile() {}

  /**
   * @throws IllegalArgumentException with a reason that quotes no value
   */
  public static SortedMap<String, String> settings(byte[] content) {
    String text = new String(content, UTF_8).replaceFirst("^\\uFEFF", "");
    if (text.contains("\uFFFD")) {
      throw new IllegalArgumentException("it isn't in UTF-8");
    }
    return text.stripLeading().startsWith("{") ? ofJson(text) : ofProperties(text);
  }

  private static SortedMap<String, String> ofJson(String text) {
    JsonObject json;
    try {
      json = new JsonObject(text);
    } catch (DecodeException quotesTheText) {
      throw new IllegalArgumentException("it begins like JSON, but isn't valid JSON");
    }
    if (!(json.getValue(CONFIG) instanceof JsonObject config)) {
      return values(json);
    }
    SortedMap<String, String> settings = values(config);
    json.remove(CONFIG);
    values(json)
        .forEach(
            (key, value) -> {
              if (!key.equals(Connector.NAME)) {
                throw new IllegalArgumentException(
                    "it may have only name and config, but it has " + key);
              }
              if (!settings.computeIfAbsent(key, absent -> value).equals(value)) {
                throw new IllegalArgumentException("name and config.name differ");
              }
            });
    return settings;
  }

  /**
   * The settings in a JSON object.
   *
   * @throws IllegalArgumentException if a value is no text, number or switch
   */
  public static SortedMap<String, String> values(JsonObject json) {
    for (Map.Entry<String, Object> setting : json) {
      Object value = setting.getValue();
      if (value == null || value instanceof JsonObject || value instanceof JsonArray) {
        throw new IllegalArgumentException(setting.getKey() + " must be a text");
      }
    }
    return WorkerJson.settings(json);
  }

  private static SortedMap<String, String> ofProperties(String text) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(text));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    SortedMap<String, String> settings = new TreeMap<>();
    properties.forEach((name, value) -> settings.put(name.toString(), value.toString()));
    return settings;
  }
}
