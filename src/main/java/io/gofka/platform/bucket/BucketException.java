package io.gofka.platform.bucket;

/**
 * A call of a {@link Bucket} has failed. The message is one line for users, with cause, remedy and
 * what the server said, and without secrets. It is no IOException, because those take a log
 * directory offline.
 */
public final class BucketException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean missingObject;

  public BucketException(String sentence) {
    this(sentence, false);
  }

  private BucketException(String sentence, boolean missingObject) {
    super(sentence);
    this.missingObject = missingObject;
  }

  public static BucketException missingObject(String key) {
    return new BucketException(
        "The object "
            + key
            + " is missing in the bucket: restore it, and remove any rule that expires objects.",
        true);
  }

  /** A message in the form that is equal for repetitions of the same failure. */
  public static String withoutRequestId(String message) {
    return message.replaceAll("Request ID: [^,)]*", "");
  }

  /** Whether the bucket has answered that it has no such object. Otherwise, that is unknown. */
  public boolean isMissingObject() {
    return missingObject;
  }
}
