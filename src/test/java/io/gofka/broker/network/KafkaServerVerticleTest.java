package io.gofka.broker.network;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.ApiRegistry;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.node.TestVertx;
import io.gofka.platform.quota.RequestQuota;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ApiVersionsRequest;
import io.gofka.protocol.message.ApiVersionsResponse;
import io.gofka.protocol.message.HeartbeatRequest;
import io.gofka.protocol.message.HeartbeatResponse;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.WireClient;
import io.gofka.system.process.Await;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The listener on real sockets, with handlers that the test answers for. */
class KafkaServerVerticleTest {
  private final Vertx vertx = TestVertx.create();
  private final ApiRegistry registry = new ApiRegistry();
  private final BlockingQueue<Promise<Reply>> heartbeats = new LinkedBlockingQueue<>();
  private final Queue<Promise<Reply>> everyHeartbeat = new ConcurrentLinkedQueue<>();
  private volatile boolean closing;
  private volatile Context serverLoop;
  private final Queue<Socket> sockets = new ArrayDeque<>();
  private KafkaServerVerticle server;
  private String deployment;
  private ConnectionGate gate;
  private int maxConnections = 100;
  private int maxConnectionsPerIp = 100;
  private long maxIdleMs = -1;
  private RequestQuota quota = RequestQuota.UNLIMITED;

  /** Answers when the test says so. */
  private final class HeldHeartbeat implements ApiHandler<HeartbeatRequest> {
    private final boolean pipelined;

    HeldHeartbeat(boolean pipelined) {
      this.pipelined = pipelined;
    }

    @Override
    public boolean pipelined() {
      return pipelined;
    }

    @Override
    public Future<Reply> handle(HeartbeatRequest request, RequestContext context) {
      Promise<Reply> answer = Promise.promise();
      serverLoop = Vertx.currentContext();
      heartbeats.add(answer);
      everyHeartbeat.add(answer);
      if (closing) {
        answer.tryComplete(Reply.of(new HeartbeatResponse()));
      }
      return answer.future();
    }

    @Override
    public ApiMessage errorResponse(HeartbeatRequest request, ApiException error) {
      return new HeartbeatResponse().errorCode(error.errorCode().code());
    }
  }

  private static final class EchoVersions implements ApiHandler<ApiVersionsRequest> {
    @Override
    public Future<Reply> handle(ApiVersionsRequest request, RequestContext context) {
      return Future.succeededFuture(Reply.of(new ApiVersionsResponse()));
    }

    @Override
    public ApiMessage errorResponse(ApiVersionsRequest request, ApiException error) {
      return new ApiVersionsResponse();
    }
  }

  private void start(boolean pipelined) throws Exception {
    registry.register(ApiKey.HEARTBEAT, new HeldHeartbeat(pipelined));
    registry.register(ApiKey.API_VERSIONS, new EchoVersions());
    ListenerSettings settings =
        new ListenerSettings(
            "PLAINTEXT",
            "127.0.0.1",
            0,
            1_000_000,
            1_000_000,
            maxIdleMs,
            -1,
            -1,
            50,
            RecordTransfer.SENDFILE);
    gate = new ConnectionGate(vertx.getOrCreateContext());
    gate.limit(limits(maxConnections));
    server = new KafkaServerVerticle(settings, gate, quota, registry, new LoopTraffic(), 1);
    deployment = await(vertx.deployVerticle(server));
  }

  private ConnectionLimits limits(int connections) {
    return new ConnectionLimits(
        connections, Map.of(), maxConnectionsPerIp, Map.of(), Optional.empty());
  }

  @AfterEach
  void close() throws Exception {
    closing = true; // Each request has an answer in the end: until then its frame is kept.
    everyHeartbeat.forEach(held -> held.tryComplete(Reply.of(new HeartbeatResponse())));
    for (Socket socket : sockets) {
      socket.close();
    }
    await(vertx.close());
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.actualPort());
    socket.setSoTimeout(Hang.LIMIT_MS);
    sockets.add(socket);
    return socket;
  }

  private static void send(Socket socket, int key, int version, int correlationId, byte[] body)
      throws IOException {
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(frame);
    out.writeInt(2 + 2 + 4 + 2 + body.length);
    out.writeShort(key);
    out.writeShort(version);
    out.writeInt(correlationId);
    out.writeShort(-1); // No client id.
    out.write(body);
    socket.getOutputStream().write(frame.toByteArray());
    socket.getOutputStream().flush();
  }

  private static void sendHeartbeat(Socket socket, int correlationId) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(body);
    out.writeUTF("group");
    out.writeInt(1);
    out.writeUTF("member");
    send(socket, 12, 0, correlationId, body.toByteArray());
  }

  /** Reads one response; returns its correlation id. */
  private static int readResponse(Socket socket) throws IOException {
    return WireClient.readFrame(socket).getInt();
  }

  private static void assertClosed(Socket socket) {
    IOException ended =
        assertThrows(
            IOException.class,
            () -> {
              if (socket.getInputStream().read() < 0) {
                throw new EOFException();
              }
            });
    assertFalse(ended instanceof SocketTimeoutException, "the connection is still open");
  }

  private Promise<Reply> nextHeartbeat() throws InterruptedException {
    Promise<Reply> held = heartbeats.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
    assertTrue(held != null, "no request has reached its handler");
    return held;
  }

  @Test
  void overlappingRequestsAreAnsweredInTheirOrder() throws Exception {
    start(true);
    Socket socket = connect();
    sendHeartbeat(socket, 1);
    sendHeartbeat(socket, 2);
    Promise<Reply> first = nextHeartbeat();
    Promise<Reply> second = nextHeartbeat();

    second.complete(Reply.of(new HeartbeatResponse()));
    first.complete(Reply.of(new HeartbeatResponse()));

    assertEquals(1, readResponse(socket));
    assertEquals(2, readResponse(socket));
  }

  @Test
  void requestWaitsForTheOneBeforeIt() throws Exception {
    start(false);
    Socket socket = connect();
    sendHeartbeat(socket, 1);
    sendHeartbeat(socket, 2);
    Promise<Reply> first = nextHeartbeat();
    Socket other = connect();
    sendHeartbeat(other, 3);
    Promise<Reply> ofOther = nextHeartbeat();
    assertEquals(0, heartbeats.size(), "the second request began before the first was answered");

    first.complete(Reply.of(new HeartbeatResponse()));
    nextHeartbeat().complete(Reply.of(new HeartbeatResponse()));
    ofOther.complete(Reply.of(new HeartbeatResponse()));

    assertEquals(1, readResponse(socket));
    assertEquals(2, readResponse(socket));
    assertEquals(3, readResponse(other));
  }

  @Test
  void failedRequestIsAnsweredWithItsErrorResponse() throws Exception {
    start(false);
    Socket socket = connect();
    sendHeartbeat(socket, 7);
    nextHeartbeat().fail(new ApiException(ErrorCode.UNKNOWN_MEMBER_ID, "no such member"));

    ByteBuffer in = WireClient.readFrame(socket);
    assertEquals(6, in.remaining());
    assertEquals(7, in.getInt());
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID.code(), in.getShort());
  }

  @Test
  void apiVersionsInAnUnknownVersionIsAnsweredInVersionZeroWithTheRange() throws Exception {
    start(false);
    Socket socket = connect();
    send(socket, 18, 99, 5, new byte[0]);

    ByteBuffer in = WireClient.readFrame(socket);
    assertEquals(4 + 2 + 4 + 6, in.remaining());
    assertEquals(5, in.getInt());
    assertEquals(ErrorCode.UNSUPPORTED_VERSION.code(), in.getShort());
    assertEquals(1, in.getInt());
    assertEquals(18, in.getShort());
    assertEquals(ApiKey.API_VERSIONS.lowestVersion(), in.getShort());
    assertEquals(ApiKey.API_VERSIONS.highestVersion(), in.getShort());

    send(socket, 18, 0, 6, new byte[0]);
    assertEquals(6, readResponse(socket), "the connection goes on");
  }

  @Test
  void whatIsNotOfferedClosesTheConnection() throws Exception {
    start(false);
    Socket unknownKey = connect();
    send(unknownKey, 999, 0, 1, new byte[0]);
    assertClosed(unknownKey);

    Socket unknownVersion = connect();
    send(unknownVersion, 12, 99, 1, new byte[0]);
    assertClosed(unknownVersion);

    Socket malformed = connect();
    send(malformed, 12, 0, 1, "x".getBytes(StandardCharsets.UTF_8));
    assertClosed(malformed);

    Socket tooLarge = connect();
    new DataOutputStream(tooLarge.getOutputStream()).writeInt(1_000_001);
    assertClosed(tooLarge);
  }

  @Test
  void connectionAboveTheLimitOfItsAddressIsClosed() throws Exception {
    maxConnectionsPerIp = 1;
    start(false);
    Socket first = connect();
    send(first, 18, 0, 1, new byte[0]);
    assertEquals(1, readResponse(first));

    assertClosed(connect());

    send(first, 18, 0, 2, new byte[0]);
    assertEquals(2, readResponse(first));
  }

  @Test
  void connectionAboveTheLimitOfAllWaitsUntilAnotherOneCloses() throws Exception {
    maxConnections = 1;
    start(false);
    Socket first = connect();
    send(first, 18, 0, 1, new byte[0]);
    assertEquals(1, readResponse(first));
    Socket second = connect();
    send(second, 18, 0, 2, new byte[0]);
    assertSilent(second);

    first.close();

    assertEquals(2, readResponse(second));
  }

  @Test
  void limitsChangeForConnectionsThatWaitAndForThoseThereAre() throws Exception {
    maxConnections = 0;
    start(false);
    Socket first = connect();
    send(first, 18, 0, 1, new byte[0]);
    assertSilent(first);
    gate.limit(limits(2));
    assertEquals(1, readResponse(first));
    Socket second = connect();
    send(second, 18, 0, 2, new byte[0]);
    assertEquals(2, readResponse(second));

    gate.limit(limits(1));

    assertClosed(first);
    send(second, 18, 0, 3, new byte[0]);
    assertEquals(3, readResponse(second));
  }

  @Test
  void connectionsThatWaitAreAllServedOnceThereIsRoom() throws Exception {
    maxConnections = 0;
    start(false);
    int many = 40; // Fewer than the backlog, more than are accepted in one go.
    for (int i = 0; i < many; i++) {
      Socket socket = connect();
      send(socket, 18, 0, i, new byte[0]);
      assertSilent(socket);
    }
    gate.limit(limits(many));
    int correlationId = 0;
    for (Socket socket : sockets) {
      assertEquals(correlationId++, readResponse(socket));
    }
  }

  private static void assertSilent(Socket socket) throws IOException {
    socket.setSoTimeout(20);
    assertThrows(SocketTimeoutException.class, () -> socket.getInputStream().read());
    socket.setSoTimeout(Hang.LIMIT_MS);
  }

  @Test
  void silentConnectionIsClosedAfterItsTime() throws Exception {
    maxIdleMs = 50;
    start(false);
    assertClosed(connect());
  }

  @Test
  @InCi
  void stalledBrokerClosesOnlyTheConnectionsThatWaitForAResponse() throws Exception {
    start(true);
    Socket idle = connect();
    Socket waiting = connect();
    sendHeartbeat(waiting, 1);
    nextHeartbeat();

    var closed =
        CompletableFuture.runAsync(() -> assertClosed(waiting), task -> new Thread(task).start());
    Await.until(
        "the response is late",
        () -> {
          gate.evict(Eviction.STALLED_DISK);
          awaitTurnOfLoop();
          return closed.isDone();
        });
    closed.join();

    sendHeartbeat(idle, 2);
    nextHeartbeat().complete(Reply.of(new HeartbeatResponse()));
    assertEquals(2, readResponse(idle));
  }

  private void awaitTurnOfLoop() throws Exception {
    await(Future.<Void>future(turn -> serverLoop.runOnContext(turn::complete)));
  }

  @Test
  void stalledBrokerEndsOldAndNewConnectionsWhileItsLoopIsBlocked() throws Exception {
    start(true);
    Socket waiting = connect();
    sendHeartbeat(waiting, 1);
    nextHeartbeat();
    // The acceptor's thread installs the first connection's guard in a turn after an accept.
    sendHeartbeat(connect(), 1);
    nextHeartbeat();
    var disk = new CompletableFuture<Void>();
    serverLoop.runOnContext(now -> disk.join());
    try {
      gate.evict(Eviction.STALLED_DISK);
      gate.evict(Eviction.STALLED_DISK);
      assertClosed(waiting);
      assertClosed(connect());
    } finally {
      disk.complete(null);
    }

    awaitTurnOfLoop();
    Socket later = connect();
    sendHeartbeat(later, 2);
    nextHeartbeat().complete(Reply.of(new HeartbeatResponse()));
    assertEquals(2, readResponse(later));
  }

  @Test
  void clientThatReadsNoResponsesIsReadNoMore() throws Exception {
    start(true);
    Socket socket = connect();
    for (int i = 0; i < 10 * ClientConnection.MAX_PENDING; i++) {
      sendHeartbeat(socket, i);
    }
    for (int i = 0; i < ClientConnection.MAX_PENDING; i++) {
      nextHeartbeat();
    }
    // A request of another connection passes through the same loop after those that were read.
    Socket other = connect();
    send(other, 18, 0, 1, new byte[0]);
    assertEquals(1, readResponse(other));
    assertTrue(
        heartbeats.size() <= ClientConnection.MAX_PENDING * 8,
        "still reading with " + heartbeats.size() + " more requests unanswered");
  }

  @Test
  void mutedClientKeepsNobodyElseWaitingNorTheServerFromStopping() throws Exception {
    AtomicInteger answered = new AtomicInteger();
    quota = (cost, now) -> answered.incrementAndGet() == 1 ? 600_000 : 0;
    start(true);
    Socket muted = connect();
    Socket other = connect();
    sendHeartbeat(muted, 1);
    nextHeartbeat().complete(Reply.of(new HeartbeatResponse()));
    assertEquals(1, readResponse(muted));

    sendHeartbeat(muted, 2);
    for (int i = 0; i < 100; i++) {
      sendHeartbeat(other, i);
      nextHeartbeat().complete(Reply.of(new HeartbeatResponse()));
      assertEquals(i, readResponse(other));
    }
    assertEquals(101, everyHeartbeat.size());

    await(vertx.undeploy(deployment));
    assertClosed(muted);
  }

  @Test
  void stopTakesNoLongerThanTheRequestsThatWereRead() throws Exception {
    start(false);
    Socket socket = connect();
    sendHeartbeat(socket, 1);
    Promise<Reply> held = nextHeartbeat();

    server.drainWithin(Hang.LONG_LIMIT.toMillis()); // Longer than this test waits.
    Future<Void> stopped = vertx.undeploy(deployment);
    held.complete(Reply.of(new HeartbeatResponse()));
    await(stopped);

    assertEquals(1, readResponse(socket));
  }

  @Test
  void stopAnswersWhatWasReadAndAcceptsNobody() throws Exception {
    start(false);
    Socket socket = connect();
    sendHeartbeat(socket, 1);
    Promise<Reply> held = nextHeartbeat();

    server.drainWithin(Hang.LONG_LIMIT.toMillis()); // Longer than this test waits.
    Future<Void> stopped = vertx.undeploy(deployment);
    held.complete(Reply.of(new HeartbeatResponse()));

    assertEquals(1, readResponse(socket));
    assertClosed(socket);
    await(stopped);
    awaitRefusal();
  }

  /**
   * The JDK closes a listening socket for good only when its selector comes round once more; who
   * connects until then is cut off.
   */
  private void awaitRefusal() throws IOException {
    long deadline = System.nanoTime() + Hang.LIMIT.toNanos();
    while (System.nanoTime() < deadline) {
      try (Socket late = new Socket(InetAddress.getLoopbackAddress(), server.actualPort())) {
        assertEquals(-1, late.getInputStream().read());
      } catch (ConnectException refused) {
        return;
      } catch (SocketException cutOff) {
        // It goes on until nobody is there any more.
      }
    }
    throw new AssertionError("connections are still taken");
  }

  /** Listeners are closed while the node runs, whose contexts live as long as it does. */
  @Test
  @SuppressWarnings("UnusedVariable") // The assignment of null lets the collector take it.
  void nothingIsLeftOfAListenerThatIsClosed() throws Exception {
    start(false);
    ListenerSettings settings =
        new ListenerSettings(
            "OTHER",
            "127.0.0.1",
            0,
            1_000_000,
            1_000_000,
            maxIdleMs,
            -1,
            -1,
            50,
            RecordTransfer.SENDFILE);
    var other =
        new KafkaServerVerticle(
            settings, gate, RequestQuota.UNLIMITED, registry, new LoopTraffic(), 1);
    await(vertx.deployVerticle(other).compose(vertx::undeploy));
    WeakReference<KafkaServerVerticle> left = new WeakReference<>(other);
    other = null;
    long deadline = System.nanoTime() + Hang.LIMIT.toNanos();
    while (left.get() != null) {
      assertTrue(System.nanoTime() < deadline, "something still holds it");
      System.gc();
    }
  }
}
