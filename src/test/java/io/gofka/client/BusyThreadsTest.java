package io.gofka.client;

import static io.gofka.client.Position.earliest;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.EmbeddedNode;
import io.gofka.common.tls.TestCertificates;
import io.gofka.node.TestVertx;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.testing.GofkaCluster;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.PemTrustOptions;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client doesn't depend on the worker threads of its user's Vert.x, which has only one. */
@InLongRuns
class BusyThreadsTest {
  private static final int HANDLERS = 64;

  private static GofkaCluster cluster;

  private final Vertx vertx =
      TestVertx.create(new VertxOptions().setEventLoopPoolSize(2).setWorkerPoolSize(1));
  private final Gofka kafka =
      Gofka.builder(cluster.bootstrap())
          .vertx(vertx)
          .properties(Map.of("compression.type", "lz4"))
          .connect();
  private final AtomicInteger begun = new AtomicInteger();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  @BeforeAll
  static void start() {
    cluster = GofkaCluster.start();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void close() throws Exception {
    released.complete(null);
    vertx.close().await(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  /** The records have different keys, and fill the partitions evenly. */
  private Topic<String, String> topicWith(int partitions, int records, int bytes) {
    Topic<String, String> topic =
        Topic.ofStrings(cluster.createTopic(partitions))
            .partitionedBy((key, count) -> Integer.parseInt(key) % count);
    kafka
        .sendAll(
            Multi.createFrom().range(0, records).map(i -> topic.record("" + i, "v".repeat(bytes))))
        .collect()
        .last()
        .await()
        .atMost(LIMIT);
    return topic;
  }

  @Test
  void blockingHandlersWaitForTheirCompressedSends() {
    Topic<String, String> from = topicWith(24, 240, 40_000);
    Topic<String, String> to = Topic.ofStrings(cluster.createTopic(1));
    AtomicInteger copied = new AtomicInteger();
    kafka
        .consume(from)
        .group(from.name(), earliest())
        .startBlocking(
            record -> {
              kafka.send(to.record(record.value())).await().atMost(LIMIT);
              copied.incrementAndGet();
            });
    Await.until(() -> copied + " are copied", () -> copied.get() == 240);
  }

  @Test
  void workerVerticleOnTheLastThreadGetsItsAnswers() throws Exception {
    Topic<String, String> topic = Topic.ofStrings(cluster.createTopic(1));
    vertx
        .deployVerticle(
            context -> {
              kafka.send(topic.record("v".repeat(40_000))).await().atMost(LIMIT);
              RunningConsumer consumer =
                  kafka.consume(topic).group(topic.name(), earliest()).startBlocking(record -> {});
              consumer.close();
              consumer.closed().await().atMost(LIMIT);
              kafka.close();
              kafka.closed().await().atMost(LIMIT);
              return Future.succeededFuture();
            },
            new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER))
        .await(LIMIT.toSeconds(), TimeUnit.SECONDS);
    assertEquals(1, cluster.records(topic.name()).size());
  }

  @Test
  void clientConnectsWithTlsAndScramWhileTheWorkerPoolIsFull(@TempDir Path folder)
      throws Exception {
    TestCertificates ca = new TestCertificates("CA");
    Path keys = TestCertificates.write(folder.resolve("n.pem"), TestCertificates.pem(ca.node("n")));
    Path trusted = TestCertificates.write(folder.resolve("ca.pem"), ca.ca().chainPem());
    Map<String, String> settings =
        Map.of(
            "server.data_dir", folder.resolve("data").toString(),
            "http.port", "-1",
            "login.users.shop", "shop-secret",
            "kafka.listeners", "SASL_SSL://127.0.0.1:0",
            "kafka.ssl.keystore.location", keys.toString());
    var _ =
        vertx.executeBlocking(
            () -> {
              begun.incrementAndGet();
              return released.join();
            });
    assertRunAtOnce(1);
    try (EmbeddedNode node = EmbeddedNode.start(settings);
        Gofka secured =
            Gofka.builder(node.bootstrapServers())
                .vertx(vertx)
                .tls(
                    new ClientSSLOptions()
                        .setTrustOptions(new PemTrustOptions().addCertPath(trusted.toString())))
                .login("shop", "shop-secret")
                .properties(Map.of("sasl.mechanism", "SCRAM-SHA-512"))
                .connect()) {
      Topic<String, String> topic = Topic.ofStrings("orders");
      secured.send(topic.record("paid")).await().atMost(LIMIT);
      assertEquals("paid", secured.read(topic, earliest()).toUni().await().atMost(LIMIT).value());
    }
  }

  private void block(KafkaRecord<String, String> record) {
    if (Context.isOnWorkerThread()) {
      begun.incrementAndGet();
    }
    released.join();
  }

  private Uni<Void> hold() {
    begun.incrementAndGet();
    return Uni.createFrom().completionStage(released);
  }

  private void assertRunAtOnce(int handlers) {
    Await.until(() -> begun + " handlers run", () -> begun.get() >= handlers);
    assertEquals(handlers, begun.get());
  }

  @Test
  void partitionsAreHandledSideBySideByBlockingHandlers() {
    Topic<String, String> topic = topicWith(24, 48, 10);
    kafka.consume(topic).group(topic.name(), earliest()).startBlocking(this::block);
    assertRunAtOnce(24);
  }

  @Test
  void groupRunsAsManyBlockingHandlersAsItsConcurrency() {
    Topic<String, String> topic = topicWith(1, 200, 10);
    kafka
        .consume(topic)
        .group(topic.name(), earliest())
        .concurrency(HANDLERS)
        .startBlocking(this::block);
    assertRunAtOnce(HANDLERS);
  }

  @Test
  void queueRunsAsManyBlockingHandlersAsItsConcurrency() {
    Topic<String, String> topic = topicWith(1, 200, 10);
    kafka
        .admin()
        .ensureSettings(
            ConfigResource.group(topic.name()), Map.of("share.auto.offset.reset", "earliest"))
        .await()
        .atMost(LIMIT);
    kafka.consume(topic).queue(topic.name()).concurrency(HANDLERS).startBlocking(this::block);
    assertRunAtOnce(HANDLERS);
  }

  @Test
  void transactionalConsumerRunsAsManyHandlersAsItsConcurrency() {
    Topic<String, String> topic = topicWith(1, 200, 10);
    kafka
        .consume(topic)
        .group(topic.name(), earliest())
        .concurrency(HANDLERS)
        .startTransactional((record, tx) -> hold());
    assertRunAtOnce(HANDLERS);
  }

  @Test
  void blockingHandlerThatClosesTheClientDoesNotWaitForItself() throws Exception {
    Topic<String, String> topic = topicWith(1, 1, 10);
    CountDownLatch returned = new CountDownLatch(1);
    kafka
        .consume(topic)
        .group(topic.name(), earliest())
        .startBlocking(
            record -> {
              kafka.close();
              returned.countDown();
            });
    assertTrue(returned.await(LIMIT.toSeconds(), TimeUnit.SECONDS));
    cluster.awaitConsumed(topic.name(), topic.name());
  }
}
