package io.gofka.node.recovery;

import io.gofka.common.Loggers;
import io.gofka.log.message.LogDirs;
import io.gofka.metadata.raft.Recovery;
import io.gofka.metadata.raft.shell.FileMetadataDirectory;
import io.gofka.metadata.raft.shell.FormationVerticle;
import io.gofka.metadata.raft.storage.IdentityFile;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.node.StartException;
import io.gofka.node.directory.FileDataDirectory;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The small files that a recovery leaves outside the metadata directory. Each has two lines: the
 * cluster id and the {@link Recovery}.
 *
 * <ul>
 *   <li>{@code recovering} in the data directory exists while a plan is being carried out.
 *   <li>{@code .recovery} in each log directory outlasts another loss of the metadata directory.
 * </ul>
 */
public final class FileRecoveryMarks {
  static final String UNFINISHED = "recovering";
  static final String OF_LOGS = ".recovery";

  private static final int MAX_BYTES = 4096;

  record Mark(String clusterId, Recovery recovery) {}

  private FileRecoveryMarks() {}

  /**
   * Refuses a start during a recovery, and in a quorum that a recovery has replaced.
   *
   * @throws StartException with the remedy
   */
  public static void checkStart(FileDataDirectory data) {
    try {
      if (read(data.disk(), UNFINISHED).isPresent()) {
        throw new StartException(
            "The recovery of "
                + data.path()
                + " was interrupted. Run `gofka metadata recover` again.");
      }
      Disk metadata = data.folder(FileDataDirectory.METADATA);
      if (data.contains(FileDataDirectory.METADATA)) {
        Optional<byte[]> why = metadata.readStart(FormationVerticle.REPLACED_FILE, MAX_BYTES);
        if (why.isPresent()) {
          throw new StartException(new String(why.get(), StandardCharsets.UTF_8) + ".");
        }
      }
    } catch (IOException failure) {
      throw new StartException("The data directory can't be used: " + failure.getMessage());
    }
  }

  /**
   * Makes the metadata directory and the log directories agree on the last recovery.
   *
   * @param hasPartitions false lets a node without metadata begin a new cluster
   * @return the metadata directory, which may have got the identity that the logs have
   * @throws StartException when the metadata is of an earlier quorum than the logs
   */
  public static FileMetadataDirectory reconcile(
      FileMetadataDirectory metadata, LogDirs logs, boolean hasPartitions) {
    ReplicaIdentity identity = metadata.identity();
    List<Disk> unmarked = new ArrayList<>();
    for (Disk disk : disksOf(logs)) {
      Optional<Mark> found;
      try {
        found = read(disk, OF_LOGS);
      } catch (IOException unreadable) {
        continue; // The shards take a failing directory offline.
      }
      if (found.isPresent() && identity.clusterId().isEmpty() && hasPartitions) {
        identity = identity.of(found.get().clusterId(), Optional.of(found.get().recovery()));
      }
      if (found.isPresent()
          && found.get().clusterId().equals(identity.clusterId())
          && found.get().recovery().generation() > Recovery.generationOf(identity.recovery())) {
        throw new StartException(
            "%s belongs to %s, but %s to %s. Move %s away."
                .formatted(
                    disk.description(),
                    Recovery.describe(found.map(Mark::recovery)),
                    metadata.disk().description(),
                    Recovery.describe(identity.recovery()),
                    metadata.disk().description()));
      }
      if (!found.map(Mark::recovery).equals(identity.recovery())) {
        unmarked.add(disk);
      }
    }
    try {
      if (!identity.equals(metadata.identity())) {
        IdentityFile.write(metadata.disk(), identity);
      }
    } catch (IOException failure) {
      throw new StartException("The metadata directory can't be used: " + failure.getMessage());
    }
    for (Disk disk : unmarked) {
      maybeMark(disk, identity);
    }
    return new FileMetadataDirectory(metadata.disk(), identity);
  }

  private static void maybeMark(Disk logs, ReplicaIdentity identity) {
    try {
      if (identity.recovery().isPresent()) {
        write(logs, OF_LOGS, new Mark(identity.clusterId(), identity.recovery().get()));
      }
    } catch (IOException failure) {
      Loggers.of(FileRecoveryMarks.class)
          .warn(
              "Can't store the last recovery in {}: {}", logs.description(), failure.getMessage());
    }
  }

  /** The folders with the partitions. */
  public static List<Disk> disksOf(LogDirs logs) {
    return logs.usable().stream()
        .map(
            path -> logs.disks().disk(Path.of(path, LogDirs.FOLDER).toString(), logs.reserve(path)))
        .toList();
  }

  static Optional<Mark> read(Disk disk, String name) throws IOException {
    Optional<byte[]> content = disk.readStart(name, MAX_BYTES);
    if (content.isEmpty()) {
      return Optional.empty();
    }
    List<String> lines = new String(content.get(), StandardCharsets.UTF_8).lines().toList();
    try {
      return Recovery.parse(lines.get(1)).map(recovery -> new Mark(lines.get(0), recovery));
    } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
      throw new IOException(disk.description() + "/" + name + " is damaged", invalid);
    }
  }

  static void write(Disk disk, String name, Mark mark) throws IOException {
    String text = mark.clusterId() + "\n" + mark.recovery().text() + "\n";
    disk.replace(name, text.getBytes(StandardCharsets.UTF_8));
  }
}
