package io.gofka.schema.protobuf;

import static io.gofka.schema.protobuf.ProtobufSchemaTest.assertContains;
import static io.gofka.schema.protobuf.ProtobufSchemaTest.parse;
import static io.gofka.schema.protobuf.ProtobufSchemaTest.proto3;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.schema.language.AmbiguousMessageException;
import io.gofka.schema.language.SchemaSource;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Records whose message is nested behind a map. */
class MessageIndexesTest {
  private static final String FIRST = "040000";
  private static final String SECOND = "040002";
  private static final String THIRD = "040004";

  /** Field 1 with the string "late". */
  private static final String LATE = "0a046c617465";

  private static String read(ProtobufSchema schema, String hex) {
    byte[] payload = HexFormat.of().parseHex(hex);
    return new String(schema.toJson(payload, 0), UTF_8).replace('"', '\'')
        + " "
        + schema.messageIn(payload, 0).orElseThrow();
  }

  private static String indexesOf(ProtobufSchema schema, String message) {
    return HexFormat.of().formatHex(schema.fromJson("{}".getBytes(UTF_8), Optional.of(message)));
  }

  private static ProtobufSchema stored(String text) {
    return parse(parse(text).canonical());
  }

  @Test
  void writtenOutEntryIsKeptAndCounted() {
    ProtobufSchema schema = stored(OrderFile.FROM_JAVA);

    assertContains("message TagsEntry", schema.canonical());
    assertEquals(SECOND, indexesOf(schema, "Order.Paid"));
    assertEquals("{'receipt':'late'} shop.Order.Paid", read(schema, SECOND + LATE));
    assertEquals("{'reason':'late'} shop.Order.Cancelled", read(schema, THIRD + LATE));
  }

  @Test
  void mapIsNotCounted() {
    assertEquals(FIRST, indexesOf(stored(OrderFile.WITH_MAP), "Order.Paid"));
    assertEquals(SECOND, indexesOf(stored(OrderFile.WITH_MAP), "Order.Cancelled"));
    assertEquals(FIRST, indexesOf(parse(parse(OrderFile.FROM_JAVA).normalized()), "Order.Paid"));
  }

  @Test
  void descriptorIsStoredInTheFormThatItsClientCounts() {
    assertEquals(parse(OrderFile.FROM_JAVA).canonical(), parse(OrderFile.fromPython()).canonical());
    assertEquals(SECOND, indexesOf(stored(OrderFile.fromPython()), "Order.Paid"));
    assertEquals(FIRST, indexesOf(stored(OrderFile.fromNodeJs()), "Order.Paid"));
  }

  @Test
  void indexThatCanMeanTwoMessagesIsReportedWithBoth() {
    ProtobufSchema schema = stored(OrderFile.WITH_MAP);

    assertContains(
        "shop.Order.Cancelled {\"reason\":\"late\"} or shop.Order.Paid {\"receipt\":\"late\"}",
        assertThrows(IllegalArgumentException.class, () -> read(schema, SECOND + LATE))
            .getMessage());
    assertEquals("{'receipt':'late'} shop.Order.Paid", read(schema, FIRST + LATE));
    assertEquals("{'reason':'late'} shop.Order.Cancelled", read(schema, THIRD + LATE));
  }

  @Test
  void payloadThatFitsOnlyOneMessageDecides() {
    for (String text : new String[] {OrderFile.WITH_MAP, OrderFile.FROM_JAVA}) {
      ProtobufSchema schema = stored(text.replace("string receipt", "int32 receipt"));

      assertEquals("{'reason':'late'} shop.Order.Cancelled", read(schema, SECOND + LATE));
      assertEquals("{'receipt':7} shop.Order.Paid", read(schema, SECOND + "0807"));
    }
  }

  @Test
  void writerCountsInTheSameWayAtEveryLevel() {
    ProtobufSchema schema =
        proto3(
            "message A { map<bool, bool> m = 1; message B { map<bool, bool> m = 1; message C {} message D {} } }");

    assertEquals("{} A.B.D", read(schema, "06000002"));
    assertEquals("{} A.B.C", read(schema, "06000202"));
  }

  @Test
  void fileWithOnlyAPublicImportHasTheImportedMessages() {
    ProtobufSchema schema =
        parse(
            "import public 'order.proto';",
            new SchemaSource.Named("order.proto", OrderFile.WITH_MAP));

    assertEquals(FIRST, indexesOf(schema, "Order.Paid"));
    assertEquals("{'tags':{}} shop.Order", read(schema, "00"));
  }

  @Test
  void entriesThatConfluentWroteOutForNodeJsDoNotDecide() {
    ProtobufSchema schema =
        parse(OrderFile.FROM_JAVA.replace("key = 1", "key = 1 [json_name = \"key\"]"));

    assertThrows(AmbiguousMessageException.class, () -> read(schema, SECOND + LATE));
  }
}
