package io.gofka.log.tier.format;

import io.gofka.log.tier.format.ObjectKey.Kind;

/**
 * One upload, as a manifest lists it.
 *
 * @param key of its batches; in another folder than the manifest's if it is borrowed
 * @param baseOffset the first offset that it covers. Its first batch begins earlier if the log's
 *     start was inside that batch, and later after a gap
 * @param endOffset after its last batch
 * @param metaBytes the size of its meta
 * @param maxTimestampMs -1 if no batch has one
 * @param uploadedMs wall clock
 */
public record Piece(
    ObjectKey key,
    long baseOffset,
    long endOffset,
    int sizeBytes,
    int metaBytes,
    long maxTimestampMs,
    long uploadedMs) {
  public Piece {
    Envelope.require(0 <= baseOffset && baseOffset < endOffset, "a piece has no offsets");
    Envelope.require(
        sizeBytes > 0 && metaBytes > 0 && metaBytes <= PieceMeta.MAX_BYTES,
        "a piece has an impossible size");
  }

  public ObjectKey metaKey() {
    return key.as(Kind.META);
  }

  /** The same piece, after a gap that begins at this offset. */
  public Piece withBaseOffset(long offset) {
    return new Piece(key, offset, endOffset, sizeBytes, metaBytes, maxTimestampMs, uploadedMs);
  }

  /** The time from which retention counts. */
  public long newestMs() {
    return maxTimestampMs < 0 ? uploadedMs : maxTimestampMs;
  }
}
