package io.gofka.streams.task;

import io.gofka.client.Header;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.operator.Envelope;
import io.gofka.streams.operator.Times;
import java.nio.ByteBuffer;

/**
 * Tells who has written a record of a repartition topic before a join: the sender (4 bytes) and the
 * place in the order (8). It is at the end of an {@link Envelope.Data}, and in a header of a mark.
 *
 * @param sender the partition of the sending task
 * @param orderMs the record's timestamp, or {@link Times#NONE} for a result of a lookup table. On a
 *     mark, the timestamp that the sender has reached.
 */
record SenderStamp(int sender, long orderMs) {
  private static final String HEADER = "gofka.sender";
  private static final int BYTES = Integer.BYTES + Long.BYTES;

  /** {@code null} when the record has no stamp. */
  static SenderStamp of(StoredRecord record) {
    if (!Envelope.isMark(record)) {
      return read(Envelope.stampOf(record));
    }
    for (Header header : record.headers()) {
      if (header.name().equals(HEADER) && header.value() != null) {
        return read(ByteBuffer.wrap(header.value()));
      }
    }
    return null;
  }

  private static SenderStamp read(ByteBuffer in) {
    return in.remaining() < BYTES ? null : new SenderStamp(in.getInt(), in.getLong());
  }

  byte[] encode() {
    return ByteBuffer.allocate(BYTES).putInt(sender).putLong(orderMs).array();
  }

  Header toHeader() {
    return new Header(HEADER, encode());
  }
}
