package io.gofka.streams.query;

import io.gofka.streams.state.StoredState;
import io.vertx.core.Future;

/** The state that an instance has itself. */
public interface LocalState {
  /**
   * On the loop, for state that is {@linkplain QueryRouter#onReadable readable}. Completes there,
   * when no batch that is being committed can change the answer; fails when the task is closed
   * first.
   */
  Future<StoredState> committed(Question question);
}
