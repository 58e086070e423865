package io.gofka.log.shard;

import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogRecovery;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.MoveCount;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.partition.PartitionMetadata;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.replication.ShardWatermarks;
import io.gofka.log.shard.ShardDirectories.Place;
import io.gofka.log.tier.LastCopyCheck;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Opens the logs of a shard's partitions: finds their folders at the start, creates new logs,
 * retries after failures. A partition that can't be opened doesn't prevent others from being
 * served.
 */
final class ShardOpening {
  private static final Logger LOG = Loggers.of(ShardOpening.class);

  private final LogShard shard;
  private final Loop loop;
  private final ShardDirectories directories;
  private final ShardFolders folders;

  ShardOpening(LogShard shard, Loop loop, ShardDirectories directories) {
    this.shard = shard;
    this.loop = loop;
    this.directories = directories;
    this.folders = new ShardFolders(shard, loop, this::create);
  }

  ShardFolders folders() {
    return folders;
  }

  /**
   * @param identified whether the partition's topic id was just read in its folder
   */
  private record ToOpen(ShardPartition partition, boolean identified) {}

  /** The result of opening a partition: a log or a failure. */
  private record Opened(
      ShardPartition partition, Optional<PartitionLog> log, Optional<Throwable> failure) {}

  /** The result of opening all partitions at the start. */
  private record Start(List<Opened> opened, Map<TopicPartition, Long> watermarks) {}

  /**
   * Opens all partitions at the start, and sets aside folders that belong to none of them.
   *
   * @param started called when all logs are recovered, except those that can't be
   * @param failure called for failures other than those of the disk
   */
  void openAll(
      Collection<ShardPartition> partitions, Runnable started, Consumer<Throwable> failure) {
    Map<String, List<Place>> found = directories.folders();
    List<ToOpen> toOpen = new ArrayList<>();
    List<ShardPartition> missing = new ArrayList<>();
    List<Place> strays = new ArrayList<>();
    List<Place> superseded = new ArrayList<>();
    for (ShardPartition partition : partitions) {
      List<Place> own = new ArrayList<>(1);
      List<Place> others = new ArrayList<>(0);
      for (Place place : found.getOrDefault(LogDirectory.folderOf(partition.id()), List.of())) {
        (place.folder().mayBeOf(partition.id()) ? own : others).add(place);
      }
      found.remove(LogDirectory.folderOf(partition.id()));
      if (own.isEmpty() && !directories.isComplete()) {
        missing.add(partition);
      } else if (own.isEmpty() && others.isEmpty()) {
        create(partition);
      } else {
        // A folder of another topic is set aside before the new log is created in its place.
        List<Place> places = own.isEmpty() ? List.of(others.remove(0)) : own;
        folders.take(partition);
        place(partition, places.get(0).directory());
        if (isNewestKnown(places)) {
          superseded.addAll(places.subList(1, places.size()));
          toOpen.add(
              new ToOpen(partition, !own.isEmpty() && own.get(0).folder().topicId().isPresent()));
        } else {
          shard
              .failures()
              .onLocationUnknown(
                  partition,
                  "it has several folders, and it is unknown which one is the newest: " + places);
        }
      }
      strays.addAll(others);
    }
    found.values().forEach(strays::addAll);
    missing.forEach(this::leaveUnopened);
    if (!missing.isEmpty()) {
      LOG.error(
          "{} partitions were not found in the available log directories and are not served:"
              + " their records may lie in {}. {} is one of them",
          missing.size(),
          directories.offline(),
          missing.get(0).id());
    }
    long beganMs = loop.nowMs();
    loop.work(
        shard.pools().ordered(),
        () -> {
          // Before anything else: a shard that has finished opening its logs overwrites its file.
          Map<TopicPartition, Long> watermarks = ShardWatermarks.read(directories.all());
          folders.setAside(strays);
          folders.dropSuperseded(superseded, directories.all());
          return new Start(openAll(toOpen), watermarks);
        },
        start -> {
          shard.watermarks().start(start.watermarks());
          List<Opened> outcomes = start.opened();
          outcomes.forEach(this::opened);
          LOG.info(
              "Shard {} has opened the logs of {} partitions in {} ms",
              shard.number(),
              outcomes.stream().filter(each -> each.log().isPresent()).count(),
              loop.nowMs() - beganMs);
          removeLeftovers();
          folders.deleteUnneeded();
          shard.moves().resume();
          started.run();
        },
        failure);
  }

  /**
   * Whether it is certain which of several folders has the partition's current log: the one with
   * the highest move count, if it has this topic's id.
   */
  private static boolean isNewestKnown(List<Place> places) {
    return places.size() == 1
        || (places.get(0).folder().moves() > places.get(1).folder().moves()
            && places.get(0).folder().topicId().isPresent()
            && places.stream().allMatch(each -> each.folder().moves() != MoveCount.UNKNOWN));
  }

  /**
   * The partition's log may be in a directory that is offline. A new, empty log in another one
   * would lose its records.
   */
  private void leaveUnopened(ShardPartition partition) {
    folders.take(partition);
    partition.become(LogState.UNOPENED);
    loop.soon(() -> shard.appends().proceed(partition));
  }

  private void place(ShardPartition partition, LogDirectory directory) {
    partition.place(directory);
    directories.added(directory);
  }

  /** On the worker thread. */
  private List<Opened> openAll(List<ToOpen> toOpen) {
    List<Opened> outcomes = new ArrayList<>(toOpen.size());
    ProducerMemory memory = shard.limits().producers().forWorker();
    for (ToOpen next : toOpen) {
      ShardPartition partition = next.partition();
      try {
        outcomes.add(new Opened(partition, Optional.of(open(next, memory)), Optional.empty()));
      } catch (IOException | RuntimeException failure) {
        outcomes.add(new Opened(partition, Optional.empty(), Optional.of(failure)));
      }
    }
    ShardMemory.warnOfForgotten(shard.number(), memory.takeForgottenEarly());
    return outcomes;
  }

  /**
   * On the worker thread: opens the log in the partition's folder, or creates a new one if the
   * folder may belong to another topic.
   */
  private PartitionLog open(ToOpen next, ProducerMemory memory) throws IOException {
    ShardPartition partition = next.partition();
    TopicIdPartition id = partition.id();
    String folder = LogDirectory.folderOf(id);
    LogDirectory directory = partition.directory();
    if (next.identified()) {
      return LogRecovery.openIdentified(
          directory.disk(), folder, id, partition.config(), loop.timestampMs(), jitter(id), memory);
    }
    if (directory.disk().list(folder).isEmpty()) {
      return newLog(partition); // The disk may have failed just after the old log was set aside.
    }
    if (PartitionMetadata.mayBeOfAnotherTopic(directory.disk(), folder, id)) {
      folders.setAside(directory, folder);
      return newLog(partition);
    }
    return LogRecovery.open(
        directory.disk(), folder, id, partition.config(), loop.timestampMs(), jitter(id), memory);
  }

  private PartitionLog newLog(ShardPartition partition) {
    return PartitionLog.create(
        partition.directory().disk(),
        LogDirectory.folderOf(partition.id()),
        partition.id(),
        partition.config(),
        loop.timestampMs(),
        jitter(partition.id()));
  }

  /** Always the same for a partition, but different from its neighbours'. */
  static double jitter(TopicIdPartition id) {
    return Math.floorMod(id.hashCode() * 0x9e3779b9, 1024) / 1024.0;
  }

  private void opened(Opened outcome) {
    ShardPartition partition = outcome.partition();
    outcome.log().ifPresent(log -> opened(partition, log));
    outcome.failure().ifPresent(failure -> shard.failures().onOpeningFailed(partition, failure));
    shard.appends().proceed(partition);
  }

  private void opened(ShardPartition partition, PartitionLog log) {
    partition.open(log);
    if (log.isOnDisk()) {
      shard.watermarks().restore(partition);
    } else {
      shard.watermarks().onCreated(partition);
    }
    shard.replication().update(partition);
    shard.runFiles().onOpened(partition);
    shard.reports().update(partition);
    shard.moves().proceed();
  }

  /** Creates a log without records; usually nothing is written to disk before the first record. */
  void create(ShardPartition partition) {
    if (folders.take(partition) && !partition.isGone()) {
      String folder = LogDirectory.folderOf(partition.id());
      place(
          partition,
          shard
              .moves()
              .preferred(partition.id())
              .filter(wanted -> folders.isFree(wanted, folder) && !directories.isCordoned(wanted))
              .orElseGet(() -> directories.place(each -> folders.isFree(each, folder))));
      if (directories.isComplete()) {
        opened(partition, newLog(partition));
        shard.appends().proceed(partition);
      } else {
        createWithFolder(partition);
      }
    }
  }

  /**
   * Without a folder, the next start would have to assume that the log is in the offline directory.
   */
  private void createWithFolder(ShardPartition partition) {
    shard
        .work()
        .inOrder(
            () -> {
              PartitionMetadata.createFolder(
                  partition.directory().disk(),
                  LogDirectory.folderOf(partition.id()),
                  partition.id());
              return openAll(List.of(new ToOpen(partition, false))).get(0);
            },
            outcome -> {
              if (partition.state() == LogState.OPENING) {
                opened(outcome);
              } else {
                outcome.log().ifPresent(PartitionLog::closeFiles);
              }
            },
            failure -> shard.failures().onOpeningFailed(partition, failure));
  }

  /** Gives a new log to a partition whose folder is gone. */
  void openEmpty(ShardPartition partition) {
    opened(partition, newLog(partition));
  }

  /** Changes the log directory of a partition without records. */
  void createIn(ShardPartition partition, LogDirectory directory) {
    directories.removed(partition.directory());
    place(partition, directory);
    partition.replaceLog(newLog(partition));
  }

  /** Tries again to open a partition, then calls {@code tried}. */
  void reopen(ShardPartition partition, Runnable tried) {
    if (folders.isWaiting(partition) || !partition.isPlaced()) {
      tried.run(); // It is opened when its folder name is free, or its directory available again.
      return;
    }
    shard
        .work()
        .inOrder(
            () -> openAll(List.of(new ToOpen(partition, false))).get(0),
            outcome -> {
              if (partition.state() == LogState.UNOPENED) {
                opened(outcome);
              } else {
                outcome.log().ifPresent(PartitionLog::closeFiles);
              }
              tried.run();
            },
            bug -> {
              shard.failures().onOpeningFailed(partition, bug);
              tried.run();
            });
  }

  /** The partition no longer belongs to this broker: deletes its files, or sets them aside. */
  void remove(ShardPartition partition, boolean isSpare) {
    if (folders.stopWaiting(partition)) {
      return; // It has never had any files.
    }
    String folder = LogDirectory.folderOf(partition.id());
    if (!partition.isPlaced()) {
      folders.release(folder);
      return;
    }
    directories.removed(partition.directory());
    Optional<PartitionLog> log = partition.anyLog();
    log.ifPresent(PartitionLog::closeFiles);
    if (log.isPresent() && !log.get().isOnDisk()) {
      folders.release(folder);
    } else {
      LogDirectory directory = partition.directory();
      // The write in progress may be creating the folder.
      partition
          .appends()
          .whenNotWriting(() -> removeUnlessLastCopy(partition, directory, log, isSpare));
    }
  }

  /** The new replicas of a tiered partition have not copied the uploaded records. */
  private void removeUnlessLastCopy(
      ShardPartition partition,
      LogDirectory directory,
      Optional<PartitionLog> log,
      boolean isSpare) {
    String folder = LogDirectory.folderOf(partition.id());
    Runnable remove =
        isSpare
            ? () -> folders.remove(directory, folder, partition.config().fileDeleteDelayMs())
            : () -> shard.setAside().keepRemoved(partition);
    Optional<LastCopyCheck> check =
        shard
            .image()
            .tiers()
            .pointer(partition.id())
            .flatMap(pointer -> log.flatMap(removed -> LastCopyCheck.of(removed, pointer)));
    if (check.isEmpty() || !shard.tier().hasBucket()) {
      remove.run();
      return;
    }
    shard
        .tier()
        .call(
            check.get(),
            loss ->
                unlessStopping(
                    () -> loss.ifPresentOrElse(why -> folders.keep(partition, why), remove)),
            failure ->
                unlessStopping(
                    () -> {
                      if (folders.isWanted(folder)) {
                        folders.keep(partition, failure.getMessage());
                      } else {
                        Runnable retry =
                            () -> removeUnlessLastCopy(partition, directory, log, isSpare);
                        loop.after(ShardFolders.RENAME_RETRY_MS, () -> unlessStopping(retry));
                      }
                    }));
  }

  /** The next start sets aside a folder that is left. */
  private void unlessStopping(Runnable step) {
    if (!shard.isStopping()) {
      step.run();
    }
  }

  private void removeLeftovers() {
    if (shard.number() != 0) {
      return;
    }
    for (LogDirectory directory : directories.all()) {
      directory.leftovers().forEach(leftover -> folders.delete(directory, leftover));
    }
  }
}
