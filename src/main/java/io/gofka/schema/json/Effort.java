package io.gofka.schema.json;

import java.util.function.Supplier;

/**
 * What is left of the work that one call may do, in steps of about one character read. It belongs
 * to the thread, because the validator hands no context to patterns.
 */
final class Effort {
  private static final long MIN_STEPS = 2_000_000;
  private static final long STEPS_PER_BYTE = 1_000;
  private static final long MAX_STEPS = 100_000_000;
  private static final ThreadLocal<Effort> CURRENT = new ThreadLocal<>();

  /** An error, so that the validator doesn't catch it. */
  private static final class Exhausted extends Error {
    private static final long serialVersionUID = 1;
  }

  private long left;

  private Effort(long inputBytes) {
    left = Math.min(MAX_STEPS, MIN_STEPS + STEPS_PER_BYTE * inputBytes);
  }

  static <T> T bounded(long inputBytes, Supplier<T> work, Supplier<T> ifTooComplex) {
    CURRENT.set(new Effort(inputBytes));
    try {
      return work.get();
    } catch (Exhausted | StackOverflowError e) { // Patterns and cycles of $ref recurse.
      return ifTooComplex.get();
    } finally {
      CURRENT.remove();
    }
  }

  static Effort current() {
    return CURRENT.get();
  }

  void spend(long steps) {
    left -= steps;
    if (left < 0) {
      throw new Exhausted();
    }
  }
}
