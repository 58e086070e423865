package io.gofka.client.facade;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.common.tls.LogLines;
import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.TimeoutException;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Opening and closing a client, from wherever a program may do it. */
class LifecycleTest {

  private static final Topic<String, String> TOPIC = Topic.ofStrings("t");

  private final Vertx vertx = Vertx.vertx();
  private String bootstrap;

  @BeforeEach
  void start() throws Exception {
    ScriptedCluster nodes = new ScriptedCluster(vertx, 1, (id, asked) -> null);
    nodes.create("t", 1);
    bootstrap = nodes.addresses().get(0).toString();
  }

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  /** The scripted node knows a topic, but doesn't answer what is asked about it. */
  private static void use(Gofka kafka) {
    kafka.read(TOPIC, Position.earliest()).subscribe().with(record -> {}, closed -> {});
    Uni<?> unanswered = kafka.admin().offsets("t", Position.earliest());
    assertThrows(TimeoutException.class, () -> unanswered.await().atMost(Duration.ofMillis(100)));
  }

  private static Set<Thread> threads() {
    Set<Thread> all = new HashSet<>(Thread.getAllStackTraces().keySet());
    all.removeIf(thread -> thread.isDaemon() || !thread.isAlive());
    return all;
  }

  @Test
  void noThreadRemains() {
    Set<Thread> before = threads();
    Gofka kafka = Gofka.connect(bootstrap);
    use(kafka);
    Uni<Void> closed = kafka.closed();
    assertFalse(before.containsAll(threads()));
    kafka.close();
    closed.await().atMost(LIMIT);
    Await.until(() -> "its threads end: " + threads(), () -> before.containsAll(threads()));
  }

  @Test
  void severalThreadsMayCloseAtOnce() {
    Gofka kafka = Gofka.connect(bootstrap);
    use(kafka);
    List<CompletableFuture<Void>> closing =
        List.of(
            CompletableFuture.runAsync(kafka::close),
            CompletableFuture.runAsync(kafka::close),
            CompletableFuture.runAsync(kafka::close));
    closing.forEach(CompletableFuture::join);
    kafka.close();
    kafka.closed().await().atMost(LIMIT);
  }

  @Test
  void closingOnAnEventLoopWaitsForNothing() throws Exception {
    Promise<Void> done = Promise.promise();
    vertx.runOnContext(
        on -> {
          Gofka kafka = Gofka.connect(bootstrap);
          kafka.admin().offsets("t", Position.latest()).subscribe().with(never -> {}, closed -> {});
          kafka.close();
          var context = Vertx.currentContext();
          Gofka.toFuture(kafka.closed())
              .onSuccess(closed -> assertSame(context, Vertx.currentContext()))
              .onComplete(done);
        });
    done.future().await(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    assertEquals("alive", vertx.executeBlocking(() -> "alive").await());
  }

  /** It takes connections, and never answers. */
  @Test
  void closingDoesNotWaitForAConnectionThatIsBeingOpened() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        LogLines log = new LogLines(Lifecycle.class)) {
      // No timeout ends the connection: a close that waited for it would give up, with a warning.
      long neverMs = Hang.LONG_LIMIT.toMillis();
      Gofka kafka =
          Gofka.builder("127.0.0.1:" + silent.getLocalPort())
              .properties(
                  Map.of(
                      "socket.connection.setup.timeout.ms", neverMs, "request.timeout.ms", neverMs))
              .connect();
      CompletableFuture<?> question = kafka.admin().topics().subscribeAsCompletionStage();
      Socket opening = silent.accept();
      try (opening) {
        kafka.close();
      }
      assertEquals(0, log.count("Client: "), "warnings");
      var cause =
          assertThrows(
                  ExecutionException.class, () -> question.get(LIMIT.toSeconds(), TimeUnit.SECONDS))
              .getCause();
      assertTrue(
          cause instanceof GofkaException.Unavailable || cause instanceof IllegalStateException,
          cause::toString);
    }
  }

  @Test
  void callsAfterwardsAreRefused() {
    for (Gofka kafka :
        List.of(Gofka.connect(bootstrap), Gofka.builder(bootstrap).vertx(vertx).connect())) {
      use(kafka);
      Uni<?> before = kafka.send(TOPIC.record("a"));
      kafka.close();
      for (Uni<?> late :
          List.of(
              before,
              kafka.send(TOPIC.record("a")),
              kafka.sendAll(Multi.createFrom().item(TOPIC.record("a"))).toUni(),
              kafka.read(TOPIC, Position.earliest()).toUni(),
              kafka.admin().topics(),
              kafka.admin().ensureTopic("t", 1))) {
        assertRefused(() -> late.await().atMost(LIMIT));
      }
      assertRefused(() -> kafka.sendAndForget(TOPIC.record("a")));
      assertRefused(
          () ->
              kafka
                  .consume(TOPIC)
                  .group("g", Position.earliest())
                  .start(record -> Uni.createFrom().voidItem()));
    }
  }

  private static void assertRefused(Executable call) {
    assertEquals(
        "the client is closed", assertThrows(IllegalStateException.class, call).getMessage());
  }

  @Test
  void closingItsVertxClosesTheClient() {
    Vertx own = Vertx.vertx();
    Gofka kafka = Gofka.builder(bootstrap).vertx(own).connect();
    use(kafka);
    own.close().await();
    kafka.closed().await().atMost(LIMIT);
    kafka.close();
    assertRefused(() -> kafka.admin().topics().await().atMost(LIMIT));
  }

  /** Each part hangs, and so does a worker thread that ignores interrupts. */
  @Test
  void whatHangsIsGivenUp() {
    Set<Thread> before = threads();
    Vertx own = Vertx.vertx(new VertxOptions().setUseDaemonThread(true));
    CountDownLatch release = new CountDownLatch(1);
    own.executeBlocking(
        () -> {
          awaitIgnoringInterrupts(release);
          return null;
        });
    List<String> closed = new CopyOnWriteArrayList<>();
    Lifecycle lifecycle =
        new Lifecycle(
            new ClientLoop(own, own.getOrCreateContext()),
            true,
            new Lifecycle.Parts(
                ms -> hang(closed, "consumers"),
                ms -> hang(closed, "producer"),
                ms -> hang(closed, "connections")),
            600);
    lifecycle.close();
    Await.until("the last part is being closed", () -> closed.contains("connections"));
    lifecycle.await();
    lifecycle.whenClosed().await().atMost(LIMIT);
    assertEquals(List.of("consumers", "producer", "connections"), closed);
    Await.until(() -> "its threads end: " + threads(), () -> before.containsAll(threads()));
    release.countDown();
  }

  private static Future<Void> hang(List<String> closed, String part) {
    closed.add(part);
    return Promise.<Void>promise().future();
  }

  private static void awaitIgnoringInterrupts(CountDownLatch latch) {
    while (latch.getCount() > 0) {
      try {
        latch.await();
      } catch (InterruptedException ignored) {
        // As drivers do that wait for a socket.
      }
    }
  }

  @Test
  void unisAndFuturesBecomeEachOther() {
    assertEquals("a", Gofka.toFuture(Uni.createFrom().item("a")).await());
    assertThrows(
        IOException.class,
        () -> Gofka.toFuture(Uni.createFrom().failure(new IOException())).await());
    AtomicInteger calls = new AtomicInteger();
    Uni<Integer> uni = Gofka.toUni(() -> Future.succeededFuture(calls.incrementAndGet()));
    assertEquals(0, calls.get());
    assertEquals(1, uni.await().atMost(LIMIT));
    assertEquals(2, uni.await().atMost(LIMIT));
    Uni<Integer> failing =
        Gofka.toUni(
            () -> {
              throw new IllegalStateException("no");
            });
    assertThrows(IllegalStateException.class, () -> failing.await().atMost(LIMIT));
  }
}
