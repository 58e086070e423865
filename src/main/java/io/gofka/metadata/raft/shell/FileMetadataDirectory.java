package io.gofka.metadata.raft.shell;

import io.gofka.common.HostPort;
import io.gofka.common.Uuids;
import io.gofka.metadata.raft.LogDamagedException;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.storage.IdentityFile;
import io.gofka.metadata.raft.storage.PromiseFile;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFaults;
import io.gofka.platform.disk.FileBreakableDisk;
import io.gofka.platform.disk.FileDisk;
import io.gofka.platform.disk.ReserveUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A node's metadata directory and its identity. The identity is written at the first start. Old
 * releases, which only had single nodes, wrote none: a log without an identity file belongs to a
 * quorum of one.
 *
 * @param identity as stored on disk
 */
public record FileMetadataDirectory(Disk disk, ReplicaIdentity identity) {
  private static final String OLD_LOG = "00000000000000000000.entries";

  /** Opens a directory of the local file system, without a reserve of disk space. */
  public static FileMetadataDirectory open(
      Path path, String nodeId, HostPort address, boolean alone) throws IOException {
    return open(new FileDisk(path), nodeId, address, alone);
  }

  /**
   * Opens a directory, and creates it if it is missing.
   *
   * @param alone whether the node is a controller without peers; then an empty directory becomes a
   *     quorum of one
   * @throws LogDamagedException when a file is damaged or missing
   */
  public static FileMetadataDirectory open(
      Disk disk, String nodeId, HostPort address, boolean alone) throws IOException {
    disk.create();
    disk.syncFolder(Disk.ROOT); // The last run may have been killed before its own sync.
    Optional<ReplicaIdentity> known = IdentityFile.read(disk);
    if (known.isPresent() && !(alone && known.get().standing() == Standing.NEW)) {
      return new FileMetadataDirectory(disk, known.get());
    }
    List<String> files =
        disk.list(Disk.ROOT).stream().filter(file -> !file.endsWith(Disk.TEMPORARY)).toList();
    boolean old = files.equals(List.of(OLD_LOG));
    if (known.isEmpty() && !old && files.stream().anyMatch(FileMetadataDirectory::isOurs)) {
      throw new LogDamagedException(
          "%s has a metadata log, but its file 'identity' is missing"
              .formatted(disk.description()));
    }
    ReplicaIdentity made = known.orElseGet(() -> ReplicaIdentity.of(Uuids.random()));
    if (alone || old) {
      made = ofOne(made, nodeId, address);
    }
    IdentityFile.write(disk, made);
    return new FileMetadataDirectory(disk, made);
  }

  /** The same directory, on a disk that can be broken on purpose. */
  public FileMetadataDirectory with(DiskFaults faults) {
    return new FileMetadataDirectory(
        new FileBreakableDisk(disk, faults, file -> ReserveUse.ALL), identity);
  }

  private static boolean isOurs(String file) {
    return file.endsWith(".entries")
        || file.endsWith(".snapshot")
        || file.equals("vote")
        || file.equals(PromiseFile.NAME);
  }

  private static ReplicaIdentity ofOne(ReplicaIdentity made, String nodeId, HostPort address) {
    UUID directoryId = made.directoryId();
    Voter self = new Voter(nodeId, Optional.of(directoryId), address);
    TreeMap<String, UUID> directories = new TreeMap<>();
    directories.put(nodeId, directoryId);
    return made.formed(VoterSet.of(self), directories);
  }
}
