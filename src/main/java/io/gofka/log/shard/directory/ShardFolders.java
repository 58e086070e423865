package io.gofka.log.shard.directory;

import io.gofka.common.Loggers;
import io.gofka.log.aside.FolderSurvey;
import io.gofka.log.aside.SetAsideNote;
import io.gofka.log.aside.SetAsideRules;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.shard.directory.ShardDirectories.Place;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * The partition folders in a shard's log directories: which names are in use, and how folders are
 * removed. A folder is first renamed, then deleted; a new partition with the same name has to wait
 * for the rename. On the shard's thread, unless stated otherwise.
 */
public final class ShardFolders {
  private static final Logger LOG = Loggers.of(ShardFolders.class);

  /** Pause before deleting a folder is tried again. */
  public static final long REMOVAL_RETRY_MS = 60_000;

  /**
   * Pause before renaming a folder is tried again; short, because a new partition may be waiting.
   */
  static final long RENAME_RETRY_MS = 5_000;

  /** Continues what has waited for a folder to go. */
  public interface Listener {
    /** The partition has waited for its folder's name. */
    void onNameFree(ShardPartition partition);

    /** See {@link ShardFolders#isFree}. */
    void onOldCopyRemoved();
  }

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final Supplier<UUID> uniqueIds;
  private final Listener listener;
  private final FolderRemovals removals;
  private final Map<String, ShardPartition> waiting = new HashMap<>();
  private final Set<String> inUse = new HashSet<>();
  private final Map<String, Throwable> stuck = new HashMap<>();
  private final Map<String, FolderRenames> renames = new HashMap<>();
  private final List<OldCopy> oldCopies = new ArrayList<>();
  // Filled by the worker.
  private final Queue<Renamed> unneeded = new ConcurrentLinkedQueue<>();

  private volatile boolean mayHaveNewKept;

  private record Renamed(LogDirectory directory, String folder) {}

  /** A folder to be removed while its partition is served from another directory. */
  private record OldCopy(String directory, String folder) {}

  public ShardFolders(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      Supplier<UUID> uniqueIds,
      Listener listener) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.uniqueIds = uniqueIds;
    this.listener = listener;
    this.removals = new FolderRemovals(table, loop);
  }

  /**
   * Reserves the partition's folder name; false when the name is in use and the partition has to
   * wait.
   */
  public boolean take(ShardPartition partition) {
    String folder = LogDirectory.folderOf(partition.id());
    if (inUse.add(folder)) {
      return true;
    }
    waiting.put(folder, partition);
    if (stuck.containsKey(folder)) {
      failures.onOpeningFailed(partition, stuck.get(folder));
    }
    return false;
  }

  public boolean isWaiting(ShardPartition partition) {
    return waiting.get(LogDirectory.folderOf(partition.id())) == partition;
  }

  /** The partition no longer waits for its folder name; false when it didn't wait. */
  boolean stopWaiting(ShardPartition partition) {
    return waiting.remove(LogDirectory.folderOf(partition.id()), partition);
  }

  void release(String folder) {
    stuck.remove(folder);
    inUse.remove(folder);
    ShardPartition next = waiting.remove(folder);
    if (next != null) {
      listener.onNameFree(next);
    }
  }

  /** Renames the folder at once and deletes it after a while. */
  void remove(LogDirectory directory, String folder, long delayMs) {
    String deleted = LogDirectory.deleted(folder, uniqueIds.get());
    rename(
        directory,
        folder,
        deleted,
        full -> removals.deleteAfter(full ? 1 : delayMs, directory, deleted));
  }

  /** Whether a new partition waits for this folder name. */
  boolean isWanted(String folder) {
    return waiting.containsKey(folder);
  }

  /**
   * @param done called with whether the disk is full
   */
  void rename(LogDirectory directory, String folder, String renamed, Consumer<Boolean> done) {
    renames
        .computeIfAbsent(directory.name(), name -> new FolderRenames(work, directory.disk()))
        .rename(
            folder,
            renamed,
            full -> {
              release(folder);
              if (renamed.endsWith(LogDirectory.STRAY_SUFFIX)) {
                onKept();
              }
              done.accept(full);
            },
            failure -> {
              LOG.error(
                  "Failed to rename the deleted folder {} in {}",
                  folder,
                  directory.name(),
                  failure);
              stuck.put(folder, failure);
              Optional.ofNullable(waiting.get(folder))
                  .ifPresent(next -> failures.onOpeningFailed(next, failure));
              loop.after(RENAME_RETRY_MS, () -> rename(directory, folder, renamed, done));
            });
  }

  /**
   * Removes a copy of a log that is served from another directory, complete or not; the folder name
   * stays reserved. Until the copy is removed, no new log may be created in its place: see {@link
   * #isFree}.
   */
  void discard(LogDirectory directory, String folder) {
    oldCopies.add(new OldCopy(directory.name(), folder));
    discard(directory, folder, LogDirectory.deleted(folder, uniqueIds.get()));
  }

  private void discard(LogDirectory directory, String folder, String deleted) {
    if (table.isStopping()) {
      return; // The next start can tell which copy to keep.
    }
    work.inOrder(
        () -> {
          Disk disk = directory.disk();
          // If only the sync failed, it is renamed already, and the old name may belong to
          // another folder.
          if (!disk.isFolder(deleted) && disk.isFolder(folder)) {
            disk.rename(folder, deleted);
          }
          disk.syncFolder(Disk.ROOT);
          return true;
        },
        renamed -> {
          oldCopies.remove(new OldCopy(directory.name(), folder));
          delete(directory, deleted);
          listener.onOldCopyRemoved();
        },
        failure -> {
          LOG.error(
              "Failed to rename {} in {}, an old copy of a moved partition",
              folder,
              directory.name(),
              failure);
          loop.after(REMOVAL_RETRY_MS, () -> discard(directory, folder, deleted));
        });
  }

  /** Whether no old copy occupies this folder name in the directory. */
  public boolean isFree(LogDirectory directory, String folder) {
    return !oldCopies.contains(new OldCopy(directory.name(), folder));
  }

  /** Deletes a folder that is renamed already. */
  public void delete(LogDirectory directory, String deleted) {
    removals.delete(directory, deleted);
  }

  /**
   * On the worker thread: renames older copies of moved partitions, which the next start deletes.
   * The names of the copies to keep may not be durable yet, because a process may have died between
   * rename and sync; they are synced first.
   *
   * @param directories all log directories
   */
  public void dropSuperseded(List<Place> superseded, List<LogDirectory> directories) {
    if (superseded.isEmpty()) {
      return;
    }
    try {
      for (LogDirectory directory : directories) {
        directory.disk().syncFolder(Disk.ROOT);
      }
    } catch (IOException failure) {
      LOG.warn("Old copies of moved partitions stay until the next start: {}", superseded, failure);
      return;
    }
    for (Place place : superseded) {
      String folder = place.folder().name();
      String deleted = LogDirectory.deleted(folder, uniqueIds.get());
      try {
        place.directory().disk().rename(folder, deleted);
        LOG.warn(
            "{} in {} is an old copy of a moved partition and will be deleted",
            folder,
            place.directory().name());
      } catch (IOException failure) {
        LOG.warn(
            "Failed to rename {} in {}, an old copy of a moved partition",
            folder,
            place.directory().name());
      }
    }
  }

  /** On the worker thread. A folder that can't be renamed stays until the next start. */
  public void setAside(List<Place> strays) {
    for (Place stray : strays) {
      try {
        setAside(stray.directory(), stray.folder().name());
      } catch (IOException failure) {
        LOG.warn(
            "Failed to rename {} in {}, which belongs to no partition",
            stray.folder().name(),
            stray.directory().name(),
            failure);
      }
    }
  }

  /**
   * On the worker thread: frees a folder's name, and leaves the rest to {@link #deleteUnneeded}.
   */
  public void markDeleted(LogDirectory directory, String folder) throws IOException {
    String deleted = LogDirectory.deleted(folder, uniqueIds.get());
    directory.disk().rename(folder, deleted);
    unneeded.add(new Renamed(directory, deleted));
  }

  /** On the worker thread: frees the name of a folder that belongs to no replica of this broker. */
  public void setAside(LogDirectory directory, String folder) throws IOException {
    Disk disk = directory.disk();
    if (directory.topicIdOf(folder).filter(table.image()::wasDeleted).isPresent()
        || FolderSurvey.hasNoRecords(disk, folder)) {
      LOG.info(
          "{} in {} is deleted: its topic was deleted, or it has no records",
          folder,
          directory.name());
      markDeleted(directory, folder);
      return;
    }
    String stray = LogDirectory.stray(folder, uniqueIds.get());
    try {
      SetAsideNote found = FolderSurvey.of(disk, folder, folder);
      SetAsideNote note =
          found.with(
              SetAsideRules.forUnassigned(table.image(), found.partition()), loop.timestampMs());
      note.tryWrite(disk, folder);
      ShardSetAside.log(directory, stray, note);
    } catch (IOException unreadable) {
      ShardSetAside.logUnreadable(directory, stray, unreadable);
    }
    disk.rename(folder, stray);
    onKept();
  }

  /** On any thread: a kept folder may exist now, or once the ordered worker has done its work. */
  public void onKept() {
    mayHaveNewKept = true;
  }

  /** Whether {@link #onKept} was called since {@link #onKeptListed}. */
  boolean mayHaveNewKept() {
    return mayHaveNewKept;
  }

  /** To be called before the ordered worker is asked to list the log directories. */
  void onKeptListed() {
    mayHaveNewKept = false;
  }

  /** Deletes the folders that the start has found to be of no use. */
  public void deleteUnneeded() {
    for (Renamed next = unneeded.poll(); next != null; next = unneeded.poll()) {
      remove(next.directory(), next.folder(), 1); // The first rename is not durable.
    }
  }
}
