package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonEqualityTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      {"a":1,"b":["ü"]}     | {"b": ["\\u00fc"], "a": 1} | true
      [19.90,1.0E2]         | [19.9,100]                  | true
      1234567890123456789   | 1234567890123456800         | true
      1234567890123456789   | 1234567890123456788         | false
      {"a":1,"secret":"x"}  | {"a":1}                     | false
      {"a":1}               | {"a":"1"}                   | false
      {"a":[1,2]}           | {"a":[2,1]}                 | false
      """)
  void onlyAnEditMakesADifference(String original, String passed, boolean isSame) {
    assertEquals(isSame, JsonEquality.holds(original.getBytes(UTF_8), passed.getBytes(UTF_8)));
  }
}
