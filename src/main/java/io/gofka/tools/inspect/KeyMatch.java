package io.gofka.tools.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the records with one key. The key is given as it is printed, or as its format takes it. */
final class KeyMatch implements Predicate<DecodedRecord> {
  private final DataFormat format;
  private final byte[] text;
  private final Optional<byte[]> bytes;
  private final Optional<String> json;

  KeyMatch(String key, DataFormat format) {
    this.format = format;
    this.text = key.getBytes(UTF_8);
    this.bytes =
        format == DataFormat.AUTO
            ? read(DataFormat.BASE64, key)
                .filter(data -> format.print(data).equals(Optional.of(key)))
            : read(format, key);
    this.json = DataFormat.JSON.print(text);
  }

  private static Optional<byte[]> read(DataFormat format, String key) {
    try {
      return Optional.of(format.read(key));
    } catch (BadDataException ofOtherFormat) {
      return Optional.empty();
    }
  }

  @Override
  public boolean test(DecodedRecord record) {
    if (record.key() == null) {
      return false;
    }
    return Arrays.equals(text, record.key())
        || Arrays.equals(bytes.orElse(null), record.stored().key())
        || (json.isPresent() && json.equals(jsonOf(record)));
  }

  private Optional<String> jsonOf(DecodedRecord record) {
    return record
        .keySchema()
        .flatMap(SchemaText::json)
        .map(decoded -> decoded.getBytes(UTF_8))
        .or(() -> format == DataFormat.JSON ? Optional.of(record.key()) : Optional.empty())
        .flatMap(DataFormat.JSON::print);
  }
}
