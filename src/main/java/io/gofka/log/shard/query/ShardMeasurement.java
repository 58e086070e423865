package io.gofka.log.shard.query;

import io.gofka.log.disk.DiskPace;
import io.gofka.log.disk.SyncWaits;
import io.gofka.log.journal.Journal;
import io.gofka.log.message.MeasureLogs;
import io.gofka.log.message.MeasureLogs.Condition;
import io.gofka.log.message.MeasureLogs.DirectoryMeasures;
import io.gofka.log.message.MeasureLogs.LogMeasures;
import io.gofka.log.message.MeasureLogs.ReplicaMeasures;
import io.gofka.log.message.MeasureLogs.SyncMeasures;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.append.ShardWrites;
import io.gofka.log.shard.directory.ShardDirectories;
import io.gofka.log.shard.leader.ShardLeading;
import io.gofka.log.shard.replication.ShardReplication;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.platform.bus.Loop;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Adds up the partitions of a shard for one {@link MeasureLogs}. */
public final class ShardMeasurement {
  private final PartitionTable table;
  private final Loop loop;
  private final ShardLeading leading;
  private final ShardWrites writes;
  private final ShardDirectories directories;
  private final ShardReplication replication;
  private final DiskPace pace;
  private final Map<String, Journal> journals;
  private final Map<String, Sum> byDirectory = new HashMap<>();
  private final Sum withoutFolder = new Sum();
  private ReplicaMeasures replicas = ReplicaMeasures.NONE;

  public ShardMeasurement(
      PartitionTable table,
      Loop loop,
      ShardLeading leading,
      ShardWrites writes,
      ShardDirectories directories,
      ShardReplication replication,
      DiskPace pace,
      Map<String, Journal> journals) {
    this.table = table;
    this.loop = loop;
    this.leading = leading;
    this.writes = writes;
    this.directories = directories;
    this.replication = replication;
    this.pace = pace;
    this.journals = journals;
  }

  public void start(MeasureLogs request, Consumer<LogMeasures> reply) {
    PartitionWalk.start(
        loop,
        request == MeasureLogs.WITH_PARTITIONS ? table.partitions() : List.of(),
        this::add,
        () -> reply.accept(result()));
  }

  private void add(List<ShardPartition> partitions) {
    for (ShardPartition partition : partitions) {
      (partition.isPlaced() ? in(partition.directory()) : withoutFolder).add(partition);
    }
    replicas = replicas.plus(replication.measure(partitions));
  }

  private Sum in(LogDirectory directory) {
    return byDirectory.computeIfAbsent(directory.name(), first -> new Sum());
  }

  private LogMeasures result() {
    List<DirectoryMeasures> measured = new ArrayList<>();
    for (LogDirectory directory : directories.all()) {
      measured.add(
          in(directory)
              .of(directory.name(), !directories.isUsable(directory), syncs(directory.name())));
    }
    // Partitions whose folder was not found may be in any of the offline directories; they are
    // counted once.
    Sum missing = withoutFolder;
    for (String name : directories.offline().keySet()) {
      measured.add(missing.of(name, true, SyncMeasures.NONE));
      missing = new Sum();
    }
    return new LogMeasures(
        measured,
        writes.isDiskSlow(),
        writes.longestWaitMs(),
        leading.appendedBytes(),
        replicas.plus(replication.measureTransfers()));
  }

  private SyncMeasures syncs(String directory) {
    SyncWaits waits = pace.syncWaits(directory);
    Optional<Journal> journal = Optional.ofNullable(journals.get(directory));
    return new SyncMeasures(
        waits.totals(SyncWaits.Target.JOURNAL),
        waits.totals(SyncWaits.Target.SEGMENT),
        waits.slowMeanMs(loop.nowMs()),
        journal.map(Journal::sizeBytes).orElse(0L),
        journal.filter(it -> it.found().mayHaveLostRecords()).isPresent());
  }

  private static final class Sum {
    private final Map<Condition, int[]> counts = new EnumMap<>(Condition.class);
    private long sizeBytes;

    void add(ShardPartition partition) {
      counts.computeIfAbsent(condition(partition.state()), first -> new int[1])[0]++;
      if (partition.openLog().isPresent()) {
        sizeBytes += partition.log().sizeBytes();
      }
    }

    DirectoryMeasures of(String path, boolean offline, SyncMeasures syncs) {
      Map<Condition, Integer> partitions = new EnumMap<>(Condition.class);
      for (Condition condition : Condition.values()) {
        partitions.put(condition, counts.getOrDefault(condition, new int[1])[0]);
      }
      return new DirectoryMeasures(path, offline, partitions, sizeBytes, syncs);
    }

    private static Condition condition(LogState state) {
      return switch (state) {
        case OPENING -> Condition.OPENING;
        case SERVING -> Condition.SERVING;
        case WRITES_REFUSED, FULL -> Condition.WRITES_REFUSED;
        case UNOPENED, OFFLINE, GONE -> Condition.OFFLINE;
      };
    }
  }
}
