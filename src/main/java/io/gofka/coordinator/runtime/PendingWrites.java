package io.gofka.coordinator.runtime;

import io.gofka.common.ErrorCode;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiConsumer;

/**
 * The writes on their way to the log, each with what has to be done after its outcome. The outcomes
 * come in the order of the writes. Part of {@link CoordinatorCore}.
 *
 * <p>A write is either committed or refused. If it is unknown whether records are in the log, the
 * whole state is dropped and loaded from the log.
 */
final class PendingWrites<R> {
  private sealed interface Write<R> {
    long writeId();
  }

  private record Records<R>(long writeId, Step.Outcome<R> outcome) implements Write<R> {}

  private record Marker<R>(long writeId, BiConsumer<Step<R>, Written> outcome)
      implements Write<R> {}

  private final Deque<Write<R>> writes = new ArrayDeque<>();
  private long nextWriteId;

  int size() {
    return writes.size();
  }

  /**
   * @return the id with which the outcome has to be reported
   */
  long begin(Step.Outcome<R> outcome) {
    long writeId = nextWriteId++;
    writes.add(new Records<>(writeId, outcome));
    return writeId;
  }

  /** Like {@link #begin}; the outcome has to be reported with {@link #onMarkerOutcome}. */
  long beginMarker(BiConsumer<Step<R>, Written> outcome) {
    long writeId = nextWriteId++;
    writes.add(new Marker<>(writeId, outcome));
    return writeId;
  }

  /** The id of the latest write; -1 when there was none. */
  long lastWriteId() {
    return nextWriteId - 1;
  }

  /** The id of the earliest write without an outcome, or of the next one if there is none. */
  long firstWriteId() {
    return writes.isEmpty() ? nextWriteId : writes.peekFirst().writeId();
  }

  void onAppended(Step<R> step, long writeId) {
    ((Records<R>) take(writeId)).outcome.committed(step);
  }

  void onRefused(Step<R> step, long writeId, ErrorCode error) {
    ((Records<R>) take(writeId)).outcome.refused(step, error);
  }

  void onMarkerOutcome(Step<R> step, long writeId, Written written) {
    ((Marker<R>) take(writeId)).outcome.accept(step, written);
  }

  private Write<R> take(long writeId) {
    Write<R> first = writes.pollFirst();
    if (first == null || first.writeId() != writeId) {
      throw new IllegalStateException(
          "the outcome of write " + writeId + " came out of order, " + first + " is first");
    }
    return first;
  }
}
