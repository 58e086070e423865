package io.gofka.metadata.node;

import io.gofka.metadata.command.AskToStop.Answer;
import java.util.OptionalLong;

/**
 * What a node that is about to stop makes of the answers of the active controller, and of missing
 * ones.
 *
 * <p>Confined to one thread, without I/O or clock; {@code nowMs} is monotonic.
 */
final class StopWait {
  /**
   * Time without an active controller after which the node no longer waits: the majority of the
   * controllers is gone, often because the whole cluster is being stopped.
   */
  static final long NO_CONTROLLER_MS = 15_000;

  private OptionalLong silentSinceMs = OptionalLong.empty();

  /** The active controller has answered. */
  Answer onAnswer(Answer answer) {
    silentSinceMs = OptionalLong.empty();
    return answer;
  }

  /**
   * The question has failed.
   *
   * @param askedMs when it was sent
   */
  Answer onFailure(String why, long askedMs, long nowMs) {
    if (silentSinceMs.isEmpty()) {
      silentSinceMs = OptionalLong.of(askedMs);
    }
    return nowMs - silentSinceMs.getAsLong() >= NO_CONTROLLER_MS
        ? Answer.GO
        : new Answer("no active controller answers: " + why);
  }
}
