package io.gofka.client.errors;

import io.gofka.client.connection.Remedy;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.Wire;
import io.gofka.protocol.message.JoinGroupRequest;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.ProduceRequest;
import io.gofka.protocol.message.RequestHeader;
import io.gofka.protocol.message.ResponseHeader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Stands between clients and a broker, and turns one successful answer of each client into an
 * error. Then it watches what the client sends until it sends the same request again.
 */
final class ErrorProxy {
  /** Of the producer id in a record batch; the epoch follows. */
  private static final int PRODUCER_ID_AT = 43;

  private static final Set<ApiKey> OF_MEMBERS =
      EnumSet.of(
          ApiKey.FIND_COORDINATOR,
          ApiKey.JOIN_GROUP,
          ApiKey.SYNC_GROUP,
          ApiKey.HEARTBEAT,
          ApiKey.CONSUMER_GROUP_HEARTBEAT,
          ApiKey.OFFSET_FETCH,
          ApiKey.OFFSET_COMMIT);

  /** A client, which has the name of the case as its {@code client.id}. */
  record Case(ApiKey api, ErrorCode error) {
    @Override
    public String toString() {
      return api + "." + error;
    }
  }

  private static final class Watch {
    private final Case watched;
    private final Set<ApiKey> sent = EnumSet.noneOf(ApiKey.class);
    private Object identity;
    private final Promise<Remedy> remedy = Promise.promise();
    private boolean hasFailed;
    private long failedAtMs;
    private final Promise<Long> pauseMs = Promise.promise();

    Watch(Case watched) {
      this.watched = watched;
    }
  }

  private record Pending(ApiKey key, short version, String clientId) {}

  /** Asked for each request, and for each response: whether the connection breaks instead. */
  volatile Predicate<ApiKey> losesRequest = key -> false;

  volatile Predicate<ApiKey> losesResponse = key -> false;

  private final NetClient net;
  private final HostPort broker;
  private final Map<String, Watch> watches = new ConcurrentHashMap<>();

  ErrorProxy(Vertx vertx, int port, HostPort broker) throws Exception {
    this.net = vertx.createNetClient();
    this.broker = broker;
    vertx
        .createNetServer()
        .connectHandler(this::serve)
        .listen(port, "127.0.0.1")
        .toCompletionStage()
        .toCompletableFuture()
        .get();
  }

  /** What the client of this case does after the error; never completes if it does nothing. */
  Future<Remedy> watch(Case watched) {
    return watches.computeIfAbsent(watched.toString(), name -> new Watch(watched)).remedy.future();
  }

  /** The time from the error to the next attempt of this case's client. */
  Future<Long> pauseMs(Case watched) {
    return watches.computeIfAbsent(watched.toString(), name -> new Watch(watched)).pauseMs.future();
  }

  private void serve(NetSocket client) {
    client.pause();
    net.connect(broker.port(), broker.host())
        .onFailure(cause -> client.close())
        .onSuccess(
            node -> {
              Queue<Pending> pending = new ArrayDeque<>();
              frames(
                  client,
                  frame -> {
                    if (losesRequest.test(ApiKey.of(frame.getShort(0)).orElseThrow())) {
                      client.close();
                    } else {
                      node.write(prefixed(onRequest(frame, pending)));
                    }
                  });
              frames(
                  node,
                  frame -> {
                    Pending to = pending.remove();
                    if (losesResponse.test(to.key)) {
                      client.close();
                    } else {
                      client.write(prefixed(onResponse(frame, to)));
                    }
                  });
              client.closeHandler(gone -> node.close());
              node.closeHandler(gone -> client.close());
              client.resume();
            });
  }

  private static void frames(NetSocket socket, Consumer<Buffer> handler) {
    RecordParser frames = RecordParser.newFixed(Integer.BYTES);
    boolean[] inFrame = {false};
    frames.handler(
        bytes -> {
          frames.fixedSizeMode(inFrame[0] ? Integer.BYTES : bytes.getInt(0));
          if (inFrame[0]) {
            handler.accept(bytes);
          }
          inFrame[0] = !inFrame[0];
        });
    socket.handler(frames);
  }

  private static Buffer prefixed(Buffer frame) {
    return Buffer.buffer().appendInt(frame.length()).appendBuffer(frame);
  }

  private Buffer onRequest(Buffer frame, Queue<Pending> pending) {
    ApiKey key = ApiKey.of(frame.getShort(0)).orElseThrow();
    short version = frame.getShort(2);
    ByteBuf in = ((BufferInternal) frame).getByteBuf();
    RequestHeader header = RequestHeader.read(in, key.requestHeaderVersion(version));
    pending.add(new Pending(key, version, header.clientId()));
    Watch watch = watches.get(header.clientId());
    if (watch == null) {
      return frame;
    }
    if (key != watch.watched.api) {
      if (!isRegularLook(watch.watched.api, key, in, version)) {
        watch.sent.add(key);
      }
      if (watch.hasFailed && key == ApiKey.JOIN_GROUP) { // The next attempt waits for others.
        watch.remedy.tryComplete(remedy(watch, watch.identity));
      }
    } else if (watch.hasFailed) {
      watch.pauseMs.tryComplete(Clock.SYSTEM.nowMs() - watch.failedAtMs);
      watch.remedy.tryComplete(remedy(watch, identity(key, in, version)));
    } else {
      watch.identity = identity(key, in, version);
    }
    return frame;
  }

  /** A member looks every few seconds whether its topics have changed; that answers no error. */
  private static boolean isRegularLook(ApiKey watched, ApiKey key, ByteBuf in, short version) {
    if (key != ApiKey.METADATA || !OF_MEMBERS.contains(watched)) {
      return false;
    }
    var topics = ((MetadataRequest) key.readRequest(in, version)).topics();
    return topics != null && !topics.isEmpty();
  }

  /** As whom the client speaks: another producer epoch or member id is a new beginning. */
  private static Object identity(ApiKey key, ByteBuf in, short version) {
    ApiMessage request = key.readRequest(in, version);
    if (request instanceof ProduceRequest produce) {
      ByteBuf batch = (ByteBuf) produce.topicData().get(0).partitionData().get(0).records().part();
      return batch.getLong(batch.readerIndex() + PRODUCER_ID_AT)
          + ":"
          + batch.getShort(batch.readerIndex() + PRODUCER_ID_AT + Long.BYTES);
    }
    return request instanceof JoinGroupRequest join ? join.memberId() : "";
  }

  /** From what the client has sent between the error and the next attempt. */
  private static Remedy remedy(Watch watch, Object identity) {
    if (watch.sent.contains(ApiKey.FIND_COORDINATOR)) {
      return Remedy.FIND_COORDINATOR;
    }
    // A new member looks up its start offsets while it sends heartbeats; that answers no error.
    boolean isHeartbeat =
        watch.watched.api == ApiKey.HEARTBEAT
            || watch.watched.api == ApiKey.CONSUMER_GROUP_HEARTBEAT;
    if (!identity.equals(watch.identity)
        || watch.sent.contains(ApiKey.JOIN_GROUP)
        || (!isHeartbeat && watch.sent.contains(ApiKey.LIST_OFFSETS))) {
      return Remedy.START_OVER;
    }
    return watch.sent.contains(ApiKey.METADATA) ? Remedy.REFRESH_METADATA : Remedy.TRY_AGAIN;
  }

  private Buffer onResponse(Buffer frame, Pending to) {
    Watch watch = watches.get(to.clientId);
    if (watch == null || watch.hasFailed || watch.watched.api != to.key) {
      return frame;
    }
    ByteBuf in = Unpooled.wrappedBuffer(frame.getBytes());
    short headerVersion = to.key.responseHeaderVersion(to.version);
    ResponseHeader header = ResponseHeader.read(in, headerVersion);
    ApiMessage response = to.key.readResponse(in, to.version);
    if (!ErrorPlaces.replaceSuccess(to.key, response, watch.watched.error)) {
      return frame;
    }
    watch.hasFailed = true;
    watch.failedAtMs = Clock.SYSTEM.nowMs();
    watch.sent.clear();
    ByteBuf out = Unpooled.buffer();
    Wire.frame(UnpooledByteBufAllocator.DEFAULT, header, headerVersion, response, to.version)
        .forEach(part -> append(out, (ByteBuf) part));
    return BufferInternal.buffer(out.skipBytes(Integer.BYTES).slice());
  }

  private static void append(ByteBuf out, ByteBuf part) {
    out.writeBytes(part);
    part.release();
  }
}
