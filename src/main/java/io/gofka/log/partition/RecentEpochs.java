package io.gofka.log.partition;

import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DerivedFiles;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.Optional;

/**
 * {@code recent-epochs.tmp}: a copy of the {@link LeaderEpochs} while a leader epoch begins behind
 * the recovery point. No CRC covers a batch's epoch. Where the epoch changes, a flipped bit can fit
 * both neighbours, and the replica would then tell followers a false end of an epoch.
 *
 * <p>The file is written after an epoch's first batch, without a sync. So unlike {@code
 * leader-epoch-checkpoint}, it proves nothing about durability. Its suffix makes releases that
 * don't update the file delete it.
 */
final class RecentEpochs {
  private final Disk disk;
  private final String path;
  private final TopicIdPartition partition;
  private final LeaderEpochs epochs;
  private int lastBatchEpoch;
  private boolean mayExist;

  RecentEpochs(Disk disk, String folder, TopicIdPartition partition, LeaderEpochs epochs) {
    this.disk = disk;
    this.path = LogFiles.in(folder, LogFiles.RECENT_EPOCHS);
    this.partition = partition;
    this.epochs = epochs;
    this.lastBatchEpoch = Math.max(0, epochs.latest());
  }

  /** Empty if the file is missing or damaged. Blocks on the disk. */
  static Optional<LeaderEpochs> read(Disk disk, String folder, TopicIdPartition partition)
      throws IOException {
    return DerivedFiles.read(
            disk, LogFiles.in(folder, LogFiles.RECENT_EPOCHS), LogFiles.MAX_SIDE_FILE_BYTES)
        .flatMap(file -> Stamp.fromText(partition, LogFiles.RECENT_EPOCHS, file))
        .flatMap(LeaderEpochs::decode);
  }

  /** Recovery has found the file, and keeps it. */
  void onFound() {
    mayExist = true;
  }

  /** Returns the task that writes the file, if the appended batch has begun an epoch. */
  Optional<DiskTask> onAppended(int leaderEpoch) {
    if (leaderEpoch <= lastBatchEpoch) {
      return Optional.empty();
    }
    lastBatchEpoch = leaderEpoch;
    mayExist = true;
    byte[] content = epochs.encode();
    return Optional.of(() -> write(content));
  }

  /** An earlier or incomplete file misleads no recovery, so a failure doesn't stop the log. */
  private void write(byte[] content) {
    try {
      disk.write(path, Stamp.text(partition, LogFiles.RECENT_EPOCHS, content));
    } catch (IOException failure) {
      Loggers.of(RecentEpochs.class).debug("{}: failed to write {}", partition, path, failure);
    }
  }

  /** Returns the task that deletes the file, to be run when an index covers all batches. */
  Optional<DiskTask> onIndexed() {
    if (!mayExist) {
      return Optional.empty();
    }
    mayExist = false;
    return Optional.of(() -> disk.delete(path));
  }
}
