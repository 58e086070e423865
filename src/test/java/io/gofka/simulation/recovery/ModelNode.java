package io.gofka.simulation.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.partition.LogAppend;
import io.gofka.log.partition.LogConfig;
import io.gofka.log.partition.PartitionLog;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.raft.HardState;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.Snapshot;
import io.gofka.metadata.raft.core.RaftEffect.Persist;
import io.gofka.metadata.raft.shell.FileMetadataDirectory;
import io.gofka.metadata.raft.storage.IdentityFile;
import io.gofka.metadata.raft.storage.RaftStorage;
import io.gofka.metadata.record.RecoverySetting;
import io.gofka.node.StartException;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.directory.FileDataDirectory;
import io.gofka.node.directory.FileLogDirs;
import io.gofka.node.recovery.FileNodeRecovery;
import io.gofka.node.recovery.FileRecoveryMarks;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.disk.FileReserve;
import io.gofka.platform.disk.memory.MemoryDisks;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** A node. Its logs are lists while it runs, and become real files when the cluster is lost. */
final class ModelNode {
  private static final Map<String, NodeConfig> CONFIGS = new ConcurrentHashMap<>();
  private static final Set<String> CHANGES =
      Set.of("openToWrite", "replace", "rename", "delete", "syncFolder", "create");

  /** A record; its value is unique in the cluster. */
  record Entry(int leaderEpoch, long value) {
    @Override
    public String toString() {
      return leaderEpoch + ":" + value;
    }
  }

  static final class Replica {
    final List<Entry> entries = new ArrayList<>();
    long createdMs;
    int highWatermark;
    int storedHighWatermark;

    /** The leader epoch in which it was found to be a prefix of the leader's log. */
    int matchedInEpoch = -1;

    Replica copy() {
      Replica copy = new Replica();
      copy.entries.addAll(entries);
      copy.createdMs = createdMs;
      copy.highWatermark = highWatermark;
      copy.storedHighWatermark = storedHighWatermark;
      return copy;
    }

    @Override
    public String toString() {
      return "created "
          + createdMs
          + ", stored high watermark "
          + storedHighWatermark
          + " "
          + entries;
    }
  }

  /** The process ends in the middle of a command. */
  static final class Killed extends Error {
    private static final long serialVersionUID = 1L;
  }

  final int id;
  final NodeConfig config;
  final Map<TopicIdPartition, Replica> replicas =
      new TreeMap<>(
          Comparator.comparing(TopicIdPartition::topicId)
              .thenComparingInt(TopicIdPartition::partition));
  boolean isUp;
  private final Map<TopicIdPartition, Replica> backup = new HashMap<>();
  private final Clock clock;
  private MemoryDisks disks;

  ModelNode(int id, String roles, Clock clock) {
    this.id = id;
    this.clock = clock;
    this.config =
        CONFIGS.computeIfAbsent(
            id + roles,
            key ->
                NodeConfigReader.read(
                    Map.of(
                        "server.node_id",
                        "n" + id,
                        "server.id",
                        "" + id,
                        "server.roles",
                        roles,
                        "server.address",
                        "127.0.0.1",
                        "server.port",
                        "" + (42_000 + id),
                        "server.data_dir",
                        "/simulated",
                        "kafka.default.replication.factor",
                        "3",
                        "server.cluster.peers",
                        "n1=127.0.0.1:42001,n2=127.0.0.1:42002,n3=127.0.0.1:42003")));
    loseEverything();
  }

  String name() {
    return config.server().nodeId();
  }

  boolean isBroker() {
    return config.server().isBroker();
  }

  boolean isController() {
    return config.server().isController();
  }

  void loseEverything() {
    disks = new MemoryDisks(1L << 30, clock);
    replicas.clear();
    try {
      disk("").create();
      disks.disk("", FileReserve.none()).syncFolder(Disk.ROOT);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  void backUpLogs() {
    backup.clear();
    replicas.forEach((partition, replica) -> backup.put(partition, replica.copy()));
  }

  /** The log directory keeps its id, so no plan can tell. */
  void rollBackLogs() {
    replicas.clear();
    replicas.putAll(backup);
  }

  void loseMetadata() throws IOException {
    disk("").delete("metadata");
    disk("").syncFolder(Disk.ROOT);
  }

  void losePower() {
    disks.losePower();
  }

  Disk disk(String folder) {
    return disks.disk(
        config.server().dataDir().resolve(folder).toAbsolutePath().toString(), FileReserve.none());
  }

  FileNodeRecovery lock() {
    return FileNodeRecovery.open(config, disks, clock);
  }

  /** The process is killed before that many changes of the disk. */
  FileNodeRecovery lockUntil(int[] changesLeft) {
    return FileNodeRecovery.open(config, mortal(Disks.class, disks, changesLeft), clock);
  }

  private static <T> T mortal(Class<T> type, T real, int[] changesLeft) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              if (CHANGES.contains(method.getName()) && --changesLeft[0] < 0) {
                throw new Killed();
              }
              try {
                Object result = method.invoke(real, arguments);
                return result instanceof Disk disk ? mortal(Disk.class, disk, changesLeft) : result;
              } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
              }
            }));
  }

  /** The checks of a node's start; returns the ids of its log directories. */
  List<UUID> openDirectories(ClusterImage image) throws IOException {
    try (FileDataDirectory data = FileDataDirectory.open(disks, config.server().dataDir())) {
      FileRecoveryMarks.checkStart(data);
      var metadata =
          FileMetadataDirectory.open(
              data.folder("metadata"), name(), config.server().hostPort(), false);
      if (metadata.identity().clusterId().isEmpty()) {
        metadata =
            new FileMetadataDirectory(
                metadata.disk(),
                metadata.identity().of(image.clusterId(), RecoverySetting.in(image)));
        IdentityFile.write(metadata.disk(), metadata.identity());
      }
      assertEquals(RecoverySetting.in(image), metadata.identity().recovery(), name());
      if (!isBroker()) {
        return List.of();
      }
      try (FileLogDirs logs = FileLogDirs.open(data, config.server().logDirs())) {
        FileRecoveryMarks.reconcile(metadata, logs.dirs(), true);
        return logs.ids();
      }
    }
  }

  boolean refusesToStart() {
    try (FileDataDirectory data = FileDataDirectory.open(disks, config.server().dataDir())) {
      FileRecoveryMarks.checkStart(data);
      return false;
    } catch (StartException refused) {
      return true;
    }
  }

  /** Stores the part of the metadata log that has reached this controller. */
  void storeLog(Optional<Snapshot> snapshot, List<LogEntry> entries, long term) throws IOException {
    try (RaftStorage storage = RaftStorage.open(disk("metadata"))) {
      var hard = Optional.of(new HardState(term, Optional.empty()));
      storage.persist(List.of(new Persist(0, hard, OptionalLong.empty(), entries, snapshot)));
    }
  }

  /** Writes the logs as a killed broker leaves them: not synced. */
  void storeReplicas() throws IOException {
    Disk disk = disk("logs");
    for (String folder : disk.list(Disk.ROOT)) {
      if (folder.matches(".+-\\d+")) {
        disk.delete(folder);
      }
    }
    List<String> watermarks = new ArrayList<>();
    for (var replica : replicas.entrySet()) {
      TopicIdPartition partition = replica.getKey();
      if (!replica.getValue().entries.isEmpty()) {
        store(disk, partition, replica.getValue());
        int stored =
            Math.min(replica.getValue().storedHighWatermark, replica.getValue().highWatermark);
        watermarks.add(partition.topic() + " " + partition.partition() + " " + stored + "\n");
      }
    }
    String checkpoint = "0\n" + watermarks.size() + "\n" + String.join("", watermarks);
    disk.replace("replication-offset-checkpoint", checkpoint.getBytes(StandardCharsets.UTF_8));
  }

  private void store(Disk disk, TopicIdPartition partition, Replica replica) throws IOException {
    long nowMs = clock.timestampMs();
    PartitionLog log =
        PartitionLog.create(disk, partition.toString(), partition, LogConfig.DEFAULT, nowMs, 0);
    for (Entry entry : replica.entries) {
      var builder = new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT);
      // Each replica has the same bytes, whenever it stores them.
      builder.add(0, Optional.empty(), Optional.of(Unpooled.copyLong(entry.value())));
      ByteBuf bytes = builder.build();
      log.becomeLeader(entry.leaderEpoch());
      LogAppend append =
          log.begin(
              List.of(new RecordBatch(bytes, 0)),
              bytes.readableBytes(),
              entry.leaderEpoch(),
              nowMs);
      append.write();
      log.commit(append, nowMs, nowMs);
      bytes.release();
    }
    log.closeFiles();
    disk.noteWritten(partition + "/partition.metadata", replica.createdMs);
  }

  /** The sizes of all segments, in whatever folder. */
  List<Long> segmentSizes() throws IOException {
    Disk disk = disk("logs");
    List<Long> sizes = new ArrayList<>();
    for (String folder : disk.list(Disk.ROOT)) {
      for (String file : disk.list(folder)) {
        if (file.endsWith(".log")) {
          sizes.add(disk.size(folder + "/" + file));
        }
      }
    }
    Collections.sort(sizes);
    return sizes;
  }
}
