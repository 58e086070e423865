package io.gofka.cli.record;

import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.inspect.BadDataException;
import io.gofka.client.inspect.DataFormat;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Lines with a value, or with a key, a separator, and a value.
 *
 * @param separator between key and value, where it occurs first; empty for lines without keys
 * @param key for all lines without a key of their own
 * @param nullText what stands for no key or no value; empty when nothing does
 */
record TextLines(
    Topic<byte[], byte[]> topic,
    Optional<String> separator,
    Optional<String> key,
    DataFormat keyFormat,
    DataFormat valueFormat,
    Optional<String> nullText)
    implements LineFormat {
  @Override
  public boolean hasEmptyLines() {
    return true;
  }

  @Override
  public NewRecord read(byte[] line) throws BadLineException {
    if (!DataFormat.isUtf8(line)) {
      throw new BadLineException("not UTF-8: say --charset, for instance windows-1252");
    }
    String text = new String(line, StandardCharsets.UTF_8);
    if (separator.isEmpty()) {
      return topic.record(
          key.isPresent() ? data("key", keyFormat, key.get()) : null,
          data("value", valueFormat, text));
    }
    int at = text.indexOf(separator.get());
    if (at < 0) {
      throw new BadLineException("no '" + separator.get() + "' between key and value");
    }
    return topic.record(
        data("key", keyFormat, text.substring(0, at)),
        data("value", valueFormat, text.substring(at + separator.get().length())));
  }

  private byte[] data(String what, DataFormat format, String text) throws BadLineException {
    if (nullText.isPresent() && nullText.get().equals(text)) {
      return null;
    }
    try {
      return format.read(text);
    } catch (BadDataException malformed) {
      throw new BadLineException("the " + what + " is " + malformed.getMessage());
    }
  }
}
