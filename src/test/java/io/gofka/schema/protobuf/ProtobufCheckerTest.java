package io.gofka.schema.protobuf;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.gofka.schema.SchemaType;
import io.gofka.schema.language.SchemaSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtobufCheckerTest {
  private static final ProtobufSchema ORDER =
      new ProtobufSchema(
          new SchemaSource(
              SchemaType.PROTOBUF,
              """
      syntax = "proto2";
      package shop;
      message Order {
        required int32 id = 1; optional string note = 2; optional Order parent = 3;
        repeated fixed32 codes = 4; optional State state = 5; map<string, double> prices = 6;
        optional group Extra = 7 { optional bytes data = 1; }
        extensions 8;
        enum State { NEW = 0; OLD = 1; }
      }
      extend Order { optional bool urgent = 8; }
      message Event {
        map<string, string> tags = 1;
        message Paid { optional int32 cents = 1; }
        message Lost { optional string why = 1; }
      }
      """,
              List.of()));

  @Test
  void whatPassesProtobufReads() throws Exception {
    Descriptor type = ORDER.file().findMessageTypeByName("Order");
    var builder = DynamicMessage.newBuilder(type);
    TextFormat.merge(
        "id: -1 note: 'Köln' parent { id: 2 state: OLD } codes: [1, 2] prices { key: 'a' value: 1 } Extra { data: 'x' }",
        builder);
    ByteString payload = ByteString.fromHex("00").concat(builder.build().toByteString());
    ORDER.check(payload.toByteArray(), 0);

    for (int change = 256; change < payload.size() * 256; change++) {
      byte[] changed = payload.toByteArray();
      changed[change / 256] = (byte) change;
      try {
        ORDER.check(changed, 0);
      } catch (IllegalArgumentException refused) {
        continue;
      }
      var read = DynamicMessage.parseFrom(type, ByteString.copyFrom(changed).substring(1));
      assertTrue(Set.of(8).containsAll(read.getUnknownFields().asMap().keySet()));
    }
  }

  /** Packed numbers, an extension, and a message behind a map as both kinds of clients count it. */
  @ParameterizedTest
  @ValueSource(strings = {"000801220401000000", "0008014001", "0402020801", "0402020a0161"})
  void otherSpellingsPass(String hex) {
    assertDoesNotThrow(() -> ORDER.check(HexFormat.of().parseHex(hex), 0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      0008011a00   | The field parent.id is required, but missing.
      000a00       | The field id is not encoded as int32.
      001201ff     | The field note is not valid UTF-8.
      001a05       | The field parent is cut off or malformed.
      003b         | The field extra is cut off or malformed.
      002807       | The field state has the number 7, which its enum lacks.
      004801       | The value has a field with the number 9, which shop.Order lacks.
      """)
  void refusalNamesTheField(String hex, String message) {
    byte[] bytes = HexFormat.of().parseHex(hex);
    assertEquals(
        message,
        assertThrows(IllegalArgumentException.class, () -> ORDER.check(bytes, 0)).getMessage());
  }

  @Test
  void eachDeclaredMessageCanNameTheSubject() {
    assertTrue(ORDER.hasRecordName("shop.Event.Paid"));
    assertFalse(ORDER.hasRecordName("shop.Order.State"));
  }

  /** The second message, and a nested message, as old clients for Python name them. */
  @ParameterizedTest
  @CsvSource({"0101, 0202, 0a060a0161120162", "020101, 040202, 0801"})
  void indexesWithoutZigzagAreRefusedByNameButRead(String plain, String zigzag, String message) {
    byte[] old = HexFormat.of().parseHex(plain + message);
    byte[] right = HexFormat.of().parseHex(zigzag + message);

    ORDER.check(right, 0);
    String reason =
        assertThrows(IllegalArgumentException.class, () -> ORDER.check(old, 0)).getMessage();
    assertTrue(reason.contains("shop.Event") && reason.contains("zigzag"), reason);
    assertArrayEquals(ORDER.toJson(right, 0), ORDER.toJson(old, 0));
  }
}
