package io.gofka.node.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class BoundedHttpTest {
  private static final int PATIENCE_MS = 60_000;

  @Test
  void connectionOfAnUnfinishedAnswerIsClosed() throws IOException {
    Vertx vertx = Vertx.vertx();
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      HttpClient client =
          new BoundedHttp(vertx, 1_000, 50).createHttpClient(new HttpClientOptions());
      var answer =
          client
              .request(
                  HttpMethod.POST,
                  server.getLocalPort(),
                  server.getInetAddress().getHostAddress(),
                  "/token")
              .compose(request -> request.send().compose(HttpClientResponse::body));
      try (Socket accepted = server.accept()) {
        accepted.setSoTimeout(PATIENCE_MS);
        accepted.getInputStream().readAllBytes();
        assertEquals(-1, accepted.getInputStream().read());
      }
      assertThrows(Exception.class, answer::await);
    } finally {
      vertx.close().await();
    }
  }
}
