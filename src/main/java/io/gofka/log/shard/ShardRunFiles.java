package io.gofka.log.shard;

import io.gofka.common.Counts;
import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.WarningInterval;
import io.gofka.log.message.LogShards;
import io.gofka.log.partition.LogConfig;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.replica.ReplicaLog;
import io.gofka.log.replication.ReplicaSettings;
import io.gofka.log.report.RunFile;
import io.gofka.log.report.RunFile.Replica;
import io.gofka.log.report.RunFile.State;
import io.gofka.log.report.StartCheck;
import io.gofka.log.report.StartCheck.Verdict;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerRun;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Checks a shard's replicas at the start, and keeps its {@link RunFile}s up to date. */
final class ShardRunFiles {
  private static final Logger LOG = Loggers.of(ShardRunFiles.class);

  private static final long WARNING_INTERVAL_MS = 600_000;

  private final WarningInterval warningInterval = new WarningInterval(WARNING_INTERVAL_MS);
  private final LogShard shard;
  private final Loop loop;
  private final ReplicaSettings settings;
  private final RunFile.Name name;
  private final Map<String, RunFile> written = new HashMap<>();

  /** Where the logs ended at their last stop, if they can't be opened. */
  private final Map<TopicIdPartition, Replica> unopened = new HashMap<>();

  /** For each log that syncs its records, the end offset from which it has done so. */
  private final Map<ShardPartition, Long> syncedFrom = new HashMap<>();

  /** Logs that go on syncing against their settings, until no file says SYNCED. */
  private final Set<ShardPartition> revoked = new LinkedHashSet<>();

  /** Empty until the losses are reported, and on a single node. */
  private Optional<BrokerRun> run = Optional.empty();

  private boolean closed;
  private boolean storing;
  private boolean storeAgain;

  ShardRunFiles(LogShard shard, Loop loop, ReplicaSettings settings) {
    this.shard = shard;
    this.loop = loop;
    this.settings = settings;
    this.name = new RunFile.Name(shard.number(), new LogShards(shard.shards()));
  }

  /** To be called when the logs are opened, and before any of them changes. */
  void start(Runnable started, Consumer<Throwable> failure) {
    Optional<BrokerImage> self =
        shard
            .image()
            .broker(shard.brokerId())
            .filter(broker -> broker.reportsLogs() && broker.epoch() >= settings.brokerEpoch());
    if (shard.image().nodeIds().containsValue(shard.brokerId())
        && shard.image().broker(shard.brokerId()).isEmpty()) {
      // The broker was unregistered meanwhile, so no election trusts its replicas.
      shard.reports().start(new TreeMap<>(), started);
      return;
    }
    if (self.isEmpty()) {
      started.run();
      return;
    }
    shard
        .work()
        .inOrder(
            () -> read(self.get()),
            check ->
                shard
                    .reports()
                    .start(
                        losses(check),
                        () -> {
                          run =
                              Optional.of(
                                  new BrokerRun(self.get().incarnationId(), self.get().epoch()));
                          store(started);
                          storeLater();
                        }),
            failure);
  }

  /** On the worker thread. */
  private StartCheck read(BrokerImage self) {
    Map<String, Map<RunFile.Name, RunFile>> files = new TreeMap<>();
    var check = new StartCheck(self, shard.resources().bootId().get(), files);
    for (LogDirectory directory : shard.directories().all()) {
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
    for (ShardPartition partition : shard.partitions()) {
      if (!partition.isOpen()) {
        check
            .noted(partition.id())
            .ifPresent(
                noted ->
                    unopened.put(
                        partition.id(),
                        new Replica(State.FAILED, noted.offset(), noted.lastEpoch())));
      }
      if (!partition.hasSingleReplica() && partition.image().hadAllRecords(shard.brokerId())) {
        losses.put(partition.id(), partition.isOpen() ? judge(check, partition) : Verdict.DOUBTFUL);
      }
    }
    losses.values().removeIf(Verdict.WHOLE::equals);
    List<TopicIdPartition> lost =
        losses.keySet().stream().filter(id -> losses.get(id) == Verdict.LOST).toList();
    if (!lost.isEmpty()) {
      LOG.warn(
          "This broker has lost records of {}, such as {}: a folder or disk is missing, or is an old copy. The other replicas' logs decide who leads",
          Counts.of(lost.size(), "partition"),
          lost.get(0));
    }
    return losses;
  }

  private Verdict judge(StartCheck check, ShardPartition partition) {
    ReplicaLog log = partition.replicaLog();
    PartitionImage state = partition.image();
    var opened =
        new StartCheck.Opened(
            Optional.of(partition.directoryName()).filter(directory -> partition.log().isOnDisk()),
            log.logEndOffset(),
            log.lastRecordEpoch(),
            shard.watermarks().storedAtStart(partition));
    Verdict verdict =
        check.judge(
            partition.id(),
            opened,
            state.elr().contains(shard.brokerId()) || state.isr().contains(shard.brokerId()));
    // Compaction has removed values in favour of records that the log lacks.
    return verdict == Verdict.WHOLE && log.logEndOffset() < log.replacingEndOffset()
        ? Verdict.DOUBTFUL
        : verdict;
  }

  /** The last record of a log that can't be opened, if the log was closed cleanly. */
  Optional<Replica> knownEnd(ShardPartition partition) {
    return Optional.ofNullable(unopened.get(partition.id()))
        .filter(noted -> noted.lastEpoch() >= 0);
  }

  void onOpened(ShardPartition partition) {
    if (unopened.remove(partition.id()) != null || partition.config().syncsEachRecord()) {
      storeSoon();
    }
  }

  /** The settings that a log may follow now, in place of the settings of its topic. */
  LogConfig permitted(ShardPartition partition, LogConfig wanted) {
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
          if (!shard.isStopping()) {
            storeSoon();
            storeLater();
          }
        });
  }

  /** Changes share a write: at most one write is in progress, and one waits. */
  void storeSoon() {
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
          if (!shard.isStopping()) {
            store(() -> {});
          }
        });
  }

  /** To be called when the logs are synced and closed. */
  void close(Runnable done) {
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
    shard
        .directories()
        .all()
        .forEach(directory -> changed.put(directory.name(), fileOf(directory)));
    changed.entrySet().removeIf(file -> file.getValue().equals(written.get(file.getKey())));
    written.keySet().removeAll(changed.keySet());
    Consumer<Map<String, RunFile>> ended =
        stored -> {
          written.putAll(stored);
          storing = false;
          if (stored.size() == changed.size() && !shard.isStopping()) {
            released.forEach(revoked::remove);
            released.stream().filter(each -> !each.isGone()).forEach(shard::updateConfig);
          }
          if (storeAgain) {
            storeSoon();
          }
          done.run();
        };
    if (changed.isEmpty()) {
      ended.accept(Map.of());
    } else {
      shard.work().inOrder(() -> write(changed), ended, failure -> ended.accept(Map.of()));
    }
  }

  /** On the worker thread. Returns the files that are durable. */
  private Map<String, RunFile> write(Map<String, RunFile> files) {
    Map<String, RunFile> stored = new HashMap<>();
    for (LogDirectory directory : shard.directories().all()) {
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
    for (ShardPartition partition : shard.partitions()) {
      if (partition.isIn(directory)
          && !partition.hasSingleReplica()
          && partition.state() != LogState.OPENING) {
        replicas.put(partition.id(), note(partition));
      }
    }
    ShardDirectories directories = shard.directories();
    return new RunFile(
        shard.brokerId(),
        run.orElseThrow(),
        shard.resources().bootId().get(),
        directories.all().size() + directories.offline().size(),
        replicas);
  }

  private Replica note(ShardPartition partition) {
    if (!partition.isOpen()) {
      // With any offset above 0, the next start notices if the folder is removed.
      return unopened.getOrDefault(partition.id(), new Replica(State.FAILED, 1));
    }
    PartitionLog log = partition.log();
    long highWatermark = log.isOnDisk() ? log.highWatermark() : 0;
    if (partition.hasSyncFailed()) {
      return new Replica(State.FAILED, highWatermark);
    }
    if (closed && partition.state().isWhole()) {
      return new Replica(
          State.CLOSED,
          log.isOnDisk() ? log.logEndOffset() : 0,
          partition.replicaLog().lastRecordEpoch());
    }
    // A write in progress may have begun under the previous settings.
    long writtenEnd = log.logEndOffset() + (partition.appends().isWriting() ? 1 : 0);
    boolean synced =
        partition.config().syncsEachRecord()
            && !revoked.contains(partition)
            && log.flushedOffset() >= syncedFrom.merge(partition, writtenEnd, Math::min);
    return new Replica(synced ? State.SYNCED : State.CACHED, highWatermark);
  }
}
