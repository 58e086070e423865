package io.gofka.dashboard.area.message;

import static io.gofka.dashboard.area.message.StoredRecords.record;
import static io.gofka.dashboard.area.message.StoredRecords.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.dashboard.feed.Query;
import io.gofka.tools.inspect.RecordDecoder;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

/** What of a record is searched, and how its bytes are shown. */
class RecordShownTest {
  private static Selection selection(String query) {
    Query asked = Query.parse("topic=orders&" + query);
    return Selection.of(asked, Selection.decoder(asked::text));
  }

  private static boolean matches(String query, KafkaRecord<byte[], byte[]> record) {
    return selection(query).matches(selection(query).decoder().decode(record));
  }

  private static JsonObject row(String query, KafkaRecord<byte[], byte[]> record) {
    return RecordRow.of(selection(query).decoder().decode(record), selection(query)).shown();
  }

  private static JsonObject data(KafkaRecord<byte[], byte[]> record) {
    return RecordData.of(RecordDecoder.AUTO.decode(record));
  }

  @Test
  void textIsFoundInKeyValueAndHeaders() {
    assertTrue(matches("q=express", record("a", "{\"shipping\":\"EXPRESS\"}")));
    assertTrue(matches("q=москва", record("Москва-1", "")));
    assertTrue(matches("q=web", record("a", "b", new Header("source", utf8("web")))));
    assertTrue(matches("q=source", record("a", "b", new Header("source", null))));
    assertFalse(matches("q=express", record("a", "expres")));
    assertFalse(matches("q=express", record((byte[]) null, null)));
  }

  @Test
  void keyMustBeEqual() {
    assertTrue(matches("key=customer-1", record("customer-1", "x")));
    assertFalse(matches("key=customer-1", record("customer-11", "x")));
    assertFalse(matches("key=customer-1", record(null, "customer-1")));
  }

  @Test
  void numberAsKeyIsShownAndFoundInItsFormat() {
    var record = record(new byte[] {0, 0, 1, 0}, utf8("x"));
    assertTrue(matches("key=256&keyFormat=int32", record));
    assertEquals("256", row("keyFormat=int32", record).getString("key"));
  }

  @Test
  void rowHasTheCellsOfTheFieldsThatItsRecordHas() {
    var record = record("k", "{\"status\":\"FAILED\",\"amount\":100.10}");
    assertEquals(
        new JsonObject().put("value.amount", "100.10"),
        row("columns=value.amount,value.city", record).getJsonObject("cells"));
  }

  @Test
  void tombstonesAndMissingKeysHaveNoFields() {
    JsonObject row = row("q=", record((byte[]) null, null));
    assertFalse(row.containsKey("key"));
    assertFalse(row.containsKey("value"));
  }

  @Test
  void bytesThatAreNoTextBecomeHex() {
    JsonObject row = row("q=", record(new byte[] {0, 0, 1}, utf8("ok")));
    assertEquals(new JsonObject().put("hex", "000001"), row.getJsonObject("key"));
    assertEquals("ok", row.getString("value"));
  }

  @Test
  void excerptShowsTheHitAndNeverCutsACharacter() {
    String value = "ż".repeat(300) + "express" + "ż".repeat(300);
    String shown = row("q=express", record("k", value)).getString("value");
    assertTrue(shown.startsWith("…ż") && shown.endsWith("ż…"), shown);
    assertTrue(shown.indexOf("express") < 20, shown);
  }

  @Test
  void largeNumbersKeepEachDigit() {
    String value = "{\"id\": 9007199254740993, \"rate\": 0.10000000000000000001}";
    assertEquals(value, data(record("k", value)).getJsonObject("value").getString("text"));
  }

  @Test
  void ofALongValueOnlyTheBeginIsShown() {
    JsonObject value = data(record("k", "€".repeat(3_000_000))).getJsonObject("value");
    assertEquals(9_000_000, value.getInteger("size"));
    assertTrue(value.getBoolean("cut"));
    assertEquals("€".repeat(RecordData.MAX_SHOWN_BYTES / 3), value.getString("text"));
  }

  @Test
  void emptyValueIsNoTombstone() {
    assertEquals(
        new JsonObject().put("size", 0).put("text", ""),
        data(record("k", "")).getJsonObject("value"));
  }
}
