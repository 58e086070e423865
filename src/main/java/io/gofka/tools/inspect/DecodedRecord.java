package io.gofka.tools.inspect;

import io.gofka.client.KafkaRecord;
import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.SchemaLimits;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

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
