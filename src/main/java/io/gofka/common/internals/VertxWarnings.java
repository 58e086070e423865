package io.gofka.common.internals;

import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.impl.MessageConsumerImpl;
import io.vertx.core.internal.VertxInternal;
import java.util.function.Consumer;

/** Lets Gofka decide about events that Vert.x would log by itself. */
public final class VertxWarnings {
  /** Logs an error when a connection breaks before it has an exception handler. */
  public static final String CONNECTION_LOGGER = "io.vertx.core.net.impl.ConnectionBase";

  /** Logs an error when a browser leaves the dashboard without saying so, as on each reload. */
  public static final String BRIDGE_LOGGER =
      "io.vertx.ext.web.handler.sockjs.impl.EventBusBridgeImpl";

  /** An event that is still running on a thread, and has exceeded its time limit. */
  public record LongEvent(Thread thread, long durationNanos, long limitNanos) {}

  private VertxWarnings() {}

  /** Replaces the warning about a blocked thread. */
  public static void onLongEvent(Vertx vertx, Consumer<LongEvent> handler) {
    ((VertxInternal) vertx)
        .blockedThreadChecker()
        .setThreadBlockedHandler(
            event ->
                handler.accept(
                    new LongEvent(event.thread(), event.duration(), event.maxExecTime())));
  }

  /** Replaces the warning about a message that a full or unregistered consumer discards. */
  public static void onDiscard(MessageConsumer<?> consumer, Runnable handler) {
    if (consumer instanceof MessageConsumerImpl<?> actual) {
      actual.discardHandler(message -> handler.run());
    }
  }
}
