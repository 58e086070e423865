package io.gofka.streams.simulation;

import static io.gofka.streams.simulation.SumChain.at;
import static io.gofka.streams.simulation.SumChain.numbers;
import static io.gofka.streams.simulation.SumChain.summing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import io.gofka.streams.Aggregate;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.Windows;
import io.gofka.streams.status.TimeRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@link RunningStreams#completeUntil}, for hourly sums of records from the early morning. */
@ExtendWith(QuietLogs.class)
class CompleteInputTest {
  private final SumChain chain = new SumChain();
  private final Streams hourly = summing("first", "in", 60, "mid");

  private static CompletableFuture<Void> complete(RunningStreams running, Instant until) {
    return running.completeUntil(until).subscribeAsCompletionStage();
  }

  @Test
  void windowsUpToTheTimeCloseOnAllInstancesWhateverTheGrace() {
    RunningStreams running = chain.start(hourly);
    chain.start(hourly);
    chain.send(0, at("02:10"));
    chain.send(0, at("03:00"));
    chain.runUntil("09:00:30");
    assertTrue(chain.status("first").contains("gofka streams complete first --until TIME"));
    assertTrue(chain.status("first").contains("completeUntil"));

    var stored = complete(running, at("03:00"));
    chain.runUntil("09:00:35");
    assertTrue(stored.isDone());
    stored.join();
    assertEquals(1, chain.total("mid"));

    chain.send(1, at("03:00"));
    chain.send(1, at("02:59:59"));
    complete(running, at("04:00"));
    chain.runUntil("09:00:40");
    assertEquals(3, chain.total("mid"));
    assertEquals(1, chain.total("late"));

    chain.runUntil("09:01:00");
    String status = chain.status("first");
    assertTrue(status.contains("The input is complete until 2026-01-01T04:00:00Z"), status);
  }

  @Test
  void unreadRecordsCountAlsoAfterARestart() {
    RunningStreams running = chain.start(hourly);
    chain.runUntil("09:00:20");
    running.pause();
    chain.runUntil("09:00:22");
    for (int i = 0; i < 20; i++) {
      chain.send(i % 2, at("02:10").plusSeconds(i));
    }
    complete(running, at("03:00"));
    chain.runUntil("09:00:30");
    chain.stop("first");
    assertEquals(0, chain.total("mid"));

    chain.cluster.log(new TopicPartition("in", 0)).slowDown(World.SECONDS);
    chain.start(hourly);
    chain.runUntil("09:01");
    assertEquals(20, chain.total("mid"));
    assertEquals(0, chain.total("late"));
  }

  @Test
  void windowsOfTheNextApplicationCloseTooAlsoIfItStartsLater() {
    chain.send(0, at("02:10"));
    complete(chain.start(hourly), at("06:00"));
    chain.runUntil("09:00:20");
    chain.stop("first");

    chain.start(summing("second", "mid", 360, "out"));
    chain.runUntil("09:00:40");
    assertEquals(1, chain.total("out"));
  }

  @Test
  void inputThatTheApplicationWritesItselfIsCompleteOnlyWithThoseResults() {
    Streams app = Streams.named("first");
    app.stream(numbers("in")).to(numbers("mid"));
    app.stream(numbers("mid"))
        .grace(Duration.ZERO)
        .aggregate("counts", Windows.tumbling(Duration.ofHours(1)), Aggregate.count())
        .results()
        .map(window -> window.value())
        .to(numbers("out"));
    RunningStreams running = chain.start(app);
    chain.runUntil("09:00:20");
    running.pause();
    chain.runUntil("09:00:22");
    chain.send(0, at("02:10"));
    complete(running, at("03:00"));
    chain.runUntil("09:00:30");
    running.resume();

    chain.runUntil("09:00:50");
    assertEquals(1, chain.total("out"), chain.status("first"));
  }

  @Test
  void inputsInACycleOfOneApplicationDoNotWaitForEachOther() {
    Streams app = Streams.named("first");
    var mid = app.stream(numbers("mid"));
    app.stream(numbers("in")).merge(app.stream(numbers("copy"))).to(numbers("mid"));
    mid.filter(number -> number > 1).to(numbers("copy"));
    SumChain.sumUp(mid, 60, "out");
    chain.send(0, at("02:10"));
    RunningStreams running = chain.start(app);
    chain.runUntil("09:00:20");

    complete(running, at("03:00"));
    chain.runUntil("09:00:40");
    assertEquals(1, chain.total("out"));
  }

  @Test
  void everyWaitOfAReaderAdvisesToCompleteTheWriterBefore() {
    chain.send(0, at("02:10"));
    chain.send(1, at("02:10"));
    chain.send(0, at("03:10"));
    chain.send(1, at("03:10"));
    chain.start(hourly);
    chain.start(summing("second", "mid", 360, "out"));
    chain.runUntil("09:00:30");

    String status = chain.status("second");
    assertEquals(
        4,
        status
            .lines()
            .filter(line -> line.contains("complete first and wait for the results"))
            .count(),
        status);
  }

  @Test
  void timeAheadOfTheWallClockIsRefusedByTheCallAndIgnoredInTheTopic() {
    RunningStreams running = chain.start(hourly);
    chain.send(0, at("02:10"));
    var refused = complete(running, at("09:02"));
    chain.runUntil("09:00:20");
    assertTrue(refused.isDone());
    Throwable cause = assertThrows(CompletionException.class, refused::join).getCause();
    assertInstanceOf(GofkaException.Refused.class, cause);
    assertTrue(cause.getMessage().contains("between 1970 and now"), cause.getMessage());

    chain.append(new TimeRecords("first").complete(at("23:00").toEpochMilli(), 0));
    List<String> warnings = LoggedWarnings.during(() -> chain.runUntil("09:00:30"));
    assertEquals(0, chain.total("mid"));
    assertEquals(1, warnings.size(), warnings.toString());
    assertTrue(warnings.get(0).contains("2026-01-01T23:00:00Z, which is ahead"), warnings.get(0));
  }

  @Test
  void closedInstanceRefusesTheCall() {
    RunningStreams running = chain.start(hourly);
    chain.runUntil("09:00:20");
    chain.stop("first");

    assertTrue(complete(running, at("03:00")).isCompletedExceptionally());
  }
}
