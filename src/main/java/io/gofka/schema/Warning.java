package io.gofka.schema;

import java.util.Optional;

/**
 * Something in {@code _schemas} that the registry doesn't apply or can't parse.
 *
 * @param subject empty for the whole registry
 */
public record Warning(Optional<String> subject, String message) {
  public static Warning general(String message) {
    return new Warning(Optional.empty(), message);
  }

  public static Warning about(String subject, String message) {
    return new Warning(Optional.of(subject), message);
  }

  /** The message with its subject. */
  public String line() {
    return subject.map(name -> name + ": ").orElse("") + message;
  }
}
