package io.gofka.system.browser;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.NetSocket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * A proxy that shows a node's page below a path, which it removes. By default it lets no WebSocket
 * through.
 */
final class PathProxy implements AutoCloseable {
  static final String PATH = "/tools/kafka";

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(50));
  private final List<String> outside = new CopyOnWriteArrayList<>();
  private final Function<String, URI> nodes;
  private final boolean webSockets;
  private final int port;

  PathProxy(URI node) {
    this(path -> node, false);
  }

  /**
   * @param nodes gives the node for the path of a request
   */
  static PathProxy withWebSockets(Function<String, URI> nodes) {
    return new PathProxy(nodes, true);
  }

  private PathProxy(Function<String, URI> nodes, boolean webSockets) {
    this.nodes = nodes;
    this.webSockets = webSockets;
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
    boolean upgrade = request.headers().contains("Upgrade");
    if (!below || (upgrade && !webSockets)) {
      request.response().setStatusCode(404).end();
      return;
    }
    String uri = request.uri().substring(PATH.length());
    URI node = nodes.apply(request.path().substring(PATH.length()));
    if (upgrade) {
      tunnel(request, node, uri);
      return;
    }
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

  private void tunnel(HttpServerRequest request, URI node, String uri) {
    request.pause();
    client
        .request(request.method(), node.getPort(), node.getHost(), uri)
        .compose(
            passed -> {
              passed.headers().setAll(request.headers());
              return passed.connect();
            })
        .compose(
            answer -> {
              request.resume().response().setStatusCode(answer.statusCode());
              if (answer.statusCode() != 101) {
                return request.response().end();
              }
              request.response().headers().setAll(answer.headers());
              NetSocket toNode = answer.netSocket().pause();
              return request
                  .toNetSocket()
                  .compose(
                      toBrowser -> Future.all(toBrowser.pipeTo(toNode), toNode.pipeTo(toBrowser)))
                  .mapEmpty();
            })
        .onFailure(cause -> request.connection().close());
  }

  @Override
  public void close() {
    vertx.close().await();
  }
}
