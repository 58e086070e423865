package io.gofka.tools.inspect;

import static io.gofka.tools.inspect.Samples.record;
import static io.gofka.tools.inspect.Samples.utf8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Header;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.serialization.DoubleSerializer;
import org.apache.kafka.common.serialization.FloatSerializer;
import org.apache.kafka.common.serialization.ShortSerializer;
import org.junit.jupiter.api.Test;

class ExportTest {
  private static String cell(String value) throws IOException {
    var out = new ByteArrayOutputStream();
    new CsvPrinter(RecordDecoder.AUTO, Field.list("value")).print(record(null, utf8(value)), out);
    return out.toString(StandardCharsets.UTF_8).replaceFirst("\r\n$", "");
  }

  @Test
  void csvHasAByteOrderMarkAHeadAndAllParts() throws IOException {
    var out = new ByteArrayOutputStream();
    var printer = new CsvPrinter(RecordDecoder.AUTO, List.of());
    printer.begin(out);
    printer.print(record(null, utf8("Zoë,\n\"a\""), new Header("h", utf8("x"))), out);
    assertEquals(
        "\uFEFFtopic,partition,offset,time,key,value,headers\r\n"
            + "orders,3,4711,2026-01-01T09:14:00Z,,\"Zoë,\n\"\"a\"\"\",\"[\"\"h=x\"\"]\"\r\n",
        out.toString(StandardCharsets.UTF_8));
  }

  @Test
  void csvNamesARecordThatOnlyItsFormatsCouldRestore() {
    var printer = new CsvPrinter(RecordDecoder.AUTO, List.of());
    var binary = record(null, new byte[] {1});

    assertEquals(
        Optional.of("This CSV doesn't say how to restore the value of orders-3@4711."),
        printer.loss(binary));
    assertEquals(Optional.empty(), printer.loss(record(null, utf8("007"))));
    assertEquals(Optional.empty(), CsvPrinter.exact(RecordDecoder.AUTO).loss(binary));
  }

  @Test
  void cellsStayTextInASpreadsheet() throws IOException {
    for (String formula : List.of("=SUM(A1)", "+A1", "-A1", "@A1")) {
      assertEquals("'" + formula, cell(formula));
    }
    for (String changed : List.of("007", "9007199254740993", "1e5", "1.10", "+49 30", "MAR1")) {
      assertEquals("\"=\"\"" + changed + "\"\"\"", cell(changed));
    }
    for (String kept : List.of("-12.5", "4711", "order-7", "May")) {
      assertEquals(kept, cell(kept));
    }
  }

  @Test
  void numbersAreThoseOfKafkasSerializers() throws BadDataException {
    assertBothWays(DataFormat.INT16, "-2", new ShortSerializer().serialize("", (short) -2));
    assertBothWays(DataFormat.FLOAT32, "19.9", new FloatSerializer().serialize("", 19.9f));
    assertBothWays(DataFormat.FLOAT64, "0.00000001", new DoubleSerializer().serialize("", 1e-8));
    assertBothWays(DataFormat.FLOAT64, "NaN", new DoubleSerializer().serialize("", Double.NaN));
    for (String wrong : List.of("1e39", "1e-60", "1f", "0x1p3", "")) {
      assertThrows(BadDataException.class, () -> DataFormat.FLOAT32.read(wrong));
    }
  }

  private static void assertBothWays(DataFormat format, String text, byte[] bytes)
      throws BadDataException {
    assertEquals(Optional.of(text), format.print(bytes));
    assertArrayEquals(bytes, format.read(text));
  }

  @Test
  void numbersInJsonStayAsTheyWereWritten() {
    assertEquals(
        Optional.of("[0.00000001,1e3,-0,1.10]"),
        DataFormat.JSON.print(utf8("[0.00000001, 1e3, -0, 1.10]")));
  }

  @Test
  void halfOfASurrogatePairStaysAnEscape() throws IOException {
    var out = new ByteArrayOutputStream();
    String json = "[\"🐞\\ud83d\",\"\\udc1e\"]";

    new JsonPrinter(new RecordDecoder(DataFormat.AUTO, DataFormat.JSON))
        .print(record(null, utf8(json)), out);

    assertTrue(out.toString(StandardCharsets.UTF_8).contains("\"value\":" + json));
  }

  @Test
  void oddNumberHidesNoOtherField() {
    String digits = "9".repeat(5_000);
    DecodedRecord record =
        Samples.decoded(null, "{\"a\":" + digits + ",\"b\":NaN,\"c\":[-Infinity,1e999],\"d\":2}");

    assertEquals(
        List.of(digits, "\"NaN\"", "[\"-Infinity\",1e999]", "2"),
        Field.list("value.a, value.b, value.c, value.d").stream()
            .map(field -> field.cell(record).orElseThrow().json())
            .toList());
    assertEquals(4, Field.namesIn(record).size());
  }
}
