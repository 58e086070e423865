package io.gofka.client.connection;

import java.util.concurrent.Executor;

/**
 * Where a user's code gets its answers: a {@link VertxContext}, or one of {@link HostExecutors}.
 * Tasks run one at a time, in the order in which they were handed over.
 */
public interface UserContext extends Executor {
  /** Whether this thread runs one of its tasks. */
  boolean isCurrent();

  /** Runs it on this thread, which may block, with the class loader of the context. */
  void dispatch(Runnable task);
}
