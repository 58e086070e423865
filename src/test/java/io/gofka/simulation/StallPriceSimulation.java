package io.gofka.simulation;

import io.gofka.common.ErrorCode;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.support.Requests;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Judges what the fencing of stalled disks costs. One of three brokers has a stalled disk, and
 * nothing else goes wrong. That broker leads a topic with one replica, a replicated topic, and a
 * replicated topic with fsync. Consecutive seeds take the kinds of stalls in turn.
 */
final class StallPriceSimulation {
  private static final String SINGLE = "single";
  private static final String REPLICATED = "replicated";
  private static final String SYNCED = "synced";
  private static final List<String> TOPICS = List.of(SINGLE, REPLICATED, SYNCED);
  private static final int STEPS_PER_SESSION = 10;

  /** A session has 20 ticks of the disk's watch, which are seconds in a node. */
  private enum Stall {
    SLOW_SYNCS,
    SLOW_SYNCS_THAT_A_PRODUCER_AWAITS,
    SLOW_WRITES,
    ENDLESS_SYNCS,
    ENDLESS_WRITES
  }

  record Result(Optional<Violation> violation, String trace) implements SeedResult {}

  private final World world;
  private final SequenceWorkload cluster;
  private final SimulatedBroker stalled;
  private final Set<String> acknowledged = new HashSet<>();

  private StallPriceSimulation(SequenceWorkload cluster) {
    this.world = cluster.cluster().world();
    this.cluster = cluster;
    this.stalled = cluster.replica((int) world.between(0, 2));
  }

  static Result run(long seed, boolean tracing) {
    Stall stall = Stall.values()[Math.floorMod(seed, Stall.values().length)];
    World world = new World(seed, tracing);
    Cluster cluster = new Cluster(world, FaultMix.calmBrokers(), SequenceWorkload::new);
    SequenceWorkload workload = (SequenceWorkload) cluster.workload();
    try {
      workload.stalls().watch();
      workload.streams().stopHiccups(); // A pause of the network would count against the disk.
      cluster.nodes().forEach(SimulatedNode::start);
      workload.start();
      new StallPriceSimulation(workload).run(stall);
      return new Result(Optional.empty(), world.lastTrace());
    } catch (RuntimeException found) {
      return new Result(
          Optional.of(new Violation(stall.name(), found.getMessage(), found)), world.lastTrace());
    }
  }

  private void run(Stall stall) {
    createTopics();
    cluster.passSessions(world.between(0, 100) / 100.0);
    int sessions = (int) world.between(9, 12);
    long endMicros = world.nowMicros() + sessions * cluster.sessionTimeoutMs() * World.MILLIS;
    DiskStalls disks = cluster.stalls();
    switch (stall) {
      case SLOW_SYNCS -> {
        disks.slowSyncs(stalled, sessions, world.between(16, 100));
        requireNoPause(sessions + 1);
      }
      case SLOW_SYNCS_THAT_A_PRODUCER_AWAITS -> {
        disks.slowSyncs(stalled, sessions, world.between(20, 100));
        write(SYNCED);
        requireSuccessorsWithin(2);
      }
      case SLOW_WRITES -> {
        disks.crawl(stalled, sessions);
        for (int step = 0; step < sessions * STEPS_PER_SESSION; step++) {
          TOPICS.forEach(this::write);
          stepWithTheOnlyReplicaAsLeader();
        }
      }
      case ENDLESS_SYNCS -> {
        disks.slowSyncs(stalled, sessions, Integer.MAX_VALUE);
        requireNoPause(5);
        requireSuccessorsWithin(3);
      }
      case ENDLESS_WRITES -> {
        disks.hang(stalled, sessions);
        requireSuccessorsWithin(2);
      }
    }
    world.runUntil(Math.max(world.nowMicros(), endMicros));
    disks.requireEndOfAlerts();
    awaitFullService();
  }

  private void createTopics() {
    int id = cluster.idOf(stalled);
    Integer[] all =
        cluster.knownIds().stream()
            .sorted(Comparator.comparing(other -> other != id))
            .toArray(Integer[]::new);
    create(SINGLE, Map.of("gofka.durability", "os"), id);
    create(REPLICATED, Map.of("min.insync.replicas", "2", "gofka.durability", "os"), all);
    create(SYNCED, Map.of("min.insync.replicas", "2", "gofka.durability", "fsync"), all);
    awaitFullService();
  }

  private void create(String topic, Map<String, String> configs, Integer... replicas) {
    cluster
        .dataClients()
        .createTopic(
            Requests.topic(topic, -1, -1, configs).assignments(List.of(Requests.on(0, replicas))));
    cluster.await("the topic " + topic, () -> cluster.topic(topic).isPresent());
  }

  /** Nobody has to help. */
  private void awaitFullService() {
    for (String topic : TOPICS) {
      cluster.await(
          "a leader and a full ISR for " + topic,
          () ->
              state(topic).hasLeader()
                  && state(topic).isr().size() == state(topic).replicas().size());
      awaitWrite(topic);
    }
  }

  private void requireNoPause(int sessions) {
    for (int step = 0; step < sessions * STEPS_PER_SESSION; step++) {
      acknowledged.clear();
      write(SINGLE);
      write(REPLICATED);
      stepWithTheOnlyReplicaAsLeader();
      if (!acknowledged.containsAll(List.of(SINGLE, REPLICATED))) {
        throw new Violation(
            "slow syncs pause no write that needs no sync", "acknowledged: " + acknowledged);
      }
    }
  }

  private void stepWithTheOnlyReplicaAsLeader() {
    cluster.passSessions(1.0 / STEPS_PER_SESSION);
    if (!state(SINGLE).hasLeader() || !stalled.hasLease()) {
      throw new Violation(
          "a partition's only replica leads while it can write", state(SINGLE).toString());
    }
  }

  private void requireSuccessorsWithin(int sessions) {
    cluster.passSessions(sessions);
    for (String topic : List.of(REPLICATED, SYNCED)) {
      if (state(topic).leader() == cluster.idOf(stalled)) {
        throw new Violation("a leader whose disk hangs is replaced", topic + ": " + state(topic));
      }
      awaitWrite(topic);
    }
  }

  private void awaitWrite(String topic) {
    acknowledged.remove(topic);
    cluster.await(
        "a write to " + topic,
        () -> {
          write(topic);
          cluster.passSessions(1.0 / STEPS_PER_SESSION);
          return acknowledged.contains(topic);
        });
  }

  /** With {@code acks=all}; doesn't wait for the answer. */
  private void write(String name) {
    TopicImage topic = cluster.topic(name).orElseThrow();
    ByteBuf batch =
        new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT)
            .add(stalled.timestampMs(), Optional.empty(), Optional.of(Batches.utf8("v")))
            .build();
    var request =
        new AppendRecords(
            List.of(
                new AppendRecords.PartitionAppend(
                    topic.partition(0), Unpooled.copiedBuffer(batch))),
            AppendRecords.Origin.CLIENT,
            (short) -1,
            (int) cluster.sessionTimeoutMs());
    batch.release();
    cluster
        .broker(state(name).leader())
        .flatMap(cluster::replicas)
        .ifPresent(
            leader ->
                leader
                    .shard()
                    .append(
                        request,
                        results -> {
                          if (results.get(0).error() == ErrorCode.NONE) {
                            acknowledged.add(name);
                          }
                        }));
  }

  private PartitionImage state(String topic) {
    return cluster.topic(topic).orElseThrow().partitions().get(0);
  }
}
