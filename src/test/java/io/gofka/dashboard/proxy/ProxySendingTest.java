package io.gofka.dashboard.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.SentRecord;
import io.gofka.dashboard.admission.Claims;
import io.gofka.dashboard.call.Refused;
import io.gofka.node.TestVertx;
import io.gofka.support.Hang;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Timer;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ProxySendingTest {
  private static final int PART = ProxySending.RECORDS_OF_PART;

  private final Vertx vertx = TestVertx.forTest();

  @Test
  void unknownFailureMakesFluentBitSendTheChunkAgain() {
    var outcomes = new ProxyOutcomes(2);
    outcomes.add(Future.succeededFuture(new SentRecord("logs", 0, 7, Instant.EPOCH)));
    outcomes.add(Future.failedFuture(new NullPointerException()));

    assertEquals(50003, ProxyCodes.of(assertThrows(Refused.class, outcomes::summary)));
  }

  @Test
  void afterTheLimitNoPartIsBegunAndTheMemoryIsHeldUntilTheSentPartIsDone() throws Exception {
    var body =
        new ProxyBody(
            Buffer.buffer("{\"records\":[{}" + ",{}".repeat(PART) + "]}"),
            ProxyBody.Format.JSON,
            OptionalLong.empty(),
            ProxySettings.DEFAULT);
    Promise<SentRecord> cluster = Promise.promise();
    var sent = new AtomicInteger();
    var memory = Claims.of(1_000);
    var loop = vertx.getOrCreateContext();
    Promise<ProxyOutcomes> done = Promise.promise();
    loop.runOnContext(
        now -> {
          Timer limit = vertx.timer(Hang.NEVER_MS);
          new ProxySending(
                  vertx,
                  body,
                  PART + 1,
                  entry -> {
                    if (sent.incrementAndGet() == PART) {
                      loop.runOnContext(later -> limit.cancel());
                    }
                    return cluster.future();
                  })
              .run(limit, memory.claim())
              .onComplete(done);
        });

    ProxyOutcomes outcomes = Hang.await(done.future());
    JsonArray entries = outcomes.answer().getJsonArray("offsets");
    assertEquals(PART + 1, entries.size());
    assertTrue(entries.getJsonObject(0).getString("error").contains("can still be written"));
    assertEquals(50003, entries.getJsonObject(PART).getInteger("error_code"));
    assertEquals(50003, ProxyCodes.of(assertThrows(Refused.class, outcomes::summary)));
    assertEquals(1_000, memory.usedBytes().getAsLong());

    Promise<Long> used = Promise.promise();
    loop.runOnContext(
        now -> {
          cluster.fail("gone");
          loop.runOnContext(later -> used.complete(memory.usedBytes().getAsLong()));
        });
    assertEquals(0, Hang.await(used.future()));
    assertEquals(PART, sent.get());
  }
}
