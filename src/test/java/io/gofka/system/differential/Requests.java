package io.gofka.system.differential;

import java.util.List;

/**
 * The actions of a family. Each sequence has one instance for Kafka and one for Gofka, so fields
 * can hold the ids and epochs that this cluster has returned.
 *
 * <p>An action takes all its choices from the session's {@link Draw}, and never branches on the
 * value of an id. It must work after any other actions, because shrinking removes steps. If the
 * cluster goes on working after an answer, the action waits until that work is done.
 */
interface Requests {
  /**
   * @param weight how often the action is drawn, relative to the others
   */
  record Action(int weight, Runnable body) {}

  List<Action> actions();

  /** Runs before the first step. */
  default void prepare() {}

  /** Undoes what later sequences could see. The session deletes topics and ACLs itself. */
  default void cleanUp() {}
}
