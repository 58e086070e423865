package io.gofka.broker.api.streams;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The latest attempt to create each internal topic. Every heartbeat of every member finds the same
 * topics missing, and the controller should be asked only once.
 */
final class CreationAttempts {
  /** From the end of one attempt to the next. */
  static final long PAUSE_MS = 5_000;

  /** Above this, the oldest attempt is forgotten, and its topic may be tried again sooner. */
  static final int MAX_TOPICS = 10_000;

  /** The controller's message may repeat a setting of any length. */
  private static final int MAX_FAILURE_CHARS = 300;

  /**
   * @param nextMs when the next attempt may begin
   * @param failure of the last attempt that has ended
   */
  private record Attempt(long nextMs, Optional<String> failure) {}

  private final Map<String, Attempt> attempts = new LinkedHashMap<>();

  boolean isDue(String topic, long nowMs) {
    Attempt last = attempts.get(topic);
    return last == null || nowMs >= last.nextMs();
  }

  Optional<String> failure(String topic) {
    return Optional.ofNullable(attempts.get(topic)).flatMap(Attempt::failure);
  }

  void onBegun(String topic) {
    put(topic, new Attempt(Long.MAX_VALUE, failure(topic)));
  }

  /** There is a pause after a success, too: the coordinator may not know the topic yet. */
  void onEnded(String topic, Optional<String> failure, long nowMs) {
    put(
        topic,
        new Attempt(
            nowMs + PAUSE_MS,
            failure.map(why -> why.substring(0, Math.min(why.length(), MAX_FAILURE_CHARS)))));
  }

  private void put(String topic, Attempt attempt) {
    attempts.remove(topic);
    attempts.put(topic, attempt);
    if (attempts.size() > MAX_TOPICS) {
      attempts.remove(attempts.keySet().iterator().next());
    }
  }
}
