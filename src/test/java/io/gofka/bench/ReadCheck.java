package io.gofka.bench;

/**
 * Checks that a consumer gets the offsets of each partition in order from 0, and counts the bytes
 * of the values. The topic must have no transaction markers.
 */
final class ReadCheck {
  private final String topic;
  private final long[] nextOffsets;
  private long bytes;

  ReadCheck(String topic, int partitions) {
    this.topic = topic;
    this.nextOffsets = new long[partitions];
  }

  /** Fails if an offset is left out or repeated. */
  void onRecord(int partition, long offset, byte[] value) {
    long expected = nextOffsets[partition]++;
    if (offset != expected) {
      throw new AssertionError(
          "%s-%d gave offset %d, and not %d".formatted(topic, partition, offset, expected));
    }
    bytes += value.length;
  }

  long bytes() {
    return bytes;
  }
}
