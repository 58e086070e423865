package io.gofka.simulation.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.raft.Snapshot;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.ToRecord;
import io.gofka.metadata.recovery.Finding;
import io.gofka.metadata.recovery.Inspection;
import io.gofka.metadata.recovery.MetadataExport;
import io.gofka.metadata.recovery.RecoveryFiles;
import io.gofka.metadata.recovery.RecoveryPlan;
import io.gofka.metadata.recovery.RecoveryPlanner;
import io.gofka.node.recovery.FileNodeRecovery;
import io.gofka.platform.config.BrokerLogKeys;
import io.gofka.platform.config.ConfigResource;
import io.gofka.simulation.recovery.ModelNode.Entry;
import io.gofka.simulation.recovery.ModelNode.Replica;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One seed: a cluster runs, loses its quorum and is recovered, several times in a row. With the
 * quorum, it may lose disks or folders, or get some or all logs from a backup.
 *
 * <p>Disks fail only in a disaster: with a quorum, that is a matter of elections, which the
 * simulations of replication cover. Lost disks are replaced, because a node that stays away has no
 * logs either. Tiered topics are recovered in {@code CopiesSimulationTest}.
 */
final class RecoverySimulation implements Clock {
  private static final int DISASTERS = 3;
  private static final String UNCLEAN = "unclean.leader.election.enable";

  private final SplittableRandom random;
  private final List<ModelNode> nodes = new ArrayList<>();
  private final ModelCluster cluster;

  /** How often each situation was reached. */
  private final Map<String, Integer> reached = new TreeMap<>();

  private long timestampMs = 1_700_000_000_000L;
  private Optional<Snapshot> snapshot = Optional.empty();
  private byte[] export;
  private Map<TopicIdPartition, List<Entry>> acknowledgedAtBackup;

  /** The brokers that have lost records in the last disaster, but have kept their directories. */
  private final Set<ModelNode> shortened = new HashSet<>();

  /** The logs of each partition after the last disaster. */
  private final Map<TopicIdPartition, List<List<Entry>>> survivingLogs = new HashMap<>();

  /** The state and the logs of each partition at the last disaster, for failures. */
  private final Map<TopicIdPartition, String> before = new HashMap<>();

  private RecoverySimulation(long seed) {
    random = new SplittableRandom(seed);
    boolean isCombined = random.nextBoolean();
    int count = (isCombined ? 3 : 6) + random.nextInt(3);
    for (int id = 1; id <= count; id++) {
      nodes.add(
          new ModelNode(
              id, id > 3 ? "broker" : isCombined ? "broker,controller" : "controller", this));
    }
    cluster = new ModelCluster(nodes, random, this);
  }

  static Map<String, Integer> run(long seed) {
    var simulation = new RecoverySimulation(seed);
    try {
      simulation.run();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    return simulation.reached;
  }

  @Override
  public long nowMs() {
    return timestampMs;
  }

  @Override
  public long timestampMs() {
    return timestampMs;
  }

  private void reach(Object situation, int times) {
    reached.merge(situation.toString(), times, Integer::sum);
  }

  private void run() throws IOException {
    // A fourth broker joins during the run, perhaps after the export.
    int first = nodes.get(0).isBroker() ? 3 : 6;
    for (ModelNode node : nodes.subList(0, first)) {
      cluster.start(node);
    }
    for (int i = 0; i < DISASTERS; i++) {
      operate();
      Set<ModelNode> emptied = strike();
      recover(emptied);
    }
  }

  /** Later disasters may have only the export from before the first. */
  private void operate() throws IOException {
    int steps = random.nextInt(50, 500);
    int exportAt = export == null || random.nextBoolean() ? random.nextInt(steps) : -1;
    int backupAt = random.nextInt(steps);
    for (int step = 0; step < steps; step++) {
      if (step == backupAt) {
        nodes.forEach(ModelNode::backUpLogs);
        acknowledgedAtBackup = new HashMap<>(cluster.acknowledged);
      }
      timestampMs += 1_000;
      if (step == exportAt) {
        boolean allowsUnclean = random.nextInt(4) == 0;
        var setting =
            ToRecord.config(ConfigResource.ALL_BROKERS, UNCLEAN, Optional.of("" + allowsUnclean));
        ClusterImage image =
            ImageUpdate.apply(cluster.image, cluster.image.metadataOffset(), List.of(setting))
                .image();
        export = RecoveryFiles.encode(new MetadataExport(image, timestampMs));
      }
      cluster.step();
    }
  }

  /** Two or three controllers lose their metadata. Returns the nodes that lose everything. */
  private Set<ModelNode> strike() throws IOException {
    shortenLogs();
    for (TopicIdPartition partition : cluster.partitions()) {
      var text = new StringBuilder(partition.topicId() + " " + cluster.state(partition));
      for (ModelNode node : nodes) {
        node.replicas.forEach(
            (id, replica) -> {
              if (id.topic().equals(partition.topic()) && !replica.entries.isEmpty()) {
                text.append("\n%s %s %s %s".formatted(node.name(), id, id.topicId(), replica));
              }
            });
      }
      before.put(partition, text.toString());
    }
    int survivor = random.nextInt(5);
    boolean keepsCopies = random.nextBoolean();
    for (ModelNode node : nodes) {
      node.isUp = false;
      if (!node.disk("").isFolder("metadata")) {
        continue; // It has never been started.
      }
      int end = random.nextInt(cluster.entries.size()) + 1;
      if (node.isController() && node.id == survivor) {
        node.storeLog(snapshot, cluster.entries.subList(0, end), cluster.term);
      } else if (!node.isController() && keepsCopies) {
        var copy =
            new MetadataExport(cluster.images.get(end - 1), cluster.timestampsMs.get(end - 1));
        node.disk("metadata").replace(MetadataExport.COPY, RecoveryFiles.encode(copy));
      } else {
        node.loseMetadata();
      }
      if (node.isBroker()) {
        node.storeReplicas();
      }
    }
    Set<ModelNode> emptied = new LinkedHashSet<>();
    for (int count = List.of(0, 0, 0, 1, 1, 2).get(random.nextInt(6)); count > 0; count--) {
      emptied.add(nodes.get(random.nextInt(nodes.size())));
    }
    emptied.forEach(ModelNode::loseEverything);
    survivingLogs.clear();
    for (ModelNode node : nodes) {
      node.replicas.forEach(
          (partition, replica) ->
              survivingLogs
                  .computeIfAbsent(partition, key -> new ArrayList<>())
                  .add(List.copyOf(replica.entries)));
    }
    return emptied;
  }

  private void shortenLogs() {
    shortened.clear();
    List<ModelNode> brokers = nodes.stream().filter(ModelNode::isBroker).toList();
    ModelNode broker = brokers.get(random.nextInt(brokers.size()));
    switch (random.nextInt(8)) {
      case 0 -> {
        reach("backup", 1);
        brokers.forEach(ModelNode::rollBackLogs);
        shortened.addAll(brokers);
        cluster.acknowledged.clear();
        cluster.acknowledged.putAll(acknowledgedAtBackup);
      }
      case 1 -> {
        reach("rolled back", 1);
        broker.rollBackLogs();
        shortened.add(broker);
      }
      case 2 -> {
        reach("lost folders", 1);
        broker.replicas.keySet().removeIf(partition -> random.nextBoolean());
        shortened.add(broker);
      }
      default -> {}
    }
  }

  private void recover(Set<ModelNode> emptied) throws IOException {
    List<Inspection> inspections = new ArrayList<>();
    for (ModelNode node : nodes) {
      try (FileNodeRecovery disks = node.lock()) {
        inspections.add(
            RecoveryFiles.inspection(node.name(), RecoveryFiles.encode(disks.inspect())));
      }
    }
    var planner =
        new RecoveryPlanner(
            inspections,
            Map.of("export", RecoveryFiles.export("export", export)),
            Set.of(),
            random);
    RecoveryPlan plan =
        RecoveryFiles.plan("plan", RecoveryFiles.encode(planner.plan(Optional.empty())));
    assertEquals(List.of(), plan.image().deletedTopicIds(), "brokers would delete these logs");
    plan.findings().forEach((finding, subjects) -> reach(finding, subjects.size()));
    reach("from " + plan.source().split(" ", -1)[1], 1);

    Map<TopicIdPartition, List<Entry>> promised = new HashMap<>(cluster.acknowledged);
    // The user has deleted these topics.
    promised.keySet().removeIf(partition -> !cluster.exists(partition));
    Map<TopicIdPartition, List<List<Entry>>> strays = new HashMap<>();
    for (ModelNode node : nodes) {
      carryOut(node, plan);
      for (var replica : List.copyOf(node.replicas.entrySet())) {
        TopicIdPartition partition = replica.getKey();
        if (!node.disk("logs").isFolder(partition.toString())) {
          strays
              .computeIfAbsent(partition, key -> new ArrayList<>())
              .add(replica.getValue().entries);
        }
      }
      node.replicas
          .keySet()
          .removeIf(partition -> !node.disk("logs").isFolder(partition.toString()));
    }
    snapshot = Optional.of(plan.snapshot());
    cluster.continueFrom(snapshot.get());
    startAll();
    long lostBrokers = emptied.stream().filter(ModelNode::isBroker).count();
    promised.forEach((partition, records) -> check(plan, partition, records, strays, lostBrokers));
    cluster.configure(UNCLEAN, Optional.empty());
    cluster.configure(BrokerLogKeys.GOFKA_RECOVERY_HOLD.name(), Optional.empty());
  }

  /** The command is killed at random points, with a power failure, until it gets through. */
  private void carryOut(ModelNode node, RecoveryPlan plan) throws IOException {
    List<Long> segments = node.segmentSizes();
    while (true) {
      int[] changesLeft = {Integer.MAX_VALUE};
      try (FileNodeRecovery disks = node.lockUntil(changesLeft)) {
        if (disks.isRecovered(plan)) {
          break;
        }
        disks.check(plan);
        changesLeft[0] = random.nextInt(40);
        disks.recover(plan);
      } catch (ModelNode.Killed killed) {
        reach("killed", 1);
      }
      if (random.nextBoolean()) {
        node.losePower();
      }
      requireOldOrNewOrRefusing(node, plan);
    }
    assertEquals(segments, node.segmentSizes(), "no log is deleted");
  }

  private static void requireOldOrNewOrRefusing(ModelNode node, RecoveryPlan plan)
      throws IOException {
    if (!node.refusesToStart()) {
      try (FileNodeRecovery disks = node.lock()) {
        if (!disks.isRecovered(plan)) {
          assertEquals(plan.nodes().get(node.name()).digest(), disks.inspect().digest());
        }
      }
    }
  }

  /** In any order; followers copy from whoever is elected, before the next broker starts. */
  private void startAll() throws IOException {
    List<ModelNode> stopped = new ArrayList<>(nodes);
    while (!stopped.isEmpty()) {
      ModelNode node = stopped.remove(random.nextInt(stopped.size()));
      cluster.start(node);
      if (node.isBroker()) {
        cluster.allocateProducerIds(node);
      }
      for (TopicIdPartition partition : cluster.partitions()) {
        cluster.state(partition).replicas().forEach(id -> cluster.copy(partition, id, 100_000));
      }
    }
    cluster.acknowledged.clear();
    for (TopicIdPartition partition : cluster.partitions()) {
      PartitionImage state = cluster.state(partition);
      assertEquals(
          Set.copyOf(state.replicas()), Set.copyOf(state.isr()), partition + " is in sync");
      cluster.copy(partition, state.leader(), 0);
    }
  }

  private void check(
      RecoveryPlan plan,
      TopicIdPartition partition,
      List<Entry> records,
      Map<TopicIdPartition, List<List<Entry>>> strays,
      long lostBrokers) {
    List<Entry> served = List.of();
    if (cluster.exists(partition)) {
      served =
          cluster
              .node(cluster.state(partition).leader())
              .replicas
              .getOrDefault(partition, new Replica())
              .entries;
    }
    if (beginsWith(served, records)) {
      reach("records", records.size());
    } else if (strays.getOrDefault(partition, List.of()).stream()
        .anyMatch(log -> beginsWith(log, records))) {
      reach("only in a stray folder", 1);
      // Without all logs, the number of replicas may speak for the other branch.
      assertTrue(
          lostBrokers > 0 || !shortened.isEmpty(),
          () ->
              "%s has %s in a stray folder only%n%s"
                  .formatted(partition, records, before.get(partition)));
    } else {
      reach("lost", 1);
      assertFalse(
          survivingLogs.getOrDefault(partition, List.of()).stream()
              .anyMatch(log -> beginsWith(log, records)),
          () ->
              "%s has lost %s%n%s%n%s"
                  .formatted(partition, records, before.get(partition), plan.findings()));
      boolean isAnnounced =
          Stream.of(Finding.RECORDS_AT_RISK, Finding.AT_RISK_IF_MOVED)
              .anyMatch(
                  risk ->
                      plan.findings().getOrDefault(risk, List.of()).contains(partition.toString()));
      // A plan can't see a shortened log, nor a partition that is neither in the metadata nor on a
      // disk.
      // With one lost broker, an unclean restart and a move have left one copy, which no plan
      // knows.
      assertTrue(
          isAnnounced || !shortened.isEmpty() || lostBrokers < 2 || !cluster.exists(partition),
          "the plan doesn't announce the loss in " + partition);
    }
  }

  private static boolean beginsWith(List<Entry> log, List<Entry> records) {
    return log.size() >= records.size() && log.subList(0, records.size()).equals(records);
  }
}
