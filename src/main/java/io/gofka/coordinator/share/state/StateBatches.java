package io.gofka.coordinator.share.state;

import java.util.ArrayList;
import java.util.List;

/**
 * Merges state batches. For each offset, the result has the highest delivery count and the latest
 * {@link DeliveryState} of all batches that contain it, so order and repetitions don't matter.
 *
 * <p>All returned lists are <i>normal</i>: sorted, without overlap, and adjacent batches differ.
 */
final class StateBatches {
  private StateBatches() {}

  /**
   * @param batches in any order; they may overlap
   */
  static List<StateBatch> normalized(List<StateBatch> batches) {
    if (batches.size() <= 1) {
      return batches;
    }
    int half = batches.size() / 2;
    return merge(
        normalized(batches.subList(0, half)), normalized(batches.subList(half, batches.size())), 0);
  }

  /** Merges two normal lists in linear time, and drops all offsets below {@code startOffset}. */
  static List<StateBatch> merge(List<StateBatch> one, List<StateBatch> other, long startOffset) {
    List<StateBatch> merged = new ArrayList<>(one.size() + other.size());
    Cursor left = new Cursor(one);
    Cursor right = new Cursor(other);
    long offset = startOffset;
    while (true) {
      long leftFirst = left.firstFrom(offset);
      long rightFirst = right.firstFrom(offset);
      long first = Math.min(leftFirst, rightFirst);
      if (first == Cursor.END) {
        return merged;
      }
      StateBatch piece;
      if (leftFirst < rightFirst) {
        piece = left.piece(first, rightFirst);
      } else if (rightFirst < leftFirst) {
        piece = right.piece(first, leftFirst);
      } else {
        piece = common(first, left.batch(), right.batch());
      }
      append(merged, piece);
      offset = piece.lastOffset() + 1;
    }
  }

  /** The number of acknowledged and archived offsets in a normal list. */
  static int numComplete(List<StateBatch> batches) {
    long count = 0;
    for (StateBatch batch : batches) {
      if (batch.deliveryState().isComplete()) {
        count += batch.lastOffset() - batch.firstOffset() + 1;
      }
    }
    return (int) Math.min(count, Integer.MAX_VALUE);
  }

  private static StateBatch common(long firstOffset, StateBatch one, StateBatch other) {
    boolean oneIsLater = one.deliveryState().compareTo(other.deliveryState()) > 0;
    return new StateBatch(
        firstOffset,
        Math.min(one.lastOffset(), other.lastOffset()),
        oneIsLater ? one.deliveryState() : other.deliveryState(),
        Math.max(one.deliveryCount(), other.deliveryCount()));
  }

  private static void append(List<StateBatch> batches, StateBatch next) {
    int at = batches.size() - 1;
    if (at >= 0 && continues(batches.get(at), next)) {
      batches.set(at, withOffsets(next, batches.get(at).firstOffset(), next.lastOffset()));
    } else {
      batches.add(next);
    }
  }

  private static boolean continues(StateBatch batch, StateBatch next) {
    return batch.lastOffset() + 1 == next.firstOffset()
        && batch.deliveryState() == next.deliveryState()
        && batch.deliveryCount() == next.deliveryCount();
  }

  private static StateBatch withOffsets(StateBatch batch, long firstOffset, long lastOffset) {
    return firstOffset == batch.firstOffset() && lastOffset == batch.lastOffset()
        ? batch
        : new StateBatch(firstOffset, lastOffset, batch.deliveryState(), batch.deliveryCount());
  }

  private static final class Cursor {
    /** No batch has this offset. */
    static final long END = Long.MAX_VALUE;

    private final List<StateBatch> batches;
    private int index;

    Cursor(List<StateBatch> batches) {
      this.batches = batches;
    }

    /** Moves to the first offset from this one on that is in a batch, and returns it. */
    long firstFrom(long offset) {
      while (index < batches.size() && batch().lastOffset() < offset) {
        index++;
      }
      return index == batches.size() ? END : Math.max(offset, batch().firstOffset());
    }

    StateBatch batch() {
      return batches.get(index);
    }

    StateBatch piece(long firstOffset, long endOffset) {
      return withOffsets(batch(), firstOffset, Math.min(batch().lastOffset(), endOffset - 1));
    }
  }
}
