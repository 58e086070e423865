package io.gofka.streams.state;

import io.gofka.client.GofkaException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.TreeMap;

/**
 * One partition of a state as its task sees it: the open batch, below it the sealed one, and below
 * that the store. Changes go to the open batch, and can be undone by the {@link Journal}.
 */
public final class BatchedState {
  private static final int FIRST_PAGE = 8;
  private static final int LARGEST_PAGE = 512;

  /**
   * @param value {@code null} when it is deleted
   * @param isNew nothing below the batch has the key, so its deletion needn't be written
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Pending(byte[] value, boolean isNew) {}

  private final StoredState stored;
  private final StateFormat format;
  private final Journal journal;
  private final int maxEntryBytes;
  private Map<Bytes, Pending> open;
  private Map<Bytes, Pending> sealed;
  private boolean isChanged;

  /**
   * @param maxEntryBytes of key and value together, so that they fit into a record of the changelog
   */
  public BatchedState(StoredState stored, StateFormat format, Journal journal, int maxEntryBytes) {
    this.stored = stored;
    this.format = format;
    this.journal = journal;
    this.maxEntryBytes = maxEntryBytes;
    this.open = newBatch();
    this.sealed = newBatch();
  }

  /** Tasks never scan a table. */
  private Map<Bytes, Pending> newBatch() {
    return format == StateFormat.TABLE ? new HashMap<>() : new TreeMap<>();
  }

  /** {@code null} when there is none. */
  public byte[] get(Bytes key) {
    Pending pending = pending(key);
    return pending == null ? stored.get(key) : pending.value();
  }

  private Pending pending(Bytes key) {
    Pending pending = open.get(key);
    return pending == null ? sealed.get(key) : pending;
  }

  /**
   * @param isNew the caller knows that the key has no value
   * @throws GofkaException.BadData when the entry is too large for the changelog
   */
  public void put(Bytes key, byte[] value, boolean isNew) {
    int size = key.array().length + value.length;
    if (size > maxEntryBytes) {
      throw new GofkaException.BadData(
          "a key and its state have %s bytes, but a record of the changelog takes only %s. Keep less in one value, or raise max.request.size and the topic's max.message.bytes"
              .formatted(size, maxEntryBytes),
          null);
    }
    Pending before = open.get(key);
    change(key, before, new Pending(value, before == null ? isNew : before.isNew()));
  }

  public void delete(Bytes key) {
    Pending before = open.get(key);
    change(key, before, before != null && before.isNew() ? null : new Pending(null, false));
  }

  private void change(Bytes key, Pending before, Pending after) {
    isChanged = true;
    set(key, after);
    journal.onUndo(() -> set(key, before));
    if (before == null) {
      journal.onAdded(key.array().length);
    }
    journal.onGrown(size(after) - size(before));
  }

  private void set(Bytes key, Pending pending) {
    if (pending == null) {
      open.remove(key);
    } else {
      open.put(key, pending);
    }
  }

  private static int size(Pending pending) {
    return pending == null || pending.value() == null ? 0 : pending.value().length;
  }

  /**
   * The entries of a range of a {@link StateFormat#TIMED} state, in order. Valid within one step,
   * which may put and delete meanwhile.
   */
  public Iterable<StateEntry> scan(KeyRange range) {
    return () -> new Scan(range);
  }

  /** Since the last seal; also by an entry that was made and deleted again. */
  public boolean isChanged() {
    return isChanged;
  }

  /** Seals the open batch, and returns its entries. The batch before it must be in the store. */
  public List<StateEntry> seal() {
    sealed = open;
    isChanged = false;
    open = newBatch();
    List<StateEntry> entries = new ArrayList<>(sealed.size());
    sealed.forEach((key, pending) -> entries.add(new StateEntry(key, pending.value())));
    return entries;
  }

  /** The store has the sealed batch. */
  public void onStored() {
    sealed = newBatch();
  }

  /** Whether the store may lack something in this range that others have seen committed. */
  public boolean isBeingCommitted(KeyRange range) {
    return range.isOneKey() ? sealed.containsKey(range.from()) : !sealed.isEmpty();
  }

  int maxEntryBytes() {
    return maxEntryBytes;
  }

  public StoredState stored() {
    return stored;
  }

  private final class Scan implements Iterator<StateEntry> {
    private final Deque<StateEntry> page = new ArrayDeque<>();
    private int pageSize = FIRST_PAGE;
    private boolean storeHasMore = true;
    private KeyRange rest;
    private StateEntry next;

    Scan(KeyRange range) {
      rest = range;
    }

    @Override
    public boolean hasNext() {
      while (next == null) {
        StateEntry inStore = firstInStore();
        Bytes key =
            least(least(firstIn(open), firstIn(sealed)), inStore == null ? null : inStore.key());
        if (key == null || rest.endsBefore(key)) {
          return false;
        }
        rest = rest.after(key);
        if (inStore != null && inStore.key().equals(key)) {
          page.removeFirst();
        }
        Pending pending = pending(key);
        if (pending == null) {
          next = inStore;
        } else if (pending.value() != null) {
          next = new StateEntry(key, pending.value());
        }
      }
      return true;
    }

    private StateEntry firstInStore() {
      if (page.isEmpty() && storeHasMore) {
        page.addAll(stored.scan(rest, pageSize));
        storeHasMore = page.size() == pageSize;
        pageSize = Math.min(pageSize * 2, LARGEST_PAGE);
      }
      return page.peekFirst();
    }

    private Bytes firstIn(Map<Bytes, Pending> batch) {
      return ((NavigableMap<Bytes, Pending>) batch).ceilingKey(rest.from());
    }

    private static Bytes least(Bytes one, Bytes other) {
      return one == null || (other != null && other.compareTo(one) < 0) ? other : one;
    }

    @Override
    public StateEntry next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      StateEntry entry = next;
      next = null;
      return entry;
    }
  }
}
