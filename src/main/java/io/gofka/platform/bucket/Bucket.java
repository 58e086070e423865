package io.gofka.platform.bucket;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/**
 * Objects by key. Keys are relative to {@code gofka.remote.prefix}, and don't begin with a slash.
 *
 * <p>All methods block, up to a deadline: call them on workers, from any number of threads. They
 * throw {@link BucketException}. A put or delete that has failed may still take effect, also later.
 */
public interface Bucket extends AutoCloseable {
  /** The token of a listing's first page, and the one after its last page. */
  String NO_TOKEN = "";

  /** Bytes that can be read repeatedly, such as {@code diskFile::read}. */
  interface Source {
    /** Reads until {@code target} is full or the source ends. */
    void read(ByteBuffer target, long position) throws IOException;
  }

  /** How much a listing includes. */
  enum Depth {
    /** Every object whose key begins with the prefix. */
    ALL,
    /** Keys with a slash after the prefix are only shown as their folder, up to that slash. */
    ONE_LEVEL
  }

  record Entry(String key, long sizeBytes, long modifiedTimestampMs) {}

  /**
   * At most 1,000 objects and folders. It may be empty without being the last one.
   *
   * @param folders whole prefixes, each ending with a slash
   */
  record Page(List<Entry> objects, List<String> folders, String nextToken) {
    public boolean isLast() {
      return nextToken.equals(NO_TOKEN);
    }
  }

  /**
   * Stores a range of the source, whole or not at all, without holding it in memory.
   *
   * @param md5 of that range; the server refuses other bytes
   * @throws IOException only when the source fails, or ends before the range does
   */
  void put(String key, Source source, long position, int length, byte[] md5) throws IOException;

  default void put(String key, byte[] bytes) {
    Source source =
        (target, at) ->
            target.put(bytes, (int) at, Math.min(target.remaining(), bytes.length - (int) at));
    try {
      put(key, source, 0, bytes.length, newMd5().digest(bytes));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /**
   * Reads until {@code target} is full or the object ends, and advances the target's position.
   * Nothing touches the target after the call, also when it fails.
   *
   * @param position within the object; at or after its end, the call fails
   * @param target has room for at least one byte
   * @return the size of the whole object
   */
  @CanIgnoreReturnValue
  long get(String key, long position, ByteBuffer target);

  /**
   * @param token {@link #NO_TOKEN}, or the {@link Page#nextToken} of the page before
   */
  Page list(String prefix, Depth depth, String token);

  /** Also succeeds when there is no such object. */
  void delete(String key);

  /** Ends the connections, and with them the calls that are running. */
  @Override
  default void close() {}

  static MessageDigest newMd5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("This JVM has no MD5, which uploads need.", missing);
    }
  }
}
