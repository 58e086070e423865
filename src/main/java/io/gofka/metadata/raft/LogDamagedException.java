package io.gofka.metadata.raft;

import java.io.IOException;

/**
 * The log on disk differs from what was written. It is not repaired automatically, because that
 * could lose acknowledged entries. The message is one sentence that names the file and the
 * position.
 */
public final class LogDamagedException extends IOException {
  private static final long serialVersionUID = 1L;

  public LogDamagedException(String message) {
    super(message);
  }

  /** A read of an open file has failed, as at a bad sector. */
  public static LogDamagedException unreadable(String path, IOException failure) {
    return new LogDamagedException(path + " can't be read: " + failure.getMessage());
  }
}
