package io.gofka.dashboard.area.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.SentRecord;
import io.gofka.client.Topic;
import io.gofka.dashboard.area.message.ReadPiece.Placed;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.Promise;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SendingTest {
  private static final SentRecord WRITTEN = new SentRecord("t", 0, 0, Instant.EPOCH);
  private static final int HALF_A_ROUND = 4 << 20;

  private final List<Promise<SentRecord>> answers = new ArrayList<>();

  private Sending start(int count, int bytes) {
    var record = Topic.of("t", Codec.bytes(), Codec.bytes()).record(new byte[bytes]);
    var sending =
        new Sending(
            any -> {
              Promise<SentRecord> answer = Promise.promise();
              answers.add(answer);
              return answer.future();
            },
            IntStream.rangeClosed(1, count)
                .mapToObj(n -> new Placed("line " + n, record))
                .toList());
    sending.start();
    return sending;
  }

  private static GofkaException unavailable(String message, boolean outcomeUnknown) {
    return new GofkaException.Unavailable(message, null, outcomeUnknown);
  }

  private static String refusal(Sending sending) {
    Refused refused = (Refused) sending.end("Nothing was sent.", unavailable("late", true)).cause();
    return refused.kind().status() + " " + refused.getMessage();
  }

  @Test
  void recordsThatNeverLeftTheClientWereNotWritten() {
    Sending sending = start(2, 1);
    answers.forEach(answer -> answer.fail(unavailable("no leader", false)));
    assertEquals("503 Nothing was sent. No leader.", refusal(sending));
  }

  @Test
  void unconfirmedRecordMayHaveBeenWritten() {
    assertEquals(
        "504 The record may have been written. Late. An unconfirmed record can still be written within two minutes. Look before you repeat it.",
        refusal(start(1, 1)));
  }

  @Test
  void failureEndsTheRoundsAndEachRecordHasItsOutcome() {
    Sending sending = start(5, HALF_A_ROUND);
    answers.get(0).complete(WRITTEN);
    answers.get(1).complete(WRITTEN);
    answers.get(2).fail(unavailable("the connection broke", true));
    answers.get(3).fail(new GofkaException.Refused("too large", "MESSAGE_TOO_LARGE"));
    assertEquals(4, answers.size());
    assertEquals(
        "504 Written: 2 of 5 records. May have been written: line 3. Not written: line 4, line 5. The connection broke. Look before you repeat it.",
        refusal(sending));
  }

  @Test
  void recordThatWasCalledUnwrittenIsNotSentLater() {
    refusal(start(3, HALF_A_ROUND));
    List.copyOf(answers).forEach(answer -> answer.complete(WRITTEN));
    assertEquals(2, answers.size());
  }
}
