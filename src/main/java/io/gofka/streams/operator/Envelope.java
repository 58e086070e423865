package io.gofka.streams.operator;

import io.gofka.client.Header;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.Origin;
import io.gofka.streams.state.UnknownFormatException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The value of a record in a repartition topic. Its first byte is the kind:
 *
 * <ul>
 *   <li>0: a timestamp (8 bytes) and a value;
 *   <li>1: a timestamp, of a tombstone;
 *   <li>2: a timestamp, and the values before and after, each with its length. The {@link Origin}
 *       may follow: the topic with its length, the partition (4) and the offset (8). A sender's
 *       stamp may follow in turn; a missing origin is then a 0;
 *   <li>3: a mark: the number of senders (4 bytes), and for some of them their number (4), their
 *       time (8), and whether it has followed the wall clock (1). The header {@code gofka.origins}
 *       has an origin or a zero byte for each of these times. The header {@code gofka.complete} has
 *       8 bytes for each.
 * </ul>
 */
public sealed interface Envelope {
  /** Either value and the origin may be {@code null}; the value of a stream is {@code after}. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Data(long timestampMs, byte[] before, byte[] after, Origin origin) implements Envelope {
    public Data(long timestampMs, byte[] before, byte[] after) {
      this(timestampMs, before, after, null);
    }

    public byte[] encode() {
      boolean hasLengths = before != null || origin != null;
      byte[] rest =
          hasLengths
              ? new Fields.Writer().bytes(before).bytes(after).origin(origin).done()
              : after != null ? after : new byte[0];
      byte kind = (byte) (hasLengths ? 2 : after != null ? 0 : 1);
      return encode(kind, rest);
    }

    public byte[] encodeWith(byte[] stamp) {
      Fields.Writer out = new Fields.Writer().bytes(before).bytes(after);
      return encode(
          (byte) 2, (origin == null ? out.bytes(null) : out.origin(origin)).rest(stamp).done());
    }

    private byte[] encode(byte kind, byte[] rest) {
      return ByteBuffer.allocate(1 + Long.BYTES + rest.length)
          .put(kind)
          .putLong(timestampMs)
          .put(rest)
          .array();
    }
  }

  /** These senders will send no more records with timestamps below their times. */
  record Mark(int senders, List<SenderTime> times) implements Envelope {
    private static final int MAX_SENDERS = 1 << 20;
    private static final String ORIGINS = "gofka.origins";
    private static final String COMPLETE = "gofka.complete";

    public byte[] encode() {
      ByteBuffer out =
          ByteBuffer.allocate(1 + Integer.BYTES + times.size() * (Integer.BYTES + Long.BYTES + 1));
      out.put((byte) 3).putInt(senders);
      times.forEach(
          each ->
              out.putInt(each.sender())
                  .putLong(each.timeMs())
                  .put((byte) (each.byClock() ? 1 : 0)));
      return out.array();
    }

    public List<Header> headers() {
      List<Header> headers = new ArrayList<>(0);
      if (times.stream().anyMatch(time -> time.raisedBy() != null)) {
        headers.add(origins());
      }
      if (times.stream().anyMatch(time -> time.completeMs() != Times.NONE)) {
        ByteBuffer out = ByteBuffer.allocate(times.size() * Long.BYTES);
        times.forEach(time -> out.putLong(time.completeMs()));
        headers.add(new Header(COMPLETE, out.array()));
      }
      return headers;
    }

    private Header origins() {
      var origins = new Fields.Writer();
      for (SenderTime time : times) {
        if (time.raisedBy() == null) {
          origins.bytes(null);
        } else {
          origins.origin(time.raisedBy());
        }
      }
      return new Header(ORIGINS, origins.done());
    }

    private static ByteBuffer valueOf(String name, List<Header> headers) {
      return ByteBuffer.wrap(
          headers.stream()
              .filter(header -> header.name().equals(name))
              .findFirst()
              .map(Header::value)
              .orElse(new byte[0]));
    }

    private static Mark read(ByteBuffer in, List<Header> headers) {
      ByteBuffer origins = valueOf(ORIGINS, headers);
      ByteBuffer complete = valueOf(COMPLETE, headers);
      int senders = in.getInt();
      List<SenderTime> times = new ArrayList<>();
      while (in.hasRemaining()) {
        times.add(
            new SenderTime(
                in.getInt(),
                in.getLong(),
                in.get() != 0,
                Fields.origin(origins),
                complete.hasRemaining() ? complete.getLong() : Times.NONE));
      }
      if (senders < 1
          || senders > MAX_SENDERS
          || times.stream().anyMatch(each -> each.sender() < 0 || each.sender() >= senders)) {
        throw new BufferUnderflowException();
      }
      return new Mark(senders, times);
    }
  }

  /**
   * @param sender the partition of the sending task
   * @param byClock the time comes from the wall clock, and not from a record
   * @param raisedBy the input record that the time comes from; {@code null} if none is known
   * @param completeMs see {@link OperatorContext#completeMs}
   */
  record SenderTime(int sender, long timeMs, boolean byClock, Origin raisedBy, long completeMs) {
    public SenderTime(int sender, long timeMs, boolean byClock, Origin raisedBy) {
      this(sender, timeMs, byClock, raisedBy, Times.NONE);
    }

    public SenderTime(int sender, long timeMs, boolean byClock) {
      this(sender, timeMs, byClock, null);
    }
  }

  /**
   * @throws UnknownFormatException when it is none of these
   */
  static Envelope of(StoredRecord record) {
    ByteBuffer in = ByteBuffer.wrap(record.value() == null ? new byte[0] : record.value());
    try {
      byte kind = in.get();
      return switch (kind) {
        case 0 -> new Data(in.getLong(), null, Fields.rest(in));
        case 1 -> new Data(in.getLong(), null, null);
        case 2 -> new Data(in.getLong(), Fields.bytes(in), Fields.bytes(in), Fields.origin(in));
        case 3 -> Mark.read(in, record.headers());
        default -> throw unknown(record, "of kind " + kind);
      };
    } catch (BufferUnderflowException damaged) {
      throw unknown(record, "with fields that don't fit");
    }
  }

  static boolean isMark(StoredRecord record) {
    return record.value() != null && record.value().length > 0 && record.value()[0] == 3;
  }

  /** What {@link Data#encodeWith} has added, or no bytes. Copies no value. */
  static ByteBuffer stampOf(StoredRecord record) {
    ByteBuffer in = ByteBuffer.wrap(record.value() == null ? new byte[0] : record.value());
    if (!in.hasRemaining() || in.get() != 2) {
      return in.position(in.limit());
    }
    try {
      in.getLong();
      Fields.skip(in);
      Fields.skip(in);
      Fields.origin(in);
      return in;
    } catch (BufferUnderflowException damaged) {
      throw unknown(record, "with fields that don't fit");
    }
  }

  private static UnknownFormatException unknown(StoredRecord record, String what) {
    return new UnknownFormatException(
        "%s-%s has a record %s at offset %s"
            .formatted(record.topic(), record.partition(), what, record.offset()));
  }
}
