package io.gofka.log.journal;

import io.gofka.log.journal.JournalContent.LogKey;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides where a journal's blocks go, and when a file may be used again. Without I/O or clock: the
 * owner passes in the monotonic time (ms).
 *
 * <ul>
 *   <li>CLOSED, as at the start → OPEN when all shards have synced their logs, and both files are
 *       created anew.
 *   <li>OPEN → CHECKPOINT when the current file is full or old. The other file takes over.
 *   <li>CHECKPOINT → OPEN when all shards have synced their logs, and a block says so.
 *   <li>Each state → CLOSED after a failure. A later entry could not continue the lost entries.
 * </ul>
 *
 * <p>A checkpoint can end without a log that can't be synced, if the log's entries are saved first.
 * That log gets no further entry until a later checkpoint has synced it.
 */
final class JournalRules {
  /** A file is cut after this time. So a record's bytes are gone after three such periods. */
  static final long MAX_FILE_AGE_MS = 1_800_000;

  private enum State {
    CLOSED,
    OPEN,
    CHECKPOINT
  }

  /** See {@link JournalFormat.BlockHeader}. */
  record Place(int file, int position, long sequence, long firstNeeded) {}

  /** How a checkpoint ends. */
  sealed interface Ending {}

  /** Create both files anew, then call {@link #onEnded}. */
  record CreateFiles() implements Ending {}

  /** Write a block, cut the retired file to this size, then call {@link #onEnded}. */
  record Release(int file, int sizeBytes) implements Ending {}

  private final int shards;
  private final BitSet awaited = new BitSet();
  private final Set<LogKey> unsynced = new LinkedHashSet<>();
  private Set<LogKey> saved = Set.of();
  private State state = State.CLOSED;
  private long checkpoint;
  private Ending ending = new CreateFiles();
  private int maxFileBytes;
  private int file;
  private int position;
  private long fileSinceMs;
  private long sequence;
  private long firstOfFile;
  private long firstNeeded;

  JournalRules(int shards) {
    this.shards = shards;
    awaited.set(0, shards);
  }

  boolean takesEntries() {
    return state != State.CLOSED && position < maxFileBytes;
  }

  boolean takesEntriesOf(LogKey log) {
    return takesEntries() && !saved.contains(log) && !unsynced.contains(log);
  }

  /** The logs whose entries have to be saved before {@link #end}. */
  Set<LogKey> unsyncedLogs() {
    return new LinkedHashSet<>(unsynced);
  }

  /** How much of the current file is used: 1 if the journal takes no entries. */
  double usedShare() {
    return takesEntries() ? (double) position / maxFileBytes : 1;
  }

  /** Counts the checkpoints; 0 is that of the start. */
  long checkpoint() {
    return checkpoint;
  }

  /**
   * @param sizeBytes of the next block, with its padding
   */
  Place place(int sizeBytes) {
    var place = new Place(file, position, sequence++, firstNeeded);
    position += sizeBytes;
    return place;
  }

  /** Returns whether the other file takes over now, so that a checkpoint begins. */
  boolean maybeSwitch(long nowMs) {
    boolean isOld = nowMs - fileSinceMs >= MAX_FILE_AGE_MS;
    if (state != State.OPEN || (position < maxFileBytes && !isOld)) {
      return false;
    }
    beginCheckpoint(
        State.CHECKPOINT, new Release(file, isOld ? JournalFormat.PAGE_BYTES : position));
    beginFile(1 - file, nowMs);
    return true;
  }

  /** The current file counts as old from now on. */
  void expire(long nowMs) {
    fileSinceMs = nowMs - MAX_FILE_AGE_MS;
  }

  /** A checkpoint begins. */
  void onFailed() {
    beginCheckpoint(State.CLOSED, new CreateFiles());
  }

  /**
   * The shard has synced every log that had an entry when that checkpoint began.
   *
   * @param except the logs that it can't sync
   * @return whether it was the last shard, so that {@link #end} is due
   */
  boolean onLogsSynced(int shard, long ofCheckpoint, List<LogKey> except) {
    if (ofCheckpoint != checkpoint || !awaited.get(shard)) {
      return false;
    }
    unsynced.addAll(except);
    awaited.clear(shard);
    return awaited.isEmpty();
  }

  boolean mayEnd() {
    return state != State.OPEN && awaited.isEmpty();
  }

  Ending end() {
    if (!mayEnd()) {
      throw new IllegalStateException("checkpoint " + checkpoint + " waits for shards " + awaited);
    }
    firstNeeded = state == State.CLOSED ? sequence : firstOfFile;
    return ending;
  }

  /**
   * @param nextMaxFileBytes a file is full from this size on
   */
  void onEnded(int nextMaxFileBytes, long nowMs) {
    if (state == State.CLOSED) {
      beginFile(0, nowMs);
    }
    saved = Set.copyOf(unsynced);
    maxFileBytes = nextMaxFileBytes;
    state = State.OPEN;
  }

  private void beginCheckpoint(State next, Ending how) {
    state = next;
    ending = how;
    checkpoint++;
    unsynced.clear();
    awaited.set(0, shards);
  }

  private void beginFile(int next, long nowMs) {
    file = next;
    position = JournalFormat.PAGE_BYTES;
    fileSinceMs = nowMs;
    firstOfFile = sequence;
  }
}
