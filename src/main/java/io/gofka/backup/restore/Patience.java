package io.gofka.backup.restore;

import io.gofka.backup.BackupException;

/** The pauses between attempts, for as long as an election or a broker's restart may take. */
final class Patience {
  private static final long MAX_WAIT_MS = 60_000;
  private static final long PAUSE_MS = 100;

  private final RestoreTarget target;
  private final long deadlineMs;

  Patience(RestoreTarget target) {
    this.target = target;
    this.deadlineMs = target.nowMs() + MAX_WAIT_MS;
  }

  /**
   * @param obstacle a sentence
   * @throws BackupException when the time is over
   */
  void pause(String obstacle) {
    if (target.nowMs() >= deadlineMs) {
      throw new BackupException(BackupException.Kind.UNFINISHED, obstacle);
    }
    target.pause(PAUSE_MS);
  }
}
