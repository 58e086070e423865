package io.gofka.broker.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.ApiRegistry;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.Payload;
import io.gofka.common.ReadableRegion;
import io.gofka.node.TestVertx;
import io.gofka.platform.quota.RequestQuota;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.FetchRequest;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.FetchResponse.FetchableTopicResponse;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.gofka.support.Hang;
import io.gofka.support.TestLoop;
import io.netty.channel.DefaultFileRegion;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A connection whose records are read, with a region that tells how far it has been read. */
class RegionReaderTest {
  private static final int REGION_BYTES = 64 << 20;

  /** What the sockets of both sides may hold, and the connection besides. */
  private static final int MAX_AHEAD_BYTES = 4 << 20;

  private final Vertx vertx = TestVertx.create();
  private final AtomicLong readBytes = new AtomicLong();
  private final AtomicLong released = new AtomicLong();
  private volatile long failsAt = Long.MAX_VALUE;
  private Socket socket;

  private final class Region extends DefaultFileRegion implements ReadableRegion {
    Region() {
      super(new File("/dev/null"), 0, REGION_BYTES);
    }

    @Override
    public void read(ByteBuffer target, long from) throws IOException {
      if (from >= failsAt) {
        throw new IOException("the test says so");
      }
      readBytes.addAndGet(target.remaining());
      while (target.hasRemaining()) {
        target.put((byte) 7);
      }
    }

    @Override
    protected void deallocate() {
      released.incrementAndGet();
    }
  }

  private record RegionPayload(Region part) implements Payload {
    @Override
    public int size() {
      return REGION_BYTES;
    }
  }

  private final class Fetch implements ApiHandler<FetchRequest> {
    @Override
    public Future<Reply> handle(FetchRequest request, RequestContext context) {
      FetchableTopicResponse topic = new FetchableTopicResponse().topic("topic");
      topic.partitions().add(new PartitionData().records(new RegionPayload(new Region())));
      FetchResponse response = new FetchResponse();
      response.responses().add(topic);
      return Future.succeededFuture(Reply.of(response));
    }

    @Override
    public ApiMessage errorResponse(FetchRequest request, ApiException error) {
      return new FetchResponse().errorCode(error.errorCode().code());
    }
  }

  @BeforeEach
  void fetch() throws Exception {
    ApiRegistry registry = new ApiRegistry();
    registry.register(ApiKey.FETCH, new Fetch());
    ListenerSettings settings =
        new ListenerSettings(
            "SSL", "127.0.0.1", 0, 1 << 20, 1 << 20, -1, 64 * 1024, -1, 50, RecordTransfer.READ);
    ConnectionGate gate = new ConnectionGate(vertx.getOrCreateContext());
    KafkaServerVerticle server =
        new KafkaServerVerticle(
            settings, gate, RequestQuota.UNLIMITED, registry, new LoopTraffic(), 1);
    TestLoop.await(vertx.deployVerticle(server));
    socket = new Socket();
    socket.setReceiveBufferSize(64 * 1024);
    socket.setSoTimeout(Hang.LIMIT_MS);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.actualPort()));
  }

  /** The shortest request there is, of version 4. */
  private void sendFetch() throws IOException {
    DataOutputStream out = new DataOutputStream(socket.getOutputStream());
    out.writeInt(10 + 21);
    out.writeShort(ApiKey.FETCH.id());
    out.writeShort(4);
    out.writeInt(1);
    out.writeShort(-1); // No client id.
    out.write(new byte[21]); // Five numbers and no topics.
  }

  @AfterEach
  void close() throws Exception {
    socket.close();
    TestLoop.await(vertx.close());
    assertEquals(1, released.get());
  }

  @Test
  void recordsAreReadAsTheClientTakesThem() throws Exception {
    sendFetch();
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int left = in.readInt();
    byte[] piece = new byte[1 << 20];
    for (int taken = 0; left > 0; ) {
      int bytes = Math.min(left, piece.length);
      in.readFully(piece, 0, bytes);
      left -= bytes;
      taken += bytes;
      long ahead = readBytes.get() - taken;
      assertTrue(ahead < MAX_AHEAD_BYTES, ahead + " bytes were read ahead of the client");
    }
    assertEquals(REGION_BYTES, readBytes.get());
  }

  @Test
  void connectionIsClosedWhenRecordsCannotBeRead() throws Exception {
    failsAt = REGION_BYTES / 2;
    sendFetch();
    sendFetch(); // Its response must not be taken for the rest of the first one.
    DataInputStream in = new DataInputStream(socket.getInputStream());
    byte[] rest = new byte[in.readInt()];
    assertThrows(EOFException.class, () -> in.readFully(rest));
  }
}
