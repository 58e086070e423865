package io.gofka.client.registry;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Timestamp;
import io.gofka.client.AvroCodec;
import io.gofka.client.Codec;
import io.gofka.client.CodecContext;
import io.gofka.client.GofkaException;
import io.gofka.client.Header;
import io.gofka.client.JsonSchemaCodec;
import io.gofka.client.ProtobufCodec;
import io.gofka.client.SchemaRegistry;
import io.gofka.client.Topic;
import io.gofka.client.value.CodecFailures;
import io.gofka.common.tls.LogLines;
import io.gofka.schema.language.Languages;
import io.gofka.streams.Aggregate;
import io.gofka.streams.StreamRecord;
import io.gofka.streams.Streams;
import io.gofka.streams.TestDriver;
import io.gofka.streams.Windows;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The three languages, and Streams, with a registry in memory. */
class SchemaCodecsTest {
  public record Order(String id, long cents) {}

  private static final LocalDate DAY = LocalDate.of(2026, 1, 2);

  private final SchemaRegistry registry = SchemaRegistry.inMemory();
  private final Codec<Parcel> parcels = AvroCodec.of(registry, Parcel.class);

  private static <T> byte[] encode(Codec<T> codec, T value) {
    return codec.encodeFor(CodecContext.ofValue("t"), value);
  }

  private static void assertBadData(String part, Executable call) {
    GofkaException told = CodecFailures.toUser("it fails", assertThrows(Exception.class, call));
    assertEquals(GofkaException.BadData.class, told.getClass(), told::getMessage);
    assertTrue(told.getMessage().contains(part), told.getMessage());
  }

  private static GenericRecord parcelWith(String field) {
    Schema schema =
        SchemaBuilder.record(Parcel.class.getName()).fields().requiredString(field).endRecord();
    return new GenericRecordBuilder(schema).set(field, "p").build();
  }

  @Test
  void avroIsReadWithTheReadersSchemaOrTheWriters() {
    byte[] old = encode(AvroCodec.generic(registry), parcelWith("id"));
    assertArrayEquals(new byte[] {0, 0, 0, 0, 1, 2, 'p'}, old);
    assertEquals(LocalDate.ofEpochDay(1), parcels.decode(old).get("day"));
    assertEquals(1, AvroCodec.generic(registry, Parcel.SCHEMA$).decode(old).get("day"));
    assertEquals(parcelWith("id"), AvroCodec.generic(registry).decode(old));
    assertEquals(DAY, parcels.decode(encode(parcels, new Parcel("p", DAY))).get("day"));
  }

  @Test
  void fieldsThatTheLatestVersionLacksAreNamed() {
    AvroFormat<Parcel> format = AvroFormat.of(Parcel.class);
    var latest = Languages.parse(format.text(parcelWith("id").getSchema()).source());

    try (var log = new LogLines(AvroFormat.class)) {
      var writer = format.writer(Parcel.SCHEMA$, latest, false);

      assertArrayEquals(new byte[] {2, 'p'}, writer.apply(format.payload(new Parcel("p", DAY))));
      assertEquals(1, log.count("are written without these fields: day."));
    }
  }

  @Test
  void whatCanNeverBeReadIsBadData() {
    byte[] other = encode(AvroCodec.generic(registry), parcelWith("code"));
    assertBadData("can't read it", () -> parcels.decode(other));
    assertBadData("no schema 7", () -> parcels.decode(new byte[] {0, 0, 0, 0, 7}));
    assertBadData("zero byte", () -> parcels.decode(new byte[] {'{', '}'}));
    assertBadData("is AVRO", () -> ProtobufCodec.dynamic(registry).decode(other));
    assertBadData("don't fit", () -> AvroCodec.generic(registry).decode(Arrays.copyOf(other, 6)));
  }

  @Test
  void protobufNamesNestedMessagesByTheirIndexes() {
    var range = DescriptorProto.ReservedRange.newBuilder().setStart(5).build();
    var ranges = ProtobufCodec.of(registry, range);
    byte[] bytes = encode(ranges, range);
    byte outer = (byte) (2 * DescriptorProto.getDescriptor().getIndex());
    assertArrayEquals(new byte[] {0, 0, 0, 0, 1, 4, outer, 2, 8, 5}, bytes);
    assertEquals(range, ranges.decode(bytes));
    DynamicMessage dynamic = ProtobufCodec.dynamic(registry).decode(bytes);
    assertEquals("start: 5\n", dynamic.toString());
    var others = ProtobufCodec.of(registry, EnumDescriptorProto.getDefaultInstance());
    assertBadData("the codec reads", () -> others.decode(bytes));
  }

  @Test
  void jsonIsValidatedWhenItIsWritten() {
    var orders =
        JsonSchemaCodec.of(registry, Order.class, "{\"properties\":{\"cents\":{\"minimum\":1}}}");
    assertEquals(new Order("o", 5), orders.decode(encode(orders, new Order("o", 5))));
    assertBadData("cents", () -> encode(orders, new Order("o", 0)));
  }

  @Test
  void missingLibraryIsNamed() throws Exception {
    URL classes = Codec.class.getProtectionDomain().getCodeSource().getLocation();
    try (var bare = new URLClassLoader(new URL[] {classes}, ClassLoader.getPlatformClassLoader())) {
      Class<?> handle = bare.loadClass(SchemaRegistry.class.getName());
      var of =
          bare.loadClass(JsonSchemaCodec.class.getName())
              .getMethod("of", handle, Class.class, String.class);
      Throwable cause =
          assertThrows(Exception.class, () -> of.invoke(null, null, null, null)).getCause();
      assertTrue(
          cause.getMessage().contains("add com.networknt:json-schema-validator"), cause::toString);
    }
  }

  @Test
  void streamsStoresJoinsAndFindsWhatHasSchemas() {
    Codec<String> keys = AvroCodec.of(registry, String.class);
    Codec<Timestamp> times = ProtobufCodec.of(registry, Timestamp.getDefaultInstance());
    var in = Topic.of("parcels", keys, parcels);
    var seen = Topic.of("seen", AvroCodec.of(registry, String.class), times);
    var out = Topic.of("out", keys, times);
    Streams app = Streams.named("post");
    var table = app.table(seen);
    var byId =
        app.stream(in)
            .grace(Duration.ZERO)
            .keyBy("by-id", parcel -> parcel.get("id").toString(), keys);
    byId.join(table, (parcel, time) -> time).to(out);
    var last = byId.aggregate("last", Aggregate.<Parcel>last());
    var days = last.map(parcel -> parcel.get("day").toString(), keys).repartition("days");
    byId.aggregate("hourly", Windows.tumbling(Duration.ofHours(1)), Aggregate.<Parcel>last());
    byId.records().repartition("whole").sorted("sorted");

    TestDriver driver = TestDriver.start(app, Instant.EPOCH);
    Timestamp time = Timestamp.newBuilder().setSeconds(3).build();
    driver.send(seen.record("p-1", time));
    driver.send(in.record("any", new Parcel("p-1", DAY)));

    assertEquals(List.of(time), driver.take(out).stream().map(StreamRecord::value).toList());
    assertEquals(DAY, driver.get(last, "p-1").await().atMost(LIMIT).orElseThrow().get("day"));
    assertEquals(
        List.of(Map.entry("p-1", DAY.toString())),
        driver.scan(days).collect().asList().await().atMost(LIMIT));
  }

  @Test
  void idIsReadFromAHeaderWhichIsNotSentWithAnotherValue() {
    Codec<Timestamp> times = ProtobufCodec.of(registry, Timestamp.getDefaultInstance());
    Timestamp time = Timestamp.newBuilder().setSeconds(3).build();
    byte[] idAndIndexes = Arrays.copyOf(encode(times, time), 6);
    CodecContext context = CodecContext.ofValue("t");
    context.headers().add(new Header("__value_schema_id", idAndIndexes));

    assertEquals(time, times.decodeFrom(context, time.toByteArray()));

    parcels.encodeFor(context, new Parcel("p", DAY));
    assertEquals(List.of(), context.headers());
  }

  @Test
  void streamsKeepsReadingValuesWhoseIdsWereInHeaders() {
    Codec<String> texts = AvroCodec.of(registry, String.class);
    byte[] id = Arrays.copyOf(encode(texts, ""), 5);
    var ids = List.of(new Header("__key_schema_id", id), new Header("__value_schema_id", id));
    var out = Topic.ofStrings("out");
    Streams app = Streams.named("post");
    var global = app.globalTable(Topic.of("global", texts, texts));
    var table = app.table(Topic.of("table", texts, texts));
    app.stream(Topic.of("in", texts, texts))
        .grace(Duration.ZERO)
        .repartition("again")
        .join(table, String::concat)
        .join(global, value -> "k", String::concat)
        .to(out);

    TestDriver driver = TestDriver.start(app, Instant.EPOCH);
    for (String topic : List.of("global", "table", "in")) {
      driver.send(Topic.ofStrings(topic).record("\2k", "\2" + topic.charAt(0)).headers(ids));
    }

    assertEquals(
        List.of(new StreamRecord<>("k", "itg", Instant.EPOCH, List.of())), driver.take(out));
  }
}
