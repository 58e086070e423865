package io.gofka.client.consume;

import io.gofka.client.Delivery;
import io.gofka.client.connection.UserContext;
import io.gofka.client.consume.order.Task;
import io.gofka.client.observe.Metric;
import io.gofka.client.observe.Observation;
import io.gofka.client.observe.Span;
import io.gofka.client.queue.AckType;
import io.gofka.client.value.PreparedSteps;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.Loggers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow.Subscriber;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;

/**
 * Hands records to a subscriber, on its context: as many as it asks for, each until it is
 * acknowledged.
 */
final class Deliveries<T> implements Handlers {
  private static final Logger LOG = Loggers.of(Deliveries.class);

  private final Subscriber<? super Delivery<T>> subscriber;
  private final Items<T> items;
  private final Shell shell;
  private final UserContext context;
  private final Relay<Task> toSubscriber;
  private final PreparedSteps inOrder;

  /** Only on the subscriber's context, except that a cancellation may come from anywhere. */
  private volatile boolean ended;

  private Subscription subscription;

  Deliveries(
      UserContext context,
      Subscriber<? super Delivery<T>> subscriber,
      Items<T> items,
      Shell shell) {
    this.context = context;
    this.subscriber = subscriber;
    this.items = items;
    this.shell = shell;
    this.inOrder = new PreparedSteps(context);
    this.toSubscriber = new Relay<>(context, this::deliver);
  }

  void onSubscribe(Subscription given) {
    subscription = given;
    subscriber.onSubscribe(given);
  }

  @Override
  public void begin(Task task) {
    toSubscriber.pass(task);
  }

  private void deliver(List<Task> tasks) {
    for (Task task : tasks) {
      if (ended) {
        return;
      }
      CompletableFuture<?> ready = items.prepare(task);
      inOrder.run(
          ready,
          () -> {
            if (!ended) {
              deliver(new Waiting(task, task.stored()));
            }
          });
    }
  }

  @SuppressWarnings("CatchingThrowable")
  private void deliver(Waiting delivery) {
    Span.Scope span = delivery.observation.span().enter();
    try (span) {
      subscriber.onNext(delivery);
    } catch (Throwable failure) { // Reactive Streams §2.13: such a subscriber has cancelled.
      LOG.error("a subscriber has thrown an exception, and gets no more records", failure);
      subscription.cancel();
    }
  }

  /** Nothing is delivered any more. */
  void cancel() {
    ended = true;
  }

  /** Tells the subscriber that nothing more comes, unless it has cancelled. */
  void end(Optional<Throwable> failure) {
    context.execute(
        () -> {
          if (!ended) {
            ended = true;
            failure.ifPresentOrElse(subscriber::onError, subscriber::onComplete);
          }
        });
  }

  private final class Waiting implements Delivery<T> {
    private final Task task;
    private final T item;
    private final Observation observation;
    private final AtomicBoolean acknowledged = new AtomicBoolean();

    Waiting(Task task, List<StoredRecord> records) {
      this.task = task;
      this.item = items.of(records);
      this.observation = shell.observer().process(records);
    }

    @Override
    public T item() {
      return item;
    }

    @Override
    public void ack() {
      if (acknowledged.compareAndSet(false, true)) {
        observation.end(null);
        shell.outcomes().accept(new Outcome(task, task.size(), Optional.empty()));
      }
    }

    @Override
    public void release() {
      endInQueue(AckType.RELEASE, Delivery.super::release);
    }

    @Override
    public void reject() {
      endInQueue(AckType.REJECT, Delivery.super::reject);
    }

    private void endInQueue(AckType type, Runnable inGroup) {
      if (!(shell instanceof QueueShell queue)) {
        inGroup.run();
      } else if (acknowledged.compareAndSet(false, true)) {
        if (type == AckType.RELEASE) {
          observation.add(Metric.CONSUMER_RETRIES, 1);
        } else {
          observation.add(Metric.CONSUMER_SKIPPED, task.size());
        }
        observation.end(null);
        queue.acknowledge(task, type);
      }
    }

    @Override
    public void renew() {
      if (shell instanceof QueueShell queue && !acknowledged.get()) {
        queue.acknowledge(task, AckType.RENEW);
      }
    }

    @Override
    public int deliveryCount() {
      return task.deliveryCount();
    }

    @Override
    public String toString() {
      return (acknowledged.get() ? "acknowledged: " : "not acknowledged: ") + item;
    }
  }
}
