package io.gofka.system.streams;

import static io.gofka.system.streams.Sales.HOURS;
import static io.gofka.system.streams.Sales.LATE_ORDERS;
import static io.gofka.system.streams.Sales.LATE_SUMS;
import static io.gofka.system.streams.Sales.READER;
import static io.gofka.system.streams.Sales.TEN_MINUTES;
import static io.gofka.system.streams.Sales.WRITER;
import static io.gofka.system.streams.SalesLoad.ORDERS;
import static io.gofka.system.streams.SalesLoad.ORDERS_PER_HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.cli.CommandLineCalls;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.Ports;
import io.gofka.system.streams.InstanceProcess.Program;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The two applications of {@link Sales}, each in processes of its own, compute plain sums. */
@InLongRuns
class ChainIT {
  private static final BrokerSettings SETTINGS =
      BrokerSettings.ofCluster("streams-chain", "400m")
          .with("group.initial.rebalance.delay.ms", "0")
          .with("group.min.session.timeout.ms", "1000")
          .with("offsets.topic.num.partitions", "3")
          .with("transaction.state.log.num.partitions", "3");

  private final List<InstanceProcess> processes = new ArrayList<>();
  private Broker broker;
  private String bootstrap;
  private SalesLoad load;

  @AfterEach
  void stopAll() {
    processes.forEach(InstanceProcess::close);
    if (load != null) {
      load.close();
    }
    broker.close();
  }

  @Test
  void hoursAreExactWhileTheWriterCatchesUp() {
    startBroker(Broker.create(SETTINGS));
    load.sendUpTo(ORDERS);
    start(WRITER, "a");
    start(READER, "a");

    finish();
  }

  @Test
  void hoursAreExactAfterKillsOfBothApplications() {
    startBroker(Broker.create(SETTINGS));
    runWithKills();
  }

  @Test
  void hoursAreExactAfterKillsOnApacheKafka() {
    startBroker(new ApacheKafkaProcess(SETTINGS));
    runWithKills();
  }

  /** Each round kills an instance of each application while they work on eight hours of orders. */
  private void runWithKills() {
    InstanceProcess[] writers = {start(WRITER, "a"), start(WRITER, "b")};
    InstanceProcess[] readers = {start(READER, "a"), start(READER, "b")};
    for (int round = 0; round < 6; round++) {
      int victim = round % 2;
      String id = List.of("a", "b").get(victim);
      Instant begin = load.next();
      load.sendUpTo(load.sent() + ORDERS / 6);
      if (round >= 2) {
        await("the writer has begun with these hours", () -> load.hasReached(TEN_MINUTES, begin));
      }
      writers[victim].kill();
      readers[victim].kill();
      readers[victim] = start(READER, id);
      if (round == 3) {
        awaitResultsUpTo(begin.plus(Duration.ofHours(5))); // The other writer takes all tasks.
      }
      writers[victim] = start(WRITER, id);
      awaitResultsUpTo(begin.plus(Duration.ofHours(5)));
    }
    finish();
  }

  @Test
  void chainNeedsOnlyTheRightsThatTheGuideNamesForEachApplication() throws Exception {
    String guarded = "127.0.0.1:" + Ports.free();
    String open = "127.0.0.1:" + Ports.free();
    startBroker(new GofkaProcess(StreamsUser.withAcls(SETTINGS, open, guarded)), open);
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", open))) {
      user(WRITER, Sales.ORDERS, TEN_MINUTES, LATE_ORDERS).create(admin);
      user(READER, TEN_MINUTES, HOURS, LATE_SUMS).create(admin);
    }
    Instant begin = load.next();
    load.sendUpTo(ORDERS / 2);
    keep(new InstanceProcess(guarded, Program.SALES, WRITER, "password=" + StreamsUser.PASSWORD));
    InstanceProcess reader =
        keep(
            new InstanceProcess(
                guarded, Program.SALES, READER, "password=" + StreamsUser.PASSWORD));

    await(
        "the reader names the right that would make it prompt",
        () -> reader.log().contains("Allow Read on the topic " + WRITER + ".streams"));
    // The reader learns the time of the writer only from the headers of further sums.
    sendUntil("hours close", () -> load.hasReached(HOURS, begin.plus(Duration.ofHours(20))));
    load.sendUpTo(ORDERS);
    assertCompleteResults();
  }

  private static StreamsUser user(
      String application, Topic<?, ?> input, Topic<?, ?> results, Topic<?, ?> late) {
    return new StreamsUser(
        application, List.of(input.name()), List.of(results.name(), late.name()));
  }

  @Test
  @Needs(Need.GIT)
  void hoursAreExactInARollingUpgrade() throws IOException {
    startBroker(Broker.create(SETTINGS));
    List<InstanceProcess> released =
        List.of(
            startReleased(WRITER, "a"),
            startReleased(READER, "a"),
            startReleased(READER, "b"),
            startReleased(WRITER, "b"));
    released.forEach(InstanceProcess::awaitReady);
    sendUntilResultsGoOn();

    replace(released.get(0), WRITER, "a");
    replace(released.get(1), READER, "a");
    replace(released.get(2), READER, "b");
    replace(released.get(3), WRITER, "b");
    load.sendUpTo(ORDERS);
    finish();
  }

  private void replace(InstanceProcess released, String application, String id) {
    load.sendUpTo(load.sent() + ORDERS_PER_HOUR);
    released.stop();
    load.sendUpTo(load.sent() + ORDERS_PER_HOUR);
    start(application, id).awaitReady();
    sendUntilResultsGoOn();
  }

  /** Sends enough to close the current hour. */
  private void sendUntilResultsGoOn() {
    Instant begin = load.next();
    load.sendUpTo(load.sent() + ORDERS_PER_HOUR * 5 / 2);
    awaitResultsUpTo(begin);
  }

  private void sendUntil(String what, Callable<Boolean> condition) {
    int most = load.sent() + 6 * ORDERS_PER_HOUR;
    await(
        what,
        () -> {
          load.sendUpTo(Math.min(most, load.sent() + 20));
          return condition.call();
        });
  }

  private void startBroker(Broker created) {
    startBroker(created, created.bootstrap());
  }

  private void startBroker(Broker created, String address) {
    broker = created;
    broker.start();
    bootstrap = address;
    load = new SalesLoad(bootstrap);
  }

  private InstanceProcess start(String application, String id) {
    return keep(new InstanceProcess(bootstrap, Program.SALES, application, "id=" + id));
  }

  private InstanceProcess startReleased(String application, String id) throws IOException {
    String classPath = EarlierRelease.LATEST.classes() + File.pathSeparator + Java.testClassPath();
    return keep(new InstanceProcess(classPath, bootstrap, Program.SALES, application, "id=" + id));
  }

  private InstanceProcess keep(InstanceProcess process) {
    processes.add(process);
    return process;
  }

  private void awaitResultsUpTo(Instant time) {
    await("the hours reach " + time, () -> load.hasReached(HOURS, time));
  }

  private void finish() {
    awaitResultsUpTo(load.next().minus(Duration.ofHours(2)));
    assertCompleteResults();
  }

  private void assertCompleteResults() {
    complete(WRITER);
    await("the writer is done", () -> load.isAllIn(List.of(TEN_MINUTES, LATE_ORDERS)));
    complete(READER);
    await("the reader is done", () -> load.isAllIn(List.of(HOURS, LATE_ORDERS, LATE_SUMS)));
    load.assertNothingIsLate();
    load.assertEachOrderCountsOnceOrIsLate();
  }

  private void complete(String application) {
    CommandLineCalls calls = new CommandLineCalls();
    String line =
        "streams complete %s --until %s --yes --bootstrap %s"
            .formatted(application, load.next(), bootstrap);
    assertEquals(0, calls.run(List.of(line.split(" "))), () -> calls.out.toString() + calls.err);
  }

  private void await(String what, Callable<Boolean> condition) {
    Await.slowlyUntil(
        () -> what + "\n" + processes,
        () -> {
          processes.forEach(each -> assertFalse(each.log().contains(" stops"), each::log));
          load.assertNothingIsLate();
          return condition.call();
        });
  }
}
