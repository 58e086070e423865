package io.gofka.system.streams;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Plan;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.TopicDescription;
import io.gofka.streams.Aggregate;
import io.gofka.streams.InstanceBuilder;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.Window;
import io.gofka.streams.Windows;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code gofka streams}, beside an application that counts words. */
@InLongRuns
class StreamsCommandIT {
  private static final Topic<String, String> LINES = Topic.ofStrings("lines");

  /** It begins like the internal topics. */
  private static final Topic<String, Long> COUNTS =
      Topic.of("words.out", Codec.string(), Codec.int64());

  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("streams-command"));

  /** What it prints, also to the standard error. */
  private static String gofka(int exitCode, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    int code = calls.run(List.of((line + " --bootstrap " + FIXTURE.bootstrap()).split(" ")));
    String printed = calls.out.toString() + calls.err;
    assertEquals(exitCode, code, printed);
    return printed;
  }

  private static InstanceBuilder instance(Gofka kafka, Path folder) {
    Streams app = Streams.named("words");
    app.stream(LINES)
        .keyBy("by-word", word -> word, Codec.string())
        .aggregate("counts", Aggregate.count())
        .to(COUNTS);
    return app.on(kafka).stateIn(folder);
  }

  private static List<Long> firstCounts(Gofka kafka, int number) {
    return await(
        kafka
            .read(COUNTS, Position.earliest())
            .select()
            .first(number)
            .map(KafkaRecord::value)
            .collect()
            .asList());
  }

  private static long skipped() {
    return new JsonObject(gofka(0, "streams words --json"))
        .getJsonArray("applications")
        .getJsonObject(0)
        .getJsonArray("dropped")
        .getJsonObject(0)
        .getLong("skipped");
  }

  @Test
  void completeClosesTheLastDayOfHistory() {
    Topic<String, String> visits = Topic.ofStrings("visits");
    Topic<String, Long> days = Topic.of("days", Codec.string(), Codec.int64());
    Streams app = Streams.named("daily");
    app.stream(visits, Instant::parse)
        .grace(Duration.ofMinutes(5))
        .aggregate("days", Windows.daily(ZoneOffset.UTC), Aggregate.count())
        .results()
        .map(Window::value)
        .to(days);
    try (Gofka kafka = Gofka.connect(FIXTURE.bootstrap())) {
      await(kafka.admin().ensureTopic(visits.name(), 2));
      await(kafka.admin().ensureTopic(days.name(), 1));
      await(kafka.send(visits.record("home", "2020-01-01T08:00:00Z")));
      try (RunningStreams running = app.on(kafka).start()) {
        await(running.ready());
        Await.until(
            "the command says why the day is open, and names both remedies",
            () ->
                gofka(0, "streams daily")
                    .matches(
                        "(?s).*last window waits for a record.*idleAfter.*streams complete daily.*"));
        String command = "streams complete daily --yes --until ";
        assertTrue(gofka(2, command + "2020-01-32").contains("--until takes now, an age"));
        assertTrue(gofka(1, command + "2920-01-02").contains("between 1970 and now"));

        var done = new JsonObject(gofka(0, command + "2020-01-02T00:00Z --json"));
        assertEquals(1, done.getInteger("done"));
        assertEquals(1L, await(kafka.read(days, Position.earliest()).toUni()).value());
      }
      gofka(0, "streams reset daily --yes");
    }
  }

  @Test
  void applicationIsListedAndShownAndAfterAResetComputesEverythingAgain(@TempDir Path folder) {
    try (Gofka kafka = Gofka.connect(FIXTURE.bootstrap())) {
      for (String topic : List.of(LINES.name(), COUNTS.name(), "video.streams")) {
        await(kafka.admin().ensureTopic(topic, 1));
      }
      await(kafka.send(LINES.tombstone("0")));
      await(kafka.send(LINES.record("1", "be")));
      await(kafka.send(Topic.ofStrings("video.streams").record("1", "no application")));
      Plan tooEarly = await(instance(kafka, folder).planReset());
      assertEquals("words has nothing to reset", tooEarly.toString());

      RunningStreams first = instance(kafka, folder).start();
      assertEquals(List.of(1L), firstCounts(kafka, 1));
      Await.until(
          "it has reported",
          () -> gofka(0, "streams").matches("APPLICATION.*\nwords +1 +2 +\\d+ +0 +running\n"));
      String shown = gofka(0, "streams words");
      assertTrue(
          shown.matches(
              "(?s)words: 1 instance, 2 tasks\n.*\n  aggregate counts +[\\d.]+/s\n.*\nby-word-0 +\\S+ +running .*"),
          shown);
      JsonObject json =
          new JsonObject(gofka(0, "streams words --json"))
              .getJsonArray("applications")
              .getJsonObject(0);
      assertEquals("lines-0", json.getJsonArray("tasks").getJsonObject(0).getString("task"));
      assertEquals(
          "There is no application 'word'; did you mean 'words'?\n", gofka(1, "streams word"));
      assertTrue(gofka(1, "streams reset video --yes").startsWith("There is no application"));
      assertTrue(gofka(1, "streams reset words --yes").contains("has 1 running instance"));

      first.close();
      assertThrows(GofkaException.Refused.class, () -> await(tooEarly.apply()));
      assertTrue(gofka(0, "streams reset words --dry-run").contains("  words.counts.changelog\n"));
      assertTrue(gofka(0, "streams reset words --dry-run").contains("count them twice or as late"));
      String stopped = gofka(0, "streams words");
      assertTrue(
          stopped.matches("(?s)words: no instance runs, 2 tasks\n.*\nlines +0 +1 +[^\n]+ ago +-\n"),
          stopped);

      await(kafka.send(LINES.tombstone("0")));
      RunningStreams restarted = instance(kafka, folder).start();
      Await.until("the count has gone on", () -> skipped() == 2);
      restarted.close();
      assertTrue(gofka(0, "streams reset words --yes").endsWith("Done.\n"));
      assertEquals(
          List.of(COUNTS.name()),
          await(kafka.admin().topics()).stream()
              .map(TopicDescription::name)
              .filter(name -> name.startsWith("words"))
              .toList());

      RunningStreams second = instance(kafka, folder).start();
      assertEquals(List.of(1L, 1L), firstCounts(kafka, 2), "the folder's count is gone");
      second.close();
      assertEquals(2, skipped(), "the counts have begun again");
    }
  }

  @Test
  void inputThatWasDeletedUnreadStopsTheApplicationUntilTheNamedCommandHasRun() {
    Topic<String, String> clicks = Topic.ofStrings("clicks");
    Streams app = Streams.named("clicks-seen");
    var counts = app.stream(clicks).aggregate("counts", Aggregate.count());
    try (Gofka kafka = Gofka.connect(FIXTURE.bootstrap())) {
      await(kafka.admin().ensureTopic(clicks.name(), 1));
      await(kafka.send(clicks.record("a", "counted")));
      RunningStreams first = app.on(kafka).start();
      Await.until("it has counted", () -> await(first.get(counts, "a")).isPresent());
      first.close();
      await(kafka.send(clicks.record("a", "deleted")));
      await(kafka.send(clicks.record("a", "kept")));
      await(await(kafka.admin().planDeleteRecords(clicks.name(), Position.offset(2))).apply());

      RunningStreams stopped = app.on(kafka).start();
      String message =
          assertThrows(GofkaException.Refused.class, () -> await(stopped.closed())).getMessage();
      String remedy = message.replaceAll(".* run: gofka (.*?)\\. Or .*", "$1 --yes");
      gofka(0, remedy);

      RunningStreams again = app.on(kafka).start();
      Await.until("it has counted on", () -> await(again.get(counts, "a")).orElseThrow() > 1);
      assertEquals(Optional.of(2L), await(again.get(counts, "a")));
      again.close();

      gofka(0, remedy); // The message is out of date by now, and must do no harm.
      await(kafka.send(clicks.record("b", "last")));
      RunningStreams last = app.on(kafka).start();
      Await.until("it has read all", () -> await(last.get(counts, "b")).isPresent());
      assertEquals(Optional.of(2L), await(last.get(counts, "a")));
      last.close();
      gofka(0, "streams reset clicks-seen --yes"); // The other test lists all applications.
    }
  }
}
