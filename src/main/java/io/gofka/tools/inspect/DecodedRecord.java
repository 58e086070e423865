package io.gofka.tools.inspect;

import io.gofka.client.KafkaRecord;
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
    Optional<SchemaText> valueSchema) {}
