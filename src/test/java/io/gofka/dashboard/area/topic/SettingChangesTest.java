package io.gofka.dashboard.area.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.ConfigResource;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.ConfigSet;
import io.gofka.platform.config.TopicConfigs;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingChangesTest {
  @ParameterizedTest
  @CsvSource({
    "retention.ms, 1y, “1y”; a duration may have the units",
    "retention.bytes, 1G, “1G”; a size may have a unit",
    "segment.bytes, 1kB, “1000”.",
    "cleanup.policy, shred, “shred”."
  })
  void refusalNamesTheUnitsIfTheUnitIsUnknown(String name, String value, String text) {
    Arguments wanted =
        Arguments.of(List.of(SettingChanges.SET), JsonObject.of("set", JsonObject.of(name, value)));
    ConfigResource topic = ConfigResource.topic("orders");

    Refused refused =
        assertThrows(
            Refused.class,
            () -> SettingChanges.apply(/* client= */ null, wanted, topic, TopicConfigs.KEYS));

    assertTrue(refused.getMessage().contains(text), refused::getMessage);
  }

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
