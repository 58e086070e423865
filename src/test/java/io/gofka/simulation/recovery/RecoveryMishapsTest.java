package io.gofka.simulation.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.common.Clock;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.raft.Recovery;
import io.gofka.metadata.recovery.InspectedLog;
import io.gofka.metadata.recovery.Inspection;
import io.gofka.metadata.recovery.MetadataExport;
import io.gofka.metadata.recovery.RecoveryPlan;
import io.gofka.metadata.recovery.RecoveryPlan.NodeStep;
import io.gofka.metadata.recovery.RecoveryPlanner;
import io.gofka.node.recovery.FileNodeRecovery;
import io.gofka.platform.disk.Disk;
import io.gofka.simulation.QuietLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Situations that the random runs of {@link RecoverySimulation} don't reach. */
@ExtendWith(QuietLogs.class)
class RecoveryMishapsTest {
  private final SplittableRandom random = new SplittableRandom(1);
  private final List<ModelNode> nodes = new ArrayList<>();
  private final List<Inspection> inspections = new ArrayList<>();
  private ModelCluster cluster;
  private TopicIdPartition partition;

  @BeforeEach
  void loseTheQuorum() throws IOException {
    for (int id = 1; id <= 3; id++) {
      nodes.add(new ModelNode(id, "broker,controller", Clock.SYSTEM));
    }
    cluster = new ModelCluster(nodes, random, Clock.SYSTEM);
    for (ModelNode node : nodes) {
      cluster.start(node);
    }
    while (cluster.acknowledged.isEmpty()) {
      cluster.step();
    }
    partition = cluster.acknowledged.keySet().iterator().next();
    for (ModelNode node : nodes) {
      node.isUp = false;
      node.loseMetadata();
      node.storeReplicas();
      try (FileNodeRecovery disks = node.lock()) {
        inspections.add(disks.inspect());
      }
    }
  }

  private RecoveryPlan plan(List<Inspection> inspected) {
    var export = new MetadataExport(cluster.image, 0);
    return new RecoveryPlanner(inspected, Map.of("export", export), Set.of(), random)
        .plan(
            (folder, index) -> {
              throw new AssertionError("no topic is tiered");
            });
  }

  private static void carryOut(ModelNode node, RecoveryPlan plan) throws IOException {
    try (FileNodeRecovery disks = node.lock()) {
      disks.recover(plan);
    }
  }

  @Test
  void brokerThatLosesItsDiskAfterThePlanIsNotElected() throws IOException {
    RecoveryPlan plan = plan(inspections);
    for (ModelNode node : nodes) {
      carryOut(node, plan);
    }
    cluster.continueFrom(plan.snapshot());
    ModelNode emptied = cluster.node(cluster.state(partition).lastKnownElr().get(0));

    emptied.loseEverything();
    cluster.start(emptied);

    assertFalse(cluster.state(partition).hasLeader(), "it would truncate the other replicas");
  }

  @Test
  void divergedLogsOfATopicWithALongNameAreAllKept() throws IOException {
    ModelNode node = nodes.get(0);
    Disk logs = node.disk("logs");
    List<String> folders = List.of("t".repeat(249) + "-0", "t".repeat(249) + "-1");
    for (String folder : folders) {
      logs.createFolder(folder);
      logs.write(folder + "/records", new byte[1]);
    }
    RecoveryPlan plan = plan(inspections);
    NodeStep step = plan.nodes().get(node.name());

    carryOut(
        node,
        new RecoveryPlan(
            plan.source(),
            plan.sourceTimestampMs(),
            plan.image(),
            plan.voters(),
            new TreeMap<>(
                Map.of(node.name(), new NodeStep(step.digest(), step.directoryId(), folders))),
            plan.lostAddresses(),
            plan.findings()));

    assertEquals(2, logs.list(Disk.ROOT).stream().filter(name -> name.endsWith("-stray")).count());
  }

  @Test
  void emptyLogOfAReturnedNodeDoesNotReplaceRecordsWrittenSinceTheRecovery() {
    Recovery first = plan(inspections).recovery();
    var begunAgain =
        new InspectedLog(
            partition, 0, 0, 5, 5, List.of(new OffsetAndEpoch(0, first.leaderEpoch() + 1)));
    var emptiedByRetention = new InspectedLog(partition, 0, 100, 100, 100, List.of());

    RecoveryPlan second =
        plan(
            List.of(
                with(inspections.get(0), List.of(first), begunAgain),
                with(inspections.get(1), List.of(first), begunAgain),
                with(inspections.get(2), List.of(), emptiedByRetention)));

    var topic = second.image().topic(partition.topicId()).orElseThrow();
    assertEquals(List.of(1, 2), topic.partitions().get(partition.partition()).lastKnownElr());
  }

  private Inspection with(Inspection node, List<Recovery> recoveries, InspectedLog log) {
    return new Inspection(
        node.nodeId(),
        node.numericId(),
        node.isController(),
        node.isBroker(),
        node.address(),
        node.directoryId(),
        cluster.image.clusterId(),
        recoveries,
        node.lastTerm(),
        node.metadata(),
        node.logDirs(),
        List.of(log),
        node.unusableFolders(),
        node.settings());
  }
}
