package io.gofka.streams.state;

/**
 * A key and its value.
 *
 * @param value in a write, {@code null} deletes the key
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record StateEntry(Bytes key, byte[] value) {}
