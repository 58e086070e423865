package io.gofka.client.consume;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.LIMIT_MS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.ConsumerBuilder;
import io.gofka.client.ConsumerEvent;
import io.gofka.client.ConsumerEvent.Failed;
import io.gofka.client.ConsumerEvent.Revoked;
import io.gofka.client.ConsumerStatus;
import io.gofka.client.Delivery;
import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Position;
import io.gofka.client.RunningConsumer;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.group.Subscription;
import io.gofka.common.TopicPartition;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestLoop;
import io.gofka.system.process.Await;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Consumers with real threads and a cluster in memory. */
@InLongRuns
class ConsumersTest {
  private static final TopicPartition P0 = new TopicPartition("orders", 0);
  private static final TopicPartition P1 = new TopicPartition("orders", 1);

  private final Vertx vertx = Vertx.vertx();
  private final ClientLoop loop =
      new ClientLoop(vertx, ((VertxInternal) vertx).createEventLoopContext());
  private final SimulatedCluster cluster = new SimulatedCluster();
  private final Consumers consumers = new Consumers(loop, plan -> cluster);
  private final List<ConsumerEvent> events = new CopyOnWriteArrayList<>();
  private final ConcurrentLinkedQueue<Long> handled = new ConcurrentLinkedQueue<>();

  @AfterEach
  void close() throws Exception {
    TestLoop.await(consumers.close(0));
    TestLoop.await(vertx.close());
  }

  private ConsumerBuilder<KafkaRecord<String, byte[]>> orders() {
    return consumers
        .consume(new Subscription.ToTopic("orders"), Codec.string(), Codec.bytes())
        .group("billing", Position.earliest())
        .onEvent(events::add);
  }

  private void records(int partition, int number) {
    for (int i = 0; i < number; i++) {
      cluster.log(partition).append("key" + i % 10);
    }
  }

  private void assign(TopicPartition... partitions) throws Exception {
    TestLoop.await(cluster.joined.future());
    onLoop(() -> cluster.assign(Set.of(partitions)));
  }

  private void onLoop(Runnable task) throws Exception {
    TestLoop.await(
        loop.call(
            () -> {
              task.run();
              return Future.succeededFuture();
            }));
  }

  private static void await(Callable<Boolean> condition) {
    Await.until("what the test waits for happens", condition);
  }

  private boolean isCommitted(TopicPartition partition, long offset) {
    return Optional.ofNullable(cluster.committed.get(partition)).orElse(-1L) == offset;
  }

  @Test
  void consumerWithoutGroupFailsWhereItStarts() {
    var nameless =
        consumers.consume(new Subscription.ToTopic("orders"), Codec.string(), Codec.bytes());
    var failure =
        assertThrows(
            IllegalStateException.class, () -> nameless.start(r -> Uni.createFrom().voidItem()));
    assertTrue(failure.getMessage().contains("group("), failure.getMessage());
    assertThrows(IllegalStateException.class, nameless::stream);
  }

  private static io.gofka.client.TopicPartition named(TopicPartition partition) {
    return ConsumerShell.publicName(partition);
  }

  @Test
  void partitionIsPausedAndMovedAloneUntilItIsRevoked() throws Exception {
    records(0, 3);
    records(1, 3);
    RunningConsumer consumer = orders().startBlocking(record -> handled.add(record.offset()));
    assign(P0, P1);
    await(() -> isCommitted(P0, 3) && isCommitted(P1, 3));
    handled.clear();

    consumer.pausePartitions(Set.of(named(P0)));
    consumer.seek(named(P0), Position.earliest());
    onLoop(() -> records(1, 1));
    onLoop(() -> cluster.fetcher.onRecords(P1));
    await(() -> isCommitted(P0, 0) && isCommitted(P1, 4));
    assertEquals(List.of(3L), List.copyOf(handled));
    assertEquals(Set.of(named(P0)), consumer.status().pausedPartitions());

    TestLoop.await(loop.call(() -> cluster.member.onRevoked(Set.of(P0), "a test")));
    var refusal =
        assertThrows(
            IllegalStateException.class, () -> consumer.resumePartitions(Set.of(named(P0))));
    assertTrue(refusal.getMessage().contains("doesn't have orders-0"), refusal.getMessage());
    assign(P0);
    await(() -> handled.size() == 4);
    assertEquals(Set.of(), consumer.status().pausedPartitions());
  }

  @Test
  void longPauseBetweenTriesHoldsUpNeitherARebalanceNorClosing() throws Exception {
    records(0, 1);
    records(1, 1);
    RunningConsumer consumer =
        orders()
            .onFailure(FailurePolicy.retryForever().backoff(Duration.ofDays(1)))
            .start(record -> Uni.createFrom().failure(new IllegalStateException("test")));
    assign(P0, P1);
    await(() -> events.stream().filter(ConsumerEvent.Failed.class::isInstance).count() == 2);
    ConsumerStatus.State whileMoving =
        TestLoop.await(
            loop.call(
                () -> {
                  Future<Void> moved = cluster.member.onRevoked(Set.of(P0), "a test");
                  return moved.map(consumer.status().state());
                }));
    assertEquals(ConsumerStatus.State.REBALANCING, whileMoving);
    consumer.close();
    assertEquals(ConsumerStatus.State.CLOSED, consumer.status().state());
    assertTrue(isCommitted(P0, 0) && isCommitted(P1, 0));
  }

  @Test
  void handlersRunInOrderOnTheContextThatStartedThem() throws Exception {
    records(0, 50_000);
    TestLoop own = new TestLoop(vertx);
    ConcurrentLinkedQueue<Context> contexts = new ConcurrentLinkedQueue<>();
    Context context =
        own.run(
            () -> {
              orders()
                  .start(
                      record -> {
                        contexts.add(Vertx.currentContext());
                        handled.add(record.offset());
                        return Uni.createFrom().voidItem();
                      });
              return Future.succeededFuture(Vertx.currentContext());
            });
    assign(P0);
    await(() -> isCommitted(P0, 50_000));
    assertEquals(Set.of(context), Set.copyOf(contexts));
    assertEquals(
        java.util.stream.LongStream.range(0, 50_000).boxed().toList(), List.copyOf(handled));
  }

  @Test
  void handlerThatThrowsOrReturnsNullIsCalledAgain() throws Exception {
    records(0, 1);
    orders()
        .start(
            record -> {
              handled.add(record.offset());
              if (handled.size() == 1) {
                throw new IllegalStateException("first");
              }
              return handled.size() == 2 ? null : Uni.createFrom().voidItem();
            });
    assign(P0);
    await(() -> isCommitted(P0, 1));
    List<Failed> failures =
        events.stream().filter(Failed.class::isInstance).map(Failed.class::cast).toList();
    assertEquals(List.of(1, 2), failures.stream().map(Failed::attempt).toList());
    assertInstanceOf(NullPointerException.class, failures.get(1).cause());
  }

  @Test
  void recordThatIsGivenUpBecomesADeadLetterWhileOthersGoOn() throws Exception {
    records(0, 20);
    records(1, 20);
    orders()
        .onFailure(FailurePolicy.deadLetter("dead").retries(1))
        .start(
            record -> {
              handled.add(record.offset());
              return record.partition() == 0 && record.offset() == 5
                  ? Uni.createFrom().failure(new IllegalStateException("poison"))
                  : Uni.createFrom().voidItem();
            });
    assign(P0, P1);
    await(() -> isCommitted(P0, 20) && isCommitted(P1, 20));
    assertEquals(1, cluster.sent.size());
    var headers =
        cluster.sent.get(0).headers().stream()
            .map(header -> header.name() + "=" + new String(header.value(), UTF_8))
            .toList();
    assertEquals(
        List.of(
            "dead-letter-topic=orders",
            "dead-letter-partition=0",
            "dead-letter-offset=5",
            "dead-letter-reason=java.lang.IllegalStateException: poison"),
        headers);
    assertEquals("key5", new String(cluster.sent.get(0).key(), UTF_8));
  }

  @Test
  void recordThatCannotBeDecodedIsGivenUpWithoutAnotherTry() throws Exception {
    records(0, 2);
    consumers
        .consume(new Subscription.ToTopic("orders"), Codec.string(), Codec.int32())
        .group("billing", Position.earliest())
        .onEvent(events::add)
        .onFailure(FailurePolicy.deadLetter("dead").retries(5))
        .start(record -> Uni.createFrom().item(record.value()));
    assign(P0);
    await(() -> isCommitted(P0, 2));
    assertEquals(2, cluster.sent.size());
    assertEquals(2, events.stream().filter(Failed.class::isInstance).count());
  }

  @Test
  void missingTopicForDeadLettersEndsTheConsumerBeforeItJoins() {
    var consumer =
        orders()
            .onFailure(FailurePolicy.deadLetter("missing"))
            .start(record -> Uni.createFrom().voidItem());
    var failure =
        assertThrows(GofkaException.Refused.class, () -> consumer.closed().await().atMost(LIMIT));
    assertTrue(failure.getMessage().contains("missing"), failure.getMessage());
    assertFalse(cluster.joined.future().isComplete());
  }

  @Test
  void stopPolicyEndsTheConsumerBeforeTheRecord() throws Exception {
    records(0, 10);
    var poison = new IllegalStateException("poison");
    var consumer =
        orders()
            .onFailure(FailurePolicy.stop().retries(0))
            .startBlocking(
                record -> {
                  if (record.offset() == 5) {
                    throw poison;
                  }
                });
    assign(P0);
    var failure =
        assertThrows(IllegalStateException.class, () -> consumer.closed().await().atMost(LIMIT));
    assertSame(poison, failure);
    assertEquals(5, cluster.committed.get(P0));
    assertTrue(cluster.hasLeft);
  }

  @Test
  void partitionMovesOnceItsHandlersAreDoneAndItsOffsetIsCommitted() throws Exception {
    records(0, 10);
    BlockingQueue<UniEmitter<?>> open = new LinkedBlockingQueue<>();
    orders().start(record -> Uni.createFrom().emitter(open::add));
    assign(P0);
    UniEmitter<?> first = open.poll(LIMIT_MS, TimeUnit.MILLISECONDS);
    Future<Void> moved = loop.call(() -> cluster.member.onRevoked(Set.of(P0), "it rebalances"));
    onLoop(() -> {});
    assertFalse(moved.isComplete());
    first.complete(null);
    TestLoop.await(moved);
    assertEquals(1, cluster.committed.get(P0));
    assertTrue(open.isEmpty(), "no other handler begins");
    Revoked revoked = (Revoked) events.get(events.size() - 1);
    assertEquals("This member gives away orders-0: it rebalances.", revoked.toString());
  }

  @Test
  void closingWaitsForHandlersAndLeavesTheGroup() throws Exception {
    records(0, 3);
    records(1, 3);
    BlockingQueue<Long> begun = new LinkedBlockingQueue<>();
    CountDownLatch mayEnd = new CountDownLatch(1);
    RunningConsumer consumer =
        orders()
            .startBlocking(
                record -> {
                  begun.add(record.offset());
                  mayEnd.await();
                  handled.add(record.offset());
                });
    assign(P0, P1);
    begun.poll(LIMIT_MS, TimeUnit.MILLISECONDS);
    Thread closer = new Thread(consumer::close);
    closer.start();
    await(
        () ->
            closer.getState() == Thread.State.TIMED_WAITING
                || closer.getState() == Thread.State.WAITING);
    onLoop(() -> {});
    assertTrue(closer.isAlive(), "closing waits for the handlers");
    assertFalse(cluster.hasLeft);
    mayEnd.countDown();
    closer.join();
    assertEquals(begun.size() + 1, handled.size());
    assertEquals(handled.size(), cluster.committed.values().stream().mapToLong(o -> o).sum());
    assertTrue(cluster.hasLeft);
    consumer.close();
  }

  @Test
  void listenerThatFailsDoesNotKeepPartitionsFromMoving() throws Exception {
    orders()
        .onEvent(
            event -> {
              throw new IllegalStateException("listener");
            })
        .start(record -> Uni.createFrom().voidItem());
    records(0, 1);
    assign(P0);
    TestLoop.await(loop.call(() -> cluster.member.onRevoked(Set.of(P0), "it rebalances")));
  }

  @Test
  void pausedConsumerBeginsNothingAndSeekRepeats() throws Exception {
    records(0, 5);
    var consumer =
        orders()
            .start(
                record -> {
                  handled.add(record.offset());
                  return Uni.createFrom().voidItem();
                });
    consumer.pause();
    assign(P0);
    onLoop(() -> {});
    assertTrue(handled.isEmpty());
    consumer.resume();
    await(() -> isCommitted(P0, 5));
    consumer.seek(Position.earliest());
    await(() -> handled.size() == 10);
    consumer.seek(Position.latest());
    await(() -> isCommitted(P0, 5));
    assertEquals(10, handled.size());
  }

  @Test
  void streamDeliversWhatIsAskedForAndCommitsWhatIsAcknowledged() throws Exception {
    records(0, 10);
    AssertSubscriber<Delivery<KafkaRecord<String, byte[]>>> subscriber =
        orders().stream().subscribe().withSubscriber(AssertSubscriber.create(3));
    assign(P0);
    subscriber.awaitItems(3, Hang.LIMIT);
    onLoop(() -> {});
    List<Delivery<KafkaRecord<String, byte[]>>> first = List.copyOf(subscriber.getItems());
    assertEquals(List.of(0L, 1L, 2L), first.stream().map(each -> each.item().offset()).toList());
    first.get(2).ack();
    first.get(0).ack();
    await(() -> isCommitted(P0, 1));
    first.get(1).ack();
    await(() -> isCommitted(P0, 3));
    subscriber.request(2);
    subscriber.awaitItems(5, Hang.LIMIT);
    subscriber.getItems().get(3).ack();
    subscriber.cancel();
    await(() -> cluster.hasLeft);
    assertEquals(4, cluster.committed.get(P0));
  }

  @Test
  void streamThatIsCancelledAtOnceNeverJoinsTheGroup() throws Exception {
    orders().stream().subscribe().withSubscriber(new AssertSubscriber<>(0, true));
    await(() -> cluster.hasLeft);
    onLoop(() -> {});
    assertFalse(cluster.joined.future().isComplete());
  }

  /** Vert.x numbers its timers from 0 on. */
  @Test
  void streamThatIsCancelledAtOnceStopsNoTimerOfOthers() throws Exception {
    long timer = vertx.setTimer(Duration.ofHours(1).toMillis(), late -> {});
    orders().stream().subscribe().withSubscriber(new AssertSubscriber<>(0, true));
    await(() -> cluster.hasLeft);
    onLoop(() -> {});
    assertTrue(vertx.cancelTimer(timer), "it still runs");
  }

  @Test
  void subscriberThatThrowsAnErrorHasCancelled() throws Exception {
    records(0, 1);
    orders().stream()
        .subscribe(
            new Flow.Subscriber<>() {
              @Override
              public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(10);
              }

              @Override
              public void onNext(Delivery<KafkaRecord<String, byte[]>> item) {
                throw new StackOverflowError("test");
              }

              @Override
              public void onError(Throwable failure) {}

              @Override
              public void onComplete() {}
            });
    assign(P0);
    await(() -> cluster.hasLeft);
  }

  @Test
  void consumerThatCannotGoOnStopsAndCommitsNothing() throws Exception {
    records(0, 2);
    cluster.takeError = new OutOfMemoryError("test");
    RunningConsumer consumer = orders().start(record -> Uni.createFrom().voidItem());
    assign(P0);
    var failure =
        assertThrows(IllegalStateException.class, () -> consumer.closed().await().atMost(LIMIT));
    assertTrue(failure.getMessage().contains("OutOfMemoryError"), failure.getMessage());
    assertEquals(0, cluster.committed.getOrDefault(P0, 0L));
    assertTrue(cluster.hasLeft);
  }

  @Test
  void clientStaysOnItsEventLoopWhenABlockingHandlerUsesIt() throws Exception {
    records(0, 1);
    BlockingQueue<Boolean> onEventLoop = new LinkedBlockingQueue<>();
    orders()
        .startBlocking(record -> loop.run(() -> onEventLoop.add(Context.isOnEventLoopThread())));
    assign(P0);
    assertEquals(true, onEventLoop.poll(LIMIT_MS, TimeUnit.MILLISECONDS));
  }

  @Test
  void batchesAreFullOrHaveWaited() throws Exception {
    records(0, 25);
    BlockingQueue<Integer> sizes = new LinkedBlockingQueue<>();
    orders()
        .batches(10, Duration.ofMillis(50))
        .startBlocking(
            batch -> {
              sizes.add(batch.size());
            });
    assign(P0);
    await(() -> isCommitted(P0, 25));
    assertEquals(List.of(10, 10, 5), List.copyOf(sizes));
  }
}
