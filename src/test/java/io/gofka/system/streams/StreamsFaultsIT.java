package io.gofka.system.streams;

import static io.gofka.support.Hang.LONG_LIMIT;
import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.streams.NumbersApplication.NAME;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Instances of Gofka Streams with RocksDB, each in a process of its own, while they and a broker
 * fail. {@link NumbersLoad} checks that the output is exact, and {@link NumbersInstance} that no
 * restore begins before what its folder had.
 */
class StreamsFaultsIT {

  /** With fewer than 7, not every instance is killed, and the test fails. */
  private static final int ROUNDS = 25;

  private static final int STANDBYS = Integer.getInteger("gofka.streams.standbys", 0);

  private final List<NumbersInstance> instances = new ArrayList<>();
  private final Random random = new Random(Seeds.single(1));
  private NumbersLoad load;

  private static BrokerSettings brokers(int replicas) {
    return BrokerSettings.ofCluster("streams-faults", "400m")
        .with("default.replication.factor", "" + replicas)
        .with("min.insync.replicas", "" + Math.min(2, replicas))
        .with("group.initial.rebalance.delay.ms", "0")
        .with("offsets.topic.num.partitions", "3")
        .with("transaction.state.log.num.partitions", "3");
  }

  @AfterEach
  void stop() {
    instances.forEach(NumbersInstance::close);
    if (load != null) {
      load.close();
    }
  }

  @Test
  void outputIsExactAfterAKillAndADeletedFolder() throws Exception {
    try (Broker broker = Broker.create(brokers(1))) {
      broker.start();
      load = new NumbersLoad(broker.bootstrap(), 1);
      start(broker.bootstrap(), 2, 1, List.of());
      NumbersInstance one = instances.get(0);
      NumbersInstance other = instances.get(1);
      load.send(10_000);
      await("the first numbers are through", () -> load.lag() == 0);
      one.stop();
      one.start();

      sendUntilBusy(10_000);
      one.kill();
      one.start();
      sendUntilBusy(10_000);
      other.kill();
      other.deleteFolder();
      other.start();

      finish();
      assertTrue(one.restoresFromFolder() > 0);
    }
  }

  @Test
  @InLongRuns
  @Timeout(3_600)
  void millionRecordsAreExactAfterKillsAPauseADeletedFolderAndALostBroker() throws Exception {
    try (Cluster cluster = Cluster.combined(3, brokers(3), Broker::create)) {
      cluster.start();
      Broker broker = cluster.node(1 + random.nextInt(3));
      runAllFaults(cluster.bootstrap(), broker::kill, broker::start);
    }
  }

  @Test
  @InLongRuns
  void applicationNeedsOnlyTheRightsThatTheGuideNames() throws Exception {
    String open = "127.0.0.1:" + Ports.free();
    String guarded = "127.0.0.1:" + Ports.free();
    try (Broker broker = new GofkaProcess(StreamsUser.withAcls(brokers(1), open, guarded))) {
      broker.start();
      load = new NumbersLoad(open, 1);
      try (Admin admin = KafkaClients.admin(open)) {
        new StreamsUser(
                NAME,
                List.of(NumbersApplication.NUMBERS, NumbersApplication.RATES),
                List.of(
                    NumbersApplication.ECHOES,
                    NumbersApplication.WINDOWS,
                    NumbersApplication.RATED))
            .create(admin);
        start(guarded, 2, 1, List.of(NAME, StreamsUser.PASSWORD));
        sendUntilBusy(20_000);
        instances.get(0).kill();
        instances.get(0).start();

        var repartition = new TopicPartition(NAME + ".by-account.repartition", 0);
        Await.until(
            "committed records are deleted",
            LONG_LIMIT,
            () ->
                get(admin
                            .listOffsets(Map.of(repartition, OffsetSpec.earliest()))
                            .partitionResult(repartition))
                        .offset()
                    > 0);
        finish();
      }
    }
  }

  /** Rounds of 40,000 records, each with a fault while they are processed. */
  void runAllFaults(String bootstrap, Runnable killBroker, Runnable startBroker) throws Exception {
    load = new NumbersLoad(bootstrap, 3);
    start(bootstrap, 3, STANDBYS, List.of());
    for (int round = 1; round <= ROUNDS; round++) {
      sendUntilBusy(40_000);
      NumbersInstance victim = instances.get((round + round / 3) % 3);
      System.out.println("Round " + round + ": " + load);
      switch (round) {
        case 5 -> {
          victim.pause();
          awaitTakeover();
          victim.resume();
        }
        case 9 -> killBroker.run();
        case 12 -> startBroker.run();
        default -> kill(victim, round);
      }
    }
    finish();
    for (NumbersInstance instance : instances) {
      assertTrue(instance.restoresFromFolder() > 0);
    }
  }

  private void kill(NumbersInstance victim, int round) throws IOException {
    victim.kill();
    if (round == 15) {
      victim.deleteFolder();
    } else if (round == 19) {
      awaitTakeover();
    }
    victim.start();
    if (round % 4 == 0) {
      await("it restores", victim::hasBegunToRestore);
      victim.kill();
      victim.start();
    }
  }

  private void start(String bootstrap, int count, int standbys, List<String> login)
      throws IOException {
    for (int i = 0; i < count; i++) {
      instances.add(new NumbersInstance(bootstrap, "instance-" + i, standbys, login));
      instances.get(i).start();
    }
    await("all are ready", () -> instances.stream().allMatch(NumbersInstance::isReady));
  }

  /**
   * Returns when a part of them is through, so that transactions are open and state is changing.
   */
  private void sendUntilBusy(int count) {
    load.send(count);
    int left = count / 10 + random.nextInt(count / 2);
    await("at most " + left + " numbers are left", () -> load.lag() <= left);
  }

  /** New rates reach every partition of the join, so this needs all tasks. */
  private void awaitTakeover() {
    load.send(0);
    await("the others have taken over", () -> load.lag() == 0 && load.isJoinUpToDate());
  }

  private void finish() {
    load.sendEnd();
    await("the output is complete", load::isComplete);
    await("all are ready", () -> instances.stream().allMatch(NumbersInstance::isReady));
    instances.forEach(NumbersInstance::stop);
    await("nothing more has been written", () -> load.isAtEnd() && load.isComplete());
  }

  private void await(String what, BooleanSupplier condition) {
    Await.until(
        () -> what + "; " + load,
        LONG_LIMIT,
        () -> {
          instances.forEach(NumbersInstance::requireAlive);
          load.read();
          return condition.getAsBoolean();
        });
  }
}
