package io.gofka.tools.clusterfile.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.GroupConfigs;
import io.gofka.platform.config.TopicConfigs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;

/** Kafka's own parser says which spellings a broker takes, and how it tells them. */
class SettingsDifferenceTest {
  private static final List<String> SPELLINGS =
      List.of(
          "5",
          "+5",
          "005",
          " 5\t",
          "\u00015",
          "\u0665",
          "-1",
          "-01",
          "-0",
          "0.50",
          ".5",
          "1.",
          "5e-1",
          "+0.5",
          "0.5d",
          "0.5F",
          "0x1p-1",
          "0.1000000000000000000001",
          "1e-0004",
          "TRUE",
          " False ",
          "lz4",
          " lz4 ",
          "007",
          "compact , delete",
          " delete",
          "",
          " ",
          "0:1, 1:2");

  @Test
  void valueIsTheSameExactlyIfKafkaReadsItAsTheSame() {
    List<String> wrong = new ArrayList<>();
    Stream.concat(TopicConfigs.KEYS.keys().stream(), GroupConfigs.KEYS.keys().stream())
        .forEach(
            key -> {
              Map<String, String> told = new LinkedHashMap<>();
              SPELLINGS.forEach(it -> toldByKafka(key, it).ifPresent(text -> told.put(it, text)));
              told.forEach(
                  (written, own) -> {
                    for (String actual : new TreeSet<>(told.values())) {
                      var difference =
                          SettingsDifference.between(
                              Map.of(key.name(), written), Map.of(key.name(), actual));
                      if (difference.set().isEmpty() != actual.equals(own)) {
                        wrong.add("%s: '%s' and '%s'".formatted(key.type(), written, actual));
                      }
                    }
                  });
            });
    assertEquals(List.of(), wrong.stream().distinct().toList());
  }

  private static Optional<String> toldByKafka(ConfigKey<?> key, String written) {
    ConfigDef.Type type = ConfigDef.Type.valueOf(key.type().name());
    boolean isText = type == ConfigDef.Type.STRING || type == ConfigDef.Type.LIST;
    if (isText && !key.allows(written)) {
      return Optional.empty(); // No codec or policy is called 005.
    }
    try {
      return Optional.of(
          ConfigDef.convertToString(ConfigDef.parseType(key.name(), written, type), type));
    } catch (ConfigException refused) {
      return Optional.empty();
    }
  }
}
