package io.gofka.tools.removal;

import io.gofka.common.TopicPartition;
import java.util.Map;

/** What a {@link RemovalRun} does with the cluster. All methods but {@link #stop} block. */
interface Steps {
  /** What a step has led to. */
  sealed interface Result {}

  /**
   * The cluster has accepted the change, or the wait is over for now.
   *
   * @param withCordon whether the controller has answered that the broker is cordoned
   */
  record Taken(boolean withCordon) implements Result {
    Taken() {
      this(false);
    }
  }

  /** The cluster was in that state already. */
  record Needless() implements Result {}

  /** The active controller finds the step unsafe, though the plan had no refusal. */
  record Unsafe(Refusal refusal) implements Result {}

  /** The cluster has no way to take the step. */
  record Unsupported(String why) implements Result {}

  /**
   * @param unmoved with the reasons
   * @param cancelled by {@link #stop}, or by another client
   */
  record Moved(int partitions, Map<TopicPartition, String> unmoved, boolean cancelled)
      implements Result {}

  /** Reads the cluster, and plans what is left to do. */
  RemovalPlan plan();

  /** Takes the plan's next step. */
  Result take(RemovalPlan plan) throws InterruptedException;

  /** Gives the broker back the cordon that an operator had set. */
  void restoreCordon(String directories);

  /** Gives the cluster time to change. */
  void pause() throws InterruptedException;

  /** Cancels the moves of a drain. From any thread. */
  void stop();
}
