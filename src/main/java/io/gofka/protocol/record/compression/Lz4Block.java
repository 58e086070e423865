package io.gofka.protocol.record.compression;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import net.jpountz.lz4.LZ4Exception;

/**
 * Inflates one lz4 block where the library has no native code, as in the client's jar.
 *
 * <p>A block consists of sequences. Each sequence has a token with two lengths, literals, and the
 * distance back to a match in the output. The last sequence ends after its literals.
 *
 * <p>Short literals and matches are copied with a fixed size, and the next sequence overwrites the
 * surplus. The library's Java code loops over each length instead, and takes about twice the time
 * because the processor mispredicts those loops. Source: lz4 block format.
 */
final class Lz4Block {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle DISTANCES =
      MethodHandles.byteArrayViewVarHandle(char[].class, ByteOrder.LITTLE_ENDIAN);

  /** A length of this value in a token continues in further bytes. */
  private static final int CONTINUED = 15;

  /** A further byte of this value is followed by another. */
  private static final int FULL_BYTE = 255;

  private static final int MIN_MATCH_BYTES = 4;
  private static final int WORD = Long.BYTES;

  private Lz4Block() {}

  /**
   * Inflates {@code in} between {@code from} and {@code end} to the beginning of {@code out}. The
   * result never depends on what {@code out} held before.
   *
   * @param room how many bytes of {@code out} may be written
   * @return the inflated size
   * @throws LZ4Exception when the block is damaged or needs more room
   */
  static int inflate(byte[] in, int from, int end, byte[] out, int room) {
    int at = from;
    int filled = 0;
    while (at < end) {
      int token = in[at++] & 0xff;

      int literals = token >>> 4;
      if (literals < CONTINUED && at <= end - 2 * WORD && filled <= room - 2 * WORD) {
        copyWord(in, at, out, filled);
        copyWord(in, at + WORD, out, filled + WORD);
      } else {
        if (literals == CONTINUED) {
          int more = furtherLength(in, at, end, room);
          at += more / FULL_BYTE + 1;
          literals += more;
        }
        require(literals <= end - at && literals <= room - filled, "literals are too long");
        System.arraycopy(in, at, out, filled, literals);
        if (at + literals == end) {
          return filled + literals;
        }
        require(at + literals <= end - Character.BYTES, "a distance is incomplete");
      }
      at += literals;
      filled += literals;

      int distance = (char) DISTANCES.get(in, at);
      at += Character.BYTES;
      require(distance > 0 && distance <= filled, "a match is outside of the block");
      int match = filled - distance;
      int length = (token & CONTINUED) + MIN_MATCH_BYTES;
      if (length < CONTINUED + MIN_MATCH_BYTES && distance >= WORD && filled <= room - 3 * WORD) {
        copyWord(out, match, out, filled);
        copyWord(out, match + WORD, out, filled + WORD);
        copyWord(out, match + 2 * WORD, out, filled + 2 * WORD);
      } else {
        if (length == CONTINUED + MIN_MATCH_BYTES) {
          int more = furtherLength(in, at, end, room);
          at += more / FULL_BYTE + 1;
          length += more;
        }
        require(length <= room - filled, "a match is too long");
        repeat(out, match, filled, length);
      }
      filled += length;
    }
    throw new LZ4Exception("the last literals are missing");
  }

  /** The sum of the further bytes of a length. */
  private static int furtherLength(byte[] in, int from, int end, int room) {
    int sum = 0;
    for (int at = from; at < end && sum <= room; at++) {
      int next = in[at] & 0xff;
      sum += next;
      if (next < FULL_BYTE) {
        return sum;
      }
    }
    throw new LZ4Exception("a length is incomplete or too large");
  }

  private static void copyWord(byte[] source, int from, byte[] target, int to) {
    WORDS.set(target, to, (long) WORDS.get(source, from));
  }

  /** A match that is longer than its distance repeats itself, so each copy can be twice as long. */
  private static void repeat(byte[] out, int match, int to, int length) {
    for (int done = 0; done < length; ) {
      int count = Math.min(length - done, to + done - match);
      System.arraycopy(out, match, out, to + done, count);
      done += count;
    }
  }

  private static void require(boolean isValid, String problem) {
    if (!isValid) {
      throw new LZ4Exception(problem);
    }
  }
}
