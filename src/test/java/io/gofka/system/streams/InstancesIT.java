package io.gofka.system.streams;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.streams.StreamsStatus.Phase.RUNNING;
import static io.gofka.streams.StreamsStatus.Phase.STANDBY;
import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.streams.InstanceProcess.Program.HOURLY;
import static io.gofka.system.streams.InstanceProcess.Program.WORDS;
import static io.gofka.system.streams.InstanceProcess.Program.WORDS_AND_LETTERS;
import static io.gofka.system.streams.InstanceProcess.topic;
import static java.time.temporal.ChronoUnit.HOURS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Streams;
import io.gofka.streams.StreamsStatus;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.TestFolders;
import io.smallrye.mutiny.Multi;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Instances in processes of their own, which come, go and are killed. */
@InLongRuns
class InstancesIT {
  private static final int PARTITIONS = 3;
  private static final int WORD_COUNT = 40;
  private static final int LINES_PER_ROUND = 2_000;
  private static final int HOURS_OF_MONTH = 30 * 24;
  private static final List<String> KINDS = List.of("view", "click", "order", "return");

  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          BrokerSettings.named("streams-instances")
              .with("group.min.session.timeout.ms", "1000")
              .with("transaction.state.log.num.partitions", "3"));

  private final Gofka kafka = Gofka.connect(FIXTURE.bootstrap());
  private final List<InstanceProcess> processes = new ArrayList<>();
  private final Instant lastMonth = Instant.now().minus(Duration.ofDays(31)).truncatedTo(HOURS);
  private String app;
  private int lines;

  @AfterEach
  void stopAll() {
    processes.forEach(InstanceProcess::close);
    kafka.close();
  }

  @Test
  void eachWordIsCountedOnceAlthoughOneOfTwoInstancesIsKilled() {
    create("word-count", "lines", "counts");
    InstanceProcess one = start(WORDS);
    InstanceProcess other = start(WORDS);
    awaitTasks(RUNNING, 3, one, other);

    whileLinesCome(one::kill);

    assertEachWordIsCountedOnce();
    awaitTasks(RUNNING, 6, other);
  }

  @Test
  void historyThatIsLoadedAfterAWaitHasItsResultsAndASecondLoadOneLineInTheLog() {
    create("first-hour", "hours");
    InstanceProcess instance = start(HOURLY, "idleAfter=PT2S");
    instance.await("it names the topic", () -> instance.log().contains("first-hour-events"));
    create("first-hour", "events");
    instance.awaitReady();
    Instant longIdle = Instant.now().plusSeconds(4);
    Await.until("twice idleAfter has passed", () -> Instant.now().isAfter(longIdle));

    sendEvents(48, List.of(0, 1, 2));
    assertEachHourHasOneResult(48, instance);
    assertFalse(instance.log().contains("is late"), instance::log);

    sendEvents(48, List.of(0, 1, 2));
    instance.await("it tells what to set", () -> instance.log().contains("raise app.idleAfter"));
    Await.until("all is read", () -> hasReadAll(topic(app, "events").name()));
    instance.stop();
    assertEquals(1, linesWith("is late", instance), instance::log);
    assertEquals(1, linesWith("waits for topics", instance), instance::log);
    assertEachHourHasOneResult(48, instance);
  }

  @Test
  void slowPartitionDelaysAMonthOfHistoryAndMakesNoRecordLate() {
    create("month", "events", "hours");
    InstanceProcess one = start(HOURLY, "idleAfter=P90D");
    InstanceProcess other = start(HOURLY, "idleAfter=P90D");
    awaitTasks(RUNNING, 3, one, other);

    sendEvents(HOURS_OF_MONTH + 1, List.of(0, 1));
    Await.until("two partitions are read", () -> hasReadAll("month-events"));
    Await.until("and aggregated", () -> hasReadAll("month.by-value.repartition"));
    assertEquals(Map.of(), values("hours"));
    sendEvents(HOURS_OF_MONTH / 2 + 1, List.of(2));
    assertEachHourHasOneResult(HOURS_OF_MONTH / 2, one);
    one.stop();
    sendEvents(HOURS_OF_MONTH / 2 + 1, HOURS_OF_MONTH + 1, List.of(2));

    assertEachHourHasOneResult(HOURS_OF_MONTH, other);
    assertEquals(0, linesWith("is late", one) + linesWith("is late", other));
  }

  @Test
  void newInstanceCopiesStateBeforeItTakesATaskAndStandbysTakeOverAfterAKill() {
    create("standing-by", "lines", "counts");
    InstanceProcess first = start(WORDS, "standbys=1", folder());
    first.awaitReady();
    sendLines(10 * LINES_PER_ROUND);
    assertEachWordIsCountedOnce();

    InstanceProcess second = start(WORDS, "standbys=1", folder());
    whileLinesCome(() -> awaitTasks(RUNNING, 3, first, second));
    second.await("each task has a standby", () -> standbys(first) + standbys(second) == 3);
    for (String task : second.tasks(RUNNING)) {
      boolean hasStoodBy = second.log().matches("(?s).*stands by for [^\n]*" + task + ".*");
      assertEquals(task.startsWith("words-"), hasStoodBy, second::toString);
    }
    whileLinesCome(first::kill);

    assertEachWordIsCountedOnce();
    awaitTasks(RUNNING, 6, second);
    assertEquals(0, linesWith("is deleted", second), second::log);
  }

  @Test
  void newVersionReplacesTheInstancesOneByOneAndKeepsTheState() {
    create("rolling", "lines", "counts", "initials");
    String[] a = {"id=a", folder()};
    String[] b = {"id=b", folder()};
    InstanceProcess oldA = start(WORDS, a);
    InstanceProcess oldB = start(WORDS, b);
    awaitTasks(RUNNING, 3, oldA, oldB);

    whileLinesCome(oldA::stop);
    InstanceProcess newA = start(WORDS_AND_LETTERS, a);
    whileLinesCome(
        () ->
            newA.await(
                "it runs the new part",
                () ->
                    newA.tasks(RUNNING)
                        .containsAll(List.of("letters-0", "letters-1", "letters-2"))));
    whileLinesCome(oldB::kill);
    InstanceProcess newB = start(WORDS_AND_LETTERS, b);
    whileLinesCome(() -> newB.await("it has its share", () -> newB.tasks(RUNNING).size() >= 4));

    assertEachWordIsCountedOnce();
    Await.until("the new part has caught up", () -> hasReadAll("rolling.letters.repartition"));
    List<String> initials = values("initials").get("w");
    assertEquals(upTo(initials.size()), initials);
    assertEquals(0, linesWith("is deleted", newA) + linesWith("is deleted", newB));

    newA.stop();
    newB.stop();
    InstanceProcess back = start(WORDS, a);
    back.awaitReady();
    assertTrue(back.log().contains("doesn't use initials, letters"), back::log);
  }

  /** A JavaBean. */
  public static final class Payment {
    private String payee;
    private int number;

    public String getPayee() {
      return payee;
    }

    public void setPayee(String payee) {
      this.payee = payee;
    }

    public int getNumber() {
      return number;
    }

    public void setNumber(int number) {
      this.number = number;
    }

    static Payment of(String payee, int number) {
      var payment = new Payment();
      payment.setPayee(payee);
      payment.setNumber(number);
      return payment;
    }

    Payment copy() {
      return of(payee, number);
    }
  }

  @Test
  void javaBeansThatJoinTheirOwnAggregateSeeAllEarlierRecords() {
    create("beans", "payments", "counts");
    Codec<Payment> json = Codec.json(Payment.class);
    var payments = Topic.of(topic(app, "payments").name(), Codec.string(), json);
    Map<String, List<String>> expected = new HashMap<>();
    List<NewRecord> records = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      // Each of 20 accounts pays its neighbor in turn.
      String payer = "a" + i % 20;
      var payment = Payment.of("a" + (i + 1) % 20, i);
      records.add(payments.record(payer, payment).timestamp(lastMonth.plusSeconds(i)));
      expected
          .computeIfAbsent(payer, any -> new ArrayList<>())
          .add(i + ":" + (i == 0 ? null : (i + 19) / 20));
    }
    send(records.stream());
    Streams program = Streams.named(app);
    var copies = program.stream(payments).map(Payment::copy);
    var received =
        copies
            .withCodec(json)
            .keyBy("by-payee", Payment::getPayee, Codec.string())
            .aggregate("received", Aggregate.count());
    copies
        .leftJoin(received, (payment, count) -> payment.getNumber() + ":" + count)
        .to(topic(app, "counts"));

    program.on(kafka).start();

    Await.until(
        "each payment has a result",
        () -> values("counts").values().stream().mapToInt(List::size).sum() >= records.size());
    assertEquals(expected, values("counts"));
  }

  private void create(String application, String... topics) {
    app = application;
    for (String name : topics) {
      kafka.admin().ensureTopic(topic(app, name).name(), PARTITIONS).await().atMost(LIMIT);
    }
  }

  private InstanceProcess start(InstanceProcess.Program program, String... options) {
    processes.add(new InstanceProcess(FIXTURE.bootstrap(), program, app, options));
    return processes.get(processes.size() - 1);
  }

  private String folder() {
    return "folder=" + TestFolders.create(app);
  }

  private static int standbys(InstanceProcess instance) {
    return instance.tasks(STANDBY).size();
  }

  private static void awaitTasks(StreamsStatus.Phase phase, int each, InstanceProcess... all) {
    Await.until(
        () -> "each has %s tasks: %s".formatted(each, List.of(all)),
        () -> Stream.of(all).allMatch(instance -> instance.tasks(phase).size() == each));
  }

  private static long linesWith(String text, InstanceProcess instance) {
    return instance.log().lines().filter(line -> line.contains(text)).count();
  }

  /** Does something when the instances are in the middle of their work, and sends more after it. */
  private void whileLinesCome(Runnable action) {
    int before = countedWords();
    sendLines(LINES_PER_ROUND);
    Await.until(() -> "words are counted: " + processes, () -> countedWords() > before);
    sendLines(LINES_PER_ROUND);
    action.run();
    sendLines(LINES_PER_ROUND);
  }

  /** Each line has two words, and each word comes equally often. */
  private void sendLines(int count) {
    send(
        IntStream.range(lines, lines + count)
            .mapToObj(
                i ->
                    topic(app, "lines")
                        .record("w%s w%s".formatted(i % WORD_COUNT, (i + 7) % WORD_COUNT))
                        .partition(i % PARTITIONS)));
    lines += count;
  }

  private void assertEachWordIsCountedOnce() {
    Await.until(() -> "all are counted: " + processes, () -> countedWords() >= 2 * lines);
    Map<String, List<String>> counts = values("counts");
    assertEquals(WORD_COUNT, counts.size());
    counts.forEach((word, all) -> assertEquals(upTo(2 * lines / WORD_COUNT), all, word));
  }

  private int countedWords() {
    return values("counts").values().stream().mapToInt(List::size).sum();
  }

  private static List<String> upTo(int last) {
    return IntStream.rangeClosed(1, last).mapToObj(String::valueOf).toList();
  }

  private void sendEvents(int hours, List<Integer> partitions) {
    sendEvents(0, hours, partitions);
  }

  /** One of each kind, for each hour and partition. */
  private void sendEvents(int fromHour, int toHour, List<Integer> partitions) {
    List<NewRecord> events = new ArrayList<>();
    for (int hour = fromHour; hour < toHour; hour++) {
      Instant at = lastMonth.plus(hour, HOURS);
      for (int partition : partitions) {
        KINDS.forEach(
            kind ->
                events.add(topic(app, "events").record(kind).partition(partition).timestamp(at)));
      }
    }
    send(events.stream());
  }

  private void assertEachHourHasOneResult(int hours, InstanceProcess instance) {
    instance.await(
        "all windows have closed",
        () -> values("hours").values().stream().mapToInt(List::size).sum() >= hours * KINDS.size());
    List<String> expected =
        IntStream.range(0, hours)
            .mapToObj(i -> lastMonth.plus(i, HOURS) + " " + PARTITIONS)
            .toList();
    Map<String, List<String>> results = values("hours");
    KINDS.forEach(kind -> assertEquals(expected, results.get(kind), kind));
  }

  private boolean hasReadAll(String topic) {
    return kafka.admin().lag(app).await().atMost(LIMIT).partitions().stream()
        .filter(partition -> partition.partition().topic().equals(topic))
        .allMatch(partition -> partition.records() == 0);
  }

  private void send(Stream<NewRecord> records) {
    kafka.sendAll(Multi.createFrom().items(records)).collect().last().await().atMost(LIMIT);
  }

  /** What is committed, by key. */
  private Map<String, List<String>> values(String topic) {
    return kafka
        .read(topic(app, topic), earliest(), latest())
        .collect()
        .with(
            Collectors.groupingBy(
                KafkaRecord::key, Collectors.mapping(KafkaRecord::value, Collectors.toList())))
        .await()
        .atMost(LIMIT);
  }
}
