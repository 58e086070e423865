package io.gofka.simulation;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.log.shard.SimulatedShard.Batch;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.support.Requests;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The brokers of {@link ReplicationWorkload}, where no fault spares a last copy. Each leader writes
 * by itself, and a {@link CopyHistory} judges each partition.
 */
final class LastCopyWorkload extends ReplicationWorkload {
  /** What the seeds should reach. */
  enum Situation {
    SERVED_WITHOUT_A_BROKER,
    BROKER_AWAITED,
    BROKER_GIVEN_UP,
    FAULT_DURING_AN_ELECTION,
    CRASH_WITHIN_DISK_WORK,
    COLD_BACKUP_RESTORED,
    DAMAGED_REPLICA_REMOVED,
    COMMITTED_BATCH_SET_ASIDE,
    ALL_STARTED_TOGETHER,
    RETURNED_AFTER_A_DELETION,
    KEPT_FOLDER_PAST_RETENTION
  }

  private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  private final World world;
  private final boolean hasFsync;
  private final boolean hasElr;
  private final boolean hasAdmin;
  private final DataAdmin admin;
  private final DiskChanges changes;
  private final List<CopyHistory> histories = new ArrayList<>();
  private final Set<Situation> situations = EnumSet.noneOf(Situation.class);
  private final Map<SimulatedBroker, Integer> registered = new HashMap<>();
  private final Map<SimulatedBroker, Integer> unfenced = new HashMap<>();
  private final Map<SimulatedBroker, Long> unfencedAtMicros = new HashMap<>();
  private long calmFromMicros;
  private boolean hasRandomFaults;
  private long electionFaultsLeft;
  private boolean writes;
  private int nextValue;

  LastCopyWorkload(Cluster cluster) {
    super(cluster);
    this.world = cluster.world();
    this.hasFsync = world.chance(0.6);
    this.hasElr = world.chance(0.85);
    this.hasAdmin = world.chance(0.4);
    this.admin = new DataAdmin(dataClients(), Set.of(TOPIC));
    this.changes = new DiskChanges(this);
    for (int i = 0; i < PARTITIONS; i++) {
      histories.add(new CopyHistory(this, i));
    }
    watchOnly(Map.of(TOPIC, List.of()));
  }

  List<CopyHistory> histories() {
    return histories;
  }

  DiskChanges changes() {
    return changes;
  }

  DataAdmin admin() {
    return admin;
  }

  boolean hasFsync() {
    return hasFsync;
  }

  @Override
  boolean choosesOs() {
    return !hasFsync;
  }

  @Override
  boolean mayLoseLastCopies() {
    return true;
  }

  boolean hasElr() {
    return hasElr;
  }

  Set<Situation> situations() {
    return situations;
  }

  void count(Situation situation) {
    situations.add(situation);
  }

  /** The broker's last process that the controllers have registered. */
  int registeredIncarnation(SimulatedBroker broker) {
    return registered.getOrDefault(broker, 0);
  }

  /** The broker's last process that the controllers have unfenced. */
  int unfencedIncarnation(SimulatedBroker broker) {
    return unfenced.getOrDefault(broker, 0);
  }

  /** Whether the controller has known for a while that the broker runs, and can talk to it. */
  boolean isReachable(SimulatedBroker broker) {
    long decidedMicros = world.nowMicros() - 50 * World.MILLIS;
    return !hasRandomFaults
        && calmFromMicros < decidedMicros
        && broker.isUp()
        && !broker.isStopping()
        && unfencedIncarnation(broker) == broker.incarnation()
        && unfencedAtMicros.getOrDefault(broker, Long.MAX_VALUE) < decidedMicros;
  }

  // ---- clients

  @Override
  void startClients() {}

  void createTopic() {
    world.trace(
        "=== fsync %s, ELR %s, %s".formatted(hasFsync, hasElr, new TreeMap<>(topicConfigs())));
    if (!hasElr) {
      admin.disableElr();
    }
    dataClients().createTopic(Requests.topic(TOPIC, PARTITIONS, 3, topicConfigs()));
  }

  void startWriting() {
    writes = true;
  }

  void stopWriting() {
    writes = false;
  }

  @Override
  void onLogsOpened(SimulatedBroker broker) {
    if (disk(broker).hasDied()) {
      // The broker may be unfenced without a new run file. Its disk then looks like an old copy.
      histories.forEach(history -> history.onFilesChanged(broker, true));
    }
    writeSoon(broker);
  }

  private void writeSoon(SimulatedBroker broker) {
    broker.afterwards(
        world.about(sessionTimeoutMs() * World.MILLIS / 10),
        () -> {
          if (writes) {
            replicas(broker).ifPresent(here -> write(broker, here.shard()));
          }
          writeSoon(broker);
        });
  }

  /** A leader takes {@code acks=1} even if it can't commit, which lets logs diverge. */
  private void write(SimulatedBroker broker, SimulatedShard shard) {
    TopicIdPartition partition = world.oneOf(histories).id();
    if (shard.leadsInEpoch(partition) < 0) {
      return;
    }
    var batch = new RecordBatchBuilder(HEAP);
    for (long left = world.between(1, 3); left > 0; left--) {
      batch.add(
          broker.timestampMs(), Optional.empty(), Optional.of(Batches.utf8("v" + nextValue++)));
    }
    short acks = (short) (world.chance(0.3) ? 1 : -1);
    var append = new PartitionAppend(partition, batch.build());
    shard.append(
        new AppendRecords(List.of(append), Origin.CLIENT, acks, patienceMs()),
        results -> world.note(results.get(0).baseOffset()));
  }

  @Override
  long chooseDeletion(int partition) {
    return world.between(0, histories.get(partition).endOffset());
  }

  @Override
  void mayDelete(int partition, long before) {
    histories.get(partition).mayDelete(before);
  }

  // ---- what goes wrong

  void startRandomFaults() {
    hasRandomFaults = true;
    strikeSoon();
    if (hasAdmin) {
      admin.start();
    }
  }

  /** So many faults follow closely on changes of the metadata while a partition has no leader. */
  void strikeDuringElections(long times) {
    electionFaultsLeft = times;
  }

  @Override
  boolean isHealed() {
    return !hasRandomFaults;
  }

  @Override
  boolean holdsBack() {
    return hasRandomFaults && world.chance(0.05);
  }

  @Override
  public void heal() {
    if (hasRandomFaults) {
      calmFromMicros = world.nowMicros() + 10 * sessionTimeoutMs() * World.MILLIS;
    }
    hasRandomFaults = false;
    electionFaultsLeft = 0;
    for (SimulatedBroker broker : brokers()) {
      if (disk(broker).hasDied()) {
        crash(broker);
      }
      disk(broker).dieAfter(0);
    }
    super.heal();
  }

  @Override
  long strikeGapMicros() {
    return super.strikeGapMicros() / 2;
  }

  @Override
  void strike() {
    super.strike();
    if (hasRandomFaults) {
      changes.takeSnapshot(world.oneOf(brokers()));
      if (world.chance(0.2)) {
        changes.strike(world.oneOf(brokers()));
      }
    }
  }

  private void strikeElection() {
    if (electionFaultsLeft == 0) {
      return;
    }
    electionFaultsLeft--;
    count(Situation.FAULT_DURING_AN_ELECTION);
    SimulatedBroker broker = world.oneOf(brokers());
    switch ((int) world.between(0, 5)) {
      case 0 -> crash(broker);
      case 1 -> losePower(broker);
      case 2 -> broker.stop();
      case 3 -> restartControllers();
      case 4 -> crashWithinDiskWork(broker);
      default -> changes.strike(broker);
    }
  }

  /** The broker dies between two of its next changes to the disk. */
  void crashWithinDiskWork(SimulatedBroker broker) {
    disk(broker).dieAfter((int) world.between(1, 20));
  }

  @Override
  void onTouched(SimulatedBroker broker) {
    if (disk(broker).hasDied()) {
      count(Situation.CRASH_WITHIN_DISK_WORK);
      broker.afterwards(0, world.chance(0.5) ? () -> crash(broker) : () -> losePower(broker));
    }
    super.onTouched(broker);
  }

  void restartControllers() {
    cluster().nodes().forEach(node -> node.crash(SimulatedStorage.Kept.SOME));
    cluster().nodes().forEach(SimulatedNode::start);
  }

  @Override
  void losePower(SimulatedBroker broker) {
    broker.trace("*** loses its power");
    crash(broker);
    boolean synced = hasFsync || broker.machine().hasCleanEpoch();
    List<List<Batch>> kept = histories.stream().map(history -> history.keptBy(broker)).toList();
    if (hasFsync && world.chance(0.3)) {
      destroy(() -> broker.machine().loseUnsyncedWrites(world));
    } else {
      destroy(() -> broker.machine().losePower(world));
    }
    for (int i = 0; i < PARTITIONS; i++) {
      if (synced) {
        histories.get(i).requireStillKept(broker, kept.get(i));
      } else {
        histories.get(i).onUnsyncedWritesLost(broker);
      }
    }
  }

  /** The kernel has written everything, which the broker can't know. */
  void losePowerAfterWriteBack(SimulatedBroker broker) {
    crash(broker);
    broker.machine().reboot();
    histories.forEach(history -> history.onUnsyncedWritesLost(broker));
  }

  @Override
  void loseDisk(SimulatedBroker broker) {
    changes.strike(broker);
  }

  /** Runs a fault that may destroy last copies. Earlier losses are the cluster's own. */
  void destroy(Runnable fault) {
    histories.forEach(CopyHistory::requireLastCopies);
    fault.run();
    histories.forEach(CopyHistory::countCopies);
  }

  // ---- what must hold

  @Override
  void checkLogs(SimulatedBroker broker, SimulatedShard shard) {
    if (topic(TOPIC).isPresent()) {
      histories.forEach(history -> history.look(broker, shard));
    }
  }

  @Override
  public void onCommitted(LogEntry entry) {
    Optional<TopicImage> before = topic(TOPIC);
    super.onCommitted(entry);
    agreed().image().brokers().values().forEach(this::noteRegistration);
    TopicImage topic = topic(TOPIC).orElse(null);
    for (int i = 0; topic != null && i < PARTITIONS; i++) {
      PartitionImage old = before.orElse(topic).partitions().get(i);
      PartitionImage now = topic.partitions().get(i);
      if (before.isEmpty() || !old.equals(now)) {
        histories.get(i).onChanged(old, now);
      }
      if (!old.hasLeader() && electionFaultsLeft > 0 && world.chance(0.15)) {
        world.after(world.about(World.MILLIS << world.between(0, 8)), this::strikeElection);
      }
    }
  }

  private void noteRegistration(BrokerImage image) {
    SimulatedBroker broker =
        brokers().stream()
            .filter(each -> each.name().equals(image.nodeId()))
            .findFirst()
            .orElseThrow();
    if (image.incarnationId().equals(broker.incarnationId())) {
      registered.put(broker, broker.incarnation());
    }
    if (image.fenced()) {
      unfencedAtMicros.remove(broker);
    } else {
      unfenced.put(broker, registeredIncarnation(broker));
      unfencedAtMicros.putIfAbsent(broker, world.nowMicros());
    }
  }
}
