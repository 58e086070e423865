package io.gofka.node;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.chaos.fault.Fault;
import io.gofka.chaos.fault.Fault.Kind;
import io.gofka.chaos.fault.Fault.Way;
import io.gofka.chaos.fault.FaultAddresses;
import io.gofka.chaos.fault.FaultCommand;
import io.gofka.chaos.fault.RunningFault;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Faults on purpose in a cluster of three controllers and two brokers, all in this process. */
@InLongRuns
class FaultsInClusterTest {
  private static final List<String> CONTROLLERS = List.of("c1", "c2", "c3");
  private static final List<String> BROKERS = List.of("b1", "b2");

  private static final SortedMap<String, TestNode> NODES = new TreeMap<>();

  @BeforeAll
  static void start() {
    Map<String, String> addresses = new TreeMap<>();
    for (String name : CONTROLLERS) {
      int port = Ports.free();
      addresses.put(name, "127.0.0.1:" + port);
      add(name, "controller", port)
          .with("kafka.listeners", "CONTROLLER://127.0.0.1:" + Ports.free())
          .with("kafka.controller.listener.names", "CONTROLLER")
          .with("kafka.listener.security.protocol.map", "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT");
    }
    String peers =
        CONTROLLERS.stream()
            .map(name -> name + "=" + addresses.get(name))
            .collect(Collectors.joining(","));
    NODES.values().forEach(controller -> controller.with("server.cluster.peers", peers));
    for (String name : BROKERS) {
      add(name, "broker", Ports.free())
          .with("broker.controller_address", String.join(",", addresses.values()));
    }
    TestNode.startAll(NODES.values());
  }

  private static TestNode add(String name, String role, int port) {
    TestNode node =
        new TestNode()
            .with("server.node_id", name)
            .with("server.roles", role)
            .with("server.address", "127.0.0.1")
            .with("server.port", port)
            .with("kraft.timeout", "2s")
            .with("kraft.grace_period", "2s")
            .with("http.port", 0)
            .with("chaos.enabled", true);
    NODES.put(name, node);
    return node;
  }

  @AfterEach
  void undo() {
    NODES.values().forEach(node -> command(node, new FaultCommand.End(Optional.empty())));
  }

  @AfterAll
  static void stop() {
    TestNode.closeAll(NODES.values());
  }

  private static <T> T await(Future<T> future) {
    try {
      return future
          .toCompletionStage()
          .toCompletableFuture()
          .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (Exception failure) {
      throw new AssertionError(failure);
    }
  }

  private static List<RunningFault> command(TestNode node, FaultCommand command) {
    return await(node.running().bus().request(FaultAddresses.FAULTS, command));
  }

  private static void begin(String node, Kind kind, long seconds) {
    command(
        NODES.get(node),
        new FaultCommand.Begin(
            new Fault(
                "id",
                kind,
                Optional.empty(),
                Way.BOTH,
                seconds == 0 ? OptionalLong.empty() : OptionalLong.of(seconds),
                "a test")));
  }

  private static ClusterImage seenBy(String node) {
    return await(
        NODES
            .get(node)
            .running()
            .bus()
            .request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()));
  }

  private static boolean isFenced(String broker) {
    ClusterImage image = seenBy("c1");
    return image.broker(image.numericId(broker).orElseThrow()).orElseThrow().fenced();
  }

  /** The active controller, as a node knows it; empty when it knows none. */
  private static String leader(String seenBy) {
    ClusterImage image = seenBy(seenBy);
    return image.nodeIds().entrySet().stream()
        .filter(entry -> entry.getValue() == image.controllerId())
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("");
  }

  private static String another(String node) {
    return CONTROLLERS.stream().filter(name -> !name.equals(node)).findFirst().orElseThrow();
  }

  private static void until(String what, Callable<Boolean> condition) {
    Await.until(what, condition);
  }

  @Test
  void aFencedBrokerLosesItsPlaceAndComesBackByItself() throws Exception {
    until("both brokers are active", () -> !isFenced("b1") && !isFenced("b2"));
    begin("b2", Kind.FENCE_BROKER, 0);
    until("b2 is fenced", () -> isFenced("b2"));
    until(
        "b1 has heard that b2 is fenced, and b2 hasn't",
        () -> seenBy("b1").metadataOffset() > seenBy("b2").metadataOffset());
    begin("b2", Kind.FENCE_BROKER, 1); // Replaces the fault that has no end.
    until("b2 is back", () -> !isFenced("b2"));
    assertEquals(List.of(), command(NODES.get("b2"), new FaultCommand.Look()));
    until(
        "b2 knows everything again",
        () -> seenBy("b2").metadataOffset() == seenBy("c1").metadataOffset());
  }

  @Test
  void aFencedControllerLeadsNoLonger() throws Exception {
    until("there is a leader", () -> !leader("c1").isEmpty());
    String before = leader("c1");
    begin(before, Kind.FENCE_CONTROLLER, 0);
    String witness = another(before);
    until(
        "another controller leads",
        () -> !leader(witness).isEmpty() && !leader(witness).equals(before));
    command(NODES.get(before), new FaultCommand.End(Optional.empty()));
    until("it follows the new one", () -> leader(before).equals(leader(witness)));
  }

  /** Asks repeatedly: on a busy machine, the leader can change, and a handover can time out. */
  @Test
  void aLeaderStepsDownWhenAsked() {
    Set<String> asked = new HashSet<>();
    Await.slowlyUntil(
        () -> "another controller leads after " + asked,
        () -> {
          String leader = leader("c1");
          if (leader.isEmpty()) {
            return false;
          }
          if (!asked.isEmpty() && !asked.contains(leader)) {
            return true;
          }
          var bus = NODES.get(leader).running().bus();
          Hang.await(bus.request(RaftAddresses.STEP_DOWN, new RaftAddresses.StepDown()));
          asked.add(leader);
          return false;
        });
  }

  @Test
  void aBrokerThatIsCutOffIsFenced() throws Exception {
    until("both brokers are active", () -> !isFenced("b1") && !isFenced("b2"));
    begin("b1", Kind.CUT_LINK, 0);
    until("b1 is fenced", () -> isFenced("b1"));
    command(NODES.get("b1"), new FaultCommand.End(Optional.empty()));
    until("b1 is back", () -> !isFenced("b1"));
  }
}
