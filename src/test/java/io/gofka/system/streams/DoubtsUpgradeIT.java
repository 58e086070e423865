package io.gofka.system.streams;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.streams.StreamsStatus.Phase.RUNNING;
import static io.gofka.streams.StreamsStatus.Phase.STUCK;
import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.streams.DoubtedPrograms.COPIER;
import static io.gofka.system.streams.DoubtedPrograms.HEARTBEAT;
import static io.gofka.system.streams.DoubtedPrograms.NUMBERING;
import static io.gofka.system.streams.DoubtedPrograms.REMINDER;
import static io.gofka.system.streams.DoubtedPrograms.SECONDS;
import static io.gofka.system.streams.InstanceProcess.Program.DOUBTED;
import static io.gofka.system.streams.InstanceProcess.Program.TRIAL;
import static io.gofka.system.streams.InstanceProcess.topic;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewRecord;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The {@link DoubtedPrograms} are upgraded from release 0.3.0 to the jar while they run. */
@Needs(Need.GIT)
class DoubtsUpgradeIT {
  private static final int PARTITIONS = 3;

  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          BrokerSettings.named("streams-doubts")
              .with("group.min.session.timeout.ms", "1000")
              .with("transaction.state.log.num.partitions", "3"));

  private final Gofka kafka = Gofka.connect(FIXTURE.bootstrap());
  private final List<InstanceProcess> processes = new ArrayList<>();
  private final List<String> expected = new ArrayList<>();
  private int rounds;

  @AfterEach
  void stopAll() {
    processes.forEach(InstanceProcess::close);
    kafka.close();
  }

  @Test
  @InLongRuns
  void readerOfWallClockTimersResultsClosesItsWindows() throws IOException {
    createTopics(REMINDER, 1);
    createTopics(SECONDS, 1);
    InstanceProcess oldWriter = startReleased(REMINDER);
    InstanceProcess oldReader = startReleased(SECONDS);
    assertSecondsAreCounted();

    replace(oldWriter, REMINDER);
    InstanceProcess reader = replace(oldReader, SECONDS);
    assertSecondsAreCounted();
    assertTrue(read(REMINDER).stream().anyMatch(record -> !record.headers().isEmpty()));
    assertDoubt(SECONDS, "Records that reminder has written to reminder-out are far ahead");

    reader.kill();
    startNew(SECONDS);
    assertSecondsAreCounted();
  }

  /** Sends records of last week until a window from now on has closed. */
  private void assertSecondsAreCounted() {
    long now = Instant.now().getEpochSecond();
    await(
        "a window closes",
        () -> {
          Instant lastWeek = Instant.now().minus(Duration.ofDays(7));
          send(topic(REMINDER, "in").record("key-" + rounds++, "").timestamp(lastWeek));
          return values(SECONDS).stream()
              .anyMatch(count -> Long.parseLong(count.split(" ")[0]) > now);
        });
    List<String> counts = values(SECONDS);
    assertEquals(
        read(REMINDER).stream()
            .collect(
                groupingBy(record -> record.timestamp().getEpochSecond(), TreeMap::new, counting()))
            .entrySet()
            .stream()
            .map(second -> second.getKey() + " " + second.getValue())
            .limit(counts.size())
            .toList(),
        counts);
  }

  @Test
  void processorThatDropsHeartbeatsGoesOnAlsoAfterACrashAndOnTheWayBack() throws IOException {
    createTopics(NUMBERING, PARTITIONS);
    InstanceProcess oldA = startReleased(NUMBERING);
    InstanceProcess oldB = startReleased(NUMBERING);
    assertRecordsAreNumbered();

    InstanceProcess newA = replace(oldA, NUMBERING);
    assertRecordsAreNumbered();
    InstanceProcess newB = replace(oldB, NUMBERING);
    assertRecordsAreNumbered();
    assertDoubt(NUMBERING, "GOFKA_STREAMS_TRUST_PARTITIONING=numbering-in ");

    InstanceProcess back = startReleased(NUMBERING);
    newA.kill();
    newB.stop();
    assertRecordsAreNumbered();
    replace(back, NUMBERING);
    assertRecordsAreNumbered();
    assertDoubt(NUMBERING, "GOFKA_STREAMS_TRUST_PARTITIONING=numbering-in ");
  }

  private void assertRecordsAreNumbered() {
    rounds++;
    for (int partition = 0; partition < PARTITIONS; partition++) {
      send(topic(NUMBERING, "in").record(HEARTBEAT, "").partition(partition));
    }
    for (int key = 0; key < 10; key++) {
      send(topic(NUMBERING, "in").record("key-" + key, ""));
      expected.add("key-" + key + " " + rounds);
    }
    assertResults(NUMBERING);
  }

  @Test
  @InLongRuns
  void versionGoesOnBesideTheRecordsOfAWithdrawnVersion() throws IOException {
    createTopics(COPIER, PARTITIONS);
    InstanceProcess oldA = startReleased(COPIER);
    oldA.awaitReady();
    InstanceProcess trial = start(EarlierRelease.V0_3_0.classes(), TRIAL, COPIER);
    await(
        "the trial reads the input",
        () -> trial.tasks(RUNNING).stream().anyMatch(task -> task.startsWith("copier-in-")));
    assertRecordsAreCopied();
    await("the trial fails", () -> !trial.tasks(STUCK).isEmpty());
    trial.stop();
    assertRecordsAreCopied();

    InstanceProcess upgraded = replace(oldA, COPIER);
    assertRecordsAreCopied();
    assertDoubt(COPIER, "records wait in copier.extra.repartition");

    upgraded.kill();
    startNew(COPIER);
    assertRecordsAreCopied();
    assertDoubt(COPIER, "records wait in copier.extra.repartition");
  }

  private void assertRecordsAreCopied() {
    for (int partition = 0; partition < PARTITIONS; partition++) {
      String value = "value-" + rounds++;
      send(topic(COPIER, "in").record(value, value).partition(partition));
      expected.add(value);
    }
    assertResults(COPIER);
  }

  private void assertResults(String application) {
    await("each record has its result", () -> values(application).size() >= expected.size());
    assertEquals(
        expected.stream().sorted().toList(), values(application).stream().sorted().toList());
  }

  private void assertDoubt(String application, String part) {
    List<String> command =
        GofkaProcess.shortLived(
            "128m", List.of(), "streams", application, "--bootstrap", FIXTURE.bootstrap());
    String printed = ForkedProcess.run(command, LIMIT).all();
    assertTrue(
        printed.lines().anyMatch(line -> line.startsWith("Doubt: ") && line.contains(part)),
        printed);
  }

  private void createTopics(String application, int partitions) {
    for (String name : List.of("in", "out")) {
      kafka.admin().ensureTopic(topic(application, name).name(), partitions).await().atMost(LIMIT);
    }
  }

  private InstanceProcess replace(InstanceProcess old, String application) {
    InstanceProcess next = startNew(application);
    await("the new instance is ready", () -> next.log().contains("ready\n"));
    old.stop();
    return next;
  }

  private InstanceProcess startReleased(String application) throws IOException {
    return start(EarlierRelease.V0_3_0.classes(), DOUBTED, application);
  }

  private InstanceProcess startNew(String application) {
    return start(GofkaProcess.jar(), DOUBTED, application);
  }

  private InstanceProcess start(Path jar, InstanceProcess.Program program, String application) {
    String classPath = jar + File.pathSeparator + Java.testClassPath();
    processes.add(new InstanceProcess(classPath, FIXTURE.bootstrap(), program, application));
    return processes.get(processes.size() - 1);
  }

  private void await(String what, Callable<Boolean> condition) {
    Await.slowlyUntil(
        () -> what + "\n" + processes,
        () -> {
          processes.forEach(each -> assertFalse(each.log().contains(" stops: "), each::log));
          return condition.call();
        });
  }

  private void send(NewRecord record) {
    kafka.send(record).await().atMost(LIMIT);
  }

  private List<String> values(String application) {
    return read(application).stream().map(KafkaRecord::value).toList();
  }

  private List<KafkaRecord<String, String>> read(String application) {
    return kafka
        .read(topic(application, "out"), earliest(), latest())
        .collect()
        .asList()
        .await()
        .atMost(LIMIT);
  }
}
