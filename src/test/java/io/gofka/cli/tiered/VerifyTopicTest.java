package io.gofka.cli.tiered;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.common.ErrorCode;
import io.gofka.log.tier.verify.VerifyVerticle;
import io.gofka.node.TestVertx;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.VerifyTierRequest;
import io.gofka.protocol.message.VerifyTierResponse;
import io.gofka.tools.admin.Tools;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/** The topic has one partition with two pages. */
class VerifyTopicTest {
  private static final VerifyTierResponse FIRST_PAGE = pageUpTo(10);
  private static final VerifyTierResponse LAST_PAGE = pageUpTo(20);

  private final Vertx vertx = TestVertx.forTest();
  private final CommandLineCalls calls = new CommandLineCalls();
  private ScriptedCluster nodes;

  private static VerifyTierResponse pageUpTo(long offset) {
    return new VerifyTierResponse()
        .folder("t")
        .partitionCount(1)
        .nextOffset(offset)
        .endOffset(20)
        .objectCount(3);
  }

  private static VerifyTierResponse refusal(ErrorCode error) {
    return new VerifyTierResponse().errorCode(error.code()).errorMessage("refused by the test");
  }

  private int verifyWith(VerifyTierResponse... answers) throws Exception {
    Queue<VerifyTierResponse> remaining = new ConcurrentLinkedQueue<>(List.of(answers));
    nodes =
        new ScriptedCluster(
            vertx,
            1,
            (nodeId, asked) -> asked.key() == ApiKey.VERIFY_TIER ? remaining.poll() : null);
    String bootstrap = nodes.node(1).address().toString();
    return calls.run(List.of("tiered", "verify", "t", "--bootstrap", bootstrap, "--timeout=3600"));
  }

  private List<Long> askedOffsets() {
    return nodes.received(ApiKey.VERIFY_TIER).stream()
        .map(it -> ((VerifyTierRequest) it.asked().request()).fromOffset())
        .toList();
  }

  @Test
  void checkGoesOnAtTheSamePageAfterATemporaryError() throws Exception {
    VerifyTierResponse timedOut = refusal(ErrorCode.REQUEST_TIMED_OUT);

    assertEquals(0, verifyWith(FIRST_PAGE, timedOut, timedOut, LAST_PAGE), calls.err::toString);

    assertEquals(List.of(0L, 10L, 10L, 10L), askedOffsets());
    assertTrue(calls.out.toString().contains("of 6 objects"), calls.out::toString);
  }

  /** An attempt can take minutes, so the time of the outage may be over when it fails. */
  @Test
  void pageIsAskedFiveTimesThoughTheTimeOfTheOutageIsOver() throws Exception {
    VerifyTierResponse failed = refusal(ErrorCode.KAFKA_STORAGE_ERROR);
    nodes =
        new ScriptedCluster(
            vertx, 1, (nodeId, asked) -> asked.key() == ApiKey.VERIFY_TIER ? failed : null);
    try (Gofka client = Gofka.connect(nodes.node(1).address().toString())) {
      Call<VerifyTierResponse> call = Call.of(new VerifyTierRequest(), VerifyVerticle.MAX_PAGE_MS);
      var page =
          Tools.of(client)
              .askThroughOutage(
                  call, it -> AdminCalls.check(it.errorCode(), null), Duration.ofMillis(1));
      assertThrows(GofkaException.class, () -> page.await().indefinitely());
    }

    assertEquals(5, askedOffsets().size());
  }

  @Test
  void temporaryErrorOfTheFirstPageEndsTheCheck() throws Exception {
    assertEquals(1, verifyWith(refusal(ErrorCode.REQUEST_TIMED_OUT), FIRST_PAGE, LAST_PAGE));

    assertEquals(List.of(0L), askedOffsets());
  }

  @Test
  void lastingErrorEndsTheCheck() throws Exception {
    assertEquals(
        1, verifyWith(FIRST_PAGE, refusal(ErrorCode.TOPIC_AUTHORIZATION_FAILED), LAST_PAGE));

    assertEquals(List.of(0L, 10L), askedOffsets());
    assertTrue(calls.err.toString().contains("refused by the test"), calls.err::toString);
  }
}
