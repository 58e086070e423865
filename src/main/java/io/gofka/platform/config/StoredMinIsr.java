package io.gofka.platform.config;

/**
 * The stored texts of min.insync.replicas that also say who has chosen the value.
 *
 * <p>Each text is a number, so every release, 0.5.0 too, computes the same minimum from the same
 * metadata, and needs to know nothing about defaults. A record of its own for the origin would need
 * a feature level, which ends the way back to 0.5.0. With one text for both, a value that somebody
 * sets through any release also replaces the origin.
 */
public final class StoredMinIsr {
  /** Of a cluster: its first controller has stored this, perhaps without anybody's choice. */
  public static final String FIRST = "1";

  /** Of a cluster: somebody has chosen 1. */
  public static final String CHOSEN_ONE = "01";

  /** Of a cluster: the default, for topics with three replicas or more. */
  public static final String DEFAULT_TWO = "+02";

  /** Of a topic in such a cluster: the default, because the topic has fewer replicas. */
  public static final String DEFAULT_ONE = "+01";

  private StoredMinIsr() {}

  /** The text to store for a cluster's value that somebody has chosen. */
  public static String chosen(int value) {
    return value == 1 ? CHOSEN_ONE : Integer.toString(value);
  }

  /** Whether a controller has stored this setting as a default. */
  public static boolean isDefault(String name, String text) {
    return name.equals(TopicConfigs.MIN_INSYNC_REPLICAS.name())
        && (DEFAULT_ONE.equals(text) || DEFAULT_TWO.equals(text));
  }
}
