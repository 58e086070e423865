package io.gofka.node.recovery;

import static io.gofka.node.directory.FileDataDirectory.METADATA;
import static io.gofka.platform.config.BrokerClusterKeys.DEFAULT_REPLICATION_FACTOR;
import static io.gofka.platform.config.BrokerGroupKeys.OFFSETS_TOPIC_NUM_PARTITIONS;
import static io.gofka.platform.config.BrokerGroupKeys.OFFSETS_TOPIC_REPLICATION_FACTOR;
import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_STATE_LOG_MIN_ISR;
import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_STATE_LOG_NUM_PARTITIONS;
import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_STATE_LOG_REPLICATION_FACTOR;
import static io.gofka.platform.config.ModernGroupKeys.SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR;
import static io.gofka.platform.config.ModernGroupKeys.SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS;
import static io.gofka.platform.config.ModernGroupKeys.SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR;

import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.log.disk.CaseSensitiveDisk;
import io.gofka.log.message.LogDirs;
import io.gofka.log.partition.LogDirectory;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.QuorumHistory;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.node.FileKnownEntry;
import io.gofka.metadata.raft.HardState;
import io.gofka.metadata.raft.LogDamagedException;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.core.RaftEffect.Persist;
import io.gofka.metadata.raft.shell.FileMetadataDirectory;
import io.gofka.metadata.raft.storage.IdentityFile;
import io.gofka.metadata.raft.storage.RaftStorage;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.metadata.raft.storage.SealedFile;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.MetadataRecordCodec;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.metadata.recovery.Inspection;
import io.gofka.metadata.recovery.MetadataExport;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.metadata.recovery.RecoveryFiles;
import io.gofka.metadata.recovery.RecoveryPlan;
import io.gofka.metadata.recovery.RecoveryPlan.NodeStep;
import io.gofka.node.StartException;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.ServerSettings;
import io.gofka.node.directory.FileDataDirectory;
import io.gofka.node.directory.FileLogDirs;
import io.gofka.node.recovery.FileRecoveryMarks.Mark;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.Disks;
import io.gofka.protocol.message.MetadataRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Inspects the directories of a stopped node, and carries out its part of a plan. It holds the
 * node's locks until it is closed. All methods block.
 */
public final class FileNodeRecovery implements AutoCloseable {
  private static final String NEW_METADATA = METADATA + ".new";

  /** The settings that give a topic that only the logs know its partitions and replicas. */
  private static final List<ConfigKey<?>> TOPIC_KEYS =
      List.of(
          DEFAULT_REPLICATION_FACTOR,
          OFFSETS_TOPIC_REPLICATION_FACTOR,
          TRANSACTION_STATE_LOG_REPLICATION_FACTOR,
          SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR,
          OFFSETS_TOPIC_NUM_PARTITIONS,
          TRANSACTION_STATE_LOG_NUM_PARTITIONS,
          TRANSACTION_STATE_LOG_MIN_ISR,
          SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS,
          SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR);

  /**
   * @param history kept beside the image, because it is not part of the digest
   */
  private record StoredMetadata(
      Optional<MetadataExport> metadata, long lastTerm, QuorumHistory history) {
    static final StoredMetadata NONE = new StoredMetadata(Optional.empty(), 0, QuorumHistory.EMPTY);
  }

  private final NodeConfig config;
  private final ServerSettings server;
  private final Clock clock;
  private final FileDataDirectory data;
  private final Optional<FileLogDirs> logs;

  private FileNodeRecovery(
      NodeConfig config, Clock clock, FileDataDirectory data, Optional<FileLogDirs> logs) {
    this.config = config;
    this.server = config.server();
    this.clock = clock;
    this.data = data;
    this.logs = logs;
  }

  /**
   * Locks the node's directories, and creates those that are missing.
   *
   * @throws StartException when the node runs, or a directory can't be used
   */
  public static FileNodeRecovery open(NodeConfig config, Disks disks, Clock clock) {
    ServerSettings server = config.server();
    FileDataDirectory data = FileDataDirectory.open(disks, server.dataDir());
    try {
      data.claimFor(server.nodeId());
      return new FileNodeRecovery(
          config,
          clock,
          data,
          server.isBroker()
              ? Optional.of(FileLogDirs.open(data, server.logDirs()))
              : Optional.empty());
    } catch (StartException refused) {
      data.close();
      throw refused;
    }
  }

  /**
   * Changes only what a start would change: it completes interrupted writes, and gives empty
   * directories their ids.
   *
   * @throws RecoveryException when the metadata is damaged, or a log directory is missing
   */
  public Inspection inspect() throws IOException {
    List<Disk> logDisks = logDisks();
    Disk disk = metadataFolder(METADATA);
    ReplicaIdentity identity;
    StoredMetadata stored;
    try {
      identity =
          FileMetadataDirectory.open(disk, server.nodeId(), server.hostPort(), false).identity();
      stored = readMetadata(disk);
    } catch (LogDamagedException | IllegalStateException damaged) {
      throw new RecoveryException(
          "The metadata can't be used: %s. Move %s away, and inspect the node again."
              .formatted(damaged.getMessage(), disk.description()));
    }
    List<Mark> marks = new ArrayList<>();
    identity.recovery().ifPresent(last -> marks.add(new Mark(identity.clusterId(), last)));
    FileRecoveryMarks.read(data.disk(), FileRecoveryMarks.UNFINISHED).ifPresent(marks::add);
    for (Disk logDisk : logDisks) {
      FileRecoveryMarks.read(logDisk, FileRecoveryMarks.OF_LOGS).ifPresent(marks::add);
    }
    FileLogInspection found =
        FileLogInspection.of(logDisks, replicasIn(stored), clock.timestampMs());
    SortedMap<String, String> settings = new TreeMap<>();
    TOPIC_KEYS.forEach(key -> settings.put(key.name(), config.kafka().get(key).toString()));
    var applied = new FileKnownEntry(logDisks);
    return new Inspection(
        server.nodeId(),
        server.id(),
        server.isController(),
        server.isBroker(),
        server.hostPort(),
        identity.directoryId(),
        identity.clusterId().isEmpty() && !marks.isEmpty()
            ? marks.get(0).clusterId()
            : identity.clusterId(),
        marks.stream().map(Mark::recovery).distinct().toList(),
        stored.lastTerm(),
        stored.metadata(),
        logs.map(FileLogDirs::ids).orElse(List.of()),
        found.logs(),
        found.unusableFolders(),
        settings,
        new Inspection.Details(
            server.isBroker() && RemoteConfig.of(config.kafka()).isPresent(),
            found.firstBatches(),
            found.strayFolders(),
            applied.isLost(identity),
            Math.min(applied.index(identity), offsetOf(stored.metadata())),
            stored.history()));
  }

  private List<Disk> logDisks() throws IOException {
    if (logs.isEmpty()) {
      return List.of();
    }
    LogDirs dirs = logs.get().dirs();
    if (!dirs.offline().isEmpty()) {
      throw new RecoveryException(
          "A log directory can't be used: %s. Mount its disk. If the disk is lost, remove its line from %s."
              .formatted(dirs.offline(), data.path().resolve(FileLogDirs.LIST_FILE)));
    }
    List<Disk> disks = new ArrayList<>();
    for (Disk disk : FileRecoveryMarks.disksOf(dirs)) {
      disks.add(CaseSensitiveDisk.of(disk));
    }
    return disks;
  }

  /** A node whose role was changed may have both a log and a copy. */
  private StoredMetadata readMetadata(Disk disk) throws IOException {
    StoredMetadata log = readLog(disk);
    Optional<MetadataExport> copy;
    try {
      copy =
          disk.read(MetadataExport.COPY, SealedFile.MAX_CONTENT_BYTES)
              .map(file -> RecoveryFiles.export(MetadataExport.COPY, file));
    } catch (RecoveryException damaged) {
      throw new LogDamagedException("the file " + MetadataExport.COPY + " is damaged");
    }
    return offsetOf(copy) > offsetOf(log.metadata())
        ? new StoredMetadata(copy, 0, copy.orElseThrow().image().quorumHistory())
        : log;
  }

  private List<TopicIdPartition> replicasIn(StoredMetadata stored) {
    ClusterImage image = stored.metadata().map(MetadataExport::image).orElse(ClusterImage.EMPTY);
    int brokerId = image.numericId(server.nodeId()).orElse(-1);
    List<TopicIdPartition> replicas = new ArrayList<>();
    for (TopicImage topic : image.topicsByName().values()) {
      for (int i = 0; i < topic.partitions().size(); i++) {
        if (topic.partitions().get(i).replicas().contains(brokerId)) {
          replicas.add(topic.partition(i));
        }
      }
    }
    return replicas;
  }

  private static long offsetOf(Optional<MetadataExport> metadata) {
    return metadata.map(found -> found.image().metadataOffset()).orElse(-1L);
  }

  /** Includes the last entries, since the lost controllers may have committed them. */
  private static StoredMetadata readLog(Disk disk) throws IOException {
    if (logFiles(disk).isEmpty()) {
      return StoredMetadata.NONE;
    }
    RaftStorage.Recovered stored;
    try (RaftStorage storage = RaftStorage.open(disk)) {
      stored = storage.recovered();
    }
    ClusterImage image =
        stored
            .snapshot()
            .map(it -> MetadataSnapshot.decode(it.meta().index(), it.content()))
            .orElse(ClusterImage.EMPTY);
    QuorumHistory history = image.quorumHistory();
    long snapshotIndex = image.metadataOffset();
    long term = stored.snapshot().map(it -> it.meta().term()).orElse(0L);
    for (LogEntry entry : stored.entries()) {
      if (entry.index() == snapshotIndex && entry.term() != term) {
        break; // The node crashed before it had deleted the log that the snapshot replaces.
      }
      if (entry.index() > snapshotIndex) {
        List<MetadataRecord> records =
            entry.isData() ? MetadataRecordCodec.decode(entry.payload()) : List.of();
        ClusterImage next = ImageUpdate.apply(image, entry.index(), records).image();
        history = history.after(image, next, records.isEmpty());
        image = next;
        term = entry.term();
      }
    }
    long writtenMs = 0;
    for (String file : logFiles(disk)) {
      writtenMs = Math.max(writtenMs, disk.lastWrittenMs(file));
    }
    return image.clusterId().isEmpty()
        ? StoredMetadata.NONE
        : new StoredMetadata(Optional.of(new MetadataExport(image, writtenMs)), term, history);
  }

  private static List<String> logFiles(Disk disk) throws IOException {
    return disk.list(Disk.ROOT).stream()
        .filter(name -> name.endsWith(".entries") || name.endsWith(".snapshot"))
        .toList();
  }

  /** Whether this node has carried out the plan completely. */
  public boolean isRecovered(RecoveryPlan plan) throws IOException {
    return hasNewMetadata(plan)
        && FileRecoveryMarks.read(data.disk(), FileRecoveryMarks.UNFINISHED).isEmpty();
  }

  private boolean hasNewMetadata(RecoveryPlan plan) throws IOException {
    return data.contains(METADATA)
        && IdentityFile.read(data.folder(METADATA))
            .flatMap(ReplicaIdentity::recovery)
            .equals(Optional.of(plan.recovery()));
  }

  /**
   * @throws RecoveryException unless the plan was made for this node as it is now
   */
  public void check(RecoveryPlan plan) throws IOException {
    NodeStep step = plan.nodes().get(server.nodeId());
    if (step == null) {
      throw new RecoveryException(
          "The plan is for the nodes %s, not for %s. Inspect all nodes, and make a new plan."
              .formatted(plan.nodes().keySet(), server.nodeId()));
    }
    boolean hasBegun =
        FileRecoveryMarks.read(data.disk(), FileRecoveryMarks.UNFINISHED)
            .filter(mark -> mark.recovery().equals(plan.recovery()))
            .isPresent();
    if (!hasBegun && !inspect().digest().equals(step.digest())) {
      throw new RecoveryException(
          "The disks or settings of node %s differ from its inspection, so the plan may lose records. Stop and inspect all nodes, and make a new plan."
              .formatted(server.nodeId()));
    }
  }

  /**
   * Makes this node a part of the new quorum, after {@link #check}. After a crash, the node doesn't
   * start until this is repeated. Deletes nothing.
   */
  public void recover(RecoveryPlan plan) throws IOException {
    NodeStep step = plan.nodes().get(server.nodeId());
    Mark mark = new Mark(plan.image().clusterId(), plan.recovery());
    List<Disk> logDisks = logDisks();
    Disk root = data.disk();
    FileRecoveryMarks.write(root, FileRecoveryMarks.UNFINISHED, mark);
    for (Disk disk : logDisks) {
      for (String folder : step.strayFolders()) {
        if (disk.isFolder(folder)) {
          // A long name is shortened, so only the id keeps the partitions apart.
          disk.rename(folder, LogDirectory.stray(folder, Uuids.random()));
        }
      }
      FileRecoveryMarks.write(disk, FileRecoveryMarks.OF_LOGS, mark);
      disk.syncFolder(Disk.ROOT);
    }
    if (!hasNewMetadata(plan)) {
      root.delete(NEW_METADATA);
      writeMetadata(metadataFolder(NEW_METADATA), plan, step);
      if (root.isFolder(METADATA)) {
        root.rename(METADATA, keptFolder(plan));
        root.syncFolder(Disk.ROOT);
      }
      root.rename(NEW_METADATA, METADATA);
    }
    root.syncFolder(Disk.ROOT);
    root.delete(FileRecoveryMarks.UNFINISHED);
    root.syncFolder(Disk.ROOT);
  }

  /** The name under which the former metadata directory is kept. */
  public static String keptFolder(RecoveryPlan plan) {
    return METADATA + ".before-" + plan.recovery().name();
  }

  private Disk metadataFolder(String name) {
    return data.metadataFolder(name, config.get(NodeKeys.PRIVATE_METADATA));
  }

  private void writeMetadata(Disk disk, RecoveryPlan plan, NodeStep step) throws IOException {
    disk.create();
    ReplicaIdentity identity =
        ReplicaIdentity.of(step.directoryId())
            .of(plan.image().clusterId(), Optional.of(plan.recovery()));
    if (server.isController()) {
      var hard = new HardState(plan.recovery().term(), Optional.empty());
      try (RaftStorage storage = RaftStorage.open(disk)) {
        storage.persist(
            List.of(
                new Persist(
                    0,
                    Optional.of(hard),
                    OptionalLong.empty(),
                    List.of(),
                    Optional.of(plan.snapshot()))));
      }
      identity = identity.joined();
    } else {
      var copy = new MetadataExport(plan.image(), plan.sourceTimestampMs());
      disk.replace(MetadataExport.COPY, RecoveryFiles.encode(copy));
    }
    IdentityFile.write(disk, identity);
  }

  @Override
  public void close() {
    logs.ifPresent(FileLogDirs::close);
    data.close();
  }
}
