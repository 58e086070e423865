package io.gofka.cluster.rpc.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.cluster.rpc.TalkingNode;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reports and calls between two nodes, over gRPC. */
@InCi
class ReportLinksTest {
  private static final Buffer NOTHING = Buffer.buffer();

  private final BlockingQueue<ReportAsked> asked = new LinkedBlockingQueue<>();
  private final BlockingQueue<Promise<ReportFrame>> answers = new LinkedBlockingQueue<>();
  private TalkingNode reporting;
  private TalkingNode looking;
  private ReportLinks links;

  @BeforeEach
  void start() {
    reporting = new TalkingNode("reporting", "one");
    reporting.serve(
        ReportAddresses.DASHBOARD_REPORT,
        request -> {
          Promise<ReportFrame> answer = Promise.promise();
          answers.add(answer);
          asked.add(request);
          return answer.future();
        });
    reporting.serve(
        ReportAddresses.DASHBOARD_CALL,
        call ->
            call.name().equals("echo")
                ? Future.succeededFuture(call.request())
                : Future.failedFuture(
                    new ApiException(ErrorCode.INVALID_REQUEST, "Nothing was done.")));
    looking = new TalkingNode("looking", "one");
    links = new ReportLinks(looking.vertx, looking.bus, TalkingNode.SETTINGS);
    connect();
  }

  /** As the dashboard does, tries again when the machine is too busy for a greeting in time. */
  private void connect() {
    Await.until(
        "the nodes are connected",
        () ->
            NOTHING.equals(
                looking.call(
                    () ->
                        links.call(
                            "reporting", reporting.address(), "echo", NOTHING, Hang.NEVER_MS))));
  }

  @AfterEach
  void close() {
    looking.call(links::close);
    looking.close();
    reporting.close();
  }

  private Future<ReportFrame> ask(long known, Buffer interests) {
    return looking.later(() -> links.report("reporting", reporting.address(), known, interests));
  }

  private static void answer(BlockingQueue<Promise<ReportFrame>> waiting, ReportFrame frame) {
    TalkingNode.next(waiting).complete(frame);
  }

  @Test
  void reportsOfOneViewerComeOverOneStreamInOrder() {
    for (int number = 1; number <= 3; number++) {
      Future<ReportFrame> next = ask(number - 1, Buffer.buffer("{\"a\":1}"));
      ReportAsked request = TalkingNode.next(asked);
      assertEquals(number - 1, request.known());
      assertEquals("{\"a\":1}", request.interests().toString());
      assertEquals("looking/1", request.viewer());
      ReportFrame frame = new ReportFrame(number, number == 1, Buffer.buffer("{}"));
      answer(answers, frame);
      assertEquals(frame, TalkingNode.await(next));
    }
  }

  @Test
  void refusalIsToldInTheOtherNodesWords() {
    Future<ReportFrame> next = ask(0, NOTHING);
    TalkingNode.next(answers).fail(new ApiException(ErrorCode.INVALID_REQUEST, "not today"));
    ApiException refused = assertThrows(ApiException.class, () -> TalkingNode.await(next));
    assertEquals("not today", refused.getMessage());

    Future<ReportFrame> again = ask(0, NOTHING);
    answer(answers, new ReportFrame(1, true, NOTHING));
    assertEquals(1, TalkingNode.await(again).number());
  }

  @Test
  void waitingRequestFailsWhenTheOtherProcessEnds() {
    Future<ReportFrame> next = ask(0, NOTHING);
    TalkingNode.next(asked);
    HostPort address = reporting.address();
    reporting.close();
    assertThrows(ApiException.class, () -> TalkingNode.await(next));

    Future<ReportFrame> later = looking.later(() -> links.report("reporting", address, 0, NOTHING));
    ApiException gone = assertThrows(ApiException.class, () -> TalkingNode.await(later));
    assertEquals(ErrorCode.BROKER_NOT_AVAILABLE, gone.errorCode());
    assertEquals("its process has ended", gone.getMessage());
    reporting = new TalkingNode("reporting", "one"); // For the end of the test.
  }

  @Test
  void callThatGetsNoConnectionHasNoUnknownOutcome() {
    NetServer closing =
        looking.call(
            () ->
                looking
                    .vertx
                    .createNetServer()
                    .connectHandler(NetSocket::close)
                    .listen(0, "127.0.0.1"));
    HostPort address = new HostPort("127.0.0.1", closing.actualPort());
    ApiException refused =
        assertThrows(
            ApiException.class,
            () ->
                looking.call(() -> links.call("closing", address, "echo", NOTHING, Hang.NEVER_MS)));
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, refused.errorCode());
    assertEquals("can't be reached", refused.getMessage());
  }

  @Test
  void callsAreAnsweredOrRefused() {
    Buffer hello = Buffer.buffer("{\"text\":\"hello\"}");
    assertEquals(
        hello,
        looking.call(
            () -> links.call("reporting", reporting.address(), "echo", hello, Hang.NEVER_MS)));
    ApiException refused =
        assertThrows(
            ApiException.class,
            () ->
                looking.call(
                    () ->
                        links.call(
                            "reporting", reporting.address(), "other", hello, Hang.NEVER_MS)));
    assertEquals("Nothing was done.", refused.getMessage());
  }
}
