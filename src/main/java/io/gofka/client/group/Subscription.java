package io.gofka.client.group;

import java.util.Optional;
import java.util.regex.Pattern;

/** What a member consumes. */
public sealed interface Subscription {
  /** One topic, which need not exist yet. */
  record ToTopic(String name) implements Subscription {}

  /**
   * All topics whose whole name matches, except internal ones.
   *
   * @param except the consumer's own topic for dead letters
   */
  record ToPattern(Pattern names, Optional<String> except) implements Subscription {
    public ToPattern(Pattern names) {
      this(names, Optional.empty());
    }

    boolean matches(String topic) {
      return names.matcher(topic).matches() && !except.equals(Optional.of(topic));
    }
  }
}
