package io.gofka.cli.consume;

import static io.gofka.tools.input.Records.printed;
import static io.gofka.tools.input.Records.utf8;
import static java.util.function.UnaryOperator.identity;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.tools.input.Records;
import io.gofka.tools.inspect.DataFormat;
import io.gofka.tools.inspect.Field;
import io.gofka.tools.inspect.RecordDecoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PrintersTest {
  private static final Optional<String> COLON = Optional.of(":");
  private static final TextPrinter PLAIN = printer(Optional.empty(), DataFormat.AUTO, false);
  private static final KafkaRecord<byte[], byte[]> ORDER =
      Records.read(
          null,
          utf8("{\"a\":0.00000001,\"b\":\"x\\ty\"}"),
          new Header("h", utf8("1")),
          new Header("i", utf8("2")));

  @Test
  void recordsArePrintedAsTheirLinesWere() {
    var record = Records.read(utf8("ann"), new byte[] {0, 1}, new Header("source", utf8("web")));
    assertEquals("AAE=\n", printed(printer(Optional.empty(), DataFormat.AUTO, false), record));
    assertEquals("ann:0001\n", printed(printer(COLON, DataFormat.HEX, false), record));
    assertEquals("ann:AAE=\n", printed(printer(COLON, DataFormat.INT64, false), record));
    assertEquals(
        "null:null\n", printed(printer(COLON, DataFormat.AUTO, false), Records.read(null, null)));
    String detailed = printed(printer(COLON, DataFormat.HEX, true), record);
    assertEquals("  orders-3@4711  ann:0001  [source=web]\n", detailed.substring(23));
  }

  private static TextPrinter printer(
      Optional<String> separator, DataFormat value, boolean details) {
    return new TextPrinter(
        new RecordDecoder(DataFormat.AUTO, value), separator, details, details, "null");
  }

  @Test
  void formatHasTheLettersOfKcatAndFields() {
    assertEquals(
        "orders 3 4711 1767258840000 null -1 27 h=1,i=2 0.00000001\t%\\\0é\n",
        printed(
            new FormatPrinter(
                "%t %p %o %T %k %K %S %h %{value.a}\\t%%\\\\\\x00é\\n", PLAIN, identity()),
            ORDER));
    for (String wrong : List.of("%z", "a%", "\\q", "\\x1", "%{}", "%{value", "%{status}")) {
      assertThrows(
          IllegalArgumentException.class, () -> new FormatPrinter(wrong, PLAIN, identity()), wrong);
    }
  }

  @Test
  void columnsKeepToOneLine() {
    List<Field> columns = Field.list("value.a,value.c,value.b");
    assertEquals(
        "0.00000001\t\tx\\ty\n",
        printed(new ColumnPrinter(RecordDecoder.AUTO, columns, RowFormat.withTabs("")), ORDER));
    assertEquals(
        "{\"value.a\":0.00000001,\"value.c\":null,\"value.b\":\"x\\ty\"}\n",
        printed(new ColumnPrinter(RecordDecoder.AUTO, columns, RowFormat.JSON), ORDER));
  }

  @Test
  void warningOfBase64NamesTheOptionForOtherFormats() {
    List<String> notes = new ArrayList<>();
    printed(new LossWarning(PLAIN, false, notes::add), Records.read(null, new byte[8]));

    assertTrue(notes.get(0).contains("--value-format int64"), notes.get(0));
  }

  @Test
  void firstValueThatALineCannotHoldGetsAWarning() {
    for (byte[] value : Arrays.asList(new byte[] {0}, utf8("a\nb"), null)) {
      List<String> notes = new ArrayList<>();
      var printer = new LossWarning(PLAIN, false, notes::add);
      printed(printer, ORDER);
      assertEquals(List.of(), notes);

      printed(printer, Records.read(null, value));
      printed(printer, Records.read(null, value));

      assertEquals(1, notes.size());
      assertTrue(notes.get(0).matches("orders-3@4711 has .* use --json .*"), notes.get(0));
    }
  }
}
