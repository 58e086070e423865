package io.gofka.dashboard.area.message;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.client.value.RecordToSend;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WrittenRecordTest {
  private static final KafkaRecord<byte[], byte[]> STORED =
      StoredRecords.record(
          new byte[] {-1, 0}, null, new Header("a", new byte[] {-2}), new Header("a", null));

  private static WrittenRecord written(JsonObject fields) {
    var call = new RecordCommands(null, null, null).calls().get(0);
    return new WrittenRecord(
        Arguments.of(call.fields(), fields.put("topic", "orders")),
        Optional.of(STORED).filter(stored -> fields.containsKey("source")),
        Optional.empty(),
        Optional.empty());
  }

  private static byte[] value(String format, String text) {
    var record = written(new JsonObject().put("format", format).put("value", text)).numbered(7);
    return RecordToSend.of(record).encode(0).value();
  }

  @Test
  void textAndJsonAreSentAsTheyWereWritten() {
    String json = "{\"order\": {n},  \"id\": 9007199254740993}";
    assertEquals(
        "{\"order\": 7,  \"id\": 9007199254740993}",
        new String(value("json", json), StandardCharsets.UTF_8));
  }

  @Test
  void hexBecomesBytes() {
    assertArrayEquals(new byte[] {0, 1, (byte) 0xff}, value("hex", "0x00 01\nFF"));
  }

  @ParameterizedTest
  @CsvSource({
    "json, '{\"a\": }', line 1",
    "json, '1 2', 'JSON is one value, not 2'",
    "json, '', 'JSON is one value, not 0'",
    "hex, 0g, 'The value is not hex digits, two for each byte'",
    "int16, 70000, The value is not a whole number from -32768",
    "xml, <a/>, 'Its format must be one of auto, text, json'"
  })
  void wrongValuesAreRefusedWithTheReason(String format, String text, String reason) {
    var refused = assertThrows(Refused.class, () -> value(format, text));
    assertTrue(
        refused.getMessage().startsWith("The record was not written.")
            && refused.getMessage().contains(reason),
        refused.getMessage());
  }

  private static RecordToSend.EncodedRecord again(String fields) {
    var request = new JsonObject(fields.replace('\'', '"')).put("source", "orders");
    return RecordToSend.of(written(request).numbered(7)).encode(0);
  }

  @Test
  void recordThatIsSentAgainKeepsItsBytesAndStaysATombstone() {
    var sent = again("{'keep':['key','value','headers']}");
    assertArrayEquals(STORED.key(), sent.key());
    assertNull(sent.value());
    assertEquals(STORED.headers(), sent.headers());
  }

  @Test
  void editChangesOnlyItsPartAndIsNotNumbered() {
    var sent = again("{'keep':['key'],'value':'{n}','headers':[{'source':0,'name':'b'}]}");
    assertArrayEquals(STORED.key(), sent.key());
    assertArrayEquals(StoredRecords.utf8("{n}"), sent.value());
    assertEquals(1, sent.headers().size());
    assertEquals("b", sent.headers().get(0).name());
    assertArrayEquals(new byte[] {-2}, sent.headers().get(0).value());
  }

  @Test
  void partIsEitherKeptOrGiven() {
    assertThrows(Refused.class, () -> again("{'keep':['key'],'key':'other'}"));
    assertThrows(Refused.class, () -> again("{'headers':[{'source':2}]}"));
  }

  @Test
  void headerNeedsAName() {
    JsonArray headers = new JsonArray().add(new JsonObject().put("value", "web"));
    assertThrows(Refused.class, () -> written(new JsonObject().put("headers", headers)));
  }
}
