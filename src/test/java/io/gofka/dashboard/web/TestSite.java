package io.gofka.dashboard.web;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.dashboard.DashboardSettings;
import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.CallsShell;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.call.Rights;
import io.gofka.dashboard.feed.FeedsShell;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.node.TestVertx;
import io.gofka.support.Hang;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** The dashboard's routes on a server of their own, with views and calls that a test controls. */
final class TestSite implements AutoCloseable {

  /** Small, so that a browser that doesn't read is noticed soon. */
  private static final int SEND_BUFFER_BYTES = 16 * 1024;

  final Vertx vertx = TestVertx.create();

  /** What the views {@code state} and {@code records} show. */
  final AtomicReference<JsonObject> state = new AtomicReference<>(new JsonObject().put("a", 1));

  private final HttpServer server;

  TestSite(boolean commands) {
    this(commands, LoginsShell.none());
  }

  TestSite(boolean commands, LoginsShell logins) {
    this(commands, logins, new Admission(256 << 20, Hang.NEVER_MS));
  }

  TestSite(boolean commands, LoginsShell logins, Admission admission) {
    List<ViewType> views =
        List.of(
            ViewType.shared("state", Permission.DESCRIBE_ALL, 250, query -> state::get),
            ViewType.shared(
                "broken",
                Permission.DESCRIBE_ALL,
                250,
                query ->
                    () -> {
                      throw new IllegalStateException("broken on purpose");
                    }),
            ViewType.shared("records", Permission.DESCRIBE_ALL, 250, query -> state::get)
                .withRecords());
    Call echo =
        new Call(
            "echo",
            "GET",
            "/echo/{word}",
            Access.FIGURES,
            Permission.DESCRIBE_ALL,
            "Answers with the request.",
            List.of(
                Field.required("word", Field.Type.TEXT, "A word."),
                Field.optional("loud", Field.Type.TRUTH, "Whether it is loud."),
                Field.optional("times", Field.Type.WHOLE, "How often."),
                Field.optional("parts", Field.Type.LIST, "Its parts.")),
            request ->
                Future.succeededFuture(
                    new JsonObject()
                        .put("word", request.text("word"))
                        .put("loud", request.truth("loud", false))
                        .put("times", request.optionalWhole("times").orElse(1))
                        .put("parts", request.list("parts"))));
    Call change =
        new Call(
            "change",
            "POST",
            "/changes",
            Access.COMMAND,
            Permission.DESCRIBE_ALL,
            "Changes the state.",
            List.of(Field.required("to", Field.Type.OBJECT, "The new state.")),
            request -> {
              state.set(request.object("to"));
              return Future.succeededFuture(new JsonObject());
            });
    Call refuse =
        new Call(
            "refuse",
            "DELETE",
            "/changes",
            Access.FIGURES,
            Permission.DESCRIBE_ALL,
            "Is always refused.",
            List.of(),
            request -> Future.failedFuture(new Refused("There is nothing to delete.")));
    server =
        await(
            admission
                .guard(
                    vertx.createHttpServer(
                        new HttpServerOptions()
                            .setHttp2ClearTextEnabled(false)
                            .setSendBufferSize(SEND_BUFFER_BYTES)
                            .setMaxWebSocketMessageSize(DashboardSettings.MAX_MESSAGE_BYTES)
                            .setMaxWebSocketFrameSize(DashboardSettings.MAX_MESSAGE_BYTES)),
                    Site.router(
                        vertx,
                        admission,
                        new FeedsShell(vertx, views, watched -> {}),
                        views,
                        new CallsShell(List.of(echo, change, refuse), logins.audit()),
                        new Rights(commands),
                        Set.of(),
                        "/tools/kafka",
                        logins,
                        Optional.empty()))
                .listen(0, "127.0.0.1"));
  }

  static <T> T await(Future<T> future) {
    try {
      return future
          .toCompletionStage()
          .toCompletableFuture()
          .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (Exception failed) {
      throw new AssertionError(failed);
    }
  }

  int port() {
    return server.actualPort();
  }

  String address() {
    return "127.0.0.1:" + port();
  }

  /** A page that was loaded from this server. */
  TestBrowser browser() {
    return new TestBrowser(vertx, connection().addHeader("Origin", "http://" + address()));
  }

  WebSocketConnectOptions connection() {
    return new WebSocketConnectOptions()
        .setHost("127.0.0.1")
        .setPort(port())
        .setURI("/live/websocket");
  }

  /**
   * Sends a request over a connection of its own: SockJS closes some of them after its answer.
   *
   * @param headers names and values in turn
   */
  HttpResponse<String> ask(String method, String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://" + address() + path))
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    try {
      return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    } catch (Exception failed) {
      throw new AssertionError(failed);
    }
  }

  @Override
  public void close() {
    await(vertx.close());
  }
}
