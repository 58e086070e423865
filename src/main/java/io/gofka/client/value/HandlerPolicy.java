package io.gofka.client.value;

import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;

/**
 * A {@link FailurePolicy}.
 *
 * @param deadLetterTopic only for {@link End#DEAD_LETTER}
 * @param retries after the first try
 * @param noRetriesFor failures of these classes aren't tried again
 * @param backoff empty for the default pauses
 */
public record HandlerPolicy(
    End end,
    Optional<String> deadLetterTopic,
    int retries,
    List<Class<? extends Throwable>> noRetriesFor,
    Optional<BiFunction<Integer, Throwable, Duration>> backoff)
    implements FailurePolicy {
  private static final int DEFAULT_RETRIES = 3;

  /** Without a policy: a record is tried again until it succeeds, whatever its failure is. */
  public static final HandlerPolicy FOREVER =
      new HandlerPolicy(End.NONE, Optional.empty(), Integer.MAX_VALUE, List.of(), Optional.empty());

  /** What happens after the last retry. */
  public enum End {
    NONE,
    DEAD_LETTER,
    SKIP,
    STOP
  }

  public HandlerPolicy {
    noRetriesFor = List.copyOf(noRetriesFor);
  }

  /** The policies that users can choose. */
  public static HandlerPolicy of(End end, Optional<String> deadLetterTopic) {
    return new HandlerPolicy(
        end,
        deadLetterTopic,
        DEFAULT_RETRIES,
        List.of(GofkaException.BadData.class),
        Optional.empty());
  }

  /** What the rest of the client needs to know of a policy that it is given. */
  public static HandlerPolicy of(FailurePolicy policy) {
    if (Objects.requireNonNull(policy, "policy") instanceof HandlerPolicy ours) {
      return ours;
    }
    throw OwnTypes.refuse("FailurePolicy", "its methods, such as FailurePolicy.skip()");
  }

  @Override
  public FailurePolicy retries(int times) {
    requireEnd("retries");
    if (times < 0) {
      throw new IllegalArgumentException("a record can't be tried again " + times + " times");
    }
    return new HandlerPolicy(end, deadLetterTopic, times, noRetriesFor, backoff);
  }

  @Override
  public FailurePolicy noRetriesFor(Class<? extends Throwable> failure) {
    requireEnd("noRetriesFor");
    List<Class<? extends Throwable>> more = new ArrayList<>(noRetriesFor);
    more.add(Objects.requireNonNull(failure, "failure"));
    return new HandlerPolicy(end, deadLetterTopic, retries, more, backoff);
  }

  private void requireEnd(String method) {
    if (end == End.NONE) {
      throw new IllegalStateException(
          method + " needs a policy that gives up: deadLetter(topic), skip() or stop()");
    }
  }

  @Override
  public FailurePolicy backoff(BiFunction<Integer, Throwable, Duration> pause) {
    Objects.requireNonNull(pause, "pause");
    return new HandlerPolicy(end, deadLetterTopic, retries, noRetriesFor, Optional.of(pause));
  }

  /** The pause after a try, when each is twice as long as the one before. */
  public static Duration doubled(Duration first, Duration max, int attempt) {
    Duration pause = first;
    for (int i = 1; i < attempt && pause.compareTo(max) < 0; i++) {
      pause = pause.compareTo(max.dividedBy(2)) > 0 ? max : pause.multipliedBy(2);
    }
    return pause;
  }

  /** Whether a record whose handler has failed so many times is tried again. */
  public boolean triesAgain(int attempts, Throwable failure) {
    Throwable thrown = unwrapped(failure);
    return attempts <= retries && noRetriesFor.stream().noneMatch(type -> type.isInstance(thrown));
  }

  /** A checked exception comes out of {@code await()} in a wrapper. */
  public static Throwable unwrapped(Throwable failure) {
    boolean wrapper =
        failure instanceof CompletionException || failure instanceof ExecutionException;
    return wrapper && failure.getCause() != null ? unwrapped(failure.getCause()) : failure;
  }
}
