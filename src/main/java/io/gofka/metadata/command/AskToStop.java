package io.gofka.metadata.command;

import io.gofka.platform.bus.WaitingRequest;

/**
 * Asks the active controller whether a node may stop now. It is told so only when no other node is
 * about to stop whose absence would add to the harm. The permission lasts a few seconds.
 *
 * @param nodeId name of the node
 */
public record AskToStop(String nodeId, Kind kind) {
  /** Longest time that a node waits until it may stop. */
  public static final int MAX_WAIT_MS = 300_000;

  /** What is asked for. */
  public enum Kind {
    /** The permission, for which other nodes then wait. */
    PERMIT,
    /** Only whether it could be had now. That changes nothing for a node that asks for one. */
    ADVICE
  }

  /**
   * The answer.
   *
   * @param obstacle why the node should wait, as a sentence without the full stop; empty when it
   *     may stop
   */
  public record Answer(String obstacle) {
    public static final Answer GO = new Answer("");

    public boolean mayStop() {
      return obstacle.isEmpty();
    }
  }

  /**
   * Waits until this node may stop, and for at most {@code maxWaitMs}; then the answer is the
   * obstacle that remains.
   */
  public record Await(int maxWaitMs, Kind kind) implements WaitingRequest {}

  /**
   * The process has been told to stop. If that follows an advice, waits for the permission, for the
   * rest of the time for which the advice was asked.
   */
  public record Stopping() implements WaitingRequest {
    @Override
    public int maxWaitMs() {
      return MAX_WAIT_MS;
    }
  }

  /** Asks what the stop of this node does that no waiting prevents. */
  public record Harm() {}
}
