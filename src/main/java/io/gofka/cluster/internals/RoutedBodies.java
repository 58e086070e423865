package io.gofka.cluster.internals;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.impl.RoutingContextInternal;

/** Hands a body that was read without Vert.x's body handler to the routes of Vert.x. */
public final class RoutedBodies {
  private RoutedBodies() {}

  public static void set(RoutingContext context, Buffer body) {
    ((RoutingContextInternal) context)
        .visitHandler(RoutingContextInternal.BODY_HANDLER)
        .setBody(body);
  }
}
