package io.gofka.node;

import static io.gofka.node.directory.FileDataDirectory.METADATA;

import io.gofka.log.message.LogDirs;
import io.gofka.metadata.raft.LogDamagedException;
import io.gofka.metadata.raft.shell.FileMetadataDirectory;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.ServerSettings;
import io.gofka.node.directory.FileCleanStop;
import io.gofka.node.directory.FileDataDirectory;
import io.gofka.node.directory.FileLogDirs;
import io.gofka.node.listener.ListenerTls;
import io.gofka.node.listener.NodeListeners;
import io.gofka.node.listener.PortCheck;
import io.gofka.node.recovery.FileRecoveryMarks;
import io.gofka.node.recovery.FileRejoin;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFaults;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.disk.FileBreakableDisk;
import io.gofka.platform.disk.FileReserve;
import io.gofka.platform.disk.ReserveUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/** The directories of a node, locked for it: of the node itself, of the metadata and of logs. */
final class NodeDirectories implements AutoCloseable {
  private final FileDataDirectory data;
  private final FileMetadataDirectory metadata;
  private final Optional<FileLogDirs> logs;
  private final Optional<FileCleanStop> cleanStop;
  private final Optional<String> whyNotToForm;

  /** What is broken on purpose in the disks; empty when nothing may be. */
  private final Optional<DiskFaults> faults;

  private NodeDirectories(
      FileDataDirectory data,
      FileMetadataDirectory metadata,
      Optional<FileLogDirs> logs,
      Optional<String> whyNotToForm,
      Optional<DiskFaults> faults) {
    this.whyNotToForm = whyNotToForm;
    this.data = data;
    this.metadata = faults.map(metadata::with).orElse(metadata);
    this.logs = logs;
    this.cleanStop = logs.map(found -> new FileCleanStop(data.path(), found.dirs()));
    this.faults = faults;
  }

  /**
   * Opens and locks the directories; creates those that are missing.
   *
   * @throws StartException when one can't be used, or when a port of the node is in use: that is
   *     found out before the first start leaves its identity
   */
  static NodeDirectories open(NodeConfig config, Disks disks) {
    ServerSettings server = config.server();
    FileDataDirectory data = FileDataDirectory.open(disks, server.dataDir());
    try {
      data.claimFor(server.nodeId());
      FileRecoveryMarks.checkStart(data);
      NodeListeners listeners = NodeListeners.of(config.kafka(), server.roles());
      ListenerTls.check(config.kafka(), listeners.brokers());
      ListenerTls.check(config.kafka(), listeners.controllers());
      if (config.opensNodePort()) {
        PortCheck.run(listeners, config.http(), data.contains(METADATA));
      }
      Optional<String> whyNotToForm = whyNotToForm(server, disks);
      FileMetadataDirectory metadata =
          openMetadata(config, data, server.isAlone() && whyNotToForm.isEmpty());
      Optional<FileLogDirs> logs =
          server.isBroker()
              ? Optional.of(FileLogDirs.open(data, server.logDirs()))
              : Optional.empty();
      if (logs.isPresent()) {
        metadata = reconcile(metadata, logs.get(), whyNotToForm.isPresent());
      }
      return new NodeDirectories(
          data,
          metadata,
          logs,
          whyNotToForm,
          config.get(NodeKeys.CHAOS_ENABLED) ? Optional.of(new DiskFaults()) : Optional.empty());
    } catch (StartException refused) {
      data.close();
      throw refused;
    }
  }

  private static FileMetadataDirectory reconcile(
      FileMetadataDirectory metadata, FileLogDirs logs, boolean hasPartitions) {
    try {
      return FileRecoveryMarks.reconcile(metadata, logs.dirs(), hasPartitions);
    } catch (StartException refused) {
      logs.close();
      throw refused;
    }
  }

  private static FileMetadataDirectory openMetadata(
      NodeConfig config, FileDataDirectory data, boolean forms) {
    ServerSettings server = config.server();
    try {
      return FileMetadataDirectory.open(
          data.metadataFolder(METADATA, config.get(NodeKeys.PRIVATE_METADATA)),
          server.nodeId(),
          server.hostPort(),
          forms);
    } catch (LogDamagedException damaged) {
      throw withRemedy("The metadata directory can't be used", damaged, server);
    } catch (IOException failure) {
      throw new StartException("The metadata directory can't be used: " + failure.getMessage());
    }
  }

  private static StartException withRemedy(String what, Throwable damage, ServerSettings server) {
    return new StartException(what + ": " + damage.getMessage() + ". " + FileRejoin.remedy(server));
  }

  /** A new cluster would know none of the partitions that the node has, and set them aside. */
  private static Optional<String> whyNotToForm(ServerSettings server, Disks disks) {
    return FileLogDirs.withPartitions(disks, server.isBroker() ? server.logDirs() : List.of())
        .map(
            logs ->
                "%s has partitions, but their metadata is not in %s, and a new cluster would not know them. Set server.data_dir to the directory that has the metadata, or start the controllers that have it. If it is lost, see docs/disaster-recovery.md. To begin without these records, move %s away."
                    .formatted(logs, server.dataDir().toAbsolutePath().normalize(), logs));
  }

  Optional<String> whyNotToForm() {
    return whyNotToForm;
  }

  FileMetadataDirectory metadata() {
    return metadata;
  }

  /** The log directories of a broker. */
  LogDirs logDirs() {
    LogDirs found = logs.orElseThrow().dirs();
    return faults.map(found::with).orElse(found);
  }

  /** The absolute paths of the data directory and of the usable log directories. */
  Set<String> paths() {
    Set<String> paths = new HashSet<>(Set.of(data.path().toString()));
    logs.ifPresent(found -> paths.addAll(found.dirs().usable()));
    return paths;
  }

  String dataPath() {
    return data.path().toString();
  }

  /**
   * Where each of the {@link #paths} is probed. In a log directory, that is the folder of the
   * partitions: while a sync runs there, the log shards write by worker threads.
   */
  Map<String, Disk> probedDisks(Disks disks) {
    Map<String, String> folders = new HashMap<>(Map.of(dataPath(), dataPath()));
    for (String path : logs.map(found -> found.dirs().usable()).orElse(List.of())) {
      folders.put(path, Path.of(path, LogDirs.FOLDER).toString());
    }
    Map<String, Disk> probed = new HashMap<>();
    folders.forEach(
        (path, folder) -> probed.put(path, breakable(disks.disk(folder, FileReserve.none()))));
    return probed;
  }

  private Disk breakable(Disk disk) {
    return faults.isEmpty()
        ? disk
        : new FileBreakableDisk(disk, faults.get(), file -> ReserveUse.ALL);
  }

  /** The ids of a broker's log directories. */
  List<UUID> logDirIds() {
    return logs.orElseThrow().ids();
  }

  Optional<DiskFaults> faults() {
    return faults;
  }

  /** The reserves of all disks, each once: log directories may share a disk with the metadata. */
  Set<FileReserve> reserves() {
    Set<FileReserve> reserves = new HashSet<>(Set.of(data.reserve()));
    logs.ifPresent(found -> reserves.addAll(found.dirs().reserves().values()));
    return reserves;
  }

  /** The broker epoch of the last stop, if that was a controlled shutdown; returned only once. */
  OptionalLong takeCleanEpoch() {
    return cleanStop.orElseThrow().readAndDelete();
  }

  /** Stores the epoch of a controlled shutdown; all logs must be complete on disk. */
  void storeCleanEpoch(OptionalLong epoch) {
    cleanStop.ifPresent(stop -> stop.store(epoch));
  }

  /** Says what the user can do, if a start has failed because of the directories. */
  Throwable asStartFailure(Throwable cause, ServerSettings server) {
    if (cause instanceof LogDamagedException) {
      return withRemedy("The metadata log can't be used", cause, server);
    }
    return data.reserve().isForLackOfRoom(cause)
        ? new StartException(
            "The disk of "
                + data.path()
                + " is full, and the space that the node reserves for a start is used up. Free a"
                + " few MB there and start the node again; then you can delete records.")
        : cause;
  }

  /** Unlocks all of them. */
  @Override
  public void close() {
    logs.ifPresent(FileLogDirs::close);
    data.close();
  }
}
