package io.gofka.log.tier.format;

import io.gofka.platform.bucket.Bucket;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The object by which a cluster that has restored a topic keeps the owner from deleting in that
 * topic's folder: {@code <owner's id>/marks/loans/<borrower's id>/<folder's name>}. Only its key
 * counts.
 *
 * @param folder of the topic, with the owner's id in front
 * @param borrower a cluster's id
 */
public record LoanKey(String folder, String borrower) {
  private static final Pattern KEY = Pattern.compile("(.+)/marks/loans/([^/]+)/([^/]+)");

  /** Empty for any other key. */
  public static Optional<LoanKey> parse(String key) {
    return Optional.of(KEY.matcher(key))
        .filter(Matcher::matches)
        .map(parts -> new LoanKey(parts.group(1) + "/" + parts.group(3), parts.group(2)));
  }

  /**
   * The id of the cluster that has written the folder; empty for a folder that was copied to the
   * top.
   */
  public String owner() {
    return folder.substring(0, Math.max(0, folder.lastIndexOf('/')));
  }

  /** Blocks, as all calls of a bucket do. */
  public void putInto(Bucket bucket) {
    bucket.put(toString(), new byte[1]);
  }

  @Override
  public String toString() {
    return MarkObject.prefix(owner())
        + "loans/"
        + borrower
        + "/"
        + folder.substring(folder.lastIndexOf('/') + 1);
  }
}
