package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * The rules for topic names. They exist because folders are named after topics, and because '.' and
 * '_' are the same character in metrics.
 *
 * <p>These messages, and all others about creating, changing and deleting topics, contain Kafka's
 * wording, since scripts search for it.
 */
public final class TopicNames {
  /** The folder's name adds a dash and a partition, and 255 bytes is what file systems take. */
  public static final int MAX_LENGTH = 249;

  /** Kafka's own metadata log lies under this name; no topic may have it. */
  public static final String CLUSTER_METADATA = "__cluster_metadata";

  public static final String CLUSTER_METADATA_IS_RESERVED =
      "Creation of internal topic "
          + CLUSTER_METADATA
          + " is prohibited: Kafka's metadata log has its name";

  private TopicNames() {}

  /** Why a name is invalid; empty when it is valid. */
  public static Optional<String> mistake(String name) {
    return reason(name).map(reason -> "Topic name is invalid: " + reason);
  }

  private static Optional<String> reason(String name) {
    if (name.isEmpty()) {
      return Optional.of("it may not be empty");
    }
    if (name.equals(".") || name.equals("..")) {
      return Optional.of("it may not be '.' or '..'");
    }
    if (name.length() > MAX_LENGTH) {
      return Optional.of(
          String.format(
              Locale.ROOT, "it may have %d characters, not %d", MAX_LENGTH, name.length()));
    }
    if (!name.chars().allMatch(TopicNames::isAllowed)) {
      return Optional.of(
          "'" + name + "' contains characters other than ASCII alphanumerics, '.', '_' and '-'");
    }
    return Optional.empty();
  }

  /** The error for a topic that doesn't exist. */
  public static ApiException unknown(String name) {
    return new ApiException(
        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
        "This server does not host this topic-partition: topic '" + name + "' does not exist.");
  }

  /** A topic whose name only differs in '.' and '_'. */
  public static Optional<String> colliding(String name, NavigableMap<String, ?> topics) {
    return colliding(name, "", topics);
  }

  /** Tries both at each place, as long as there are topics that begin so. */
  private static Optional<String> colliding(
      String name, String prefix, NavigableMap<String, ?> topics) {
    String first = topics.ceilingKey(prefix);
    if (first == null || !first.startsWith(prefix)) {
      return Optional.empty();
    }
    int separator = nextSeparator(name, prefix.length());
    String upTo = prefix + name.substring(prefix.length(), separator);
    if (separator == name.length()) {
      return Optional.of(upTo).filter(other -> !other.equals(name) && topics.containsKey(other));
    }
    return colliding(name, upTo + '.', topics).or(() -> colliding(name, upTo + '_', topics));
  }

  private static int nextSeparator(String name, int from) {
    int at = from;
    while (at < name.length() && name.charAt(at) != '.' && name.charAt(at) != '_') {
      at++;
    }
    return at;
  }

  private static boolean isAllowed(int c) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || (c >= '0' && c <= '9')
        || c == '.'
        || c == '_'
        || c == '-';
  }
}
