package io.gofka.tools.inspect;

import static io.gofka.schema.SchemaType.AVRO;
import static io.gofka.schema.SchemaType.JSON;
import static io.gofka.tools.inspect.Samples.record;
import static io.gofka.tools.inspect.Samples.utf8;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.consume.SchemaNotes;
import io.gofka.client.Codec;
import io.gofka.common.Clock;
import io.gofka.common.ManualClock;
import io.gofka.node.TestVertx;
import io.gofka.schema.Reference;
import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaCache;
import io.gofka.schema.SchemaType;
import io.gofka.schema.SchemasInMemory;
import io.gofka.schema.Version;
import io.gofka.schema.WireFormat;
import io.gofka.schema.protobuf.OrderFile;
import io.gofka.support.Hang;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class RecordSchemasTest {
  private static final Vertx VERTX = TestVertx.create();
  private static final String ORDER =
      "{\"type\":\"record\",\"name\":\"Order\",\"fields\":[{\"name\":\"amount\",\"type\":\"int\"}]}";

  private final SchemasInMemory stored = new SchemasInMemory();
  private final ManualClock clock = new ManualClock();
  private final SchemaCache cache = new SchemaCache(VERTX, stored.registry(), clock);
  private final RecordSchemas schemas =
      new RecordSchemas(() -> Future.succeededFuture(cache), clock);
  private final RecordDecoder decoder = RecordDecoder.AUTO.with(schemas);

  @AfterAll
  static void close() {
    VERTX.close().await();
  }

  private DecodedRecord read(byte[] key, byte[] value) {
    decoder.fetch(record(key, value)).await();
    return decoder.decode(record(key, value));
  }

  private String label(byte[] value) {
    return read(null, value).valueSchema().map(SchemaText::label).orElse("");
  }

  private byte[] encode(String subject, String json) throws BadDataException {
    return SchemaEncoder.of(cache, subject, Version.LATEST, Optional.empty())
        .await()
        .encode(utf8(json));
  }

  @Test
  void silentRegistryIsAwaitedForTheGivenTime() throws Exception {
    var waiting =
        new RecordSchemas(() -> Promise.<SchemaCache>promise().future(), Clock.SYSTEM, 1_000);
    byte[] value = {0, 0, 0, 0, 1, 0};

    Hang.await(
        waiting.fetch(
            RecordSchemas.Candidate.of("orders", "value", value, List.of()).orElseThrow()));

    assertEquals(
        "The schema registry has not answered within 1 s.",
        waiting.trouble().orElseThrow().getMessage());
  }

  @Test
  void filterSeesTheJsonAndAStringKeyWithoutQuotes() throws BadDataException {
    stored.add("orders-key", AVRO, "\"string\"");
    stored.add("orders-value", AVRO, ORDER);

    DecodedRecord order =
        read(encode("orders-key", "42"), encode("orders-value", "{\"amount\":7}"));

    assertArrayEquals(utf8("42"), order.key());
    assertTrue(RecordFilter.of("", "value.amount = 7", ZoneOffset.UTC).matches(order));
    assertEquals("orders-value, version 1", order.valueSchema().orElseThrow().label());
    var misfit =
        assertThrows(BadDataException.class, () -> encode("orders-value", "{\"amount\":[]}"));
    assertTrue(misfit.getMessage().contains("field amount"), misfit.getMessage());
  }

  @Test
  void int64IsNotReadWithTheSchemaOfAnotherSubject() {
    int id = stored.add("orders-value", AVRO, "\"string\"");
    byte[] number = WireFormat.write(id, new byte[] {4, 'o', 'k'});

    DecodedRecord both = read(number, number);

    assertEquals(
        "It is the int64 17067883 or \"ok\": it has eight bytes, and the schema is not in the subject orders-key.",
        both.keySchema().orElseThrow().about().getString("problem"));
    assertEquals(Optional.empty(), read(WireFormat.write(id, new byte[3]), null).keySchema());
    assertArrayEquals(number, both.key());
    assertArrayEquals(utf8("ok"), both.value());
  }

  @Test
  void numbersNeitherFloodTheRegistryNorHideRealSchemas() {
    int id = stored.add("orders-value", AVRO, ORDER);
    for (long number = 0; number < 1_000; number++) {
      assertEquals("", label(Codec.int64().encode(1_767_258_840_000L + (number << 24))));
    }

    assertEquals(RecordSchemas.MAX_DOUBTFUL_MISSES, stored.calls.size());
    assertEquals("orders-value, version 1", label(WireFormat.write(id, new byte[] {2})));
  }

  @Test
  void unknownIdAndMisfitKeepTheirBytesAndTheIdIsAskedForAgainLater() {
    byte[] data = WireFormat.write(1, new byte[] {2});
    assertEquals("schema 1, unknown", label(data));
    assertArrayEquals(data, read(null, data).value());

    stored.add("orders-value", AVRO, ORDER);
    clock.advance(RecordSchemas.MISSES_MS);

    assertEquals("orders-value, version 1", label(data));
    assertEquals("schema 1, doesn't fit", label(WireFormat.write(1, new byte[] {2, 2})));
    assertEquals(Optional.empty(), schemas.trouble());
  }

  @Test
  void absentRegistryIsAskedOnceInAPause() {
    stored.add("orders-value", AVRO, ORDER);
    stored.gate =
        Future.failedFuture(new RegistryException(RegistryException.UNREACHABLE, "Away."));
    for (int id = 1; id < 5; id++) {
      assertEquals("schema " + id + ", unknown", label(WireFormat.write(id, new byte[] {2})));
    }
    assertEquals(List.of("usesOf 1"), stored.calls);
    assertEquals(Optional.of("Away."), schemas.trouble().map(Throwable::getMessage));

    stored.gate = Future.succeededFuture();
    clock.advance(RecordSchemas.MIN_PAUSE_MS);

    assertEquals("orders-value, version 1", label(WireFormat.write(1, new byte[] {2})));
  }

  @Test
  void schemaThatCannotBeParsedIsNotCalledUnknown() {
    byte[] data = WireFormat.write(stored.add("orders-value", AVRO, "\"strng\""), new byte[1]);

    assertEquals("schema 1, can't be parsed", label(data));
    String problem = read(null, data).valueSchema().orElseThrow().about().getString("problem");
    assertTrue(problem.contains("strng"), problem);
  }

  @Test
  void numberIsTakenForAStringOnlyIfTheSchemaAllowsNoNumbers() throws BadDataException {
    stored.add("either", JSON, "{\"type\":[\"integer\",\"string\"],\"minimum\":0}");
    stored.add("union", AVRO, "[\"int\",\"string\"]");
    int codes = stored.add("codes", JSON, "{\"enum\":[\"-1\"]}");

    assertThrows(BadDataException.class, () -> encode("either", "-1"));
    assertThrows(BadDataException.class, () -> encode("union", "3000000000"));
    assertArrayEquals(WireFormat.write(1, utf8("\"-1a\"")), encode("either", "-1a"));
    assertArrayEquals(WireFormat.write(codes, utf8("\"-1\"")), encode("codes", "-1"));
  }

  @Test
  void jsonSchemasInDifferentFoldersHaveTheirOwnReferences() throws BadDataException {
    for (String type : List.of("string", "integer", "null")) {
      stored.add(type, JSON, "{\"type\":\"" + type + "\"}");
      stored.add(
          type + "-part", JSON, "{\"$ref\":\"types.json\"}", new Reference("types.json", type, 1));
    }
    int id =
        stored.add(
            "all",
            JSON,
            "{\"items\":[{\"$ref\":\"a/part.json\"},{\"$ref\":\"b/part.json\"},{\"$ref\":\"types.json\"}]}",
            new Reference("a/part.json", "string-part", 1),
            new Reference("b/part.json", "integer-part", 1),
            new Reference("types.json", "null", 1));

    assertArrayEquals(
        WireFormat.write(id, utf8("[\"x\",1,null]")), encode("all", "[\"x\",1,null]"));
    assertThrows(BadDataException.class, () -> encode("all", "[\"x\",\"x\"]"));
  }

  @Test
  void indexThatCanMeanTwoMessagesIsCalledAmbiguous() {
    stored.add("orders-value", SchemaType.PROTOBUF, OrderFile.WITH_MAP);
    List<SchemaText> heard = new ArrayList<>();
    schemas.onProblem((record, part, text) -> heard.add(text));

    assertEquals("orders-value, version 1", label(new byte[] {0, 0, 0, 0, 1, 4, 0, 0}));
    assertEquals("schema 1, ambiguous", label(new byte[] {0, 0, 0, 0, 1, 4, 0, 2}));
    assertEquals(1, heard.size());
  }

  private static final String EMPTY_RECORDS =
      """
      {"type":"record","name":"R","fields":[
      {"name":"a","type":{"type":"array","items":{"type":"record","name":"P","fields":[]}}},
      {"name":"b","type":{"type":"array","items":{"type":"P"}}}]}""";

  @Test
  void eightBytesAreReadOnceTheTopicHasShownThatItUsesTheSchema() {
    int id = stored.add("R", AVRO, EMPTY_RECORDS);
    byte[] eight = WireFormat.write(id, new byte[] {2, 0, 0});

    assertEquals("schema 1, ambiguous", label(eight));
    assertEquals("R, version 1", label(WireFormat.write(id, new byte[] {2, 0, 2, 0})));
    assertArrayEquals(utf8("{\"a\":[{}],\"b\":[]}"), read(null, eight).value());
  }

  @Test
  void dataThatDoesNotFitTheSchemaSaysNothingAboutLaterNumbers() {
    int id = stored.add("R", AVRO, EMPTY_RECORDS);

    read(null, WireFormat.write(id, new byte[] {2, 0, 0, 7}));

    assertEquals("schema 1, ambiguous", label(WireFormat.write(id, new byte[] {2, 0, 0})));
  }

  @Test
  void stringWithHalfOfASurrogatePairIsExportedAsItsBytes() throws IOException {
    byte[] data = WireFormat.write(stored.add("orders-value", JSON, "{}"), utf8("\"a\\ud83d\""));

    assertArrayEquals(data, read(null, data).restorable().value());
  }

  @Test
  void eightBytesWithASchemaOfTheirSubjectHaveAReasonToo() {
    int order = stored.add("orders-value", AVRO, ORDER);
    int broken = stored.add("orders-value", AVRO, "\"strng\"");

    assertEquals("schema 1, doesn't fit", label(WireFormat.write(order, new byte[3])));
    assertEquals("schema 2, can't be parsed", label(WireFormat.write(broken, new byte[3])));
  }

  @Test
  void consumeTellsEachKindOfReasonOnceAlsoAfterGoodRecords() {
    int id = stored.add("orders-value", AVRO, ORDER);
    List<String> told = new ArrayList<>();
    var notes = new SchemaNotes(decoder, false, told::add);
    for (byte[] payload : List.of(new byte[1], new byte[2], new byte[4], new byte[0])) {
      var record = record(null, WireFormat.write(id, payload));
      notes.prepare(record);
      decoder.decode(record);
    }

    assertEquals(2, told.size(), told.toString());
    assertTrue(
        told.get(0).contains("orders-3@4711: schema 1, doesn't fit. The value ends 1"),
        told.get(0));
    assertTrue(told.get(1).contains("beyond the end"), told.get(1));
  }

  /** An exact export has the bytes of these records, because no schema would encode their JSON. */
  private void assertShown(String json, int id, byte[] payload) throws IOException {
    byte[] data = WireFormat.write(id, payload);
    var exported = new ByteArrayOutputStream();

    assertArrayEquals(utf8(json), read(null, data).value());
    CsvPrinter.exact(decoder).print(record(null, data), exported);
    assertTrue(exported.toString(UTF_8).endsWith("value=base64\r\n"));
    exported.reset();
    new JsonPrinter(decoder).print(record(null, data), exported);
    assertTrue(
        DataFormat.JSON.print(exported.toByteArray()).isPresent(), "produce --json reads the line");
  }

  @Test
  void longNumbersAndDeepRecordsAreShown() throws IOException {
    int anything = stored.add("json", JSON, "{}");
    for (String json : List.of("9".repeat(5_000), "[".repeat(400) + "]".repeat(400))) {
      assertShown(json, anything, utf8(json));
    }

    String list =
        "{\"type\":\"record\",\"name\":\"N\",\"fields\":[{\"name\":\"n\",\"type\":[\"null\",\"N\"]}]}";
    assertShown(
        "{\"n\":".repeat(401) + "null" + "}".repeat(401),
        stored.add("list", AVRO, list),
        utf8("\2".repeat(400) + "\0"));

    String decimal =
        "{\"type\":\"bytes\",\"logicalType\":\"decimal\",\"precision\":9000,\"scale\":2}";
    String digits = "7".repeat(5_000);
    assertShown(
        digits + ".25",
        stored.add("decimal", AVRO, decimal),
        new BigInteger(digits + "25").toByteArray());
  }
}
