package io.gofka.coordinator.share.partition;

import static io.gofka.coordinator.share.partition.RecordKeys.DELETED;
import static io.gofka.coordinator.share.partition.RecordKeys.NO_KEY;
import static io.gofka.coordinator.share.partition.RecordKeys.UNREADABLE;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Unfinished records in one queue for each key. A record is <i>ready</i> when it is available, and
 * no earlier record can have its key.
 *
 * <p>Records with an unknown key share a queue. Such a record holds back all later records that
 * have a key. It is ready itself when all earlier records are finished.
 */
final class KeyQueues {
  /** One record, until the list is next compacted after the record is finished. */
  static final class Entry {
    private final long offset;
    private final long key;
    private int index;
    private int deliveryCount;
    private boolean available;
    private boolean finished;

    /** The neighbours in its queue; null at the ends. */
    private Entry earlier;

    private Entry later;

    private Entry(long offset, long key) {
      this.offset = offset;
      this.key = key;
    }

    long offset() {
      return offset;
    }

    int deliveryCount() {
      return deliveryCount;
    }

    private long queue() {
      return key == DELETED ? UNREADABLE : key;
    }
  }

  /** A record, and how many records wait for it. */
  record Blocker(long offset, int deliveryCount, int waitingRecords) {}

  /** By ascending offset. */
  private List<Entry> entries = new ArrayList<>();

  private Map<Long, Entry> lastByQueue = new HashMap<>();

  /** By the index in the entries. */
  private BitSet ready = new BitSet();

  /** Null when all keys are known. */
  private Entry firstUnknown;

  private int oldestIndex;
  private int size;

  /** The number of unfinished records. */
  int size() {
    return size;
  }

  boolean hasReady() {
    return !ready.isEmpty();
  }

  int readyCount() {
    return ready.cardinality();
  }

  /** The ready records with the lowest offsets, ascending. */
  List<Entry> firstReady(long most) {
    List<Entry> found = new ArrayList<>();
    for (int i = ready.nextSetBit(0); i >= 0 && found.size() < most; i = ready.nextSetBit(i + 1)) {
      found.add(entries.get(i));
    }
    return found;
  }

  /**
   * @param offset above all that were added before
   * @param key as in {@link RecordKeys}
   * @param state of the record, which is not complete
   */
  void add(long offset, long key, Run state) {
    Entry entry = new Entry(offset, key);
    entry.index = entries.size();
    entries.add(entry);
    size++;
    if (key != NO_KEY) {
      entry.earlier = lastByQueue.put(entry.queue(), entry);
      if (entry.earlier != null) {
        entry.earlier.later = entry;
      } else if (entry.queue() == UNREADABLE) {
        firstUnknown = entry;
      }
    }
    update(entry, state);
  }

  /** Records have a new state. Those that were never added are ignored. */
  void onChanged(Run run) {
    for (int i = indexOf(run.firstOffset()); i < entries.size(); i++) {
      Entry entry = entries.get(i);
      if (entry.offset >= run.endOffset()) {
        break;
      }
      if (!entry.finished) {
        update(entry, run);
      }
    }
    if (entries.size() > 2 * size) {
      compact();
    }
  }

  /** The index of the first entry from this offset on. */
  private int indexOf(long offset) {
    int low = oldestIndex;
    int high = entries.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (entries.get(middle).offset < offset) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private void update(Entry entry, Run state) {
    entry.available = state.isAvailable();
    entry.deliveryCount = state.deliveryCount();
    refresh(entry);
    if (state.state().isComplete()) {
      finish(entry);
    }
  }

  private void refresh(Entry entry) {
    ready.set(entry.index, entry.available && !isHeldBack(entry));
  }

  /** A deleted record isn't held back: the attempt to read it archives it. */
  private boolean isHeldBack(Entry entry) {
    if (entry.key == NO_KEY || entry.key == DELETED) {
      return false;
    }
    if (entry.key == UNREADABLE) {
      return entry.index != oldestIndex;
    }
    return entry.earlier != null || (firstUnknown != null && firstUnknown.offset < entry.offset);
  }

  /** Not always the first of its queue: it may have been delivered before the order was set. */
  private void finish(Entry entry) {
    entry.finished = true;
    size--;
    unlink(entry);
    if (firstUnknown != null && firstUnknown.finished) {
      firstUnknown = entry.later;
      int end = firstUnknown == null ? entries.size() : firstUnknown.index;
      entries.subList(entry.index, end).forEach(this::refresh);
    }
    while (oldestIndex < entries.size() && entries.get(oldestIndex).finished) {
      oldestIndex++;
    }
    if (oldestIndex < entries.size()) {
      refresh(entries.get(oldestIndex));
    }
  }

  private void unlink(Entry entry) {
    if (entry.earlier != null) {
      entry.earlier.later = entry.later;
    }
    if (entry.later != null) {
      entry.later.earlier = entry.earlier;
      refresh(entry.later);
    } else if (entry.earlier != null) {
      lastByQueue.put(entry.queue(), entry.earlier);
    } else {
      lastByQueue.remove(entry.queue());
    }
  }

  /** With new collections, because the old collections would keep their capacity. */
  private void compact() {
    List<Entry> before = entries;
    entries = new ArrayList<>(size);
    lastByQueue = new HashMap<>(lastByQueue);
    ready = new BitSet();
    oldestIndex = 0;
    for (Entry entry : before) {
      if (!entry.finished) {
        entry.index = entries.size();
        entries.add(entry);
        refresh(entry);
      }
    }
  }

  /** The record that holds back the most records, or the oldest of several. Needs a record. */
  Blocker blocker() {
    Entry most = entries.get(oldestIndex);
    if (firstUnknown != null) {
      Entry first = firstUnknown.key == DELETED ? firstUnknown : most;
      long waiting =
          entries.stream().filter(one -> one.offset > first.offset && !one.finished).count();
      return new Blocker(first.offset, first.deliveryCount, (int) waiting);
    }
    int mostWaiting = 0;
    for (Entry entry : entries) {
      int waiting = entry.finished || entry.earlier != null ? 0 : countBehind(entry);
      if (waiting > mostWaiting) {
        most = entry;
        mostWaiting = waiting;
      }
    }
    return new Blocker(most.offset, most.deliveryCount, mostWaiting);
  }

  private static int countBehind(Entry first) {
    int count = 0;
    for (Entry entry = first.later; entry != null; entry = entry.later) {
      count++;
    }
    return count;
  }
}
