package io.gofka.log.tier.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.zip.CRC32C;

/** Kind, version and checksum around a body. The checksum also reveals another object's bytes. */
final class Envelope {
  static final int BYTES = 2 * Integer.BYTES;

  private Envelope() {}

  static byte[] wrap(ObjectKey key, int magic, ByteBuffer body) {
    ByteBuffer out = ByteBuffer.allocate(BYTES + body.remaining()).putInt(magic).put(body);
    return out.putInt(crc(key, out.slice(0, out.position()))).array();
  }

  /**
   * Leaves the position of {@code object} as it is.
   *
   * @param magic of version 1
   * @param bodies a reader for each version
   */
  @SafeVarargs
  static <T> T read(
      ObjectKey key, int magic, ByteBuffer object, Function<ByteBuffer, T>... bodies) {
    try {
      ByteBuffer in = object.slice();
      int end = in.limit() - Integer.BYTES;
      require(in.limit() >= BYTES, "it ends too early");
      require(in.getInt(end) == crc(key, in.slice(0, end)), "its checksum is wrong");
      int found = in.limit(end).getInt();
      require(found >>> 8 == magic >>> 8, "it is of another kind");
      if (found < magic || found - magic >= bodies.length) {
        throw new ApiException(
            ErrorCode.KAFKA_STORAGE_ERROR,
            "The object " + key + " has the format of a later release. Upgrade this broker.");
      }
      T read = bodies[found - magic].apply(in);
      require(!in.hasRemaining(), "it has bytes after its end");
      return read;
    } catch (BufferUnderflowException | ArithmeticException impossible) {
      throw new DamagedObjectException(key, "a number in it is impossible");
    } catch (IllegalArgumentException refused) {
      throw new DamagedObjectException(key, refused.getMessage());
    }
  }

  /** A count from the object, checked before anything is allocated for it. */
  static int count(long count, int most) {
    require(count >= 0 && count <= most, "a count in it is impossible");
    return (int) count;
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  private static int crc(ObjectKey key, ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(key.name().getBytes(UTF_8));
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
