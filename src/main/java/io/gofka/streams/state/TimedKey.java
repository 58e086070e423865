package io.gofka.streams.state;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The key of an entry in a {@link StateFormat#TIMED} state.
 *
 * <p>In the changelog and in the store: the kind (1 byte), the key, the time if the kind has one (8
 * bytes, sign flipped), and the rest. Each zero of the key is followed by 0xff, and two zeros end
 * it, so that entries are in the order of their keys' bytes.
 *
 * <p>An entry with a time has a second key, only in the store, which finds what is due: the kind
 * with its highest bit set, the time, the key and the rest.
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record TimedKey(EntryKind kind, byte[] key, long timeMs, byte[] rest) {
  private static final int BY_TIME = 0x80;
  private static final byte[] NO_REST = {};

  public static TimedKey of(EntryKind kind, byte[] key) {
    return new TimedKey(kind, key, 0, NO_REST);
  }

  public static TimedKey of(EntryKind kind, byte[] key, byte[] rest) {
    return new TimedKey(kind, key, 0, rest);
  }

  public static TimedKey of(EntryKind kind, byte[] key, long timeMs) {
    return new TimedKey(kind, key, timeMs, NO_REST);
  }

  /** With a start or a sequence number as the rest. */
  public static TimedKey of(EntryKind kind, byte[] key, long timeMs, long number) {
    return new TimedKey(
        kind,
        key,
        timeMs,
        ByteBuffer.allocate(Long.BYTES).putLong(number ^ Long.MIN_VALUE).array());
  }

  /** The entries of a key with times from one to another, both included. */
  public static KeyRange between(EntryKind kind, byte[] key, long fromMs, long toMs) {
    return KeyRange.of(of(kind, key, fromMs).bytes(), of(kind, key, toMs).bytes().endOfPrefix());
  }

  public static KeyRange all(EntryKind kind) {
    return KeyRange.beginningWith(new Bytes(new byte[] {kind.code}));
  }

  static KeyRange allByTime(EntryKind kind) {
    return KeyRange.beginningWith(new Bytes(new byte[] {(byte) (kind.code | BY_TIME)}));
  }

  static boolean isByTime(Bytes stored) {
    return (stored.array()[0] & BY_TIME) != 0;
  }

  static long timeOf(Bytes byTime) {
    return ByteBuffer.wrap(byTime.array()).getLong(1) ^ Long.MIN_VALUE;
  }

  /** The rest, if it is a number. */
  public long number() {
    return ByteBuffer.wrap(rest).getLong() ^ Long.MIN_VALUE;
  }

  public TimedKey as(EntryKind other) {
    return new TimedKey(other, key, timeMs, rest);
  }

  public Bytes bytes() {
    ByteBuffer out = putKey(allocate().put(kind.code));
    return new Bytes((kind.hasTime ? out.putLong(timeMs ^ Long.MIN_VALUE) : out).put(rest).array());
  }

  Bytes byTime() {
    ByteBuffer out = allocate().put((byte) (kind.code | BY_TIME)).putLong(timeMs ^ Long.MIN_VALUE);
    return new Bytes(putKey(out).put(rest).array());
  }

  private ByteBuffer allocate() {
    int size = 1 + key.length + 2 + (kind.hasTime ? Long.BYTES : 0) + rest.length;
    for (byte each : key) {
      size += each == 0 ? 1 : 0;
    }
    return ByteBuffer.allocate(size);
  }

  private ByteBuffer putKey(ByteBuffer out) {
    for (byte each : key) {
      out.put(each);
      if (each == 0) {
        out.put((byte) 0xff);
      }
    }
    return out.putShort((short) 0);
  }

  /** Reads either form. */
  public static TimedKey parse(Bytes stored) {
    ByteBuffer in = ByteBuffer.wrap(stored.array());
    try {
      int first = in.get() & 0xff;
      boolean isByTime = (first & BY_TIME) != 0;
      EntryKind kind = EntryKind.of(first & ~BY_TIME);
      long timeMs = isByTime ? in.getLong() ^ Long.MIN_VALUE : 0;
      byte[] key = readKey(in);
      if (kind.hasTime && !isByTime) {
        timeMs = in.getLong() ^ Long.MIN_VALUE;
      }
      return new TimedKey(
          kind, key, timeMs, Arrays.copyOfRange(in.array(), in.position(), in.limit()));
    } catch (BufferUnderflowException tooShort) {
      throw new UnknownFormatException("a changelog has a key that is too short");
    }
  }

  private static byte[] readKey(ByteBuffer in) {
    byte[] key = new byte[in.remaining()];
    int length = 0;
    for (byte each = in.get(); each != 0 || in.get() != 0; each = in.get()) {
      key[length++] = each;
    }
    return Arrays.copyOf(key, length);
  }
}
