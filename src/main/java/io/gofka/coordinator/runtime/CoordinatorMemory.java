package io.gofka.coordinator.runtime;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.util.function.Supplier;

/**
 * Limits the state that the coordinators of one kind have together on a broker, so that the same
 * heap can load it again. Confined to the coordinators' thread.
 *
 * <p>New keys, such as groups, offsets or transactional ids, are refused at the limit. What
 * existing keys need in order to go on working, such as members or open transactions, may grow by a
 * quarter of the limit more. A partition is always loaded whole. Keys above the limit, which a
 * broker has after it has taken over from another broker, don't use up that reserve.
 *
 * <p>Measuring looks at all state, so it is done rarely; in between, what was admitted is added.
 */
public final class CoordinatorMemory {
  static final long MEASURE_INTERVAL_MS = 2_000;

  private static final long WARNING_INTERVAL_MS = 60_000;

  private final long limitBytes;
  private final long reserveBytes;
  private final Supplier<HeapUse> measure;
  private HeapUse measured = HeapUse.NONE;
  private long admittedBytes;
  private long nextMeasureMs = Long.MIN_VALUE;
  private long nextWarningMs = Long.MIN_VALUE;

  /**
   * @param measure the sum of {@link StateMachine#heapUse}
   */
  public CoordinatorMemory(long limitBytes, Supplier<HeapUse> measure) {
    this.limitBytes = limitBytes;
    this.reserveBytes = limitBytes / 4;
    this.measure = measure;
  }

  /** See {@link Step#tryAdmit}. */
  boolean tryAdmit(Step<?> step, String what, HeapUse more) {
    if (more.totalBytes() <= 0) {
      return true;
    }
    // Much of what was admitted may be gone already, such as transactions that have ended.
    if (step.nowMs() >= nextMeasureMs || (!fits(more) && admittedBytes > reserveBytes / 16)) {
      nextMeasureMs = step.nowMs() + MEASURE_INTERVAL_MS;
      measured = measure.get();
      admittedBytes = 0;
    }
    if (fits(more)) {
      admittedBytes += more.totalBytes();
      return true;
    }
    if (step.nowMs() >= nextWarningMs) {
      nextWarningMs = step.nowMs() + WARNING_INTERVAL_MS;
      step.warn("Too little memory, " + refusal(what).getMessage());
    }
    return false;
  }

  private boolean fits(HeapUse more) {
    long usedBytes =
        Math.min(measured.keyBytes(), limitBytes) + measured.valueBytes() + admittedBytes;
    return usedBytes + more.totalBytes() - limitBytes <= (more.keyBytes() > 0 ? 0 : reserveBytes);
  }

  ApiException refusal(String what) {
    return new ApiException(
        ErrorCode.POLICY_VIOLATION,
        "new "
            + what
            + " are refused: this broker's "
            + (limitBytes >> 20)
            + " MB for them are full. Reuse ids, let unused ids expire sooner, or give the broker a larger heap");
  }
}
