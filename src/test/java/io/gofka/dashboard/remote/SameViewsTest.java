package io.gofka.dashboard.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Gofka;
import io.gofka.dashboard.feed.FeedsShell;
import io.gofka.dashboard.standalone.StandaloneVerticle;
import io.gofka.node.TestVertx;
import io.gofka.protocol.message.JoinGroupRequest;
import io.gofka.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.gofka.protocol.message.JoinGroupResponse;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.gofka.protocol.message.StreamsGroupHeartbeatRequest.Topology;
import io.gofka.protocol.message.StreamsGroupHeartbeatResponse;
import io.gofka.protocol.message.SyncGroupRequest;
import io.gofka.protocol.message.SyncGroupRequest.SyncGroupRequestAssignment;
import io.gofka.protocol.message.SyncGroupResponse;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Visitor;
import io.gofka.tools.lag.LagAdmin;
import io.netty.buffer.Unpooled;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One cluster, watched by its own page and by a polling page. */
@InCi
class SameViewsTest {
  @RegisterExtension
  static final TestNode NODE =
      TestNode.inMemory()
          .with("http.port", 0)
          .with("kafka.log.retention.ms", 172_800_000)
          .with("kafka.offsets.topic.num.partitions", 1)
          .with("kafka.transaction.state.log.num.partitions", 1)
          .with("kafka.share.coordinator.state.topic.num.partitions", 1)
          .with("kafka.group.streams.initial.rebalance.delay.ms", 0)
          .with("kafka.group.initial.rebalance.delay.ms", 0);

  private static final TopicPartition FIRST = new TopicPartition("orders", 0);
  private static final Duration AGE = Duration.ofHours(5);

  private static final String OF_GROUPS = "history|news|why";

  /** For each view, the fields that only a node knows, or that depend on the moment. */
  private static final Map<String, String> VIEWS =
      Map.ofEntries(
          Map.entry("now", "traffic|in|out|events|behindMs"),
          // A single node doesn't register as a controller, and its page doesn't measure a disk in
          // memory.
          Map.entry(
              "nodes",
              "connections|heapMax|heapUsed|requests|startedAt|controller|diskFree|diskSize|rest"),
          Map.entry("topics", ""),
          Map.entry("topic?topic=orders", "writers"),
          Map.entry("transactions", "began|wrote|client"),
          Map.entry("groups", "line"),
          Map.entry("group?group=classic", OF_GROUPS),
          Map.entry("group?group=consumer", OF_GROUPS),
          Map.entry("group?group=share", OF_GROUPS),
          Map.entry("group?group=streams", OF_GROUPS),
          Map.entry("group?group=connect", OF_GROUPS),
          Map.entry("group?group=idle", OF_GROUPS));

  private final Visitor visitor = new Visitor(Optional.empty());

  @Test
  void bothPagesShowTheSameViews() throws Exception {
    writeRecordsAndLeaveATransactionOpen();
    NODE.admin()
        .alterConsumerGroupOffsets("idle", Map.of(FIRST, new OffsetAndMetadata(7)))
        .all()
        .get();
    Vertx vertx = TestVertx.create();
    try (var classic = consumer("classic");
        var modern = consumer("consumer");
        var share =
            new KafkaShareConsumer<>(
                NODE.client(Map.of("group.id", "share")),
                new StringDeserializer(),
                new StringDeserializer());
        Gofka client = Gofka.connect(NODE.address())) {
      share.subscribe(List.of("orders"));
      joinAndCommit(classic, 4);
      joinAndCommit(modern, 10);
      Await.until(
          "the share group exists",
          () -> {
            share.poll(Duration.ofMillis(50));
            return NODE.admin().listGroups().all().get().size() == 4;
          });
      joinAsStreams();
      joinAsConnectWorker();
      setDefaultQuota();
      protectOrders();
      var polling =
          new StandaloneVerticle(
              vertx,
              new StandaloneVerticle.Settings(
                  client, client, Optional.empty(), Optional.empty(), 0, false));
      Hang.await(vertx.deployVerticle(polling));
      WebSocketClient sockets = vertx.createWebSocketClient();
      keepViewsOpen(sockets, ownPage());
      keepViewsOpen(sockets, polling.url());

      VIEWS.forEach((view, excepted) -> awaitSame(polling.url(), view, excepted));
      Await.until(
          () -> "the quota is shown: " + fields(polling.url(), "security"),
          () ->
              Double.valueOf(1e9)
                  .equals(
                      fields(polling.url(), "security")
                          .get("/quotas/0/limits/producer_byte_rate")));
      assertEquals(true, fields(polling.url(), "topic?topic=orders").get("/protected"));
      assertEquals(true, fields(polling.url(), "topics").get("/rows/orders/protected"));
      var sample = new LagAdmin(client).sample("streams").await().atMost(Hang.LIMIT);
      assertEquals(0, sample.value().unmeasured());
      Hang.await(sockets.close());
    } finally {
      Hang.await(vertx.close());
    }
  }

  private static void protectOrders() throws Exception {
    var entry = new ConfigEntry("gofka.topic.policy.protected.pattern", "orders");
    var brokers = new ConfigResource(ConfigResource.Type.BROKER, "");
    var change = new AlterConfigOp(entry, AlterConfigOp.OpType.APPEND);
    NODE.admin().incrementalAlterConfigs(Map.of(brokers, List.of(change))).all().get();
  }

  private static void writeRecordsAndLeaveATransactionOpen() throws Exception {
    NewTopic compacted =
        new NewTopic("prices", 1, (short) 1).configs(Map.of("cleanup.policy", "compact"));
    NODE.admin().createTopics(List.of(new NewTopic("orders", 2, (short) 1), compacted)).all().get();
    var producer = NODE.producer(Map.of());
    long writtenMs = Instant.now().minus(AGE).toEpochMilli();
    for (int number = 0; number < 10; number++) {
      producer.send(new ProducerRecord<>("orders", 0, writtenMs, "key", "order " + number)).get();
    }
    var transactional =
        NODE.producer(Map.of("transactional.id", "pricing", "transaction.timeout.ms", 900_000));
    transactional.initTransactions();
    transactional.beginTransaction();
    transactional.send(new ProducerRecord<>("prices", "tea", "3")).get();
  }

  private static KafkaConsumer<String, String> consumer(String protocol) {
    var consumer =
        NODE.consumer(
            Map.of("group.id", protocol, "group.protocol", protocol, "enable.auto.commit", false));
    consumer.subscribe(List.of("orders"));
    return consumer;
  }

  private static void joinAndCommit(KafkaConsumer<String, String> consumer, long offset) {
    Await.until(
        "the consumer has its partitions",
        () -> {
          consumer.poll(Duration.ofMillis(50));
          return consumer.assignment().size() == 2;
        });
    consumer.commitSync(Map.of(FIRST, new OffsetAndMetadata(offset)));
  }

  /** The task 0_1 has no partition of {@code prices}. */
  private static void joinAsStreams() throws Exception {
    var merged = new Subtopology().subtopologyId("0").sourceTopics(List.of("orders", "prices"));
    var join =
        new StreamsGroupHeartbeatRequest()
            .groupId("streams")
            .memberId("m")
            .processId("process")
            .rebalanceTimeoutMs(900_000)
            .topology(new Topology().subtopologies(List.of(merged)))
            .activeTasks(List.of())
            .standbyTasks(List.of())
            .warmupTasks(List.of());
    assertEquals(0, NODE.ask(join, StreamsGroupHeartbeatResponse::read).errorCode());
  }

  private static void joinAsConnectWorker() throws Exception {
    var join =
        new JoinGroupRequest()
            .groupId("connect")
            .groupInstanceId("worker")
            .sessionTimeoutMs(900_000)
            .rebalanceTimeoutMs(900_000)
            .protocolType("connect")
            .protocols(List.of(new JoinGroupRequestProtocol().name("sessioned")));
    JoinGroupResponse joined = NODE.ask(join, JoinGroupResponse::read);
    // A worker's assignment begins with a version, an error code and the leader's name.
    byte[] bytes = "\0\2\0\0\0\6worker".getBytes(StandardCharsets.US_ASCII);
    var assignment =
        new SyncGroupRequestAssignment()
            .memberId(joined.memberId())
            .assignment(Unpooled.wrappedBuffer(bytes));
    var sync =
        new SyncGroupRequest()
            .groupId("connect")
            .memberId(joined.memberId())
            .generationId(joined.generationId())
            .protocolType("connect")
            .protocolName("sessioned")
            .assignments(List.of(assignment));
    assertEquals(0, NODE.ask(sync, SyncGroupResponse::read).errorCode());
  }

  private static void setDefaultQuota() throws Exception {
    var everyUser = new ClientQuotaEntity(Collections.singletonMap("user", null));
    var limit = new ClientQuotaAlteration.Op("producer_byte_rate", 1e9);
    NODE.admin()
        .alterClientQuotas(List.of(new ClientQuotaAlteration(everyUser, List.of(limit))))
        .all()
        .get();
  }

  private static String ownPage() {
    return NODE.running().page().orElseThrow().resolve("/").toString();
  }

  /** The members of a group are read only while its view is open. */
  private static void keepViewsOpen(WebSocketClient sockets, String page) throws Exception {
    URI url = URI.create(page);
    WebSocket socket =
        Hang.await(sockets.connect(url.getPort(), url.getHost(), url.getPath() + "live/websocket"));
    socket.handler(change -> {});
    for (String view : VIEWS.keySet()) {
      Hang.await(
          socket.writeTextMessage(
              JsonObject.of("type", "register", "address", FeedsShell.PREFIX + view).encode()));
    }
  }

  private void awaitSame(String pollingPage, String view, String excepted) {

    List<String> differences = new ArrayList<>();
    Await.until(
        () -> "both pages show the same " + view + ": " + differences,
        () -> {
          Map<String, Object> own = fields(ownPage(), view);
          Map<String, Object> polled = fields(pollingPage, view);
          differences.clear();
          Stream.concat(own.keySet().stream(), polled.keySet().stream())
              .distinct()
              .filter(path -> !path.matches(".*/(gaps|" + excepted + ")(/.*)?"))
              .filter(path -> !Objects.equals(own.get(path), polled.get(path)))
              .forEach(
                  path -> differences.add(path + ": " + own.get(path) + " or " + polled.get(path)));

          boolean lacksMembers =
              own.containsKey("/members")
                  && !own.get("/members").equals(0)
                  && own.keySet().stream().noneMatch(path -> path.startsWith("/who/"));
          return differences.isEmpty()
              && !lacksMembers
              && !own.getOrDefault("/known", true).equals(false);
        });
  }

  private Map<String, Object> fields(String page, String view) {
    HttpResponse<String> answer = visitor.get(page + "api/v1/views/" + view);
    assertEquals(200, answer.statusCode(), answer::body);
    Map<String, Object> fields = new TreeMap<>();
    flatten("", new JsonObject(answer.body()), fields);
    return fields;
  }

  /** Ages are compared in whole hours. */
  private static void flatten(String path, Object value, Map<String, Object> fields) {
    switch (value) {
      case JsonObject object ->
          object.forEach(field -> flatten(path + "/" + field.getKey(), field.getValue(), fields));
      case JsonArray list ->
          IntStream.range(0, list.size())
              .forEach(index -> flatten(path + "/" + index, list.getValue(index), fields));
      case Double seconds when path.matches(".*/(behind|seconds)") ->
          fields.put(path, Duration.ofSeconds(seconds.longValue()).toHours());
      case null, default -> fields.put(path, value);
    }
  }
}
