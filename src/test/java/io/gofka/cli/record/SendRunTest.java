package io.gofka.cli.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.client.NewRecord;
import io.gofka.client.Sender;
import io.gofka.client.SentRecord;
import io.gofka.system.process.Await;
import io.gofka.tools.input.Records;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class SendRunTest {
  private static final NewRecord RECORD = Records.TOPIC.record(Records.utf8("a"));
  private static final SentRecord ANSWER = new SentRecord("copy", 0, 0, Instant.EPOCH);

  private final List<UniEmitter<? super SentRecord>> answers = new ArrayList<>();
  private final List<String> complaints = new ArrayList<>();
  private final List<String> warned = new ArrayList<>();
  private final SendRun run =
      new SendRun(
          new Later(),
          (line, cause) -> complaints.add(line + " " + cause.getMessage()),
          (line, why) -> warned.add(line));

  /** Answers when the test wants it. */
  private final class Later implements Sender {
    @Override
    public Uni<SentRecord> send(NewRecord record) {
      return Uni.createFrom().emitter(answers::add);
    }

    @Override
    public Multi<SentRecord> sendAll(Multi<NewRecord> records) {
      throw new IllegalStateException("lines are sent one by one");
    }
  }

  @Test
  void onlyWhatIsAcknowledgedCountsAsSent() throws InterruptedException {
    run.send("1", 10, RECORD);
    run.send("2", 10, RECORD);
    run.send("3", 10, RECORD);
    answers.get(1).complete(ANSWER);
    answers.get(0).fail(new GofkaException.Refused("too large", "MESSAGE_TOO_LARGE"));
    assertEquals(List.of(1L, 1L, 1L), List.of(run.sent(), run.failed(), run.open()));
    assertEquals(List.of("1 too large"), complaints);
    assertFalse(run.isBroken());
    assertFalse(run.awaitAnswers(0));
    answers.get(2).complete(ANSWER);
    assertTrue(run.awaitAnswers(0));
    assertEquals(List.of(2L, 1L, 0L), List.of(run.sent(), run.failed(), run.open()));
  }

  @Test
  void atMost8192RecordsAreUnderway() throws InterruptedException {
    var input =
        new FutureTask<Void>(
            () -> {
              while (true) {
                run.send("line", 0, RECORD);
              }
            });
    var reader = new Thread(input);
    reader.start();

    Await.until("the input waits", () -> reader.getState() == Thread.State.WAITING);
    reader.interrupt();
    reader.join();
    assertEquals(8_192, run.open());
  }

  @Test
  void timestampThatTheBrokerHasReplacedGetsAWarning() throws InterruptedException {
    run.send("none", 10, RECORD);
    run.send("kept", 10, RECORD.timestamp(ANSWER.timestamp()));
    run.send("replaced", 10, RECORD.timestamp(ANSWER.timestamp().plusMillis(1)));
    answers.forEach(answer -> answer.complete(ANSWER));
    assertEquals(List.of("replaced"), warned);
    assertEquals(3, run.sent());
  }

  @Test
  void recordThatMayBeStoredDoesNotCountAsNotSent() throws InterruptedException {
    run.send("1", 10, RECORD);
    run.send("2", 10, RECORD);
    answers.get(0).fail(new GofkaException.Unavailable("no answer", null, true));
    answers.get(1).fail(new GofkaException.Unavailable("no leader", null, false));
    assertTrue(run.awaitAnswers(0));
    assertEquals(List.of(0L, 1L, 1L), List.of(run.sent(), run.failed(), run.open()));
    assertEquals(List.of("1 no answer"), complaints);
    assertTrue(run.isBroken());
  }

  @Test
  void clusterThatIsAwayIsToldOnce() throws InterruptedException {
    for (int line = 1; line <= 3; line++) {
      run.send("" + line, 10, RECORD);
    }
    answers.forEach(answer -> answer.fail(new GofkaException.Unavailable("away", null, false)));
    assertEquals(List.of("1 away"), complaints);
    assertEquals(3, run.failed());
    assertTrue(run.isBroken());
  }
}
