package io.gofka.simulation;

import static io.gofka.platform.config.TopicConfigs.GOFKA_DURABILITY;

import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.runtime.CoordinatorPartitions;
import io.gofka.coordinator.transaction.EndTransaction;
import io.gofka.coordinator.transaction.OrphanVerticle;
import io.gofka.coordinator.transaction.SimulatedTransactionLog;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.coordinator.transaction.TransactionCoordinatorVerticle;
import io.gofka.coordinator.transaction.TransactionRouterVerticle;
import io.gofka.coordinator.transaction.TransactionSettings;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.metadata.command.ProducerIdBlock;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.node.ProducerIdVerticle;
import io.gofka.platform.bus.Address;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.support.Requests;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The brokers of {@link ReplicationWorkload} with transaction coordinators, and with transactional
 * clients instead of the others.
 *
 * <p>Each request about transactions on a broker's bus, and each answer, is a <em>step</em>.
 * Brokers are killed right after steps: at random, or at one given step in a run without other
 * faults.
 */
final class TransactionWorkload extends ReplicationWorkload {
  static final String OUTPUT = "output";
  static final int OUTPUT_PARTITIONS = 3;
  static final int STATE_PARTITIONS = 2;
  private static final int JOBS = 4;

  /** The last id of the first block: it is allocated, and no run needs so many ids. */
  private static final long OLD_PRODUCER_ID = ProducerIdBlock.SIZE - 1;

  private static final Map<String, Integer> TOPICS =
      new TreeMap<>(
          Map.of(
              OUTPUT,
              OUTPUT_PARTITIONS,
              TopicImage.TRANSACTION_STATE,
              STATE_PARTITIONS,
              TopicImage.CONSUMER_OFFSETS,
              1));

  private static final Set<Address<?, ?>> STEPS =
      Set.of(
          TransactionAddresses.TRANSACTION_INIT_PRODUCER,
          TransactionAddresses.TRANSACTION_PARTITIONS,
          TransactionAddresses.TRANSACTION_PARTITIONS.elsewhere(),
          TransactionAddresses.TRANSACTION_END,
          TransactionAddresses.TRANSACTION_WRITE_MARKERS.elsewhere(),
          GroupAddresses.GROUP_COMMIT_IN_TRANSACTION,
          GroupAddresses.GROUP_END_TRANSACTION,
          LogAddresses.LOG_APPEND.at(0),
          LogAddresses.LOG_WRITE_MARKERS.at(0));

  private final World world;
  private final OptionalInt killAtStep;
  private final int calmVersion;
  private final Blackouts blackouts;
  private final double killProbability;
  private final LateCalls lateCalls;
  private final DataAdmin admin;
  private final TransactionSettings transactionSettings;
  private final TransactionHistory transactions;
  private final List<TransactionalJob> jobs = new ArrayList<>();
  private final List<CommittedReader> readers = new ArrayList<>();
  private final List<HoldingBackup> backups = new ArrayList<>();
  private boolean prepared;
  private boolean prolongsElections;
  private int steps;
  private long lastLossMicros;

  /**
   * @param killAtStep if present, there is one producer, and no fault but this
   * @param calmVersion the transaction version of that one producer
   */
  TransactionWorkload(
      Cluster cluster, OptionalInt killAtStep, int calmVersion, Blackouts blackouts) {
    super(cluster);
    this.world = cluster.world();
    this.killAtStep = killAtStep;
    this.calmVersion = calmVersion;
    this.blackouts = blackouts;
    this.killProbability = isCalm() ? 0 : 0.0005 * world.between(0, 2);
    this.lateCalls = new LateCalls(this, isCalm() ? 0 : 0.02 * world.between(0, 3));
    int sessionMs = (int) sessionTimeoutMs();
    int expirationMs = !isCalm() && world.chance(0.3) ? 2 * sessionMs : Integer.MAX_VALUE;
    this.transactionSettings = new TransactionSettings(900_000, expirationMs, sessionMs, 4096);
    this.admin = new DataAdmin(dataClients(), TOPICS.keySet());
    this.transactions = new TransactionHistory(world);
    Map<String, List<CommittedRecords>> watched = new TreeMap<>();
    TOPICS.forEach(
        (topic, count) ->
            watched.put(
                topic,
                IntStream.range(0, count)
                    .mapToObj(index -> new TopicPartition(topic, index))
                    .map(
                        partition ->
                            new CommittedRecords(
                                partition.toString(),
                                batch -> transactions.onCommitted(partition, batch)))
                    .toList()));
    watchOnly(watched);
  }

  /** Whether the kill point is the only fault. */
  final boolean isCalm() {
    return killAtStep.isPresent();
  }

  @Override
  boolean holdsBack() {
    return !isCalm() && super.holdsBack();
  }

  /** Whether committed batches may be lost. Then the logs are only checked at the end. */
  boolean isLossy() {
    return blackouts == Blackouts.WITHOUT_FSYNC || blackouts.hasTakeovers();
  }

  @Override
  boolean choosesOs() {
    return isLossy() || super.choosesOs();
  }

  /** When a fault may last have destroyed committed batches. */
  long lastLossMicros() {
    return lastLossMicros;
  }

  /** Not before {@link #prepare} has seen its record committed: no client starts until then. */
  @Override
  boolean mayLoseLastCopies() {
    return isLossy() && prepared;
  }

  @Override
  void checkLogs(SimulatedBroker broker, SimulatedShard shard) {
    if (!mayLoseLastCopies()) {
      super.checkLogs(broker, shard);
    }
  }

  @Override
  void losePower(SimulatedBroker broker) {
    if (mayLoseLastCopies() && hasTheLastCopy(broker)) {
      lastLossMicros = world.nowMicros();
    }
    super.losePower(broker);
  }

  int calmVersion() {
    return calmVersion;
  }

  LateCalls lateCalls() {
    return lateCalls;
  }

  TransactionHistory transactions() {
    return transactions;
  }

  List<TransactionalJob> jobs() {
    return jobs;
  }

  List<CommittedReader> readers() {
    return readers;
  }

  /** To be called before the start. Two backups disturb each other's holds. */
  void addBackups() {
    for (int i = world.chance(0.2) ? 2 : 1; i > 0; i--) {
      backups.add(new HoldingBackup(this));
    }
  }

  List<HoldingBackup> backups() {
    return backups;
  }

  /** So far. */
  int steps() {
    return steps;
  }

  // ---- brokers

  @Override
  void onLogsOpened(SimulatedBroker broker) {
    SimulatedBus bus = broker.services().bus();
    SimulatedLoop loop = broker.services().loop();
    bus.observe((address, message, answer) -> onRequest(broker, address, message, answer));
    lateCalls.forward(broker, TransactionAddresses.TRANSACTION_PARTITIONS);
    lateCalls.forward(broker, TransactionAddresses.TRANSACTION_WRITE_MARKERS);
    lateCalls.forward(broker, TransactionAddresses.TRANSACTION_CLAIM);
    loop.start(
        new OrphanVerticle(bus, idOf(broker), new LogShards(1), BrokerConfig.DEFAULTS, broker));
    loop.start(new ProducerIdVerticle(bus, idOf(broker)));
    loop.start(new TransactionRouterVerticle(bus, idOf(broker), new LogShards(1)));
    startCoordinatorWhenPrepared(broker);
  }

  private void startCoordinatorWhenPrepared(SimulatedBroker broker) {
    if (!prepared) {
      broker.afterMs(sessionTimeoutMs() / 10, () -> startCoordinatorWhenPrepared(broker));
      return;
    }
    FarBus bus = new FarBus(broker.services().bus(), broker);
    broker
        .services()
        .loop()
        .start(
            new TransactionCoordinatorVerticle(
                bus, idOf(broker), new LogShards(1), transactionSettings, broker));
  }

  private void onRequest(
      SimulatedBroker broker, Address<?, ?> address, Object message, Future<?> answer) {
    if (message instanceof EndTransaction end) {
      backups.forEach(backup -> backup.onEnd(end, answer));
    }
    if (prepared && STEPS.contains(address)) {
      int step = onStep(broker);
      broker.trace("step %d: %s %s", step, address.name(), message);
      answer.onComplete(
          done ->
              broker.trace(
                  "step %d: answers step %d with %s",
                  onStep(broker), step, done.succeeded() ? done.result() : done.cause()));
    }
  }

  private int onStep(SimulatedBroker broker) {
    int step = steps++;
    world.note(step);
    if (killAtStep.orElse(-1) == step || (!isHealed() && world.chance(killProbability))) {
      broker.afterwards(0, () -> crash(broker));
    }
    return step;
  }

  @Override
  void strike() {
    if (!isCalm()) {
      super.strike();
      // Until the clients start, the invariants allow no loss, and there is no transaction to lose.
      if (blackouts != Blackouts.NONE && prepared && !isHealed() && world.chance(0.3)) {
        if (blackouts.hasTakeovers()) {
          blackOutAfterTakeovers();
        } else {
          blackOut();
        }
      }
      if (!isHealed() && world.chance(0.3)) {
        replaceCoordinatorUnnoticed((int) world.between(0, STATE_PARTITIONS - 1), 1);
      }
    }
  }

  private void blackOut() {
    lastLossMicros = world.nowMicros();
    losePowerEverywhere();
  }

  private void blackOutAfterTakeovers() {
    long sessionMicros = sessionTimeoutMs() * World.MILLIS;
    long restartMicros = world.between(3 * sessionMicros, 6 * sessionMicros);
    for (TransactionalJob job : jobs) {
      if (world.chance(0.5)) {
        job.takeOverUnnoticed(world.between(sessionMicros, restartMicros));
      }
    }
    unlessHealed(
        world.between(1, sessionMicros / 2),
        () -> {
          blackOut();
          for (TransactionalJob job : jobs) {
            if (world.chance(0.5)) {
              job.pauseInstances(restartMicros + 3 * sessionMicros);
              unlessHealed(restartMicros + 2 * sessionMicros, job::startInstance);
            }
          }
          unlessHealed(restartMicros, this::restartCoordinators);
        });
  }

  private void restartCoordinators() {
    for (int index = 0; index < STATE_PARTITIONS; index++) {
      leaderOf(TopicImage.TRANSACTION_STATE, index).ifPresent(SimulatedBroker::stop);
    }
  }

  private void unlessHealed(long afterMicros, Runnable fault) {
    world.after(
        afterMicros,
        () -> {
          if (!isHealed()) {
            fault.run();
          }
        });
  }

  /**
   * For a healed cluster: among faults, a successor rarely commits before its predecessor learns of
   * it.
   */
  void replaceEachCoordinatorUnnoticed() {
    long sessionMicros = sessionTimeoutMs() * World.MILLIS;
    for (int index = 0; index < STATE_PARTITIONS; index++) {
      admin.spread(new TopicPartition(TopicImage.TRANSACTION_STATE, index));
    }
    world.runUntil(world.nowMicros() + sessionMicros / 2);
    for (int index = 0; index < STATE_PARTITIONS; index++) {
      replaceCoordinatorUnnoticed(index, sessionMicros);
      world.runUntil(world.nowMicros() + sessionMicros);
    }
  }

  /** Whether a backup may call {@link #electAnyCoordinator} during its hold. */
  boolean allowsElections() {
    return !isHealed() || prolongsElections;
  }

  /** For a healed cluster, where more holds are granted, and successors commit sooner. */
  void electCoordinatorsDuringHolds() {
    prolongsElections = true;
    world.runUntil(world.nowMicros() + 10 * World.SECONDS);
    prolongsElections = false;
  }

  /** A partition gets another coordinator, or a new leader epoch with the same broker. */
  void electAnyCoordinator() {
    int index = (int) world.between(0, STATE_PARTITIONS - 1);
    PartitionImage state =
        topic(TopicImage.TRANSACTION_STATE).orElseThrow().partitions().get(index);
    TopicPartition partition = new TopicPartition(TopicImage.TRANSACTION_STATE, index);
    if (world.chance(0.5)) {
      replaceCoordinatorUnnoticed(index, 1);
    } else if (state.replicas().size() < knownIds().size()) {
      admin.spread(partition);
    } else {
      admin.moveAway(partition, state.replicas(), world.oneOf(state.replicas()));
    }
  }

  List<Integer> coordinatorEpochs() {
    return topic(TopicImage.TRANSACTION_STATE).stream()
        .flatMap(topic -> topic.partitions().stream())
        .map(PartitionImage::leaderEpoch)
        .toList();
  }

  /** Brokers learn of a new leader at different times, so some markers are refused. */
  void replaceEachOutputLeader() {
    for (int index = 0; index < OUTPUT_PARTITIONS; index++) {
      PartitionImage state = topic(OUTPUT).orElseThrow().partitions().get(index);
      admin.moveAway(new TopicPartition(OUTPUT, index), state.replicas(), state.leader());
      passSessions(0.5);
    }
  }

  /**
   * Another broker becomes a transaction coordinator, and the healthy former coordinator hears it
   * late.
   */
  private void replaceCoordinatorUnnoticed(int index, long minMicros) {
    PartitionImage state =
        topic(TopicImage.TRANSACTION_STATE)
            .map(topic -> topic.partitions().get(index))
            .orElse(null);
    if (state != null && state.hasLeader()) {
      long micros = world.between(minMicros, sessionTimeoutMs() * World.MILLIS);
      broker(state.leader()).ifPresent(broker -> broker.stallMetadata(micros));
      TopicPartition partition = new TopicPartition(TopicImage.TRANSACTION_STATE, index);
      admin.moveAway(partition, state.replicas(), state.leader());
    }
  }

  /** Twice the usual time, so that there are transactions between the faults. */
  @Override
  long strikeGapMicros() {
    return 2 * super.strikeGapMicros();
  }

  // ---- clients

  @Override
  void startClients() {
    TOPICS.forEach(
        (topic, count) ->
            dataClients().createTopic(Requests.topic(topic, count, 3, configsOf(topic))));
    for (int i = 0; i < (isCalm() ? 1 : JOBS); i++) {
      jobs.add(new TransactionalJob(this, "job-" + i, i == JOBS - 1));
    }
    for (int i = 0; i < OUTPUT_PARTITIONS; i++) {
      readers.add(new CommittedReader(this, new TopicPartition(OUTPUT, i)));
    }
    prepare(jobs.get(0).id(), (int) world.between(1, isCalm() ? 2 : 12));
    if (!isCalm()) {
      admin.start();
    }
    if (blackouts == Blackouts.AMID_TAKEOVERS_WITHOUT_ELR) {
      disableElrUntilPrepared();
    }
  }

  /** The command may get lost, and repeating it changes nothing. */
  private void disableElrUntilPrepared() {
    admin.disableElr();
    if (!prepared) {
      world.after(sessionTimeoutMs() / 3 * World.MILLIS, this::disableElrUntilPrepared);
    }
  }

  private Map<String, String> configsOf(String topic) {
    Map<String, String> configs = new TreeMap<>(topicConfigs());
    if (blackouts == Blackouts.WITH_FSYNC && choosesOs() && topic.equals(OUTPUT)) {
      configs.put(GOFKA_DURABILITY.name(), "fsync");
    }
    return configs;
  }

  /**
   * Stores an id whose epochs are almost used up. Coordinators and clients start after that. A
   * repeated record does no harm, because it is in the log before any coordinator loads it.
   */
  private void prepare(String id, int epochsLeft) {
    if (transactions.stored(id).isPresent()) {
      world.after(sessionTimeoutMs() / 10 * World.MILLIS, this::onPrepared);
      return;
    }
    world.after(sessionTimeoutMs() / 10 * World.MILLIS, () -> prepare(id, epochsLeft));
    int index = CoordinatorPartitions.of(id, STATE_PARTITIONS);
    TopicImage topic = topic(TopicImage.TRANSACTION_STATE).orElse(null);
    SimulatedBroker leader =
        topic == null ? null : broker(topic.partitions().get(index).leader()).orElse(null);
    if (leader == null
        || topic(OUTPUT).isEmpty()
        || leader.isPaused()
        || isDiskSlow(leader)
        || replicas(leader).isEmpty()) {
      return;
    }
    PartitionAppend append =
        new PartitionAppend(
            topic.partition(index),
            SimulatedTransactionLog.withFewEpochsLeft(
                id, OLD_PRODUCER_ID, epochsLeft, leader.timestampMs()));
    replicas(leader)
        .orElseThrow()
        .shard()
        .append(new AppendRecords(List.of(append), Origin.COORDINATOR, (short) 1, 1), done -> {});
  }

  private void onPrepared() {
    prepared = true;
    jobs.forEach(TransactionalJob::start);
    backups.forEach(HoldingBackup::start);
    // The readers compare with the history, which doesn't follow logs that may lose batches.
    if (!isLossy()) {
      readers.forEach(CommittedReader::poll);
    }
  }

  /** The leader of a partition as some broker knows it, which may be outdated. */
  Optional<SimulatedBroker> leaderOf(String topic, int partition) {
    return dataClients().ask(topic, partition).flatMap(state -> broker(state.leader()));
  }

  Optional<SimulatedBroker> coordinatorOf(String transactionalId) {
    return leaderOf(
        TopicImage.TRANSACTION_STATE, CoordinatorPartitions.of(transactionalId, STATE_PARTITIONS));
  }
}
