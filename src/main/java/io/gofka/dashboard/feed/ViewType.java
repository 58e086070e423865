package io.gofka.dashboard.feed;

import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Permission;
import java.util.function.Function;

/**
 * A kind of {@link View}.
 *
 * @param name what browsers open it by
 * @param access what it shows: {@link Access#FIGURES} or {@link Access#RECORDS}
 * @param permission what a logged-in user needs
 * @param personal whether its content depends on who looks
 * @param everyMs time between two looks at its state
 * @param opener throws {@link IllegalArgumentException} for a query that makes no sense; the
 *     message is shown to the user
 */
public record ViewType(
    String name,
    Access access,
    Permission permission,
    boolean personal,
    long everyMs,
    Function<Query, View> opener) {
  /** For what people watch happen. */
  public static final long FAST_MS = 250;

  /** For figures. */
  public static final long SLOW_MS = 1_000;

  /** A view that is the same for all who may see it. */
  public static ViewType shared(
      String name, Permission permission, long everyMs, Function<Query, View> opener) {
    return new ViewType(name, Access.FIGURES, permission, false, everyMs, opener);
  }

  /** A view that is opened for each user, and shows only what {@link Query#caller} may see. */
  public static ViewType personal(
      String name, Permission permission, long everyMs, Function<Query, View> opener) {
    return new ViewType(name, Access.FIGURES, permission, true, everyMs, opener);
  }

  /** This view shows the content of records. */
  public ViewType withRecords() {
    return new ViewType(name, Access.RECORDS, permission, personal, everyMs, opener);
  }
}
