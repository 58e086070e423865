package io.gofka.client;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.ConsumerStatus.State;
import io.gofka.streams.Aggregate;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.testing.GofkaCluster;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Users' code runs on the executor that they have chosen, in its order. */
@InLongRuns
class ExecutorTest {

  private static GofkaCluster cluster;

  private final Topic<String, String> topic = Topic.ofStrings(cluster.createTopic(1));
  private final ExecutorService pool =
      Executors.newFixedThreadPool(8, work -> new Thread(work, "host"));
  private final Set<String> threads = ConcurrentHashMap.newKeySet();
  private final Queue<Long> offsets = new ConcurrentLinkedQueue<>();

  @BeforeAll
  static void start() {
    cluster = GofkaCluster.start();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void close() {
    pool.shutdownNow();
  }

  private static Gofka connect(Executor executor) {
    return Gofka.builder(cluster.bootstrap()).executor(executor).connect();
  }

  private void noteThread() {
    threads.add(Thread.currentThread().getName().replaceAll("-\\d+$", ""));
  }

  /** Subscribes here, and waits. */
  private <T> T answer(Uni<T> uni) {
    return uni.invoke(this::noteThread).await().atMost(LIMIT);
  }

  private Uni<Void> note(long offset) {
    noteThread();
    offsets.add(offset);
    return Uni.createFrom().voidItem();
  }

  private void awaitInOrder(int count) {
    Await.until("all offsets are there", () -> offsets.size() >= count);
    assertEquals(LongStream.range(0, count).boxed().toList(), List.copyOf(offsets));
    offsets.clear();
  }

  @Test
  void poolOfManyThreadsKeepsEveryOrder() {
    int count = 2_000;
    Gofka kafka =
        Gofka.builder(cluster.bootstrap())
            .callerExecutor(() -> task -> pool.execute(task))
            .connect();
    try (kafka) {
      for (int i = 0; i < count; i++) {
        kafka.send(topic.record("k", "v")).subscribe().with(sent -> note(sent.offset()));
      }
      awaitInOrder(count);
      answer(kafka.read(topic, earliest(), latest()).call(r -> note(r.offset())).collect().last());
      awaitInOrder(count);
      var consumer = kafka.consume(topic).onEvent(event -> noteThread());
      consumer.group(topic.name(), earliest()).concurrency(8).start(r -> note(r.offset()));
      awaitInOrder(count);
      consumer.group(topic.name() + "-by-hand", earliest()).stream()
          .invoke(Delivery::ack)
          .subscribe()
          .with(delivery -> note(delivery.item().offset()));
      awaitInOrder(count);
      answer(kafka.sendAll(Multi.createFrom().item(topic.record("k", "v"))).collect().last());
      answer(kafka.transaction("host", tx -> note(0).chain(() -> tx.send(topic.record("v")))));
      answer(kafka.admin().topics());
    }
    answer(kafka.closed());
    assertEquals(Set.of("host"), threads);
  }

  @Test
  void answerMayWaitForAnotherSend() {
    try (Gofka kafka = connect(pool)) {
      Uni<SentRecord> send = kafka.send(topic.record("v"));
      Uni<SentRecord> nested = send.map(first -> answer(send.map(second -> answer(send))));
      assertEquals(2, answer(nested).offset());
    }
  }

  @Test
  void callerGetsItsOwnContextAndClassLoader() throws Exception {
    Vertx vertx = Vertx.vertx();
    ClassLoader loader = new ClassLoader(getClass().getClassLoader()) {};
    try (Gofka kafka = guide.Hosting.connect(cluster.bootstrap())) {
      Context context = vertx.getOrCreateContext();
      var seen = new CompletableFuture<List<Object>>();
      context.runOnContext(
          v -> {
            Thread.currentThread().setContextClassLoader(loader);
            kafka
                .send(topic.record("v"))
                .map(sent -> Thread.currentThread().getContextClassLoader())
                .subscribe()
                .with(its -> seen.complete(List.of(Vertx.currentContext(), its)));
          });
      assertEquals(List.of(context, loader), seen.get(LIMIT.toSeconds(), TimeUnit.SECONDS));
      answer(kafka.send(topic.record("without a context")));
      assertEquals(Set.of("gofka-answers"), threads);
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void executorThatRunsTasksAtOnceDoesNotRunThemOnTheEventLoop() {
    try (Gofka kafka = connect(Runnable::run)) {
      answer(kafka.send(topic.record("v")));
      assertEquals(Set.of("gofka-answers"), threads);
    }
  }

  @Test
  void executorThatDropsAndRejectsTasksLosesNoAcknowledgement() {
    var single = (ThreadPoolExecutor) Executors.newFixedThreadPool(1);
    single.submit(() -> new CountDownLatch(1).await(Hang.NEVER_MS, TimeUnit.MILLISECONDS)).isDone();
    try (Gofka kafka = connect(single)) {
      kafka.sendAndForget(topic.record("first"));
      RunningConsumer consumer =
          kafka.consume(topic).group(topic.name(), earliest()).start(r -> note(r.offset()));
      Await.until("the handler waits for the executor", () -> !single.getQueue().isEmpty());
      single.shutdownNow();
      answer(kafka.send(topic.record("second")));
      awaitInOrder(2);
      consumer.close();
      assertEquals(0, answer(kafka.admin().lag(topic.name())).records());
      assertEquals(Set.of("gofka-answers"), threads);
    }
  }

  @Test
  void consumerIsClosedAndCommittedAlsoWhereMutinyForbidsBlocking() {
    try (Gofka kafka = Gofka.connect(cluster.bootstrap())) {
      kafka.sendAndForget(topic.record("v"));
      RunningConsumer consumer =
          kafka.consume(topic).group(topic.name(), earliest()).start(r -> note(r.offset()));
      awaitInOrder(1);
      Thread caller = Thread.currentThread();
      Infrastructure.setCanCallerThreadBeBlockedSupplier(() -> Thread.currentThread() != caller);
      try {
        consumer.close();
      } finally {
        Infrastructure.resetCanCallerThreadBeBlockedSupplier();
      }
      assertEquals(State.CLOSED, consumer.status().state());
      assertEquals(0, answer(kafka.admin().lag(topic.name())).records());
    }
  }

  @Test
  void seekAbortsWhatARunningHandlerHasSentAndOtherPartitionsLoseNothing() {
    Topic<String, String> input = Topic.ofStrings(cluster.createTopic(2));
    var hasSent = new CompletableFuture<Void>();
    var mayEnd = new CompletableFuture<Void>();
    try (Gofka kafka = connect(pool)) {
      for (String value : List.of("a0", "a1", "a2", "a3", "b0", "b1")) {
        kafka.sendAndForget(input.record(value).partition(value.startsWith("a") ? 0 : 1));
      }
      RunningConsumer consumer =
          kafka
              .consume(input)
              .group(input.name(), earliest())
              .startTransactional(
                  (record, tx) -> {
                    Uni<SentRecord> sent = tx.send(topic.record(record.value()));
                    return record.value().equals("a0")
                        ? sent.invoke(() -> hasSent.complete(null))
                            .chain(() -> Uni.createFrom().completionStage(mayEnd))
                        : sent;
                  });
      answer(Uni.createFrom().completionStage(hasSent));

      consumer.seek(new TopicPartition(input.name(), 0), Position.offset(2));
      mayEnd.complete(null);

      var outputs = kafka.read(topic, earliest()).map(KafkaRecord::value).select().first(4);
      assertEquals(Set.of("a2", "a3", "b0", "b1"), Set.copyOf(answer(outputs.collect().asList())));
      consumer.close();
      assertEquals(0, answer(kafka.admin().lag(input.name())).records());
      assertEquals(4, answer(kafka.read(topic, earliest(), latest()).collect().asList()).size());
    }
  }

  @Test
  void streamsCallAndAnswerOnTheExecutorAndTellTheirState() {
    Streams app = Streams.named(topic.name() + "-app");
    var counts =
        app.stream(topic)
            .mapAsync(4, value -> note(0).replaceWith(value))
            .aggregate("counts", Aggregate.count());
    try (Gofka kafka = connect(pool)) {
      answer(kafka.send(topic.record("k", "v")));
      RunningStreams running = app.on(kafka).start();
      answer(running.ready());
      Await.until("it counts", () -> answer(running.get(counts, "k")).isPresent());
      Await.until("it runs", () -> running.status().state() == State.RUNNING);
      assertTrue(running.status().isConnected());
      running.close();
      answer(running.closed());
      assertEquals(State.CLOSED, running.status().state());
      assertEquals(Set.of("host"), threads);
    }
  }

  @Test
  void statusFollowsAConsumerUntilItFails() {
    var cause = new IllegalStateException("the database is gone");
    try (Gofka kafka = connect(pool)) {
      RunningConsumer consumer =
          kafka
              .consume(topic)
              .group(topic.name(), earliest())
              .onFailure(FailurePolicy.stop().retries(0))
              .start(record -> Uni.createFrom().failure(cause));
      Set<TopicPartition> all = Set.of(new TopicPartition(topic.name(), 0));
      Await.until("it has its partition", () -> consumer.status().partitions().equals(all));
      assertEquals(State.RUNNING, consumer.status().state());
      assertTrue(guide.Hosting.isReady(consumer));
      consumer.pause();
      Await.until("it is paused", () -> consumer.status().state() == State.PAUSED);
      assertEquals(all, consumer.status().pausedPartitions());
      consumer.resume();
      answer(kafka.send(topic.record("v")));
      Await.until("it fails", () -> consumer.status().state() == State.FAILED);
      assertSame(cause, consumer.status().failure().orElseThrow());
      assertFalse(guide.Hosting.isReady(consumer));
    }
  }
}
