package io.gofka.metadata.raft.storage;

import io.gofka.metadata.raft.HardState;
import io.gofka.metadata.raft.LogDamagedException;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.Snapshot;
import io.gofka.metadata.raft.core.RaftEffect.Persist;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The persistent state of a replica: term and vote, entries, the latest snapshot. All methods
 * block, and must be called by one thread at a time.
 *
 * <p>After a failed write or fsync, the content of the disk is unknown (a second fsync may succeed
 * without writing anything). Therefore all later writes fail, too.
 */
public final class RaftStorage implements DurableState {
  /** The largest payload of an entry. */
  public static final int MAX_PAYLOAD_BYTES = EntryFormat.MAX_PAYLOAD_BYTES;

  /** Size from which on a new file is started. */
  public static final long SEGMENT_BYTES = 8L * 1024 * 1024;

  /**
   * The state that was read from disk.
   *
   * @param hard empty when there is no vote file
   * @param entries without gaps
   */
  public record Recovered(
      Optional<HardState> hard, Optional<Snapshot> snapshot, List<LogEntry> entries) {
    public Recovered {
      entries = List.copyOf(entries);
    }

    /** Whether nothing was ever written. */
    public boolean isEmpty() {
      return hard.isEmpty() && snapshot.isEmpty() && entries.isEmpty();
    }
  }

  private final Disk disk;
  private final EntrySegments segments;
  private final Recovered recovered;
  private IOException failure;

  private RaftStorage(Disk disk, EntrySegments segments, Recovered recovered) {
    this.disk = disk;
    this.segments = segments;
    this.recovered = recovered;
  }

  /** Opens what is on a disk and reads it. */
  public static RaftStorage open(Disk disk) throws IOException {
    return open(disk, SEGMENT_BYTES);
  }

  /**
   * The same with another segment size.
   *
   * @throws LogDamagedException when files are damaged or missing
   */
  public static RaftStorage open(Disk disk, long segmentBytes) throws IOException {
    for (String name : disk.list(Disk.ROOT)) {
      if (name.endsWith(Disk.TEMPORARY)) {
        disk.delete(name); // It was never renamed to its final name, so its content was never used.
      }
    }
    // The last run may have been killed between a rename and its sync. The state that is read now,
    // and sent to other nodes, must survive a later power failure.
    disk.syncFolder(Disk.ROOT);
    Optional<HardState> hard = VoteFile.read(disk);
    Optional<Snapshot> snapshot = SnapshotFiles.readLatest(disk);
    long snapshotIndex = snapshot.map(found -> found.meta().index()).orElse(-1L);
    List<LogEntry> entries = new ArrayList<>();
    EntrySegments segments = EntrySegments.open(disk, segmentBytes, snapshotIndex, entries);
    // Only releases that wrote version 1 of the log had no vote file, and those had no snapshots.
    if (hard.isEmpty() && (snapshot.isPresent() || segments.foundVotedFor())) {
      segments.close();
      throw new LogDamagedException(
          "%s/%s is missing: it was written before the log was"
              .formatted(disk.description(), VoteFile.NAME));
    }
    return new RaftStorage(disk, segments, new Recovered(hard, snapshot, entries));
  }

  /** The state at the time of opening. */
  @Override
  public Recovered recovered() {
    return recovered;
  }

  /**
   * Carries out these effects in order, and returns when everything is on disk. Appends of several
   * effects share an fsync.
   *
   * @throws IOException when a write fails; all later calls fail then, too
   */
  @Override
  public void persist(List<Persist> group) throws IOException {
    guarded(
        () -> {
          List<LogEntry> entries = new ArrayList<>();
          for (Persist persist : group) {
            if (!isAppendOnly(persist)) {
              append(entries);
              prepare(persist);
            }
            entries.addAll(persist.append());
          }
          append(entries);
        });
  }

  /** Deletes entries before this index, as far as whole files can be deleted. */
  @Override
  public void dropPrefix(long beforeIndex) throws IOException {
    guarded(() -> segments.dropBefore(beforeIndex));
  }

  @Override
  public void close() throws IOException {
    segments.close();
  }

  private static boolean isAppendOnly(Persist persist) {
    return persist.hard().isEmpty()
        && persist.truncateFrom().isEmpty()
        && persist.snapshot().isEmpty();
  }

  private void prepare(Persist persist) throws IOException {
    // First, because other files without a vote file are treated as damage.
    if (persist.hard().isPresent()) {
      VoteFile.write(disk, persist.hard().get());
    }
    if (persist.snapshot().isPresent()) {
      SnapshotFiles.write(disk, persist.snapshot().get());
    }
    if (persist.truncateFrom().isPresent()) {
      segments.truncateFrom(persist.truncateFrom().getAsLong());
    }
  }

  private void append(List<LogEntry> entries) throws IOException {
    if (!entries.isEmpty()) {
      segments.append(entries);
      entries.clear();
    }
  }

  private interface Action {
    void run() throws IOException;
  }

  private void guarded(Action action) throws IOException {
    if (failure != null) {
      throw new IOException(
          disk.description() + " accepts no more writes after: " + failure.getMessage(), failure);
    }
    try {
      action.run();
    } catch (IOException failed) {
      failure = failed;
      throw failed;
    } catch (RuntimeException bug) {
      failure = new IOException(bug);
      throw bug;
    }
  }
}
