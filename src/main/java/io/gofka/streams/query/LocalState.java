package io.gofka.streams.query;

import io.gofka.streams.state.Store;
import io.vertx.core.Future;

/** The state of a task that runs on this instance, or its global tables. */
public interface LocalState {
  /**
   * On the loop. Completes there, when no batch that is being committed can change the answer;
   * fails when the task is closed first.
   */
  Future<Store> committed(Question question);

  /** On the loop. Whether another instance may have the task, and may have changed its state. */
  default boolean mayHaveMoved() {
    return false;
  }
}
