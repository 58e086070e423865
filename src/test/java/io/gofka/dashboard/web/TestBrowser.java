package io.gofka.dashboard.web;

import static io.gofka.support.Hang.LIMIT;

import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The socket of a page. */
final class TestBrowser {
  private static final int MAX_FRAME_BYTES = 10_000_000;

  /** Would close its sockets as soon as nobody has a reference to it. */
  private final WebSocketClient client;

  private final WebSocket socket;
  private final BlockingQueue<JsonObject> frames = new LinkedBlockingQueue<>();

  private int replies;

  TestBrowser(Vertx vertx, WebSocketConnectOptions server) {
    client =
        vertx.createWebSocketClient(
            new WebSocketClientOptions()
                .setMaxFrameSize(MAX_FRAME_BYTES)
                .setMaxMessageSize(MAX_FRAME_BYTES));
    socket = TestSite.await(client.connect(server));
    socket.handler(frame -> frames.add(frame.toJsonObject()));
  }

  WebSocket socket() {
    return socket;
  }

  void write(JsonObject frame) {
    TestSite.await(socket.writeTextMessage(frame.encode()));
  }

  void write(String type, String address) {
    write(new JsonObject().put("type", type).put("address", address));
  }

  /** Sends a message, and waits for its answer or refusal. */
  JsonObject request(String type, String address, JsonObject body) {
    String reply = "reply-" + ++replies;
    write(
        new JsonObject()
            .put("type", type)
            .put("address", address)
            .put("replyAddress", reply)
            .put("body", body));
    return await(frame -> reply.equals(frame.getString("address")));
  }

  /** Asks for the whole state of a view that is open. */
  JsonObject whole(String view) {
    return request("send", Bridge.SNAPSHOT, new JsonObject().put("view", view));
  }

  /** Waits for a frame, and forgets those before it. */
  JsonObject await(Predicate<JsonObject> wanted) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT.toSeconds());
    try {
      while (true) {
        JsonObject frame = frames.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (frame == null) {
          throw new AssertionError("the frame did not come");
        }
        if (wanted.test(frame)) {
          return frame;
        }
      }
    } catch (InterruptedException stopped) {
      throw new AssertionError(stopped);
    }
  }

  /** All frames that the server has sent until it answers a ping. */
  List<JsonObject> untilPong() {
    write(new JsonObject().put("type", "ping"));
    List<JsonObject> before = new ArrayList<>();
    await(
        frame -> {
          before.add(frame);
          return "pong".equals(frame.getString("type"));
        });
    return before;
  }
}
