package io.gofka.tools.inspect;

import static io.gofka.tools.inspect.Samples.record;
import static io.gofka.tools.inspect.Samples.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.FieldMask;
import com.google.protobuf.Timestamp;
import io.gofka.client.Header;
import io.gofka.common.ManualClock;
import io.gofka.node.TestVertx;
import io.gofka.schema.Envelope;
import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaCache;
import io.gofka.schema.SchemaType;
import io.gofka.schema.SchemasInMemory;
import io.gofka.schema.Version;
import io.gofka.schema.WireFormat;
import io.gofka.schema.language.SchemaSource.Named;
import io.gofka.tools.schema.SchemaFiles;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.avro.message.BinaryMessageEncoder;
import org.apache.avro.message.RawMessageEncoder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Avro's and Protobuf's own libraries make the bytes. */
class ChosenSchemaTest {
  private static final Vertx VERTX = TestVertx.create();
  private static final String ORDER =
      json(
          "{'type':'record','name':'Order','fields':[{'name':'id','type':'long'},{'name':'city','type':'string'}]}");
  private static final String ORDER_JSON = json("{'id':9007199254740993,'city':'Gdańsk'}");

  private final SchemasInMemory stored = new SchemasInMemory();
  private final ManualClock clock = new ManualClock();
  private final SchemaCache cache = new SchemaCache(VERTX, stored.registry(), clock);

  @AfterAll
  static void close() {
    VERTX.close().await();
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private static byte[] avro(String schema, Object value) throws IOException {
    return new RawMessageEncoder<>(GenericData.get(), new Schema.Parser().parse(schema))
        .encode(value)
        .array();
  }

  private static GenericData.Record order() {
    return new GenericRecordBuilder(new Schema.Parser().parse(ORDER))
        .set("id", 9007199254740993L)
        .set("city", "Gdańsk")
        .build();
  }

  private static Named proto(String name, String text) {
    return new Named(name, "syntax = 'proto3'; " + text);
  }

  private RecordDecoder decoder(Future<ChosenSchema> schema) {
    return RecordDecoder.AUTO
        .with(new RecordSchemas(() -> Future.succeededFuture(cache), clock))
        .with(new ChosenSchemas(Optional.empty(), Optional.of(schema)));
  }

  private RecordDecoder byFiles(String message, Named... files) {
    return decoder(
        Future.succeededFuture(
            ChosenSchema.ofFile(
                files[0].name(),
                SchemaFiles.parse(List.of(files), name -> Optional.empty()),
                Optional.ofNullable(message))));
  }

  private RecordDecoder byAvsc(String text) {
    return byFiles(null, new Named("a.avsc", json(text)));
  }

  private static String shown(RecordDecoder decoder, byte[] value, Header... headers) {
    decoder.fetch(record(null, value, headers)).await();
    SchemaText text = decoder.valueSchema(record(null, value, headers)).orElseThrow();
    return text.json().orElseGet(text::label);
  }

  @Test
  void avroIsReadPlainAndAsASingleObject() throws IOException {
    byte[] single =
        new BinaryMessageEncoder<>(GenericData.get(), order().getSchema()).encode(order()).array();

    assertEquals(ORDER_JSON, shown(byAvsc(ORDER), avro(ORDER, order())));
    assertEquals(ORDER_JSON, shown(byAvsc(ORDER), single));
    assertEquals(
        ORDER_JSON, shown(byFiles("Order", new Named("all.avsc", "[" + ORDER + "]")), single));
    assertEquals("a.avsc, doesn't fit", shown(byAvsc(ORDER.replace("city", "town")), single));
    assertEquals(
        '"' + "x".repeat(200) + '"',
        shown(byAvsc("'bytes'"), avro("\"bytes\"", ByteBuffer.wrap(utf8("x".repeat(200))))));
  }

  @Test
  void avroThatIsCutOffTooLongOrOfOtherTypesDoesNotFit() throws IOException {
    byte[] order = avro(ORDER, order());
    RecordDecoder decoder = byAvsc(ORDER);
    for (int length = 0; length <= order.length + 1; length++) {
      assertEquals(
          length == order.length ? ORDER_JSON : "a.avsc, doesn't fit",
          shown(decoder, Arrays.copyOf(order, length)));
    }
    assertEquals(
        List.of(
            "The value at orders-3@4711 doesn't fit a.avsc. The field id goes beyond the end of the record."),
        decoder.chosen().misfits());
    assertEquals(Optional.empty(), decoder.valueSchema(record(order, null)));
    assertEquals("a.avsc, doesn't fit", shown(byAvsc("'boolean'"), avro("\"int\"", 7)));
    assertEquals(
        "a.avsc, doesn't fit",
        shown(byAvsc("'string'"), avro("\"bytes\"", ByteBuffer.wrap(new byte[] {-1}))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      int64 s = 1; int32 n = 2; | {"s":"5000000000","n":-7}
      int64 s = 1; |
      string s = 1; int32 n = 2; |
      int32 s = 1; int32 n = 2; |
      bool s = 1; int32 n = 2; |
      int64 s = 1; uint32 n = 2; |
      oneof o { int64 s = 1; int32 n = 2; } |
      """)
  void protobufFitsOnlyIfNothingIsLost(String fields, String expected) {
    byte[] bytes =
        Timestamp.newBuilder().setSeconds(5_000_000_000L).setNanos(-7).build().toByteArray();

    assertEquals(
        expected == null ? "a.proto, doesn't fit" : expected,
        shown(byFiles(null, proto("a.proto", "message A { " + fields + " }")), bytes));
  }

  @Test
  void messageMustBeNamedAmongSeveral() {
    Named file =
        proto(
            "a.proto",
            "package shop; message One { string p = 1; } message Many { repeated string p = 1; }");
    byte[] bytes = FieldMask.newBuilder().addPaths("a").addPaths("b").build().toByteArray();

    assertEquals(json("{'p':['a','b']}"), shown(byFiles("Many", file), bytes));
    assertEquals("a.proto, doesn't fit", shown(byFiles("shop.One", file), bytes));
    assertRefused("shop.One, shop.Many", file);
  }

  private void assertRefused(String reason, Named... files) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> byFiles(null, files)).getMessage();
    assertTrue(message.contains(reason), message);
  }

  @Test
  void usedFilesComeInAnyOrder() throws IOException {
    Named a =
        proto(
            "a.proto",
            "import 'shop/b.proto'; import 'google/protobuf/any.proto'; message A { repeated B b = 1; }");
    Named b = proto("b.proto", "import public 'c.proto'; message B { C c = 1; }");
    assertEquals(
        json("{'b':[]}"),
        shown(byFiles(null, a, b, proto("c.proto", "message C {}")), new byte[0]));
    assertRefused("shop/b.proto imports \"c.proto\", which is missing", a, b);
    assertRefused("imports itself", a, b, proto("c.proto", "import 'shop/b.proto';"));

    String holder =
        json("{'type':'record','name':'%s','fields':[{'name':'f','type':{'type':'%s'}}]}");
    var nested =
        byFiles(
            null,
            new Named("a.avsc", holder.formatted("A", "B")),
            new Named("b.avsc", holder.formatted("B", "Order")),
            new Named("c.avsc", ORDER));
    assertEquals(json("{'f':{'f':" + ORDER_JSON + "}}"), shown(nested, avro(ORDER, order())));
  }

  @Test
  void recordWithAnIdKeepsItsSchemaButZerosAreNoId() throws IOException {
    int id = stored.add("orders-value", SchemaType.AVRO, "\"int\"");
    byte[] withId = WireFormat.write(id, avro("\"int\"", 7));
    RecordDecoder sixBytes =
        byAvsc("{'type':'fixed','name':'F','size':6,'logicalType':'decimal','precision':9}");

    assertEquals("270", shown(sixBytes, withId));
    assertEquals(List.of(), stored.calls);
    assertEquals("7", shown(byAvsc(ORDER), withId));
    assertEquals(
        "0",
        shown(
            byAvsc("'boolean'"),
            avro("\"int\"", 0),
            new Header(Envelope.VALUE_HEADER, WireFormat.write(id, new byte[0]))));
  }

  @Test
  void subjectIsAwaitedAndAMissingSubjectFailsTheRead() throws IOException {
    stored.add("other", SchemaType.AVRO, ORDER);
    Promise<Void> registry = Promise.promise();
    stored.gate = registry.future();
    RecordDecoder decoder =
        decoder(ChosenSchema.ofSubject(cache, "other", Version.LATEST, Optional.empty()));
    byte[] order = avro(ORDER, order());

    assertFalse(decoder.isReady(record(null, order)));
    registry.complete();
    assertEquals(ORDER_JSON, shown(decoder, order));
    assertThrows(
        RegistryException.class,
        () -> shown(decoder(ChosenSchema.ofSubject(cache, "none", 1, Optional.empty())), order));
  }
}
