package io.gofka.log.shard;

import io.gofka.common.Counts;
import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.journal.JournalChain;
import io.gofka.log.journal.JournalContent;
import io.gofka.log.partition.DamagedPlace;
import io.gofka.log.partition.DamagedPlaceException;
import io.gofka.log.partition.JournalReplay;
import io.gofka.log.partition.JournaledFolders;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogDirectory.PartitionFolder;
import io.gofka.log.partition.LogPast;
import io.gofka.log.partition.LogRecovery;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.MissingStart;
import io.gofka.log.partition.MoveCount;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.partition.PartitionMetadata;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.report.LastRun;
import io.gofka.log.report.RunFile;
import io.gofka.log.shard.append.ShardAppends;
import io.gofka.log.shard.append.ShardJournals;
import io.gofka.log.shard.directory.ShardDirectories;
import io.gofka.log.shard.directory.ShardDirectories.Place;
import io.gofka.log.shard.directory.ShardFolders;
import io.gofka.log.shard.directory.ShardMoves;
import io.gofka.log.shard.opening.LastResort;
import io.gofka.log.shard.opening.ShardPatches;
import io.gofka.log.shard.opening.WaitingLogs;
import io.gofka.log.shard.replication.ShardReplication;
import io.gofka.log.shard.replication.ShardReports;
import io.gofka.log.shard.replication.ShardRunFiles;
import io.gofka.log.shard.replication.ShardWatermarks;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardLimits;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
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

  /** A bad disk may not keep what a {@link LastResort} writes. */
  private static final int MAX_LAST_RESORTS = 4;

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardLimits limits;
  private final ShardAppends appends;
  private final ShardJournals journals;
  private final ShardDirectories directories;
  private final ShardFolders folders;
  private final ShardMoves moves;
  private final ShardWatermarks watermarks;
  private final ShardReports reports;
  private final ShardRunFiles runFiles;
  private final ShardReplication replication;
  private final ShardResources resources;
  private final WaitingLogs waiting;
  private final ShardPatches patches;
  // Used by the ordered worker only.
  private final Map<LogDirectory, LastRun> lastRuns = new HashMap<>();

  ShardOpening(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      ShardLimits limits,
      ShardAppends appends,
      ShardJournals journals,
      ShardDirectories directories,
      ShardFolders folders,
      ShardMoves moves,
      ShardWatermarks watermarks,
      ShardReports reports,
      ShardRunFiles runFiles,
      ShardReplication replication,
      WaitingLogs waiting,
      ShardResources resources) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.limits = limits;
    this.appends = appends;
    this.journals = journals;
    this.directories = directories;
    this.folders = folders;
    this.moves = moves;
    this.watermarks = watermarks;
    this.reports = reports;
    this.runFiles = runFiles;
    this.replication = replication;
    this.resources = resources;
    this.waiting = waiting;
    this.patches = new ShardPatches(table, loop, work, failures, waiting);
  }

  /**
   * @param identified whether the partition's topic id was just read in its folder
   * @param isImageCurrent whether the partition's replicas and settings are known for certain
   * @param givenUp see {@link WaitingLogs#takeConfirmed}
   */
  private record ToOpen(
      ShardPartition partition,
      boolean identified,
      boolean isImageCurrent,
      Optional<DamagedPlace> givenUp) {
    ToOpen(ShardPartition partition, boolean identified, boolean isImageCurrent) {
      this(partition, identified, isImageCurrent, Optional.empty());
    }
  }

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
        withChainFromStart(partition)
            .ifPresentOrElse(
                directory -> {
                  folders.take(partition);
                  place(partition, directory);
                  toOpen.add(new ToOpen(partition, false, table.isRegistered()));
                },
                () -> create(partition));
      } else {
        // A folder of another topic is set aside before the new log is created in its place.
        List<Place> places = own.isEmpty() ? List.of(others.remove(0)) : own;
        folders.take(partition);
        place(partition, places.get(0).directory());
        if (isNewestKnown(places)) {
          superseded.addAll(places.subList(1, places.size()));
          boolean identified = !own.isEmpty() && own.get(0).folder().topicId().isPresent();
          toOpen.add(new ToOpen(partition, identified, table.isRegistered()));
        } else {
          failures.onLocationUnknown(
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
        work.pools().ordered(),
        () -> {
          // Before anything else: a shard that has finished opening its logs overwrites its file.
          Map<TopicPartition, Long> watermarks = ShardWatermarks.read(directories.all());
          strays.forEach(this::replay);
          folders.setAside(strays);
          folders.dropSuperseded(superseded, directories.all());
          return new Start(openAll(toOpen), watermarks);
        },
        start -> {
          watermarks.start(start.watermarks());
          List<Opened> outcomes = start.opened();
          outcomes.forEach(this::opened);
          LOG.info(
              "Shard {} has opened the logs of {} partitions in {} ms",
              table.shard(),
              outcomes.stream().filter(each -> each.log().isPresent()).count(),
              loop.nowMs() - beganMs);
          logReplays(outcomes);
          removeLeftovers();
          folders.deleteUnneeded();
          moves.resume();
          started.run();
        },
        failure);
  }

  private void logReplays(List<Opened> outcomes) {
    long records =
        outcomes.stream()
            .flatMap(each -> each.log().stream())
            .mapToLong(log -> log.durability().replayedRecords())
            .sum();
    if (records > 0) {
      LOG.info(
          "Shard {} has restored {} from the journal, as is usual after a power failure",
          table.shard(),
          Counts.of(records, "record"));
    }
  }

  /** The directory whose journal has the whole log of a partition that has lost its folder. */
  private Optional<LogDirectory> withChainFromStart(ShardPartition partition) {
    return directories.all().stream()
        .filter(
            directory ->
                journals
                    .found(directory)
                    .chain(partition.id())
                    .filter(JournalChain::hasWholeLog)
                    .isPresent())
        .findFirst();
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
    loop.soon(() -> appends.proceed(partition));
  }

  private void place(ShardPartition partition, LogDirectory directory) {
    partition.place(directory);
    directories.added(directory);
  }

  /** On the worker thread. */
  private List<Opened> openAll(List<ToOpen> toOpen) {
    List<Opened> outcomes = new ArrayList<>(toOpen.size());
    ProducerMemory memory = limits.producers().forWorker();
    for (ToOpen next : toOpen) {
      ShardPartition partition = next.partition();
      try {
        outcomes.add(
            new Opened(partition, Optional.of(openAndReplay(next, memory)), Optional.empty()));
      } catch (IOException | RuntimeException failure) {
        outcomes.add(new Opened(partition, Optional.empty(), Optional.of(failure)));
      }
    }
    ShardMemory.warnOfForgotten(table.shard(), memory.takeForgottenEarly());
    directories.all().forEach(directory -> sync(directory, outcomes));
    return outcomes;
  }

  private PartitionLog openAndReplay(ToOpen next, ProducerMemory memory) throws IOException {
    PartitionLog log = openOverDamage(next, memory);
    if (chainOf(next.partition()).isPresent()) {
      try {
        JournalContent journal = journals.found(next.partition().directory());
        JournalReplay.run(log, journal, loop.timestampMs(), loop.nowMs());
      } finally {
        log.closeFiles(); // They don't count towards the limit of open files yet.
      }
    }
    return log;
  }

  private Optional<JournalChain> chainOf(ShardPartition partition) {
    return journals.found(partition.directory()).chain(partition.id());
  }

  /** A killed process may have written records that it has not synced. */
  private void sync(LogDirectory directory, List<Opened> outcomes) {
    List<PartitionLog> unsynced =
        outcomes.stream()
            .filter(each -> each.partition().isIn(directory))
            .filter(
                each ->
                    each.partition().config().asksForSyncs()
                        || chainOf(each.partition()).isPresent())
            .flatMap(each -> each.log().stream())
            .filter(log -> log.durability().syncedOffset() < log.logEndOffset())
            .toList();
    Map<PartitionLog, Exception> failed =
        StartSyncs.run(directory.disk(), unsynced, resources.manyLogs());
    failed.keySet().forEach(PartitionLog::closeFiles);
    outcomes.replaceAll(
        each ->
            each.log()
                .map(failed::get)
                .map(
                    failure -> new Opened(each.partition(), Optional.empty(), Optional.of(failure)))
                .orElse(each));
  }

  private PartitionLog openOverDamage(ToOpen next, ProducerMemory memory) throws IOException {
    ShardPartition partition = next.partition();
    for (int resorts = 0; ; resorts++) {
      try {
        return openWhatIsLeft(next, memory);
      } catch (DamagedPlaceException damage) {
        var resort =
            new LastResort(
                partition.directory().disk(),
                damage.place(),
                resources.uniqueIds(),
                loop.timestampMs());
        if (resorts == MAX_LAST_RESORTS
            || !resort.apply(
                partition.hasSingleReplica() && next.isImageCurrent(), next.givenUp())) {
          throw damage;
        }
        folders.onKept();
      }
    }
  }

  private PartitionLog openWhatIsLeft(ToOpen next, ProducerMemory memory) throws IOException {
    ShardPartition partition = next.partition();
    try {
      return open(next, memory);
    } catch (LogCorruptException damage) {
      if (!partition.hasSingleReplica()) {
        throw damage;
      }
      Disk disk = partition.directory().disk();
      TopicIdPartition id = partition.id();
      String folder = LogDirectory.folderOf(id);
      return MissingStart.open(
          disk,
          folder,
          id,
          partition.config(),
          damage,
          start -> {
            if (!next.isImageCurrent()) {
              // Other replicas would delete their copies if this log began later.
              throw new IOException("segments are missing, and other replicas may have them");
            }
            return recovery(next).from(start).openLog(partition.jitter(), memory);
          });
    }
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
      return recovery(next).identified().openLog(partition.jitter(), memory);
    }
    if (directory.disk().list(folder).isEmpty()) {
      return partition.newLog(
          loop.timestampMs()); // The disk may have failed just after the old log was set aside.
    }
    if (PartitionMetadata.mayBeOfAnotherTopic(directory.disk(), folder, id)) {
      if (restoredFrom(next) == 0 && PartitionMetadata.wasNeverSynced(directory.disk(), folder)) {
        folders.markDeleted(directory, folder); // The journal has all acknowledged records.
      } else {
        folders.setAside(directory, folder);
      }
      return partition.newLog(loop.timestampMs());
    }
    return recovery(next).openLog(partition.jitter(), memory);
  }

  private LogRecovery recovery(ToOpen next) {
    ShardPartition partition = next.partition();
    TopicIdPartition id = partition.id();
    LogRecovery recovery =
        LogRecovery.of(
                partition.directory().disk(),
                LogDirectory.folderOf(id),
                id,
                partition.config(),
                loop.timestampMs())
            .stoppingAtDamage(pastOf(next))
            .restoredFrom(
                () -> restoredFrom(next),
                chainOf(partition).map(JournalChain::endOffset).orElse(0L));
    return partition.hasSingleReplica() ? recovery.asOnlyReplica() : recovery;
  }

  /** See {@link LogRecovery#restoredFrom}. */
  private long restoredFrom(ToOpen next) {
    ShardPartition partition = next.partition();
    if (!partition.config().syncsEachRecord() || partition.anyLog().isPresent()) {
      return Long.MAX_VALUE;
    }
    JournalContent journal = journals.found(partition.directory());
    // The note of a sync can be missing too: see InvalidTail.hidesRecordsFrom.
    boolean mayBeTorn = journal.isWhole() && pastOf(next).mayHaveLostPower();
    return journal.restoresFrom(partition.id()).orElse(mayBeTorn ? 0 : Long.MAX_VALUE);
  }

  /** On the worker thread. A folder that is set aside may be the last copy of its records. */
  private void replay(Place stray) {
    PartitionFolder folder = stray.folder();
    JournalContent journal = journals.found(stray.directory());
    Disk disk = stray.directory().disk();
    try {
      Optional<TopicIdPartition> journaled =
          JournaledFolders.identify(
                  disk, journal, folder, table.image().topic(folder.topic()).map(TopicImage::id))
              .filter(id -> !table.image().wasDeleted(id.topicId()))
              .filter(id -> journal.chain(id).isPresent());
      if (journaled.isPresent()) {
        JournalReplay.openAndSync(disk, journaled.get(), journal, loop.timestampMs()).closeFiles();
      }
    } catch (IOException failure) {
      LOG.warn("{} is set aside without the journal's records: {}", stray, failure.toString());
    }
  }

  private LogPast pastOf(ToOpen next) {
    ShardPartition partition = next.partition();
    LastRun lastRun =
        lastRuns.computeIfAbsent(
            partition.directory(),
            directory ->
                new LastRun(
                    directory.disk(),
                    new RunFile.Name(table.shard(), table.shards()),
                    resources.bootId()));
    return new LogPast() {
      @Override
      public boolean mayHaveLostPower() {
        return !lastRun.wasInThisBoot(partition.id());
      }

      // The noted epoch tells damage from metadata that was rolled back.
      @Override
      public boolean mayHaveEpoch(int leaderEpoch) {
        return !next.isImageCurrent()
            || leaderEpoch <= partition.leaderEpoch()
            || lastRun.hasNotedEpoch(partition.id(), leaderEpoch);
      }
    };
  }

  private void opened(Opened outcome) {
    ShardPartition partition = outcome.partition();
    outcome.log().ifPresent(log -> opened(partition, log));
    outcome.failure().ifPresent(failure -> failures.onOpeningFailed(partition, failure));
    if (outcome.failure().orElse(null) instanceof DamagedPlaceException damage) {
      waiting.onDamaged(partition, damage.place());
      patches.onDamaged(partition, damage.place());
    } else {
      waiting.forget(partition);
    }
    appends.proceed(partition);
  }

  private void opened(ShardPartition partition, PartitionLog log) {
    partition.open(log);
    journals.found(partition.directory()).forget(partition.id());
    waiting.forget(partition);
    if (log.isOnDisk()) {
      watermarks.restore(partition);
    } else {
      watermarks.onCreated(partition);
    }
    replication.update(partition);
    runFiles.onOpened(partition);
    reports.update(partition);
    failures.onOpened(partition);
    failures.onDiskTasksDone(partition);
    moves.proceed();
  }

  /** Creates a log without records; usually nothing is written to disk before the first record. */
  void create(ShardPartition partition) {
    if (folders.take(partition) && !partition.isGone()) {
      String folder = LogDirectory.folderOf(partition.id());
      place(
          partition,
          moves
              .preferred(partition.id())
              .filter(wanted -> folders.isFree(wanted, folder) && !directories.isCordoned(wanted))
              .orElseGet(() -> directories.place(each -> folders.isFree(each, folder))));
      if (directories.isComplete()) {
        opened(partition, partition.newLog(loop.timestampMs()));
        appends.proceed(partition);
      } else {
        createWithFolder(partition);
      }
    }
  }

  /**
   * Without a folder, the next start would have to assume that the log is in the offline directory.
   */
  private void createWithFolder(ShardPartition partition) {
    work.inOrder(
        () -> {
          PartitionMetadata.createFolder(
              partition.directory().disk(), LogDirectory.folderOf(partition.id()), partition.id());
          return openAll(List.of(new ToOpen(partition, false, false))).get(0);
        },
        outcome -> {
          if (partition.state() == LogState.OPENING) {
            opened(outcome);
          } else {
            outcome.log().ifPresent(PartitionLog::closeFiles);
          }
        },
        failure -> failures.onOpeningFailed(partition, failure));
  }

  /** Gives a new log to a partition whose folder is gone. */
  void openEmpty(ShardPartition partition) {
    opened(partition, partition.newLog(loop.timestampMs()));
    journals.onSynced(partition);
  }

  /** Tries again to open a partition, then calls {@code tried}. */
  void reopen(ShardPartition partition, Runnable tried) {
    if (folders.isWaiting(partition) || !partition.isPlaced() || patches.isPatching(partition)) {
      tried.run(); // It waits for its folder name, its directory, or a good copy.
      return;
    }
    var toOpen =
        new ToOpen(partition, false, table.isRegistered(), waiting.takeConfirmed(partition));
    work.inOrder(
        () -> openAll(List.of(toOpen)).get(0),
        outcome -> {
          if (partition.state() == LogState.UNOPENED) {
            opened(outcome);
          } else {
            outcome.log().ifPresent(PartitionLog::closeFiles);
          }
          tried.run();
        },
        bug -> {
          failures.onOpeningFailed(partition, bug);
          tried.run();
        });
  }

  private void removeLeftovers() {
    if (table.shard() != 0) {
      return;
    }
    for (LogDirectory directory : directories.all()) {
      directory.leftovers().forEach(leftover -> folders.delete(directory, leftover));
    }
  }
}
