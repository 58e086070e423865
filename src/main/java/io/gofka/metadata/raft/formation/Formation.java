package io.gofka.metadata.raft.formation;

import io.gofka.metadata.raft.NodeStatus;
import java.util.List;

/**
 * Decides what a controller with an empty metadata directory does. It asks other nodes for their
 * status, in rounds, until it emits {@link FormationEffect.Form} or {@link FormationEffect.Join};
 * that is the last effect.
 *
 * <p>Confined to one thread, without I/O or clock; times are monotonic ms.
 */
public interface Formation {
  /** Time for which a majority waits for the missing controllers. */
  long PATIENCE_MS = 2_000;

  /** Time between two rounds. */
  long ROUND_MS = 200;

  /** A node without an answer in this time counts as missing in this round. */
  long ANSWER_TIMEOUT_MS = 1_000;

  /**
   * Replaces {@link #ANSWER_TIMEOUT_MS} once an answer has come too late. Each question needs a new
   * connection, so with a slow name server or processor, every answer would come too late.
   */
  long SLOW_ANSWER_TIMEOUT_MS = 8_000;

  /** To be called at the start, and at each {@link #nextDeadlineMs}. */
  List<FormationEffect> onTick(long nowMs);

  /** When {@link #onTick} must be called next. */
  long nextDeadlineMs();

  /**
   * A node has sent its status.
   *
   * @param peer the key of that node in {@link FormationEffect.AskAll}
   */
  List<FormationEffect> onAnswer(int ofRound, String peer, NodeStatus status, long nowMs);

  /**
   * A node has not answered.
   *
   * @param why the reason, for the log
   */
  List<FormationEffect> onNoAnswer(int ofRound, String peer, String why, long nowMs);
}
