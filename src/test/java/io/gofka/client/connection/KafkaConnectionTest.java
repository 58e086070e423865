package io.gofka.client.connection;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Payload;
import io.gofka.common.internals.Channels;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.ApiVersionsRequest;
import io.gofka.protocol.message.ApiVersionsResponse;
import io.gofka.protocol.message.DescribeClusterRequest;
import io.gofka.protocol.message.DescribeClusterResponse;
import io.gofka.protocol.message.ProduceRequest;
import io.gofka.protocol.message.ProduceRequest.PartitionProduceData;
import io.gofka.protocol.message.ProduceRequest.TopicProduceData;
import io.gofka.protocol.message.ProduceResponse;
import io.gofka.support.Hang;
import io.gofka.support.HeldTimers;
import io.gofka.system.process.Await;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaConnectionTest {
  private static final int LONG_MS = Hang.NEVER_MS;
  private static final int SHORT_MS = 200;

  private final Vertx vertx = Vertx.vertx();
  private final HeldTimers timers = new HeldTimers(vertx);
  private final Context context = vertx.getOrCreateContext();

  /** Vert.x closes the connections of clients that are garbage. */
  private final List<Connector> connectors = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private static ClientSettings settings(int requestTimeoutMs, int maxInFlight, int maxWaiting) {
    return new ClientSettings(
        "test", LONG_MS, requestTimeoutMs, maxInFlight, maxWaiting, 64 * 1024);
  }

  /** A node that offers DescribeCluster and leaves the rest to the script. */
  private ScriptedNode node(Consumer<Asked> script) throws Exception {
    return new ScriptedNode(
        vertx,
        asked -> {
          if (asked.key() == ApiKey.API_VERSIONS) {
            asked.offer(0, 1, ApiKey.DESCRIBE_CLUSTER);
          } else {
            script.accept(asked);
          }
        });
  }

  private KafkaConnection open(ScriptedNode node, ClientSettings settings) throws Exception {
    return open(node.address(), settings);
  }

  private KafkaConnection open(HostPort address, ClientSettings settings) throws Exception {
    timers.hold(); // A short request timeout is not meant for ApiVersions.
    KafkaConnection connection = onContext(() -> connect(address, settings));
    timers.release();
    return connection;
  }

  private Future<KafkaConnection> connect(HostPort address, ClientSettings settings) {
    NodeAddresses addresses = new NodeAddresses(List.of(address), settings, new Random(1));
    Connector connector = new Connector(new ClientLoop(timers, context), settings, addresses);
    connectors.add(connector);
    return connector.open(address);
  }

  private static Future<DescribeClusterResponse> ask(KafkaConnection connection) {
    return connection.send(
        ApiKey.DESCRIBE_CLUSTER,
        version -> new DescribeClusterRequest(),
        DescribeClusterResponse.class);
  }

  private static DescribeClusterResponse cluster(String id) {
    return new DescribeClusterResponse().clusterId(id);
  }

  @Test
  void requestGoesInTheHighestVersionThatBothKnow() throws Exception {
    ScriptedNode node = node(asked -> asked.answer(cluster("c")));
    KafkaConnection connection = open(node, settings(LONG_MS, 5, 5));
    assertEquals("c", onContext(() -> ask(connection)).clusterId());
    assertEquals(1, node.asked.get(1).version());
    assertEquals("gofka", ((ApiVersionsRequest) node.asked.get(0).request()).clientSoftwareName());
  }

  @Test
  void nodeThatKnowsOnlyOlderApiVersionsIsAskedAgain() throws Exception {
    ScriptedNode node =
        new ScriptedNode(
            vertx,
            asked -> {
              if (asked.version() > 2) {
                ApiVersionsResponse ranges =
                    new ApiVersionsResponse().errorCode(ErrorCode.UNSUPPORTED_VERSION.code());
                ranges
                    .apiKeys()
                    .add(
                        new ApiVersionsResponse.ApiVersion()
                            .apiKey(ApiKey.API_VERSIONS.id())
                            .maxVersion((short) 2));
                asked.answer(ranges, (short) 0, asked.correlationId());
              } else {
                asked.offer(0, 0, ApiKey.DESCRIBE_CLUSTER);
              }
            });
    open(node, settings(LONG_MS, 5, 5));
    assertEquals(List.of(5, 2), node.asked.stream().map(asked -> (int) asked.version()).toList());
  }

  /** Drops the connection at an ApiVersions request that the test names. */
  private ScriptedNode dropping(Predicate<Asked> drops, boolean resets, int offered)
      throws Exception {
    return new ScriptedNode(
        vertx,
        asked -> {
          if (!drops.test(asked)) {
            asked.offer(0, offered, ApiKey.API_VERSIONS);
            return;
          }
          if (resets) {
            Channels.of(asked.from()).config().setOption(ChannelOption.SO_LINGER, 0);
          }
          asked.from().close();
        });
  }

  /** The versions that the node gets from two connections, each of which asks once more. */
  private String versionsOfTwoConnections(ScriptedNode node) throws Exception {
    KafkaConnection first = open(node, settings(LONG_MS, 5, 5));
    onContext(() -> first.send(Call.of(KafkaConnection.versionsRequest())));
    KafkaConnection second = onContext(() -> connectors.get(0).open(node.address()));
    onContext(() -> second.send(Call.of(KafkaConnection.versionsRequest())));
    return node.asked.stream().map(asked -> "" + asked.version()).collect(Collectors.joining(" "));
  }

  /** A proxy may drop versions that the broker behind it offers. */
  @ParameterizedTest
  @CsvSource({
    "true, 3, 3, 5 3 3 3 3",
    "false, 3, 3, 5 3 3 3 3",
    "true, 4, 4, 5 3 3 4 4",
    "true, 2, 2, 5 3 0 0 2 2",
    "true, 3, 5, 5 3 3 5 3 3",
    "false, 0, 5, 5 3 0 3 0 5 3 0 3 0"
  })
  void nodeThatDropsUnknownVersionsIsAskedInLowerVersions(
      boolean resets, int known, int offered, String versions) throws Exception {
    ScriptedNode node = dropping(asked -> asked.version() > known, resets, offered);
    assertEquals(versions, versionsOfTwoConnections(node));
  }

  @Test
  void connectionThatIsDroppedByChanceLowersNoLaterGreeting() throws Exception {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    ScriptedNode node = dropping(asked -> isFirst.getAndSet(false), true, 5);
    assertEquals("5 3 3 5 5", versionsOfTwoConnections(node));
  }

  /** Without the features, a producer would choose the older protocol for transactions. */
  @Test
  void brokerThatDropsTwoConnectionsWhileItStartsTellsItsFeatures() throws Exception {
    AtomicInteger drops = new AtomicInteger(2);
    ScriptedNode node = dropping(asked -> drops.getAndDecrement() > 0, true, 5);
    assertEquals("5 3 0 3 3 5 5", versionsOfTwoConnections(node));
  }

  @Test
  void apiThatIsNotOfferedIsNotAskedFor() throws Exception {
    ScriptedNode node = node(asked -> {});
    KafkaConnection connection = open(node, settings(LONG_MS, 5, 5));
    assertFails(
        Kind.UNSUPPORTED,
        () ->
            connection.send(
                ApiKey.METADATA,
                version -> new DescribeClusterRequest(),
                DescribeClusterResponse.class));
    assertEquals(1, node.asked.size());
  }

  @Test
  void requestWithoutAFormInItsVersionIsNotSentAndTheNextOneIs() throws Exception {
    ScriptedNode node = node(asked -> asked.answer(cluster("c")));
    KafkaConnection connection = open(node, settings(LONG_MS, 5, 5));
    assertFails(
        Kind.UNSUPPORTED,
        () ->
            connection.send(
                ApiKey.DESCRIBE_CLUSTER,
                version -> new DescribeClusterRequest().includeFencedBrokers(true),
                DescribeClusterResponse.class));
    assertEquals("c", onContext(() -> ask(connection)).clusterId());
  }

  @Test
  void noMoreRequestsAreInFlightThanAllowed() throws Exception {
    // The node asks and answers on its loop, the test looks from outside.
    List<Asked> unanswered = new CopyOnWriteArrayList<>();
    Promise<Void> two = Promise.promise();
    Promise<Void> four = Promise.promise();
    ScriptedNode node =
        node(
            asked -> {
              unanswered.add(asked);
              if (unanswered.size() == 2) {
                two.complete();
              } else if (unanswered.size() == 4) {
                four.complete();
              }
            });
    KafkaConnection connection = open(node, settings(LONG_MS, 2, 2));
    List<Future<DescribeClusterResponse>> answers = new ArrayList<>();
    onContext(
        () -> {
          for (int i = 0; i < 4; i++) {
            answers.add(ask(connection));
          }
          return Future.succeededFuture();
        });
    await(two.future());
    assertFails(Kind.UNREACHABLE, () -> ask(connection));
    assertEquals(2, unanswered.size());
    unanswered.subList(0, 2).forEach(asked -> asked.answer(cluster("first")));
    assertEquals("first", await(answers.get(1)).clusterId());
    await(four.future());
    unanswered.subList(2, 4).forEach(asked -> asked.answer(cluster("later")));
    assertEquals("later", await(answers.get(3)).clusterId());
  }

  @Test
  void requestThatIsNotAnsweredInTimeEndsTheConnection() throws Exception {
    ScriptedNode node = node(asked -> {});
    KafkaConnection connection = open(node, settings(SHORT_MS, 1, 5));
    List<Future<DescribeClusterResponse>> answers = new ArrayList<>();
    onContext(
        () -> {
          answers.add(ask(connection));
          answers.add(
              connection.send(
                  ApiKey.DESCRIBE_CLUSTER,
                  version -> new DescribeClusterRequest(),
                  DescribeClusterResponse.class,
                  LONG_MS));
          return Future.succeededFuture();
        });
    assertFails(Kind.TIMED_OUT, () -> answers.get(0));
    assertFails(Kind.UNREACHABLE, () -> answers.get(1)); // It was never sent.
    assertFails(Kind.UNREACHABLE, () -> ask(connection));
  }

  @Test
  void whatWasSentWhenTheNodeGoesAwayMayHaveHappened() throws Exception {
    ScriptedNode node = node(asked -> asked.from().close());
    KafkaConnection connection = open(node, settings(LONG_MS, 5, 5));
    assertFails(Kind.DISCONNECTED, () -> ask(connection));
  }

  /** Only ApiVersions was sent, so no request of the client can have been carried out. */
  @Test
  void nothingWasSentWhenTheNodeDoesNotOpenTheConversation() throws Exception {
    ScriptedNode closing = new ScriptedNode(vertx, asked -> asked.from().close());
    ClientException closed =
        assertFails(Kind.UNREACHABLE, () -> connect(closing.address(), settings(LONG_MS, 5, 5)));
    assertTrue(closed.getMessage().contains("TLS"), closed.getMessage());

    ScriptedNode silent = new ScriptedNode(vertx, asked -> {});
    assertFails(Kind.UNREACHABLE, () -> connect(silent.address(), settings(SHORT_MS, 5, 5)));
  }

  @Test
  void nodeThatClosesAtTheFirstRequestMayExpectALogin() throws Exception {
    ScriptedNode node = node(asked -> asked.from().close());
    KafkaConnection connection = open(node, settings(LONG_MS, 5, 5));
    ClientException failed = assertFails(Kind.DISCONNECTED, () -> ask(connection));
    assertTrue(failed.getMessage().contains("login"), failed.getMessage());
  }

  @Test
  void nodeThatSpeaksAnotherProtocolIsNamedAsSuch() throws Exception {
    Buffer alert = Buffer.buffer(new byte[] {21, 3, 3, 0, 2, 2, 70});
    Map<String, Buffer> answers =
        Map.of("HTTP", Buffer.buffer("HTTP/1.1 400 Bad Request\r\n\r\n"), "TLS", alert);
    for (var answer : answers.entrySet()) {
      ScriptedNode node = new ScriptedNode(vertx, asked -> asked.from().write(answer.getValue()));
      ClientException failed =
          assertFails(Kind.UNREACHABLE, () -> connect(node.address(), settings(LONG_MS, 5, 5)));
      assertTrue(failed.getMessage().contains("in " + answer.getKey()), failed.getMessage());
    }
  }

  /** Otherwise it could be stored after the same records on the next connection. */
  @Test
  void requestWithoutAnswerDoesNotArriveAfterItsConnectionWasGivenUp() throws Exception {
    List<NetSocket> paused = new CopyOnWriteArrayList<>();
    ScriptedNode node =
        new ScriptedNode(
            vertx,
            asked -> {
              if (asked.key() == ApiKey.API_VERSIONS) {
                asked.offer(7, 7, ApiKey.PRODUCE);
                asked.from().pause();
                paused.add(asked.from());
              }
            });
    KafkaConnection connection = open(node, settings(SHORT_MS, 5, 5));
    var records = Payload.of(Unpooled.wrappedBuffer(new byte[3_000_000]));
    var topic = new TopicProduceData().name("t");
    topic.partitionData().add(new PartitionProduceData().records(records));
    var request = new ProduceRequest().acks((short) -1).topicData(List.of(topic));
    assertFails(
        Kind.TIMED_OUT,
        () -> connection.send(ApiKey.PRODUCE, version -> request, ProduceResponse.class));

    paused.forEach(NetSocket::resume);
    Await.until("it is gone", () -> node.connections() == 0);
    assertEquals(1, node.asked.size(), "only ApiVersions has arrived");
  }

  /** The frames are larger than the buffers of both sockets, and the node never reads on. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void unsentFramesAreReleasedWhenTheConnectionEnds(boolean nodeEndsIt) throws Exception {
    ScriptedNode node =
        new ScriptedNode(
            vertx,
            asked -> {
              asked.offer(7, 7, ApiKey.PRODUCE);
              asked.from().pause();
            });
    KafkaConnection connection = open(node, settings(LONG_MS, 5, 5));
    List<ByteBuf> frames = new CopyOnWriteArrayList<>();
    onContext(
        () -> {
          for (int i = 0; i < 5; i++) {
            ByteBuf records = Unpooled.directBuffer(8_000_000).writeZero(8_000_000);
            frames.add(records);
            var topic = new TopicProduceData().name("t");
            topic.partitionData().add(new PartitionProduceData().records(Payload.of(records)));
            var request = new ProduceRequest().acks((short) -1).topicData(List.of(topic));
            connection.send(ApiKey.PRODUCE, version -> request, ProduceResponse.class);
          }
          return Future.succeededFuture();
        });

    if (nodeEndsIt) {
      Channel ofNode = Channels.of(node.asked.get(0).from());
      ofNode.eventLoop().execute(() -> Channels.closeAbruptly(ofNode));
    } else {
      onContext(connection::close);
    }

    Await.until("all are released", () -> frames.stream().allMatch(frame -> frame.refCnt() == 0));
  }

  @Test
  void answerToAnotherRequestIsNotTaken() throws Exception {
    ScriptedNode node =
        node(asked -> asked.answer(cluster("c"), asked.version(), asked.correlationId() + 1));
    KafkaConnection connection = open(node, settings(LONG_MS, 5, 5));
    assertFails(Kind.UNREADABLE, () -> ask(connection));
  }

  @Test
  void answerThatIsCutOffIsNotTaken() throws Exception {
    ScriptedNode node =
        node(
            asked ->
                asked
                    .from()
                    .write(
                        Buffer.buffer()
                            .appendInt(5)
                            .appendInt(asked.correlationId())
                            .appendByte((byte) 0)));
    KafkaConnection connection = open(node, settings(LONG_MS, 5, 5));
    assertFails(Kind.UNREADABLE, () -> ask(connection));
  }

  @Test
  void answerThatIsTooLongEndsTheConnection() throws Exception {
    ScriptedNode node =
        node(asked -> asked.from().write(Buffer.buffer().appendInt(Integer.MAX_VALUE)));
    KafkaConnection connection = open(node, settings(LONG_MS, 5, 5));
    assertFails(Kind.DISCONNECTED, () -> ask(connection));
  }

  @Test
  void firstAddressThatAnswersIsTaken() throws Exception {
    ScriptedNode node = node(asked -> {});
    HostPort nobody = new HostPort("127.0.0.1", 1);
    HostPort noOneElse = new HostPort("127.0.0.1", 2);
    ClientSettings settings = settings(LONG_MS, 5, 5);
    await(onContextRaw(() -> connectToAny(List.of(nobody, node.address()), settings)));
    ClientException failed =
        assertFails(Kind.UNREACHABLE, () -> connectToAny(List.of(nobody, noOneElse), settings));
    assertTrue(failed.getMessage().startsWith("127.0.0.1:1: "), failed.getMessage());
    assertTrue(failed.getMessage().contains("; 127.0.0.1:2: "), failed.getMessage());
  }

  private Future<Void> connectToAny(List<HostPort> bootstrap, ClientSettings settings) {
    return new Cluster(new ClientLoop(vertx, context), bootstrap, settings).connect();
  }

  private <T> Future<T> onContextRaw(Supplier<Future<T>> action) {
    Promise<T> done = Promise.promise();
    context.runOnContext(v -> action.get().onComplete(done));
    return done.future();
  }

  private <T> T onContext(Supplier<Future<T>> action) throws Exception {
    return await(onContextRaw(action));
  }

  private <T> ClientException assertFails(Kind kind, Supplier<Future<T>> action) {
    ExecutionException failed = assertThrows(ExecutionException.class, () -> onContext(action));
    ClientException failure = assertInstanceOf(ClientException.class, failed.getCause());
    assertEquals(kind, failure.kind(), failure.getMessage());
    return failure;
  }
}
