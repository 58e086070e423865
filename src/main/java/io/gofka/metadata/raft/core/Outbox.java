package io.gofka.metadata.raft.core;

import io.gofka.metadata.raft.HardState;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.Snapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Collects the effects of one event, and tracks which earlier ones are durable. All changes that an
 * event must persist become one {@link RaftEffect.Persist} before its other effects. Messages that
 * depend on persisted state are held here until that state is durable (dissertation §3.8, fig. 3.1:
 * "updated on stable storage before responding"):
 *
 * <ul>
 *   <li>messages that state the sender's term wait for the term: a replica that forgets a term
 *       could take part in it twice;
 *   <li>a candidate's vote request waits for its own vote and for the log that the request
 *       describes;
 *   <li>acknowledgements cover entries up to {@link #durableIndex()} only.
 * </ul>
 */
final class Outbox {
  /** Limit of held messages; above it, the oldest are dropped, as if they were lost on the way. */
  static final int MAX_HELD = 1000;

  private record Pending(long sequence, long lastIndex) {}

  private record Held(long sequence, RaftEffect.Send send) {}

  private final RaftLog log;
  private List<RaftEffect> effects = new ArrayList<>();

  // To be persisted for the current event.
  private Optional<HardState> hard = Optional.empty();
  private OptionalLong truncateFrom = OptionalLong.empty();
  private final List<LogEntry> append = new ArrayList<>();
  private Optional<Snapshot> snapshot = Optional.empty();
  private final List<RaftEffect.Send> afterTerm = new ArrayList<>();
  private final List<RaftEffect.Send> afterAll = new ArrayList<>();

  // From earlier events.
  private final Deque<Pending> pending = new ArrayDeque<>();
  private final Deque<Held> held = new ArrayDeque<>();
  private long sequence;
  private long hardSequence;
  private long snapshotSequence;
  private long durableSequence;
  private long durableIndex;

  Outbox(RaftLog log) {
    this.log = log;
    this.durableIndex = log.lastIndex(); // It was just read from disk.
  }

  void add(RaftEffect effect) {
    effects.add(effect);
  }

  /** Sends a message that doesn't depend on persisted state. */
  void send(String toNodeId, RaftMessage message) {
    effects.add(new RaftEffect.Send(toNodeId, message));
  }

  void sendAfterTerm(String toNodeId, RaftMessage message) {
    afterTerm.add(new RaftEffect.Send(toNodeId, message));
  }

  void sendAfterAll(String toNodeId, RaftMessage message) {
    afterAll.add(new RaftEffect.Send(toNodeId, message));
  }

  void persist(HardState state) {
    hard = Optional.of(state);
  }

  void persist(LogEntry entry) {
    append.add(entry);
  }

  void persist(Snapshot taken) {
    snapshot = Optional.of(taken);
  }

  /** Truncates the log. Must be called before an append in the same event. */
  void truncate(long from) {
    if (!append.isEmpty()) {
      throw new IllegalStateException("truncation from " + from + " after an append");
    }
    truncateFrom = OptionalLong.of(from);
    // A pending write of a truncated index says nothing about the entry that replaces it.
    durableIndex = Math.min(durableIndex, from - 1);
    List<Pending> clamped = new ArrayList<>(pending);
    pending.clear();
    for (Pending p : clamped) {
      pending.add(new Pending(p.sequence, Math.min(p.lastIndex, from - 1)));
    }
  }

  /** Last entry of this log that is certainly on disk. */
  long durableIndex() {
    return durableIndex;
  }

  /** Whether the current term and vote are durable. */
  boolean isTermDurable() {
    return hard.isEmpty() && hardSequence <= durableSequence;
  }

  /** Whether a snapshot has become durable since the last call. */
  boolean takeDurableSnapshot() {
    boolean durable = snapshotSequence > 0 && snapshotSequence <= durableSequence;
    if (durable) {
      snapshotSequence = 0;
    }
    return durable;
  }

  /** Everything up to this sequence is durable; messages that waited for it are sent. */
  void onPersisted(long upTo) {
    if (upTo > sequence) {
      throw new IllegalStateException(
          String.format(Locale.ROOT, "persisted up to %d, asked for %d at most", upTo, sequence));
    }
    durableSequence = Math.max(durableSequence, upTo);
    while (!pending.isEmpty() && pending.element().sequence <= durableSequence) {
      durableIndex = pending.remove().lastIndex;
    }
    held.removeIf(
        waiting -> {
          boolean due = waiting.sequence <= durableSequence;
          if (due) {
            effects.add(waiting.send);
          }
          return due;
        });
  }

  /** Drops the effects of this event and all held messages. */
  void discard() {
    effects.clear();
    hard = Optional.empty();
    truncateFrom = OptionalLong.empty();
    append.clear();
    snapshot = Optional.empty();
    afterTerm.clear();
    afterAll.clear();
    held.clear();
  }

  /** Ends an event and returns its effects, the one to persist first. */
  List<RaftEffect> drain() {
    Optional<RaftEffect> persist = takePersist();
    hold(afterTerm, hardSequence);
    hold(afterAll, sequence);
    if (persist.isEmpty() && effects.isEmpty()) {
      return List.of();
    }
    List<RaftEffect> drained = new ArrayList<>(effects.size() + 1);
    persist.ifPresent(drained::add);
    drained.addAll(effects);
    effects = new ArrayList<>();
    return List.copyOf(drained);
  }

  private Optional<RaftEffect> takePersist() {
    if (hard.isEmpty() && truncateFrom.isEmpty() && append.isEmpty() && snapshot.isEmpty()) {
      return Optional.empty();
    }
    sequence++;
    if (hard.isPresent()) {
      hardSequence = sequence;
    }
    if (snapshot.isPresent()) {
      snapshotSequence = sequence;
    }
    pending.add(new Pending(sequence, log.lastIndex()));
    RaftEffect persist = new RaftEffect.Persist(sequence, hard, truncateFrom, append, snapshot);
    hard = Optional.empty();
    truncateFrom = OptionalLong.empty();
    append.clear();
    snapshot = Optional.empty();
    return Optional.of(persist);
  }

  private void hold(List<RaftEffect.Send> sends, long until) {
    for (RaftEffect.Send send : sends) {
      if (until <= durableSequence) {
        effects.add(send);
      } else {
        if (held.size() == MAX_HELD) {
          held.remove();
        }
        held.add(new Held(until, send));
      }
    }
    sends.clear();
  }
}
