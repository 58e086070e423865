package io.gofka.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.cli.ScriptedPartitions;
import io.gofka.client.Gofka;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.ManualClock;
import io.gofka.node.TestVertx;
import io.gofka.protocol.ApiKey;
import io.gofka.support.InLongRuns;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.balance.BalancePlan;
import io.gofka.tools.balance.BalancePlan.Move;
import io.gofka.tools.balance.BalanceRun;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the command makes of a cluster of three brokers, the third of which is new. */
@InLongRuns
class BalanceCommandTest {
  private final Vertx vertx = TestVertx.forTest();
  private final CommandLineCalls command = new CommandLineCalls();
  private final StringWriter out = command.out;
  private final StringWriter err = command.err;
  private ScriptedPartitions cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = new ScriptedPartitions(vertx);
    for (int i = 0; i < 6; i++) {
      cluster.replicas.put(i, i % 2 == 0 ? List.of(1, 2) : List.of(2, 1));
    }
  }

  private int run(String... arguments) {
    List<String> all = new ArrayList<>(List.of("cluster", "balance"));
    all.addAll(List.of(arguments));
    all.addAll(List.of("--bootstrap", cluster.node.address().toString()));
    return command.run(all);
  }

  @Test
  void dryRunShowsThePlanAndMovesNothing() {
    assertEquals(0, run("--dry-run"), err::toString);
    assertTrue(
        out.toString()
            .startsWith(
                """
                BROKER  RACK  PART    LEADS NOW  PREFERRED  REPLICAS  BYTES
                1       -     shares  3          3 -> 2     6 -> 4    12.0 KiB -> 8.0 KiB
                2       -     shares  3          3 -> 2     6 -> 4    12.0 KiB -> 8.0 KiB
                3       -     shares  0          0 -> 2     0 -> 4    0 B -> 8.0 KiB
                """),
        out::toString);
    assertTrue(out.toString().endsWith(" partitions change, 8.0 KiB to copy\n"), out::toString);
    assertFalse(
        cluster.node.asked.stream()
            .anyMatch(asked -> asked.key() == ApiKey.ALTER_PARTITION_REASSIGNMENTS));
  }

  @Test
  void planAsJsonHasTheSame() {
    assertEquals(0, run("--dry-run", "--json"), err::toString);
    JsonObject plan = new JsonObject(out.toString());
    assertEquals(8192, plan.getLong("bytesToCopy"));
    assertEquals(
        4,
        plan.getJsonArray("brokers")
            .getJsonObject(2)
            .getJsonObject("after")
            .getInteger("replicas"));
  }

  @Test
  void planIsCarriedOutInBatchesUnderAThrottleThatIsTakenOff() {
    assertEquals(0, run("--batch", "2", "--throttle", "3"), err::toString);
    assertEquals(Map.of(1, 4, 2, 4, 3, 4), cluster.counts());
    assertEquals(2, cluster.mostAtOnce);
    assertTrue(cluster.everThrottled);
    assertTrue(cluster.alone, "a broker takes only what concerns it");
    assertEquals(Map.of(), cluster.settings);
    Set<Integer> moved = new HashSet<>();
    cluster.replicas.forEach(
        (index, ids) -> {
          if (ids.contains(3)) {
            moved.add(index);
          }
        });
    assertTrue(cluster.elected.containsAll(moved), "their leads are given to whom they belong");
    assertTrue(
        out.toString()
            .contains(
                "Batch 1 of 2: 2 partitions, 4.0 KiB to copy, at most 3.0 MiB/s for each broker"),
        out::toString);
    assertTrue(out.toString().endsWith("4 partitions have changed.\n"), out::toString);
  }

  @Test
  void evenClusterIsLeftAlone() {
    run("--throttle", "0");
    out.getBuffer().setLength(0);
    int before = cluster.node.asked.size();
    assertEquals(0, run(), err::toString);
    assertTrue(out.toString().contains("Nothing to do."), out::toString);
    assertFalse(
        cluster.node.asked.subList(before, cluster.node.asked.size()).stream()
            .anyMatch(asked -> asked.key() == ApiKey.ALTER_PARTITION_REASSIGNMENTS));
    assertFalse(cluster.everThrottled, "0 is no throttle at all");
  }

  @Test
  void partitionThatIsRefusedIsNamedAndTheOthersMove() {
    assertEquals(0, run("--dry-run", "--json"), err::toString);
    int first =
        new JsonObject(out.toString())
            .getJsonArray("moves")
            .getJsonObject(0)
            .getInteger("partition");
    cluster.refused = Optional.of(first);
    assertEquals(1, run());
    assertTrue(
        out.toString().contains("t-" + first + ": INVALID_REPLICA_ASSIGNMENT"), out::toString);
    assertTrue(out.toString().endsWith("3 partitions have changed.\n"), out::toString);
    assertEquals(Map.of(), cluster.settings);
  }

  @Test
  void brokerIsDrained() {
    cluster.replicas.put(0, List.of(3, 1));
    assertEquals(0, run("--drain", "3"), err::toString);
    assertEquals(Map.of(1, 6, 2, 6), cluster.counts());
    assertEquals(1, run("--drain", "9"));
    assertTrue(err.toString().contains("--drain: there is no broker 9\n"), err::toString);
  }

  @ParameterizedTest
  @CsvSource({"--dry-run", "--throttle=0"})
  void drainWithoutEnoughOtherBrokersEndsWithOneAndSaysWhy(String option) {
    cluster.replicas.replaceAll((index, ids) -> List.of(1, 2, 3));
    cluster.replicas.put(0, List.of(3, 1));
    assertEquals(1, run("--drain", "3", option));
    assertEquals(
        "Broker 3 keeps 5 replicas: too few brokers for replication factor 3\n", err.toString());
  }

  @Test
  void planThatLeavesSomethingIsStillJsonAndSoIsWhy() {
    cluster.replicas.replaceAll((index, ids) -> List.of(1, 2, 3));
    assertEquals(1, run("--drain", "3", "--dry-run", "--json"));
    assertEquals(3, new JsonObject(out.toString()).getJsonArray("brokers").size());
    JsonObject error = new JsonObject(err.toString()).getJsonObject("error");
    assertEquals("IMPOSSIBLE", error.getString("code"));
    assertTrue(error.getString("message").startsWith("Broker 3 keeps 6 replicas"), err::toString);
  }

  @Test
  void leadersOfTheMomentAreShownBesideThePreferredOnes() {
    cluster.replicas.replaceAll(
        (index, ids) ->
            index % 3 == 0 ? List.of(1, 2, 3) : List.of(index % 3 + 1, 1, 5 - index % 3 - 1));
    cluster.leaders.put(0, 2);
    cluster.leaders.put(3, 2);
    assertEquals(0, run("--dry-run"), err::toString);
    assertTrue(
        out.toString().contains("\n1       -     shares  0          2          6"), out::toString);
    assertTrue(
        out.toString().contains("\n2       -     shares  4          2          6"), out::toString);
    assertTrue(
        out.toString().contains("2 partitions are currently not led by their preferred leader"),
        out::toString);
    assertTrue(out.toString().contains("auto.leader.rebalance.enable"), out::toString);
  }

  @Test
  void fencedBrokerIsCalledSoAndToldHowToBeLeft() {
    cluster.fenced = Optional.of(3);
    assertEquals(0, run("--dry-run"), err::toString);
    assertTrue(out.toString().contains("\n3       -     fenced  0 "), out::toString);
    assertTrue(
        out.toString()
            .contains(
                "\n"
                    + "Fenced brokers keep their partitions and get no others. To replace one for"
                    + " good: --drain 3\n"),
        out::toString);
    assertEquals(0, run("--dry-run", "--drain", "3"), err::toString);
    assertTrue(out.toString().contains("\n3       -     drained  0 "), out::toString);
  }

  @Test
  void batchThatTakesItsTimeIsToldOf() throws Exception {
    cluster.pollsUntilDone = 4;
    ManualClock clock = new ManualClock();
    clock.advanceWithEachRead(RunPrinter.PROGRESS_MS * 2 / 3);
    List<String> told = new CopyOnWriteArrayList<>();
    BalancePlan plan = movesToThree(2);
    try (Gofka kafka = Gofka.connect(cluster.node.address().toString())) {
      var settings = new BalanceRun.Settings(2, BalanceRun.Settings.UNLIMITED);
      BalanceRun run =
          new BalanceRun(Tools.of(kafka), settings, new RunPrinter(settings, told::add, clock));
      assertEquals(2, run.carryOut(plan).moved());
    }
    assertEquals(
        List.of("Batch 1 of 1: 2 partitions, 20 B to copy", "  0 of 2 partitions are moved"), told);
  }

  @Test
  void othersMovesAreNotInterferedWith() {
    cluster.moving.put(0, List.of(3, 1));
    cluster.pollsUntilDone = 100;
    assertEquals(1, run());
    assertTrue(err.toString().contains("1 partitions are already being moved"), err::toString);
    assertEquals(List.of(), cluster.givenUp);
  }

  @Test
  void movesAndThrottlesOfAnotherToolAreGivenUpAndPrinted() {
    cluster.moving.put(4, List.of(3, 1));
    cluster.pollsUntilDone = 100;
    cluster.settings.put("t leader.replication.throttled.replicas", "4:1");
    cluster.settings.put("2 leader.replication.throttled.rate", "5");
    assertEquals(0, run("--cancel"), err::toString);
    assertEquals(List.of(4), cluster.givenUp);
    assertEquals(Map.of(), cluster.settings);
    assertEquals(
        """
        Cancelled the moves of 1 partitions.
        Removed the throttle topic t leader.replication.throttled.replicas=4:1
        Removed the throttle broker 2 leader.replication.throttled.rate=5
        """,
        out.toString());
  }

  @Test
  void stoppedRunGivesUpWhatIsUnderWayAndBeginsNothing() throws Exception {
    cluster.pollsUntilDone = 1_000_000;
    BalancePlan plan = movesToThree(4);
    Map<Integer, List<Integer>> before = Map.copyOf(cluster.replicas);
    try (Gofka kafka = Gofka.connect(cluster.node.address().toString())) {
      var settings = new BalanceRun.Settings(2, 100);
      BalanceRun run = new BalanceRun(Tools.of(kafka), settings, silent(settings));
      vertx.setPeriodic(
          1,
          id -> {
            if (cluster.mostAtOnce == 2) {
              run.stop();
            }
          });
      assertEquals(new BalanceRun.Outcome(0, Map.of(), true), run.carryOut(plan));
    }
    assertEquals(2, cluster.givenUp.size());
    assertEquals(before, cluster.replicas);
    assertEquals(Map.of(), cluster.settings);
    assertEquals(Map.of(), cluster.moving);
  }

  @Test
  void throttleThatCannotBeRemovedIsNamedAndEndsWithOne() {
    cluster.removalOfSettings = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
    assertEquals(1, run());
    assertEquals(Map.of(1, 4, 2, 4, 3, 4), cluster.counts());
    assertEquals(
        "A throttle may still be set: the throttle of topic t: CLUSTER_AUTHORIZATION_FAILED. Remove"
            + " it with 'gofka cluster balance --cancel'.\n",
        err.toString());
  }

  @Test
  void partitionThatHasChangedSinceThePlanIsLeftAlone() throws Exception {
    BalancePlan plan = movesToThree(2);
    cluster.replicas.put(0, List.of(2, 3));
    assertEquals(
        Map.of(ScriptedPartitions.partition(0), "it is on [2, 3] since the plan was made"),
        carryOut(plan).refused());
    assertEquals(List.of(2, 3), cluster.replicas.get(0));
    assertEquals(List.of(3, 1), cluster.replicas.get(1));
  }

  @Test
  void replicaIsNotRemovedIfTheOtherHasFallenBehindSinceThePlan() throws Exception {
    Move lowering = new Move(ScriptedPartitions.partition(1), List.of(2, 1), List.of(1), 10);
    cluster.outOfSync = Set.of(1);
    assertEquals(
        Map.of(lowering.partition(), "only [] of [1] are in sync"),
        carryOut(new BalancePlan(List.of(lowering), new TreeMap<>(), new TreeMap<>())).refused());
    assertEquals(0, cluster.mostAtOnce);
  }

  @Test
  void runEndsWhenAnotherClientCancelsItsMoves() throws Exception {
    cluster.othersCancel = true;
    assertTrue(carryOut(movesToThree(2)).stopped());
    assertEquals(List.of(0), cluster.givenUp);
  }

  private BalanceRun.Outcome carryOut(BalancePlan plan) throws InterruptedException {
    try (Gofka kafka = Gofka.connect(cluster.node.address().toString())) {
      var settings = BalanceRun.Settings.ofMib(1, 0);
      return new BalanceRun(Tools.of(kafka), settings, silent(settings)).carryOut(plan);
    }
  }

  private static RunPrinter silent(BalanceRun.Settings settings) {
    return new RunPrinter(settings, line -> {}, Clock.SYSTEM);
  }

  private BalancePlan movesToThree(int count) {
    List<Move> moves = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      moves.add(
          new Move(ScriptedPartitions.partition(i), cluster.replicas.get(i), List.of(3, 1), 10));
    }
    return new BalancePlan(moves, new TreeMap<>(), new TreeMap<>());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --throttle -1 | --throttle takes MiB per second, or 0 for no limit
          --batch 0     | --batch takes 1 to 1000
          --json        | {"error":{"code":"USAGE","message":"--json requires --dry-run"}}
          """)
  void wrongCommandLinesEndWithTwo(String arguments, String told) {
    assertEquals(2, run(arguments.split(" ", -1)));
    assertTrue(err.toString().startsWith(told), err.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0:1,5:2", "*", ""})
  void operatorsThrottleOutlastsARunAndItsKill(String list) {
    Map<String, String> own =
        Map.of(
            "t leader.replication.throttled.replicas",
            list,
            "2 follower.replication.throttled.rate",
            "1048576");
    cluster.settings.putAll(own);

    assertEquals(0, run(), err::toString);
    assertEquals(own, cluster.settings);
    assertTrue(out.toString().contains("The brokers [2] keep their own"), out::toString);
    assertEquals("1048576", cluster.settingsOfMoves.get("2 follower.replication.throttled.rate"));
    assertEquals("52428873", cluster.settingsOfMoves.get("3 follower.replication.throttled.rate"));
    assertTrue(
        cluster.settingsOfMoves.get("t follower.replication.throttled.replicas").endsWith(":3"));

    cluster.settings.putAll(cluster.settingsOfMoves); // As a kill leaves them.
    assertEquals(0, run("--cancel"), err::toString);
    assertEquals(own, cluster.settings);
  }

  @ParameterizedTest
  @CsvSource({"3, 3", "1 2, 1"})
  void moveIsPlannedButNotStartedWhileARetentionIsUnknown(String undescribed, int named)
      throws Exception {
    cluster.undescribed = Set.of(undescribed.split(" ", -1));

    assertEquals(0, run("--dry-run", "--drain", "1"), err::toString);
    assertEquals(
        Map.of(
            ScriptedPartitions.partition(0),
            "broker " + named + " doesn't tell its retention. Try again"),
        carryOut(movesToThree(1)).refused());
    assertEquals(0, cluster.mostAtOnce);
  }

  @Test
  void batchIsSkippedWhenItsDiskHasFilledSinceThePlan() throws Exception {
    cluster.usableBytes = 10_000;
    assertTrue(carryOut(movesToThree(1)).refused().toString().contains("more than 85% full"));
    assertEquals(0, cluster.mostAtOnce);
  }
}
