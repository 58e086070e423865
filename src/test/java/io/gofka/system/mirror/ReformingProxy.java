package io.gofka.system.mirror;

import io.gofka.mirror.copy.ReformedBatches;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/**
 * Stands before a broker, and answers each fetch with {@link ReformedBatches}. Clients whose id
 * begins with "consumer" get the stored batches, so that Kafka's consumer can judge a copy.
 */
final class ReformingProxy implements AutoCloseable {
  /** Counts the answers whose first batch has records on both sides of the fetched offset. */
  final AtomicInteger overlaps = new AtomicInteger();

  private record Asked(RequestHeader header, Map<List<Object>, Long> offsets) {}

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Random random = new Random(1);

  ReformingProxy() throws IOException {}

  int port() {
    return server.getLocalPort();
  }

  void forwardTo(int brokerPort) {
    start(
        () -> {
          while (!server.isClosed()) {
            try {
              Socket client = server.accept();
              sockets.add(client);
              serve(client, brokerPort);
            } catch (IOException closed) {
              // The test has closed the proxy or this connection.
            }
          }
        });
  }

  private void serve(Socket client, int brokerPort) throws IOException {
    Socket broker;
    try {
      broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort);
    } catch (IOException down) {
      client.close();
      return;
    }
    var asked = new ConcurrentLinkedQueue<Asked>();
    Map<List<Object>, Long> session = new HashMap<>();
    start(
        () ->
            pump(
                client,
                broker,
                request -> {
                  asked.add(read(request.duplicate(), session));
                  return request;
                }));
    start(() -> pump(broker, client, response -> reform(response, asked.remove())));
  }

  private static Asked read(ByteBuffer request, Map<List<Object>, Long> session) {
    RequestHeader header = RequestHeader.parse(request);
    if (header.apiKey() == ApiKeys.FETCH) {
      for (var topic :
          new FetchRequestData(new ByteBufferAccessor(request), header.apiVersion()).topics()) {
        for (var it : topic.partitions()) {
          session.put(List.of(topic.topic(), topic.topicId(), it.partition()), it.fetchOffset());
        }
      }
    }
    return new Asked(header, Map.copyOf(session));
  }

  private ByteBuffer reform(ByteBuffer response, Asked asked) {
    if (asked.header.apiKey() != ApiKeys.FETCH || asked.header.clientId().startsWith("consumer")) {
      return response;
    }
    short version = asked.header.apiVersion();
    var header = ResponseHeader.parse(response, ApiKeys.FETCH.responseHeaderVersion(version));
    var data = new FetchResponseData(new ByteBufferAccessor(response), version);
    for (var topic : data.responses()) {
      for (var it : topic.partitions()) {
        if (it.records() instanceof MemoryRecords stored && stored.sizeInBytes() > 0) {
          long offset =
              asked.offsets.get(List.of(topic.topic(), topic.topicId(), it.partitionIndex()));
          var records =
              MemoryRecords.readableRecords(ReformedBatches.of(stored.buffer(), offset, random));
          overlaps.addAndGet(records.firstBatch().baseOffset() < offset ? 1 : 0);
          it.setRecords(records);
        }
      }
    }
    return RequestUtils.serialize(header.data(), header.headerVersion(), data, version);
  }

  private static void pump(Socket from, Socket to, UnaryOperator<ByteBuffer> change) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      var in = new DataInputStream(from.getInputStream());
      while (true) {
        byte[] received = new byte[in.readInt()];
        in.readFully(received);
        ByteBuffer frame = change.apply(ByteBuffer.wrap(received));
        ByteBuffer sent = ByteBuffer.allocate(Integer.BYTES + frame.remaining());
        to.getOutputStream().write(sent.putInt(frame.remaining()).put(frame).array());
      }
    } catch (IOException closed) {
      // One side has closed its connection, and the other side's is closed now.
    }
  }

  private static void start(Runnable task) {
    Thread thread = new Thread(task, "reforming-proxy");
    thread.setDaemon(true);
    thread.start();
  }

  /** Breaks all connections, so that a mirror compares its last batches. */
  void disconnect() throws IOException {
    for (Socket socket : List.copyOf(sockets)) {
      sockets.remove(socket);
      socket.close();
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    disconnect();
  }
}
