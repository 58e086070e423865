package io.gofka.dashboard.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.proxy.ProxyBody.Entry;
import io.gofka.dashboard.proxy.ProxyBody.Format;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
  void jsonKeepsItsBytesAlsoInKeysIfTheSettingIsOff(String json) {
    String body =
        "\uFEFF{\"records\":[{\"key\":@,\"value\":@},{\"key\" : @ ,\"value\":\n\t@\n}],\"key_schema\":null}"
            .replace("@", json);

    assertEquals(
        Collections.nCopies(4, json),
        read(body.getBytes(UTF_8), Format.JSON, new ProxySettings(1 << 20, 2, false)).stream()
            .flatMap(entry -> Stream.of(entry.key(), entry.value()))
            .map(bytes -> new String(bytes, UTF_8))
            .toList());
  }

  private static void assertRefused(String expected, byte[] body) {
    Refused refused =
        assertThrows(Refused.class, () -> read(body, Format.BINARY, ProxySettings.DEFAULT));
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
      {"records":[{"größe":1}]} | 422 records[0].größe is not supported
      {"records":[{}],"records":[{}]} | 422 records is there twice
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
        "413",
        ("{\"records\":[{}" + ",{}".repeat(ProxySettings.DEFAULT_MAX_RECORDS) + "]}")
            .getBytes(UTF_8));
  }

  private static List<Entry> read(byte[] bytes, Format format, ProxySettings settings) {
    var body = new ProxyBody(Buffer.buffer(bytes), format, OptionalLong.of(1), settings);
    return Stream.generate(body::next).takeWhile(Optional::isPresent).map(Optional::get).toList();
  }

  /** The parser reads some thousand characters at a time, and a value may end at any of them. */
  @Test
  void jsonKeepsItsBytesAtEveryPlaceOfALongBody() {
    List<String> kinds = List.of("%s", "-%s.50", "\"ü%s\"", "[%s ]", "true", "{\"ä\": %s}");
    List<String> values =
        IntStream.range(0, 100_000)
            .mapToObj(i -> kinds.get(i % kinds.size()).formatted(i))
            .toList();
    String body =
        values.stream()
            .collect(Collectors.joining("},{\"value\":", "{\"records\":[{\"value\":", "}]}"));

    assertEquals(
        values,
        read(body.getBytes(UTF_8), Format.JSON, ProxySettings.DEFAULT).stream()
            .map(entry -> new String(entry.value(), UTF_8))
            .toList());
  }

  private static Entry withConfluentKeys(String json, Format format) {
    String body = "{\"records\":[{\"key\":@,\"value\":@}]}".replace("@", json);
    return read(body.getBytes(UTF_8), format, ProxySettings.DEFAULT).get(0);
  }

  /** The literal results notice if an upgrade of Jackson would move keys to other partitions. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      {"id": 7}                      | {"id":7}
      "M\\u00fcller"                 | "Müller"
      {"b":1, "a":[2 ], "b":{"c":3}} | {"b":{"c":3},"a":[2]}
      [1.10, 1e2, 12345678.0, 1E-4]  | [1.1,100.0,1.2345678E7,1.0E-4]
      [-0, -0.0, 1e999, 0.10000000000000000001] | [0,-0.0,"Infinity",0.1]
      123456789012345678901234567890 | 123456789012345678901234567890
      "a\\/b \\u0041 \\u000a \\u001f" | "a/b A \\n \\u001F"
      {"🐞":"🐞 \\ud800"}            | {"\\uD83D\\uDC1E":"\\uD83D\\uDC1E \\uD800"}
      """)
  void keysGetTheFormOfConfluentsProxy(String sent, String stored) throws IOException {
    var jackson = new ObjectMapper();
    Entry entry = withConfluentKeys(sent, Format.JSON);

    assertArrayEquals(
        jackson.writeValueAsBytes(jackson.readTree(sent.getBytes(UTF_8))), entry.key());
    assertEquals(stored, new String(entry.key(), UTF_8));
    assertEquals(sent, new String(entry.value(), UTF_8));
  }

  @Test
  void otherKeysStayAndWhatHasNoSuchFormIsRefused() {
    assertNull(withConfluentKeys("null", Format.JSON).key());
    assertEquals("[ ]", new String(withConfluentKeys("\"WyBd\"", Format.BINARY).key(), UTF_8));
    for (String key : List.of("9".repeat(5_000), "[" + " ".repeat(ConfluentJson.MAX_BYTES) + "]")) {
      Refused refused = assertThrows(Refused.class, () -> withConfluentKeys(key, Format.JSON));
      assertTrue(refused.getMessage().startsWith("records[0].key"), refused.getMessage());
    }
  }
}
