package io.gofka.simulation;

import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.KeyValues;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.log.shard.SimulatedShard.Standing;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.support.Requests;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A compacted partition among the faults of {@link ReplicationWorkload} and reassignments: values,
 * tombstones and transactions are written to whoever leads, and each replica compacts on its own.
 * Tombstones and markers expire sooner than a replica may be away. Some seeds allow unclean
 * elections.
 */
final class CompactionWorkload extends ReplicationWorkload {
  private static final String TABLE = "table";
  private static final int PRODUCERS = 2;

  /**
   * Logs that end at the same place must give the same table.
   *
   * @param leaderEpoch 0 without unclean elections: only those change what was committed
   */
  private record Place(int leaderEpoch, long endOffset) {}

  private record Table(KeyValues content, long lastStableOffset) {}

  private record Seen(String broker, Table table) {}

  private final World world;
  private final boolean uncleanElections;
  private final long deleteRetentionMs;
  private final int keys;
  private final double tombstoneShare;
  private final double transactionShare;
  private final Map<Place, Seen> tables = new HashMap<>();
  private final Map<SimulatedBroker, Place> compared = new HashMap<>();
  private final Set<String> givenUpKeys = new HashSet<>();
  private final List<OffsetRange> givenUp = new ArrayList<>();
  private long committedEnd;
  private int nextValue;
  private int comparisons;

  CompactionWorkload(Cluster cluster) {
    super(cluster);
    this.world = cluster.world();
    this.uncleanElections = world.chance(0.4);
    this.deleteRetentionMs = world.between(0, sessionTimeoutMs());
    // Some seeds have only one kind or none, since each expiry also protects what is before it.
    long kinds = world.between(0, 2);
    boolean onlyValues = uncleanElections && world.chance(0.5);
    this.tombstoneShare = onlyValues || kinds == 0 ? 0 : 0.35;
    this.transactionShare = onlyValues || kinds == 1 ? 0 : 0.3;
    // With few keys, new values soon hide a difference between replicas.
    this.keys = !onlyValues && world.chance(0.5) ? 25 : 120;
    watchOnly(Map.of(TABLE, List.of()));
  }

  /** How often a replica's table was compared with that of another broker. */
  int comparisons() {
    return comparisons;
  }

  TopicImage table() {
    return topic(TABLE).orElseThrow();
  }

  @Override
  long committedEnd(TopicIdPartition partition) {
    return committedEnd;
  }

  @Override
  void startClients() {
    Map<String, String> configs = new HashMap<>(topicConfigs());
    configs.put("cleanup.policy", "compact");
    configs.put("internal.segment.bytes", "600");
    configs.put("min.cleanable.dirty.ratio", "0");
    configs.put("delete.retention.ms", String.valueOf(deleteRetentionMs));
    if (uncleanElections) {
      configs.put("unclean.leader.election.enable", "true");
      configs.put("min.insync.replicas", "1");
    }
    dataClients().createTopic(Requests.topic(TABLE, 1, 3, configs));
    new DataAdmin(dataClients(), Set.of(TABLE)).start();
  }

  @Override
  void onLogsOpened(SimulatedBroker broker) {
    repeat(broker, 20, (shard, partition) -> write(broker, shard, partition));
    repeat(
        broker,
        3,
        (shard, partition) -> {
          compared.remove(broker); // The previous round may have changed its table.
          shard.clean(partition);
        });
  }

  private interface Step {
    void on(SimulatedShard shard, TopicIdPartition partition);
  }

  /** Until the broker's process ends, or the clients stop. */
  private void repeat(SimulatedBroker broker, int timesPerSession, Step step) {
    broker.afterwards(
        world.about(sessionTimeoutMs() * World.MILLIS / timesPerSession),
        () -> {
          if (!dataClients().isStopped()) {
            replicas(broker)
                .ifPresent(
                    here -> topic(TABLE).ifPresent(t -> step.on(here.shard(), t.partition(0))));
            repeat(broker, timesPerSession, step);
          }
        });
  }

  private void write(SimulatedBroker broker, SimulatedShard shard, TopicIdPartition partition) {
    if (shard.leadsInEpoch(partition) < 0) {
      return;
    }
    long producerId = world.between(1, PRODUCERS);
    if (world.chance(transactionShare)) {
      EndTxnMarker.Type type =
          world.chance(0.5) ? EndTxnMarker.Type.COMMIT : EndTxnMarker.Type.ABORT;
      mark(shard, partition, producerId, type);
      return;
    }
    RecordBatchBuilder builder = new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT);
    for (long left = world.between(1, 2); left > 0; left--) {
      builder.add(
          broker.timestampMs(),
          Optional.of(Batches.utf8("k" + world.between(1, keys))),
          world.chance(tombstoneShare)
              ? Optional.empty()
              : Optional.of(Batches.utf8("v" + nextValue++)));
    }
    if (world.chance(transactionShare)) {
      builder.producer(producerId, (short) 0, RecordBatch.NO_SEQUENCE).transactional();
    }
    append(shard, partition, builder);
  }

  private static void mark(
      SimulatedShard shard, TopicIdPartition partition, long producerId, EndTxnMarker.Type type) {
    var marker = new PartitionMarker(partition, producerId, (short) 0, MarkerEpoch.SAME, 0, type);
    shard.writeMarkers(new WriteTransactionMarkers(List.of(marker)), written -> {});
  }

  private static void append(
      SimulatedShard shard, TopicIdPartition partition, RecordBatchBuilder builder) {
    ByteBuf built = builder.build();
    PartitionAppend append = new PartitionAppend(partition, Unpooled.copiedBuffer(built));
    built.release();
    shard.append(
        new AppendRecords(List.of(append), Origin.COORDINATOR, (short) 1, 1_000), results -> {});
  }

  // ---- what goes wrong

  @Override
  boolean mayLoseLastCopies() {
    return uncleanElections;
  }

  /**
   * Besides the usual faults, one broker can't reach the others for long. With unclean elections,
   * it is then the only one that the controllers hear, about when it can copy from the others
   * again.
   */
  @Override
  void strike() {
    if (isHealed() || world.chance(0.6)) {
      super.strike();
      return;
    }
    strikeSoon();
    SimulatedBroker away = brokers().get((int) world.between(0, brokers().size() - 1));
    long session = sessionTimeoutMs() * World.MILLIS;
    long micros = lagTimeMaxMs() * World.MILLIS + world.between(session, 4 * session);
    brokers().forEach(other -> cut(away, other, micros, true));
    if (uncleanElections) {
      world.after(
          micros - world.between(session / 2, 3 * session / 2),
          () ->
              brokers().stream()
                  .filter(other -> other != away && !isHealed())
                  .forEach(other -> cutOff(other, 3 * session, false)));
    }
  }

  /** A follower is away while a producer's last marker is written and expires. */
  private void missAnAbort() {
    TopicImage topic = topic(TABLE).orElseThrow();
    TopicIdPartition partition = topic.partition(0);
    PartitionImage state = topic.partitions().get(0);
    SimulatedBroker leader = broker(state.leader()).orElseThrow();
    SimulatedShard shard = replicas(leader).orElseThrow().shard();
    long producerId = PRODUCERS + 1;
    RecordBatchBuilder batch = new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT);
    batch.add(
        leader.timestampMs(),
        Optional.of(Batches.utf8("k1")),
        Optional.of(Batches.utf8("aborted")));
    append(
        shard,
        partition,
        batch.producer(producerId, (short) 0, RecordBatch.NO_SEQUENCE).transactional());
    passSessions(0.2);
    int followerId =
        state.replicas().stream().filter(id -> id != state.leader()).findFirst().orElseThrow();
    long awayMicros = (lagTimeMaxMs() + 5 * sessionTimeoutMs()) * World.MILLIS;
    long backAtMicros = world.nowMicros() + awayMicros;
    cut(leader, broker(followerId).orElseThrow(), awayMicros, true);
    passSessions(0.5);
    mark(shard, partition, producerId, EndTxnMarker.Type.ABORT);
    while (world.nowMicros() < backAtMicros) {
      write(leader, shard, partition);
      shard.clean(partition);
      passSessions(0.1);
    }
    new Liveness(cluster()).requireConvergence("after a missed abort");
  }

  // ---- what must hold

  /** Replicas may differ from now on in the keys that this replica has at these offsets. */
  void onGivenUp(SimulatedShard shard, OffsetRange offsets) {
    givenUp.add(offsets);
    shard.rawBatches(table().partition(0), 0).stream()
        .filter(batch -> offsets.contains(batch.lastOffset()) && !batch.isControl())
        .forEach(batch -> givenUpKeys.addAll(KeyValues.keysOf(batch)));
  }

  private boolean isGivenUp(long offset) {
    return givenUp.stream().anyMatch(range -> range.contains(offset));
  }

  private boolean areSame(Table one, Table other) {
    for (Table table : List.of(one, other)) {
      table.content().values().keySet().removeAll(givenUpKeys);
      table.content().undecided().removeIf(this::isGivenUp);
    }
    return one.content().equals(other.content())
        && (one.lastStableOffset() == other.lastStableOffset()
            || isGivenUp(Math.min(one.lastStableOffset(), other.lastStableOffset())));
  }

  @Override
  void checkLogs(SimulatedBroker broker, SimulatedShard shard) {
    TopicImage topic = topic(TABLE).orElse(null);
    Standing standing = topic == null ? null : shard.standing(topic.partition(0)).orElse(null);
    if (standing == null) {
      return;
    }
    committedEnd = Math.max(committedEnd, standing.highWatermark());
    PartitionImage state = topic.partitions().get(0);
    int id = idOf(broker);
    boolean isRegistered =
        agreed()
            .image()
            .broker(id)
            .filter(each -> each.incarnationId().equals(broker.incarnationId()))
            .isPresent();
    if (!isRegistered || !(state.isr().contains(id) || state.elr().contains(id))) {
      return;
    }
    if (!uncleanElections && standing.logEndOffset() < committedEnd) {
      throw new Violation(
          "a replica that can be elected has all committed records",
          "%s in %s has %s of %d".formatted(broker.name(), state, standing, committedEnd));
    }
    if (state.leaderRecoveryState() == LeaderRecoveryState.RECOVERING
        && standing.leadsInEpoch() != state.leaderEpoch()) {
      return; // Until it learns of its unclean election, a replica follows the previous leader.
    }
    Place place = new Place(uncleanElections ? state.leaderEpoch() : 0, standing.logEndOffset());
    if (standing.highWatermark() == standing.logEndOffset()
        && !place.equals(compared.put(broker, place))) {
      compare(broker, shard, topic.partition(0), place);
    }
  }

  private void compare(
      SimulatedBroker broker, SimulatedShard shard, TopicIdPartition partition, Place place) {
    Table table =
        new Table(KeyValues.of(shard.rawBatches(partition, 0)), shard.lastStableOffset(partition));
    Seen first = tables.computeIfAbsent(place, any -> new Seen(broker.name(), table));
    comparisons += first.broker().equals(broker.name()) ? 0 : 1;
    world.note(table.hashCode());
    if (!areSame(first.table(), table)) {
      throw new Violation(
          "replicas in sync give the same value for each key",
          "at %s, %s has %s; first was %s".formatted(place, broker.name(), table, first));
    }
  }

  /** When nothing is missing: all replicas are compared once more. */
  @Override
  void requireEqualLogs() {
    compareAll();
    if (tombstoneShare == 0) {
      missAnAbort();
      compareAll();
    }
  }

  private void compareAll() {
    compared.clear();
    brokers().forEach(this::onTouched);
  }
}
