package io.gofka.client.send;

/**
 * The 32 bit MurmurHash2 of Austin Appleby, with the seed by which Kafka's clients choose the
 * partition of a key.
 */
public final class Murmur2 {
  private static final int SEED = 0x9747b28c;
  private static final int M = 0x5bd1e995;
  private static final int R = 24;

  private Murmur2() {}

  /** The partition of a key with this hash. */
  public static int partition(int hash, int partitions) {
    return (hash & Integer.MAX_VALUE) % partitions;
  }

  public static int hash(byte[] data) {
    int length = data.length;
    int hash = SEED ^ length;
    int words = length & ~3;
    for (int i = 0; i < words; i += 4) {
      int word = littleEndian(data, i, 4) * M;
      hash = (hash * M) ^ ((word ^ (word >>> R)) * M);
    }
    if (words < length) {
      hash = (hash ^ littleEndian(data, words, length - words)) * M;
    }
    hash = (hash ^ (hash >>> 13)) * M;
    return hash ^ (hash >>> 15);
  }

  private static int littleEndian(byte[] data, int from, int count) {
    int word = 0;
    for (int i = count - 1; i >= 0; i--) {
      word = (word << 8) | (data[from + i] & 0xff);
    }
    return word;
  }
}
