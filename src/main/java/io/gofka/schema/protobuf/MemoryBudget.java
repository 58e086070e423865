package io.gofka.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;

/**
 * Estimates the memory of one record: two bytes can be a message that takes a hundred times more.
 */
final class MemoryBudget {
  private static final long MAX_BYTES = 64 << 20;
  private static final int BYTES_PER_MESSAGE = 200;
  private static final int BYTES_PER_FIELD = 4;
  private static final int BYTES_PER_VALUE = 24;

  private long usedBytes;

  /**
   * @param type null for a field that the schema doesn't know
   */
  void takeMessage(Descriptor type) {
    takeBytes(
        BYTES_PER_MESSAGE
            + (type == null ? 0L : BYTES_PER_FIELD * (long) type.toProto().getFieldCount()));
  }

  void takeValues(long count) {
    takeBytes(count * BYTES_PER_VALUE);
  }

  /**
   * @throws IllegalArgumentException above the limit
   */
  void takeBytes(long bytes) {
    usedBytes += bytes;
    if (usedBytes > MAX_BYTES) {
      throw new IllegalArgumentException(
          "The record has too many values for " + (MAX_BYTES >> 20) + " MiB of memory.");
    }
  }
}
