package io.gofka.metadata.raft;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Identifies a committed entry of the metadata log. Index and term aren't enough: controllers that
 * start from old copies of their disks use both again.
 *
 * @param checksum CRC-32C of the term and the payload
 */
public record KnownEntry(long index, int checksum) {
  public static KnownEntry of(LogEntry entry) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, entry.term()));
    crc.update(entry.payload().nioBuffer());
    return new KnownEntry(entry.index(), (int) crc.getValue());
  }

  /** Requests the last entry that this node knows. */
  public record Asked() {}
}
