package io.gofka.tools.letters;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.gofka.client.Gofka;
import io.gofka.common.HostPort;
import io.gofka.node.TestVertx;
import io.gofka.support.Hang;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Stands before all brokers of a cluster, and withholds the answer to one request. Frames are
 * strings with a character for each byte.
 */
final class LostAnswerProxy implements AutoCloseable {
  private static final String HOST = "127.0.0.1";

  private final Vertx vertx = TestVertx.create();
  private final NetClient net = vertx.createNetClient();
  private final Map<Integer, Integer> portsByBrokerPort = new ConcurrentHashMap<>();
  private final Promise<Runnable> withheld = Promise.promise();
  private volatile Optional<String> marker = Optional.empty();

  LostAnswerProxy(String brokers) {
    for (String broker : brokers.split(",", -1)) {
      int port = HostPort.parse(broker).port();
      var server = vertx.createNetServer().connectHandler(client -> serve(client, port));
      portsByBrokerPort.put(
          port, Hang.await(Gofka.toUni(() -> server.listen(0, HOST))).actualPort());
    }
  }

  String bootstrap() {
    return portsByBrokerPort.values().stream()
        .map(port -> HOST + ":" + port)
        .collect(Collectors.joining(","));
  }

  /**
   * Completes when a broker has answered the next request that contains the text. The result
   * delivers the answer after all.
   */
  Future<Runnable> withholdAnswerTo(String text) {
    marker = Optional.of(text);
    return withheld.future();
  }

  private void serve(NetSocket client, int port) {
    client.pause();
    net.connect(port, HOST).onComplete(broker -> relay(client, broker), cause -> client.close());
  }

  private void relay(NetSocket client, NetSocket broker) {
    Queue<String> requests = new ArrayDeque<>();
    onFrames(
        client,
        request -> {
          requests.add(request);
          write(broker, request);
        });
    onFrames(
        broker,
        answer -> {
          Runnable deliver = () -> write(client, withOwnPorts(answer));
          if (marker.filter(requests.remove()::contains).isEmpty()
              || !withheld.tryComplete(deliver)) {
            deliver.run();
          }
        });
    client.closeHandler(gone -> broker.close());
    broker.closeHandler(gone -> client.close());
    client.resume();
  }

  private String withOwnPorts(String answer) {
    String changed = answer;
    for (var ports : portsByBrokerPort.entrySet()) {
      changed = changed.replace(address(ports.getKey()), address(ports.getValue()));
    }
    return changed;
  }

  private static String address(int port) {
    return Buffer.buffer(HOST).appendInt(port).toString(ISO_8859_1);
  }

  private static void write(NetSocket socket, String frame) {
    socket.write(Buffer.buffer().appendInt(frame.length()).appendBytes(frame.getBytes(ISO_8859_1)));
  }

  private static void onFrames(NetSocket socket, Consumer<String> handler) {
    RecordParser parser = RecordParser.newFixed(Integer.BYTES);
    var isInFrame = new AtomicBoolean();
    socket.handler(
        parser.handler(
            bytes -> {
              if (isInFrame.getAndSet(!isInFrame.get())) {
                parser.fixedSizeMode(Integer.BYTES);
                handler.accept(bytes.toString(ISO_8859_1));
              } else {
                parser.fixedSizeMode(bytes.getInt(0));
              }
            }));
  }

  @Override
  public void close() {
    Hang.await(Gofka.toUni(vertx::close));
  }
}
