package io.gofka.streams.task;

import io.gofka.client.Header;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.operator.Times;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The header that tells who has written a record of a repartition topic before a join. Its value is
 * the hash code of the topic's name (4 bytes), the sender (4) and the place in the order (8). The
 * hash code exposes a header that release 0.2.0 has passed on from another topic.
 *
 * @param sender the partition of the sending task
 * @param orderMs the record's timestamp, or {@link Times#NONE} for a result of a lookup table. On a
 *     mark, the timestamp that the sender has reached.
 */
record SenderStamp(int sender, long orderMs) {
  private static final String NAME = "gofka.sender";
  private static final int BYTES = 2 * Integer.BYTES + Long.BYTES;

  /** {@code null} when the record has no stamp. */
  static SenderStamp of(StoredRecord record) {
    for (Header header : record.headers()) {
      if (isStamp(header)) {
        ByteBuffer in = ByteBuffer.wrap(header.value());
        if (in.getInt() == record.topic().hashCode()) {
          return new SenderStamp(in.getInt(), in.getLong());
        }
      }
    }
    return null;
  }

  private static boolean isStamp(Header header) {
    return header.name().equals(NAME) && header.value() != null && header.value().length == BYTES;
  }

  static StoredRecord removeFrom(StoredRecord record) {
    if (record.headers().isEmpty()) {
      return record;
    }
    List<Header> headers = new ArrayList<>(record.headers());
    headers.removeIf(SenderStamp::isStamp);
    return new StoredRecord(
        record.topic(),
        record.partition(),
        record.offset(),
        record.timestampMs(),
        record.key(),
        record.value(),
        List.copyOf(headers));
  }

  List<Header> addTo(List<Header> headers, String topic) {
    List<Header> all = new ArrayList<>(headers.size() + 1);
    all.add(
        new Header(
            NAME,
            ByteBuffer.allocate(BYTES)
                .putInt(topic.hashCode())
                .putInt(sender)
                .putLong(orderMs)
                .array()));
    all.addAll(headers);
    return all;
  }
}
