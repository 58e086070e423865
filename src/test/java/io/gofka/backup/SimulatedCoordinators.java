package io.gofka.backup;

import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.HoldCommitsRequest;
import io.gofka.protocol.message.HoldCommitsResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/**
 * A model of holds, written from the request's schema. Broker n coordinates partition n of {@code
 * __transaction_state}.
 */
final class SimulatedCoordinators {
  static final int COUNT = 2;

  private static final long LEASE_MS = 2_000;

  private record Hold(long id, long untilMs) {}

  /** What every broker answers; NONE for a cluster that holds. */
  ErrorCode refusal = ErrorCode.NONE;

  /** Writes the markers that a coordinator's decided transactions lack. */
  IntConsumer finishMarkers = coordinator -> {};

  int granted;

  private final LongSupplier nowMs;
  private final Map<Integer, Hold> holds = new HashMap<>();

  SimulatedCoordinators(LongSupplier nowMs) {
    this.nowMs = nowMs;
  }

  boolean holds(int coordinator) {
    return holds.containsKey(coordinator) && nowMs.getAsLong() < holds.get(coordinator).untilMs;
  }

  /** The next coordinator knows nothing of a hold. */
  void failOver(int coordinator) {
    holds.remove(coordinator);
  }

  HoldCommitsResponse answer(int broker, HoldCommitsRequest request) {
    if (refusal != ErrorCode.NONE) {
      return new HoldCommitsResponse().errorCode(refusal.code());
    }
    boolean isHeld =
        request.releases()
            ? holds(broker) && holds.get(broker).id == request.holdId()
            : !holds(broker);
    if (isHeld && request.releases()) {
      holds.remove(broker);
    } else if (isHeld) {
      granted++;
      holds.put(broker, new Hold(request.holdId(), nowMs.getAsLong() + LEASE_MS));
      finishMarkers.accept(broker);
    }
    return new HoldCommitsResponse()
        .partitionCount(COUNT)
        .held(isHeld ? List.of(broker) : List.of());
  }
}
