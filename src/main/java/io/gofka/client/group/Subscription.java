package io.gofka.client.group;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What a member consumes. */
public sealed interface Subscription {
  /** Topics by their names. They need not exist yet. */
  sealed interface ByName extends Subscription {
    Set<String> topics();
  }

  record ToTopic(String name) implements ByName {
    @Override
    public Set<String> topics() {
      return Set.of(name);
    }
  }

  record ToTopics(Set<String> topics) implements ByName {
    public ToTopics {
      topics = Set.copyOf(topics);
    }
  }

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
