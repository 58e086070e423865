package io.gofka.tools.input;

import io.gofka.client.Topic;
import io.gofka.tools.input.JsonLines.MissingValue;
import io.gofka.tools.inspect.DataFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * How rows of CSV and JSON lines become records.
 *
 * @param keyColumn the column or JSON field that has the key
 * @param keepPartitions whether an exported record goes to the partition that its row names
 * @param missingValue what an exported record without a value means; empty to refuse it
 * @param warnings is told of what is sent, but may not be what the user wants
 */
public record RowOptions(
    Topic<byte[], byte[]> topic,
    Optional<String> keyColumn,
    DataFormat keyFormat,
    DataFormat valueFormat,
    boolean keepPartitions,
    Optional<MissingValue> missingValue,
    LineSchemas schemas,
    Consumer<String> warnings) {
  /** For lines that are whole records in JSON. */
  public JsonLines jsonRecords() {
    return new JsonLines(
        topic, keyFormat, valueFormat, keepPartitions, missingValue, schemas, warnings);
  }

  /** Whether keys have a schema, or a format other than text. */
  public boolean encodesKeys() {
    return schemas.encodes("key") || (keyFormat != DataFormat.AUTO && keyFormat != DataFormat.TEXT);
  }

  DataFormat format(String part) {
    return part.equals("key") ? keyFormat : valueFormat;
  }

  /** The key or value for a text, which must be JSON if a schema encodes the part. */
  byte[] data(String part, byte[] text) throws BadLineException {
    if (schemas.encodes(part)) {
      return schemas.encode(part, text);
    }
    return format(part) == DataFormat.AUTO
        ? schemas.onPlain(part, text)
        : read(part, format(part), text);
  }

  static byte[] read(String part, DataFormat format, byte[] text) throws BadLineException {
    try {
      return LineFormat.read(format, text);
    } catch (BadLineException malformed) {
      throw new BadLineException("the " + part + " is " + malformed.getMessage());
    }
  }

  /** Whether the schema of keys has a field with the name of the key column. */
  boolean keyIsField() {
    return keyColumn.isPresent() && !schemas.kindsAt("key", List.of(keyColumn.get())).isEmpty();
  }
}
