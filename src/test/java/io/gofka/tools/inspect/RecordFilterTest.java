package io.gofka.tools.inspect;

import static io.gofka.tools.inspect.Samples.decoded;
import static io.gofka.tools.inspect.Samples.record;
import static io.gofka.tools.inspect.Samples.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Header;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordFilterTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final DecodedRecord ORDER =
      decoded(
          "customer-1",
          """
          {"items":[{"sku":"a-1","n":2},{"sku":"b-2","n":5}],"inner":{"status":"OK"},
           "status":"FAILED","amount":100.10,"id":9007199254740993,"price":"19.90","zip":"007",
           "tags":["red","blue"],"note":null,"paid":false,"first name":"Zoë","город":"Москва"}""",
          new Header("kafka.dlt-topic", utf8("payments")),
          new Header("empty", null));

  private static boolean finds(String search, String value) {
    return RecordFilter.of(search, "", BERLIN).matches(decoded(null, value));
  }

  private static boolean holds(String filter, DecodedRecord record) {
    return RecordFilter.of("", filter, BERLIN).matches(record);
  }

  private static String mistake(String filter) {
    return assertThrows(IllegalArgumentException.class, () -> holds(filter, ORDER)).getMessage();
  }

  @Test
  void searchIgnoresCaseInAllScripts() {
    assertTrue(finds("москва", "МОСКВА"));
    assertTrue(finds("οδός", "ΟΔΌΣ"));
    assertTrue(finds("STRASSE", "Straße"));
    assertTrue(finds("istanbul", "İSTANBUL"));
    assertTrue(finds("zoë", "ZOE\u0308"));
    assertFalse(finds("москва", "Минск"));
  }

  @Test
  void allWordsMustOccurSomewhereAndAPhraseInOnePiece() {
    assertTrue(RecordFilter.of("payments  customer-1 failed dlt", "", BERLIN).matches(ORDER));
    assertFalse(RecordFilter.of("failed green", "", BERLIN).matches(ORDER));
    assertTrue(finds("\"new york\"", "in New\n York"));
    assertFalse(finds("\"new york\"", "York is new"));
    assertTrue(finds("5\"", "a 5\" nail"));
  }

  @Test
  void searchFindsJsonHoweverItIsSpacedOrEscaped() {
    assertTrue(finds("\"status\": \"FAILED\"", "{\"status\":\"FAILED\"}"));
    assertTrue(finds("\"status\":\"FAILED\",\"n\":1", "{ \"status\" : \"FAILED\",\n \"n\": 1}"));
    assertFalse(finds("\"status\": \"FAILED\"", "{\"status\":\"OK\",\"last\":\"FAILED\"}"));
    assertTrue(finds("мос 😀", "{\"a\":\"\\u041c\\u043e\\u0441 \\ud83d\\ude00\"}"));
    assertTrue(finds("\"a\": 1", "{\"inner\":\"{\\\"a\\\":1}\"}"));
    assertTrue(finds("C:\\new", "{\"a\":\"C:\\\\new\"}"));
    assertTrue(finds("C:\\\\new", "{\"a\":\"C:\\\\new\"}"));
    assertTrue(finds("new", "C:\\new"));
  }

  @Test
  void placeOfAWordIsItsByte() {
    var filter = RecordFilter.of("absent КВА", "", BERLIN);
    assertEquals(10, filter.indexIn(utf8("a  bМосква")));
    assertEquals(RecordFilter.NOT_FOUND, filter.indexIn(utf8("Минск")));
  }

  @Test
  void anyBytesCanBeSearchedAndFiltered() {
    var filter = RecordFilter.of("needle", "not value.a[0].b = 1", BERLIN);
    var random = new Random(1);
    byte[] alphabet = utf8("\\u0d8{}[]\":,a1 ß😀\0\0\0");
    for (int i = 0; i < 3_000; i++) {
      byte[] value = new byte[random.nextInt(12)];
      for (int at = 0; at < value.length; at++) {
        value[at] = alphabet[random.nextInt(alphabet.length)];
      }
      assertFalse(filter.matches(RecordDecoder.AUTO.decode(record(null, value))));
    }
    assertFalse(holds("value.a = 1", decoded(null, "[".repeat(100_000))));
    assertTrue(holds("value contains abc", decoded(null, "\0\1ABC")));
  }

  @Test
  void conditionsThatHold() {
    for (String filter :
        List.of(
            "value.status = FAILED and value.amount > 100",
            "value.amount=100.1 AND value.id > 9007199254740992 && value.price < 20",
            "value.items[1].sku == 'b-2' and value.items[*].n >= 5 and value.items.sku = a-1",
            "value.tags = blue and value.tags contains RED and value.inner contains ok",
            "value[\"first name\"] = Zoë and value.город contains моск",
            "value.note = null and value.note exists and not value.missing exists",
            "value.paid = false and value.missing != 1 and value.zip = 007",
            "key = customer-1 and topic = orders and partition = 3 and offset <= 4711",
            "headers.kafka.dlt-topic = payments and headers.empty = null",
            "time = 2026-01-01T10:14 and time > 2026-01-01T10:13+0100 and time = 1767258840000",
            "key = a and key = b or value.status > ERROR",
            "not (key = a or key = b)")) {
      assertTrue(holds(filter, ORDER), filter);
    }
  }

  @Test
  void conditionsThatDoNotHold() {
    for (String filter :
        List.of(
            "value.status = OK",
            "value.status = failed",
            "value.id = 9007199254740992",
            "value.amount > 100.1",
            "value.zip = 7",
            "value.status > 1",
            "value.amount < abc",
            "value.items[0].n = 5",
            "value.items[2] exists",
            "value.note = 'null'",
            "value.tags != red",
            "value = null",
            "headers.other exists",
            "key = a and (key = b or offset > 0)")) {
      assertFalse(holds(filter, ORDER), filter);
    }
  }

  @Test
  void tombstonesAndNumbersCanBeFiltered() {
    var decoder = new RecordDecoder(DataFormat.INT64, DataFormat.AUTO);
    var tombstone = decoder.decode(record(Codec.int64().encode(42L), null));
    assertTrue(holds("key > 41 and value = null and not value exists", tombstone));
  }

  @Test
  void mistakeNamesItsPlaceAndRemedy() {
    assertEquals(
        "Mistake in the filter at character 1 (status = FAILED). Name a field, such as"
            + " value.status, key, headers.NAME, topic, partition, offset or time.",
        mistake("status = FAILED"));
    assertEquals(
        "Mistake in the filter at character 11 (York). Join conditions with 'and' or 'or', and put"
            + " a text with spaces in quotes.",
        mistake("key = New York"));
    assertTrue(mistake("key =").contains("at the end. Write what to compare with"));
    assertTrue(mistake("key = 'a").contains("Close the text with '"));
    assertTrue(mistake("(key = a").contains("Close the parenthesis"));
    assertTrue(mistake("offset > x").contains("Compare offset with a number"));
    assertTrue(mistake("time > noon").contains("Write a time"));
    assertTrue(mistake("value.a[-1] = 1").contains("[0] for the first"));
    assertTrue(mistake("(".repeat(1_000)).contains("at most 32 levels"));
    assertTrue(mistake("key = a or ".repeat(101)).contains("at most 100 conditions"));
    assertTrue(mistake("x".repeat(4_001)).contains("4000 characters"));
  }

  @Test
  void columnsShowFieldsAsTheyWereWritten() {
    assertEquals(
        List.of("100.10", "[\"a-1\",\"b-2\"]", "{\"status\":\"OK\"}", "-", "payments"),
        Field.list("value.amount, value.items.sku,value.inner, value.x, headers.kafka.dlt-topic")
            .stream()
            .map(field -> field.cell(ORDER).map(FieldValue::text).orElse("-"))
            .toList());
  }

  @Test
  void offeredColumnsCanBeRead() {
    List<String> names = Field.namesIn(ORDER);
    assertEquals(List.of("value.items", "value.inner.status"), names.subList(0, 2));
    assertEquals(12, names.size());
    for (Field field : Field.list(String.join(",", names))) {
      assertTrue(field.cell(ORDER).isPresent(), field.name());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "AUTO, 3037, 07, true",
    "AUTO, 3037, 7, false",
    "AUTO, 61, A, false",
    "AUTO, 61, YQ==, false",
    "AUTO, 0001, AAE=, true",
    "AUTO, '', '', true",
    "AUTO, , '', false",
    "AUTO, , null, false",
    "HEX, ab, AB, true",
    "INT16, 0007, 07, true",
    "JSON, 5b20315d, [1], true",
    "TEXT, 5b20315d, [1], false"
  })
  void keyMatchesExactlyInItsFormat(
      DataFormat format, String storedHex, String key, boolean matches) {
    var stored =
        Samples.record(storedHex == null ? null : HexFormat.of().parseHex(storedHex), null);
    var filter = RecordFilter.of("", "", ZoneOffset.UTC).withKey(Optional.of(key), format);

    assertEquals(matches, filter.matches(new RecordDecoder(format, format).decode(stored)));
  }
}
