package io.gofka.log.producer;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The transactions of one log that hold back its last stable offset: open ones, and those whose
 * marker isn't committed yet and may still be lost. Source: KIP-98.
 */
final class UnstableTransactions {
  /** An ended transaction, from its first record to its marker. */
  record Ended(long firstOffset, long lastOffset) {}

  // Producer ids by the first offsets of their transactions.
  private final TreeMap<Long, Long> open = new TreeMap<>();
  // Last offsets by first offsets.
  private final TreeMap<Long, Long> ended = new TreeMap<>();

  /** A producer has begun a transaction. */
  void began(long firstOffset, long producerId) {
    open.put(firstOffset, producerId);
  }

  /**
   * The transaction that began at {@code firstOffset} has its marker at {@code lastOffset}.
   *
   * @return the resulting last stable offset, as if the marker were committed
   */
  long ended(long firstOffset, long lastOffset) {
    open.remove(firstOffset);
    ended.put(firstOffset, lastOffset);
    return open.isEmpty() ? lastOffset + 1 : open.firstKey();
  }

  /** Everything below {@code highWatermark} is committed. */
  void onCommitted(long highWatermark) {
    if (!ended.isEmpty()) {
      ended.values().removeIf(lastOffset -> lastOffset < highWatermark);
    }
  }

  /** First offset of the oldest of them. */
  OptionalLong firstOffset() {
    if (open.isEmpty() && ended.isEmpty()) {
      return OptionalLong.empty();
    }
    long firstOpen = open.isEmpty() ? Long.MAX_VALUE : open.firstKey();
    long firstEnded = ended.isEmpty() ? Long.MAX_VALUE : ended.firstKey();
    return OptionalLong.of(Math.min(firstOpen, firstEnded));
  }

  /** The producer ids of the open transactions with the lowest first offsets. */
  List<Long> producersOfOldest(int most) {
    return open.values().stream().limit(most).toList();
  }

  /** The producer ids of the open transactions that began before {@code offset}. */
  List<Long> producersBefore(long offset) {
    return List.copyOf(open.headMap(offset).values());
  }

  void forget(long firstOffset) {
    open.remove(firstOffset);
  }

  void clear() {
    open.clear();
    ended.clear();
  }

  int openCount() {
    return open.size();
  }

  /** Ended transactions whose marker isn't committed, by first offset. */
  List<Ended> awaitingCommit() {
    List<Ended> awaiting = new ArrayList<>(ended.size());
    ended.forEach((first, last) -> awaiting.add(new Ended(first, last)));
    return awaiting;
  }

  void restore(Ended transaction) {
    ended.put(transaction.firstOffset(), transaction.lastOffset());
  }
}
