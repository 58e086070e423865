package io.gofka.log.shard.replication;

import io.gofka.common.Counts;
import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.common.WarningInterval;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LogConfig;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.replica.ReplicaLog;
import io.gofka.log.report.LastRun;
import io.gofka.log.report.RunFile;
import io.gofka.log.report.RunFile.Replica;
import io.gofka.log.report.RunFile.State;
import io.gofka.log.report.StartCheck;
import io.gofka.log.report.StartCheck.Verdict;
import io.gofka.log.shard.append.ShardJournals;
import io.gofka.log.shard.directory.ShardDirectories;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerRun;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Checks a shard's replicas at the start, and keeps its {@link RunFile}s up to date. */
public final class ShardRunFiles {
  private static final Logger LOG = Loggers.of(ShardRunFiles.class);

  private static final long WARNING_INTERVAL_MS = 600_000;

  private final WarningInterval warningInterval = new WarningInterval(WARNING_INTERVAL_MS);
  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardDirectories directories;
  private final ShardJournals journals;
  private final ShardWatermarks watermarks;
  private final UnopenedLogs unopened;
  private final ShardReports reports;
  private final Supplier<Optional<String>> bootId;
  private final Consumer<ShardPartition> updateConfig;
  private final ReplicaSettings settings;
  private final RunFile.Name name;
  private final Map<String, RunFile> written = new HashMap<>();

  /** For each log that syncs its records, the end offset from which it has done so. */
  private final Map<ShardPartition, Long> syncedFrom = new HashMap<>();

  /** Logs that go on syncing against their settings, until no file says that they do. */
  private final Set<ShardPartition> revoked = new LinkedHashSet<>();

  /** A {@link LogFiles#UNREPORTED_CUT}. */
  private record CutFile(LogDirectory directory, String path) {}

  /** Deleted once the losses are reported. */
  private final List<CutFile> cutFiles = new ArrayList<>(0);

  /** Empty until the losses are reported, and on a single node. */
  private Optional<BrokerRun> run = Optional.empty();

  private boolean closed;
  private boolean storing;
  private boolean storeAgain;

  /**
   * @param updateConfig applies the settings again when {@link #permitted} has changed
   */
  public ShardRunFiles(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      ShardDirectories directories,
      ShardJournals journals,
      ShardWatermarks watermarks,
      UnopenedLogs unopened,
      ShardReports reports,
      Supplier<Optional<String>> bootId,
      Consumer<ShardPartition> updateConfig,
      ReplicaSettings settings) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.directories = directories;
    this.journals = journals;
    this.watermarks = watermarks;
    this.unopened = unopened;
    this.reports = reports;
    this.bootId = bootId;
    this.updateConfig = updateConfig;
    this.settings = settings;
    this.name = new RunFile.Name(table.shard(), table.shards());
  }

  /** To be called when the logs are opened, and before any of them changes. */
  public void start(Runnable started, Consumer<Throwable> failure) {
    Optional<BrokerImage> self =
        table
            .image()
            .broker(table.brokerId())
            .filter(broker -> broker.reportsLogs() && broker.epoch() >= settings.brokerEpoch());
    if (table.image().nodeIds().containsValue(table.brokerId())
        && table.image().broker(table.brokerId()).isEmpty()) {
      // The broker was unregistered meanwhile, so no election trusts its replicas.
      reports.start(new TreeMap<>(), started);
      return;
    }
    if (self.isEmpty()) {
      if (!cutFiles.isEmpty()) {
        writeInOrder(Map.of(), stored -> {}); // No controller takes a report.
      }
      if (settings.brokerEpoch() == 0) {
        noteBoot();
      }
      started.run();
      return;
    }
    work.inOrder(
        () -> read(self.get()),
        check ->
            reports.start(
                losses(check),
                () -> {
                  run = Optional.of(new BrokerRun(self.get().incarnationId(), self.get().epoch()));
                  store(started);
                  storeLater();
                }),
        failure);
  }

  /** A single node has no replicas to report, but its next start asks the {@link LastRun}. */
  private void noteBoot() {
    Optional<String> boot = bootId.get();
    if (boot.isEmpty()) {
      return;
    }
    List<LogDirectory> all = List.copyOf(directories.all());
    var file =
        new RunFile(table.brokerId(), new BrokerRun(Uuids.ZERO, 0), boot, all.size(), Map.of());
    work.inOrder(
        () -> {
          for (LogDirectory directory : all) {
            if (!file.equals(RunFile.readAll(directory.disk(), name).get(name))) {
              file.write(directory.disk(), name);
            }
          }
          return true;
        },
        stored -> {},
        failure -> LOG.debug("Failed to store {}", name, failure));
  }

  /** On the worker thread. */
  private StartCheck read(BrokerImage self) {
    Map<String, Map<RunFile.Name, RunFile>> files = new TreeMap<>();
    var check = new StartCheck(self, bootId.get(), files);
    for (LogDirectory directory : directories.all()) {
      files.put(directory.name(), Map.of());
      try {
        files.put(directory.name(), RunFile.readAll(directory.disk(), name));
        for (var file : files.get(directory.name()).entrySet()) {
          if (!check.isCurrent(file.getValue())) {
            directory.disk().delete(file.getKey().toString());
          }
        }
      } catch (IOException unreadable) {
        LOG.warn(
            "{}: the file {} can't be used: {}", directory.name(), name, unreadable.toString());
      }
    }
    return check;
  }

  private SortedMap<TopicIdPartition, Verdict> losses(StartCheck check) {
    SortedMap<TopicIdPartition, Verdict> losses = new TreeMap<>();
    for (ShardPartition partition : table.partitions()) {
      if (!partition.isOpen()) {
        check.noted(partition.id()).ifPresent(noted -> unopened.add(partition.id(), noted));
      }
      if (!partition.hasSingleReplica() && partition.image().hadAllRecords(table.brokerId())) {
        losses.put(partition.id(), partition.isOpen() ? judge(check, partition) : Verdict.DOUBTFUL);
      }
      if (partition.isOpen()
          && !partition.hasSingleReplica()
          && hasDamagedEpoch(check, partition)) {
        failures.onBeyondRepair(partition, "the leader epoch of its last batch has changed");
      }
    }
    losses.values().removeIf(Verdict.WHOLE::equals);
    List<TopicIdPartition> lost =
        losses.keySet().stream().filter(id -> losses.get(id) == Verdict.LOST).toList();
    if (!lost.isEmpty()) {
      LOG.warn(
          "This broker has lost records of {}, such as {}: a folder or disk is missing, damaged, or an old copy. The other replicas' logs decide who leads",
          Counts.of(lost.size(), "partition"),
          lost.get(0));
    }
    return losses;
  }

  /**
   * No leader accepts a follower with an epoch that hasn't begun. The noted epoch tells such damage
   * from metadata that was rolled back.
   */
  private static boolean hasDamagedEpoch(StartCheck check, ShardPartition partition) {
    PartitionLog log = partition.log();
    return log.lastBatchEpoch() > partition.leaderEpoch()
        && check
            .noted(partition.id())
            .filter(noted -> noted.offset() == log.logEndOffset() && noted.lastEpoch() >= 0)
            .filter(noted -> noted.lastEpoch() != log.lastBatchEpoch())
            .isPresent();
  }

  private Verdict judge(StartCheck check, ShardPartition partition) {
    ReplicaLog log = partition.replicaLog();
    PartitionImage state = partition.image();
    var opened =
        new StartCheck.Opened(
            Optional.of(partition.directoryName()).filter(directory -> partition.log().isOnDisk()),
            log.logEndOffset(),
            partition.log().lastBatchEpoch(),
            watermarks.storedAtStart(partition),
            partition.log().durability().hasUnreportedCut(),
            journals.found(partition.directory()).isWhole()
                && !partition.log().durability().lacksJournaledRecords());
    Verdict verdict =
        check.judge(
            partition.id(),
            opened,
            state.elr().contains(table.brokerId()) || state.isr().contains(table.brokerId()));
    // Compaction has removed values in favour of records that the log lacks.
    return verdict == Verdict.WHOLE && log.logEndOffset() < log.replacingEndOffset()
        ? Verdict.DOUBTFUL
        : verdict;
  }

  public void onOpened(ShardPartition partition) {
    PartitionLog log = partition.log();
    if (log.durability().hasUnreportedCut()) {
      cutFiles.add(
          new CutFile(partition.directory(), LogFiles.in(log.folder(), LogFiles.UNREPORTED_CUT)));
    }
    if (unopened.remove(partition.id()) || partition.config().syncsEachRecord()) {
      storeSoon();
    }
  }

  /** The settings that a log may follow now, in place of the settings of its topic. */
  public LogConfig permitted(ShardPartition partition, LogConfig wanted) {
    if (wanted.syncsEachRecord() != partition.config().syncsEachRecord()) {
      storeSoon();
    }
    if (!wanted.syncsEachRecord() && syncedFrom.remove(partition) != null) {
      revoked.add(partition);
    }
    return revoked.contains(partition) ? wanted.withFsync() : wanted;
  }

  private void storeLater() {
    loop.after(
        settings.checkpointIntervalMs(),
        () -> {
          if (!table.isStopping()) {
            storeSoon();
            storeLater();
          }
        });
  }

  /** Changes share a write: at most one write is in progress, and one waits. */
  public void storeSoon() {
    if (run.isEmpty()) {
      return;
    }
    if (storing) {
      storeAgain = true;
      return;
    }
    storing = true;
    loop.soon(
        () -> {
          if (!table.isStopping()) {
            store(() -> {});
          }
        });
  }

  /** To be called when the logs are synced and closed. */
  public void close(Runnable done) {
    if (run.isEmpty()) {
      done.run();
    } else {
      closed = true;
      store(done);
    }
  }

  private void store(Runnable done) {
    storing = true;
    storeAgain = false;
    syncedFrom.keySet().removeIf(ShardPartition::isGone);
    List<ShardPartition> released = List.copyOf(revoked);
    Map<String, RunFile> changed = new HashMap<>();
    directories.all().forEach(directory -> changed.put(directory.name(), fileOf(directory)));
    changed.entrySet().removeIf(file -> file.getValue().equals(written.get(file.getKey())));
    written.keySet().removeAll(changed.keySet());
    Consumer<Map<String, RunFile>> ended =
        stored -> {
          written.putAll(stored);
          storing = false;
          if (stored.size() == changed.size() && !table.isStopping()) {
            released.forEach(revoked::remove);
            released.stream().filter(each -> !each.isGone()).forEach(updateConfig);
          }
          if (storeAgain) {
            storeSoon();
          }
          done.run();
        };
    if (changed.isEmpty()) {
      ended.accept(Map.of());
    } else {
      writeInOrder(changed, ended);
    }
  }

  private void writeInOrder(Map<String, RunFile> files, Consumer<Map<String, RunFile>> ended) {
    List<CutFile> reported = List.copyOf(cutFiles);
    cutFiles.clear();
    work.inOrder(
        () -> {
          reported.forEach(ShardRunFiles::delete);
          return write(files);
        },
        ended,
        failure -> ended.accept(Map.of()));
  }

  /** On the worker thread. */
  private static void delete(CutFile file) {
    try {
      file.directory().disk().delete(file.path());
    } catch (IOException failure) {
      LOG.warn(
          "{}: failed to delete {}, so elections may distrust the replica after a crash: {}",
          file.directory().name(),
          file.path(),
          failure.toString());
    }
  }

  /** On the worker thread. Returns the files that are durable. */
  private Map<String, RunFile> write(Map<String, RunFile> files) {
    Map<String, RunFile> stored = new HashMap<>();
    for (LogDirectory directory : directories.all()) {
      RunFile file = files.get(directory.name());
      try {
        if (file != null) {
          file.write(directory.disk(), name);
          stored.put(directory.name(), file);
        }
      } catch (IOException failure) {
        if (warningInterval.tryBegin(loop.nowMs())) {
          LOG.warn(
              "{}: failed to store {}, so elections may distrust its replicas after a crash: {}",
              directory.name(),
              name,
              failure.toString());
        }
      }
    }
    return stored;
  }

  private RunFile fileOf(LogDirectory directory) {
    Map<TopicIdPartition, Replica> replicas = new HashMap<>();
    for (ShardPartition partition : table.partitions()) {
      if (partition.isIn(directory)
          && !partition.hasSingleReplica()
          && partition.state() != LogState.OPENING) {
        replicas.put(partition.id(), note(partition));
      }
    }
    return new RunFile(
        table.brokerId(),
        run.orElseThrow(),
        bootId.get(),
        directories.all().size() + directories.offline().size(),
        replicas);
  }

  private Replica note(ShardPartition partition) {
    if (!partition.isOpen()) {
      return unopened.note(partition.id());
    }
    PartitionLog log = partition.log();
    long highWatermark = log.isOnDisk() ? log.highWatermark() : 0;
    if (partition.hasSyncFailed()) {
      return new Replica(State.FAILED, highWatermark);
    }
    if (closed && partition.state().isWhole()) {
      return new Replica(
          State.CLOSED,
          log.isOnDisk() ? log.comparableEndOffset(highWatermark) : 0,
          log.lastBatchEpoch());
    }
    // A write in progress may have begun under the previous settings.
    long writtenEnd = log.logEndOffset() + (partition.appends().isWriting() ? 1 : 0);
    boolean synced =
        partition.config().syncsEachRecord()
            && !revoked.contains(partition)
            && log.durability().durableOffset()
                >= syncedFrom.merge(partition, writtenEnd, Math::min);
    int lastEpoch = highWatermark == log.logEndOffset() ? log.lastBatchEpoch() : -1;
    State durable = journals.hasJournal(partition.directory()) ? State.JOURNALED : State.SYNCED;
    return new Replica(synced ? durable : State.CACHED, highWatermark, lastEpoch);
  }
}
