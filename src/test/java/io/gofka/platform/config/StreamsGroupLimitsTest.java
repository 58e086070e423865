package io.gofka.platform.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamsGroupLimitsTest {
  private static List<String> names(List<ConfigError> errors) {
    return errors.stream().map(ConfigError::key).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "group.streams.task.offset.interval.ms, 15000, 14999",
    "group.streams.num.warmup.replicas, 20, 21"
  })
  void defaultMustBeWithinTheLimitForGroups(String name, String allowed, String refused) {
    assertEquals(List.of(), BrokerConfigs.validate(Map.of(name, allowed)));
    assertEquals(List.of(name), names(BrokerConfigs.validate(Map.of(name, refused))));
  }

  @Test
  void repeatedTagIsRefused() {
    String name = "streams.rack.aware.assignment.tags";
    assertEquals(List.of(), GroupConfigs.validate(Map.of(name, "a,b"), BrokerConfig.DEFAULTS));
    assertEquals(
        List.of(name), names(GroupConfigs.validate(Map.of(name, "a, a"), BrokerConfig.DEFAULTS)));
  }
}
