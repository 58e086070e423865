package io.gofka.protocol.record;

import io.gofka.protocol.record.compression.Compression;
import java.util.Optional;

/**
 * Requirements of a topic for its batches.
 *
 * @param maxMessageBytes maximum size of a stored batch ({@code max.message.bytes})
 * @param maxDecompressedBytes maximum size of a record in a compressed batch ({@code
 *     max.decompressed.message.bytes})
 * @param keysRequired whether the topic is compacted: a record without a key could never be removed
 * @param timestampBeforeMaxMs how far a timestamp may be behind the broker's clock ({@code
 *     message.timestamp.before.max.ms})
 * @param timestampAfterMaxMs how far ahead ({@code message.timestamp.after.max.ms})
 * @param compression codec of stored batches; empty to keep the producer's
 */
public record RecordRules(
    int maxMessageBytes,
    int maxDecompressedBytes,
    boolean keysRequired,
    TimestampType timestampType,
    long timestampBeforeMaxMs,
    long timestampAfterMaxMs,
    Optional<Compression> compression) {}
