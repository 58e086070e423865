package io.gofka.node.directory;

import io.gofka.log.message.LogDirs;
import io.gofka.metadata.raft.storage.IdentityFile;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.node.StartException;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.disk.FileDisks;
import io.gofka.platform.disk.FileReserve;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The data directory of a node, locked for one process. */
public final class FileDataDirectory implements AutoCloseable {
  /** Folder of the metadata log. */
  public static final String METADATA = "metadata";

  /** Contains the name of the node that used the directory first. */
  static final String NODE_ID_FILE = "node-id";

  private static final int MAX_NODE_ID_BYTES = 1 << 20;

  private final Path path;
  private final Disks disks;
  private final Closeable lock;
  private final FileReserve reserve;
  private final Disk disk;

  private FileDataDirectory(Path path, Disks disks, Closeable lock) {
    this.path = path;
    this.disks = disks;
    this.lock = lock;
    this.reserve = disks.reserve(path.toString());
    this.disk = disks.disk(path.toString(), reserve);
  }

  /** The same as {@link #open(Disks, Path)}, on the local file system. */
  public static FileDataDirectory open(Path directory) {
    return open(FileDisks.LOCAL, directory);
  }

  /**
   * Creates the directory if it doesn't exist, and locks it.
   *
   * @throws StartException when another process has locked it, or it isn't writable
   */
  public static FileDataDirectory open(Disks disks, Path directory) {
    Path path = directory.toAbsolutePath().normalize();
    try {
      return lock(disks, path);
    } catch (IOException failure) {
      throw new StartException("The data directory " + path + " " + reason(path, failure) + ".");
    }
  }

  /**
   * Creates the directory if it doesn't exist, and locks it.
   *
   * @param path absolute
   * @throws StartException when another process has locked it
   * @throws IOException when it isn't writable
   */
  static FileDataDirectory lock(Disks disks, Path path) throws IOException {
    refuseDataOfKafka(disks.disk(path.toString(), FileReserve.none()));
    try {
      return new FileDataDirectory(path, disks, disks.lock(path.toString()));
    } catch (Disks.LockedException locked) {
      throw new StartException("The data directory " + path + " " + locked.getMessage() + ".");
    }
  }

  /**
   * A configuration of Apache Kafka contains the path of its data. Gofka can't read those
   * partitions, and a node that started there would seem to have lost them.
   */
  private static void refuseDataOfKafka(Disk disk) throws IOException {
    List<String> names = disk.list(Disk.ROOT);
    boolean ofGofka = names.contains(NODE_ID_FILE) || names.contains(LogDirs.FOLDER);
    if (!ofGofka && names.contains("meta.properties")) {
      throw new StartException(
          "The data directory "
              + disk.description()
              + " contains data of Apache Kafka (meta.properties), which Gofka can't read. Set"
              + " log.dirs or server.data_dir to another directory.");
    }
  }

  /** Why a directory can't be used, as the end of a sentence. */
  static String reason(Path path, IOException failure) {
    if (failure instanceof AccessDeniedException) {
      return Files.isDirectory(path)
          ? "is not writable for "
              + thisUser()
              + "; use chown -R, or run the node as the directory's owner"
          : "can't be created: " + thisUser() + " must not write to " + existingParent(path);
    }
    if (failure instanceof FileAlreadyExistsException) {
      return "can't be used: there is a file of that name";
    }
    if (failure instanceof NoSuchFileException && !Files.isDirectory(path)) {
      return "can't be created: the file system doesn't allow new folders in "
          + existingParent(path);
    }
    String cause = failure.getMessage();
    if (failure instanceof FileSystemException ofFile && ofFile.getReason() != null) {
      cause = ofFile.getReason();
    }
    return (Files.isDirectory(path) ? "is not writable: " : "can't be created: ") + cause;
  }

  /** With the number, which may have no name in a container, and which {@code chown} takes. */
  private static String thisUser() {
    try {
      return "this user (id " + Files.getAttribute(Path.of("/proc/self"), "unix:uid") + ")";
    } catch (IOException | RuntimeException unknown) {
      return "this user";
    }
  }

  private static Path existingParent(Path path) {
    Path parent = path.getParent();
    while (parent != null && !Files.exists(parent)) {
      parent = parent.getParent();
    }
    return parent == null ? path : parent;
  }

  /**
   * Reserves the directory for this node: its contents belong to the name under which other nodes
   * know it.
   *
   * @throws StartException when the directory belongs to another node, or isn't writable
   */
  public void claimFor(String nodeId) {
    try {
      byte[] line = (nodeId + "\n").getBytes(StandardCharsets.UTF_8);
      Optional<byte[]> stored = disk.read(NODE_ID_FILE, MAX_NODE_ID_BYTES);
      String owner = new String(stored.orElse(new byte[0]), StandardCharsets.UTF_8).strip();
      if (stored.isPresent() && !owner.equals(nodeId) && mayBeTorn(stored.get(), line)) {
        // A used directory that has joined its cluster may belong to any node.
        owner =
            firstVoterName()
                .map(name -> name.equals(nodeId) ? "" : name)
                .orElse(isUnused() ? "" : owner);
      }
      // First start, or one that was interrupted here, or that never came to join a cluster.
      if (owner.isEmpty() || (isSpeltOtherwise(owner, nodeId) && isUnused())) {
        disk.replace(NODE_ID_FILE, line);
      } else if (owner.chars().anyMatch(Character::isISOControl)) {
        throw new StartException(
            "The file %s is damaged, and doesn't name node %s. If the directory belongs to that node, delete the file."
                .formatted(path.resolve(NODE_ID_FILE), nodeId));
      } else if (!owner.equals(nodeId)) {
        throw new StartException(
            "The data directory %s belongs to node %s, but server.node_id is %s."
                .formatted(path, owner, nodeId));
      }
    } catch (IOException failure) {
      throw new StartException("The data directory " + path + " " + reason(path, failure) + ".");
    }
  }

  /**
   * Whether a power failure may have left this of the line: its beginning, with zeros in any place.
   * Releases up to 0.4.0 don't sync the file.
   */
  private static boolean mayBeTorn(byte[] stored, byte[] line) {
    for (int i = 0; i < stored.length; i++) {
      if (stored[i] != 0 && (i >= line.length || stored[i] != line[i])) {
        return false;
      }
    }
    return true;
  }

  /** The name under which this directory has formed a quorum. */
  private Optional<String> firstVoterName() {
    try {
      return IdentityFile.read(folder(METADATA)).flatMap(ReplicaIdentity::formedAs);
    } catch (IOException damaged) {
      return Optional.empty(); // The opening of the metadata names the remedy.
    }
  }

  /** Whether two names differ in case and separators only. */
  public static boolean isSpeltOtherwise(String one, String other) {
    return !one.equals(other)
        && one.replaceAll("[._-]", "").equalsIgnoreCase(other.replaceAll("[._-]", ""));
  }

  private boolean isUnused() {
    return !FileVolumes.hasMetadataLog(path) && !disk.isFolder(LogDirs.FOLDER);
  }

  /** Reserved space for what must be written when the disk is full. */
  public FileReserve reserve() {
    return reserve;
  }

  /** The directory, absolute. */
  public Path path() {
    return path;
  }

  public boolean contains(String folder) {
    return disk.isFolder(folder);
  }

  /** A folder in this directory. */
  public Disk folder(String name) {
    return disks.disk(path.resolve(name).toString(), reserve);
  }

  /** A folder for writing metadata, which contains credentials. */
  public Disk metadataFolder(String name, boolean isPrivate) {
    return isPrivate ? disks.privateDisk(path.resolve(name).toString(), reserve) : folder(name);
  }

  /** Where this directory is. */
  Disks disks() {
    return disks;
  }

  /** The directory itself. */
  public Disk disk() {
    return disk;
  }

  /** Unlocks the directory. */
  @Override
  public void close() {
    try {
      lock.close();
    } catch (IOException unlikely) {
      // The operating system releases the lock when the process ends.
    }
  }
}
