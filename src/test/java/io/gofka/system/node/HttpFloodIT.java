package io.gofka.system.node;

import static io.gofka.dashboard.admission.RawConnection.frame;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.admission.RawConnection;
import io.gofka.dashboard.admission.RawConnection.Answer;
import io.gofka.schema.rest.RestApi;
import io.gofka.support.Amount;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Sends many large and slow requests to a node with 256 MB of heap. The node's own description
 * names the routes. The user nobody has no ACL, and the user ann may use the topic orders.
 */
class HttpFloodIT {
  private static final String API = "/api/v1";
  private static final String PROXY = "POST /api/rest-proxy/topics/orders";
  private static final int BODY_BYTES = 2 << 20;

  /** Together, their bodies are about as large as the heap. */
  private static final int SENDERS = 120;

  /** Largest bodies that fit into a user's share. */
  private static final int ADMITTED = 2;

  private final int port = Ports.free();
  private final List<RawConnection> open = new ArrayList<>();
  private ForkedProcess node;

  @BeforeEach
  void start() throws IOException {
    node =
        ForkedProcess.start(
            GofkaProcess.shortLived("256m", List.of(), "server"),
            Map.of(
                "SERVER_DATA_DIR", TestFolders.create("http-flood").toString(),
                "HTTP_PORT", Integer.toString(port),
                "KAFKA_LISTENERS", "SASL_PLAINTEXT://127.0.0.1:" + Ports.free(),
                "KAFKA_AUTHORIZER_CLASS_NAME",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "KAFKA_SUPER_USERS", "User:admin",
                "LOGIN_USERS_ADMIN", "admin-password",
                "LOGIN_USERS_ANN", "ann-password",
                "LOGIN_USERS_NOBODY", "nobody-password"),
            null);
    Await.until(this::log, () -> log().contains(" is ready for "));
    awaitDone("admin", "POST " + API + "/topics", "{\"name\":\"orders\",\"partitions\":1}");
    awaitDone("admin", "POST " + API + "/acls?user=ann&operation=all&kind=topic&name=orders", "");
    awaitDone("ann", PROXY, "{\"records\":[{\"value\":\"" + "x".repeat(900_000) + "\"}]}");
  }

  @AfterEach
  void nodeHasSurvivedAndServesTheLargestRequestsAgain() throws IOException {
    try {
      closeAll();
      assertTrue(node.isAlive(), log());
      awaitDone("ann", PROXY, padded("{\"records\":[{\"value\":1}]}"));
      assertFalse(log().contains("ERROR") || log().contains("OutOfMemory"), log());
    } finally {
      node.close();
    }
  }

  private String log() {
    return node.out() + node.err();
  }

  private static String padded(String json) {
    return json + " ".repeat(BODY_BYTES - json.length());
  }

  private RawConnection connect() throws IOException {
    open.add(new RawConnection(port));
    return open.get(open.size() - 1);
  }

  private void closeAll() throws IOException {
    for (RawConnection connection : open) {
      connection.close();
    }
    open.clear();
  }

  private static String[] headers(String user, String route, int bodyBytes) {
    byte[] login = (user + ":" + user + "-password").getBytes(UTF_8);
    return new String[] {
      "Authorization: Basic " + Base64.getEncoder().encodeToString(login),
      "Content-Type: application/" + (route.equals(PROXY) ? "vnd.kafka.json.v2+json" : "json"),
      "Content-Length: " + bodyBytes
    };
  }

  private Answer ask(String user, String route, String body) throws IOException {
    try (RawConnection connection = new RawConnection(port)) {
      return connection.head(route, headers(user, route, body.length())).write(body).answer();
    }
  }

  private void awaitDone(String user, String route, String body) {
    Await.until(() -> route + "\n" + log(), () -> ask(user, route, body).status() == 200);
  }

  private void assertOthersAreServed() throws IOException {
    assertEquals(200, connect().head("GET /health/ready").answer().status());
    assertEquals(200, connect().head("GET /metrics").answer().status());
    assertEquals(200, ask("ann", "GET " + API + "/topics", "").status());
  }

  /** Each as method and path. */
  private Set<String> routes() throws IOException {
    Set<String> routes = new TreeSet<>(List.of(PROXY, "POST " + API + "/session"));
    routes.addAll(List.of("POST /live/0/0/xhr_send", "POST /", "GET /metrics"));
    RestApi.routes().forEach(route -> routes.add(route.replace(" ", " /registry")));
    JsonObject paths =
        new JsonObject(ask("admin", "GET " + API + "/openapi.json", "").body())
            .getJsonObject("paths");
    for (String path : paths.fieldNames()) {
      for (String method : paths.getJsonObject(path).fieldNames()) {
        routes.add(method.toUpperCase(Locale.ROOT) + " " + API + path);
      }
    }
    assertTrue(routes.size() > 100, routes.toString());
    return routes;
  }

  /** Senders pause before the last byte. Returns the answers that come nevertheless. */
  private List<Answer> flood(String user, String pattern, int senders) throws IOException {
    String route = pattern.replaceAll("\\{topic}|\\*", "orders").replaceAll("\\{\\w+}", "1");
    byte[] unfinished = Arrays.copyOf(padded("{\"unknown\":1}").getBytes(UTF_8), BODY_BYTES - 1);
    List<RawConnection> waiting = new ArrayList<>();
    for (int sender = 0; sender < senders; sender++) {
      waiting.add(connect().head(route, headers(user, route, BODY_BYTES)).write(unfinished));
    }
    List<Answer> answers = new ArrayList<>();
    Await.until(
        () -> route + " answers all but " + ADMITTED + " senders; it has answered " + answers,
        () -> {
          for (RawConnection sender : List.copyOf(waiting)) {
            if (sender.hasAnswer()) {
              answers.add(sender.answer());
              waiting.remove(sender);
            }
          }
          return waiting.size() <= ADMITTED;
        });
    return answers;
  }

  @Test
  void noRouteKeepsTheBodiesOfManySlowSenders() throws IOException {
    for (String route : routes()) {
      // The other routes would do their work, as they need no body.
      boolean takesBody = !route.startsWith("GET") && !route.startsWith("DELETE /registry");
      for (String user : takesBody ? List.of("nobody", "admin") : List.of("nobody")) {
        int senders = Amount.of(ADMITTED + 1, takesBody ? SENDERS : ADMITTED + 1);
        for (Answer answer : flood(user, route, senders)) {
          assertTrue(answer.status() != 408 && answer.status() != 500, route + ": " + answer);
          if (answer.body().contains("Try again in a second")) {
            assertEquals(Optional.of("1"), answer.header("Retry-After"), route);
          }
        }
        assertOthersAreServed();
        closeAll();
      }
    }
  }

  @Test
  @InLongRuns
  void sendersWithoutRightsAreRefusedBeforeTheirBodies() throws IOException {
    for (String route :
        List.of(
            PROXY,
            "POST " + API + "/topics/orders/file/check",
            "POST " + API + "/acls",
            "POST /registry/subjects/orders-value/versions",
            "PUT /registry/config")) {
      Answer refusal = connect().head(route, headers("nobody", route, BODY_BYTES)).answer();
      assertEquals(403, refusal.status(), route);
    }
    for (Answer answer : flood("nobody", PROXY, SENDERS)) {
      assertEquals(403, answer.status(), answer.body());
    }
    assertOthersAreServed();
  }

  @Test
  @InLongRuns
  void largestRowsAtOnceAreCheckedOrRefused() throws IOException {
    String route = "POST " + API + "/topics/orders/file/check";
    for (JsonObject file :
        List.of(
            JsonObject.of("type", "csv", "text", "a\n" + "x".repeat(2_000_000)),
            JsonObject.of("type", "csv", "text", "a\n€" + "x".repeat(2_000_000), "more", true),
            JsonObject.of("type", "jsonl", "text", "[" + "{},".repeat(170_000) + "{}]"))) {
      byte[] body = file.toBuffer().getBytes();
      for (int sender = 0; sender < 50; sender++) {
        connect()
            .head(route, headers("ann", route, body.length))
            .write(Arrays.copyOf(body, body.length - 1));
      }
      for (RawConnection sender : open) {
        sender.write("}");
      }
      Set<Integer> statuses = new TreeSet<>();
      for (RawConnection sender : open) {
        statuses.add(sender.answer().status());
      }
      assertEquals(Set.of(200, 429), statuses);
      closeAll();
    }
  }

  /** The chunks of Fluent Bit with long lines, and with lines of one letter. */
  @Test
  @InLongRuns
  void wholeChunksOfLogLinesAtOnceAreWrittenOrRefused() throws IOException {
    for (int letters : List.of(200, 1)) {
      String line =
          "{\"value\":{\"@timestamp\":\"2027-01-01T00:00:00.000000000Z\",\"log\":\""
              + "x".repeat(letters)
              + "\"}}";
      int lines = 2_048_000 / (19 + letters);
      String body = "{\"records\":[" + line + ("," + line).repeat(lines - 1) + "]}";
      byte[] unfinished = Arrays.copyOf(body.getBytes(UTF_8), body.length() - 1);
      for (int sender = 0; sender < 40; sender++) {
        connect().head(PROXY, headers("ann", PROXY, body.length())).write(unfinished);
      }
      assertEquals(200, ask("admin", "GET " + API + "/topics", "").status());
      Set<Integer> statuses = new TreeSet<>();
      for (RawConnection sender : open) {
        statuses.add(sender.write("}").answer().status());
      }
      assertEquals(Set.of(200, 429), statuses);
      closeAll();
      Await.until(
          "each line is written",
          () -> ask("ann", PROXY, body).body().split("\"error\":null", -1).length == lines + 1);
    }
    Answer refusal = connect().head(PROXY, headers("ann", PROXY, 16 << 20)).answer();
    assertTrue(refusal.status() == 413 && refusal.body().contains("more heap"), refusal.body());
  }

  @Test
  @InLongRuns
  void smallRequestsThatMakeManyRecordsHoldOnlyTheirShare() throws IOException {
    String series = "POST " + API + "/topics/orders/records";
    String large = JsonObject.of("value", "x".repeat(900_000), "times", 1_000).encode();
    Answer refusal = ask("ann", series, large);
    assertEquals(413, refusal.status(), refusal.body());

    String file = "POST " + API + "/topics/orders/file";
    String csv = "x".repeat(700) + "\n" + "a\n".repeat(4_999);
    for (var request :
        List.of(
            Map.entry(series, JsonObject.of("value", "x".repeat(5_000), "times", 1_000).encode()),
            Map.entry(file, JsonObject.of("type", "csv", "text", csv).encode()))) {
      String route = request.getKey();
      String body = request.getValue();
      for (int sender = 0; sender < SENDERS; sender++) {
        connect().head(route, headers("ann", route, body.length())).write(body.substring(0, 1));
      }
      for (RawConnection sender : open) {
        sender.write(body.substring(1));
      }
      for (RawConnection sender : open) {
        Answer answer = sender.answer();
        assertTrue(answer.status() == 200 || answer.status() == 429, answer.body());
      }
      closeAll();
    }
  }

  @Test
  @InLongRuns
  void headsOfStrangersHoldOnlyTheShareOfTheirHost() throws IOException {
    String start = "GET /health/live HTTP/1.1\r\nHost: localhost\r\n";
    String lines = "a:b\r\n".repeat(6_000);
    for (String head :
        List.of(
            start + lines + "Content-Length: 10\r\n\r\n",
            start + lines,
            start + "\r\n" + start + lines)) {
      for (int sender = 0; sender < 900; sender++) {
        try {
          connect().write(head);
        } catch (SocketException closed) {
          assertTrue(node.isAlive(), log());
        }
      }
      assertEquals(200, connect().head("GET /health/ready").answer().status());
      closeAll();
    }
  }

  @Test
  @InLongRuns
  void readersWhoTakeNoAnswersHoldOnlyTheirShare() throws IOException {
    String route = "GET " + API + "/topics/orders/export?format=jsonl";
    assertTrue(ask("ann", route, "").body().length() > 900_000);

    for (int reader = 0; reader < 3 * SENDERS; reader++) {
      RawConnection connection = connect();
      for (int request = 0; request < 8; request++) {
        connection.head(route, headers("ann", route, 0));
      }
    }
    Await.until("ann's share is full", () -> ask("ann", route, "").status() == 429);
    assertEquals(200, ask("admin", route, "").status());
    assertEquals(200, connect().head("GET /health/ready").answer().status());
  }

  @Test
  @InLongRuns
  void pagesWithUnfinishedMessagesHoldOnlyTheirShare() throws IOException {
    String login = "{\"user\":\"nobody\",\"password\":\"nobody-password\"}";
    String cookie =
        ask("nobody", "POST " + API + "/session", login).header("Set-Cookie").orElseThrow();
    byte[] unfinished = frame("€" + " ".repeat(BODY_BYTES - 3), false);

    int closed = 0;
    for (int page = 0; page < 90; page++) {
      RawConnection socket = connect().openSocket(cookie.split(";", 2)[0]);
      try {
        socket.write(unfinished);
      } catch (IOException reset) {
        closed++;
      }
    }
    Await.until(
        closed + " sockets are closed, and the share of nobody is full",
        () -> ask("nobody", "POST " + API + "/topics", padded("{}")).status() == 429);
    assertOthersAreServed();
  }
}
