package io.gofka.streams.state;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;

/** A state of the format {@link StateFormat#TIMED}: its entries by key, and by time. */
public final class TimedState {
  private static final Bytes PROGRESS = TimedKey.of(EntryKind.PROGRESS, new byte[0]).bytes();
  private static final int PAGE = 256;
  private static final int MAX_UPCOMING = 4 * PAGE;

  /** So many due entries make a batch of some megabytes. */
  private static final int MANY = 32 * PAGE;

  private final BatchedState state;
  private final Map<EntryKind, Upcoming> upcoming = new EnumMap<>(EntryKind.class);
  private final OptionalLong storedTimeMs;
  private final boolean wasPassing;
  private long nextSequence;

  public TimedState(BatchedState state) {
    this.state = state;
    byte[] progress = state.get(PROGRESS);
    this.storedTimeMs =
        progress == null
            ? OptionalLong.empty()
            : OptionalLong.of(ByteBuffer.wrap(progress).getLong());
    this.nextSequence = progress == null ? 0 : ByteBuffer.wrap(progress).getLong(Long.BYTES);
    this.wasPassing = progress != null && progress.length > 2 * Long.BYTES;
  }

  /** The time that its operator had reached with the last change before the task was opened. */
  public OptionalLong storedTimeMs() {
    return storedTimeMs;
  }

  /** Whether some entries of the {@link #storedTimeMs} may have been due already. */
  public boolean wasPassing() {
    return wasPassing;
  }

  /**
   * Before each seal, so that no restart or upgrade opens a closed window again.
   *
   * @param isPassing the inputs are beyond this time, whose entries are due one by one. It adds a
   *     byte.
   */
  public void storeTime(long timeMs, boolean isPassing) {
    if (state.isChanged()) {
      ByteBuffer progress = ByteBuffer.allocate(2 * Long.BYTES + (isPassing ? 1 : 0));
      state.put(PROGRESS, progress.putLong(timeMs).putLong(nextSequence).array(), false);
    }
  }

  /** Keeps entries with equal keys and times apart, in the order of their arrival. */
  public long nextSequence() {
    return nextSequence++;
  }

  /** {@code null} when there is none. */
  public byte[] get(TimedKey key) {
    return state.get(key.bytes());
  }

  /**
   * @param isNew whether the key has no value; for a kind without a time, false is always right
   */
  public void put(TimedKey key, byte[] value, boolean isNew) {
    state.put(key.bytes(), value, isNew);
    if (isNew && key.kind().hasTime) {
      Bytes byTime = key.byTime();
      state.put(byTime, Bytes.EMPTY.array(), true);
      upcoming(key.kind()).add(byTime);
    }
  }

  public void delete(TimedKey key) {
    state.delete(key.bytes());
    if (key.kind().hasTime) {
      state.delete(key.byTime());
    }
  }

  /** Valid within one step, which may put and delete meanwhile. */
  public Iterable<TimedEntry> scan(KeyRange range) {
    return () -> {
      Iterator<StateEntry> entries = state.scan(range).iterator();
      return new Iterator<>() {
        @Override
        public boolean hasNext() {
          return entries.hasNext();
        }

        @Override
        public TimedEntry next() {
          return TimedEntry.of(entries.next());
        }
      };
    };
  }

  /**
   * The entry of a kind with the least time, then key, if its time is below a limit; else {@code
   * null}. Only between steps: it forgets deleted entries, which an undo could bring back.
   */
  public TimedEntry firstBefore(EntryKind kind, long timeMs) {
    Upcoming keys = upcoming(kind);
    for (Bytes first = keys.first();
        first != null && TimedKey.timeOf(first) < timeMs;
        first = keys.first()) {
      TimedKey key = TimedKey.parse(first);
      byte[] value = get(key);
      if (value != null) {
        return new TimedEntry(key, value);
      }
      keys.known.pollFirst();
    }
    return null;
  }

  /** Whether thousands of entries of a kind have times below a limit. Only between steps. */
  public boolean hasManyBefore(EntryKind kind, long timeMs) {
    Upcoming keys = upcoming(kind);
    while (keys.known.isEmpty() || TimedKey.timeOf(keys.known.last()) < timeMs) {
      if (keys.known.size() >= MANY) {
        return true;
      }
      if (!keys.readPage()) {
        break;
      }
    }
    return false;
  }

  private Upcoming upcoming(EntryKind kind) {
    Upcoming keys = upcoming.get(kind);
    if (keys == null) {
      keys = new Upcoming(TimedKey.allByTime(kind));
      upcoming.put(kind, keys);
    }
    return keys;
  }

  /**
   * The first keys by time of one kind. The store is only read from where these end: a scan from
   * the beginning would walk over all that has been deleted.
   */
  private final class Upcoming {
    /** All that are before {@link #unread}, and some that have been deleted. */
    final NavigableSet<Bytes> known = new TreeSet<>();

    private KeyRange unread;

    Upcoming(KeyRange all) {
      unread = all;
    }

    void add(Bytes byTime) {
      if (byTime.compareTo(unread.from()) < 0 && known.add(byTime) && known.size() > MAX_UPCOMING) {
        unread = new KeyRange(known.pollLast(), unread.to());
      }
    }

    /** {@code null} when there is none. */
    Bytes first() {
      return known.isEmpty() && !readPage() ? null : known.first();
    }

    /** Returns whether there was anything left. */
    boolean readPage() {
      if (unread.endsBefore(unread.from())) {
        return false;
      }
      Iterator<StateEntry> entries = state.scan(unread).iterator();
      int count = 0;
      for (; count < PAGE && entries.hasNext(); count++) {
        known.add(entries.next().key());
      }
      unread =
          count == PAGE
              ? unread.after(known.last())
              : new KeyRange(unread.to().orElseThrow(), unread.to());
      return count > 0;
    }
  }
}
