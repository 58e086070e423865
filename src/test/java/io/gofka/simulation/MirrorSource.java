package io.gofka.simulation;

import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.SimulatedSource;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.GroupView.Offset;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.PlannedPromotion;
import io.gofka.mirror.plan.SourceView;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The cluster that a mirror copies: a topic with retention, a compacted one, and a group that reads
 * both. Each seed has some of its faults.
 */
final class MirrorSource {
  static final String EVENTS = "events";
  static final String TABLE = "table";
  static final String GROUP = "readers";
  static final String CLUSTER_ID = "source";

  private static final long BEYOND_A_SEGMENT = 1L << 31;
  private static final int MAX_PARTITIONS = 3;

  private enum Fault {
    ELECTION,
    TRUNCATION,
    DELETION,
    LEAP,
    RECREATION,
    GROWTH,
    OUTAGE,
    OUTAGE_FOR_ONE
  }

  private final MirrorWorkload workload;
  private final World world;
  private final Random random;
  private final List<Fault> faults = new ArrayList<>();
  private final Map<String, UUID> ids = new TreeMap<>();

  /** Also of deleted topics. */
  private final Map<UUID, List<SimulatedSource>> partitions = new HashMap<>();

  private final Map<TopicPartition, Offset> offsets = new TreeMap<>();
  private final Map<SimulatedBroker, Long> awayUntil = new HashMap<>();
  private final String segmentBytes;
  private final long deleteRetentionMs;
  private boolean isQuiet;
  private boolean isGone;
  private long changes;

  MirrorSource(MirrorWorkload workload) {
    this.workload = workload;
    this.world = workload.cluster().world();
    this.random = new Random(world.random().nextLong());
    this.deleteRetentionMs = world.chance(0.4) ? 240_000 : world.between(0, 20_000);
    this.segmentBytes = world.chance(0.7) ? "900" : "1000000";
    for (Fault fault : Fault.values()) {
      boolean stops = fault == Fault.TRUNCATION || fault == Fault.RECREATION;
      if (fault == Fault.ELECTION || world.chance(stops ? 0.2 : 0.6)) {
        faults.add(fault);
      }
    }
    create(EVENTS);
    create(TABLE);
    // Not both in one seed: the invariants know a divergence by a copied batch that the source has
    // lost, and a gap at the end has no batch.
    if (!faults.contains(Fault.TRUNCATION)) {
      current(TABLE).get(0).cleanLastBatch();
    }
  }

  private void create(String topic) {
    UUID id = new UUID(1, partitions.size());
    ids.put(topic, id);
    partitions.put(id, new ArrayList<>());
    offsets.keySet().removeIf(partition -> partition.topic().equals(topic));
    for (int i = topic.equals(TABLE) ? 1 : 2; i > 0; i--) {
      partitions.get(id).add(new SimulatedSource(random, id));
    }
  }

  void start() {
    workload.repeat(150 * World.MILLIS, () -> change(this::write));
    workload.repeat(400 * World.MILLIS, () -> change(this::commit));
    workload.repeat(world.between(500, 3_000) * World.MILLIS, this::strike);
    workload.repeat(
        700 * World.MILLIS,
        () -> current(TABLE).get(0).compact(workload.mirrorMs(), deleteRetentionMs));
  }

  /** The programs end their transactions, and stop. */
  void becomeQuiet() {
    change(
        topic ->
            ids.keySet().forEach(each -> current(each).forEach(SimulatedSource::endTransactions)));
    isQuiet = true;
  }

  long deleteRetentionMs() {
    return deleteRetentionMs;
  }

  void vanish() {
    isGone = true;
  }

  /** Grows with everything that a quiet source doesn't do. */
  long changes() {
    return changes;
  }

  private void change(Consumer<String> ofTopic) {
    if (!isQuiet && !isGone) {
      changes++;
      ofTopic.accept(world.chance(0.5) ? EVENTS : TABLE);
    }
  }

  private SimulatedSource any(String topic) {
    return current(topic).get(random.nextInt(current(topic).size()));
  }

  /** In a compacted topic, only the producer tells two batches with equal offsets apart. */
  private void write(String topic) {
    any(topic).produce(topic.equals(TABLE) && faults.contains(Fault.TRUNCATION));
  }

  private void commit(String topic) {
    SimulatedSource read = any(topic);
    offsets.put(
        new TopicPartition(topic, current(topic).indexOf(read)),
        new Offset(read.logEndOffset(), "m" + changes));
  }

  private void strike() {
    if (workload.isHealed()) {
      return;
    }
    Fault fault = faults.get(random.nextInt(faults.size()));
    world.trace("*** source: " + fault);
    long untilMicros =
        world.nowMicros() + world.between(1, world.chance(0.5) ? 12_000 : 2_000) * World.MILLIS;
    switch (fault) {
      case ELECTION -> elect(any(world.chance(0.5) ? EVENTS : TABLE), SimulatedSource::elect);
      case TRUNCATION -> change(this::truncate);
      case DELETION -> any(world.chance(0.8) ? EVENTS : TABLE).deleteRecords();
      case LEAP -> change(this::leap);
      case RECREATION -> change(this::create);
      case GROWTH -> change(topic -> grow());
      case OUTAGE -> workload.brokers().forEach(broker -> awayUntil.put(broker, untilMicros));
      case OUTAGE_FOR_ONE -> awayUntil.put(workload.anyBroker(), untilMicros);
    }
  }

  private void elect(SimulatedSource partition, Consumer<SimulatedSource> election) {
    election.accept(partition);
    world.after(world.about(200 * World.MILLIS), partition::settle);
  }

  /** The new leader may pass the old end before the mirror asks again. */
  private void truncate(String topic) {
    SimulatedSource partition = any(topic);
    elect(partition, SimulatedSource::truncate);
    for (int left = random.nextInt(6); left > 0; left--) {
      partition.produce(true);
    }
  }

  /** Records that nobody could copy: compaction has removed them, or retention with all before. */
  private void leap(String topic) {
    SimulatedSource partition = any(topic);
    long offsets = world.between(1, 100) + (world.chance(0.5) ? BEYOND_A_SEGMENT : 0);
    long start = partition.logEndOffset() + offsets;
    partition.leap(offsets);
    if (topic.equals(EVENTS)) {
      partition.deleteBefore(start);
    }
  }

  private void grow() {
    if (current(EVENTS).size() < MAX_PARTITIONS) {
      current(EVENTS).add(new SimulatedSource(random, ids.get(EVENTS)));
    }
  }

  // ---- what it answers

  <R> Future<R> ask(SimulatedBroker from, Supplier<R> question) {
    return workload
        .calls()
        .ask(
            from,
            workload.dataClients().machine(),
            () -> {
              boolean isAway =
                  !workload.isHealed() && world.nowMicros() < awayUntil.getOrDefault(from, 0L);
              return isGone || isAway
                  ? Future.failedFuture(new Calls.Refused("the source"))
                  : Future.succeededFuture(question.get());
            },
            workload.sessionTimeoutMs());
  }

  List<SimulatedSource> current(String topic) {
    return partitions.get(ids.get(topic));
  }

  SimulatedSource partition(UUID topicId, int index) {
    return partitions.get(topicId).get(index);
  }

  boolean has(UUID topicId) {
    return ids.containsValue(topicId);
  }

  Map<TopicPartition, Offset> offsets() {
    return Map.copyOf(offsets);
  }

  SourceView view() {
    Map<String, Listing<SourceView.Topic>> topics = new TreeMap<>();
    ids.forEach(
        (name, id) -> {
          Map<String, String> settings =
              Map.of(
                  "cleanup.policy",
                  name.equals(TABLE) ? "compact,delete" : "delete",
                  "delete.retention.ms",
                  String.valueOf(deleteRetentionMs),
                  "min.cleanable.dirty.ratio",
                  "0",
                  "internal.segment.bytes",
                  segmentBytes);
          var listed = Listing.of(new SourceView.Settings(settings, settings.keySet()));
          topics.put(name, Listing.of(new SourceView.Topic(id, current(name).size(), 3, listed)));
        });
    GroupView group = new GroupView(isQuiet ? 0 : 1, Set.of(), offsets());
    return new SourceView(
        CLUSTER_ID, topics, Listing.of(Map.of(GROUP, group)), Listing.of(List.of()));
  }

  /** Without the partitions whose new leader doesn't know its high watermark yet. */
  Map<TopicPartition, PlannedPromotion.End> ends() {
    Map<TopicPartition, PlannedPromotion.End> ends = new TreeMap<>();
    for (String topic : ids.keySet()) {
      for (SimulatedSource each : current(topic)) {
        TopicPartition name = new TopicPartition(topic, current(topic).indexOf(each));
        each.latest()
            .ifPresent(
                end -> ends.put(name, new PlannedPromotion.End(end, each.lastStableOffset())));
      }
    }
    return ends;
  }
}
