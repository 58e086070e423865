package io.gofka.tools.input;

import static io.gofka.schema.SchemaType.AVRO;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Header;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedRecord;
import io.gofka.common.ManualClock;
import io.gofka.node.TestVertx;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaCache;
import io.gofka.schema.SchemaType;
import io.gofka.schema.SchemasInMemory;
import io.gofka.schema.Version;
import io.gofka.schema.WireFormat;
import io.gofka.support.Seeds;
import io.gofka.tools.inspect.ChosenSchema;
import io.gofka.tools.inspect.ChosenSchemas;
import io.gofka.tools.inspect.CsvPrinter;
import io.gofka.tools.inspect.DataFormat;
import io.gofka.tools.inspect.JsonPrinter;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.RecordSchemas;
import io.gofka.tools.inspect.SchemaEncoder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code consume --json | produce --json}, and the same with {@code --csv}. */
class RoundTripTest {
  private static final Vertx VERTX = TestVertx.create();
  private static final HexFormat HEX = HexFormat.of();
  private static final String SUBJECT = "orders-value";
  private static final String NOT_SENT =
      "valueJson is sent, and value is not; to send value, remove valueJson and valueSchema";

  private final SchemasInMemory stored = new SchemasInMemory();
  private final List<String> warnings = new ArrayList<>();
  private final ManualClock clock = new ManualClock();
  private final SchemaCache cache = new SchemaCache(VERTX, stored.registry(), clock);
  private final RecordDecoder decoder =
      RecordDecoder.AUTO.with(new RecordSchemas(() -> Future.succeededFuture(cache), clock));

  @AfterAll
  static void close() {
    VERTX.close().await();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void randomRecordsComeBackAsTheyWere(boolean csv) throws Exception {
    assertRandomRecordsComeBack(Seeds.kept("round-trip-seeds.txt"), csv);
    assertRandomRecordsComeBack(Seeds.of(500, 5_000, 2), csv);
  }

  private void assertRandomRecordsComeBack(Seeds seeds, boolean csv) throws Exception {
    for (long seed : seeds) {
      var random = new SplittableRandom(seed);
      List<Header> headers =
          Stream.generate(() -> new Header(text(random), data(random)))
              .limit(random.nextInt(4))
              .toList();
      long timestampMs = random.nextLong() >>> random.nextInt(1, Long.SIZE);
      var record =
          new StoredRecord("orders", 3, 0, timestampMs, data(random), data(random), headers);

      EncodedRecord copy =
          csv
              ? throughCsv(record, decoder, LineSchemas.NONE)
              : produce(consume(record), LineSchemas.NONE);

      assertArrayEquals(record.key(), copy.key());
      assertArrayEquals(record.value(), copy.value());
      assertEquals(timestampMs, copy.timestampMs());
      assertEquals(shown(headers), shown(copy.headers()));
    }
  }

  @Test
  void recordWithoutTimestampGetsTheCurrentTime() throws BadLineException {
    String line = consume(new StoredRecord("orders", 3, 0, -1, null, null, List.of()));

    assertEquals(Records.NOW + 1, produce(line, LineSchemas.NONE).timestampMs());
  }

  /** Array blocks, a padded decimal, another NaN, spaces in JSON, and fields in another order. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      AVRO | {"type":"array","items":"int"} | '' | 0202020400
      AVRO | {"type":"bytes","logicalType":"decimal","precision":4} | '' | 00000001
      AVRO | "double" | '' | 010000000000f87f
      JSON | {} | '' | 5b312c20325d
      PROTOBUF | syntax = "proto3"; message A {} message B { int32 x = 1; int32 y = 2; } | 0202 | 10010801
      """)
  void uneditedValueKeepsItsBytesAndThePlaceOfItsId(
      SchemaType type, String text, String indexes, String payload) throws BadLineException {
    byte[] prefixed =
        WireFormat.write(stored.add(SUBJECT, type, text), HEX.parseHex(indexes + payload));
    Header id = header(type, text, indexes);

    assertArrayEquals(prefixed, produce(consume(prefixed), schemas(SUBJECT)).value());

    EncodedRecord copy = produce(consume(HEX.parseHex(payload), id), schemas(SUBJECT));
    assertEquals(payload, HEX.formatHex(copy.value()));
    assertEquals(shown(List.of(id)), shown(copy.headers()));
  }

  @Test
  void headerNamesTheSchemaThatHasEncodedAnEditedValue() throws BadLineException {
    stored.add(SUBJECT, AVRO, "\"int\"");
    stored.add("other", AVRO, "\"long\"");
    String line = consume(new byte[] {2}, header(AVRO, "\"int\"", ""));

    EncodedRecord copy =
        produce(line.replace("\"valueJson\":1", "\"valueJson\":2"), schemas("other"));

    assertArrayEquals(new byte[] {4}, copy.value());
    assertEquals(shown(List.of(header(AVRO, "\"long\"", ""))), shown(copy.headers()));
  }

  @Test
  void valueThatCouldNotBeDecodedIsNotEncodedAsAString() {
    stored.add(SUBJECT, AVRO, "\"string\"");
    String line = consume(WireFormat.write(9, new byte[] {2, 'a'}));

    var refusal = assertThrows(BadLineException.class, () -> produce(line, schemas(SUBJECT)));

    assertTrue(refusal.getMessage().contains("leave out --value-schema"), refusal.getMessage());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      AVRO | "double" | 0000000000000000 | 0.0 | -0.0 | 0000000000000080
      AVRO | ["int","long"] | 0002 | 1 | {"long":1} | 0202
      JSON | {} | 5b312e305d | [1.0] | [1.00] | 5b312e30305d
      PROTOBUF | syntax = "proto3"; message A { optional int32 x = 1; } | 000800 | {"x":0} | {} | 00
      """)
  void smallestEditIsSent(
      SchemaType type, String text, String payload, String json, String edited, String expected)
      throws BadLineException {
    int id = stored.add(SUBJECT, type, text);
    String line =
        consume(WireFormat.write(id, HEX.parseHex(payload)))
            .replace("Json\":" + json, "Json\":" + edited);

    assertArrayEquals(
        WireFormat.write(id, HEX.parseHex(expected)), produce(line, schemas(SUBJECT)).value());
    assertEquals(List.of(NOT_SENT), warnings);
  }

  @Test
  void editOfTheFieldThatIsNotSentIsReported() throws BadLineException {
    stored.add(SUBJECT, SchemaType.JSON, "{}");
    String line = consume(Records.utf8("[1]"), header(SchemaType.JSON, "{}", ""));
    produce(line, schemas(SUBJECT));
    assertEquals(List.of(), warnings);

    produce(line.replaceFirst("\\[1]", "[2]"), schemas(SUBJECT));

    assertEquals(List.of(NOT_SENT), warnings);
  }

  @Test
  void valueThatConsumeCannotHavePrintedBesideItsJsonIsRefused() throws BadLineException {
    byte[] value = WireFormat.write(stored.add(SUBJECT, AVRO, "\"int\""), new byte[] {2});
    stored.add("other", AVRO, "\"long\"");
    String line = consume(value);
    produce(line, schemas("other"));
    assertEquals(List.of(), warnings);

    for (String edited :
        List.of("null", base64(Records.utf8("2")), base64(WireFormat.write(2, new byte[] {4})))) {
      var refusal =
          assertThrows(
              BadLineException.class,
              () -> produce(line.replace(base64(value), edited), schemas(SUBJECT)));
      assertTrue(refusal.getMessage().contains("has an edited value"), refusal.getMessage());
    }
  }

  private static String base64(byte[] data) {
    return '"' + Base64.getEncoder().encodeToString(data) + '"';
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      AVRO | ["null","string"] | 02086e756c6c
      AVRO | ["null","string"] | 00
      AVRO | "string" | 00
      AVRO | "string" | 0201
      AVRO | "long" | 01
      PROTOBUF | syntax = "proto3"; message A {} message B { int32 x = 1; } | 02020801
      """)
  void csvOfAValueWithASchemaNeedsThatSchema(SchemaType type, String text, String payload)
      throws Exception {
    byte[] value = WireFormat.write(stored.add(SUBJECT, type, text), HEX.parseHex(payload));
    var record = new StoredRecord("orders", 3, 0, 0, null, value, List.of());

    assertArrayEquals(value, throughCsv(record, decoder, schemas(SUBJECT)).value());
    assertThrows(BadLineException.class, () -> throughCsv(record, decoder, LineSchemas.NONE));
  }

  @Test
  void csvOfAValueWithoutASchemaIdGetsNoId() throws Exception {
    stored.add(
        SUBJECT,
        SchemaType.PROTOBUF,
        "syntax = \"proto3\"; message A {} message B { int32 x = 1; }");
    var chosen =
        new ChosenSchemas(
            Optional.empty(),
            Optional.of(ChosenSchema.ofSubject(cache, SUBJECT, 1, Optional.of("B"))));
    var record = new StoredRecord("orders", 3, 0, 0, null, HEX.parseHex("0801"), List.of());

    assertArrayEquals(
        record.value(), throughCsv(record, decoder.with(chosen), schemas(SUBJECT)).value());
  }

  @Test
  void csvSaysTheFormatOfItsNumbers() throws Exception {
    var record =
        new StoredRecord(
            "orders", 3, 0, 0, Codec.int64().encode(Long.MIN_VALUE), Records.utf8("7"), List.of());

    EncodedRecord copy =
        throughCsv(record, new RecordDecoder(DataFormat.INT64, DataFormat.INT64), LineSchemas.NONE);

    assertArrayEquals(record.key(), copy.key());
    assertArrayEquals(record.value(), copy.value());
  }

  private EncodedRecord throughCsv(StoredRecord fetched, RecordDecoder reader, LineSchemas schemas)
      throws Exception {
    var record = new TypedRecord<>(fetched, Codec.bytes(), Codec.bytes());
    reader.fetch(record).await();
    var out = new ByteArrayOutputStream();
    var printer = CsvPrinter.exact(reader);
    printer.begin(out);
    printer.print(record, out);
    return Records.sent(
        Inputs.csv(
                out.toString(UTF_8),
                CsvOptions.DEFAULT,
                Inputs.options(null, schemas, warnings::add))
            .next()
            .orElseThrow());
  }

  private static Header header(SchemaType type, String text, String indexes) {
    String guid = Schema.of(type, text, List.of()).guid().toString().replace("-", "");
    return new Header("__value_schema_id", HEX.parseHex("01" + guid + indexes));
  }

  private LineSchemas schemas(String subject) {
    var encoder = SchemaEncoder.of(cache, subject, Version.LATEST, Optional.empty()).await();
    return new LineSchemas(Optional.empty(), Optional.of(encoder), () -> {});
  }

  private String consume(byte[] value, Header... headers) {
    return consume(new StoredRecord("orders", 3, 0, 0, null, value, List.of(headers)));
  }

  private String consume(StoredRecord fetched) {
    var record = new TypedRecord<>(fetched, Codec.bytes(), Codec.bytes());
    decoder.fetch(record).await();
    return Records.printed(new JsonPrinter(decoder), record);
  }

  private EncodedRecord produce(String line, LineSchemas schemas) throws BadLineException {
    var lines =
        new JsonLines(
            Records.TOPIC,
            DataFormat.AUTO,
            DataFormat.AUTO,
            true,
            Optional.empty(),
            schemas,
            warnings::add);
    return Records.sent(lines.read(Records.utf8(line)));
  }

  private static List<String> shown(List<Header> headers) {
    return headers.stream().map(each -> each.name() + Arrays.toString(each.value())).toList();
  }

  private static byte[] data(SplittableRandom random) {
    byte[] bytes = new byte[random.nextInt(20)];
    random.nextBytes(bytes);
    return Arrays.asList(null, bytes, Records.utf8(text(random))).get(random.nextInt(3));
  }

  private static String text(SplittableRandom random) {
    String[] parts =
        "null| |\\|u00|\"|{|}|[|,|:|1|0|=|'|-|;|\r|\n|\0|é|😀|\ufeff|\ufffd|\u2028"
            .split("\\|", -1);
    return random
        .ints(random.nextInt(6), 0, parts.length)
        .mapToObj(i -> parts[i])
        .collect(Collectors.joining());
  }

  @Test
  void valueWithoutAnIdGetsOneWithAWarning() throws BadLineException {
    int id = stored.add(SUBJECT, SchemaType.PROTOBUF, "message A { optional int32 x = 1; }");
    String line =
        "{'value':'0801','valueFormat':'hex','valueSchema':{'file':'a.proto'},'valueJson':{'x':1}}"
            .replace('\'', '"');

    assertArrayEquals(
        WireFormat.write(id, HEX.parseHex("000801")), produce(line, schemas(SUBJECT)).value());
    assertEquals(List.of(NOT_SENT), warnings);
  }
}
