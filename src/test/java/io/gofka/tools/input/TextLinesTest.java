package io.gofka.tools.input;

import static io.gofka.tools.input.Records.TOPIC;
import static io.gofka.tools.input.Records.sent;
import static io.gofka.tools.input.Records.utf8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.tools.inspect.DataFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TextLinesTest {
  private static final Optional<String> COLON = Optional.of(":");

  private static TextLines lines(Optional<String> separator, DataFormat key, DataFormat value) {
    return new TextLines(
        TOPIC,
        separator,
        Optional.empty(),
        key,
        value,
        Optional.of("NULL"),
        LineSchemas.NONE,
        warning -> {});
  }

  private static String mistake(TextLines lines, String line) {
    return assertThrows(BadLineException.class, () -> lines.read(utf8(line))).getMessage();
  }

  @Test
  void withoutSeparatorTheWholeLineIsTheValue() throws BadLineException {
    var record = sent(lines(Optional.empty(), DataFormat.AUTO, DataFormat.AUTO).read(utf8("a:b")));
    assertNull(record.key());
    assertArrayEquals(utf8("a:b"), record.value());
  }

  @Test
  void keyEndsAtTheFirstSeparator() throws BadLineException {
    var record = sent(lines(COLON, DataFormat.AUTO, DataFormat.AUTO).read(utf8("ann:b:c")));
    assertArrayEquals(utf8("ann"), record.key());
    assertArrayEquals(utf8("b:c"), record.value());
  }

  @Test
  void oneTextStandsForNothing() throws BadLineException {
    var record = sent(lines(COLON, DataFormat.AUTO, DataFormat.AUTO).read(utf8("ann:NULL")));
    assertArrayEquals(utf8("ann"), record.key());
    assertNull(record.value());
  }

  @Test
  void formatsAreReadAndTheirMistakesExplained() throws BadLineException {
    TextLines lines = lines(COLON, DataFormat.INT64, DataFormat.HEX);
    var record = sent(lines.read(utf8("-2:00ff")));
    assertArrayEquals(new byte[] {-1, -1, -1, -1, -1, -1, -1, -2}, record.key());
    assertArrayEquals(new byte[] {0, -1}, record.value());
    assertEquals("no ':' between key and value", mistake(lines, "5"));
    assertEquals("the value is not hex digits, two for each byte: '0'", mistake(lines, "5:0"));
    TextLines json = lines(Optional.empty(), DataFormat.AUTO, DataFormat.JSON);
    assertEquals("the value is not JSON: there is nothing", mistake(json, ""));
  }

  @Test
  void textInAnotherCharsetIsRefusedAndNotStoredBroken() {
    TextLines lines = lines(Optional.empty(), DataFormat.AUTO, DataFormat.AUTO);
    assertEquals(
        "not UTF-8: say its --charset, for instance windows-1252, or send a binary file with --whole",
        assertThrows(BadLineException.class, () -> lines.read(new byte[] {'a', (byte) 0xFC}))
            .getMessage());
  }
}
