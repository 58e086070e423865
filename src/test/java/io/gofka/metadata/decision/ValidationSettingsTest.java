package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.TopicConfigs;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidationSettingsTest {
  private static final String LEVEL = "gofka.value.schema.validation";

  @ParameterizedTest
  @CsvSource({
    "none, confluent.value.schema.validation, true, 1",
    "id, redpanda.value.schema.id.validation, false, 1",
    "json, confluent.value.schema.validation, true, 1",
    "json, gofka.value.subject.name.strategy, RecordNameStrategy, 1",
    "id, confluent.value.subject.name.strategy, shop.OwnStrategy, 1",
    "payload, confluent.value.schema.validation, true, 0",
    "json, confluent.value.schema.validation, false, 0"
  })
  void settingsMustAgree(String level, String other, String value, int errors) {
    assertEquals(
        errors,
        TopicConfigs.validate(Map.of(LEVEL, level, other, value), BrokerConfig.DEFAULTS).size());
  }

  @Test
  void topicOfTheRegistryCannotValidate() {
    assertThrows(
        ApiException.class, () -> ValidationSettings.check("_schemas", Map.of(LEVEL, "id")));
  }
}
