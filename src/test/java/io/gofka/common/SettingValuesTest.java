package io.gofka.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

class SettingValuesTest {
  @ParameterizedTest
  @CsvFileSource(resources = "/units.csv", delimiter = '|')
  void unitsAreConvertedAndOtherTextsStay(String name, String texts, String value) {
    for (String text : texts.split(";", -1)) {
      assertEquals(value.equals("-") ? text : value, SettingValues.parse(name, text), text);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "retention.ms, 604800000, 7d",
    "retention.ms, 10001000, 10001s",
    "retention.bytes, 10737418240, 10GiB",
    "retention.bytes, 10738466816, 10241MiB"
  })
  void valueGetsTheLargestUnitThatKeepsItExact(String name, String value, String text) {
    assertEquals(text, SettingValues.withUnit(name, value));
    assertEquals(value, SettingValues.parse(name, text));
  }
}
