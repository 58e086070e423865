package io.gofka.chaos.area;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.chaos.demo.Processes;
import io.gofka.chaos.fault.FaultVerticle;
import io.gofka.common.HostPort;
import io.gofka.common.NodeFaults;
import io.gofka.common.Role;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.cluster.NoReport;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.cluster.Report;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.node.TestVertx;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.DiskFaults;
import io.gofka.support.HeldTimers;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The calls of the page Chaos, on a node whose faults are real. */
@InLongRuns
class FaultsTest {
  private final Vertx vertx = TestVertx.forTest();
  private final HeldTimers timers = new HeldTimers(vertx);
  private final Context context = vertx.getOrCreateContext();
  private final Bus bus = new Bus(vertx);
  private final TestCluster cluster = new TestCluster();
  private final BlockingQueue<NodeFaults> announced = new LinkedBlockingQueue<>();
  private final FakeProcesses processes = new FakeProcesses("broker-2", "broker-3");

  private static final class FakeProcesses implements Processes {
    final Map<String, State> states = new TreeMap<>();
    final List<String> log = new ArrayList<>();

    /** Decides when a node that is started again is ready; null for at once. */
    Promise<Void> restarting;

    FakeProcesses(String... names) {
      List.of(names).forEach(name -> states.put(name, State.RUNNING));
    }

    private Future<Void> become(String node, State state) {
      log.add(node + " " + state);
      states.put(node, state);
      return Future.succeededFuture();
    }

    @Override
    public SortedSet<String> names() {
      return new TreeSet<>(states.keySet());
    }

    @Override
    public State state(String node) {
      return states.get(node);
    }

    @Override
    public Future<Void> kill(String node) {
      return become(node, State.ENDED);
    }

    @Override
    public Future<Void> loseDisk(String node) {
      log.add(node + " loses its disk");
      return kill(node);
    }

    @Override
    public Future<Void> pause(String node) {
      return become(node, State.PAUSED);
    }

    @Override
    public Future<Void> resume(String node) {
      return become(node, State.RUNNING);
    }

    @Override
    public Future<Void> restart(String node) {
      Future<Void> done = become(node, State.RUNNING);
      return restarting == null ? done : restarting.future();
    }
  }

  @BeforeEach
  void start() {
    await(vertx.deployVerticle(new FaultVerticle(bus, new DiskFaults(), new LogShards(1), false)));
    onLoop(() -> Future.succeededFuture(vertx.setPeriodic(10, passing -> cluster.nowMs += 100)));
    onLoop(() -> bus.listen(PlatformAddresses.FAULTS_CHANGED, announced::add));
    cluster.node("broker-1", 1, Set.of(Role.BROKER), new JsonObject());
    cluster.node("broker-2", 2, Set.of(Role.BROKER), new JsonObject());
    cluster.node("node-3", 3, EnumSet.allOf(Role.class), new JsonObject());
  }

  private static <T> T await(Future<T> future) {
    try {
      return future
          .toCompletionStage()
          .toCompletableFuture()
          .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new AssertionError(failure);
    } catch (Exception failure) {
      throw new AssertionError(failure);
    }
  }

  private <T> T onLoop(java.util.function.Supplier<Future<T>> action) {
    Promise<T> done = Promise.promise();
    context.runOnContext(
        v -> {
          try {
            action.get().onComplete(done);
          } catch (RuntimeException refused) {
            done.fail(refused);
          }
        });
    return await(done.future());
  }

  private ChaosArea area(Optional<Processes> owned, boolean allowed) {
    return new ChaosArea(
        vertx,
        cluster,
        new FaultsShell(timers, bus, cluster, owned, allowed),
        caller -> Optional.empty());
  }

  private JsonObject call(ChaosArea area, String name, JsonObject request) {
    return await(begin(area, name, request));
  }

  /** Completes when the call has begun, with its answer to come. */
  private Future<JsonObject> begin(ChaosArea area, String name, JsonObject request) {
    Call call =
        area.calls().stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    return onLoop(
        () -> Future.succeededFuture(call.answer().apply(Arguments.of(call.fields(), request))));
  }

  /** As if this node had just reported. */
  private JsonObject report(ChaosArea area) {
    JsonObject report = new JsonObject();
    for (ReportSource<?> source : area.sources()) {
      report.put(
          source.section().name(), RecordJson.of(onLoop(() -> source.read(new JsonObject()))));
    }
    cluster.node("broker-1", 1, Set.of(Role.BROKER), report);
    return report.getJsonObject("faults");
  }

  private static JsonObject id(JsonObject answer) {
    return new JsonObject().put("id", answer.getString("id"));
  }

  private static JsonObject fault(String kind, String node) {
    return new JsonObject().put("kind", kind).put("node", node);
  }

  /** A demo of two brokers, whose page has heard only of the first. */
  private ChaosArea demoThatHasJustStarted() {
    cluster.nodes.clear();
    cluster.node("broker-2", 2, Set.of(Role.BROKER), new JsonObject());
    return area(Optional.of(processes), true);
  }

  private void addSilentBroker(boolean fenced) {
    var address = Optional.of(new HostPort("127.0.0.1", 1));
    var broker =
        new BrokerImage(
            3,
            "broker-3",
            1,
            new UUID(0, 3),
            List.of(),
            address,
            Optional.empty(),
            fenced,
            false,
            List.of(),
            new TreeMap<>());
    cluster.image = Images.withBrokers(ClusterImage.EMPTY, new TreeMap<>(Map.of(3, broker)));
    cluster.nodes.put(
        "broker-3",
        new NodeState(
            "broker-3",
            3,
            Set.of(Role.BROKER),
            address,
            0,
            Optional.of(new NoReport(NoReport.Kind.LATE, "it doesn't answer")),
            new Report()));
  }

  private Future<JsonObject> killLeader(ChaosArea area) {
    return begin(area, "scenarios.run", new JsonObject().put("scenario", "leader-kill"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void scenarioWaitsForABrokerWhoseReportOrRegistrationIsLate(boolean registered) {
    ChaosArea area = demoThatHasJustStarted();
    if (registered) {
      addSilentBroker(false);
    }
    long dueMs = onLoop(() -> Future.succeededFuture(cluster.nowMs + 4_000));
    vertx.setPeriodic(
        10,
        timer ->
            context.runOnContext(
                look -> {
                  if (cluster.nowMs >= dueMs) {
                    cluster.node("broker-3", 3, Set.of(Role.BROKER), new JsonObject());
                  }
                }));
    await(killLeader(area));
    assertEquals("broker-2 ENDED", onLoop(() -> Future.succeededFuture(processes.log.get(0))));
  }

  @Test
  void scenarioNamesTheBrokerThatStaysSilent() {
    ChaosArea area = demoThatHasJustStarted();
    addSilentBroker(false);
    assertEquals(
        "Nothing was broken: there is no report from broker-3. Try again in a moment.",
        assertThrows(Refused.class, () -> await(killLeader(area))).getMessage());
  }

  @Test
  void scenarioDoesNotWaitForAFencedBroker() {
    ChaosArea area = demoThatHasJustStarted();
    addSilentBroker(true);
    Refused refused = assertThrows(Refused.class, () -> await(killLeader(area)));
    assertTrue(refused.getMessage().contains("one broker alone"), refused.getMessage());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void refusedFaultLeavesNoStoryThatBlocksScenarios(boolean told) {
    ChaosArea area = demoOfTwoBrokers(true);
    for (JsonObject request :
        List.of(fault("damage-record", "2"), fault("fence", "3"), fault("kill", "4"))) {
      assertThrows(Refused.class, () -> call(area, "faults.begin", request.put("told", told)));
      assertEquals(Set.of(), stories(area));
    }
    call(area, "scenarios.run", new JsonObject().put("scenario", "leader-kill"));
  }

  @Test
  void refusedScenarioLeavesNoStory() {
    ChaosArea area = demoOfTwoBrokers(false);
    for (int attempt = 0; attempt < 2; attempt++) {
      Refused refused = assertThrows(Refused.class, () -> await(killLeader(area)));
      assertTrue(refused.getMessage().contains("chaos.enabled: true"), refused.getMessage());
      assertEquals(Set.of(), stories(area));
    }
  }

  @Test
  void refusedFaultKeepsTheStoryOfAnotherFaultThatIsOnItsWay() {
    ChaosArea area = area(Optional.empty(), true);
    cluster.isSilent = true;
    begin(area, "faults.begin", fault("fence", "broker-2"));
    Await.until("the story has begun", () -> !stories(area).isEmpty());
    cluster.isSilent = false;
    assertThrows(Refused.class, () -> call(area, "faults.begin", fault("fence", "node-3")));
    assertEquals(1, stories(area).size());
  }

  private Set<String> stories(ChaosArea area) {
    ReportSource<?> source =
        area.sources().stream()
            .filter(each -> each.section().equals(StoriesShell.SECTION))
            .findFirst()
            .orElseThrow();
    return RecordJson.of(onLoop(() -> source.read(new JsonObject()))).fieldNames();
  }

  /** Its controller is no process of the demo. */
  private ChaosArea demoOfTwoBrokers(boolean allowed) {
    cluster.nodes.clear();
    cluster.node("broker-2", 2, Set.of(Role.BROKER), new JsonObject());
    cluster.node("broker-3", 3, Set.of(Role.BROKER), new JsonObject());
    cluster.node("controller-4", 4, Set.of(Role.CONTROLLER), new JsonObject());
    return area(Optional.of(processes), allowed);
  }

  @Test
  void aFaultOfThisNodeIsRealReportedAndUndone() throws Exception {
    ChaosArea area = area(Optional.empty(), true);
    String id =
        call(area, "faults.begin", fault("fence", "1").put("seconds", 30).put("by", "Ann"))
            .getString("id");
    assertTrue(announced.poll(LIMIT.toSeconds(), TimeUnit.SECONDS).brokerSilent());

    JsonObject reported = report(area).getJsonObject(id);
    assertEquals("fence", reported.getString("kind"));
    assertEquals("broker-1", reported.getString("node"));
    assertEquals("Ann", reported.getString("by"));
    assertEquals(30_000, reported.getLong("until") - reported.getLong("since"), reported.encode());
    JsonObject shown =
        onLoop( // Where no time passes meanwhile.
            () -> {
              cluster.nowMs = reported.getLong("since") + 7_500;
              return Future.succeededFuture(new FaultsView(cluster).show());
            });
    shown = shown.getJsonObject("faults").getJsonObject(id);
    assertEquals("Broker 1 is fenced", shown.getString("text"));
    assertEquals(22.5, shown.getDouble("left"));

    call(area, "faults.undo", new JsonObject().put("id", id));
    assertEquals(NodeFaults.NONE, announced.poll(LIMIT.toSeconds(), TimeUnit.SECONDS));
    assertEquals(new JsonObject(), report(area));
  }

  @Test
  void faultsAndProcessesAreReportedAsOtherNodesReadThem() {
    ChaosArea area = area(Optional.of(processes), true);
    String kill = call(area, "faults.begin", fault("kill", "2").put("seconds", 0)).getString("id");
    String cut =
        call(area, "faults.begin", fault("cut-link", "1").put("other", "2").put("seconds", 600))
            .getString("id");
    JsonObject faults = new JsonObject(report(area).encode());
    long killMs = faults.getJsonObject(kill).getLong("since");
    long cutMs = faults.getJsonObject(cut).getLong("since");
    assertEquals(
        new JsonObject(
            """
            {"%s": {"kind": "kill", "node": "broker-2", "role": "broker", "since": %d,
                    "by": "a page"},
             "%s": {"kind": "cut-link", "node": "broker-1", "role": "broker", "since": %d,
                    "by": "a page", "way": "both", "other": "broker-2", "seconds": 600,
                    "until": %d}}"""
                .formatted(kill, killMs, cut, cutMs, cutMs + 600_000)),
        faults);
    assertEquals(
        "{\"allowed\":true,\"processes\":[\"broker-2\",\"broker-3\"]}",
        RecordJson.of(cluster.nodes.get("broker-1").section(Abilities.SECTION)).encode());
  }

  @Test
  void aFaultOfAnotherNodeIsItsOwnDecision() {
    cluster.answers.put("faults.begin", new JsonObject().put("id", "x"));
    ChaosArea area = area(Optional.empty(), false);
    call(area, "faults.begin", fault("cut-link", "broker-2").put("other", "1").put("way", "in"));
    String[] asked = cluster.asked.get(0).split(" ", 3);
    assertEquals("broker-2 faults.begin", asked[0] + " " + asked[1]);
    assertEquals(
        fault("cut-link", "broker-2")
            .put("role", "broker")
            .put("other", "broker-1")
            .put("way", "in")
            .put("seconds", 10)
            .put("by", "a page")
            .put("told", true),
        new JsonObject(asked[2]));
    Refused refused =
        assertThrows(
            Refused.class, () -> call(area, "faults.begin", fault("cut-link", "broker-1")));
    assertTrue(refused.getMessage().contains("chaos.enabled: true"), refused.getMessage());
  }

  @Test
  void whatMakesNoSenseIsRefusedWithTheRemedy() {
    ChaosArea area = area(Optional.empty(), true);
    for (String[] mistake :
        new String[][] {
          {"burn", "1", "", "There is no fault burn, but kill, pause"},
          {"fence", "7", "", "There is no node 7, but broker-1, broker-2, node-3"},
          {"cut-link", "1", "1", "no link to itself"},
          {"fence", "1", "2", "“other” is for links"},
          {"lose-disk", "1", "", "lose-disk destroys data, so it works only"},
          {"damage-record", "1", "", "damage-record destroys data, so it works only"},
          {"kill", "2", "", "Killing and pausing need “gofka demo”"},
        }) {
      JsonObject request = fault(mistake[0], mistake[1]);
      if (!mistake[2].isEmpty()) {
        request.put("other", mistake[2]);
      }
      Refused refused =
          assertThrows(Refused.class, () -> call(area, "faults.begin", request), mistake[3]);
      assertTrue(refused.getMessage().contains(mistake[3]), refused.getMessage());
    }
    assertThrows(
        Refused.class, () -> call(area, "faults.begin", fault("fence", "1").put("seconds", -1)));
    assertThrows(
        Refused.class,
        () -> call(area, "faults.begin", fault("fence", "1").put("role", "controller")));
  }

  @Test
  void aKilledNodeComesBackWhenItsTimeIsOver() throws Exception {
    timers.hold();
    ChaosArea area = area(Optional.of(processes), true);
    call(area, "faults.begin", fault("kill", "broker-2").put("seconds", 1));
    assertEquals(Processes.State.ENDED, processes.state("broker-2"));
    assertEquals(1, report(area).size());
    assertThrows(
        Refused.class, () -> call(area, "faults.begin", fault("pause", "broker-2")), "It is down.");
    timers.release();
    Await.until("the fault is over", () -> report(area).isEmpty());
    assertEquals(List.of("broker-2 ENDED", "broker-2 RUNNING"), processes.log);
  }

  @Test
  void onlyABrokerLosesItsDiskAndItStartsAgainAfterwards() {
    cluster.node("broker-3", 4, Set.of(Role.CONTROLLER), new JsonObject());
    ChaosArea area = area(Optional.of(processes), true);
    Refused refused =
        assertThrows(Refused.class, () -> call(area, "faults.begin", fault("lose-disk", "4")));
    assertTrue(refused.getMessage().contains("is a fault of brokers"), refused.getMessage());

    JsonObject lost = call(area, "faults.begin", fault("lose-disk", "2").put("seconds", 0));
    call(area, "faults.undo", id(lost));
    assertEquals(
        List.of("broker-2 loses its disk", "broker-2 ENDED", "broker-2 RUNNING"), processes.log);
  }

  @Test
  void undoAllEndsEverythingEverywhere() {
    ChaosArea area = area(Optional.of(processes), true);
    call(area, "faults.begin", fault("pause", "broker-2").put("seconds", 0));
    call(area, "faults.begin", fault("slow-disk", "broker-1").put("seconds", 0));
    cluster.node(
        "node-3",
        3,
        EnumSet.allOf(Role.class),
        new JsonObject().put("faults", new JsonObject().put("f3", fault("full-disk", "node-3"))));
    cluster.answers.put("faults.undo", new JsonObject());

    call(area, "faults.undo-all", new JsonObject());
    assertEquals(Processes.State.RUNNING, processes.state("broker-2"));
    assertEquals(new JsonObject(), report(area));
    assertEquals(List.of("node-3 faults.undo {\"id\":\"f3\",\"told\":true}"), cluster.asked);
  }

  @Test
  void whoHasTheProcessesIsAskedToKill() {
    cluster.node(
        "node-3",
        3,
        EnumSet.allOf(Role.class),
        new JsonObject()
            .put("chaos", new JsonObject().put("processes", new JsonArray().add("broker-2"))));
    cluster.answers.put("faults.begin", new JsonObject().put("id", "x"));
    call(area(Optional.empty(), true), "faults.begin", fault("kill", "broker-2"));
    assertTrue(cluster.asked.get(0).startsWith("node-3 faults.begin "), cluster.asked.get(0));
  }

  /** The first end tries to start the node again, in vain: it was killed once more meanwhile. */
  @Test
  void aNodeThatIsKilledWhileItComesBackStaysDown() {
    ChaosArea area = area(Optional.of(processes), true);
    JsonObject first = call(area, "faults.begin", fault("kill", "broker-2").put("seconds", 0));
    processes.restarting = Promise.promise();
    Future<JsonObject> undone = begin(area, "faults.undo", id(first));
    assertEquals(Processes.State.RUNNING, processes.state("broker-2"));

    JsonObject again = call(area, "faults.begin", fault("kill", "broker-2").put("seconds", 0));
    processes.restarting.fail("broker-2 did not start");
    processes.restarting = null;
    await(undone);
    assertEquals(Processes.State.ENDED, processes.state("broker-2"));
    assertEquals(Set.of(again.getString("id")), report(area).fieldNames());

    call(area, "faults.undo", id(again));
    assertEquals(Processes.State.RUNNING, processes.state("broker-2"));
  }

  /** Otherwise nodes that disagree about who has to do it would ask each other for ever. */
  @Test
  void anOrderIsPassedOnOnlyOnce() {
    cluster.node(
        "node-3",
        3,
        EnumSet.allOf(Role.class),
        new JsonObject()
            .put("chaos", new JsonObject().put("processes", new JsonArray().add("broker-2")))
            .put("faults", new JsonObject().put("f3", fault("full-disk", "node-3"))));
    ChaosArea area = area(Optional.empty(), true);
    for (String kind : List.of("kill", "fence")) {
      JsonObject passed = fault(kind, "broker-2").put("told", true);
      Refused refused = assertThrows(Refused.class, () -> call(area, "faults.begin", passed), kind);
      assertEquals("broker-1 can't do that to broker-2. Try again.", refused.getMessage());
    }
    call(area, "faults.undo", new JsonObject().put("id", "f3").put("told", true));
    assertEquals(List.of(), cluster.asked);
  }

  @Test
  void theStoryGoesOnWhenTheClockIsSetBack() {
    ChaosArea area = area(Optional.empty(), true);
    JsonObject begun = call(area, "faults.begin", fault("fence", "broker-1").put("seconds", 0));
    awaitEvent(area, ClusterEvent.Type.FAULT_BEGUN);
    onLoop(
        () -> {
          cluster.nowMs -= 10 * 3_600_000;
          return Future.succeededFuture();
        });
    call(area, "faults.undo", id(begun));
    awaitEvent(area, ClusterEvent.Type.FAULT_ENDED);
  }

  private void awaitEvent(ChaosArea area, ClusterEvent.Type type) {
    while (!onLoop(
        () ->
            Future.succeededFuture(
                cluster.events.stream().anyMatch(event -> event.type() == type)))) {
      report(area);
    }
  }
}
