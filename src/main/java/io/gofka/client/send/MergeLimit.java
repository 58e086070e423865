package io.gofka.client.send;

/**
 * The size up to which the waiting batches of one partition are merged. Larger batches cost the
 * client and the broker less, and carry more in each round trip.
 *
 * <p>The limit grows only while batches are acknowledged quickly. On a slow network, large requests
 * would exceed {@code request.timeout.ms}.
 */
final class MergeLimit {
  static final int MAX_BYTES = 256 * 1024;

  /**
   * Kafka's default of {@code max.poll.records}. A member of a share group acquires whole batches,
   * and must process their records before the locks expire.
   */
  static final int MAX_RECORDS = 500;

  static final int QUICK_MS = 1_000;

  private static final int GROWTH = 4;

  private int bytes;
  private boolean wasTooLarge;

  /** Before compression. */
  int bytes() {
    return wasTooLarge ? 0 : bytes;
  }

  void onStored(int batchBytes, long tookMs) {
    long grown = Math.max(bytes, (long) GROWTH * batchBytes);
    bytes = tookMs <= QUICK_MS ? (int) Math.min(MAX_BYTES, grown) : 0;
  }

  void onFailed() {
    bytes = 0;
  }

  /** The topic's {@code max.message.bytes} is low, and splitting a batch costs round trips. */
  void onTooLarge() {
    wasTooLarge = true;
  }
}
