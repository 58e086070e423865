package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.ManualClock;
import io.gofka.node.TestVertx;
import io.gofka.schema.SchemaCache;
import io.gofka.schema.SchemaType;
import io.gofka.schema.SchemasInMemory;
import io.gofka.schema.Version;
import io.gofka.schema.protobuf.ProtobufSchema;
import io.gofka.tools.inspect.SchemaEncoder;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.DecoderFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The schema gives cells their types. The formats' own libraries read the results. */
class CsvSchemasTest {
  private static final Vertx VERTX = TestVertx.create();
  private static final int ID_BYTES = 5;
  private static final String SHEET =
      """
      id;ZIP;Price;paid;day;to.floor;tags
      1;007;19,5;TRUE;3.1.1970;3,0;[1, 2]
      2;12345;;FALSE;;;
      """;
  private static final String JSON_SCHEMA =
      """
      {"type":"object","additionalProperties":false,"definitions":{"to":{"type":"object","properties":{"floor":{"type":"integer"}}}},
       "properties":{"zip":{"type":["integer","string"]},"price":{"oneOf":[{"type":"null"},{"type":"number"}]},
        "paid":{"enum":[true,false]},"day":{"type":"string","format":"date"},"to":{"$ref":"#/definitions/to"},"tags":{"type":"array"}}}
      """;

  private final SchemasInMemory stored = new SchemasInMemory();
  private final SchemaCache cache = new SchemaCache(VERTX, stored.registry(), new ManualClock());

  @AfterAll
  static void close() {
    VERTX.close().await();
  }

  @Test
  void avroReadsRowsAndKeys() throws Exception {
    String key =
        "{\"type\":\"record\",\"name\":\"K\",\"fields\":[{\"name\":\"id\",\"type\":\"long\"}]}";
    String value =
        """
        {"type":"record","name":"O","fields":[{"name":"zip","type":"string"},{"name":"price","type":["null","double"]},
         {"name":"paid","type":"boolean"},{"name":"day","type":{"type":"int","logicalType":"date"},"default":9},
         {"name":"to","type":["null",{"type":"record","name":"T","fields":[{"name":"floor","type":"int"}]}]},
         {"name":"tags","type":{"type":"array","items":"int"},"default":[]}]}
        """;

    List<EncodedRecord> rows =
        read(
            new LineSchemas(
                Optional.of(encoder("k", SchemaType.AVRO, key)),
                Optional.of(encoder("v", SchemaType.AVRO, value)),
                () -> {}));

    assertEquals("{'id': 1}", avro(key, rows.get(0).key()));
    assertEquals(
        "{'zip': '007', 'price': 19.5, 'paid': true, 'day': 2, 'to': {'floor': 3}, 'tags': [1, 2]}",
        avro(value, rows.get(0).value()));
    assertEquals(
        "{'zip': '12345', 'price': null, 'paid': false, 'day': 9, 'to': null, 'tags': []}",
        avro(value, rows.get(1).value()));
  }

  @Test
  void protobufReadsRows() throws Exception {
    SchemaEncoder encoder =
        encoder(
            "v",
            SchemaType.PROTOBUF,
            """
        syntax = "proto3";
        message O { string zip = 1; optional double price = 2; bool paid = 3; optional string day = 4; T to = 5; repeated int32 tags = 6; }
        message T { int32 floor = 1; }
        """);
    var type =
        ((ProtobufSchema) encoder.schema().entry().parsed()).file().findMessageTypeByName("O");

    List<String> messages = new ArrayList<>();
    for (EncodedRecord row : read(ofValues(encoder))) {
      var message =
          DynamicMessage.parseFrom(
              type, Arrays.copyOfRange(row.value(), ID_BYTES + 1, row.value().length));
      messages.add(TextFormat.printer().printToString(message).replaceAll("\\s+", " ").strip());
    }

    assertEquals(
        List.of(
            "zip: \"007\" price: 19.5 paid: true day: \"3.1.1970\" to { floor: 3 } tags: 1 tags: 2",
            "zip: \"12345\""),
        messages);
  }

  @ParameterizedTest
  @CsvSource({"none, 5", "json, 0"})
  void jsonHasTheSchemasTypesAndAnIdUnlessTheTopicTakesPlainJson(String validation, int idBytes)
      throws Exception {
    var rules = new TopicRules(Map.of("gofka.value.schema.validation", validation), 1, 1000, false);

    List<EncodedRecord> rows =
        read(ofValues(encoder("v", SchemaType.JSON, JSON_SCHEMA)).forTopic(rules));

    assertEquals(
        List.of(
            "{'zip':'007','price':19.5,'paid':true,'day':'1970-01-03','to':{'floor':3},'tags':[1,2]}",
            "{'zip':'12345','price':null,'paid':false}"),
        rows.stream()
            .map(row -> new String(row.value(), UTF_8).substring(idBytes).replace('"', '\''))
            .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      1/2/2026 12:05 AM;1      | mdy | UTC           | "2026-01-02T00:05:00Z"
      1/7/2026 9:05:01;1       | dmy | Europe/Berlin | "2026-07-01T07:05:01Z"
      2026-01-02T09:05+01:00;1 |     |               | "2026-01-02T08:05:00Z"
      1/2/2026;1               |     | UTC           | set --date-order
      2026-01-02 09:05;1       |     |               | set --time-zone
      25.10.2026 02:30;1       |     | Europe/Berlin | skip or repeat
      31/1/2026;1              | mdy | UTC           | doesn't exist
      1.2.26;1                 |     | UTC           | without its century
      ;1,23457E+11             |     |               | not a whole number with all its digits
      """)
  void timesAndWholeNumbersAreExactOrRefused(String row, String order, String zone, String expected)
      throws IOException {
    String schema =
        "syntax = 'proto3'; import 'google/protobuf/timestamp.proto'; message O { google.protobuf.Timestamp paid_at = 1; int64 n = 2; }";
    RowOptions options =
        Inputs.options(null, ofValues(encoder("v", SchemaType.PROTOBUF, schema)), warning -> {});
    var csv =
        new CsvOptions(
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            CellDates.of(Optional.ofNullable(order), Optional.ofNullable(zone)),
            List.of(),
            List.of(),
            false);

    String result =
        InputCheck.of(Inputs.csv("Paid at;n\n" + row, csv, options), options).toString();

    assertTrue(result.contains(expected), result);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      1767258840000,1 | "2026-01-01T09:14:00Z"
      1767258840,1    | a number of days or seconds
      46053,1         | a number of days or seconds
      0,1.000         | set --decimal-mark
      """)
  void numberInAnotherUnitIsRefused(String row, String expected) throws IOException {
    String schema =
        """
        {"type":"record","name":"O","fields":[{"name":"at","type":{"type":"long","logicalType":"timestamp-millis"}},{"name":"n","type":"int"}]}
        """;
    RowOptions options =
        Inputs.options(null, ofValues(encoder("v", SchemaType.AVRO, schema)), warning -> {});

    String result =
        InputCheck.of(Inputs.csv("at,n\n" + row, CsvOptions.DEFAULT, options), options).toString();

    assertTrue(result.contains(expected), result);
  }

  private SchemaEncoder encoder(String subject, SchemaType type, String text) {
    stored.add(subject, type, text);
    return SchemaEncoder.of(cache, subject, Version.LATEST, Optional.empty()).await();
  }

  private static LineSchemas ofValues(SchemaEncoder encoder) {
    return new LineSchemas(Optional.empty(), Optional.of(encoder), () -> {});
  }

  private static List<EncodedRecord> read(LineSchemas schemas) throws Exception {
    CsvInput input =
        Inputs.csv(SHEET, CsvOptions.DEFAULT, Inputs.options("id", schemas, warning -> {}));
    return List.of(
        Records.sent(input.next().orElseThrow()), Records.sent(input.next().orElseThrow()));
  }

  private static String avro(String schema, byte[] data) throws IOException {
    return new GenericDatumReader<>(new Schema.Parser().parse(schema))
        .read(
            null, DecoderFactory.get().binaryDecoder(data, ID_BYTES, data.length - ID_BYTES, null))
        .toString()
        .replace('"', '\'');
  }
}
