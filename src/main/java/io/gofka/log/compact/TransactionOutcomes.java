package io.gofka.log.compact;

import io.gofka.common.ApiException;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Determines for each batch of a log, in order, whether its transaction was aborted, and for each
 * marker whether the log still has records of its transaction.
 */
public final class TransactionOutcomes {
  private static final short ABORT = 0;
  private static final short COMMIT = 1;
  private static final int TYPE_AT = 2;
  private static final int TYPE_END = 4;

  private final Deque<Aborted> toCome;
  private final Map<Long, Ongoing> aborted = new HashMap<>();
  private final Set<Long> committed = new HashSet<>();
  private List<Aborted> withRecordsLeft = new ArrayList<>();

  private static final class Ongoing {
    private final Aborted transaction;
    private boolean seen;

    Ongoing(Aborted transaction) {
      this.transaction = transaction;
    }
  }

  /**
   * @param aborted the aborted transactions that end at or after the first batch
   */
  public TransactionOutcomes(List<Aborted> aborted) {
    toCome =
        new ArrayDeque<>(
            aborted.stream().sorted(Comparator.comparingLong(Aborted::firstOffset)).toList());
  }

  /** Whether a batch of records belongs to an aborted transaction. */
  public boolean isAborted(RecordBatch batch) {
    advance(batch.lastOffset());
    if (!batch.isTransactional()) {
      return false;
    }
    // A batch without records, emptied by compaction, doesn't need its marker.
    boolean hasRecords = batch.recordsCount() > 0;
    Ongoing ongoing = aborted.get(batch.producerId());
    if (ongoing == null) {
      if (hasRecords) {
        committed.add(batch.producerId());
      }
      return false;
    }
    ongoing.seen |= hasRecords;
    return true;
  }

  /** Whether records were passed as committed, but their marker wasn't yet. */
  public boolean awaitsCommitMarker() {
    return !committed.isEmpty();
  }

  /** Whether a control batch is unnecessary because no record of its transaction is left. */
  public boolean isUnneeded(RecordBatch control) {
    advance(control.lastOffset());
    if (control.recordsCount() == 0) {
      return true; // Emptied by an earlier compaction.
    }
    return switch (type(control)) {
      case ABORT -> endAborted(control.producerId());
      case COMMIT -> !committed.remove(control.producerId());
      default -> false;
    };
  }

  private boolean endAborted(long producerId) {
    Ongoing ended = aborted.remove(producerId);
    if (ended == null || !ended.seen) {
      return true;
    }
    withRecordsLeft.add(ended.transaction);
    return false;
  }

  /**
   * The aborted transactions that still had records when their marker was reached, since the last
   * call.
   */
  public List<Aborted> takeWithRecordsLeft() {
    List<Aborted> taken = withRecordsLeft;
    withRecordsLeft = new ArrayList<>();
    return taken;
  }

  private void advance(long offset) {
    while (!toCome.isEmpty() && toCome.peek().firstOffset() <= offset) {
      Aborted next = toCome.poll();
      aborted.put(next.producerId(), new Ongoing(next));
    }
  }

  /** -1 for an unreadable marker, which is kept. */
  private static short type(RecordBatch control) {
    try (RawRecords records = new RawRecords(control)) {
      if (!records.next() || records.keyLength() < TYPE_END) {
        return -1;
      }
      int at = records.keyAt() + TYPE_AT;
      return (short) ((records.bytes()[at] & 0xff) << 8 | (records.bytes()[at + 1] & 0xff));
    } catch (ApiException unreadable) {
      return -1;
    }
  }
}
