package io.gofka.coordinator.runtime;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.WarningInterval;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Limits the state that the coordinators of one kind have together on a broker, so that the same
 * heap can load it again. Confined to the coordinators' thread.
 *
 * <p>New keys, such as groups, offsets or transactional ids, are refused at the limit. What
 * existing keys need in order to go on working, such as members or open transactions, may grow by a
 * quarter of the limit more. A partition is always loaded whole. Keys above the limit, which a
 * broker has after it has taken over from another broker, don't use up that reserve. Neither do the
 * extensions of keys, so these may pass the limit by only half as much.
 *
 * <p>All kinds together have twice the limit, plus their reserves. Each kind announces what it uses
 * when that has changed noticeably. An announcement makes the other kinds measure, because their
 * state is also loaded and expires without any request.
 *
 * <p>Nothing is refused for the sake of {@link Spare} state. It has what the other state leaves of
 * the limit, and its oldest parts are dropped when that shrinks.
 *
 * <p>Measuring looks at all state, so it is done rarely; in between, what was admitted is added.
 */
public final class CoordinatorMemory {
  static final long MEASURE_INTERVAL_MS = 2_000;

  private static final long WARNING_INTERVAL_MS = 60_000;

  private final long limitBytes;
  private final long reserveBytes;
  private final Supplier<HeapUse> measure;
  private final LongConsumer announce;
  private final LongConsumer dropSpare;
  private final Map<String, Long> otherKinds = new TreeMap<>();
  private long availableBytes;
  private long announcedBytes;
  private HeapUse measured = HeapUse.NONE;
  private long admittedBytes;
  private long spareBytes;
  private long nextMeasureMs = Long.MIN_VALUE;
  private final WarningInterval warningInterval = new WarningInterval(WARNING_INTERVAL_MS);

  /** For a kind that is alone on its heap, and drops no spare state. */
  public CoordinatorMemory(long limitBytes, Supplier<HeapUse> measure) {
    this(limitBytes, measure, bytes -> {}, bytes -> {});
  }

  /**
   * @param measure the sum of {@link StateMachine#heapUse}
   * @param announce passes the used bytes to {@link #onOtherKind} of the other kinds
   * @param dropSpare frees so many bytes, after the step in which it is called
   */
  public CoordinatorMemory(
      long limitBytes, Supplier<HeapUse> measure, LongConsumer announce, LongConsumer dropSpare) {
    this.limitBytes = limitBytes;
    this.reserveBytes = limitBytes / 4;
    this.measure = measure;
    this.announce = announce;
    this.dropSpare = dropSpare;
    this.availableBytes = limitBytes;
  }

  void onPartitionLoaded() {
    nextMeasureMs = Long.MIN_VALUE;
  }

  void onOtherKind(String topic, long usedBytes, long nowMs) {
    otherKinds.put(topic, Math.min(usedBytes, limitBytes));
    long otherBytes = otherKinds.values().stream().mapToLong(Long::longValue).sum();
    availableBytes = Math.max(0, Math.min(limitBytes, 2 * limitBytes - otherBytes));
    if (nowMs >= nextMeasureMs) {
      measure(nowMs);
    }
    maybeDropSpare();
  }

  private void measure(long nowMs) {
    nextMeasureMs = nowMs + MEASURE_INTERVAL_MS;
    measured = measure.get();
    admittedBytes = 0;
    spareBytes = measured.spareBytes();
    announceChange();
  }

  private void announceChange() {
    long usedBytes = measured.totalBytes() + admittedBytes;
    if (Math.abs(usedBytes - announcedBytes) >= reserveBytes / 16) {
      announcedBytes = usedBytes;
      announce.accept(usedBytes);
    }
  }

  /** See {@link Step#tryAdmit}. */
  boolean tryAdmit(Step<?> step, String what, HeapUse more) {
    if (more.totalBytes() <= 0) {
      return true;
    }
    // Much of what was admitted may be gone already, such as transactions that have ended.
    boolean isTight = !fits(more) || (spareBytes > 0 && excessBytes() + more.totalBytes() > 0);
    if (step.nowMs() >= nextMeasureMs || (isTight && admittedBytes > reserveBytes / 16)) {
      measure(step.nowMs());
      if (availableBytes < limitBytes && !fits(more)) {
        announce.accept(announcedBytes); // The other kinds may have shrunk.
      }
    }
    if (fits(more)) {
      admittedBytes += more.totalBytes();
      announceChange();
      maybeDropSpare();
      return true;
    }
    if (warningInterval.tryBegin(step.nowMs())) {
      step.warn("Too little memory, " + refusal(what).getMessage());
    }
    return false;
  }

  /** What all state together has above the limit. */
  private long excessBytes() {
    return measured.totalBytes() + admittedBytes + spareBytes - availableBytes;
  }

  /** Frees more than is needed, because finding the oldest parts looks at all state. */
  private void maybeDropSpare() {
    if (spareBytes > 0 && excessBytes() > 0) {
      long bytes = Math.min(spareBytes, excessBytes() + reserveBytes / 8);
      spareBytes -= bytes;
      dropSpare.accept(bytes);
    }
  }

  private boolean fits(HeapUse more) {
    long addedBytes = admittedBytes + more.totalBytes();
    long extendedBytes = Math.min(measured.keyBytes(), availableBytes) + measured.extensionBytes();
    if (more.extensionBytes() > 0
        && extendedBytes + addedBytes - availableBytes > reserveBytes / 2) {
      return false;
    }
    long usedBytes = Math.min(extendedBytes, availableBytes) + measured.valueBytes();
    return usedBytes + addedBytes - availableBytes <= (more.keyBytes() > 0 ? 0 : reserveBytes);
  }

  ApiException refusal(String what) {
    return new ApiException(
        ErrorCode.POLICY_VIOLATION,
        "new "
            + what
            + " are refused: this broker's "
            + (availableBytes < limitBytes
                ? ((2 * limitBytes) >> 20) + " MB for groups, transactions and share state together"
                : (limitBytes >> 20) + " MB for them")
            + " are full. Reuse ids, let unused ids expire sooner, or give the broker a larger heap");
  }
}
