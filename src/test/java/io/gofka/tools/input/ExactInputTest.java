package io.gofka.tools.input;

import static io.gofka.tools.input.Records.TOPIC;
import static io.gofka.tools.input.Records.sent;
import static io.gofka.tools.input.Records.utf8;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.tools.input.JsonLines.MissingValue;
import io.gofka.tools.inspect.DataFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What produce reads is sent as it is, or refused. */
class ExactInputTest {
  private final List<String> warnings = new ArrayList<>();

  private JsonLines lines(DataFormat value, Optional<MissingValue> missing) {
    return new JsonLines(
        TOPIC, DataFormat.AUTO, value, false, missing, LineSchemas.NONE, warnings::add);
  }

  private EncodedRecord read(byte[] line) throws BadLineException {
    return sent(lines(DataFormat.AUTO, Optional.empty()).read(line));
  }

  private static List<String> headers(EncodedRecord record) {
    return record.headers().stream()
        .map(
            it ->
                it.name() + "=" + (it.value() == null ? null : new String(it.value(), ISO_8859_1)))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0.00000001",
        "-0",
        "1e3",
        "[-0.0,1.10,123456789012345678901234567890]",
        "{\"a\":1,\"a\":\"\\ud800 , : \\\\\"}"
      })
  void jsonValueKeepsItsSpelling(String value) throws BadLineException {
    assertEquals(value, new String(read(utf8("{\"value\": " + value + " }")).value(), UTF_8));
  }

  @Test
  void escapesBecomeTheirCharacters() throws BadLineException {
    assertArrayEquals(
        utf8("ë𝄞\n\"/\\ë"),
        read(utf8("{\"value\":\"\\u00eb\\ud834\\udd1e\\n\\\"\\/\\\\ë\"}")).value());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"key":"a"}                                  | --missing-value tombstone
          {"value":"a","value":"b"}                    | 'value' twice
          {"value":"a","payload":"b"}                  | both 'value' and 'payload'
          {"value":"\\ud800"}                          | half of a surrogate pair
          {"value":"a","headers":"a=b"}                | write "headers":{"a":"b"}
          {"value":"a","headers":["a=b","c=d"]}        | write "headers":{"a":"b"}
          {"payload":"a","headers":["a"]}              | write "headers":{"a":"b"}
          {"value":"a","headers":[{"name":"a","v":1}]} | unknown field 'v'
          {"value":"a","headers":[{"name":{}}]}        | a header has no name
          {"value":"a","timestamp":1767258840}         | seconds: multiply it by 1000
          {"value":"a","timestamp":1767258840.5}       | seconds: multiply it by 1000
          {"value":"a","timestamp":1767258840000000}   | microseconds or nanoseconds
          {"value":"a","timestamp":"+999999999-01-01T00:00Z"} | neither a time
          """)
  void whatWouldBeChangedIsRefusedWithItsRemedy(String line, String remedy) {
    String why = assertThrows(BadLineException.class, () -> read(utf8(line))).getMessage();
    assertTrue(why.contains(remedy), why);
  }

  @Test
  void jsonInAnotherCharsetIsRefused() {
    assertThrows(BadLineException.class, () -> read("{\"value\":\"Zoë\"}".getBytes(ISO_8859_1)));
  }

  @Test
  void byteThatTheCharsetLacksIsNotReplaced() throws IOException, BadLineException {
    LineReader lines =
        LineReader.of(
            new ByteArrayInputStream(new byte[] {'a', (byte) 0x81, '\n', (byte) 0x80}),
            Optional.of(Charset.forName("windows-1252")));
    byte[] first = lines.next().orElseThrow();
    assertThrows(BadLineException.class, () -> LineFormat.text(first));
    assertArrayEquals(utf8("€"), lines.next().orElseThrow());
  }

  @Test
  void repeatedHeadersStay() throws BadLineException {
    assertEquals(
        List.of("a=1", "a=2"),
        headers(read(utf8("{\"value\":1,\"headers\":{\"a\":1,\"a\":\"2\"}}"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"T10:14:00+0100", "T10:14+01", " 10:14:00 +0100", "T03:44:00.000-05:30"})
  void zoneIsReadInItsUsualForms(String time) throws BadLineException {
    String line = "{\"value\":1,\"timestamp\":\"2026-01-01" + time + "\"}";
    assertEquals(Records.NOW, read(utf8(line)).timestampMs());
  }

  /** kcat 1.7.1 writes bytes that are no UTF-8 into its strings as they are. */
  @Test
  void lineOfKcatKeepsEveryByte() throws BadLineException {
    String line =
        """
        {"topic":"t","partition":0,"offset":3,"tstype":"create","ts":1767258840,"broker":1,\
        "headers":["a","b","a",null,"bin","ÿ\\u0002"],"key":null,"payload":"a\\u0000þÃ"}""";
    EncodedRecord record = read(line.getBytes(ISO_8859_1));
    assertNull(record.key());
    assertArrayEquals(new byte[] {'a', 0, (byte) 0xFE, (byte) 0xC3}, record.value());
    assertEquals(List.of("a=b", "a=null", "bin=ÿ\2"), headers(record));
    assertEquals(1_767_258_840, record.timestampMs());
  }

  @Test
  void headersOfRpkHaveKeys() throws BadLineException {
    String line =
        "{\n  \"value\": \"v\",\n  \"headers\": [\n {\"key\": \"a\", \"value\": \"b\"}]\n}";
    assertEquals(List.of("a=b"), headers(read(utf8(line))));
  }

  @Test
  void missingValueIsWhatTheUserSays() throws BadLineException {
    byte[] line = utf8("{\"key\":\"a\"}");
    assertNull(
        sent(lines(DataFormat.AUTO, Optional.of(MissingValue.TOMBSTONE)).read(line)).value());
    assertArrayEquals(
        new byte[0],
        sent(lines(DataFormat.AUTO, Optional.of(MissingValue.EMPTY)).read(line)).value());
  }

  @Test
  void tombstoneStaysOneAmongValuesInJson() throws BadLineException {
    assertNull(
        sent(lines(DataFormat.JSON, Optional.empty()).read(utf8("{\"value\":null}"))).value());
  }

  @Test
  void whatIsLostAlreadyOrCantBeStoredIsWarnedOf() throws BadLineException {
    read(utf8("{\"value\":\"a\",\"timestamp\":1767258840123}"));
    assertEquals(List.of(), warnings);
    read(utf8("{\"value\":\"\\ufffd\",\"timestamp\":\"2026-01-01T09:14:00.1234Z\"}"));
    assertEquals(2, warnings.size(), warnings::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          AAAABQ==                                | --value-format base64
          AAAAAAEC                                | --value-format base64
          {"topic":"a","offset":1,"payload":"b"}  | add --json
          {                                       | --whole
          [{"id": 1,                              | --whole
          a\0b                                    | UTF-16LE
          test                                    |
          0123456789abcdef0123456789abcdef        |
          [INFO] a, b,                            |
          {"topic":"news","value":1}              |
          """)
  void linesThatSeemToBeNoTextAreWarnedOf(String line, String remedy) {
    Optional<String> warning = LineWarnings.of("value", line);
    assertEquals(remedy != null, warning.isPresent(), warning::toString);
    warning.ifPresent(text -> assertTrue(text.contains(remedy), text));
  }

  private static List<String> pieces(String input) throws IOException {
    JsonReader reader = new JsonReader(new ByteArrayInputStream(utf8(input)));
    List<String> pieces = new ArrayList<>();
    try {
      for (var next = reader.next(); next.isPresent(); next = reader.next()) {
        pieces.add(reader.place() + " " + new String(next.get(), UTF_8).replaceAll("\\s", ""));
      }
    } catch (BadLineException bad) {
      pieces.add(bad.getMessage());
    }
    return pieces;
  }

  @Test
  void objectsMayBeFormattedOrInArrays() throws IOException {
    assertEquals(
        List.of(
            "line 1 {\"a\":[{}]}",
            "line 7 {\"}\\\"\":1}",
            "line 8, element 1 {}",
            "line 9, element 2 [1,2]"),
        pieces("{\r\n\"a\": [\r\n{}\r\n]\r\n}\r\n\r\n{\"}\\\"\":1}\n[ {},\n[1,2] ]\n[]"));
  }

  @Test
  void objectThatIsCutOffTakesNoOtherWithIt() throws IOException {
    assertEquals(
        List.of("line 1 {\"a\":", "line 2 {\"b", "line 3 x{", "line 4 {}"),
        pieces("{\"a\":\n{\"b\nx {\n{}"));
    assertEquals(
        List.of("line 1, element 1 {}", "the input ends before its array is closed"),
        pieces("[{},"));
  }
}
