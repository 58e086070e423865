package io.gofka.log.shard.directory;

import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.aside.SetAsideFolder;
import io.gofka.log.aside.SetAsideFolder.Kind;
import io.gofka.log.aside.SetAsideNote;
import io.gofka.log.aside.SetAsideReason;
import io.gofka.log.aside.SetAsideRules;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.shard.directory.RemainingReplicas.Verdict;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.bus.Loop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Deletes a shard's expiring set-aside folders, or turns them into kept folders if they may have
 * become the last copy. Without set-aside folders it does nothing. On the shard's thread.
 */
public final class SetAsideExpiry {
  private static final Logger LOG = Loggers.of(ShardFolders.class);

  public static final long CHECK_INTERVAL_MS = 5_000;

  /** Older folders of a partition in a log directory count as expired. */
  static final int MAX_PER_PARTITION = 10;

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final Supplier<UUID> uniqueIds;
  private final ShardDirectories directories;
  private final ShardFolders folders;
  private final RemainingReplicas remaining;
  // Both by the name of the log directory. A directory in the map has a check pending.
  private final Map<String, List<SetAsideFolder>> watched = new HashMap<>();
  private final Set<String> shortOfRoom = new HashSet<>();
  private Optional<KeptRetention> retention = Optional.empty();

  public SetAsideExpiry(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      Supplier<UUID> uniqueIds,
      ShardDirectories directories,
      ShardFolders folders) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.uniqueIds = uniqueIds;
    this.directories = directories;
    this.folders = folders;
    this.remaining = new RemainingReplicas(table, loop);
  }

  /** Watches the folders of earlier runs. */
  public void start() {
    for (LogDirectory directory : directories.all()) {
      for (String name : directory.setAside()) {
        if (name.endsWith(LogDirectory.ASIDE_SUFFIX)) {
          watch(directory, name);
        } else {
          folders.onKept();
        }
      }
    }
  }

  /** Deletes the kept folders whose records are all past their topic's retention. */
  public void enforceRetention() {
    if (retention.isEmpty() && folders.mayHaveNewKept()) {
      retention = Optional.of(new KeptRetention(table, loop, work, directories, folders));
    }
    if (retention.isPresent()) {
      retention.get().enforce();
    }
  }

  void watch(LogDirectory directory, String name) {
    if (table.isStopping()) {
      return;
    }
    work.inOrder(
        () -> SetAsideFolder.read(directory.disk(), name),
        found -> found.filter(this::expiresHere).ifPresent(folder -> admit(directory, folder)),
        failure -> {
          LOG.debug("Failed to read {} in {}", name, directory.name(), failure);
          loop.after(ShardFolders.REMOVAL_RETRY_MS, () -> watch(directory, name));
        });
  }

  private boolean expiresHere(SetAsideFolder folder) {
    return folder.kind() == Kind.EXPIRING && table.covers(folder.note().partition());
  }

  /** The log of a removed replica may expire only after the remaining replicas have answered. */
  private void admit(LogDirectory directory, SetAsideFolder folder) {
    if (folder.note().reason() == SetAsideReason.REMOVED) {
      askLater(directory, folder);
    } else {
      add(directory, folder);
    }
  }

  private void askLater(LogDirectory directory, SetAsideFolder folder) {
    loop.after(CHECK_INTERVAL_MS, () -> ask(directory, folder));
  }

  private void ask(LogDirectory directory, SetAsideFolder folder) {
    if (table.isRegistered()) {
      remaining.ask(folder.note().partition(), verdict -> onVerdict(directory, folder, verdict));
    } else {
      askLater(directory, folder);
    }
  }

  private void onVerdict(LogDirectory directory, SetAsideFolder folder, Verdict verdict) {
    if (table.isStopping()) {
      return;
    }
    SetAsideNote note = folder.note();
    if (verdict == Verdict.SUFFICIENT || reasonToKeep(note).isPresent()) {
      add(directory, folder);
    } else if (verdict == Verdict.DAMAGED) {
      keep(directory, folder.name(), note.with(SetAsideReason.OTHERS_DAMAGED, note.timestampMs()));
    } else {
      askLater(directory, folder);
    }
  }

  private void add(LogDirectory directory, SetAsideFolder folder) {
    if (!watched.containsKey(directory.name())) {
      watched.put(directory.name(), new ArrayList<>());
      checkLater(directory);
    }
    watched.get(directory.name()).add(folder);
  }

  /** The next check frees what it may. */
  public void onShortOfRoom(LogDirectory directory) {
    if (watched.containsKey(directory.name())) {
      shortOfRoom.add(directory.name());
    }
    enforceRetention();
  }

  private void checkLater(LogDirectory directory) {
    loop.after(CHECK_INTERVAL_MS, () -> measure(directory));
  }

  /** A disk is short of room before it is full: the logs that are copied again need as much. */
  private void measure(LogDirectory directory) {
    if (table.isStopping()) {
      return;
    }
    long bytes = watched.get(directory.name()).stream().mapToLong(SetAsideFolder::sizeBytes).sum();
    work.inOrder(
        () -> directory.disk().isFull() || directory.disk().refusesWrites(bytes),
        isShort -> check(directory, shortOfRoom.remove(directory.name()) || isShort),
        failure -> check(directory, false));
  }

  private void check(LogDirectory directory, boolean isShortOfRoom) {
    if (table.isStopping() || !table.isRegistered()) {
      checkLater(directory);
      return;
    }
    List<SetAsideFolder> expiring = watched.remove(directory.name());
    expiring.sort(Comparator.comparingLong(folder -> -folder.note().timestampMs()));
    Map<TopicIdPartition, Integer> counts = new HashMap<>();
    for (SetAsideFolder folder : expiring) {
      SetAsideNote note = folder.note();
      boolean isExpired =
          counts.merge(note.partition(), 1, Integer::sum) > MAX_PER_PARTITION
              || loop.timestampMs() >= folder.expiresAtMs().orElseThrow();
      Optional<SetAsideReason> reason = reasonToKeep(note);
      if (reason.isPresent()) {
        keep(directory, folder.name(), note.with(reason.get(), note.timestampMs()));
      } else if (mayGo(note, isExpired, isShortOfRoom)) {
        LOG.info("{} in {} is no longer needed and is deleted", folder.name(), directory.name());
        folders.remove(directory, folder.name(), 1);
      } else {
        add(directory, folder);
      }
    }
  }

  /**
   * A later unclean election may have lost the records. It may also have committed a diverged end
   * on another replica, whose disk is lost since.
   */
  private Optional<SetAsideReason> reasonToKeep(SetAsideNote note) {
    if (table.image().wasDeleted(note.partition().topicId())) {
      return Optional.empty();
    }
    Optional<PartitionImage> state = SetAsideRules.stateOf(table.image(), note.partition());
    return state.isPresent()
        ? SetAsideRules.forFolder(state.get(), note)
        : Optional.of(SetAsideRules.forUnassigned(table.image(), note.partition()));
  }

  private boolean mayGo(SetAsideNote note, boolean isExpired, boolean isShortOfRoom) {
    TopicIdPartition id = note.partition();
    if (table.image().wasDeleted(id.topicId())) {
      return true;
    }
    if (note.reason() == SetAsideReason.DIVERGED) {
      return isExpired || isShortOfRoom;
    }
    PartitionImage state = SetAsideRules.stateOf(table.image(), id).orElseThrow();
    boolean isInSync = state.isr().contains(table.brokerId());
    if (isInSync && note.reason() == SetAsideReason.COPIED_AGAIN && isCopied(note)) {
      return true;
    }
    boolean isCopying = !isInSync && state.replicas().contains(table.brokerId());
    return (isShortOfRoom || (isExpired && !isCopying))
        && SetAsideRules.hasEnoughCopies(state, table.configOf(id.topic()).minInsyncReplicas());
  }

  /** The ISR alone doesn't prove it: an unmarked unclean election also puts a replica there. */
  private boolean isCopied(SetAsideNote note) {
    return table
        .partition(note.partition())
        .flatMap(ShardPartition::openLog)
        .filter(log -> log.logEndOffset() >= note.endOffset())
        .filter(log -> log.epochAt(note.endOffset() - 1) <= note.leaderEpoch())
        .isPresent();
  }

  private void keep(LogDirectory directory, String folder, SetAsideNote note) {
    String name = Kind.KEPT.nameFor(LogDirectory.folderOf(note.partition()), uniqueIds.get());
    Runnable rename =
        () ->
            folders.rename(
                directory, folder, name, full -> ShardSetAside.log(directory, name, note));
    work.inOrder(
        () -> {
          note.tryWrite(directory.disk(), folder);
          return directory.disk().isFolder(folder); // A person may have deleted it.
        },
        exists -> {
          if (exists) {
            rename.run();
          }
        },
        failure -> rename.run());
  }
}
