package io.gofka.simulation;

import static io.gofka.metadata.image.TopicImage.CONSUMER_OFFSETS;
import static io.gofka.simulation.MirrorSource.EVENTS;
import static io.gofka.simulation.MirrorSource.TABLE;

import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirrorsImage;
import io.gofka.metadata.node.ProducerIdVerticle;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.mirror.MirrorsVerticle;
import io.gofka.mirror.plan.GroupView.Offset;
import io.gofka.platform.bus.Address;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.support.Requests;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * The brokers of {@link ReplicationWorkload} with a mirror of a {@link MirrorSource}, from its
 * creation until producers write to the promoted topics. Besides the usual faults, brokers crash or
 * lose their power between any two steps of a filler or a promotion, in some seeds all at once.
 */
final class MirrorWorkload extends ReplicationWorkload {
  static final String MIRROR = "old";

  /** The timers of mirrors run fast like their clock, but ticks must not fill the run. */
  private static final int TIMER_SPEED = 16;

  private static final long MIN_TIMER_MS = 50;

  /** What a run may get into. */
  enum Situation {
    LOW_ID_REFUSED,
    FILLER,
    GAP_BEYOND_A_SEGMENT,
    GAP_AT_THE_END,
    FAULT_DURING_A_FILLER,
    FAULT_DURING_THE_END,
    ENDING_DURING_A_WRITE,
    TRANSACTION_ABORTED,
    BLACKOUT_AFTER_THE_END,
    END_FALLS,
    STOPPED_AS_DIVERGED,
    STOPPED_AS_DELETED,
    UNSURE,
    DELETION_MISSED,
    MARKER_MISSED,
    ELECTED_WITH_UNCOMMITTED_BATCHES,
    TWO_MANAGERS,
    OFFSET_CAPPED,
    LATE_COMMIT,
    PLANNED_AND_COMPARED
  }

  private final World world;
  private final int clockSpeed;
  private final boolean syncs;
  private final boolean copiesUnsynced;
  private final boolean hasBlackouts;
  private final double stepFaultProbability;
  private final MirrorSource source;
  private final MirrorHistory history = new MirrorHistory(this);
  private final MirrorOperator operator;
  private final DataAdmin admin;
  private final List<MirrorProducer> producers = new ArrayList<>();
  private final Map<Situation, Integer> situations = new EnumMap<>(Situation.class);
  private int blackouts;

  /** The number of things that shards do until the next fault; 0 for none. */
  private long stepsUntilFault;

  private Situation faultSituation;

  MirrorWorkload(Cluster cluster) {
    super(cluster);
    this.world = cluster.world();
    this.clockSpeed = world.chance(0.5) ? 10 : 60;
    this.syncs = world.chance(0.25);
    this.copiesUnsynced = !syncs && world.chance(0.5);
    this.hasBlackouts = world.chance(0.5) || copiesUnsynced;
    this.stepFaultProbability = 0.25 * world.between(0, 2);
    this.source = new MirrorSource(this);
    this.admin = new DataAdmin(dataClients(), Set.of(EVENTS, TABLE));
    this.operator = new MirrorOperator(this, admin);
    watchOnly(Map.of(EVENTS, List.of(), TABLE, List.of(), CONSUMER_OFFSETS, List.of()));
  }

  MirrorSource source() {
    return source;
  }

  MirrorHistory invariants() {
    return history;
  }

  MirrorOperator operator() {
    return operator;
  }

  List<MirrorProducer> producers() {
    return producers;
  }

  Map<Situation, Integer> situations() {
    return situations;
  }

  void count(Situation situation) {
    situations.merge(situation, 1, Integer::sum);
  }

  /** The clock of the source and of all mirror code. It runs fast, so that minutes fit in a run. */
  long mirrorMs() {
    return 1 + world.nowMicros() * clockSpeed / World.MILLIS;
  }

  /** Settings for the whole cluster, since a mirror doesn't copy them. */
  Map<String, String> defaults() {
    return new TreeMap<>(
        Map.of(
            "min.insync.replicas",
            String.valueOf(minInsyncReplicas()),
            "gofka.durability",
            syncs ? "fsync" : "os"));
  }

  @Override
  boolean choosesOs() {
    return !syncs || copiesUnsynced;
  }

  /** Whether the operator sets {@code gofka.durability=os} on the mirrored topics. */
  boolean copiesUnsynced() {
    return copiesUnsynced;
  }

  /** As the controllers have agreed on them. */
  List<MirroredTopicImage> mirrored() {
    return agreed().image().mirrors().topicsOf(MIRROR);
  }

  @Override
  void startClients() {

    dataClients().createTopic(Requests.topic(CONSUMER_OFFSETS, 1, 3, topicConfigs()));
    for (int i = 0; i < 4; i++) {
      producers.add(
          new MirrorProducer(
              this,
              i < 2
                  ? new TopicPartition(EVENTS, i)
                  : new TopicPartition(i == 2 ? TABLE : EVENTS, 0),
              i));
    }
    producers.forEach(MirrorProducer::start);
    source.start();
    operator.start();
    admin.start();
    repeat(
        100 * World.MILLIS,
        () -> {
          SimulatedBroker broker = anyBroker();
          broker.afterwards(
              0,
              () ->
                  replicas(broker)
                      .ifPresent(
                          here ->
                              topic(TABLE).ifPresent(it -> here.shard().clean(it.partition(0)))));
        });
  }

  @Override
  void onLogsOpened(SimulatedBroker broker) {
    broker.services().loop().start(new ProducerIdVerticle(broker.services().bus(), idOf(broker)));
    var loop = new SimulatedLoop(broker, 0);
    loop.convertDelaysBy(delayMs -> Math.max(MIN_TIMER_MS, delayMs / TIMER_SPEED));
    loop.runPoolsBy((pool, work) -> compare(broker, work));
    var links = new SimulatedMirrorLinks(this, broker);
    loop.start(
        new MirrorsVerticle(
            new MirrorBus(this, broker),
            idOf(broker),
            new LogShards(1),
            BrokerConfig.DEFAULTS,
            new MirrorClock(),
            (context, self) -> links));
  }

  /** A bug in a comparison must not pass for a failed round. */
  private Future<Object> compare(SimulatedBroker broker, Callable<Object> comparison) {
    Promise<Object> done = Promise.promise();
    broker.afterwards(world.about(World.MILLIS), () -> SimulatedLoop.run(comparison, done));
    return done.future()
        .onFailure(
            bug -> {
              throw new Violation("core doesn't throw", bug.toString(), bug);
            });
  }

  private final class MirrorClock implements Clock {
    /** Has another origin than the wall clock, so that mixing the two shows. */
    @Override
    public long nowMs() {
      return mirrorMs() - 1_000_000_000;
    }

    @Override
    public long timestampMs() {
      return mirrorMs();
    }
  }

  /** Until the clients stop. */
  void repeat(long meanGapMicros, Runnable action) {
    world.after(
        world.about(meanGapMicros),
        () -> {
          if (!dataClients().isStopped()) {
            action.run();
            repeat(meanGapMicros, action);
          }
        });
  }

  // ---- requests

  SimulatedBroker anyBroker() {
    return brokers().get((int) world.between(0, brokers().size() - 1));
  }

  /** As some broker says. */
  SimulatedBroker leaderOf(TopicPartition partition) {
    return dataClients()
        .ask(partition.topic(), partition.partition())
        .flatMap(state -> broker(state.leader()))
        .orElseGet(this::anyBroker);
  }

  SimulatedBroker coordinator() {
    return leaderOf(new TopicPartition(CONSUMER_OFFSETS, 0));
  }

  <Q, R> Future<R> request(
      SimulatedProcess from, SimulatedBroker to, Address<Q, R> address, Q message) {
    return calls()
        .ask(from, to, () -> to.services().bus().request(address, message), sessionTimeoutMs());
  }

  /** What the coordinator has of the source's group in the mirrored topics of an image. */
  Future<Map<TopicPartition, Offset>> groupOffsets(SimulatedProcess from, ClusterImage image) {
    var query =
        new FetchOffsets(List.of(new FetchOffsets.Query(MirrorSource.GROUP, Optional.empty())));
    return request(from, coordinator(), GroupAddresses.GROUP_FETCH_OFFSETS, query)
        .compose(
            results -> {
              Map<TopicPartition, Offset> offsets = new TreeMap<>();
              for (FetchOffsets.Fetched each : results.get(0).offsets()) {
                TopicPartition name = each.partition();
                history.onOffset(
                    new TopicIdPartition(each.topicId(), name.topic(), name.partition()),
                    each.offset());
                if (image.topic(each.topicId()).isPresent()) {
                  offsets.put(name, new Offset(each.offset(), each.metadata()));
                }
              }
              ErrorCode error = results.get(0).error();
              return error == ErrorCode.NONE
                  ? Future.succeededFuture(offsets)
                  : Future.failedFuture(error.name());
            });
  }

  // ---- what goes wrong

  int blackouts() {
    return blackouts;
  }

  /** Whether a later power failure of all brokers may have taken committed records. */
  boolean mayHaveLostSince(int earlierBlackouts) {
    return !syncs && blackouts > earlierBlackouts;
  }

  /** Twice the usual time, so that promotions get through between the faults. */
  @Override
  long strikeGapMicros() {
    return 2 * super.strikeGapMicros();
  }

  @Override
  void strike() {
    super.strike();
    if (!isHealed() && world.chance(0.3)) {
      anyBroker().stallMetadata(world.between(1, 2 * sessionTimeoutMs() * World.MILLIS));
    }
    if (!isHealed() && hasBlackouts && world.chance(0.1)) {
      blackOut();
    }
  }

  void maybeStrikeWithin(Situation situation) {
    if (stepsUntilFault == 0 && world.chance(stepFaultProbability)) {
      stepsUntilFault = world.between(1, 40);
      faultSituation = situation;
    }
  }

  /** A log's new start is on disk, and may lie inside a batch that has to be there, too. */
  void maybeLoseUnsyncedCopy() {
    if (copiesUnsynced && world.chance(0.5)) {
      blackOutSoon();
    }
  }

  private void strikeAtStep(SimulatedBroker broker) {
    if (!isHealed()) {
      count(faultSituation);
      if (hasBlackouts && world.chance(0.4)) {
        blackOut();
      } else {
        if (world.chance(0.7)) {
          losePower(broker);
        }
        crash(broker);
      }
    }
  }

  private void blackOutSoon() {
    world.after(
        world.about(100 * World.MILLIS),
        () -> {
          if (!isHealed()) {
            blackOut();
          }
        });
  }

  private void blackOut() {
    if (mirrored().stream().anyMatch(it -> !it.isReadOnly() || !it.endedPartitions().isEmpty())) {
      count(Situation.BLACKOUT_AFTER_THE_END);
    }
    blackouts++;
    losePowerEverywhere();
  }

  // ---- what must hold

  @Override
  public void onCommitted(LogEntry entry) {
    MirrorsImage before = agreed().image().mirrors();
    super.onCommitted(entry);
    for (MirroredTopicImage topic : mirrored()) {
      MirroredTopicImage old = before.topic(topic.topicId()).orElse(topic);
      history.onChanged(old, topic);
      if (old.isReadOnly() && !topic.isReadOnly() && hasBlackouts && world.chance(0.5)) {
        blackOutSoon();
      }
    }
  }

  @Override
  void checkLogs(SimulatedBroker broker, SimulatedShard shard) {
    history.look(broker, shard);
    if (stepsUntilFault > 0 && --stepsUntilFault == 0) {
      broker.afterwards(0, () -> strikeAtStep(broker));
    }
  }
}
