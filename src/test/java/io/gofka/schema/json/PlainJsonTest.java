package io.gofka.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainJsonTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "7b007d00", "007b007d", "efbbbf7b7d", "22c08022", "7b7d7b7d"})
  void onlyOneValueInUtf8IsJson(String hex) {
    assertThrows(
        IllegalArgumentException.class, () -> PlainJson.read(HexFormat.of().parseHex(hex), 0));
  }

  @Test
  void valuesAreBoundedButTextIsNot() {
    String many = "1,".repeat(PlainJson.MAX_VALUES);
    byte[] array = ("[" + many + "1]").getBytes(UTF_8);
    assertThrows(IllegalArgumentException.class, () -> PlainJson.read(array, 0));
    assertEquals('"' + many, PlainJson.read(("\"\\\"" + many + '"').getBytes(UTF_8), 0).asText());
  }
}
