package io.gofka.log.shard.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;

/** The appends of one partition that wait for the in-sync replicas, by offset. */
public final class ParkedAppends {
  /** Appends that may wait; further ones are refused before they are written. */
  static final int MAX_PARKED = 10_000;

  private record Waiting(Parked parked, long deadlineMs) {}

  private final PriorityQueue<Waiting> waiting =
      new PriorityQueue<>(Comparator.comparingLong((Waiting each) -> each.parked().lastOffset()));
  private long earliestDeadlineMs = Long.MAX_VALUE;

  boolean isFull() {
    return waiting.size() >= MAX_PARKED;
  }

  public boolean isEmpty() {
    return waiting.isEmpty();
  }

  /**
   * @param deadlineMs monotonic; the append times out then
   */
  public void add(Parked parked, long deadlineMs) {
    waiting.add(new Waiting(parked, deadlineMs));
    earliestDeadlineMs = Math.min(earliestDeadlineMs, deadlineMs);
  }

  /** Removes and returns the committed ones. */
  public List<Parked> takeBelow(long highWatermark) {
    List<Parked> committed = new ArrayList<>();
    while (!waiting.isEmpty() && waiting.peek().parked().lastOffset() < highWatermark) {
      committed.add(waiting.remove().parked());
    }
    return committed;
  }

  /** Removes and returns those that have timed out (monotonic). */
  public List<Parked> takeOverdue(long nowMs) {
    if (nowMs < earliestDeadlineMs) {
      return List.of();
    }
    List<Parked> overdue = take(each -> each.deadlineMs() <= nowMs);
    earliestDeadlineMs =
        waiting.stream().mapToLong(Waiting::deadlineMs).min().orElse(Long.MAX_VALUE);
    return overdue;
  }

  /** Removes and returns those of clients; appends by this broker itself keep waiting. */
  public List<Parked> takeFromClients() {
    return take(each -> each.parked().append().isFromClient());
  }

  public List<Parked> takeAll() {
    return take(each -> true);
  }

  private List<Parked> take(Predicate<Waiting> wanted) {
    List<Waiting> taken =
        waiting.stream()
            .filter(wanted)
            .sorted(Comparator.comparingLong(each -> each.parked().lastOffset()))
            .toList();
    waiting.removeIf(wanted);
    return taken.stream().map(Waiting::parked).toList();
  }
}
