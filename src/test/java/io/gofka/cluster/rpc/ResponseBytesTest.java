package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpVersion;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ResponseBytesTest {
  /** Many times HTTP/2's default window. */
  private static final int BODY_BYTES = 1 << 20;

  private final Vertx vertx = Vertx.vertx();
  private final HttpClientAgent client =
      vertx.createHttpClient(
          new HttpClientOptions()
              .setProtocolVersion(HttpVersion.HTTP_2)
              .setHttp2ClearTextUpgrade(false));
  private final Random random = new Random(1);
  private final ByteBuf received = Unpooled.buffer();
  private final Promise<Void> complete = Promise.promise();
  private ResponseBytes body;
  private boolean paused;
  private long copiedBytes;

  @AfterEach
  void stop() {
    TalkingNode.await(vertx.close());
  }

  @Test
  void bodyIsNotCopiedToTheHeap() {
    readBody(() -> {});
    assertEquals(0, copiedBytes);
  }

  @Test
  void pausedReaderGetsNothingAndThenTheRestInOrder() {
    readBody(
        () -> {
          if (random.nextInt(3) == 0) {
            paused = true;
            body.pause();
            vertx.runOnContext(
                later -> {
                  paused = false;
                  body.resume();
                });
          }
        });
    assertTrue(copiedBytes > 0 && copiedBytes < BODY_BYTES, "both ways are taken: " + copiedBytes);
  }

  private void readBody(Runnable afterEachPart) {
    byte[] sent = new byte[BODY_BYTES];
    random.nextBytes(sent);
    HttpServer server =
        TalkingNode.await(
            vertx
                .createHttpServer()
                .requestHandler(it -> it.response().setChunked(true).write(Buffer.buffer(sent)))
                .listen(0, "127.0.0.1"));
    vertx.runOnContext(
        now ->
            client
                .request(HttpMethod.GET, server.actualPort(), "127.0.0.1", "/")
                .compose(
                    request -> {
                      body = new ResponseBytes(request, part -> onPart(part, afterEachPart));
                      request.response().onSuccess(body::begin);
                      return request.end();
                    })
                .onFailure(complete::tryFail));
    TalkingNode.await(complete.future());
    assertArrayEquals(sent, ByteBufUtil.getBytes(received));
  }

  private void onPart(ByteBuf part, Runnable afterwards) {
    if (paused) {
      complete.tryFail("bytes during a pause");
    }
    copiedBytes += part.isDirect() ? 0 : part.readableBytes();
    received.writeBytes(part);
    if (received.readableBytes() == BODY_BYTES) {
      complete.tryComplete();
    }
    afterwards.run();
  }
}
