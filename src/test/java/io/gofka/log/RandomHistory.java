package io.gofka.log;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.support.Seeds;
import java.io.IOException;
import java.util.Random;
import java.util.function.LongFunction;

/** What happens to a log, step by step; a function of a seed. */
public abstract class RandomHistory {
  /** The time of day (ms) at which all begin. */
  public static final long START = 1_700_000_000_000L;

  public final Random random;
  public final Encounters met = new Encounters();

  private final int steps;
  private int step;

  public RandomHistory(long seed, int steps) {
    this.random = new Random(seed);
    this.steps = steps;
  }

  /** How far it has come. */
  public final int step() {
    return step;
  }

  /** Something happens. */
  public abstract void happen() throws IOException;

  /** After the last step. */
  public abstract void finish() throws IOException;

  private void run() throws IOException {
    for (step = 0; step < steps; step++) {
      happen();
    }
    finish();
  }

  /** So many histories, and all that they have met with. */
  public record Run(int histories, Encounters met) {
    /**
     * @param least how often each must have met with it, on the average
     */
    public void assertMoreThan(double least, String what) {
      met.assertMoreThan(least * histories, what);
    }
  }

  /** Runs the history of each seed. The result counts only the fixed seeds. */
  @CanIgnoreReturnValue
  public static Run runAll(Seeds seeds, LongFunction<? extends RandomHistory> ofSeed) {
    Encounters met = new Encounters();
    for (long seed : seeds) {
      RandomHistory history = ofSeed.apply(seed);
      try {
        history.run();
      } catch (IOException | RuntimeException | Error failure) {
        throw new AssertionError("step " + history.step() + ": " + failure, failure);
      }
      if (seeds.isFixed(seed)) {
        met.addAll(history.met);
      }
    }
    return new Run(seeds.count(), met);
  }
}
