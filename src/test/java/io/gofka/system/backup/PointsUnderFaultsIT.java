package io.gofka.system.backup;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.backup.Guarantee.EXACTLY_ONCE;
import static io.gofka.system.backup.OrderCount.GOFKA_STREAMS;
import static io.gofka.system.backup.OrderCount.KAFKA_STREAMS;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Amount;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.Seeds;
import io.gofka.system.OpenTransactions;
import io.gofka.system.SteadyInput;
import io.gofka.system.backup.BackupCommand.Point;
import io.gofka.system.mirror.Side;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.ForkedProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kafka Streams, Gofka Streams and librdkafka commit transactions during rounds, in each of which a
 * node is killed and started again. Each point is restored in a new cluster, where the applications
 * go on. Their results must be as good as the point says.
 */
@InLongRuns
@Needs(Need.CONFLUENT_PYTHON)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PointsUnderFaultsIT {
  private static final int POINTS = Amount.rounds(5, 20);

  /** One of so many rounds has {@code --no-hold}. */
  private static final int UNHELD_EVERY = 5;

  /** With the throttle, a round takes at least two seconds for so many new records. */
  private static final int BULK_MIB = 3;

  private static final int MAX_STEPS_BEFORE_KILL = 50;

  private enum Victim {
    TRANSACTION_COORDINATOR,
    GROUP_COORDINATOR,
    LEADER
  }

  private record Round(boolean holds, Point point) {}

  private final Random random = new Random(Seeds.singleOrNewInLongRuns(1));
  private final List<Round> rounds = new ArrayList<>();
  private BackupCommand backup;

  @BeforeAll
  void takePoints(@TempDir Path folder) throws Exception {
    backup = new BackupCommand(folder);
    try (Side source = Clusters.create("backed-up")) {
      Clusters.start(source);
      Bulk.createTopic(source);
      Orders.createTopic(source);
      OrderCount.createTopics(source, KAFKA_STREAMS);
      OrderCount.createTopics(source, GOFKA_STREAMS);
      Transfers.createTopics(source);
      try (var input = new SteadyInput(source.bootstrap(), PointsUnderFaultsIT::inputOfStep);
          var kafkaStreams = OrderCount.withKafkaStreams(source);
          var gofkaStreams = OrderCount.withGofkaStreams(source);
          var transfers = new Transfers(source)) {
        for (int number = 1; number <= POINTS; number++) {
          awaitAllReplicasInSync(source);
          int step = input.steps();
          kafkaStreams.awaitCounted(Orders.ofStep(step));
          gofkaStreams.awaitCounted(Orders.ofStep(step));
          transfers.awaitBooked(Transfers.ofStep(step));
          rounds.add(killDuringARound(source, input, number));
        }
      }
    }
  }

  private static List<ProducerRecord<String, String>> inputOfStep(int step) {
    return Stream.concat(Orders.ofStep(step).stream(), Transfers.ofStep(step).stream()).toList();
  }

  /**
   * Rounds follow each other without a pause. Returns the round that runs at the kill. Every second
   * kill falls into the copy of a bulk; the other kills fall among short rounds, near their cuts.
   */
  private Round killDuringARound(Side source, SteadyInput input, int number) throws Exception {
    Victim victim = Victim.values()[number % Victim.values().length];
    Broker node = find(source, victim);
    boolean holds = number % UNHELD_EVERY != 0;
    boolean hasBulk = number % 2 == 1;
    if (hasBulk) {
      Bulk.write(source, BULK_MIB);
    }
    var options = new ArrayList<>(List.of("--every=1ms", "--throttle=1"));
    if (!holds) {
      options.add("--no-hold");
    }
    try (ForkedProcess run = backup.startRun(source, options.toArray(String[]::new))) {
      awaitRounds(run, hasBulk ? 0 : 1);
      int killAtStep = input.steps() + random.nextInt(MAX_STEPS_BEFORE_KILL);
      Await.until("the input reaches step " + killAtStep, () -> input.steps() >= killAtStep);
      int ended = printedLines(run).size();
      node.kill();
      node.start();
      awaitRounds(run, ended + 1);
      Point point = Point.of(printedLines(run).get(ended));
      System.out.println("Round " + number + ", without its " + victim + ": " + point);
      return new Round(holds, point);
    }
  }

  private static void awaitRounds(ForkedProcess run, int count) {
    Await.until(() -> count + " rounds end: " + run.err(), () -> printedLines(run).size() >= count);
  }

  /** Only whole lines, each of which is a round's result. */
  private static List<String> printedLines(ForkedProcess run) {
    String out = run.out();
    return out.substring(0, out.lastIndexOf('\n') + 1).lines().toList();
  }

  private Broker find(Side source, Victim victim) throws Exception {
    int id =
        switch (victim) {
          case TRANSACTION_COORDINATOR -> {
            var ids = List.of(Transfers.NAME);
            yield get(source.admin().describeTransactions(ids).description(Transfers.NAME))
                .coordinatorId();
          }
          case GROUP_COORDINATOR -> {
            String group = any(KAFKA_STREAMS, GOFKA_STREAMS, Transfers.NAME);
            yield get(source.admin().describeClassicGroups(List.of(group)).all())
                .get(group)
                .coordinator()
                .id();
          }
          case LEADER ->
              source.nodes().indexOf(source.leader(any(Orders.TOPIC, Transfers.ENTRIES))) + 1;
        };
    return source.nodes().get(id - 1);
  }

  private String any(String... names) {
    return names[random.nextInt(names.length)];
  }

  private static void awaitAllReplicasInSync(Side source) throws Exception {
    for (String topic :
        get(source.admin().listTopics(new ListTopicsOptions().listInternal(true)).names())) {
      Await.until(topic + " is in sync", () -> source.isInSync(topic));
    }
  }

  /** A point without a guarantee promises nothing about results. */
  private List<Point> points() {
    return rounds.stream().map(Round::point).filter(it -> !"none".equals(it.guarantee())).toList();
  }

  @ParameterizedTest
  @MethodSource("points")
  void resultsAreAsGoodAsThePointSays(Point point) throws Exception {
    Guarantee guarantee = Guarantee.of(point.guarantee());
    try (Side target = Clusters.create("restored")) {
      Clusters.start(target);
      assertEquals(point.guarantee(), backup.restore(target, point).guarantee());
      try (var kafkaStreams = OrderCount.withKafkaStreams(target);
          var gofkaStreams = OrderCount.withGofkaStreams(target);
          var transfers = new Transfers(target)) {
        Clusters.send(target, Orders.last());
        Clusters.send(target, Transfers.last());
        kafkaStreams.awaitCounted(Orders.last());
        gofkaStreams.awaitCounted(Orders.last());
        transfers.awaitBooked(Transfers.last());
      }
      OpenTransactions.awaitNone(target.admin());

      assertAll(
          () -> OrderCount.assertResults(target, KAFKA_STREAMS, guarantee),
          () -> OrderCount.assertResults(target, GOFKA_STREAMS, guarantee),
          () -> Transfers.assertResults(target, guarantee));
    }
  }

  @Test
  void mostPointsAreExactlyOnceButNoneWithoutAHold() {
    List<Round> exact =
        rounds.stream().filter(it -> EXACTLY_ONCE.text().equals(it.point().guarantee())).toList();
    assertTrue(exact.size() > rounds.size() / 2, rounds::toString);
    assertTrue(exact.stream().allMatch(Round::holds), rounds::toString);
  }
}
