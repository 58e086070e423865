package io.gofka.tools.inspect;

import io.gofka.client.KafkaRecord;
import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.SchemaLimits;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A record with its key and value as UTF-8. Data that its format can't read is unchanged, so that a
 * search finds the words in it.
 *
 * @param key {@code null} when the record has none
 * @param value {@code null} for a tombstone
 */
@SuppressWarnings("ArrayRecordComponent") // Passed on, not compared.
public record DecodedRecord(
    KafkaRecord<byte[], byte[]> stored,
    byte[] key,
    byte[] value,
    Optional<SchemaText> keySchema,
    Optional<SchemaText> valueSchema) {
  /** Shorter JSON has neither too many levels nor too many digits. */
  private static final int SHORT_JSON = 2 * SchemaLimits.MAX_DEPTH;

  /** A string is exported as UTF-8, which can't hold half of a surrogate pair. */
  private static final Pattern WITH_HALF_OF_PAIR = Pattern.compile("(?is)^\".*\\\\ud[89a-f]");

  /** With the stored bytes in place of JSON that is too large or too deep to be encoded again. */
  DecodedRecord restorable() {
    boolean ofKey = isRestorable(keySchema);
    boolean ofValue = isRestorable(valueSchema);
    return new DecodedRecord(
        stored,
        ofKey ? key : stored.key(),
        ofValue ? value : stored.value(),
        ofKey ? keySchema : Optional.empty(),
        ofValue ? valueSchema : Optional.empty());
  }

  private static boolean isRestorable(Optional<SchemaText> schema) {
    if (schema.flatMap(SchemaText::json).filter(WITH_HALF_OF_PAIR.asPredicate()).isPresent()) {
      return false;
    }
    try {
      schema
          .flatMap(SchemaText::json)
          .filter(json -> json.length() > SHORT_JSON)
          .ifPresent(json -> JsonText.record(json.getBytes(StandardCharsets.UTF_8)));
      return true;
    } catch (IllegalArgumentException beyondLimit) {
      return false;
    }
  }
}
