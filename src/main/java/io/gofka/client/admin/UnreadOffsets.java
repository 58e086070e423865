package io.gofka.client.admin;

/**
 * A group's lag in one partition: the offsets from its position to the high watermark. Consumers
 * with {@code read_committed} can read the first part; an open transaction holds back the rest.
 *
 * <p>{@code from <= readableEnd <= highWatermark}
 *
 * @param from the offset at which the group goes on
 * @param readableEnd the last stable offset, or {@code from} for a group that has read past it
 */
public record UnreadOffsets(long from, long readableEnd, long highWatermark) {
  /**
   * The group goes on at the log's start if its offset was deleted. It also does so if its offset
   * lies beyond the log, because that offset belongs to an earlier topic of the same name.
   *
   * @param lastStableOffset read after the high watermark, so that a lower value proves an open
   *     transaction
   * @param highWatermark read after the committed offset
   */
  public static UnreadOffsets of(
      long committedOffset, long logStartOffset, long lastStableOffset, long highWatermark) {
    long end = Math.max(logStartOffset, Math.max(lastStableOffset, highWatermark));
    long from = committedOffset > end ? logStartOffset : Math.max(committedOffset, logStartOffset);
    return new UnreadOffsets(from, Math.max(from, lastStableOffset), end);
  }

  /** For a caller that counts up to the high watermark, as Kafka's tools do. */
  public static UnreadOffsets of(long committedOffset, long logStartOffset, long highWatermark) {
    return of(committedOffset, logStartOffset, highWatermark, highWatermark);
  }

  public long heldBack() {
    return highWatermark - readableEnd;
  }
}
