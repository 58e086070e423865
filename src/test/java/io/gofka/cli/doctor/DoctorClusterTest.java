package io.gofka.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.common.MovableClock;
import io.gofka.node.Machine;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The checks of a cluster of three nodes in three racks. */
@InLongRuns
class DoctorClusterTest {
  private final List<TestNode> nodes = new ArrayList<>();
  private final List<String> addresses =
      Stream.generate(() -> "127.0.0.1:" + Ports.free()).limit(3).toList();
  private final List<String> swappedAddresses =
      Stream.generate(() -> "127.0.0.1:" + Ports.free()).limit(3).toList();
  private final List<String> partlyAddresses =
      Stream.generate(() -> "127.0.0.1:" + Ports.free()).limit(3).toList();
  private final String unusedAddress = "127.0.0.1:" + Ports.free();
  private final MovableClock clockOfThird = new MovableClock();
  private final int firstNodePort = Ports.free();
  private final List<Integer> ports = List.of(firstNodePort, Ports.free(), Ports.free());

  @BeforeEach
  void start() throws Exception {
    for (int id = 1; id <= 3; id++) {
      nodes.add(withEmptyDisk(id));
    }
    TestNode.startAll(nodes);
    Await.until("three brokers", () -> first().admin().describeCluster().nodes().get().size() == 3);
    var safe = new NewTopic("orders", 3, (short) 3).configs(Map.of("min.insync.replicas", "2"));
    first().admin().createTopics(List.of(safe)).all().get();
  }

  private TestNode withEmptyDisk(int id) {
    String peers = "n1=127.0.0.1:%s,n2=127.0.0.1:%s,n3=127.0.0.1:%s".formatted(ports.toArray());
    MovableClock clock = id == 3 ? clockOfThird : new MovableClock();
    return new TestNode(Machine.inMemory(clock, 1, 256 << 20))
        .with("server.node_id", "n" + id)
        .with("server.id", id)
        .with("server.address", "127.0.0.1")
        .with("server.port", ports.get(id - 1))
        .with("server.cluster.peers", peers)
        .with("http.port", 0)
        .with("kafka.broker.session.timeout.ms", Hang.NEVER_MS)
        .with("kafka.broker.rack", "rack" + id)
        .with(
            "kafka.listener.security.protocol.map",
            "PLAINTEXT:PLAINTEXT,SWAPPED:PLAINTEXT,PARTLY:PLAINTEXT")
        .with("kafka.listeners", listeners(id, swapped(id), partly(id)))
        .with(
            "kafka.advertised.listeners",
            listeners(id, swapped(id == 1 ? 1 : 5 - id), id == 3 ? unusedAddress : partly(id)));
  }

  /** At this listener, brokers 2 and 3 advertise each other's address. */
  private String swapped(int id) {
    return swappedAddresses.get(id - 1);
  }

  /** At this listener, broker 3 advertises an address at which nothing listens. */
  private String partly(int id) {
    return partlyAddresses.get(id - 1);
  }

  private String listeners(int id, String swapped, String partly) {
    return "PLAINTEXT://%s,SWAPPED://%s,PARTLY://%s"
        .formatted(addresses.get(id - 1), swapped, partly);
  }

  @AfterEach
  void stop() {
    TestNode.closeAll(nodes);
  }

  private TestNode first() {
    return nodes.get(0);
  }

  /** A broker learns of a change a little later than the test. */
  private Doctor awaitProblems(String... expected) {
    AtomicReference<Doctor> last = new AtomicReference<>();
    Await.slowlyUntil(
        () -> List.of(expected) + ", not " + last.get().output(),
        () -> {
          last.set(Doctor.at(addresses.get(0)));
          return last.get().problems().equals(List.of(expected));
        });
    return last.get();
  }

  @Test
  void safeClusterPassesAndEachLaterTroubleIsNamed() throws Exception {
    assertTrue(awaitProblems().text("replicas").contains("all in sync"));
    assertEquals(0, Doctor.at(addresses.get(0), "--strict").exitCode());
    Doctor swapped = Doctor.at(swapped(1));
    assertEquals(
        Collections.nCopies(2, "advertised_addresses failure OTHER_BROKER"),
        swapped.problems().subList(0, 2),
        swapped.output());
    assertEquals("An earlier step has failed.", swapped.text("disks"));

    clockOfThird.advance(Duration.ofHours(1)).toCompletableFuture().get();
    assertTrue(
        awaitProblems("clocks warning CLOCKS_DIFFER").text("clocks").contains("node 3 is 3,"));

    var strict = new NewTopic("ledger", 1, (short) 3).configs(Map.of("min.insync.replicas", "3"));
    first().admin().createTopics(List.of(strict)).all().get();
    nodes.get(2).stop();
    Doctor doctor =
        awaitProblems(
            "nodes warning CONTROLLER_MISSING",
            "nodes warning BROKER_FENCED",
            "replicas warning UNDER_REPLICATED",
            "min_insync_replicas failure BELOW_MIN_ISR",
            "min_insync_replicas warning MIN_ISR_TOO_HIGH",
            "disks not_checked",
            "set_aside not_checked",
            "damage not_checked",
            "certificates not_checked",
            "clocks not_checked",
            "versions not_checked",
            "access not_checked");
    assertEquals(3, doctor.exitCode());
    assertTrue(doctor.text("access").contains("Node 3 can't be asked"), doctor.output());
    assertEquals(doctor.problems(), problemsOnThePage());
  }

  /** With the default timeout, because the doctor waits a part of it for the missing broker. */
  @Test
  void clusterIsCheckedThoughOneBrokerIsNotReached() {
    AtomicReference<Doctor> last = new AtomicReference<>();
    Await.slowlyUntil(
        () -> "the cluster's findings, not " + last.get().output(),
        () -> {
          last.set(Doctor.run(List.of("-b", partly(1))));
          return last.get().text("advertised_addresses").startsWith("Broker 3 advertises")
              && last.get().text("replicas").contains("all in sync");
        });
    Doctor doctor = last.get();
    assertEquals("advertised_addresses failure PORT_CLOSED", doctor.problems().get(0));
    assertTrue(doctor.text("disks").contains("broker 3 can't be read"), doctor.output());
    assertEquals(1, doctor.exitCode());
  }

  /** With the default timeout, because the doctor waits a part of it for the missing nodes. */
  @Test
  void lostQuorumIsNamedWithTheNodesThatDoNotAnswer() {
    awaitProblems();
    nodes.get(1).kill();
    nodes.get(2).kill();

    AtomicReference<Doctor> last = new AtomicReference<>();
    Await.slowlyUntil(
        () -> "the lost quorum, not " + last.get().output(),
        () -> {
          last.set(Doctor.run(List.of("-b", addresses.get(0))));
          return last.get().problems().contains("nodes failure NO_CONTROLLER")
              && last.get().text("nodes").contains("No answer");
        });
    Doctor doctor = last.get();
    assertTrue(
        doctor.text("nodes").matches(".*the quorum is lost.* nodes 2, 3\\..*"), doctor.output());
    assertTrue(
        doctor.remedy("advertised_addresses").matches("Broker [23] may be down.*"),
        doctor.output());
  }

  @Test
  void doctorAndLogLeadAControllerWithAnEmptyDiskToANewVote() throws Exception {
    awaitProblems();
    nodes.get(2).stop();
    Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    root.addAppender(log);
    try {
      nodes.add(withEmptyDisk(3).start());
      Await.until(
          "both errors name the commands with the node's number",
          () ->
              log.list.stream()
                      .map(ILoggingEvent::getFormattedMessage)
                      .filter(
                          it ->
                              it.contains(
                                  "remove-controller 3', then 'gofka cluster add-controller 3'."))
                      .count()
                  >= 2);
    } finally {
      root.detachAppender(log);
    }
    assertEquals(
        "To give it a new vote: gofka cluster remove-controller 3, then gofka cluster add-controller 3.",
        awaitProblems("nodes warning VOTE_LOST").remedy("nodes"));
  }

  private List<String> problemsOnThePage() throws IOException {
    URI route = first().running().page().orElseThrow().resolve("/api/v1/doctor");
    try (InputStream answer = route.toURL().openStream()) {
      var json = new JsonObject(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
      return new Doctor(0, Doctor.findingsIn(json), "").problems();
    }
  }

  @Test
  void visualizerIsCheckedAndBundledThoughItIsNotInTheMetadata(@TempDir Path folder)
      throws Exception {
    TestNode visualizer =
        new TestNode()
            .without("kafka.listeners")
            .with("server.node_id", "wall")
            .with("server.roles", "visualizer")
            .with("server.address", "127.0.0.1")
            .with("server.port", Ports.free())
            .with("broker.controller_address", "127.0.0.1:" + firstNodePort)
            .with("http.port", 0)
            .with("chaos.enabled", true);
    nodes.add(visualizer.start());
    Await.until(
        "the visualizer's chaos is found",
        () ->
            Doctor.at(addresses.get(1))
                .text("access")
                .startsWith("On node wall, the dashboard can"));

    Path file = folder.resolve("report.zip");
    Doctor.at(addresses.get(1), "--bundle", file.toString());
    Map<String, String> files = DoctorBundleTest.unzip(file);
    assertEquals(null, files.get("missing.txt"));
    for (String node : List.of("1", "2", "3", "wall")) {
      String name = node.equals("wall") ? node : "n" + node;
      assertTrue(
          files.get("nodes/" + node + "/settings.txt").contains("server.node_id=" + name + "\n"));
      assertTrue(files.get("nodes/" + node + "/metrics.txt").contains("gofka_build_info"));
      assertTrue(files.get("nodes/" + node + "/threads.txt").contains("ThreadDump.text"));
    }
  }
}
