package io.gofka.log.segment;

import io.gofka.protocol.record.RecordBatch;

/** Updates a segment's summary and sparse index with each batch that is appended or scanned. */
public final class SegmentIndexer {
  private final long baseOffset;
  private final SparseIndex index;
  private int indexedUpTo;
  private int sizeBytes;
  private long endOffset;
  private long firstTimestampMs;
  private long maxTimestampMs;
  private int maxTimestampPosition;
  private int lastEpoch;
  private int headerHash;
  private long coveredEndOffset;
  private int abortedTransactions;

  /** Continues at the end of {@code summary}, with the index up to there. */
  public SegmentIndexer(long baseOffset, SegmentSummary summary, SparseIndex index) {
    this.baseOffset = baseOffset;
    this.index = index;
    this.indexedUpTo = index.count() == 0 ? 0 : index.position(index.count() - 1);
    this.sizeBytes = summary.sizeBytes();
    this.endOffset = summary.endOffset();
    this.firstTimestampMs = summary.firstTimestampMs();
    this.maxTimestampMs = summary.maxTimestampMs();
    this.maxTimestampPosition = summary.maxTimestampPosition();
    this.lastEpoch = summary.lastEpoch();
    this.headerHash = summary.headerHash();
    this.coveredEndOffset = summary.coveredEndOffset();
    this.abortedTransactions = summary.abortedTransactions();
  }

  /** The batch was added at the end of the segment. */
  public void add(RecordBatch batch, int indexIntervalBytes) {
    add(batch, batch.maxTimestamp(), indexIntervalBytes);
  }

  /**
   * @param newestMs in place of the batch's highest timestamp
   */
  void add(RecordBatch batch, long newestMs, int indexIntervalBytes) {
    if (sizeBytes == 0) {
      firstTimestampMs = newestMs;
    } else if (sizeBytes - indexedUpTo >= indexIntervalBytes) {
      index.add((int) (batch.baseOffset() - baseOffset), sizeBytes, maxTimestampMs, headerHash);
      indexedUpTo = sizeBytes;
    }
    if (newestMs > maxTimestampMs) {
      maxTimestampMs = newestMs;
      maxTimestampPosition = sizeBytes;
    }
    sizeBytes += batch.sizeInBytes();
    endOffset = batch.nextOffset();
    coveredEndOffset = endOffset;
    lastEpoch = batch.partitionLeaderEpoch();
    headerHash = HeaderHash.next(headerHash, batch);
  }

  /** The next segment begins at this offset: compaction has removed the records before it. */
  public void coverUpTo(long nextBaseOffset) {
    coveredEndOffset = Math.max(endOffset, nextBaseOffset);
  }

  /** Sets the number of transactions that are aborted by markers in this segment. */
  public void abortedTransactions(int count) {
    abortedTransactions = count;
  }

  public SparseIndex index() {
    return index;
  }

  public int sizeBytes() {
    return sizeBytes;
  }

  long endOffset() {
    return endOffset;
  }

  long firstTimestampMs() {
    return firstTimestampMs;
  }

  long maxTimestampMs() {
    return maxTimestampMs;
  }

  int maxTimestampPosition() {
    return maxTimestampPosition;
  }

  int lastEpoch() {
    return lastEpoch;
  }

  int headerHash() {
    return headerHash;
  }

  int abortedTransactions() {
    return abortedTransactions;
  }

  public SegmentSummary summary() {
    return new SegmentSummary(
        sizeBytes,
        endOffset,
        firstTimestampMs,
        maxTimestampMs,
        maxTimestampPosition,
        lastEpoch,
        headerHash,
        coveredEndOffset,
        abortedTransactions);
  }
}
