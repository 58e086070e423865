package io.gofka.coordinator.transaction;

import io.gofka.common.ApiException;
import io.gofka.coordinator.runtime.Deadlines;
import io.gofka.coordinator.runtime.Step;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Requests that wait until the markers of a transaction are written, or a {@link CommitHold} ends.
 * That usually takes milliseconds; a client that is told to try again would wait much longer. Part
 * of {@link TransactionCoordinator}.
 */
final class WaitingRequests {
  /** After this time a request is answered anyway: a partition may have no leader for long. */
  static final int MAX_WAIT_MS = 500;

  /** For one transactional id; each shard of each broker may have a question. */
  static final int MAX_WAITING = 1_000;

  /** A part of the work for a request. It may throw {@link ApiException} to refuse the request. */
  interface Continuation {
    void run(Step<TransactionRecord> step);

    default void runFor(Step<TransactionRecord> step, long requestId) {
      try {
        run(step);
      } catch (ApiException refused) {
        step.refuse(requestId, refused);
      }
    }
  }

  private record Key(String transactionalId, long requestId) {}

  private record Waiting(Continuation whenEnded, Continuation whenLate) {}

  private final Map<String, Map<Long, Waiting>> waiting = new HashMap<>();
  private final Deadlines<Key> deadlines = new Deadlines<>();

  /** Exactly one of the two continuations is run. */
  void add(
      Step<TransactionRecord> step,
      String id,
      long requestId,
      Continuation whenEnded,
      Continuation whenLate) {
    Map<Long, Waiting> ofId = waiting.computeIfAbsent(id, _ -> new LinkedHashMap<>());
    if (ofId.size() >= MAX_WAITING) {
      whenLate.runFor(step, requestId);
      return;
    }
    ofId.put(requestId, new Waiting(whenEnded, whenLate));
    deadlines.arm(new Key(id, requestId), step.nowMs() + MAX_WAIT_MS);
  }

  /**
   * The transaction or the hold has ended: the id's requests continue in the order of their
   * arrival.
   */
  void onEnded(Step<TransactionRecord> step, String id) {
    Map<Long, Waiting> ofId = waiting.remove(id);
    if (ofId != null) {
      ofId.forEach(
          (requestId, request) -> {
            deadlines.cancel(new Key(id, requestId));
            request.whenEnded.runFor(step, requestId);
          });
    }
  }

  OptionalLong nextDeadlineMs() {
    return deadlines.next();
  }

  void onTick(Step<TransactionRecord> step) {
    for (Key late : deadlines.pollAllDue(step.nowMs())) {
      Map<Long, Waiting> ofId = waiting.get(late.transactionalId);
      Waiting request = ofId.remove(late.requestId);
      if (ofId.isEmpty()) {
        waiting.remove(late.transactionalId);
      }
      request.whenLate.runFor(step, late.requestId);
    }
  }
}
