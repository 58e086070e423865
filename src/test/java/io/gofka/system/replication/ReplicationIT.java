package io.gofka.system.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Amount;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.Seeds;
import io.gofka.system.ReplicatedLoad;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Hosts;
import io.gofka.system.process.NetworkNamespaces;
import io.gofka.system.process.ReplicaLogs;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Three nodes, each broker and controller, of which one after the other is killed, paused or cut
 * off while clients work: nothing acknowledged is lost, duplicated or reordered.
 *
 * <p>Every run kills a leader, pauses a leader and, with network namespaces, cuts a leader off. The
 * seed chooses the further faults. {@code -Dgofka.peer=kafka} asks Apache Kafka the same.
 */
class ReplicationIT {
  private static final int NODES = 3;
  private static final int RANDOM_FAULTS = Amount.rounds(1, 8);

  private static final Function<BrokerSettings, Broker> PROCESS =
      Broker.testsApacheKafka() ? ApacheKafkaProcess::new : GofkaProcess::new;

  private final long seed = Seeds.singleOrNewInLongRuns(1);

  private static BrokerSettings settings(String name) {
    return BrokerSettings.ofCluster(name, "384m")
        .with("offsets.topic.num.partitions", "3")
        .with("group.initial.rebalance.delay.ms", "0")
        // Whose loops stand still as long as it does.
        .allowingInLog("has been blocked for")
        .allowingInLog("VertxException: Thread blocked");
  }

  @Test
  @InLongRuns
  @Needs(Need.KCAT)
  void clientsHearNothingOfARollingRestartAndOfAFailover() throws Exception {
    try (var cluster = Cluster.combined(NODES, settings("rolling"), PROCESS)) {
      cluster.start();
      try (var load =
          new ReplicatedLoad(cluster.bootstrap(), "rolling", List.of("gzip", "snappy"))) {
        load.start();
        try (var kcat = new KcatLoad(cluster.bootstrap(), load)) {
          load.awaitProgress();
          for (Broker node : cluster.nodes()) {
            node.stop();
            load.awaitProgress();
            node.start();
            load.awaitInSync();
          }
          Broker leader = cluster.node(1);
          leader.kill();
          load.awaitProgress();
          leader.start();
          load.awaitInSync();
          load.endProducers();
          kcat.endProducer();
          kcat.endConsumer(load.readBack());
          check(load, load.endConsumersAndCheck());
        }
      }
    }
  }

  @Test
  void nothingIsLostWhenNodesAreKilledPausedAndCutOff() throws Exception {
    if (Need.NETWORK_NAMESPACES.isMet()) {
      try (var hosts = NetworkNamespaces.create(NODES)) {
        chaos("network", hosts, Optional.of(hosts));
      }
    } else {
      chaos("processes", Hosts.LOOPBACK, Optional.empty()); // NetworkNamespacesIT is skipped.
    }
  }

  private void chaos(String name, Hosts hosts, Optional<NetworkNamespaces> network)
      throws Exception {
    try (var cluster = Cluster.combined(NODES, settings(name), PROCESS, hosts)) {
      cluster.start();
      try (var load =
              new ReplicatedLoad(cluster.bootstrap(), name, List.of("none", "lz4", "zstd"));
          var nemesis = new Nemesis(cluster, network, load, new Random(seed))) {
        load.start();
        load.awaitProgress();
        int numFaults = nemesis.numEssentials() + RANDOM_FAULTS;
        for (int strikes = 1; strikes <= numFaults; strikes++) {
          long struck = System.nanoTime();
          String fault = nemesis.strike();
          load.awaitProgress();
          load.checkCommits();
          System.out.printf("%6d ms %s%n", (System.nanoTime() - struck) / 1_000_000, fault);

          if (strikes % 2 == 0) {
            load.awaitInSync(); // Otherwise the next fault meets a partition with two replicas.
          }
        }
        load.awaitInSync();
        List<String> found = load.endAndCheck();
        System.out.println(
            name
                + ": "
                + numFaults
                + " faults, "
                + load.history().acknowledgements()
                + " records acknowledged, surfaced "
                + load.history().surfaced());
        check(load, found);
        cluster.stop();
        assertEquals(List.of(), ReplicaLogs.differences(cluster, name, ReplicatedLoad.PARTITIONS));
      }
    }
  }

  private void check(ReplicatedLoad load, List<String> found) {
    List<String> first = found.stream().limit(20).toList();
    assertEquals(List.of(), first, () -> "seed " + seed);
    assertEquals(List.of(), load.history().surfaced(), () -> "seed " + seed);
  }
}
