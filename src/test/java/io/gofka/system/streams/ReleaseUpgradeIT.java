package io.gofka.system.streams;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.streams.StreamsStatus.Phase.RUNNING;
import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.streams.InstanceProcess.Program.SHOP;
import static io.gofka.system.streams.InstanceProcess.topic;
import static java.time.temporal.ChronoUnit.HOURS;
import static java.util.Collections.nCopies;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.Java;
import io.gofka.system.process.TestFolders;
import io.smallrye.mutiny.Multi;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Instances of the last release and of this build run one program, on the same state folders. */
@Needs(Need.GIT)
class ReleaseUpgradeIT {
  private static final String APP = "shop";
  private static final int PARTITIONS = 2;
  private static final int ORDERS_PER_HOUR = 10;

  /** The items of the brand that is renamed each hour: more than one page of answers. */
  private static final int ITEMS = 600;

  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          BrokerSettings.named("streams-upgrade")
              .with("group.min.session.timeout.ms", "1000")
              .with("transaction.state.log.num.partitions", "3"));

  private final Gofka kafka = Gofka.connect(FIXTURE.bootstrap());
  private final Admin admin = Admin.create(Map.of("bootstrap.servers", FIXTURE.bootstrap()));
  private final List<InstanceProcess> processes = new ArrayList<>();
  private final Instant start = Instant.now().minus(24, HOURS).truncatedTo(HOURS);
  private final Path folders = TestFolders.create(APP);
  private final Path blocker = folders.resolve("blocker").toAbsolutePath();
  private int hour;

  private void createTopics(String application) {
    for (String name : List.of("items", "brands", "orders", "labels", "sold", "hours")) {
      kafka.admin().ensureTopic(topic(application, name).name(), PARTITIONS).await().atMost(LIMIT);
    }
  }

  private void createTables() {
    createTopics(APP);
    send(1, i -> record("brands", "steady", "Steady", 0));
    send(1, i -> record("items", "pen", "steady", 0));
    send(ITEMS, i -> record("items", "item-" + i, "renamed", 0));
  }

  @AfterEach
  void stopAll() {
    processes.forEach(InstanceProcess::close);
    admin.close();
    kafka.close();
  }

  @Test
  void resultsAreExactInARollingUpgradeWithACrashAndOnTheWayBack() throws Exception {
    createTables();
    InstanceProcess oldA = startReleased("a");
    InstanceProcess oldB = startReleased("b");
    awaitJoinTask(oldA, oldB);
    await("the pen has its label", () -> !values("labels", "pen").isEmpty());
    sendHour();

    // The only new instance dies while a join has reason to wait, and its tasks go back.
    oldA.stop();
    InstanceProcess crashing = startNew("a");
    awaitJoinTask(crashing, oldB);
    assertHourIsExact();
    Files.createFile(blocker);
    sendHour();
    await("the items are read", this::areItemsRead);
    crashing.kill();
    Files.delete(blocker);
    assertHourIsExact();

    InstanceProcess newA = startNew("a");
    awaitJoinTask(newA, oldB);
    oldB.stop();
    InstanceProcess newB = startNew("b");
    awaitJoinTask(newA, newB);

    // A delayed order sees the label of its own time.
    Files.createFile(blocker);
    send(1, i -> record("orders", "order", "item-0 " + blocker, 59));
    String labelThen = label();
    sendHour();
    await("changes wait for the join", this::hasWaitingChanges);
    Files.delete(blocker);
    assertHourIsExact();
    assertEquals(List.of(labelThen), values("sold", "item-0"));

    // An old instance comes back while changes wait in the state of the new instances.
    Files.createFile(blocker);
    sendHour();
    await("changes wait for the join", this::hasWaitingChanges);
    awaitJoinTask(startReleased("c"));
    newA.stop();
    newB.stop();
    Files.delete(blocker);
    assertHourIsExact();
    processes.forEach(each -> assertFalse(each.log().contains("is deleted"), each::log));
  }

  /** Release 0.5.0 stores whether it goes on where it can't tell that its results are right. */
  @Test
  @InLongRuns
  void applicationThatThisBuildHasCreatedIsStrictOnTheWayBack() throws IOException {
    String name = "created";
    createTopics(name);
    keep(new InstanceProcess(FIXTURE.bootstrap(), SHOP, name)).awaitReady();
    keep(new InstanceProcess(releasedClassPath(), FIXTURE.bootstrap(), SHOP, name)).awaitReady();

    List<String> stored =
        read(Topic.ofStrings(name + ".streams"))
            .filter(record -> record.key().equals("strictness"))
            .map(KafkaRecord::value)
            .toList();
    assertTrue(stored.getLast().contains(":false"), stored::toString);
  }

  private static String releasedClassPath() throws IOException {
    return EarlierRelease.LATEST.classes() + File.pathSeparator + Java.testClassPath();
  }

  private InstanceProcess startReleased(String id) throws IOException {
    return keep(
        new InstanceProcess(releasedClassPath(), FIXTURE.bootstrap(), SHOP, APP, options(id)));
  }

  private InstanceProcess startNew(String id) {
    return keep(new InstanceProcess(FIXTURE.bootstrap(), SHOP, APP, options(id)));
  }

  private String[] options(String id) {
    return new String[] {"id=" + id, "folder=" + folders.resolve(id), "idleAfter=P90D"};
  }

  private InstanceProcess keep(InstanceProcess process) {
    processes.add(process);
    return process;
  }

  private void awaitJoinTask(InstanceProcess... all) {
    await(
        "each instance runs a task of the join",
        () ->
            Stream.of(all)
                .allMatch(
                    each ->
                        each.tasks(RUNNING).stream()
                            .anyMatch(task -> task.startsWith("shop-items-"))));
  }

  private void await(String what, Callable<Boolean> condition) {
    Await.slowlyUntil(
        () -> what + "\n" + processes,
        () -> {
          processes.forEach(each -> assertFalse(each.log().contains(APP + " stops"), each::log));
          return condition.call();
        });
  }

  /** Pens are ordered, ten items are added, and a brand gets a new label. */
  private void sendHour() {
    hour++;
    send(
        ORDERS_PER_HOUR,
        i -> record("orders", "order", "pen " + blocker, 1).partition(i % PARTITIONS));
    send(10, i -> record("items", "added-" + hour + "-" + i, "steady", 2));
    send(1, i -> record("brands", "renamed", label(), 3));
  }

  private String label() {
    return "Label " + hour;
  }

  private void assertHourIsExact() {
    await(
        "each item has its label",
        () -> itemsWith(label()) == ITEMS && itemsWith("Steady") == 1 + 10L * hour);
    await("each order is joined", () -> values("sold", "pen").size() >= hour * ORDERS_PER_HOUR);
    await("earlier hours are closed", () -> values("hours", "pen").size() >= hour - 1);
    assertEquals(nCopies(hour * ORDERS_PER_HOUR, "Steady"), values("sold", "pen"));
    assertEquals(nCopies(hour - 1, String.valueOf(ORDERS_PER_HOUR)), values("hours", "pen"));
    Stream.concat(read("sold"), read("labels"))
        .flatMap(record -> record.headers().stream())
        .forEach(header -> assertEquals("gofka.time", header.name()));
  }

  private long itemsWith(String label) {
    return read("labels").filter(record -> label.equals(record.value())).count();
  }

  private boolean areItemsRead() {
    return kafka.admin().lag(APP).await().atMost(LIMIT).partitions().stream()
        .filter(lag -> lag.partition().topic().equals(topic(APP, "items").name()))
        .allMatch(lag -> lag.records() == 0);
  }

  private boolean hasWaitingChanges() throws Exception {
    return admin
        .listConsumerGroupOffsets(APP)
        .partitionsToOffsetAndMetadata()
        .get()
        .values()
        .stream()
        .anyMatch(offset -> offset.metadata().contains("labels/"));
  }

  private NewRecord record(String topic, String key, String value, long minute) {
    return topic(APP, topic)
        .record(key, value)
        .timestamp(start.plus(hour, HOURS).plusSeconds(60 * minute));
  }

  private void send(int count, IntFunction<NewRecord> record) {
    kafka
        .sendAll(Multi.createFrom().range(0, count).map(record::apply))
        .collect()
        .last()
        .await()
        .atMost(LIMIT);
  }

  private List<String> values(String topic, String key) {
    return read(topic).filter(record -> record.key().equals(key)).map(KafkaRecord::value).toList();
  }

  private Stream<KafkaRecord<String, String>> read(String topic) {
    return read(topic(APP, topic));
  }

  private Stream<KafkaRecord<String, String>> read(Topic<String, String> topic) {
    return kafka
        .read(topic, earliest(), latest())
        .collect()
        .asList()
        .await()
        .atMost(LIMIT)
        .stream();
  }
}
