package io.gofka.client.queue;

import io.gofka.client.consume.order.HandlerTask.Kind;
import io.gofka.client.consume.order.HandlingRules.Lists;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The records that wait for a handler, and how many more are worth acquiring. */
final class Backlog {
  /** Handlers should find work that lasts about this long, so that they don't wait for fetches. */
  private static final long WINDOW_MS = 100;

  private static final int MAX_AHEAD = 500;

  /** From a broker that is nearer, several answers arrive within one window. */
  private static final long FAR_MS = 20;

  /** No more is fetched, and a list is full, once so much waits. */
  private static final long MAX_BYTES = 32 << 20;

  private final Optional<Lists> lists;
  private final long handlers;
  private final Deque<HeldRecord> records = new ArrayDeque<>();

  /** Records that have failed, alone or in a list; each is handled without others. */
  private final Deque<HeldRecord> singles = new ArrayDeque<>();

  private long sizeBytes;
  private long window;
  private int doneInWindow;
  private int doneInWindowBefore;
  private long done;
  private long roundTripMs;

  /** How long a task takes. Follows a slower one at once, and faster ones step by step. */
  private long taskMs;

  /**
   * @param handlers 0 for a subscriber, whose demand tells what it wants
   */
  Backlog(Optional<Lists> lists, long handlers) {
    this.lists = lists;
    this.handlers = handlers;
  }

  void add(HeldRecord record) {
    records.add(record);
    sizeBytes += record.sizeBytes();
  }

  int size() {
    return records.size() + singles.size();
  }

  void addSingles(List<HeldRecord> failed) {
    singles.addAll(failed);
  }

  /**
   * @param keepsRetries whether records stay that this member has kept to try them again
   */
  List<HeldRecord> takeAll(boolean keepsRetries) {
    Predicate<HeldRecord> leaves = record -> !keepsRetries || record.retries == 0;
    List<HeldRecord> all = new ArrayList<>(singles.stream().filter(leaves).toList());
    all.addAll(records);
    singles.removeIf(leaves);
    records.clear();
    sizeBytes = 0;
    return all;
  }

  /** The next task for a free handler. Records whose lock is lost are left out. */
  Optional<QueueTask> take(long nowMs) {
    Kind kind = lists.isPresent() ? Kind.LIST : Kind.EACH;
    while (!singles.isEmpty()) {
      HeldRecord record = singles.remove();
      if (!record.isLost()) {
        return Optional.of(QueueTask.of(kind, List.of(record)));
      }
    }
    List<HeldRecord> taken = new ArrayList<>();
    while (taken.isEmpty() && readyAtMs() <= nowMs) {
      while (taken.size() < perTask() && !records.isEmpty()) {
        HeldRecord record = records.remove();
        sizeBytes -= record.sizeBytes();
        if (!record.isLost()) {
          taken.add(record);
        }
      }
    }
    return taken.isEmpty() ? Optional.empty() : Optional.of(QueueTask.of(kind, taken));
  }

  /** When the waiting records make a task, at the latest. */
  long readyAtMs() {
    if (records.isEmpty()) {
      return Long.MAX_VALUE;
    }
    return records.size() >= perTask() || sizeBytes >= MAX_BYTES
        ? Long.MIN_VALUE
        : records.element().acquiredAtMs + lists.orElseThrow().maxWaitMs();
  }

  private int perTask() {
    return lists.map(Lists::maxRecords).orElse(1);
  }

  void onDone(int count, long tookMs, long nowMs) {
    moveWindow(nowMs);
    doneInWindow += count;
    done += count;
    taskMs = Math.max(tookMs, (taskMs + tookMs) / 2);
  }

  /** Of the broker that records have just come from. */
  void onRoundTrip(long ms) {
    roundTripMs = ms;
  }

  /**
   * What the handlers can finish while a fetch is on its way to a distant broker. What they have
   * just finished doesn't tell that: they have been waiting for records.
   */
  private long perRoundTrip() {
    if (roundTripMs < FAR_MS) {
      return 0;
    }
    long tasks = Math.min(MAX_AHEAD, handlers) * roundTripMs / Math.max(1, taskMs);
    return Math.min(done - perTask(), Math.min(MAX_AHEAD, tasks) * perTask());
  }

  /** For the free handlers, and ahead only as many as handlers finish soon. */
  long wanted(long freeHandlers, long nowMs) {
    moveWindow(nowMs);
    // One finished task tells nothing about the speed of its handler.
    int perWindow = Math.max(doneInWindow, doneInWindowBefore) - perTask();
    long ahead = Math.min(MAX_AHEAD, Math.max(perWindow, perRoundTrip()));
    long room = Math.min(freeHandlers, Integer.MAX_VALUE) * perTask() + Math.max(0, ahead);
    return sizeBytes >= MAX_BYTES ? 0 : Math.max(0, room - size());
  }

  private void moveWindow(long nowMs) {
    long current = Math.floorDiv(nowMs, WINDOW_MS);
    if (current != window) {
      doneInWindowBefore = current == window + 1 ? doneInWindow : 0;
      doneInWindow = 0;
      window = current;
    }
  }
}
