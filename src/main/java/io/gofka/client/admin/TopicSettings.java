package io.gofka.client.admin;

import io.gofka.client.Setting;
import io.gofka.common.ErrorCode;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of one of several topics that were asked for together.
 *
 * @param settings by name, without documentation; none if there is an error
 */
public record TopicSettings(String topic, ErrorCode error, Map<String, DescribedSetting> settings) {
  /** Empty if the setting has no value, or is not among the settings. */
  public Optional<String> value(String name) {
    return Optional.ofNullable(settings.get(name)).flatMap(it -> it.setting().value());
  }

  /** The values that are set for the topic itself. */
  public Map<String, String> own() {
    Map<String, String> own = new TreeMap<>();
    settings.forEach(
        (name, described) -> {
          if (described.setting().source() == Setting.Source.OWN) {
            described.setting().value().ifPresent(value -> own.put(name, value));
          }
        });
    return own;
  }
}
