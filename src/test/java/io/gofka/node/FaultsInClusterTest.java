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
import io.gofka.node.config.NodeConfigReader;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.vertx.core.Future;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults on purpose in a cluster of three controllers and two brokers, all in this process. */
class FaultsInClusterTest {
  private static final List<String> CONTROLLERS = List.of("c1", "c2", "c3");
  private static final List<String> BROKERS = List.of("b1", "b2");

  private static final String CONTROLLER_LISTENER =
      """
      kafka:
        listeners: CONTROLLER://127.0.0.1:%d
        controller.listener.names: CONTROLLER
        listener.security.protocol.map: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
      """;

  @TempDir static Path folder;

  private static final SortedMap<String, GofkaNode> NODES = new TreeMap<>();

  @BeforeAll
  static void start() throws Exception {
    Map<String, Integer> ports = new TreeMap<>();
    for (String name : CONTROLLERS) {
      ports.put(name, Ports.free());
    }
    String peers =
        ports.entrySet().stream()
            .map(entry -> "      " + entry.getKey() + ": 127.0.0.1:" + entry.getValue() + "\n")
            .collect(Collectors.joining("", "  cluster:\n    peers:\n", ""));
    String addresses =
        ports.values().stream()
            .map(port -> "127.0.0.1:" + port)
            .collect(Collectors.joining(", ", "broker:\n  controller_address: [", "]\n"));
    List<Future<GofkaNode>> starting = new ArrayList<>();
    for (String name : CONTROLLERS) {
      starting.add(
          start(
              name,
              "controller",
              ports.get(name),
              peers,
              CONTROLLER_LISTENER.formatted(Ports.free())));
    }
    for (String name : BROKERS) {
      starting.add(
          start(
              name,
              "broker",
              Ports.free(),
              "",
              addresses + "kafka:\n  listeners: PLAINTEXT://127.0.0.1:" + Ports.free() + "\n"));
    }
    await(Future.all(starting));
  }

  private static Future<GofkaNode> start(
      String name, String role, int port, String peers, String more) throws Exception {
    Path file = folder.resolve(name + ".yaml");
    Files.writeString(
        file,
        """
        server:
          node_id: %s
          roles: %s
          address: 127.0.0.1
          port: %d
          data_dir: %s
        %s
        kraft:
          timeout: 2s
          grace_period: 2s
        http:
          port: 0
        chaos:
          enabled: true
        %s\
        """
            .formatted(name, role, port, folder.resolve(name), peers, more));
    return GofkaNode.start(NodeConfigReader.read(Optional.of(file), Map.of()))
        .onSuccess(
            node -> {
              synchronized (NODES) {
                NODES.put(name, node);
              }
            });
  }

  @AfterEach
  void undo() {
    NODES.values().forEach(node -> command(node, new FaultCommand.End(Optional.empty())));
  }

  @AfterAll
  static void stop() {
    await(Future.join(NODES.values().stream().map(GofkaNode::stop).toList()));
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

  private static List<RunningFault> command(GofkaNode node, FaultCommand command) {
    return await(node.bus().request(FaultAddresses.FAULTS, command));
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
    begin("b2", Kind.FENCE_BROKER, 5);
    until("b2 is fenced", () -> isFenced("b2"));
    until(
        "b1 has heard that b2 is fenced, and b2 hasn't",
        () -> seenBy("b1").metadataOffset() > seenBy("b2").metadataOffset());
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

  @Test
  void aLeaderStepsDownWhenAsked() throws Exception {
    until("there is a leader", () -> !leader("c1").isEmpty());
    String before = leader("c1");
    await(NODES.get(before).bus().request(RaftAddresses.STEP_DOWN, new RaftAddresses.StepDown()));
    until("another one leads", () -> !leader("c1").isEmpty() && !leader("c1").equals(before));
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
