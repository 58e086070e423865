package io.gofka.client.consume;

import io.gofka.client.ConsumerEvent;
import io.gofka.client.ConsumerEvent.Assigned;
import io.gofka.client.ConsumerEvent.Failed;
import io.gofka.client.ConsumerEvent.Missed;
import io.gofka.client.ConsumerEvent.Revoked;
import io.gofka.client.ConsumerEvent.Stuck;
import io.gofka.client.NotAcknowledged;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.UserContext;
import io.gofka.client.consume.order.HandlerFailure;
import io.gofka.client.observe.ConsumerObserver;
import io.gofka.client.observe.Metric;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.common.ApiException;
import io.gofka.common.Loggers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Logs what happens to a consumer, and tells its listener on the context of the handlers. */
final class ConsumerEvents {
  private static final Logger LOG = Loggers.of(ConsumerEvents.class);

  private final ClientLoop loop;
  private final ConsumerObserver observer;
  private final String name;
  private final UserContext context;
  private final Optional<Consumer<ConsumerEvent>> listener;

  /**
   * @param name of the consumer in the log, such as "queue charging"
   */
  ConsumerEvents(
      ClientLoop loop,
      ConsumerObserver observer,
      String name,
      UserContext context,
      Optional<Consumer<ConsumerEvent>> listener) {
    this.loop = loop;
    this.observer = observer;
    this.name = name;
    this.context = context;
    this.listener = listener;
  }

  ConsumerObserver observer() {
    return observer;
  }

  /** Completes on the client's loop when the listener has returned, also when it has failed. */
  Future<Void> tell(ConsumerEvent event) {
    log(event);
    if (event instanceof ConsumerEvent.Assigned || event instanceof ConsumerEvent.Revoked) {
      observer.meters().add(Metric.CONSUMER_REBALANCES, 1);
    } else if (event instanceof Missed missed) {
      observer.meters().add(Metric.CONSUMER_MISSED, missed.nextOffset() - missed.offset());
    }
    if (listener.isEmpty()) {
      return Future.succeededFuture();
    }
    Promise<Void> told = Promise.promise();
    context.execute(
        () -> {
          call(listener.get(), event);
          loop.context().runOnContext(over -> told.complete());
        });
    return told.future();
  }

  /** Also logs what the policy does with the record. */
  void tell(HandlerFailure failure, HandlerPolicy policy) {
    tell(
        new Failed(
            ConsumerShell.publicName(failure.partition()),
            failure.offset(),
            failure.attempt(),
            failure.cause()));
    switch (failure.next()) {
      case SKIP -> {
        observer.meters().add(Metric.CONSUMER_SKIPPED, 1);
        LOG.warn("{}: {}@{} is skipped", name, failure.partition(), failure.offset());
      }
      case DEAD_LETTER -> {
        observer.meters().add(Metric.CONSUMER_DEAD_LETTERS, 1);
        LOG.warn(
            "{}: {}@{} goes to {}",
            name,
            failure.partition(),
            failure.offset(),
            policy.deadLetterTopic().orElseThrow());
      }
      case TRY_AGAIN, ONE_BY_ONE -> observer.meters().add(Metric.CONSUMER_RETRIES, 1);
      case STOP, MOVES -> {}
    }
  }

  /** A broker's refusal is one line, since its stack trace would tell the user nothing. */
  void logStop(Throwable cause) {
    if (cause instanceof ApiException) {
      String text = String.valueOf(cause.getMessage());
      LOG.error("{}. The consumer stops.", text.startsWith(name + ":") ? text : name + ": " + text);
    } else {
      LOG.error("{}: the consumer stops", name, cause);
    }
  }

  @SuppressWarnings("CatchingThrowable")
  private void call(Consumer<ConsumerEvent> told, ConsumerEvent event) {
    try {
      told.accept(event);
    } catch (Throwable failure) { // The partition has to move all the same.
      LOG.error("{}: the listener has failed at: {}", name, event, failure);
    }
  }

  private void log(ConsumerEvent event) {
    switch (event) {
      case Failed failed
          when failed.attempt() == 1 && !(failed.cause() instanceof NotAcknowledged) ->
          LOG.warn("{}: {}", name, event, failed.cause());
      case Failed _, Missed _, Stuck _ -> LOG.warn("{}: {}", name, event);
      case Assigned _, Revoked _ -> LOG.info("{}: {}", name, event);
    }
  }
}
