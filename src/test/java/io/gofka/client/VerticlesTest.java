package io.gofka.client;

import static io.gofka.client.Position.earliest;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import io.gofka.testing.GofkaCluster;
import io.gofka.testing.StoredRecord;
import io.smallrye.mutiny.Uni;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A client lives as long as its Vert.x, a consumer as long as the verticle that started it. */
@InCi
class VerticlesTest {

  private static GofkaCluster cluster;

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
  private final Topic<String, String> topic = Topic.ofStrings(cluster.createTopic(1));
  private final String group = topic.name();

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
    await(vertx.close());
  }

  private static <T> T await(Future<T> answer) throws TimeoutException {
    return answer.await(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private static <T> T await(CompletableFuture<T> answer) throws Exception {
    return answer.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private Gofka connect() {
    return Gofka.builder(cluster.bootstrap()).vertx(vertx).connect();
  }

  private String deploy(ThreadingModel threads, Runnable start) throws Exception {
    return await(
        vertx.deployVerticle(
            context -> {
              start.run();
              return Future.succeededFuture();
            },
            new DeploymentOptions().setThreadingModel(threads)));
  }

  private void deployWithStop(Supplier<Uni<?>> stop) throws Exception {
    await(
        vertx.deployVerticle(
            new VerticleBase() {
              @Override
              public Future<?> stop() {
                return Gofka.toFuture(stop.get());
              }
            }));
  }

  private List<String> stored() {
    return cluster.records(topic.name()).stream().map(StoredRecord::value).sorted().toList();
  }

  @Test
  void sharedClientOutlivesTheVerticleThatMadeIt() throws Exception {
    CompletableFuture<Gofka> made = new CompletableFuture<>();
    String maker =
        deploy(ThreadingModel.EVENT_LOOP, () -> made.complete(Gofka.connect(cluster.bootstrap())));
    await(made).send(topic.record("a")).await().atMost(LIMIT);
    await(vertx.undeploy(maker));
    System.gc(); // Vert.x closes what only a verticle has referenced.
    await(made).send(topic.record("b")).await().atMost(LIMIT);
    assertEquals(List.of("a", "b"), stored());
  }

  @Test
  void verticlesSendInStopWhenTheirVertxIsClosed() throws Exception {
    Gofka first = connect();
    Gofka second = connect();
    deployWithStop(() -> first.send(topic.record("a")).chain(() -> second.send(topic.record("b"))));
    deployWithStop(() -> second.send(topic.record("c")).chain(() -> first.send(topic.record("d"))));
    deployWithStop(() -> Uni.createFrom().failure(new IllegalStateException("test")));
    await(vertx.close());
    assertEquals(List.of("a", "b", "c", "d"), stored());
    first.closed().await().atMost(LIMIT);
    second.closed().await().atMost(LIMIT);
  }

  @Test
  void verticleClosesItsClientInStopWhenItsVertxIsClosed() throws Exception {
    Gofka kafka = connect();
    deployWithStop(() -> kafka.send(topic.record("a")).invoke(kafka::close).chain(kafka::closed));
    await(vertx.close());
    assertEquals(List.of("a"), stored());
  }

  @Test
  void bufferedRecordsAreSentWhenTheVertxIsClosed() throws Exception {
    Gofka.builder(cluster.bootstrap())
        .vertx(vertx)
        .properties(Map.of("linger.ms", 10_000))
        .connect()
        .sendAndForget(topic.record("a"));
    await(vertx.close());
    assertEquals(List.of("a"), stored());
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void consumerCommitsAndLeavesWhenItsVerticleIsUndeployed(ThreadingModel threads)
      throws Exception {
    Gofka kafka = connect();
    cluster.send(topic.name(), null, "a");
    CompletableFuture<Void> running = new CompletableFuture<>();
    CompletableFuture<Void> finished = new CompletableFuture<>();
    String verticle =
        deploy(
            threads,
            () ->
                kafka
                    .admin()
                    .topics()
                    .subscribe()
                    .with(
                        answered ->
                            kafka
                                .consume(topic)
                                .group(group, earliest())
                                .start(
                                    record -> {
                                      running.complete(null);
                                      return Uni.createFrom().completionStage(finished);
                                    })));
    await(running);
    Future<Void> undeployed = vertx.undeploy(verticle);
    kafka.send(Topic.ofStrings(cluster.createTopic(1)).record("b")).await().atMost(LIMIT);
    assertTrue(!undeployed.isComplete(), "it waits for the handler");
    finished.complete(null);
    await(undeployed);
    assertEquals(List.of(), kafka.admin().group(group).await().atMost(LIMIT).members());
    assertEquals(0, kafka.admin().lag(group).await().atMost(LIMIT).records());
  }

  @Test
  void streamsEndWithTheVerticleThatSubscribed() throws Exception {
    Gofka kafka = connect();
    CompletableFuture<Object> delivered = new CompletableFuture<>();
    CompletableFuture<Object> read = new CompletableFuture<>();
    String verticle =
        deploy(
            ThreadingModel.EVENT_LOOP,
            () -> {
              kafka.consume(topic).queue(group).stream()
                  .subscribe()
                  .with(
                      Delivery::ack,
                      delivered::completeExceptionally,
                      () -> delivered.complete("end"));
              kafka
                  .read(topic, earliest())
                  .subscribe()
                  .with(read::complete, read::completeExceptionally);
            });
    await(vertx.undeploy(verticle));
    assertEquals("end", await(delivered));
    assertEquals(
        "the verticle that reads is undeployed",
        assertThrows(ExecutionException.class, () -> await(read)).getCause().getMessage());
  }
}
