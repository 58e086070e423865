package io.gofka.node.config;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.AbsentSettings;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigDescriptions;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.ConfigResource;
import io.gofka.support.InLongRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** For every secret broker setting: its value is not shown, whatever goes wrong with it. */
class SecretsTest {
  private static final String SECRET = "hunter2";

  @TempDir Path folder;

  static Stream<String> names() {
    return Stream.concat(BrokerConfigs.KEYS.keys().stream(), AbsentSettings.all().stream())
        .filter(ConfigKey::sensitive)
        .map(ConfigKey::name)
        .flatMap(name -> Stream.of(name, "listener.name.plaintext." + name, name + "x"));
  }

  private static void assertHidden(Object shown) {
    assertFalse(shown.toString().contains(SECRET), shown::toString);
  }

  private void assertHiddenInMistakes(String fileName, String text) throws IOException {
    Path file = Files.writeString(folder.resolve(fileName), text);
    try {
      assertHidden(NodeConfigReader.read(Optional.of(file), Map.of()));
    } catch (ConfigMistakesException refused) {
      assertHidden(refused.getMessage());
    }
  }

  @ParameterizedTest
  @MethodSource("names")
  @InLongRuns
  void notInMistakesOfFiles(String name) throws IOException {
    for (String value :
        List.of(SECRET, '"' + SECRET + '"', SECRET + " # new", '"' + SECRET, "*" + SECRET)) {
      assertHiddenInMistakes("server.properties", name + "=" + value + "\n");
      assertHiddenInMistakes("node.yaml", "kafka:\n  " + name + ": " + value + "\n");
    }
  }

  @ParameterizedTest
  @MethodSource("names")
  void notInDescriptionsRefusalsOrRecords(String name) {
    ConfigResource broker = ConfigResource.broker(1);
    Map<String, String> secret = Map.of(name, SECRET);
    BrokerConfig dynamic = BrokerConfig.DEFAULTS.withDynamic(secret, secret);
    assertHidden(ConfigDescriptions.describe(broker, secret, dynamic));
    assertHidden(dynamic.refusedDynamicValues());
    dynamic.refusedDynamicValues().forEach(error -> assertHidden(error.message()));
    if (BrokerConfigs.check(name, SECRET).isEmpty()) {
      assertHidden(ConfigDescriptions.describe(broker, Map.of(), BrokerConfig.of(secret)));
    }
    assertHidden(ToRecord.config(broker, name, Optional.of(SECRET)));
  }
}
