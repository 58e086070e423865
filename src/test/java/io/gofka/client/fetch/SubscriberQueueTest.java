package io.gofka.client.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.VertxContext;
import io.gofka.support.TestLoop;
import io.smallrye.mutiny.subscription.MultiSubscriber;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Demand, order and ends of what a subscriber gets. */
class SubscriberQueueTest {
  private final Vertx vertx = Vertx.vertx();
  private final Context context = ((VertxInternal) vertx).createEventLoopContext();
  private final AtomicInteger taken = new AtomicInteger();
  private final AtomicInteger cancelled = new AtomicInteger();
  private final Recorder subscriber = new Recorder();
  private final SubscriberQueue<Integer> queue =
      new SubscriberQueue<>(
          new VertxContext(context),
          subscriber,
          new SubscriberQueue.Source() {
            @Override
            public void onDemand() {}

            @Override
            public void onTaken() {
              taken.incrementAndGet();
            }

            @Override
            public void onCancelled() {
              cancelled.incrementAndGet();
            }
          });

  private final class Recorder implements MultiSubscriber<Integer> {
    private final List<Object> got = new CopyOnWriteArrayList<>();
    private int asksForMore;

    @Override
    public void onSubscribe(Flow.Subscription subscription) {}

    @Override
    public void onItem(Integer item) {
      assertEquals(context, Vertx.currentContext());
      got.add(item);
      if (asksForMore > 0) {
        asksForMore--;
        queue.request(1);
      }
    }

    @Override
    public void onFailure(Throwable cause) {
      got.add(cause);
    }

    @Override
    public void onCompletion() {
      got.add("end");
    }
  }

  @AfterEach
  void stop() throws Exception {
    TestLoop.await(vertx.close());
  }

  /** What the subscriber has got once everything that was begun is done. */
  private List<Object> got() throws Exception {
    Promise<Void> done = Promise.promise();
    context.runOnContext(v -> done.complete());
    TestLoop.await(done.future());
    return subscriber.got;
  }

  @Test
  void subscriberGetsWhatItAsksForAndTheEndBehindIt() throws Exception {
    queue.add(List.of(1, 2, 3));
    queue.add(List.of(4));
    queue.complete();
    assertEquals(List.of(), got());
    queue.request(1);
    queue.request(1);
    assertEquals(List.of(1, 2), got());
    assertEquals(0, taken.get());
    queue.request(1);
    assertEquals(List.of(1, 2, 3), got());
    assertEquals(1, taken.get());
    queue.request(1);
    assertEquals(List.of(1, 2, 3, 4, "end"), got());
  }

  @Test
  void askingForMoreWhileAnItemComesNeedsNoStack() throws Exception {
    subscriber.asksForMore = 10_000;
    Integer[] many = new Integer[subscriber.asksForMore + 1];
    java.util.Arrays.fill(many, 7);
    queue.request(1);
    queue.add(List.of(many));
    assertEquals(many.length, got().size());
  }

  @Test
  void cancellingEndsEverything() throws Exception {
    queue.request(1);
    queue.add(List.of(1, 2, 3));
    assertEquals(List.of(1), got());
    queue.cancel();
    queue.cancel();
    queue.request(5);
    queue.complete();
    assertEquals(List.of(1), got());
    assertEquals(1, cancelled.get());
  }

  /** Reactive Streams §3.9 */
  @Test
  void askingForNothingIsAMistake() throws Exception {
    queue.request(0);
    assertInstanceOf(IllegalArgumentException.class, got().get(0));
    assertTrue(cancelled.get() > 0);
  }
}
