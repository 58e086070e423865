package io.gofka.system.browser;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A proxy that shows a node's page below a path, which it removes. It lets no WebSocket through.
 */
final class PathProxy implements AutoCloseable {
  static final String PATH = "/tools/kafka";

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(50));
  private final List<String> outside = new CopyOnWriteArrayList<>();
  private final URI node;
  private final int port;

  PathProxy(URI node) {
    this.node = node;
    this.port =
        vertx
            .createHttpServer()
            .requestHandler(this::pass)
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
  }

  String page() {
    return "http://127.0.0.1:" + port + PATH + "/";
  }

  /** What was asked for outside the path. */
  List<String> outside() {
    return outside;
  }

  private void pass(HttpServerRequest request) {
    boolean below = request.uri().startsWith(PATH + "/");
    if (!below) {
      outside.add(request.uri());
    }
    if (!below || request.headers().contains("Upgrade")) {
      request.response().setStatusCode(404).end();
      return;
    }
    String uri = request.uri().substring(PATH.length());
    request
        .body()
        .compose(
            body ->
                client
                    .request(request.method(), node.getPort(), node.getHost(), uri)
                    .compose(
                        passed -> {
                          passed.headers().setAll(request.headers());
                          return passed.send(body);
                        }))
        .compose(
            answer -> {
              request
                  .response()
                  .setStatusCode(answer.statusCode())
                  .headers()
                  .setAll(answer.headers());
              return answer.pipeTo(request.response());
            })
        .onFailure(cause -> request.connection().close());
  }

  @Override
  public void close() {
    vertx.close().await();
  }
}
