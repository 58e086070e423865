package io.gofka.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;

class ConsoleTextTest {
  private static final Charset WESTERN = Charset.forName("IBM850");

  @Test
  void typedLinesComeOneByOneAsUtf8() throws IOException {
    InputStream in =
        ConsoleText.typed(
            new ByteArrayInputStream("Grüße\r\n\r\né\r\n".getBytes(WESTERN)), WESTERN);
    byte[] buffer = new byte[100];
    assertEquals("Grüße\n", new String(buffer, 0, in.read(buffer), UTF_8));
    assertEquals("\né\n", new String(in.readAllBytes(), UTF_8));
    assertEquals(-1, in.read());
  }

  @Test
  void longTextIsShownInTheCodePageWithEveryCharacterWhole() throws IOException {
    String text = "xüß".repeat(20_000);
    var console = new ByteArrayOutputStream();
    OutputStream out = ConsoleText.shown(console, WESTERN);
    out.write((text + "書").getBytes(UTF_8));
    out.flush();
    assertEquals(text + "?", console.toString(WESTERN));
  }
}
