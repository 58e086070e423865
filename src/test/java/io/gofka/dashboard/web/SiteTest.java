package io.gofka.dashboard.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.DashboardSettings;
import io.gofka.support.InCi;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the dashboard's server answers over HTTP, and to whom. */
@TestInstance(Lifecycle.PER_CLASS)
@InCi
class SiteTest {
  private static final String JSON = "application/json";

  private final TestSite site = new TestSite(true);

  @AfterAll
  void stop() {
    site.close();
  }

  private HttpResponse<String> get(String path, String... headers) {
    return site.ask("GET", path, "", headers);
  }

  private static String header(HttpResponse<?> answer, String name) {
    return answer.headers().firstValue(name).orElse("");
  }

  private static String error(HttpResponse<String> answer) {
    return new JsonObject(answer.body()).getJsonObject("error").getString("message");
  }

  private int upgradeStatus(WebSocketConnectOptions options) {
    AssertionError refused =
        assertThrows(AssertionError.class, () -> new TestBrowser(site.vertx, options));
    Throwable cause = refused.getCause().getCause();
    return ((UpgradeRejectedException) cause).getStatus();
  }

  @Test
  void socketIsForTheOwnPageOnly() {
    assertEquals(403, upgradeStatus(site.connection().setAllowOriginHeader(false)));
    assertEquals(
        403, upgradeStatus(site.connection().addHeader("Origin", "http://elsewhere.example")));
    assertEquals(
        403,
        upgradeStatus(
            site.connection()
                .addHeader("Host", "elsewhere.example")
                .addHeader("Origin", "http://elsewhere.example")));
    assertEquals("pong", site.browser().untilPong().get(0).getString("type"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/live/info", "/live/1/2/xhr_streaming", "/api/v1/echo/a", "/api/v1/changes"})
  void foreignPagesGetNothing(String path) {
    for (String method : List.of("GET", "POST", "OPTIONS")) {
      HttpResponse<String> answer =
          site.ask(method, path, "", "Origin", "http://elsewhere.example", "Content-Type", JSON);
      assertEquals(403, answer.statusCode());
      assertEquals("", header(answer, "Access-Control-Allow-Origin"));
      assertEquals(403, site.ask(method, path, "", "Sec-Fetch-Site", "cross-site").statusCode());
    }
  }

  /** Those could be read by foreign pages as scripts or frames. */
  @ParameterizedTest
  @ValueSource(strings = {"jsonp?c=f", "htmlfile?c=f", "eventsource"})
  void transportsForOldBrowsersAreOff(String transport) {
    assertEquals(404, get("/live/1/2/" + transport).statusCode());
  }

  @Test
  void numberOfOpenPagesIsLimited() throws Exception {
    try (TestSite full = new TestSite(true)) {
      List<TestBrowser> open = new ArrayList<>();
      for (int i = 0; i < Bridge.MAX_SOCKETS; i++) {
        open.add(full.browser());
      }
      assertEquals(503, full.ask("GET", "/live/info", "").statusCode());
      TestSite.await(open.get(0).socket().close());
      TestBrowser next = full.browser();
      assertEquals("pong", next.untilPong().get(0).getString("type"));
    }
  }

  @Test
  void fieldsOfACallComeFromPathQueryAndBody() {
    HttpResponse<String> answer =
        get("/api/v1/echo/a%2Fb%20c?loud=true&times=9007199254740993&parts=x,y");
    assertEquals(
        new JsonObject(
            "{\"word\":\"a/b"
                + " c\",\"loud\":true,\"times\":9007199254740993,\"parts\":[\"x\",\"y\"]}"),
        new JsonObject(answer.body()));
    assertEquals(JSON, header(answer, "Content-Type"));
    String body = "{\"to\":{\"a\":5}}";
    assertEquals(200, site.ask("POST", "/api/v1/changes", body, "Content-Type", JSON).statusCode());
    assertEquals(new JsonObject().put("a", 5), site.state.get());
    assertEquals(site.state.get(), new JsonObject(get("/api/v1/views/state").body()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET    | /api/v1/echo/a?loud=perhaps | 400 | loud must be true or false.
          GET    | /api/v1/echo/a?extra=1      | 400 | There is no field extra.
          GET    | /api/v1/echo/a?word=b       | 400 | There are two values of word
          GET    | /api/v1/nothing             | 404 | /api/v1/openapi.json lists all.
          GET    | /api/nothing                | 404 | /api/v1/openapi.json lists all.
          GET    | /api/v1/views/nothing       | 404 | There is no view
          GET    | /api/v1/views/broken        | 503 | because of a bug
          GET    | /api/v1/changes             | 405 | only with DELETE, POST
          POST   | /api/v1/views/state         | 405 | only with GET
          POST   | /api/v1/changes             | 415 | Content-Type: application/json
          DELETE | /api/v1/changes             | 409 | There is nothing to delete.
          """)
  void mistakesGetAnErrorThatSaysWhatIsWrong(
      String method, String path, int status, String message) {
    HttpResponse<String> answer = site.ask(method, path, "");
    assertEquals(status, answer.statusCode(), answer.body());
    assertTrue(error(answer).contains(message), answer.body());
  }

  @Test
  void descriptionNamesEveryCallAndView() {
    JsonObject paths = new JsonObject(get("/api/v1/openapi.json").body()).getJsonObject("paths");
    assertEquals(
        Set.of("/echo/{word}", "/changes", "/views/state", "/views/broken", "/views/records"),
        paths.fieldNames());
    JsonObject changes = paths.getJsonObject("/changes");
    assertEquals(Set.of("post", "delete"), changes.fieldNames());
    JsonObject body = changes.getJsonObject("post").getJsonObject("requestBody");
    assertTrue(body.encode().contains("\"required\":[\"to\"]"), body.encode());
    String word = paths.getJsonObject("/echo/{word}").encode();
    assertTrue(word.contains("\"name\":\"word\",\"in\":\"path\",\"required\":true"), word);
    assertTrue(word.contains("\"name\":\"loud\",\"in\":\"query\",\"required\":false"), word);
  }

  /** As SockJS does behind proxies without WebSocket. */
  @Test
  void pageCanUsePlainRequestsInstead() {
    String session = "/live/000/plain/";
    HttpResponse<String> opened = site.ask("POST", session + "xhr", "");
    assertEquals("o\n", opened.body());
    assertEquals("close", header(opened, "Connection"));
    JsonObject ping = new JsonObject().put("type", "ping");
    String frames = new JsonArray().add(ping.encode()).encode();
    assertEquals(204, site.ask("POST", session + "xhr_send", frames).statusCode());
    assertEquals(
        "a[\"{\\\"type\\\":\\\"pong\\\"}\"]\n", site.ask("POST", session + "xhr", "").body());
    String large = "x".repeat(DashboardSettings.MAX_MESSAGE_BYTES + 1);
    assertEquals(413, site.ask("POST", session + "xhr_send", large).statusCode());
  }

  @Test
  void bodyMustBeAnObjectAndNotTooLarge() {
    for (String body : List.of("[1]", "{", "\"a\"")) {
      assertEquals(
          400, site.ask("POST", "/api/v1/changes", body, "Content-Type", JSON).statusCode(), body);
    }
    String large = " ".repeat(DashboardSettings.MAX_MESSAGE_BYTES + 1);
    HttpResponse<String> answer = site.ask("POST", "/api/v1/changes", large, "Content-Type", JSON);
    assertEquals(413, answer.statusCode());
    assertTrue(error(answer).contains("limit"), answer.body());
  }

  @Test
  void pagesAreServedForTheirAddressesAlsoWhenATopicHasTheNameOfAFile() {
    String page = get("/").body();
    assertTrue(page.contains("<script type=\"importmap\">"), page);
    for (String path : List.of("/topics", "/topics/a.js", "/groups/x.svg/y", "/index.html")) {
      String top = "/..".repeat(path.split("/").length - 2);
      assertEquals(page.replace("\"./", "\"." + top + "/"), get(path).body(), path);
    }
    assertEquals(405, site.ask("POST", "/", "").statusCode());
    HttpResponse<String> head = site.ask("HEAD", "/", "");
    assertEquals(Integer.toString(page.length()), header(head, "Content-Length"));
    assertEquals("", head.body());
  }

  @Test
  void everythingIsServedBelowThePathOfAProxyToo() {
    for (String path : List.of("/", "/groups/a%2Fb", "/js/app.js", "/api/v1/openapi.json")) {
      assertEquals(get(path).body(), get("/tools/kafka" + path).body(), path);
    }
    assertEquals("/tools/kafka/?theme=dark", header(get("/tools/kafka?theme=dark"), "Location"));
    assertEquals(get("/a/b/c").body(), get("/tools/kafka/tools/kafka/c").body());
    assertEquals(get("/a/b").body(), get("/tools/kafkaesque").body());
  }

  @Test
  void onlyThePagesFilesCanBeRead() {
    for (String path :
        List.of(
            "/js/nothing.js",
            "/js/../../io/gofka/Main.class",
            "/js/..%2f..%2flogback.js",
            "/lib/lit-html/lit-html.js",
            "/lib/lit-html@0.0.1/lit-html.js",
            "/lib/lit-html@3.3.2/package.json",
            "/lib/lit-html@3.3.2/../../../logback.js",
            "/favicon.ico")) {
      assertEquals(404, get(path).statusCode(), path);
    }
  }

  @Test
  void filesAreCompressedAndNotSentAgain() {
    HttpResponse<String> plain = get("/js/app.js");
    HttpResponse<String> compressed = get("/js/app.js", "Accept-Encoding", "gzip, br");
    assertEquals("gzip", header(compressed, "Content-Encoding"));
    assertNotEquals(header(plain, "ETag"), header(compressed, "ETag"));
    assertEquals("no-cache", header(plain, "Cache-Control"));
    HttpResponse<String> again = get("/js/app.js", "If-None-Match", header(plain, "ETag"));
    assertEquals(304, again.statusCode());
    assertEquals("", again.body());
  }

  /** The address of a library has its version; a new version in the POM must be written there. */
  @Test
  void librariesExistAndAreKeptForEver() {
    for (String file :
        List.of(
            "/lib/lit-html@3.3.2/lit-html.js",
            "/lib/lit-html@3.3.2/directives/repeat.js",
            "/lib/sockjs-client@1.6.1/dist/sockjs.min.js")) {
      HttpResponse<String> answer = get(file);
      assertEquals(200, answer.statusCode(), file);
      assertTrue(header(answer, "Cache-Control").contains("immutable"));
    }
    assertFalse(get("/").body().contains("\"/lib/lit-html/lit-html.js\""));
  }

  @Test
  void pageMayLoadNothingFromElsewhere() {
    String policy = header(get("/"), "Content-Security-Policy");
    assertTrue(policy.startsWith("default-src 'self'; script-src 'self' 'sha256-"), policy);
    assertFalse(policy.contains("unsafe"), policy);
    assertTrue(policy.contains("frame-ancestors 'none'"), policy);
  }

  @Test
  void pathThatCannotBeDecodedIsRefusedInWords() {
    String answer =
        TestSite.await(
            site.vertx
                .createHttpClient()
                .request(HttpMethod.GET, site.port(), "127.0.0.1", "/to%zzpics")
                // Only on the event loop is the body asked for before it arrives.
                .compose(request -> request.send().compose(SiteTest::statusAndBody)));
    assertEquals("400 The request can't be understood.\n", answer);
  }

  private static Future<String> statusAndBody(HttpClientResponse response) {
    return response.body().map(body -> response.statusCode() + " " + body);
  }
}
