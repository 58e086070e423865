package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LineReaderTest {
  private static final String MARK = "\uFEFF";

  private static List<String> lines(byte[] file, Optional<Charset> charset) throws Exception {
    List<String> lines = new ArrayList<>();
    LineReader reader = LineReader.of(new ByteArrayInputStream(file), charset);
    for (var line = reader.next(); line.isPresent(); line = reader.next()) {
      lines.add(new String(line.get(), UTF_8));
      assertEquals("line " + lines.size(), reader.place());
    }
    return lines;
  }

  private static List<String> lines(String file) throws Exception {
    return lines(file.getBytes(UTF_8), Optional.empty());
  }

  @Test
  void lastLineNeedsNoEndAndAnEndMakesNoFurtherLine() throws Exception {
    assertEquals(List.of("a", "", "b"), lines("a\n\nb"));
    assertEquals(List.of("a", "b"), lines("a\nb\n"));
    assertEquals(List.of(""), lines("\n"));
    assertEquals(List.of(), lines(""));
  }

  @Test
  void windowsLineEndsAndByteOrderMarksAreNoData() throws Exception {
    assertEquals(List.of("a", "b\r", ""), lines(MARK + "a\r\nb\r\r\n\r\n"));
    String text = MARK + "größe\r\n𝄞 €\r\n";
    assertEquals(List.of("größe", "𝄞 €"), lines(text.getBytes(UTF_16LE), Optional.empty()));
    assertEquals(List.of("größe", "𝄞 €"), lines(text.getBytes(UTF_16BE), Optional.empty()));
  }

  @Test
  void charsetThatIsSaidCountsForFilesWithoutMark() throws Exception {
    Charset windows = Charset.forName("windows-1252");
    assertEquals(List.of("5 €"), lines("5 €\n".getBytes(windows), Optional.of(windows)));
    assertEquals(List.of("5 €"), lines((MARK + "5 €").getBytes(UTF_8), Optional.of(windows)));
  }

  /** A character of two chars may lie at any place in the buffer. */
  @Test
  void longTextsKeepEveryCharacter() throws Exception {
    for (int before = 0; before < 3; before++) {
      String line = "x".repeat(before) + "𝄞".repeat(30_000);
      assertEquals(List.of(line), lines((MARK + line).getBytes(UTF_16LE), Optional.empty()));
      assertEquals(List.of(line, "end"), lines(line + "\nend"));
    }
  }

  @Test
  void lineThatIsTooLongIsNamedAndTheNextOneIsRead() throws Exception {
    byte[] file = ("12345\n" + "x".repeat(200_000) + "\n123456\nlast").getBytes(UTF_8);
    LineReader reader = LineReader.of(new ByteArrayInputStream(file), Optional.empty(), 5);
    assertEquals("12345", new String(reader.next().orElseThrow(), UTF_8));
    assertThrows(BadLineException.class, reader::next);
    assertEquals("line 2", reader.place());
    assertThrows(BadLineException.class, reader::next);
    assertEquals("last", new String(reader.next().orElseThrow(), UTF_8));
    assertEquals("line 4", reader.place());
  }

  @Test
  void lineIsRefusedWithoutWaitingForItsEnd() throws Exception {
    LineReader reader = LineReader.of(new Typed("123456"), Optional.empty(), 5);

    assertThrows(BadLineException.class, reader::next);
  }

  /** Otherwise somebody who types lines would see the first one sent when he types the second. */
  @Test
  void typedLineIsReadWithoutWaitingForTheNextOne() throws Exception {
    for (String typed : List.of("\n", "a\n", "ab\n", "abcd\n")) {
      LineReader reader = LineReader.of(new Typed(typed), Optional.empty());
      String line = new String(reader.next().orElseThrow(), UTF_8);
      assertEquals(typed, line + "\n");
    }
  }

  /** Fails where a terminal would wait for its user. */
  private static final class Typed extends InputStream {
    private final ByteArrayInputStream typed;

    Typed(String text) {
      this.typed = new ByteArrayInputStream(text.getBytes(UTF_8));
    }

    @Override
    public int read() throws IOException {
      int next = typed.read();
      if (next < 0) {
        throw new IOException("waits for the user");
      }
      return next;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      int read = typed.read(target, offset, length);
      if (read < 0) {
        throw new IOException("waits for the user");
      }
      return read;
    }
  }
}
