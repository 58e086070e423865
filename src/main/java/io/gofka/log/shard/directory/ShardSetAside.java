package io.gofka.log.shard.directory;

import io.gofka.common.Loggers;
import io.gofka.common.WarningInterval;
import io.gofka.log.aside.FolderSurvey;
import io.gofka.log.aside.SetAsideFolder.Kind;
import io.gofka.log.aside.SetAsideNote;
import io.gofka.log.aside.SetAsideReason;
import io.gofka.log.aside.SetAsideRules;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Sets aside the logs of removed and damaged replicas, as {@link SetAsideRules} decides, and learns
 * of the folders that truncations set aside. On the shard's thread.
 */
public final class ShardSetAside {
  private static final Logger LOG = Loggers.of(ShardFolders.class);

  private static final long WARNING_INTERVAL_MS = 60_000;

  /** Takes part in replacing a damaged log. */
  public interface Listener {
    /** Has to lead to {@link ShardSetAside#maybeCopyAgain}, once roles may change. */
    void onCopyWanted(ShardPartition partition);

    /** The partition has no folder now, and needs an empty log. */
    void onDamagedLogRemoved(ShardPartition partition);
  }

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final Supplier<UUID> uniqueIds;
  private final ShardFolders folders;
  private final SetAsideExpiry expiry;
  private final Listener listener;
  private final Map<ShardPartition, SetAsideReason> damaged = new HashMap<>();
  private final WarningInterval warningInterval = new WarningInterval(WARNING_INTERVAL_MS);

  public ShardSetAside(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      Supplier<UUID> uniqueIds,
      ShardFolders folders,
      SetAsideExpiry expiry,
      Listener listener) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.uniqueIds = uniqueIds;
    this.folders = folders;
    this.expiry = expiry;
    this.listener = listener;
  }

  /** The folder has this name, or gets it before any later work on the ordered worker. */
  public void onSetAside(LogDirectory directory, String name, SetAsideNote note) {
    log(directory, name, note);
    if (note.reason().kind() == Kind.EXPIRING) {
      expiry.watch(directory, name);
    } else {
      folders.onKept();
    }
  }

  /** On any thread. */
  static void log(LogDirectory directory, String name, SetAsideNote note) {
    boolean isKept = note.reason().kind() == Kind.KEPT;
    if (note.endOffset() <= note.startOffset()) {
      LOG.atLevel(isKept ? Level.WARN : Level.INFO)
          .log(
              "{}: a folder without readable records is set aside as {} in {}. {} See `gofka set-aside`.",
              note.partition(),
              name,
              directory.name(),
              note.reason().sentence());
    } else if (isKept) {
      LOG.warn(
          "{} may have the last copy of records from offset {} to {}, which are kept as {} in {}. {} See `gofka set-aside`.",
          note.partition(),
          note.startOffset(),
          note.endOffset() - 1,
          name,
          directory.name(),
          note.reason().sentence());
    } else {
      LOG.info(
          "{}: records from offset {} to {} stay for a while as {} in {}. {}",
          note.partition(),
          note.startOffset(),
          note.endOffset() - 1,
          name,
          directory.name(),
          note.reason().sentence());
    }
  }

  static void logUnreadable(LogDirectory directory, String name, Throwable failure) {
    LOG.warn(
        "A log that can't be read is kept as {} in {}: {}",
        name,
        directory.name(),
        failure.toString());
  }

  void onWaitForRoom(LogDirectory directory, SetAsideNote note) {
    expiry.onShortOfRoom(directory);
    if (warningInterval.tryBegin(loop.nowMs())) {
      LOG.warn(
          "{}: this replica stays out of sync until {} has room to set aside its records from offset {} to {}. {} Free space there, or reassign the replica.",
          note.partition(),
          directory.name(),
          note.startOffset(),
          note.endOffset() - 1,
          note.reason().sentence());
    }
  }

  // ---- removed replicas

  /** Whether the metadata allows deleting the log of a replica that the image has just lost. */
  public boolean isSpare(ShardPartition partition) {
    return SetAsideRules.stateOf(table.image(), partition.id())
        .map(
            after ->
                partition.agreesWithLeader()
                    && SetAsideRules.keepsCommitted(partition.image(), after)
                    && !SetAsideRules.leavesOneUnverified(partition.image(), after))
        .orElse(true);
  }

  /** For a replica that isn't spare, or that the {@link RemainingReplicas} may need. */
  void keepRemoved(ShardPartition partition) {
    PartitionImage state =
        SetAsideRules.stateOf(table.image(), partition.id()).orElse(partition.image());
    keep(
        partition,
        LogDirectory.folderOf(partition.id()),
        partition.directory(),
        found -> judged(found, state, SetAsideReason.REMOVED));
  }

  /** Keeps a folder of this partition that no log uses, and releases the folder's name. */
  void keep(
      ShardPartition partition, String folder, LogDirectory directory, SetAsideReason reason) {
    keep(partition, folder, directory, found -> found.with(reason, loop.timestampMs()));
  }

  private void keep(
      ShardPartition partition,
      String folder,
      LogDirectory directory,
      UnaryOperator<SetAsideNote> judge) {
    String original = LogDirectory.folderOf(partition.id());
    work.inOrder(
        () -> label(directory.disk(), folder, original, judge),
        note -> {
          if (note.isEmpty()) {
            folders.remove(directory, folder, 1);
            return;
          }
          String name = note.get().reason().kind().nameFor(original, uniqueIds.get());
          folders.rename(directory, folder, name, full -> onSetAside(directory, name, note.get()));
        },
        unreadable -> {
          String name = Kind.KEPT.nameFor(original, uniqueIds.get());
          logUnreadable(directory, name, unreadable);
          folders.rename(directory, folder, name, full -> {});
        });
  }

  /** On the worker: writes the folder's note. Empty if the folder has no records. */
  private static Optional<SetAsideNote> label(
      Disk disk, String folder, String original, UnaryOperator<SetAsideNote> judge)
      throws IOException {
    if (FolderSurvey.hasNoRecords(disk, folder)) {
      return Optional.empty();
    }
    SetAsideNote note = judge.apply(FolderSurvey.of(disk, folder, original));
    note.tryWrite(disk, folder);
    return Optional.of(note);
  }

  private SetAsideNote judged(SetAsideNote found, PartitionImage state, SetAsideReason usual) {
    return found.with(SetAsideRules.forFolder(state, found).orElse(usual), loop.timestampMs());
  }

  // ---- damaged logs

  /** The partition is offline, because its log could not be opened or repaired. */
  public void onDamaged(ShardPartition partition, SetAsideReason reason) {
    damaged.put(partition, reason);
    listener.onCopyWanted(partition);
  }

  public void forget(ShardPartition partition) {
    damaged.remove(partition);
  }

  /**
   * Replaces a damaged log by an empty log, once the partition is served without it. The image must
   * contain the registration of this process.
   */
  public void maybeCopyAgain(ShardPartition partition) {
    PartitionImage state = partition.image();
    if (!SetAsideRules.mayCopyAgain(state, table.brokerId()) || !damaged.containsKey(partition)) {
      return;
    }
    SetAsideReason reason = damaged.remove(partition);
    work.afterRunningTasks(partition, () -> replaceDamaged(partition, state, reason));
  }

  private void replaceDamaged(
      ShardPartition partition, PartitionImage state, SetAsideReason reason) {
    UUID unique = uniqueIds.get();
    JournaledEnd.sync(partition, work);
    work.inOrder(
        () -> moveDamaged(partition, state, reason, unique),
        name -> {
          if (LogDirectory.isDeleted(name)) {
            folders.delete(partition.directory(), name);
          }
          if (!partition.isGone() && !table.isStopping()) {
            partition.become(LogState.UNOPENED);
            listener.onDamagedLogRemoved(partition);
          }
        },
        failure -> {
          LOG.warn(
              "{}: failed to set the damaged log aside, will retry: {}",
              partition.id(),
              failure.toString());
          loop.after(
              ShardFolders.REMOVAL_RETRY_MS,
              () -> {
                if (!partition.isGone()) {
                  onDamaged(partition, reason);
                }
              });
        });
    // Either kind may exist, also if only the sync after the rename fails.
    folders.onKept();
    expiry.watch(
        partition.directory(),
        Kind.EXPIRING.nameFor(LogDirectory.folderOf(partition.id()), unique));
  }

  /** On the worker; returns the folder's new name. */
  private String moveDamaged(
      ShardPartition partition, PartitionImage state, SetAsideReason reason, UUID unique)
      throws IOException {
    Disk disk = partition.directory().disk();
    String folder = LogDirectory.folderOf(partition.id());
    Optional<SetAsideNote> note =
        label(disk, folder, folder, found -> judged(found, state, reason));
    String name =
        note.isPresent()
            ? note.get().reason().kind().nameFor(folder, unique)
            : LogDirectory.deleted(folder, unique);
    if (disk.isFolder(folder)) { // An earlier attempt may have failed only in its sync.
      disk.rename(folder, name);
    }
    note.ifPresent(written -> log(partition.directory(), name, written));
    disk.syncFolder(Disk.ROOT);
    return name;
  }
}
