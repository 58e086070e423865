package io.gofka.log.producer;

import io.gofka.common.HeapShare;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Limits the producers that several logs remember together; a producer counts once for each log.
 *
 * <p>Above the limit, producers are forgotten as if they had expired. First come those that were
 * inactive for {@link #RETRY_MS}, the oldest first. Then come the oldest of the log that has most,
 * so that a flood of producer ids in one topic leaves the producers of other topics alone. A
 * producer with an open transaction is never forgotten. Leaders refuse new transactions when open
 * ones take half of the limit; followers and recovery take all that are in the log.
 *
 * <p>Confined to one thread, together with the states that it counts. A worker that opens logs uses
 * {@link #forWorker}, and the shard's own takes the logs over afterwards.
 */
public final class ProducerMemory {
  /** A {@link ProducerEntry} with its arrays, its key and its place in the map. */
  static final int PRODUCER_BYTES = 336;

  /** The longest time for which clients repeat a batch by default: that of librdkafka. */
  public static final long RETRY_MS = 300_000;

  /** This part of the limit is freed at once, because finding the oldest looks at all logs. */
  private static final int FREED_PART = 16;

  private final int limit;
  private final Set<ProducerState> states = new LinkedHashSet<>();
  private long producers;
  private long openTransactions;
  private long forgottenEarly;

  public ProducerMemory(int limit) {
    this.limit = limit;
  }

  /** For logs that have {@code heapBytes} of the heap, for all purposes. */
  public static ProducerMemory ofHeap(long heapBytes) {
    return new ProducerMemory(HeapShare.PRODUCERS.count(heapBytes, PRODUCER_BYTES));
  }

  /** An empty one with the same limit. Any thread. */
  public ProducerMemory forWorker() {
    return new ProducerMemory(limit);
  }

  public long producers() {
    return producers;
  }

  /** How many producers were forgotten within {@link #RETRY_MS} since the last call. */
  public long takeForgottenEarly() {
    long taken = forgottenEarly;
    forgottenEarly = 0;
    return taken;
  }

  int maxOpenTransactions() {
    return limit / 2;
  }

  boolean hasRoomForTransaction() {
    return openTransactions < maxOpenTransactions();
  }

  /** A state has this many more producers and open transactions; negative for fewer. */
  void changed(int moreProducers, int moreOpenTransactions) {
    producers += moreProducers;
    openTransactions += moreOpenTransactions;
  }

  void add(ProducerState state) {
    states.add(state);
    changed(state.size(), state.openTransactions());
  }

  void remove(ProducerState state) {
    states.remove(state);
    changed(-state.size(), -state.openTransactions());
  }

  /**
   * Forgets producers if there are too many.
   *
   * @param timestampMs wall clock
   */
  void enforce(long timestampMs) {
    long allowed = Math.max(limit, openTransactions + limit / 2);
    if (producers <= allowed) {
      return;
    }
    long inactiveBeforeMs = timestampMs - RETRY_MS;
    PriorityQueue<Candidate> candidates = new PriorityQueue<>(Candidate.ORDER);
    states.forEach(state -> offer(candidates, state, inactiveBeforeMs));
    while (producers > allowed - limit / FREED_PART) {
      Candidate first = candidates.remove();
      if (first.activeMs == inactiveBeforeMs) {
        forgottenEarly++;
      }
      first.state.forgetOldest();
      offer(candidates, first.state, inactiveBeforeMs);
    }
  }

  private static void offer(PriorityQueue<Candidate> to, ProducerState state, long latestMs) {
    int forgettable = state.size() - state.openTransactions();
    if (forgettable > 0) {
      to.add(new Candidate(state, Math.min(state.oldestAppendMs(), latestMs), forgettable));
    }
  }

  /**
   * @param activeMs of its oldest producer; the same for all that may still repeat a batch
   */
  private record Candidate(ProducerState state, long activeMs, int forgettable) {
    static final Comparator<Candidate> ORDER =
        Comparator.comparingLong(Candidate::activeMs).thenComparingInt(one -> -one.forgettable);
  }
}
