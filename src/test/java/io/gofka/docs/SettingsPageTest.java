package io.gofka.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.NodeKeys;
import io.gofka.platform.config.AbsentSettings;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds docs/settings.md against the code. {@code -Dgofka.rewrite=true} writes it anew. */
class SettingsPageTest {
  private static final Path PAGE = Path.of("docs/settings.md");

  @TempDir private Path folder;

  @Test
  void pageExplainsEverySettingAsItsDefinitionDoes() throws IOException {
    GeneratedPage.assertCurrent(PAGE, SettingsPage.render());
  }

  @Test
  void pageShowsEverySettingWithTheDefaultOfTheCode() throws IOException {
    Map<String, String> expected = new TreeMap<>();
    for (ConfigKey<?> key : NodeKeys.ALL) {
      expected.put(key.name(), key.defaultText().orElse(""));
    }
    for (ConfigKey<?> key : AbsentSettings.all()) {
      expected.put("kafka." + key.name(), shown(key.defaultText()));
    }
    NodeConfig defaults = NodeConfigReader.read(Optional.empty(), Map.of());
    for (ConfigKey<?> key : BrokerConfigs.KEYS.keys()) {
      String text = defaults.kafka().text(key.name()).orElse("");
      expected.put("kafka." + key.name(), text.isEmpty() ? shown(key.defaultText()) : text);
    }
    SettingsPage.KAFKA_NODE_SETTINGS.keySet().forEach(name -> expected.put("kafka." + name, ""));
    expected.put("kafka.log.dirs", "");
    SettingsPage.BY_BROKERS.forEach(key -> expected.put("kafka." + key.name(), ""));
    assertEquals(expected, SettingsPage.defaults(Files.readString(PAGE)));
  }

  private static String shown(Optional<String> defaultText) {
    return defaultText.map(text -> text.isEmpty() ? "\"\"" : text).orElse("");
  }

  @Test
  void everySettingMadeAsThePageShowsItsDefaultChangesNothing() throws IOException {
    Map<String, String> defaults = SettingsPage.defaults(Files.readString(PAGE));
    defaults.values().removeIf(String::isEmpty);
    defaults.remove("kafka.allow.everyone.if.no.acl.found"); // Refused without an authorizer.
    Path file = folder.resolve("all.yaml");
    Files.writeString(
        file,
        defaults.entrySet().stream()
            .map(setting -> setting.getKey() + ": " + setting.getValue())
            .collect(Collectors.joining("\n")));
    NodeConfig all = NodeConfigReader.read(Optional.of(file), Map.of());
    SameConfig.assertSame(NodeConfigReader.read(Optional.empty(), Map.of()), all);
    List<String> withoutEffect =
        Stream.concat(BrokerConfigs.KEYS.keys().stream(), AbsentSettings.all().stream())
            .filter(key -> key.noEffect().isPresent())
            .map(ConfigKey::name)
            .filter(name -> defaults.containsKey("kafka." + name))
            .sorted()
            .toList();
    assertEquals(
        withoutEffect, all.kafka().settingsWithoutEffect().keySet().stream().sorted().toList());
  }
}
