package io.gofka.tools.input;

import static io.gofka.tools.input.Records.TOPIC;
import static io.gofka.tools.input.Records.printed;
import static io.gofka.tools.input.Records.sent;
import static io.gofka.tools.input.Records.utf8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.tools.inspect.DataFormat;
import io.gofka.tools.inspect.JsonPrinter;
import io.gofka.tools.inspect.RecordDecoder;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class JsonLinesTest {
  private static final JsonLines LINES = lines(false);

  private static JsonLines lines(boolean keepPartitions) {
    return new JsonLines(
        TOPIC,
        DataFormat.AUTO,
        DataFormat.AUTO,
        keepPartitions,
        Optional.empty(),
        LineSchemas.NONE,
        warning -> {});
  }

  private static EncodedRecord read(String line) throws BadLineException {
    return sent(LINES.read(utf8(line)));
  }

  @Test
  void recordIsOneReadableLine() {
    assertEquals(
        "{\"topic\":\"orders\",\"partition\":3,\"offset\":4711,"
            + "\"timestamp\":\"2026-01-01T09:14:00Z\",\"key\":\"ann\",\"value\":\"a\\nb €\","
            + "\"headers\":[{\"name\":\"source\",\"value\":\"web\"}]}\n",
        printed(
            new JsonPrinter(new RecordDecoder(DataFormat.AUTO, DataFormat.AUTO)),
            Records.read(utf8("ann"), utf8("a\nb €"), new Header("source", utf8("web")))));
  }

  @Test
  void dataThatIsNoTextHasItsFormatBesideIt() {
    assertEquals(
        "{\"topic\":\"orders\",\"partition\":3,\"offset\":4711,"
            + "\"timestamp\":\"2026-01-01T09:14:00Z\",\"key\":5,\"keyFormat\":\"int32\","
            + "\"value\":{\"cents\":1.10},\"valueFormat\":\"json\",\"headers\":[]}\n",
        printed(
            new JsonPrinter(new RecordDecoder(DataFormat.INT32, DataFormat.JSON)),
            Records.read(new byte[] {0, 0, 0, 5}, utf8("{ \"cents\": 1.10 }"))));
  }

  /** What a pipe from consume to produce relies on, whatever the formats are. */
  @ParameterizedTest
  @EnumSource
  void everyRecordComesBackAsItWas(DataFormat format) throws BadLineException {
    Random random = new Random(7);
    List<byte[]> data =
        List.of(
            utf8(""),
            utf8("text"),
            utf8("17"),
            utf8("\"quoted\""),
            utf8("{\"a\":[1,2.50,null],\"b\":123456789012345678901234567890}"),
            utf8("null"),
            utf8("€ 𝄞\u2028\r\n\t"),
            new byte[] {0, 0, 0, 5},
            new byte[] {-1, -2, -3, -4, -5, -6, -7, -8},
            new byte[] {(byte) 0xC3},
            random
                .ints(300)
                .collect(
                    java.io.ByteArrayOutputStream::new,
                    java.io.ByteArrayOutputStream::write,
                    (a, b) -> {})
                .toByteArray());
    for (byte[] each : data) {
      assertSame(Records.read(each, each, new Header("h", each), new Header("h", null)), format);
      assertSame(Records.read(null, each), format);
      assertSame(Records.read(each, null), format);
    }
  }

  private static void assertSame(KafkaRecord<byte[], byte[]> record, DataFormat format)
      throws BadLineException {
    String line = printed(new JsonPrinter(new RecordDecoder(format, format)), record);
    assertEquals(1, line.lines().count(), line);
    EncodedRecord copy = read(line);
    assertArrayEquals(record.key(), copy.key(), line);
    assertArrayEquals(record.value(), copy.value(), line);
    assertEquals(record.timestamp().toEpochMilli(), copy.timestampMs());
    assertEquals(-1, copy.partition());
    assertEquals(record.headers().size(), copy.headers().size());
    for (int i = 0; i < copy.headers().size(); i++) {
      assertEquals(record.headers().get(i).name(), copy.headers().get(i).name());
      assertArrayEquals(record.headers().get(i).value(), copy.headers().get(i).value());
    }
  }

  @Test
  void shortFormsAreEnoughForLinesThatAreWrittenByHand() throws BadLineException {
    EncodedRecord record =
        read("{\"value\": {\"a\": 1}, \"headers\": {\"x\": \"y\"}, \"timestamp\": 5}");
    assertArrayEquals(utf8("{\"a\":1}"), record.value());
    assertArrayEquals(utf8("y"), record.headers().get(0).value());
    assertEquals(5, record.timestampMs());
    assertEquals(Records.NOW + 1, read("{\"value\":\"a\"}").timestampMs());
  }

  @Test
  void partitionsAreKeptOnlyOnDemand() throws BadLineException {
    byte[] line = utf8("{\"value\":\"a\",\"partition\":2}");
    assertEquals(-1, sent(LINES.read(line)).partition());
    assertEquals(2, sent(lines(true).read(line)).partition());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          hello             | not JSON: Unrecognized token 'hello' at column 1
          {"value":"a"} {}  | not JSON: Trailing token at column 15
          ["a"]             | not a JSON object with fields such as key and value; without --json, each line is a value
          {"id":7}          | unknown field 'id'; without --json, each line is a value, and with --whole the file is one
          {"value":"a","valueFormat":"int32"} | the value is not a whole number from -2147483648 to 2147483647: 'a'
          {"key":"a","keyFormat":"avro"}      | the key is of an unknown format: 'avro'
          {"value":"a","timestamp":"soon"}    | the timestamp is neither a time such as 2026-01-01T09:14:00Z nor a number of milliseconds since 1970: "soon"
          {"value":"a","headers":[{"value":"x"}]} | a header has no name
          """)
  void linesThatAreWrongAreExplained(String line, String why) {
    assertEquals(why, assertThrows(BadLineException.class, () -> read(line)).getMessage());
  }
}
