package io.gofka.dashboard.web;

import static io.gofka.dashboard.admission.RawConnection.frame;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.admission.RawConnection;
import io.gofka.dashboard.admission.RawConnection.Answer;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The memory and the time that requests, messages and answers get. */
@InLongRuns
class AdmissionTest {
  private static final int BUDGET_BYTES = 16 << 20;
  private static final int LARGE_BYTES = 2_000_000;
  private static final String CHANGE = "POST /api/v1/changes";
  private static final String JSON = "Content-Type: application/json";
  private static final String BODY = "{\"to\":{\"a\":2}}";

  private final List<RawConnection> connections = new ArrayList<>();
  private Admission admission;
  private TestSite site;

  private void start(long deadlineMs) {
    admission = new Admission(BUDGET_BYTES, deadlineMs);
    site = new TestSite(true, LoginsShell.none(), admission);
  }

  @AfterEach
  void nothingStaysClaimed() throws IOException {
    try {
      for (RawConnection connection : connections) {
        connection.close();
      }
      Await.until(() -> usedBytes() + " bytes are released", () -> usedBytes() == 0);
    } finally {
      site.close();
    }
  }

  private long usedBytes() {
    Promise<Long> used = Promise.promise();
    site.vertx.runOnContext(onLoop -> used.complete(admission.usedBytes()));
    return TestSite.await(used.future());
  }

  private RawConnection connect() throws IOException {
    connections.add(new RawConnection(site.port()));
    return connections.get(connections.size() - 1);
  }

  /** Two senders pause before the last byte of a large body. Returns the last sender. */
  private RawConnection fillShare() throws IOException {
    RawConnection paused = null;
    for (int sender = 1; sender <= 2; sender++) {
      long bytes = sender * (BUDGET_BYTES / 5L);
      paused =
          connect()
              .head(CHANGE, JSON, "Content-Length: " + LARGE_BYTES)
              .write(BODY + " ".repeat(LARGE_BYTES - BODY.length() - 1));
      Await.until("the request is admitted", () -> usedBytes() >= bytes);
    }
    return paused;
  }

  @Test
  void requestWithoutRoomIsRefusedBeforeItsBodyAndPassesLater() throws IOException {
    start(Hang.NEVER_MS);
    RawConnection first = fillShare();
    String body = BODY + " ".repeat(LARGE_BYTES - BODY.length());
    RawConnection second = connect().head(CHANGE, JSON, "Content-Length: " + LARGE_BYTES);

    Answer refusal = second.answer();
    assertEquals(429, refusal.status());
    assertEquals(Optional.of("1"), refusal.header("Retry-After"));
    assertTrue(refusal.body().contains("Nothing was done"), refusal.body());
    assertEquals(200, connect().head("GET /api/v1/echo/small").answer().status());

    assertEquals(200, first.write(" ").answer().status());
    second.write(body).head(CHANGE, JSON, "Content-Length: " + LARGE_BYTES).write(body);
    assertEquals(200, second.answer().status());
  }

  @Test
  void bodyInChunksHasTheSameLimits() throws IOException {
    start(Hang.NEVER_MS);
    String chunked = "Transfer-Encoding: chunked";
    String megabyte = "100000\r\n" + " ".repeat(1 << 20) + "\r\n";

    RawConnection small = connect().head(CHANGE, JSON, chunked).write("e\r\n" + BODY + "\r\n");
    assertEquals(200, small.write(megabyte + "0\r\n\r\n").answer().status());
    assertEquals(JsonObject.of("a", 2), site.state.get());
    assertEquals(
        413, connect().head(CHANGE, JSON, chunked).write(megabyte.repeat(3)).answer().status());
    fillShare();
    assertEquals(429, connect().head(CHANGE, JSON, chunked).write(megabyte).answer().status());
  }

  @Test
  void senderWhoWaitsForContinueGetsItOnlyIfAdmitted() throws IOException {
    start(Hang.NEVER_MS);
    String expect = "Expect: 100-continue";

    RawConnection admitted = connect().head(CHANGE, JSON, expect, "Content-Length: 14");
    assertEquals(100, admitted.answer().status());
    Answer done = admitted.write(BODY).answer();
    assertEquals(200, done.status());
    assertEquals(Optional.empty(), done.header("Connection"));
    Answer refusal = connect().head(CHANGE, JSON, expect, "Content-Length: 9000000").answer();
    assertEquals(413, refusal.status());
    assertEquals(Optional.of("close"), refusal.header("Connection"));
  }

  @Test
  void bodyWithTooManyValuesIsNotParsed() throws IOException {
    start(Hang.NEVER_MS);
    String values = "{\"to\":{\"a\":[" + "{},".repeat(300_000) + "{}]}}";

    Answer refusal =
        connect().head(CHANGE, JSON, "Content-Length: " + values.length()).write(values).answer();
    assertEquals(413, refusal.status());
    assertTrue(refusal.body().contains("more heap"), refusal.body());
    assertTrue(connect().openSocket("").write(frame(values, true)).rest().contains("too big"));
  }

  @Test
  void headWithVeryManyLinesIsRefused() throws IOException {
    start(Hang.NEVER_MS);
    String[] lines = Collections.nCopies(300, "a: b").toArray(String[]::new);

    assertEquals(431, connect().head("GET /api/v1/echo/a", lines).answer().status());
  }

  @Test
  void slowBodyIsRefusedInWordsAndHasNoEffect() throws IOException {
    start(1);
    RawConnection slow = connect().head(CHANGE, JSON, "Content-Length: 15").write(BODY);

    Answer refusal = slow.answer();
    assertEquals(408, refusal.status());
    assertTrue(refusal.body().contains("too slowly"), refusal.body());
    assertEquals("", slow.rest());
    assertEquals(JsonObject.of("a", 1), site.state.get());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET / HTTP/1.1\r\nHost: local",
        "GET /api/v1/echo/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n",
        "POST /nowhere HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n"
      })
  void connectionEndsWhenWhatNobodyReadsIsSlow(String unfinished) throws IOException {
    start(1);

    assertEquals(-1, connect().write(unfinished).rest().indexOf("408"));
  }

  @Test
  void unfinishedMessageOfASocketHasADeadline() throws IOException {
    start(1);

    assertTrue(connect().openSocket("").write(frame("{", false)).rest().contains("Policy"));
  }

  @Test
  void socketsWhoseUnfinishedMessagesHaveNoRoomAreClosed() throws IOException {
    start(Hang.NEVER_MS);
    byte[] unfinished = frame(" ".repeat(LARGE_BYTES), false);
    for (int admitted = 1; admitted <= 2; admitted++) {
      long bytes = admitted * 2L * (LARGE_BYTES - 10_000);
      connect().openSocket("").write(unfinished);
      Await.until("the message has arrived", () -> usedBytes() > bytes);
    }

    RawConnection third = connect().openSocket("");
    assertThrows(
        SocketException.class,
        () -> {
          third.write(unfinished).rest();
          while (true) { // The first writes to a closed connection succeed.
            third.write(" ");
          }
        });
  }

  @Test
  void callOfAPageIsRefusedInWordsWhenItsUserHasNoRoom() throws IOException {
    start(Hang.NEVER_MS);
    RawConnection paused = fillShare();
    TestBrowser browser = site.browser();
    JsonObject large = JsonObject.of("word", "x".repeat(500_000));

    JsonObject refusal = browser.request("send", "dashboard.call.echo", large);
    assertEquals(429, refusal.getInteger("failureCode"), refusal.encode());
    assertEquals(200, paused.write(" ").answer().status());
    assertEquals("rec", browser.request("send", "dashboard.call.echo", large).getString("type"));
  }

  /** More than the kernel buffers. */
  private RawConnection askForHugeAnswer() throws IOException {
    site.state.set(JsonObject.of("a", "x".repeat(BUDGET_BYTES - (1 << 20))));
    return connect().head("GET /api/v1/views/state");
  }

  @Test
  void unreadAnswerTakesItsUsersShareUntilItIsRead() throws IOException {
    start(Hang.NEVER_MS);
    RawConnection slow = askForHugeAnswer();
    Await.until("the answer is written", slow::hasAnswer);

    assertEquals(429, connect().head("GET /api/v1/echo/a").answer().status());
    Answer file = connect().head("GET /gofka.css", "Accept-Encoding: gzip").answer();
    assertEquals(429, file.status());
    assertEquals(Optional.empty(), file.header("Content-Encoding"));
    assertEquals(200, slow.answer().status());
    Await.until("the answer is released", () -> usedBytes() == 0);
    assertEquals(200, connect().head("GET /gofka.css").answer().status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"type\":\"ping\"}", "malformed"})
  void socketThatSendsWithoutReadingIsClosed(String message) throws IOException {
    start(Hang.NEVER_MS);
    RawConnection deaf = connect().openSocket("");
    byte[] frame = frame(message, true);

    assertThrows(
        SocketException.class,
        () -> {
          for (int sent = 0; sent < 5_000_000; sent++) {
            deaf.write(frame);
          }
        });
  }

  @Test
  void pageWithoutAWebSocketIsClosedWhenItsErrorsPileUp() {
    start(Hang.NEVER_MS);
    String socket = "/live/000/plain/";
    String malformed = new JsonArray(Collections.nCopies(1_000, "malformed")).encode();
    assertEquals("o\n", site.ask("POST", socket + "xhr", "").body());

    site.ask("POST", socket + "xhr_send", malformed);
    assertEquals(404, site.ask("POST", socket + "xhr_send", malformed).statusCode());
  }
}
