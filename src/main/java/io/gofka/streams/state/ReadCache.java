package io.gofka.streams.state;

import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Recently read values of a store, on the heap. A read of RocksDB takes several microseconds even
 * from its own cache.
 *
 * <p>For several threads. A value is loaded under the lock that {@link #onWritten} takes, so no
 * outdated value stays behind.
 */
final class ReadCache {
  private static final int STRIPE_BITS = 6;

  /** The objects around the bytes of a key and its value. */
  private static final int ENTRY_BYTES = 112;

  /** A full cache takes only each 32nd value, so that keys which are read once cost little. */
  private static final int MISSES_PER_ADMISSION = 32;

  private final Stripe[] stripes = new Stripe[1 << STRIPE_BITS];
  private final Function<Bytes, byte[]> store;
  private final long stripeBytes;

  /**
   * @param store returns {@code null} for a key without a value
   */
  ReadCache(long maxBytes, Function<Bytes, byte[]> store) {
    this.store = store;
    this.stripeBytes = maxBytes >> STRIPE_BITS;
    Arrays.setAll(stripes, index -> new Stripe());
  }

  /** {@code null} when the key has no value. */
  byte[] get(Bytes key) {
    return stripeOf(key).get(key);
  }

  /**
   * Call it after the store has changed.
   *
   * @param value {@code null} when the key is deleted
   */
  void onWritten(Bytes key, byte[] value) {
    stripeOf(key).replace(key, value);
  }

  void clear() {
    Arrays.stream(stripes).forEach(Stripe::clear);
  }

  private Stripe stripeOf(Bytes key) {
    return stripes[key.hashCode() >>> (Integer.SIZE - STRIPE_BITS)];
  }

  private static int size(Bytes key, byte[] value) {
    return ENTRY_BYTES + key.array().length + value.length;
  }

  /** Keeps copies: a codec of bytes hands its array to the application, which may change it. */
  private final class Stripe {
    private final Map<Bytes, byte[]> values = new LinkedHashMap<>();
    private long bytes;
    private int misses;

    synchronized byte[] get(Bytes key) {
      byte[] cached = values.get(key);
      if (cached != null) {
        return cached.clone();
      }
      byte[] value = store.apply(key);
      if (value != null && admits(size(key, value))) {
        add(key, value);
      }
      return value;
    }

    private boolean admits(int size) {
      return bytes + size <= stripeBytes
          || (size <= stripeBytes && ++misses % MISSES_PER_ADMISSION == 0);
    }

    synchronized void replace(Bytes key, byte[] value) {
      byte[] before = values.remove(key);
      if (before != null) {
        bytes -= size(key, before);
        if (value != null) {
          add(key, value);
        }
      }
    }

    private void add(Bytes key, byte[] value) {
      values.put(key, value.clone());
      bytes += size(key, value);
      Iterator<Map.Entry<Bytes, byte[]>> oldestFirst = values.entrySet().iterator();
      while (bytes > stripeBytes) {
        Map.Entry<Bytes, byte[]> oldest = oldestFirst.next();
        bytes -= size(oldest.getKey(), oldest.getValue());
        oldestFirst.remove();
      }
    }

    synchronized void clear() {
      values.clear();
      bytes = 0;
    }
  }
}
