package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.common.Clock;
import io.gofka.common.Counts;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Runs one round, and cleans up if it fails. Points expire after a round, so a full disk would stop
 * both for good. Therefore points also expire after a failed write, and the round runs once more.
 */
public final class RoundAttempts {
  private static final String REMEDY =
      " The disk is full, and nothing more may expire; points after the last complete point never do. Enlarge the disk, lower --keep, or delete points or a topic with `gofka backup forget`.";

  private final Storage storage;
  private final OptionalLong keepMs;
  private final Clock clock;
  private Cleanup.Deleted deleted = Cleanup.Deleted.NOTHING;

  /**
   * @param keepMs empty for the newest point's time
   */
  public RoundAttempts(Storage storage, OptionalLong keepMs, Clock clock) {
    this.storage = storage;
    this.keepMs = keepMs;
    this.clock = clock;
  }

  /** What has expired to make room. */
  public Cleanup.Deleted deleted() {
    return deleted;
  }

  /**
   * @param round must write nothing to the backup of another cluster, whose points would expire
   */
  public <T> T run(Function<Backup, T> round) {
    var first = new RoundStorage(storage);
    try {
      return attempt(first, round);
    } catch (BackupException failure) {
      if (!first.hasFailedToWrite()) {
        throw failure;
      }
      makeRoom(failure);
    }
    try {
      return attempt(new RoundStorage(storage), round);
    } catch (BackupException failure) {
      throw explained(failure);
    }
  }

  private static <T> T attempt(RoundStorage own, Function<Backup, T> round) {
    try {
      return round.apply(new Backup(own));
    } catch (RuntimeException failure) {
      try {
        own.deleteUnnamedPacks();
      } catch (BackupException alsoFailed) {
        failure.addSuppressed(alsoFailed); // The packs expire later.
      }
      throw failure;
    }
  }

  /** Throws the round's failure, unless something was deleted. */
  private void makeRoom(BackupException failure) {
    try {
      deleted = new Cleanup(storage).makeRoom(keepMs, clock);
    } catch (BackupException alsoFailed) {
      throw alsoFailed.getMessage().equals(failure.getMessage())
          ? failure
          : new BackupException(
              failure.kind(),
              sentence(failure) + " Old points can't be deleted. " + alsoFailed.getMessage());
    }
    if (deleted.equals(Cleanup.Deleted.NOTHING)) {
      throw explained(failure);
    }
  }

  private BackupException explained(BackupException failure) {
    String text =
        sentence(failure)
            + (deleted.points() == 0
                ? ""
                : " Deleted " + Counts.of(deleted.points(), "old point") + ".");
    return failure instanceof DiskFullException
        ? new DiskFullException(text + REMEDY)
        : new BackupException(failure.kind(), text);
  }

  /** The system's messages have no full stop. */
  private static String sentence(BackupException failure) {
    return failure.getMessage() + (failure.getMessage().endsWith(".") ? "" : ".");
  }
}
