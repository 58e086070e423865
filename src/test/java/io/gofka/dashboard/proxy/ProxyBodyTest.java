package io.gofka.dashboard.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.proxy.ProxyBody.Format;
import java.util.Collections;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ProxyBodyTest {
  static Stream<String> values() {
    return Stream.of(
        "19.90",
        "-0",
        "1E+999",
        "9".repeat(5_000),
        "true",
        "\"\"",
        "[ ]",
        "\"You have {n} 🐞 \\u00e4 \\ud800 \\\"\"",
        "{ \"a\" : 1.0,\r\n\"a\": [null] }",
        "\"" + "ä".repeat(100_000) + "\"");
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("values")
  void jsonKeepsItsBytes(String json) {
    String body =
        "\uFEFF{\"records\":[{\"key\":@,\"value\":@},{\"key\" : @ ,\"value\":\n\t@\n}],\"key_schema\":null}"
            .replace("@", json);

    assertEquals(
        Collections.nCopies(4, json),
        ProxyBody.read(body.getBytes(UTF_8), Format.JSON, OptionalLong.empty()).stream()
            .flatMap(entry -> Stream.of(entry.key(), entry.value()))
            .map(bytes -> new String(bytes, UTF_8))
            .toList());
  }

  private static void assertRefused(String expected, byte[] body) {
    Refused refused =
        assertThrows(Refused.class, () -> ProxyBody.read(body, Format.BINARY, OptionalLong.of(1)));
    String told = ProxyCodes.of(refused) + " " + refused.getMessage();
    assertTrue(told.startsWith(expected), told);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      '' | 422 The body must be an object
      {"records":[{} | 400 The text is not valid JSON
      {"records":[]} | 422 records may not be empty
      {"records":[{}]} {} | 422 The body must be one object
      {"records":[{},7]} | 422 records[1] must be an object
      {"records":[{}],"value_schema_id":7} | 422 value_schema_id is not supported
      {"records":[{"headers":[]}]} | 422 records[0].headers is not supported
      {"records":[{"value":"","value":""}]} | 422 records[0].value is there twice
      {"records":[{"value":"a b"}]} | 422 records[0].value is not base64
      {"records":[{"key":1234}]} | 422 records[0].key must be a string
      {"records":[{"partition":1.5}]} | 422 records[0].partition must be a whole number
      {"records":[{"partition":2}]} | 422 records[0].partition is 2, but the path
      """)
  void mistakeIsRefusedByName(String body, String expected) {
    assertRefused(expected, body.getBytes(UTF_8));
  }

  @Test
  void otherEncodingsAndTooManyRecordsAreRefused() {
    assertRefused("400 The body is not in UTF-8", new byte[] {'"', (byte) 0xe4, '"'});
    assertRefused(
        "413", ("{\"records\":[{}" + ",{}".repeat(ProxyBody.MAX_RECORDS) + "]}").getBytes(UTF_8));
  }
}
