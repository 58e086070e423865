package io.gofka.platform.bucket;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** A bucket in memory that never fails. A test that needs faults overrides its methods. */
public class MemoryBucket implements Bucket {
  private static final int PAGE_SIZE = 1000;

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Stored(byte[] bytes, long timestampMs) {}

  private final NavigableMap<String, Stored> objects = new TreeMap<>();
  private final Set<String> inGlacier = new HashSet<>();
  private final Set<String> unreadable = new HashSet<>();
  private final LongSupplier timestampMs;

  public MemoryBucket() {
    this(() -> 0);
  }

  public MemoryBucket(LongSupplier timestampMs) {
    this.timestampMs = timestampMs;
  }

  @Override
  public synchronized void put(String key, Source source, long position, int length, byte[] md5)
      throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    source.read(bytes, position);
    if (bytes.hasRemaining()) {
      throw new EOFException("The source of " + key + " ends early.");
    }
    if (!Arrays.equals(md5, Bucket.newMd5().digest(bytes.array()))) {
      throw new BucketException("The upload of " + key + " doesn't match its MD5.");
    }
    objects.put(key, new Stored(bytes.array(), timestampMs.getAsLong()));
  }

  @Override
  public synchronized long get(String key, long position, ByteBuffer target) {
    byte[] bytes = stored(key).bytes();
    if (unreadable.contains(key)) {
      throw BucketException.archivedObject("The object " + key + " is archived.");
    }
    if (position >= bytes.length) {
      throw BucketException.shortObject("The object " + key + " is shorter than expected.");
    }
    target.put(bytes, (int) position, Math.min(target.remaining(), bytes.length - (int) position));
    return bytes.length;
  }

  @Override
  public synchronized Page list(String prefix, Depth depth, String token) {
    List<Entry> entries = new ArrayList<>();
    List<String> folders = new ArrayList<>();
    for (Map.Entry<String, Stored> object :
        objects.tailMap(token.equals(NO_TOKEN) ? prefix : token).entrySet()) {
      String key = object.getKey();
      if (!key.startsWith(prefix)) {
        break;
      }
      if (!folders.isEmpty() && key.startsWith(folders.get(folders.size() - 1))) {
        continue;
      }
      if (entries.size() + folders.size() == PAGE_SIZE) {
        return new Page(entries, folders, key);
      }
      int slash = key.indexOf('/', prefix.length());
      if (depth == Depth.ONE_LEVEL && slash >= 0) {
        folders.add(key.substring(0, slash + 1));
      } else {
        entries.add(
            new Entry(
                key,
                object.getValue().bytes().length,
                object.getValue().timestampMs(),
                inGlacier.contains(key) ? "GLACIER" : Entry.STANDARD));
      }
    }
    return new Page(entries, folders, NO_TOKEN);
  }

  @Override
  public synchronized void delete(String key) {
    objects.remove(key);
  }

  /** Moves the object to the storage class GLACIER. */
  public synchronized void archive(String key) {
    inGlacier.add(key);
    unreadable.add(key);
  }

  /** The archived object can be read again, and keeps its storage class. */
  public synchronized void restore(String key) {
    unreadable.remove(key);
  }

  /** All keys, sorted. */
  public synchronized List<String> keys() {
    return List.copyOf(objects.keySet());
  }

  /** A copy of the whole object. */
  public synchronized byte[] bytes(String key) {
    return stored(key).bytes().clone();
  }

  private Stored stored(String key) {
    Stored stored = objects.get(key);
    if (stored == null) {
      throw BucketException.missingObject(key);
    }
    return stored;
  }
}
