package io.gofka.client.errors;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Gofka;
import io.gofka.client.Position;
import io.gofka.client.RunningConsumer;
import io.gofka.client.Topic;
import io.gofka.client.errors.ErrorProxy.Case;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.protocol.ApiKey;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Ports;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each API answers with a retriable error once, and the proxy measures the client's pause. */
@InCi
class RetryBackoffTest {
  private static final Topic<String, String> TOPIC = Topic.ofStrings("t");
  private static final int BACKOFF_MS = 4_200;

  /** The random part takes up to half of a pause. */
  private static final int MIN_PAUSE_MS = 2_000;

  @RegisterExtension final TestNode node = TestNode.inMemory().startedByTest();
  private final Vertx vertx = Vertx.vertx();
  private final int port = Ports.free();
  private final List<Gofka> clients = new ArrayList<>();
  private final Map<ApiKey, Future<Long>> pausesMs = new EnumMap<>(ApiKey.class);
  private ErrorProxy proxy;

  @BeforeEach
  void start() throws Exception {
    int own = Ports.free();
    node.with("kafka.listeners", "PLAINTEXT://127.0.0.1:" + own)
        .with("kafka.advertised.listeners", "PLAINTEXT://127.0.0.1:" + port)
        .with("kafka.group.initial.rebalance.delay.ms", 0)
        .start();
    proxy = new ErrorProxy(vertx, port, new HostPort("127.0.0.1", own));
    try (Gofka kafka = Gofka.connect("127.0.0.1:" + own)) {
      kafka.admin().ensureTopic("t", 1).await().atMost(LIMIT);
      kafka.send(TOPIC.record("key", "value")).await().atMost(LIMIT);
    }
  }

  @AfterEach
  void stop() throws Exception {
    clients.forEach(Gofka::close);
    await(vertx.close());
  }

  private void failOnce(ApiKey api, ErrorCode error, Function<Gofka, Uni<?>> use) {
    Case failing = new Case(api, error);
    pausesMs.put(api, proxy.pauseMs(failing));
    Map<String, Object> properties =
        Map.of(
            "client.id",
            failing.toString(),
            "group.protocol",
            api == ApiKey.LEAVE_GROUP ? "classic" : "auto",
            "retry.backoff.ms",
            BACKOFF_MS,
            "retry.backoff.max.ms",
            BACKOFF_MS);
    Gofka kafka = Gofka.builder("127.0.0.1:" + port).vertx(vertx).properties(properties).connect();
    clients.add(kafka);
    use.apply(kafka).subscribe().with(done -> {}, closed -> {});
  }

  private static Uni<?> joinAndLeave(Gofka kafka) {
    var handled = new CompletableFuture<Void>();
    RunningConsumer consumer =
        kafka
            .consume(TOPIC)
            .group("leaving", Position.earliest())
            .start(record -> Uni.createFrom().voidItem().invoke(() -> handled.complete(null)));
    return Uni.createFrom()
        .completionStage(handled)
        .emitOn(Infrastructure.getDefaultWorkerPool())
        .invoke(consumer::close);
  }

  @Test
  void sendsFetchesGroupsAndAdminCallsPauseAsLongAsTheUserHasSet() throws Exception {
    Function<Gofka, Uni<?>> send = kafka -> kafka.send(TOPIC.record("key", "value"));
    Function<Gofka, Uni<?>> read = kafka -> kafka.read(TOPIC, Position.earliest()).toUni();
    failOnce(ApiKey.PRODUCE, ErrorCode.NOT_ENOUGH_REPLICAS, send);
    failOnce(ApiKey.INIT_PRODUCER_ID, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, send);
    failOnce(ApiKey.FETCH, ErrorCode.UNKNOWN_LEADER_EPOCH, read);
    failOnce(ApiKey.LIST_OFFSETS, ErrorCode.UNKNOWN_SERVER_ERROR, read);
    failOnce(
        ApiKey.CREATE_TOPICS,
        ErrorCode.THROTTLING_QUOTA_EXCEEDED,
        kafka -> kafka.admin().ensureTopic("new", 1));
    for (ApiKey api :
        List.of(ApiKey.CONSUMER_GROUP_HEARTBEAT, ApiKey.OFFSET_FETCH, ApiKey.OFFSET_COMMIT)) {
      failOnce(
          api,
          ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
          kafka ->
              kafka
                  .consume(TOPIC)
                  .group("group-" + api, Position.earliest())
                  .start(record -> Uni.createFrom().voidItem())
                  .closed());
    }
    failOnce(
        ApiKey.LEAVE_GROUP, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, RetryBackoffTest::joinAndLeave);

    await(Future.all(List.copyOf(pausesMs.values())));

    pausesMs.values().removeIf(pauseMs -> pauseMs.result() >= MIN_PAUSE_MS);
    assertEquals(Map.of(), pausesMs, "pauses that were too short");
  }
}
