package io.gofka.platform.bucket;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.platform.config.RemoteConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;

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

  /** Whether deleted and replaced objects stay as old versions. */
  enum Versioning {
    OFF,
    ON,
    /** The versions from before the suspension stay. */
    SUSPENDED
  }

  /**
   * @param storageClass as S3 names it
   */
  record Entry(String key, long sizeBytes, long modifiedTimestampMs, String storageClass) {
    static final String STANDARD = "STANDARD";
    static final String INTELLIGENT_TIERING = "INTELLIGENT_TIERING";

    /** Intelligent-Tiering never moves a smaller object. */
    private static final long MIN_TIERED_BYTES = 128 << 10;

    public Entry(String key, long sizeBytes, long modifiedTimestampMs) {
      this(key, sizeBytes, modifiedTimestampMs, STANDARD);
    }

    /** Only {@link Bucket#isArchived} is certain. */
    public boolean mayBeArchived() {
      return storageClass.equals("GLACIER")
          || storageClass.equals("DEEP_ARCHIVE")
          || (storageClass.equals(INTELLIGENT_TIERING) && sizeBytes >= MIN_TIERED_BYTES);
    }
  }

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

  /**
   * Whether the object must be restored from an archive before a get. The storage class doesn't
   * tell: the object may have been restored, and some servers serve objects of every class.
   */
  default boolean isArchived(Entry object) {
    try {
      get(object.key(), 0, ByteBuffer.allocate(1));
      return false;
    } catch (BucketException failure) {
      if (failure.isArchivedObject()) {
        return true;
      }
      throw failure;
    }
  }

  /** Needs the right s3:GetBucketVersioning, and some servers lack the call. */
  default Versioning versioning() {
    throw new BucketException("This bucket doesn't tell whether it keeps versions.");
  }

  /**
   * Tries all four calls, with a small object that it deletes again.
   *
   * @param key one that nobody else uses meanwhile
   */
  default void check(String key) {
    list(key, Depth.ALL, NO_TOKEN); // First, because a put makes some servers create the bucket.
    put(key, new byte[1]);
    get(key, 0, ByteBuffer.allocate(1));
    delete(key);
  }

  /** The caller has found that a get has returned other bytes than were put; for metrics. */
  default void onDamaged() {}

  /** Ends the connections, and with them the calls that are running. */
  @Override
  default void close() {}

  /**
   * Loads the AWS SDK, which takes a second; nothing is contacted yet.
   *
   * @param environment has the keys, unless {@link RemoteConfig#awsCredentials} is set
   */
  static Bucket open(RemoteConfig config, Map<String, String> environment) {
    try {
      return S3Bucket.open(config, environment);
    } catch (NoClassDefFoundError missing) {
      throw new BucketException(
          "Tiered storage needs the AWS SDK: run gofka.jar, or add its modules s3, sts and apache5-client to the class path.");
    }
  }

  static MessageDigest newMd5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("This JVM has no MD5, which uploads need.", missing);
    }
  }
}
