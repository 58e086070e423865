package io.gofka.backup.store;

import io.gofka.backup.BackupException;

/** A put has failed for lack of room, and certainly has no effect. */
public final class DiskFullException extends BackupException {
  private static final long serialVersionUID = 1L;

  public DiskFullException(String message) {
    super(Kind.BACKUP_UNAVAILABLE, message);
  }
}
