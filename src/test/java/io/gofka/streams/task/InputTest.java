package io.gofka.streams.task;

import static io.gofka.streams.task.OwnedTask.WALL_CLOCK_MS;
import static io.gofka.streams.task.OwnedTask.list;
import static io.gofka.streams.task.OwnedTask.offset;
import static java.time.Duration.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Header;
import io.gofka.client.Topic;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Streams;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The choice of the next record, and the time of an input. */
class InputTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OTHER = Topic.ofStrings("other");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

  private final Streams app = Streams.named("app").idleAfter(Duration.ofSeconds(10));

  private OwnedTask merging() {
    app.stream(IN).merge(app.stream(OTHER)).to(OUT);
    return new OwnedTask(app);
  }

  private OwnedTask sorting() {
    app.stream(IN).grace(ZERO).sorted("sorted").to(OUT);
    return new OwnedTask(app);
  }

  @Test
  void recordWithTheLeastTimestampIsNextAndEachInputKeepsItsOrder() {
    var task = merging();
    task.fetch("in", "a=1@10", "a=2@40", "a=3@5");
    task.fetch("other", "b=1@20", "b=2@50");

    assertEquals(list("a=1@10 b=1@20 a=2@40 a=3@5 b=2@50"), task.output());
  }

  @Test
  void tableComesFirstWhenTimestampsAreEqualAndALaterRowIsNotSeen() {
    app.stream(IN).leftJoin(app.table(OTHER), (value, row) -> row + "").to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "k=x@9", "k=x@10", "k=x@11");
    task.fetch("other", "k=old@10", "k=new@12");

    assertEquals(list("k=null@9 k=old@10 k=old@11"), task.output());
  }

  @Test
  void joinWaitsWhileItsTableCannotBeFetched() {
    app.stream(IN).join(app.table(OTHER), (value, row) -> row).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("other", "k=old@10");
    task.task.onFetchFailed(new TopicPartition("other", 0));
    task.fetch("in", "k=x@30");
    assertEquals(List.of(), task.output());

    task.fetch("other", "k=new@20");

    assertEquals(list("k=new@30"), task.output());
  }

  @Test
  void joinWaitsWhileTheFetchOfItsTableHangs() {
    app.stream(IN).join(app.table(OTHER), (value, row) -> row).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("other", "k=old@10");
    task.pass(1_000);
    task.fetch("in", "k=x@15");
    assertEquals(list("k=old@15"), task.output());
    task.pass(1);
    task.fetch("in", "k=x@30", "k=x@31");
    assertEquals(List.of(), task.output());

    task.fetch("other", "k=new@20");
    task.pass(5_000);

    assertEquals(list("k=new@30 k=new@31"), task.output());
  }

  @Test
  void lookupTableIsReadToItsEndFirst() {
    app.stream(IN).join(app.lookupTable(OTHER), (value, row) -> row).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "k=x@1");
    task.fetch("other", 1, 0, "k=old@10");
    assertEquals(List.of(), task.output());

    task.fetch("other", "k=new@20");

    assertEquals(list("k=new@1"), task.output());
  }

  @Test
  void taskWaitsForAnInputWithoutAnAnswerAndForCommittedRecordsButNotForOpenTransactions() {
    var task = merging();
    task.fetch("in", "a=1@10", "a=2@30");
    assertEquals(List.of(), task.output());

    task.fetch("other", 1, 5, "b=1@20");
    assertEquals(list("a=1@10 b=1@20"), task.output());

    task.fetch("other", 0, 5, "b=2@25");
    assertEquals(list("b=2@25 a=2@30"), task.output());
  }

  @Test
  void offsetPassesMarkersOnlyWhenTheRecordsBeforeThemAreDone() {
    app.stream(IN).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "a=1@1", "a=2@2");
    task.skipOffsets("in", 3);
    task.fetch("in", 4, 0);

    task.run(1, Task.Mode.ALL);
    assertEquals(1, offset("in", task.commit(task.seal())));
    assertEquals(8, task.status().lag());
    assertEquals(5, offset("in", task.runAndCommit()));
    assertEquals(0, task.task.waitingBytes(new TopicPartition("in", 0)));
  }

  @Test
  void headersCountAmongTheBytesThatWait() {
    app.stream(IN).to(OUT);
    Task task = new OwnedTask(app).task;
    var in = new TopicPartition("in", 0);
    var large = List.of(new Header("trace", new byte[100_000]));
    var record = new StoredRecord("in", 0, 0, 1, null, new byte[1], large);

    task.onFetched(new Fetched(in, List.of(record), 1, 1, 1, new Now(0, 1)));

    assertTrue(task.waitingBytes(in) > 100_000, task.waitingBytes(in) + " bytes");
  }

  @Test
  void timeIsTheHighestTimestampAlsoOfTombstonesAndFilteredRecords() {
    app.stream(IN).filter(value -> !value.equals("no")).grace(ZERO).sorted("sorted").to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "a=1@10", "a=no@11");
    assertEquals(list("a=1@10"), task.output());

    task.fetch("in", "a=2@12", "a=null@13", "a=no@3");

    assertEquals(list("a=2@12"), task.output());
    assertEquals(13, task.timeMs());
    assertEquals(1, task.status().skipped());
  }

  @Test
  void timestampMayComeFromTheValue() {
    app.stream(IN, value -> Instant.ofEpochMilli(Long.parseLong(value))).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "a=7@100", "a=null@200");

    assertEquals(list("a=7@7"), task.output());
    assertEquals(7, task.timeMs());
  }

  @Test
  void slowestInputHoldsTimeBackAndNoneIsTheLeast() {
    app.stream(IN).merge(app.stream(OTHER)).grace(ZERO).sorted("sorted").to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "a=1@10", "a=2@99");
    task.fetch("other");
    assertEquals(List.of(), task.output());

    task.fetch("other", "b=1@5", "b=2@11");

    assertEquals(list("b=1@5 a=1@10"), task.output());
    assertEquals(0, task.status().late());
  }

  @Test
  void joinWithATableHasTheTimeOfTheStreamAlone() {
    app.stream(IN)
        .leftJoin(app.table(OTHER), (value, row) -> value)
        .withCodec(Codec.string())
        .grace(ZERO)
        .sorted("sorted")
        .to(OUT);
    var task = new OwnedTask(app);
    task.fetch("other");
    task.fetch("in", "a=1@10", "a=2@11");

    assertEquals(list("a=1@10"), task.output());
  }

  private static void beQuietFor(OwnedTask task, long durationMs) {
    task.fetch("in");
    task.pass(durationMs);
    task.fetch("in");
  }

  @Test
  void quietInputFollowsTheWallClockAtTheDistanceOfIdleAfter() {
    var task = sorting();
    task.fetch("in", "a=1@10");
    task.run();

    beQuietFor(task, 9_999);
    assertEquals(10, task.timeMs());
    beQuietFor(task, 1);
    assertEquals(WALL_CLOCK_MS, task.timeMs());
    assertEquals(list("a=1@10"), task.output());

    task.pass(500);
    assertEquals(WALL_CLOCK_MS, task.timeMs(), "only an answer moves it");
    task.fetch("in");
    assertEquals(WALL_CLOCK_MS + 500, task.timeMs());
  }

  @Test
  void countOfQuietTimeBeginsAgainAfterAFailedFetchAndAfterARecord() {
    var task = sorting();
    task.fetch("in", "a=1@10");
    task.run();

    beQuietFor(task, 9_000);
    task.task.onFetchFailed(new TopicPartition("in", 0));
    beQuietFor(task, 9_000);
    task.fetch("in", "a=2@11");
    task.run();
    beQuietFor(task, 9_000);

    assertEquals(11, task.timeMs());
  }

  @Test
  void inputWithAnOpenTransactionIsNotIdle() {
    var task = sorting();
    task.fetch("in", "a=1@10");
    task.run();

    task.fetch("in", 0, 1);
    task.pass(60_000);
    task.fetch("in", 0, 1);

    assertEquals(10, task.timeMs());
  }

  @Test
  void inputWhoseRecordsWaitIsNotIdle() {
    var task = sorting();
    task.fetch("in", "a=1@10", "a=2@11");
    task.run(1, Task.Mode.ALL);

    beQuietFor(task, 60_000);

    assertEquals(11, task.timeMs());
    assertEquals(0, task.status().late());
  }

  @Test
  void inputWithoutAnyRecordIsIdleOnlyOnceTheApplicationHasHadRecords() {
    var task = sorting();
    beQuietFor(task, 60_000);
    assertEquals(-1, task.timeMs());

    task.task.onApplicationHasRecords();
    beQuietFor(task, 9_999);
    assertEquals(-1, task.timeMs());
    beQuietFor(task, 1);
    assertEquals(WALL_CLOCK_MS + 60_000, task.timeMs());
  }

  @Test
  void timeComesBackWithTheOffset() {
    var task = sorting();
    task.fetch("in", "a=1@10");
    task.runAndCommit();

    task.openAgain();

    assertEquals(10, task.timeMs());
  }

  @Test
  void recordThatIsLateByTheWallClockIsLoggedAtOnceWithWhatToSet() {
    var task = sorting();
    task.fetch("in", "a=1@10", "a=2@9", "a=3@8");
    task.run();
    beQuietFor(task, 10_000);
    task.runAndCommit();
    assertEquals(
        List.of(
            "A record of 1970-01-01T00:00:00.009Z is late for sorted sorted in task in-0, whose time is 1970-01-01T00:00:00.010Z. That time comes from the record of in-0 at offset 0. If records are so far out of order, raise the grace before it"),
        warnings(task));

    task.openAgain();
    task.fetch("in", "a=4@20", "a=5@21");
    task.run();

    assertEquals(
        List.of(
            "A record of 1970-01-01T00:00:00.020Z is late for sorted sorted in task in-0, whose time is 1970-01-01T00:16:40Z. Time has followed the wall clock, because no records came for 10s. To load history, or for producers that pause, raise app.idleAfter(…); time goes back only after: gofka streams reset app"),
        warnings(task));
    assertEquals(2, task.status().late());
  }

  @Test
  void timestampAheadIsNamedWhenItIsReadAndWhenItMakesARecordLate() {
    var task = sorting();
    task.fetch("in", "a=1@10", "a=2@" + (WALL_CLOCK_MS + 3_000_000), "a=3@11");
    task.run();

    List<String> warnings = warnings(task);
    assertEquals(2, warnings.size());
    warnings.forEach(text -> assertTrue(text.contains("the record of in-0 at offset 1"), text));
  }

  @Test
  void limitForTimestampsAheadIsASetting() {
    app.maxTimeAhead(Duration.ofSeconds(1));
    var task = sorting();
    task.fetch("in", "a=1@" + (WALL_CLOCK_MS + 1_000), "a=2@" + (WALL_CLOCK_MS + 1_001));

    assertEquals(WALL_CLOCK_MS + 1_000, task.timeMs());
    assertTrue(task.status().problem().orElseThrow().contains("more than 1s ahead"));
  }

  @Test
  void timestampFarAheadPassesWhereNoTimeCountsAndLeavesTheCommittedTimeAlone() {
    app.stream(IN).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "a=1@10", "a=2@99000000");

    assertEquals(list("a=1@10 a=2@99000000"), task.output());
    assertEquals(10, task.timeMs());
  }

  private static List<String> warnings(OwnedTask task) {
    return task.take(TaskEffect.Warning.class).stream().map(TaskEffect.Warning::text).toList();
  }
}
