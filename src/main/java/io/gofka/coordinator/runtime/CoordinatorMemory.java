package io.gofka.coordinator.runtime;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.util.function.LongSupplier;

/**
 * Limits the state that the coordinators of one kind have together on a broker. Only new keys, such
 * as groups or transactional ids, are refused: those that exist go on working, and a partition is
 * always loaded whole. Confined to the coordinators' thread.
 *
 * <p>Measuring looks at all state, so it is done rarely; in between, what was admitted is added.
 */
public final class CoordinatorMemory {
  static final long MEASURE_INTERVAL_MS = 2_000;

  private static final long WARNING_INTERVAL_MS = 60_000;

  private final long limitBytes;
  private final LongSupplier measure;
  private long bytes;
  private long nextMeasureMs = Long.MIN_VALUE;
  private long nextWarningMs = Long.MIN_VALUE;

  /**
   * @param measure the sum of {@link StateMachine#heapBytes}
   */
  public CoordinatorMemory(long limitBytes, LongSupplier measure) {
    this.limitBytes = limitBytes;
    this.measure = measure;
  }

  /** See {@link Step#admit}. */
  void admit(Step<?> step, String what, long moreBytes) {
    if (step.nowMs() >= nextMeasureMs) {
      nextMeasureMs = step.nowMs() + MEASURE_INTERVAL_MS;
      bytes = measure.getAsLong();
    }
    if (bytes + moreBytes <= limitBytes) {
      bytes += moreBytes;
      return;
    }
    String why =
        "new "
            + what
            + " are refused: this broker's "
            + (limitBytes >> 20)
            + " MB for them are full. Reuse their ids, let unused ones expire sooner, or give the broker a larger heap";
    if (step.nowMs() >= nextWarningMs) {
      nextWarningMs = step.nowMs() + WARNING_INTERVAL_MS;
      step.warn("Too little memory, " + why);
    }
    throw new ApiException(ErrorCode.POLICY_VIOLATION, why);
  }
}
