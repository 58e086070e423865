package io.gofka.log.producer;

import io.gofka.protocol.record.RecordBatch;

/** One producer in {@link ProducerState}: its last batches, and its open transaction, if any. */
final class ProducerEntry {
  /** The number of requests that an idempotent producer may have in flight to one broker. */
  static final int REMEMBERED_BATCHES = 5;

  /** Limit of the count, so that sequence numbers stay unambiguous after they wrap around. */
  static final int MAX_CONSECUTIVE = 1 << 30;

  static final int NO_COORDINATOR_EPOCH = -1;
  static final long NO_TRANSACTION = -1;

  /** What is remembered of one batch. */
  record Batch(int lastSequence, int offsetDelta, long lastOffset, long maxTimestampMs) {}

  short epoch = RecordBatch.NO_PRODUCER_EPOCH;

  /** Of the latest marker. */
  int coordinatorEpoch = NO_COORDINATOR_EPOCH;

  /** First offset of the open transaction. */
  long transactionFirstOffset = NO_TRANSACTION;

  /** When the open transaction began, by the wall clock; 0 when it comes from a snapshot. */
  long transactionBeganMs;

  /** Wall clock time of the broker. */
  long lastAppendMs;

  /** From the latest batch or marker. */
  long lastTimestampMs = RecordBatch.NO_TIMESTAMP;

  private int batches;
  private int newest = -1;

  /** This many sequence numbers up to the last one are in the log without a gap. */
  private int consecutive;

  private final int[] lastSequences = new int[REMEMBERED_BATCHES];
  private final int[] offsetDeltas = new int[REMEMBERED_BATCHES];
  private final long[] lastOffsets = new long[REMEMBERED_BATCHES];
  private final long[] timestamps = new long[REMEMBERED_BATCHES];

  boolean isInTransaction() {
    return transactionFirstOffset != NO_TRANSACTION;
  }

  /** Sequence numbers start again with a new epoch. */
  void enter(short newEpoch) {
    if (newEpoch != epoch) {
      epoch = newEpoch;
      forgetBatches();
    }
  }

  void forgetBatches() {
    batches = 0;
    consecutive = 0;
  }

  int lastSequence() {
    return batches == 0 ? RecordBatch.NO_SEQUENCE : lastSequences[newest];
  }

  void remember(int lastSequence, int offsetDelta, long lastOffset, long maxTimestampMs) {
    boolean isNext = batches > 0 && distance(lastSequence(), lastSequence) == offsetDelta + 1;
    long before = isNext ? consecutive : 0;
    consecutive = (int) Math.min(before + offsetDelta + 1, MAX_CONSECUTIVE);
    newest = (newest + 1) % REMEMBERED_BATCHES;
    batches = Math.min(batches + 1, REMEMBERED_BATCHES);
    lastSequences[newest] = lastSequence;
    offsetDeltas[newest] = offsetDelta;
    lastOffsets[newest] = lastOffset;
    timestamps[newest] = maxTimestampMs;
  }

  /** Forgets the batches that end at or after {@code offset}; false if those were all it had. */
  boolean keepBefore(long offset) {
    while (batches > 0 && lastOffsets[newest] >= offset) {
      consecutive = Math.max(0, consecutive - offsetDeltas[newest] - 1);
      newest = slot(1);
      if (--batches == 0) {
        return false;
      }
    }
    return true;
  }

  /** False only if the remembered batches show that no batch has an offset in the range. */
  boolean mayHaveBatchIn(long fromOffset, long toOffset) {
    for (int age = 0; age < batches; age++) {
      Batch batch = batch(age);
      if (batch.lastOffset() - batch.offsetDelta() < toOffset) {
        return batch.lastOffset() >= fromOffset;
      }
    }
    return true;
  }

  int batches() {
    return batches;
  }

  int consecutive() {
    return consecutive;
  }

  /** Sets the count from a snapshot. */
  void restoreConsecutive(int count) {
    consecutive = count;
  }

  /**
   * Whether a batch is older than the remembered ones, and completely in the log: all sequence
   * numbers from it to the last one are there without a gap.
   */
  boolean hasPassed(int lastSequence, int offsetDelta) {
    if (batches == 0) {
      return false;
    }
    Batch oldest = batch(batches - 1);
    int behind = distance(lastSequence, lastSequence());
    int remembered = distance(oldest.lastSequence(), lastSequence()) + oldest.offsetDelta() + 1;
    return behind >= remembered && (long) behind + offsetDelta + 1 <= consecutive;
  }

  /** How far {@code to} is before {@code from}; 0 follows after 2³¹-1. */
  private static int distance(int from, int to) {
    return (to - from) & Integer.MAX_VALUE;
  }

  /**
   * @param age 0 for the newest
   */
  Batch batch(int age) {
    int slot = slot(age);
    return new Batch(lastSequences[slot], offsetDeltas[slot], lastOffsets[slot], timestamps[slot]);
  }

  /** Age of the remembered batch with this end, -1 for none. */
  int find(int lastSequence, int offsetDelta) {
    for (int age = 0; age < batches; age++) {
      int slot = slot(age);
      if (lastSequences[slot] == lastSequence && offsetDeltas[slot] == offsetDelta) {
        return age;
      }
    }
    return -1;
  }

  private int slot(int age) {
    return Math.floorMod(newest - age, REMEMBERED_BATCHES);
  }
}
