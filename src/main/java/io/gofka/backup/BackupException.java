package io.gofka.backup;

/** A backup or restore can't go on. The message has sentences for users, with the remedy. */
public class BackupException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The names are the codes in the command's JSON. */
  public enum Kind {
    /** The bucket must first restore objects from its archive. */
    BACKUP_ARCHIVED,
    BACKUP_DAMAGED,
    /** It is another cluster's backup. */
    BACKUP_FOREIGN,
    /** A later release has written it. */
    BACKUP_NEWER,
    BACKUP_NOT_FOUND,
    /** The folder or the bucket fails. */
    BACKUP_UNAVAILABLE,
    REFUSED,
    /** The command may succeed when it is repeated. */
    UNFINISHED
  }

  private final Kind kind;

  public BackupException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  /** For an object that would fill the heap. */
  public static BackupException tooLarge(String key) {
    return new BackupException(
        Kind.BACKUP_DAMAGED,
        key + " is damaged, or too large for this heap. Set a larger -Xmx in GOFKA_OPTS.");
  }

  public Kind kind() {
    return kind;
  }
}
