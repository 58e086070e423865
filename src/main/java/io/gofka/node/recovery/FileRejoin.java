package io.gofka.node.recovery;

import static io.gofka.node.directory.FileDataDirectory.METADATA;

import io.gofka.common.Uuids;
import io.gofka.metadata.node.FileVoteRenewal;
import io.gofka.metadata.raft.LogDamagedException;
import io.gofka.metadata.raft.shell.FileMetadataDirectory;
import io.gofka.metadata.raft.storage.IdentityFile;
import io.gofka.metadata.raft.storage.PromiseFile;
import io.gofka.metadata.raft.storage.RaftStorage;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.ServerSettings;
import io.gofka.node.directory.FileDataDirectory;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Replaces the damaged metadata directory of a stopped controller. The new directory has a new id
 * and no vote, and never forms a quorum. All methods block.
 */
public final class FileRejoin {
  private static final String NEW_METADATA = METADATA + ".new";

  private static final String WITHOUT_OTHERS =
      "This node is configured as the only controller. Restore a cold copy, or move the directory 'metadata' away and recover from an export or a broker's copy: see docs/disaster-recovery.md. If controllers were added since, list them in server.cluster.peers and run 'gofka metadata rejoin' instead.";

  private FileRejoin() {}

  /** What the operator of a node with damaged metadata can do, as sentences. */
  public static String remedy(ServerSettings server) {
    if (!server.isController()) {
      return "This node is no controller. Move the directory '"
          + METADATA
          + "' away; the node then copies the metadata again.";
    }
    return isOnlyController(server)
        ? WITHOUT_OTHERS
        : "To copy the metadata from the other controllers, run 'gofka metadata rejoin' with this node's configuration, and start the node.";
  }

  private static boolean isOnlyController(ServerSettings server) {
    return server.isAlone() || server.controllersToFind().orElse(0) == 1;
  }

  /**
   * Deletes nothing. After a crash between its two renames, the node starts as after the loss of
   * its metadata disk.
   *
   * @param data locked
   * @return the folder that has the damaged files now
   * @throws RecoveryException unless the node is one of several controllers, with damaged metadata
   */
  public static Path prepare(NodeConfig config, FileDataDirectory data) throws IOException {
    ServerSettings server = config.server();
    if (!server.isController() || isOnlyController(server)) {
      throw new RecoveryException(
          "Node %s can't rejoin. %s".formatted(server.nodeId(), remedy(server)));
    }
    Disk old = data.folder(METADATA);
    if (!data.contains(METADATA) || !isDamaged(old, server)) {
      throw new RecoveryException(
          "%s has no damaged metadata. Start the node.".formatted(data.path()));
    }
    ReplicaIdentity fresh = ReplicaIdentity.of(Uuids.random());
    ReplicaIdentity identity =
        readableIdentity(old).map(it -> fresh.of(it.clusterId(), it.recovery())).orElse(fresh);
    Disk root = data.disk();
    root.delete(NEW_METADATA);
    Disk replacement = data.metadataFolder(NEW_METADATA, config.get(NodeKeys.PRIVATE_METADATA));
    replacement.create();
    FileVoteRenewal.write(replacement, FileVoteRenewal.Stage.REQUESTED);
    IdentityFile.write(replacement, identity.joined());
    String kept = METADATA + ".damaged-" + Uuids.toBase64(identity.directoryId());
    root.rename(METADATA, kept);
    root.syncFolder(Disk.ROOT);
    root.rename(NEW_METADATA, METADATA);
    root.syncFolder(Disk.ROOT);
    return data.path().resolve(kept);
  }

  /** Reads the directory as a start does. */
  private static boolean isDamaged(Disk disk, ServerSettings server) throws IOException {
    try {
      FileMetadataDirectory.open(disk, server.nodeId(), server.hostPort(), false);
      PromiseFile.read(disk);
      RaftStorage.open(disk).close();
      return false;
    } catch (LogDamagedException damaged) {
      return true;
    }
  }

  private static Optional<ReplicaIdentity> readableIdentity(Disk disk) throws IOException {
    try {
      return IdentityFile.read(disk);
    } catch (LogDamagedException damaged) {
      return Optional.empty();
    }
  }
}
