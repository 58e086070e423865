package io.gofka.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.Charset;

/** Converts between UTF-8, which records have, and the code page of a Windows console. */
final class ConsoleText {
  private static final int HELD_BYTES = 8 << 10;

  private ConsoleText() {}

  /** Gives each typed line as UTF-8, without waiting for the next. */
  static InputStream typed(InputStream console, Charset codePage) {
    BufferedReader lines = new BufferedReader(new InputStreamReader(console, codePage));
    return new InputStream() {
      private InputStream line = InputStream.nullInputStream();

      @Override
      public int read() throws IOException {
        return line().read();
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        return length == 0 ? 0 : line().read(into, offset, length);
      }

      private InputStream line() throws IOException {
        String next = line.available() == 0 ? lines.readLine() : null;
        if (next != null) {
          line = new ByteArrayInputStream((next + "\n").getBytes(UTF_8));
        }
        return line;
      }
    };
  }

  /** Takes UTF-8, and must not be flushed within a character. */
  static OutputStream shown(OutputStream console, Charset codePage) {
    return new OutputStream() {
      private final ByteArrayOutputStream held = new ByteArrayOutputStream();

      @Override
      public void write(int next) throws IOException {
        boolean beginsCharacter = (next & 0xC0) != 0x80;
        if (beginsCharacter && held.size() >= HELD_BYTES) {
          flush();
        }
        held.write(next);
      }

      @Override
      public void flush() throws IOException {
        console.write(held.toString(UTF_8).getBytes(codePage));
        held.reset();
      }
    };
  }
}
