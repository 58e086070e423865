package io.gofka.log.journal;

import io.netty.buffer.ByteBuf;
import java.util.UUID;

/**
 * The header of an entry, which the batches follow. An entry without batches says that the log's
 * segments are synced up to its offset, and end there.
 *
 * @param branch of the log; each truncation raises it
 * @param fromOffset where the log ended before these batches
 * @param previousEpoch the leader epoch of the record before them, -1 if it is unknown
 * @param sizeBytes of the batches
 */
public record JournalEntry(
    UUID topicId,
    int partition,
    long branch,
    long fromOffset,
    int previousEpoch,
    long endOffset,
    int sizeBytes) {
  static final int BYTES = 52;

  static JournalEntry read(ByteBuf bytes) {
    return new JournalEntry(
        new UUID(bytes.readLong(), bytes.readLong()),
        bytes.readInt(),
        bytes.readLong(),
        bytes.readLong(),
        bytes.readInt(),
        bytes.readLong(),
        bytes.readInt());
  }

  void write(ByteBuf bytes) {
    bytes
        .writeLong(topicId.getMostSignificantBits())
        .writeLong(topicId.getLeastSignificantBits())
        .writeInt(partition)
        .writeLong(branch)
        .writeLong(fromOffset)
        .writeInt(previousEpoch)
        .writeLong(endOffset)
        .writeInt(sizeBytes);
  }
}
