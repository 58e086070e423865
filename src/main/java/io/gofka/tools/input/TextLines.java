package io.gofka.tools.input;

import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.tools.inspect.BadDataException;
import io.gofka.tools.inspect.DataFormat;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lines with a value, or with a key, a separator, and a value.
 *
 * @param separator between key and value, where it occurs first; empty for lines without keys
 * @param key for all lines without a key of their own
 * @param nullText what stands for no key or no value; empty when nothing does
 * @param warnings is told of what is sent as text, but seems to be something else
 */
public record TextLines(
    Topic<byte[], byte[]> topic,
    Optional<String> separator,
    Optional<String> key,
    DataFormat keyFormat,
    DataFormat valueFormat,
    Optional<String> nullText,
    LineSchemas schemas,
    Consumer<String> warnings)
    implements LineFormat {
  @Override
  public NewRecord read(byte[] line) throws BadLineException {
    String text = LineFormat.text(line);
    if (separator.isEmpty()) {
      return topic.record(givenKey(), data("value", valueFormat, text));
    }
    int at = text.indexOf(separator.get());
    if (at < 0) {
      throw new BadLineException("no '" + separator.get() + "' between key and value");
    }
    return topic.record(
        data("key", keyFormat, text.substring(0, at)),
        data("value", valueFormat, text.substring(at + separator.get().length())));
  }

  /** A record whose value isn't a line, and may be binary. */
  public NewRecord readWhole(byte[] input) throws BadLineException {
    byte[] value =
        schemas.encodes("value")
            ? schemas.encode("value", input)
            : LineFormat.read(valueFormat, input);
    return topic.record(
        givenKey(), valueFormat == DataFormat.AUTO ? schemas.onPlain("value", value) : value);
  }

  private byte[] givenKey() throws BadLineException {
    DataFormat format = keyFormat == DataFormat.AUTO ? DataFormat.TEXT : keyFormat;
    return key.isPresent() ? data("key", format, key.get()) : null;
  }

  private byte[] data(String what, DataFormat format, String text) throws BadLineException {
    if (nullText.isPresent() && nullText.get().equals(text)) {
      return null;
    }
    if (schemas.encodes(what)) {
      return schemas.encode(what, text.getBytes(StandardCharsets.UTF_8));
    }
    if (format == DataFormat.AUTO) {
      LineWarnings.of(what, text).ifPresent(warnings);
      return schemas.onPlain(what, text.getBytes(StandardCharsets.UTF_8));
    }
    try {
      return format.read(text);
    } catch (BadDataException malformed) {
      throw new BadLineException("the " + what + " is " + malformed.getMessage());
    }
  }
}
