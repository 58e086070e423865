package io.gofka.dashboard.feed;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** What one page shows. Shared by all browsers that have opened it with the same {@link Query}. */
public interface View {
  /**
   * The current state, without {@code null}. Called as often as its {@link ViewType} says; must not
   * block. Lists are sent again as a whole when they change, so long ones are better objects with
   * stable keys. The result must not be changed later.
   */
  JsonObject show();

  /**
   * For a view whose first look asks a question: completes, on the view's loop, when {@link #show}
   * has the answer or the failure.
   */
  default Future<Void> firstAnswer() {
    return Future.succeededFuture();
  }

  /** The last browser has closed it. */
  default void close() {}
}
