package io.gofka.client;

import io.gofka.client.value.HandlerPolicy;
import io.gofka.client.value.TopicNames;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * What to do with a record whose handler fails: try again three times, after 200 ms, then twice as
 * long each time up to 30 s; then what the name says. Can't be changed: each method returns a new
 * one.
 *
 * <p>While a record is tried again, those that must keep their order behind it wait; others go on.
 * A {@link Codec} that fails temporarily uses up no tries.
 */
public interface FailurePolicy {
  /**
   * Sends it to this topic, as it was, and goes on once it is there. Its headers tell where it came
   * from and why it failed: {@code dead-letter-topic}, {@code -partition}, {@code -offset}, {@code
   * -reason}. The topic must exist when the consumer starts; a pattern leaves it out.
   *
   * <p>A letter that is too large for the topic gets an empty value, and if that isn't enough, an
   * empty key and none of the record's headers; {@code dead-letter-omitted} names what is missing.
   * The client refuses to send a letter with such a value back to a topic where its record has
   * failed. A record that is a dead letter itself isn't sent to a topic that it is in or has come
   * through.
   *
   * <p>A dead letter that fails at another consumer keeps the headers of its first and its last
   * failure, and {@code dead-letter-path} lists the topics on its way. A letter that you send back
   * starts with an empty path.
   *
   * <p>If a letter can't be stored for another reason than its size, it is tried again with the
   * default pauses. Its record isn't done until then.
   */
  static FailurePolicy deadLetter(String topic) {
    return HandlerPolicy.of(HandlerPolicy.End.DEAD_LETTER, Optional.of(TopicNames.check(topic)));
  }

  /** Logs it, and goes on. */
  static FailurePolicy skip() {
    return HandlerPolicy.of(HandlerPolicy.End.SKIP, Optional.empty());
  }

  /** Stops the consumer before the record; {@link RunningConsumer#closed()} fails. */
  static FailurePolicy stop() {
    return HandlerPolicy.of(HandlerPolicy.End.STOP, Optional.empty());
  }

  /**
   * Never gives up, as a consumer without a policy; for a {@link #backoff(Duration) backoff} of
   * your own. {@link #retries} and {@link #noRetriesFor} throw an {@link IllegalStateException}.
   */
  static FailurePolicy retryForever() {
    return HandlerPolicy.FOREVER;
  }

  /** Pauses so long between two tries. No pause costs the membership, or holds up closing. */
  default FailurePolicy backoff(Duration pause) {
    return backoff(pause, pause);
  }

  /** Pauses for {@code first}, then twice as long each time, up to {@code max}. */
  default FailurePolicy backoff(Duration first, Duration max) {
    if (first.isNegative()) {
      throw new IllegalArgumentException("a pause can't be negative: " + first);
    }
    if (max.compareTo(first) < 0 || (first.isZero() && !max.isZero())) {
      throw new IllegalArgumentException(
          "pauses can't begin with " + first + " and double up to " + max);
    }
    return backoff((attempt, failure) -> HandlerPolicy.doubled(first, max, attempt));
  }

  /**
   * Pauses for as long as a function says. It is called on a thread of the client, and must not
   * block. If it throws, or returns {@code null} or a negative time, that is logged, and the
   * default pause applies.
   *
   * @param pause gets the number of the try that has failed, from 1 on, and its failure
   */
  default FailurePolicy backoff(BiFunction<Integer, Throwable, Duration> pause) {
    throw new UnsupportedOperationException("this policy has no backoff");
  }

  /** Tries so many times again; 0 is never. */
  FailurePolicy retries(int times);

  /**
   * Doesn't try again if the handler throws this class. A policy that gives up never retries {@link
   * GofkaException.BadData}, unless the handler wraps it in another exception.
   */
  FailurePolicy noRetriesFor(Class<? extends Throwable> failure);
}
