package io.gofka.metadata.raft.core;

import io.gofka.metadata.raft.KnownEntry;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.Snapshot;
import io.gofka.metadata.raft.SnapshotMeta;
import io.gofka.metadata.raft.VoterSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The log of one replica in memory: the entries after a base entry, of which only index and term
 * are known, the latest snapshot, and the configurations in both. {@link Outbox} tracks which part
 * is durable.
 *
 * <p>A configuration is in use from its entry on, committed or not, until the entry is truncated
 * (dissertation §4.1). The snapshot includes the configuration at its last entry (§5.1). Before all
 * others, the configuration with which the quorum was formed is in use.
 */
final class RaftLog {
  /** The term before the first leader's. */
  static final long NO_TERM = 0;

  private final List<LogEntry> entries = new ArrayList<>();
  private final NavigableMap<Long, VoterSet> configurations = new TreeMap<>();
  private long baseIndex = -1;
  private long baseTerm = NO_TERM;
  private Optional<Snapshot> snapshot;
  private boolean contradictsSnapshot;

  /**
   * @throws IllegalStateException when entries are missing
   */
  RaftLog(RecoveredState recovered) {
    configurations.put(-1L, recovered.formedWith().orElse(VoterSet.EMPTY));
    snapshot = recovered.snapshot();
    snapshot.ifPresent(s -> configurations.put(s.meta().index(), s.meta().voters()));
    List<LogEntry> found = recovered.entries();
    if (snapshot.isPresent()) {
      found = behindSnapshot(snapshot.get().meta(), found);
    }
    for (LogEntry entry : found) {
      if (entry.index() != lastIndex() + 1 || entry.term() < lastTerm()) {
        throw new IllegalStateException(
            String.format(
                Locale.ROOT,
                "the log has entry %d of term %d after entry %d of term %d",
                entry.index(),
                entry.term(),
                lastIndex(),
                lastTerm()));
      }
      append(entry);
    }
    snapshot.ifPresent(s -> configurations.headMap(s.meta().index()).clear());
  }

  /**
   * Sets the base and returns the valid entries after it. If the node crashed between storing the
   * leader's snapshot and deleting its own log, that log may be shorter than the snapshot or
   * conflict with it. Then all its entries are invalid (§5.2).
   */
  private List<LogEntry> behindSnapshot(SnapshotMeta meta, List<LogEntry> found) {
    baseIndex = meta.index();
    baseTerm = meta.term();
    if (found.isEmpty() || found.get(0).index() == meta.index() + 1) {
      return found;
    }
    long first = found.get(0).index();
    if (first > meta.index()) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "the log begins with entry %d, the snapshot ends with %d",
              first,
              meta.index()));
    }
    long place = meta.index() - first;
    if (place >= found.size() || found.get((int) place).term() != meta.term()) {
      contradictsSnapshot = true;
      return List.of();
    }
    if (first == 0) {
      baseIndex = -1;
      baseTerm = NO_TERM;
      return found;
    }
    // The term of the entry before the first one is unknown, so the first entry itself is the base.
    baseIndex = first;
    baseTerm = found.get(0).term();
    return found.subList(1, found.size());
  }

  /** Whether the log on disk was replaced by the snapshot and must be emptied. */
  boolean contradictsSnapshot() {
    return contradictsSnapshot;
  }

  /** Index of the first entry; of the next one when the log is empty. */
  long firstIndex() {
    return baseIndex + 1;
  }

  /** -1 for an empty log. */
  long lastIndex() {
    return baseIndex + entries.size();
  }

  /** 0 for an empty log. */
  long lastTerm() {
    return entries.isEmpty() ? baseTerm : entries.get(entries.size() - 1).term();
  }

  /**
   * Term of an entry, 0 for the index before the first entry; empty when the log doesn't have it.
   */
  OptionalLong termAt(long index) {
    if (index == baseIndex) {
      return OptionalLong.of(baseTerm);
    }
    if (index > baseIndex && index <= lastIndex()) {
      return OptionalLong.of(at(index).term());
    }
    if (snapshot.isPresent() && snapshot.get().meta().index() == index) {
      return OptionalLong.of(snapshot.get().meta().term());
    }
    return OptionalLong.empty();
  }

  boolean hasTermAt(long index, long term) {
    OptionalLong known = termAt(index);
    return known.isPresent() && known.getAsLong() == term;
  }

  private LogEntry at(long index) {
    return entries.get((int) (index - baseIndex - 1));
  }

  /** Of the last entries up to an index, oldest first; fewer if a snapshot has replaced some. */
  List<Integer> checksumsUpTo(long index, int count) {
    return LongStream.rangeClosed(Math.max(firstIndex(), index - count + 1), index)
        .mapToObj(each -> KnownEntry.of(at(each)).checksum())
        .toList();
  }

  /** Entries from an index up to, not including, another. */
  List<LogEntry> between(long from, long end) {
    return List.copyOf(entries.subList((int) (from - baseIndex - 1), (int) (end - baseIndex - 1)));
  }

  /** Entries from an index on: at least one if there is any, and more up to the size. */
  List<LogEntry> from(long index, int maxBytes) {
    long end = index;
    for (long bytes = 0; end <= lastIndex(); end++) {
      bytes += at(end).payload().readableBytes();
      if (bytes > maxBytes && end > index) {
        break;
      }
    }
    return between(index, Math.max(index, end));
  }

  /**
   * The first entry, not before {@code floor}, with the same term as the entry at {@code index},
   * without other terms in between.
   */
  long firstOfTerm(long index, long floor) {
    long term = at(index).term();
    long first = index;
    while (first > Math.max(floor, firstIndex()) && at(first - 1).term() == term) {
      first--;
    }
    return first;
  }

  /** Last entry of a term, not after an index. */
  OptionalLong lastOfTerm(long term, long notBehind) {
    for (long i = Math.min(notBehind, lastIndex()); i >= firstIndex(); i--) {
      long found = at(i).term();
      if (found <= term) {
        return found == term ? OptionalLong.of(i) : OptionalLong.empty();
      }
    }
    return OptionalLong.empty();
  }

  void append(LogEntry entry) {
    if (entry.index() != lastIndex() + 1) {
      throw new IllegalStateException(
          String.format(Locale.ROOT, "entry %d can't follow entry %d", entry.index(), lastIndex()));
    }
    entries.add(entry);
    if (entry.kind() == LogEntry.Kind.CONFIG) {
      configurations.put(entry.index(), VoterSet.decode(entry.payload()));
    }
  }

  /** Removes entries from this index on, and the configurations in them. */
  void truncateFrom(long index) {
    if (index <= baseIndex) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT, "can't truncate from %d, the log begins after %d", index, baseIndex));
    }
    entries.subList((int) (index - baseIndex - 1), entries.size()).clear();
    configurations.tailMap(index, true).clear();
  }

  /** Removes the entries that a new snapshot includes, except for the last {@code entriesKept}. */
  void compact(Snapshot taken, int entriesKept) {
    snapshot = Optional.of(taken);
    long index = taken.meta().index();
    configurations.put(index, taken.meta().voters());
    configurations.headMap(index).clear();
    long newBase = Math.min(index, Math.max(baseIndex, index - entriesKept));
    if (newBase > baseIndex) {
      baseTerm = termAt(newBase).orElseThrow();
      entries.subList(0, (int) (newBase - baseIndex)).clear();
      baseIndex = newBase;
    }
  }

  /** Replaces the whole log by the leader's snapshot (§5.2). */
  void replaceBy(Snapshot installed) {
    snapshot = Optional.of(installed);
    entries.clear();
    configurations.clear();
    baseIndex = installed.meta().index();
    baseTerm = installed.meta().term();
    configurations.put(baseIndex, installed.meta().voters());
  }

  Optional<Snapshot> snapshot() {
    return snapshot;
  }

  /** The configuration in use. */
  VoterSet voters() {
    return configurations.lastEntry().getValue();
  }

  /** Index of the entry with that configuration, or of the snapshot that includes it. */
  long votersIndex() {
    return configurations.lastKey();
  }

  /** The previous configuration; the one in use if no earlier one is known. */
  VoterSet earlierVoters() {
    Map.Entry<Long, VoterSet> earlier = configurations.lowerEntry(configurations.lastKey());
    return earlier == null ? voters() : earlier.getValue();
  }

  /** Whether a replica is a voter in any configuration since the latest snapshot. */
  boolean hadVote(ReplicaKey replica, boolean formed) {
    return configurations.values().stream().anyMatch(voters -> voters.isVoter(replica, formed));
  }

  /** The configuration at an entry that is not before the snapshot's. */
  VoterSet votersAt(long index) {
    return configurations.floorEntry(index).getValue();
  }

  /**
   * Whether a log with this last entry is at least as up-to-date as this one (dissertation §3.6.1).
   */
  boolean isCoveredBy(long otherLastIndex, long otherLastTerm) {
    return otherLastTerm > lastTerm()
        || (otherLastTerm == lastTerm() && otherLastIndex >= lastIndex());
  }
}
