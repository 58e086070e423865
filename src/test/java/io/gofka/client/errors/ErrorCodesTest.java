package io.gofka.client.errors;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Admin;
import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.connection.Remedy;
import io.gofka.client.errors.ErrorProxy.Case;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.protocol.ApiKey;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Ports;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each API answers each of its error codes once: what the client does then is held against {@link
 * Remedies}, and so is the client's own table.
 */
@InCi
class ErrorCodesTest {
  private static final Topic<String, String> TOPIC = Topic.ofStrings("t");

  private static final AtomicInteger NUMBER = new AtomicInteger();
  private static final Vertx VERTX = Vertx.vertx();
  @RegisterExtension static final TestNode NODE = new TestNode().startedByTest();
  private static ErrorProxy proxy;
  private static int port;

  @BeforeAll
  static void start() throws Exception {
    int own = Ports.free();
    port = Ports.free();
    NODE.with("kafka.listeners", "PLAINTEXT://127.0.0.1:" + own)
        .with("kafka.advertised.listeners", "PLAINTEXT://127.0.0.1:" + port)
        .with("kafka.group.initial.rebalance.delay.ms", 0)
        .start();
    proxy = new ErrorProxy(VERTX, port, new HostPort("127.0.0.1", own));
    try (Gofka kafka = Gofka.connect("127.0.0.1:" + own)) {
      kafka.admin().ensureTopic("t", 1).await().atMost(LIMIT);
      kafka.send(TOPIC.record("key", "value")).await().atMost(LIMIT);
    }
  }

  @AfterAll
  static void stop() throws Exception {

    await(VERTX.close());
  }

  private static Gofka client(Case each) {
    Map<String, Object> properties =
        new HashMap<>(
            Map.of(
                "client.id", each.toString(),
                "retry.backoff.ms", 1,
                "reconnect.backoff.ms", 1,
                "heartbeat.interval.ms", 100));
    if (each.api() != ApiKey.CONSUMER_GROUP_HEARTBEAT) {
      properties.put("session.timeout.ms", 45_000); // Selects the classic protocol.
    }
    return Gofka.builder("127.0.0.1:" + port).vertx(VERTX).properties(properties).connect();
  }

  /** Asking for metadata again refreshes it, and asking for the coordinator again finds it. */
  private static Remedy plain(ApiKey api, Remedy remedy) {
    boolean isItself =
        (api == ApiKey.METADATA && remedy == Remedy.REFRESH_METADATA)
            || (api == ApiKey.FIND_COORDINATOR && remedy == Remedy.FIND_COORDINATOR);
    return isItself ? Remedy.TRY_AGAIN : remedy;
  }

  /**
   * @param use what the client does; fails when it gives up
   */
  private static void check(ApiKey api, Function<Gofka, Uni<?>> use) throws Exception {
    Map<ErrorCode, Remedy> expected = Remedies.of(api);
    Map<ErrorCode, Remedy> seen = new ConcurrentSkipListMap<>();
    List<Future<?>> ends = new ArrayList<>();
    List<Gofka> clients = new ArrayList<>();
    expected.forEach(
        (error, remedy) -> assertEquals(Remedy.of(api, error), remedy, error::toString));
    expected.replaceAll((error, remedy) -> plain(api, remedy));
    for (ErrorCode error : expected.keySet()) {
      Case each = new Case(api, error);
      Promise<Remedy> end = Promise.promise();
      proxy.watch(each).onSuccess(end::tryComplete);
      Gofka kafka = client(each);
      clients.add(kafka);
      use.apply(kafka).subscribe().with(done -> {}, cause -> end.tryComplete(Remedy.GIVE_UP));
      ends.add(end.future().onSuccess(remedy -> seen.put(error, remedy)));
    }
    try {
      await(Future.all(ends));
    } catch (TimeoutException someDoNothing) {
      // The comparison shows which.
    }
    assertEquals(expected, seen);
    clients.forEach(Gofka::close);
  }

  @ParameterizedTest
  @EnumSource(names = {"PRODUCE", "INIT_PRODUCER_ID", "METADATA"})
  void producer(ApiKey api) throws Exception {
    check(api, kafka -> kafka.send(TOPIC.record("key", "value")));
  }

  @ParameterizedTest
  @EnumSource(names = {"LIST_OFFSETS", "FETCH"})
  void reader(ApiKey api) throws Exception {
    check(api, kafka -> kafka.read(TOPIC, Position.earliest()).toUni());
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "FIND_COORDINATOR",
        "JOIN_GROUP",
        "SYNC_GROUP",
        "HEARTBEAT",
        "CONSUMER_GROUP_HEARTBEAT",
        "OFFSET_FETCH",
        "OFFSET_COMMIT"
      })
  void member(ApiKey api) throws Exception {
    check(
        api,
        kafka ->
            kafka
                .consume(TOPIC)
                .group("group-" + api + NUMBER.incrementAndGet(), Position.earliest())
                .start(record -> Uni.createFrom().voidItem())
                .closed());
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "CREATE_TOPICS",
        "CREATE_PARTITIONS",
        "DESCRIBE_CONFIGS",
        "INCREMENTAL_ALTER_CONFIGS"
      })
  void administration(ApiKey api) throws Exception {
    check(
        api,
        kafka -> {
          String name = "new-" + NUMBER.incrementAndGet();
          ConfigResource topic = ConfigResource.topic(name);
          Admin admin = kafka.admin();
          return admin
              .ensureTopic(name, 1)
              .chain(() -> admin.ensurePartitions(name, 2))
              .chain(() -> admin.ensureSettings(topic, Map.of("retention.ms", "1000")))
              .chain(() -> admin.settings(topic));
        });
  }
}
