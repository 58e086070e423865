package io.gofka.dashboard.area.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.ConfigSet;
import io.gofka.platform.config.TopicConfigs;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettingChangesTest {
  @Test
  void settingWithFewValuesOffersThem() {
    assertEquals(
        List.of("CreateTime", "LogAppendTime"),
        SettingChanges.choices(TopicConfigs.KEYS.find("message.timestamp.type").orElseThrow()));
  }

  @Test
  void choicesAreExactlyTheValuesThatTheDescriptionLists() {
    for (ConfigSet keys : List.of(BrokerConfigs.KEYS, TopicConfigs.KEYS)) {
      for (ConfigKey<?> key : keys.keys()) {
        List<String> choices = SettingChanges.choices(key);
        choices.forEach(word -> assertTrue(key.allows(word), key.name() + "=" + word));
        if (key.allowed().matches("one of \\S+(, \\S+)*")) {
          assertEquals(key.allowed(), "one of " + String.join(", ", choices));
        }
      }
    }
  }
}
