package io.gofka.cli.text;

import io.gofka.common.Words;
import java.util.regex.Pattern;

/** Messages of the client as sentences. */
public final class Sentences {
  /** Other first words may be names, such as those of topics, and stay as they are. */
  private static final Pattern NO_NAME =
      Pattern.compile("(?s)(the|an?|no|there|deletes|aborts) .*");

  private Sentences() {}

  /** Begins with a capital letter, if that changes no name. */
  public static String begin(String message) {
    return NO_NAME.matcher(message).matches() ? Words.capital(message) : message;
  }

  /** A partition that a topic doesn't have, and those that it has. */
  public static String noPartition(String topic, int partition, int count) {
    return "'%s' has no partition %s, %s"
        .formatted(topic, partition, count == 1 ? "only partition 0" : "only 0 to " + (count - 1));
  }
}
