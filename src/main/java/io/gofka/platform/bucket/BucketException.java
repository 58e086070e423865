package io.gofka.platform.bucket;

/**
 * A call of a {@link Bucket} has failed. The message is one line for users, with cause, remedy and
 * what the server said, and without secrets. It is no IOException, because those take a log
 * directory offline.
 */
public final class BucketException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private enum Kind {
    MISSING_OBJECT,
    SHORT_OBJECT,
    ARCHIVED_OBJECT,
    OTHER
  }

  private final Kind kind;

  public BucketException(String sentence) {
    this(sentence, Kind.OTHER);
  }

  private BucketException(String sentence, Kind kind) {
    super(sentence);
    this.kind = kind;
  }

  public static BucketException missingObject(String key) {
    return new BucketException(
        "The object "
            + key
            + " is missing in the bucket: check the brokers' bucket and prefix, and that no rule"
            + " expires objects. Put the object back unless the leader replaces it.",
        Kind.MISSING_OBJECT);
  }

  public static BucketException shortObject(String sentence) {
    return new BucketException(sentence, Kind.SHORT_OBJECT);
  }

  public static BucketException archivedObject(String sentence) {
    return new BucketException(sentence, Kind.ARCHIVED_OBJECT);
  }

  /** A message in the form that is equal for repetitions of the same failure. */
  public static String withoutRequestId(String message) {
    return message.replaceAll("Request ID: [^,)]*", "");
  }

  /** Whether the bucket has answered that it has no such object. Otherwise, that is unknown. */
  public boolean isMissingObject() {
    return kind == Kind.MISSING_OBJECT;
  }

  /** Whether the bucket has answered that the object ends before the position of a get. */
  public boolean isShortObject() {
    return kind == Kind.SHORT_OBJECT;
  }

  /** Whether the bucket has answered that the object must first be restored from its archive. */
  public boolean isArchivedObject() {
    return kind == Kind.ARCHIVED_OBJECT;
  }
}
