package io.gofka.client.consume.order;

import java.util.OptionalLong;

/** Puts together what a handler gets next: single records, or lists. */
interface NextTask {
  /** What a free handler gets now; null for nothing. Also called while no handler is free. */
  HandlerTask next(boolean handlerIsFree, long nowMs);

  /** When {@link #next} may have something that it hasn't got now. */
  default OptionalLong nextMs() {
    return OptionalLong.empty();
  }

  /** A partition is about to move: its records wait for no others. */
  default void onMoving(PartitionStay stay) {}

  /** A partition has moved, or is paused: its records aren't handed over any more. */
  default void onMoved(PartitionStay stay) {}

  /** A list that is being gathered waits for no more records. */
  default void hurry() {}
}
