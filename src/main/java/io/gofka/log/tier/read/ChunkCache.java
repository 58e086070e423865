package io.gofka.log.tier.read;

import io.gofka.platform.bucket.Bucket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Decides which download begins, and what makes room for it. Confined to one thread, without I/O;
 * times are monotonic.
 *
 * <p>An entry waits, is downloaded into reserved space, and is then loaded or has failed. Entries
 * begin in the order in which they were asked for, and stay until they are served, so that all
 * readers advance, however many there are. Only one that is larger than the whole cache exceeds the
 * limit, and then it is alone.
 */
final class ChunkCache {
  /** So long a download waits for its reader. */
  static final long KEEP_MS = 10_000;

  /** So long it waits for a reader that has taken a part of it. */
  static final long KEEP_REST_MS = 1_000;

  /**
   * Read-ahead takes several fetches to serve, and stays up to this long while its reader comes
   * back. Otherwise, the read-ahead for a slow consumer's other partitions would evict the unread
   * rest.
   */
  static final long MAX_KEEP_AHEAD_MS = 30_000;

  /** So long a failure is repeated to readers before the bucket is asked again. */
  static final long RETRY_MS = 1_000;

  private static final int MAX_WAITING = 100_000;

  private record Key(String source, long endOffset) {}

  /** One download: the offsets of a source from {@code baseOffset} to {@code endOffset}. */
  static final class Entry {
    final String source;
    final long baseOffset;
    final long endOffset;
    final Function<Bucket, Download> get;
    final List<RemoteReads.Waiter> waiters = new ArrayList<>();
    private long sizeBytes;
    private Optional<Download> loaded = Optional.empty();
    private Optional<String> failure = Optional.empty();
    private boolean isAhead;
    private boolean wasExtended;
    private Optional<Entry> replaced = Optional.empty();
    private long wantedUntilMs = Long.MIN_VALUE;
    private long keptUntilMs = Long.MAX_VALUE;
    private long endedMs;

    Entry(
        String source,
        long baseOffset,
        long endOffset,
        long sizeBytes,
        Function<Bucket, Download> get) {
      this.source = source;
      this.baseOffset = baseOffset;
      this.endOffset = endOffset;
      this.sizeBytes = sizeBytes;
      this.get = get;
    }

    Optional<Download> loaded() {
      return loaded;
    }

    Optional<String> failure() {
      return failure;
    }

    boolean isAhead() {
      return isAhead;
    }

    /** Its download is given up if it hasn't begun by then. */
    void wantUntil(long untilMs) {
      wantedUntilMs = Math.max(wantedUntilMs, untilMs);
    }

    private boolean isNeeded(long nowMs) {
      return nowMs < keptUntilMs || loaded.filter(Download::isHeld).isPresent();
    }
  }

  private final long maxBytes;
  private final NavigableMap<Key, Entry> entries =
      new TreeMap<>(Comparator.comparing(Key::source).thenComparingLong(Key::endOffset));
  private final Deque<Entry> waiting = new ArrayDeque<>();
  private final Deque<Entry> failed = new ArrayDeque<>();
  private final Set<Entry> leastRecentFirst = new LinkedHashSet<>();
  private final Set<Entry> ahead = new LinkedHashSet<>();
  private final Set<Entry> lent = new LinkedHashSet<>();
  private long usedBytes;

  ChunkCache(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  long maxBytes() {
    return maxBytes;
  }

  /** Including what is reserved. */
  long usedBytes() {
    return usedBytes;
  }

  /** Of the entries that can't be evicted because an answer uses their memory. */
  long heldBytes() {
    lent.removeIf(entry -> !entry.loaded.orElseThrow().isHeld());
    return lent.stream().mapToLong(entry -> entry.sizeBytes).sum();
  }

  /** An answer uses its memory. */
  void onLent(Entry entry) {
    lent.add(entry);
  }

  boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  Optional<Entry> find(String source, long offset, long nowMs) {
    while (!failed.isEmpty() && nowMs - failed.peek().endedMs >= RETRY_MS) {
      forget(failed.remove());
    }
    return Optional.ofNullable(entries.higherEntry(new Key(source, offset)))
        .map(Map.Entry::getValue)
        .filter(entry -> entry.source.equals(source) && entry.baseOffset <= offset);
  }

  /** Queues what {@link #find} didn't have. */
  Entry add(Entry entry) {
    if (waiting.size() >= MAX_WAITING) {
      throw Download.failure("Too many readers are waiting for the bucket.");
    }
    register(entry);
    waiting.add(entry);
    return entry;
  }

  /**
   * A piece that was uploaded again may be cut elsewhere, and old entries would hide this entry.
   */
  private void register(Entry entry) {
    Key key = new Key(entry.source, entry.endOffset);
    entries
        .subMap(new Key(entry.source, entry.baseOffset), false, key, false)
        .values()
        .removeIf(old -> old.baseOffset > entry.baseOffset);
    entries.put(key, entry);
  }

  /** The download that may begin; its space is reserved. */
  Optional<Entry> next(long nowMs) {
    while (hasWaiting() && waiting.peek().wantedUntilMs < nowMs) {
      forget(waiting.remove());
    }
    return hasWaiting() && reserve(waiting.peek(), nowMs)
        ? Optional.of(waiting.remove())
        : Optional.empty();
  }

  /** Whether a download that nobody has asked for may begin; its space is reserved then. */
  boolean addAhead(Entry entry, long nowMs) {
    return !hasWaiting() && reserveAhead(entry, nowMs);
  }

  /**
   * Whether a longer download may begin instead of an entry that {@link #next} has returned. The
   * longer download counts as read-ahead, and takes over the entry's space and waiters.
   */
  boolean extend(Entry entry, Entry longer, long nowMs) {
    if (entry.wasExtended || longer.endOffset <= entry.endOffset) {
      return false;
    }
    usedBytes -= entry.sizeBytes;
    if (!reserveAhead(longer, nowMs)) {
      usedBytes += entry.sizeBytes;
      return false;
    }
    forget(entry);
    entry.wasExtended = true;
    longer.replaced = Optional.of(entry);
    longer.waiters.addAll(entry.waiters);
    entry.waiters.clear();
    return true;
  }

  private boolean reserveAhead(Entry entry, long nowMs) {
    ahead.removeIf(one -> !one.isNeeded(nowMs));
    long aheadBytes = ahead.stream().mapToLong(one -> one.sizeBytes).sum();
    if (aheadBytes + entry.sizeBytes > maxBytes / 2 || !reserve(entry, nowMs)) {
      return false;
    }
    entry.isAhead = true;
    ahead.add(entry);
    register(entry);
    return true;
  }

  /** A manifest may be larger than its reservation; without room, it waits again. */
  void onLoaded(Entry entry, Download download, long nowMs) {
    usedBytes -= entry.sizeBytes;
    entry.sizeBytes = download.sizeBytes();
    if (reserve(entry, nowMs)) {
      entry.loaded = Optional.of(download);
      entry.endedMs = nowMs;
      entry.keptUntilMs = nowMs + KEEP_MS;
      leastRecentFirst.add(entry);
    } else {
      download.release();
      waiting.addFirst(entry);
    }
  }

  /**
   * What fails ahead of its readers is forgotten: the chunks that they need may be sound. An entry
   * that was extended waits again, for its own chunk only.
   */
  void onFailed(Entry entry, String sentence, long nowMs) {
    usedBytes -= entry.sizeBytes;
    if (entry.isAhead) {
      forget(entry);
      entry.replaced.ifPresent(this::register);
      entry.replaced.ifPresent(waiting::addFirst);
    } else {
      entry.failure = Optional.of(sentence);
      entry.endedMs = nowMs;
      failed.add(entry);
    }
  }

  /** Its reader is done with it. It stays until its space is needed. */
  void onServed(Entry entry) {
    keep(entry, Long.MIN_VALUE);
  }

  void onServedInPart(Entry entry, long nowMs) {
    if (ahead.contains(entry)) {
      keep(entry, Math.min(entry.endedMs + MAX_KEEP_AHEAD_MS, nowMs + KEEP_MS));
    } else {
      keep(entry, Math.min(entry.endedMs + KEEP_MS, nowMs + KEEP_REST_MS));
    }
  }

  /** Frees what is loaded, as soon as no answer holds it. */
  void clear() {
    List.copyOf(leastRecentFirst).forEach(this::evict);
    leastRecentFirst.clear();
  }

  private void keep(Entry entry, long untilMs) {
    entry.keptUntilMs = untilMs;
    if (leastRecentFirst.remove(entry)) {
      leastRecentFirst.add(entry);
    }
  }

  private boolean reserve(Entry entry, long nowMs) {
    Iterator<Entry> loaded = leastRecentFirst.iterator();
    while (usedBytes + entry.sizeBytes > maxBytes && loaded.hasNext()) {
      Entry oldest = loaded.next();
      if (!oldest.isNeeded(nowMs)) {
        loaded.remove();
        evict(oldest);
      }
    }
    boolean fits = usedBytes == 0 || usedBytes + entry.sizeBytes <= maxBytes;
    usedBytes += fits ? entry.sizeBytes : 0;
    return fits;
  }

  private void evict(Entry entry) {
    usedBytes -= entry.sizeBytes;
    entry.loaded.orElseThrow().release();
    forget(entry);
  }

  /** {@link #find} no longer gives it; its space is freed when that is needed. */
  void forget(Entry entry) {
    entries.remove(new Key(entry.source, entry.endOffset), entry);
    ahead.remove(entry);
    lent.remove(entry);
  }
}
