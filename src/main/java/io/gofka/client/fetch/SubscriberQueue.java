package io.gofka.client.fetch;

import io.gofka.client.connection.UserContext;
import io.gofka.client.value.CodecWaits;
import io.gofka.client.value.PreparedSteps;
import io.smallrye.mutiny.helpers.Subscriptions;
import io.smallrye.mutiny.subscription.MultiSubscriber;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Hands items to a subscriber on its context, as many as it asks for. They come in bulk from
 * another event loop, so that a change of threads isn't needed for each item.
 *
 * <p>May be called from any thread. The queue itself is only touched on the subscriber's context;
 * its size is the business of the {@link Source}.
 */
final class SubscriberQueue<T> implements Flow.Subscription {
  /** Where the items come from. Called on any thread. */
  interface Source {
    /** The subscriber wants items, for the first time. */
    void onDemand();

    /** One more bulk has been handed over completely. */
    void onTaken();

    void onCancelled();
  }

  private final UserContext context;
  private final MultiSubscriber<? super T> subscriber;
  private final Source source;
  private final PreparedSteps inOrder;
  private final AtomicLong requested = new AtomicLong();
  private final AtomicBoolean isAsked = new AtomicBoolean();
  private final Queue<List<T>> bulks = new ArrayDeque<>();
  private int index; // In the first bulk.
  private boolean isHandingOver;
  private Optional<Runnable> ending = Optional.empty();
  private volatile boolean isOver;

  SubscriberQueue(UserContext context, MultiSubscriber<? super T> subscriber, Source source) {
    this.context = context;
    this.subscriber = subscriber;
    this.source = source;
    this.inOrder = new PreparedSteps(context);
  }

  /** How many items the subscriber has asked for and not got. */
  long requested() {
    return requested.get();
  }

  @Override
  public void request(long count) {
    if (count <= 0) {
      source.onCancelled();
      fail(Subscriptions.getInvalidRequestException());
      return;
    }
    Subscriptions.add(requested, count);
    if (isAsked.compareAndSet(false, true)) {
      source.onDemand();
    } else if (context.isCurrent()) {
      handOver();
    } else {
      onContext(this::handOver);
    }
  }

  @Override
  public void cancel() {
    if (!isOver) {
      isOver = true;
      source.onCancelled();
    }
  }

  /** Adds items behind the others. */
  void add(List<T> bulk) {
    add(bulk, CodecWaits.NONE);
  }

  /** The same for items that have to wait for their schemas. */
  void add(List<T> bulk, CompletableFuture<?> ready) {
    onContext(
        () ->
            inOrder.run(
                ready,
                () -> {
                  bulks.add(bulk);
                  handOver();
                }));
  }

  /** Ends the stream behind the last item. */
  void complete() {
    end(subscriber::onCompletion);
  }

  /** The same with a failure. */
  void fail(Throwable cause) {
    end(() -> subscriber.onFailure(cause));
  }

  private void end(Runnable signal) {
    onContext(
        () ->
            inOrder.run(
                CodecWaits.NONE,
                () -> {
                  ending = Optional.of(signal);
                  handOver();
                }));
  }

  private void onContext(Runnable task) {
    try {
      context.execute(task);
    } catch (RejectedExecutionException stopped) {
      isOver = true; // The subscriber's Vert.x is closed: nobody can get anything any more.
    }
  }

  /** The subscriber may ask for more while it gets an item; the loop goes on then. */
  private void handOver() {
    if (isHandingOver) {
      return;
    }
    isHandingOver = true;
    try {
      long wanted = requested.get();
      while (!isOver && !bulks.isEmpty() && wanted > 0) {
        List<T> bulk = bulks.peek();
        long done = Math.min(wanted, bulk.size() - index);
        handOver(bulk, index + (int) done);
        wanted = Subscriptions.produced(requested, done);
        if (index == bulk.size()) {
          bulks.remove();
          index = 0;
          source.onTaken();
        }
      }
      if (isOver) {
        bulks.clear();
      } else if (bulks.isEmpty() && ending.isPresent()) {
        isOver = true;
        ending.get().run();
      }
    } finally {
      isHandingOver = false;
    }
  }

  private void handOver(List<T> bulk, int end) {
    while (index < end && !isOver) {
      subscriber.onItem(bulk.get(index++));
    }
  }
}
