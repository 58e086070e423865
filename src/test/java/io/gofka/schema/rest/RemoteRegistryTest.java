package io.gofka.schema.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.http.RestAddress;
import io.gofka.node.TestVertx;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.Version;
import io.gofka.system.process.Ports;
import io.gofka.tools.schema.Subjects;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Against servers that answer as other registries do, or badly. */
class RemoteRegistryTest {
  private static final Vertx VERTX = TestVertx.create();
  private static final Schema TEXT = Schema.of(SchemaType.AVRO, "text", List.of());

  private final List<String> requests = new CopyOnWriteArrayList<>();

  @AfterAll
  static void stop() {
    VERTX.close().await();
  }

  private String server(Handler<HttpServerRequest> answers) {
    return "http://127.0.0.1:"
        + VERTX
            .createHttpServer()
            .requestHandler(
                request -> {
                  requests.add(request.uri() + " " + request.getHeader("Authorization"));
                  answers.handle(request);
                })
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
  }

  /** By the whole URI or by its path; single quotes stand for double ones. */
  private String server(Map<String, String> answers) {
    return server(
        request -> {
          String answer = answers.getOrDefault(request.uri(), answers.get(request.path()));
          request.response().setStatusCode(answer == null ? 404 : 200);
          request.response().end(answer == null ? "<html>" : answer.replace('\'', '"'));
        });
  }

  private static RemoteRegistry at(String urls) {
    return new RemoteRegistry(VERTX, RegistryAddress.of(urls));
  }

  private static RegistryException failure(Future<?> call) {
    return assertThrows(RegistryException.class, call::await);
  }

  @Test
  void urlsAreTriedInTurnAndTheOneThatAnswersIsKept() {
    String failing = server(request -> request.response().setStatusCode(503).end());
    String good = server(Map.of("/ccompat/v7/schemas/ids/1", "{'schema':'text','guid':'x'}"));
    RemoteRegistry registry =
        at(absent() + "," + failing + ", " + good.replace("//", "//ann:p%2Cw@+@") + "/ccompat/v7/");

    assertEquals(TEXT, registry.schema(1).await());
    assertEquals(TEXT, registry.schema(1).await());

    String loggedIn = "/ccompat/v7/schemas/ids/1 Basic YW5uOnAsd0Ar";
    assertEquals(List.of("/schemas/ids/1 null", loggedIn, loggedIn), requests);
  }

  @Test
  void proxyServesOnlyARegistryWithoutADirectRouteAndItsRefusalIsTemporary() {
    Map<String, String> answers = Map.of("/schemas/ids/1", "{'schema':'text'}");
    String direct = server(answers);
    String hidden = absent();
    int proxyPort = URI.create(server(answers)).getPort();
    ProxySelector before = ProxySelector.getDefault();
    ProxySelector.setDefault(
        ProxySelector.of(InetSocketAddress.createUnresolved("127.0.0.1", proxyPort)));
    try {
      RemoteRegistry proxied = at(hidden);
      assertEquals(TEXT, at(direct).schema(1).await());
      assertEquals(TEXT, proxied.schema(1).await());
      assertEquals(List.of("/schemas/ids/1 null", hidden + "/schemas/ids/1 null"), requests);
      assertEquals(TEXT, at(hidden + "/refused," + direct).schema(1).await());

      ProxySelector.setDefault(before);
      assertEquals(TEXT, proxied.schema(1).await(), "the proxy is kept");
      assertTrue(failure(proxied.schema(2)).isTemporary());
      assertTrue(failure(proxied.schema(1)).getMessage().endsWith("connection refused."));
    } finally {
      ProxySelector.setDefault(before);
    }
  }

  private static String absent() {
    return "http://127.0.0.1:" + Ports.free();
  }

  @Test
  void absentOrSilentRegistryIsTemporaryAndNoMessageHasThePassword() {
    RegistryException refused = failure(at(absent().replace("//", "//ann:secret@")).schema(1));
    RestAddress silent = RegistryAddress.of(server(request -> {})).withTimeoutMs(50);
    String badUrl =
        assertThrows(IllegalArgumentException.class, () -> at("http://ann:secret%@host"))
            .getMessage();

    assertTrue(refused.isTemporary());
    assertTrue(refused.getMessage().endsWith("connection refused."), refused.getMessage());
    assertTrue(failure(new RemoteRegistry(VERTX, silent).schema(1)).isTemporary());
    assertFalse((refused + badUrl + silent.withLogin("ann", "secret")).contains("secret"));
  }

  @Test
  void deletionWithAnUnknownOutcomeIsNotSentAgain() {
    String closing = server(request -> request.connection().close());

    assertTrue(failure(at(closing + "," + closing).deleteVersion("s", -1, false)).isTemporary());
    assertEquals(1, requests.size());
  }

  @Test
  void whatOtherRegistriesLeaveOutIsAskedFor() {
    String first = "{'subject':'a/b','version':1,'id':7,'schema':'text','references':null}";
    RemoteRegistry registry =
        at(
            server(
                Map.of(
                    "/subjects", "['a/b','other']",
                    "/subjects/a%2Fb", first,
                    "/subjects/a%2Fb/versions", "{'id':7}",
                    "/subjects/a%2Fb/versions?deleted=true", "[1]",
                    "/subjects/a%2Fb/versions/1?deleted=true", first)));

    assertEquals(
        new Version("a/b", 1, 7, TEXT, false),
        registry.register("a/b", TEXT, false, OptionalInt.empty(), OptionalInt.empty()).await());
    assertEquals(
        List.of(new Version("a/b", 1, 7, TEXT, true)), registry.all("a", true, false).await());
  }

  @Test
  void longListIsReadInPagesAlsoFromARegistryThatIgnoresThem() {
    List<String> names = IntStream.range(1_000, 3_001).mapToObj(Integer::toString).toList();
    String paging =
        server(
            request -> {
              int offset = Integer.parseInt(request.getParam("offset"));
              List<String> page = names.stream().skip(offset).limit(1_000).toList();
              request.response().end(new JsonArray(page).encode());
            });
    List<String> onePage = names.subList(0, 1_000);
    String ignoring = server(Map.of("/subjects", new JsonArray(onePage).encode()));

    assertEquals(names, at(paging).subjects("", false).await());
    assertEquals(onePage, at(ignoring).subjects("", false).await());
  }

  @Test
  void serverThatIsNoRegistryIsNamedAndNotTemporary() {
    RemoteRegistry registry = at(server(Map.of("/schemas/ids/1", "<html>", "/subjects", "{}")));

    for (Future<?> call : List.of(registry.schema(1), registry.subjects("", false))) {
      assertFalse(failure(call).isTemporary());
      assertTrue(failure(call).getMessage().contains("does not answer as a schema registry"));
    }
  }

  @Test
  void endlessAnswerIsCutOff() {
    Buffer part = Buffer.buffer(new byte[1 << 20]);
    String endless = server(request -> flood(request.response().setChunked(true), part));

    assertTrue(failure(at(endless).schema(1)).getMessage().contains("more than 64 MiB"));
  }

  private static void flood(HttpServerResponse response, Buffer part) {
    response.write(part).onSuccess(sent -> VERTX.runOnContext(next -> flood(response, part)));
  }

  @Test
  void clientOutlivesTheVerticleThatHasUsedItFirst() {
    RemoteRegistry registry = at(server(Map.of("/schemas/ids/1", "{'schema':'text'}")));
    VerticleBase first =
        new VerticleBase() {
          @Override
          public Future<?> start() {
            return registry.schema(1);
          }
        };
    VERTX.deployVerticle(first).compose(VERTX::undeploy).await();

    assertEquals(TEXT, registry.schema(1).await());
  }

  @Test
  void deletionOfAnAliasIsRefusedBeforeItsPreview() {
    String first = "{'subject':'a','version':1,'id':7,'schema':'text'}";
    RemoteRegistry registry =
        at(
            server(
                Map.of(
                    "/subjects/a/versions",
                    "[1,2]",
                    "/subjects/a/versions/1",
                    first,
                    "/subjects/b/versions",
                    "[1,2]",
                    "/subjects/b/versions/1",
                    first)));

    assertEquals(
        List.of(1, 2), Subjects.toDelete(registry, "a", OptionalInt.empty(), false).await());
    for (OptionalInt version : List.of(OptionalInt.empty(), OptionalInt.of(1))) {
      String refusal = failure(Subjects.toDelete(registry, "b", version, false)).getMessage();
      assertTrue(refusal.contains("'b' is an alias of 'a'"), refusal);
    }
  }
}
