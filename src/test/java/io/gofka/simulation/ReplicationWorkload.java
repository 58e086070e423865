package io.gofka.simulation;

import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatch;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A cluster whose brokers hold records: each has a real shard of logs on a disk of its own, streams
 * to the others, and producers and consumers.
 */
class ReplicationWorkload extends MetadataWorkload {
  static final String TOPIC = "data";
  static final int PARTITIONS = 2;

  /** By so much a wall clock may be wrong. */
  static final long MAX_WALL_CLOCK_ERROR_MS = 3_600_000;

  private final World world;
  private final Map<SimulatedBroker, SimulatedReplicas> replicas = new HashMap<>();
  private final Map<SimulatedBroker, Integer> ids = new HashMap<>();
  private final Map<SimulatedBroker, Long> slowUntil = new HashMap<>();

  /** Brokers that have lost writes, and aren't in sync everywhere yet. */
  private final Set<SimulatedBroker> lossy = new HashSet<>();

  private final DivergedLogs divergedLogs = new DivergedLogs(this);
  private Optional<RottingDisks> rot = Optional.empty();
  private ClusterImage watchedIn;
  private List<Watched> watched = List.of();

  private final Map<String, List<CommittedRecords>> records = new TreeMap<>();
  private final ReplicaStreams streams;
  private final DiskStalls stalls;
  private final DataClients dataClients;
  private final GroupClients groupClients;
  private final long lagTimeMaxMs;
  private final int minInsyncReplicas;
  private final long strikeGapMicros;
  private final int segmentBytes;
  private final int journalBytes;
  private final boolean choosesOs;

  ReplicationWorkload(Cluster cluster) {
    super(cluster);
    this.world = cluster.world();
    this.streams = new ReplicaStreams(this);
    this.stalls = new DiskStalls(this);
    this.lagTimeMaxMs = sessionTimeoutMs() * world.between(1, 3);
    this.minInsyncReplicas = world.chance(0.2) ? 1 : 2;
    this.segmentBytes = world.chance(0.5) ? 3_000 : 1_000_000_000;
    this.journalBytes = world.oneOf(List.of(16_384, 65_536, 131_072));
    this.choosesOs = world.chance(0.3);
    this.strikeGapMicros = sessionTimeoutMs() * World.MILLIS * world.between(1, 5);
    List<CommittedRecords> data = new ArrayList<>();
    for (int i = 0; i < PARTITIONS; i++) {
      data.add(new CommittedRecords(TOPIC + "-" + i, batch -> {}));
    }
    records.put(TOPIC, data);
    this.dataClients = new DataClients(this);
    this.groupClients = new GroupClients(dataClients);
    records.put(
        TopicImage.CONSUMER_OFFSETS,
        List.of(
            new CommittedRecords(
                TopicImage.CONSUMER_OFFSETS, groupClients.offsets()::onCommitted)));
  }

  @Override
  Map<String, VersionRange> features() {
    return Features.supported();
  }

  ReplicaStreams streams() {
    return streams;
  }

  final DiskStalls stalls() {
    return stalls;
  }

  long lagTimeMaxMs() {
    return lagTimeMaxMs;
  }

  /** Small, so that checkpoints are frequent. */
  final int journalBytes() {
    return journalBytes;
  }

  /**
   * Whether the brokers have {@code gofka.durability=os}. Otherwise all topics have the default.
   */
  boolean choosesOs() {
    return choosesOs;
  }

  long checkpointIntervalMs() {
    return 1000;
  }

  /**
   * Of each topic: of few replicas, and small, since what is rare in large segments isn't there.
   */
  Map<String, String> topicConfigs() {
    return Map.of(
        "min.insync.replicas",
        String.valueOf(minInsyncReplicas()),
        "internal.segment.bytes",
        String.valueOf(segmentBytes));
  }

  /** Lets so many session timeouts of brokers pass. */
  final void passSessions(double sessions) {
    world.runUntil(world.nowMicros() + (long) (sessions * (sessionTimeoutMs() * World.MILLIS)));
  }

  int minInsyncReplicas() {
    return minInsyncReplicas;
  }

  CommittedRecords records(String topic, int partition) {
    return records.get(topic).get(partition);
  }

  long committedEnd(TopicIdPartition partition) {
    return records(partition.topic(), partition.partition()).end();
  }

  /** An offset for DeleteRecords in a partition of {@link #TOPIC}. */
  long chooseDeletion(int partition) {
    return world.between(0, records(TOPIC, partition).end());
  }

  /** Somebody wants the records of {@link #TOPIC} before this offset to be deleted. */
  void mayDelete(int partition, long before) {
    records(TOPIC, partition).mayDelete(before);
  }

  final MemoryDisk disk(SimulatedBroker broker) {
    return broker.machine().disk();
  }

  /** Called once in each life of a broker; empty if it has no bucket. */
  Optional<SimulatedTier> startTier(SimulatedBroker broker) {
    return Optional.empty();
  }

  /** Replaces the topics that must exist, and whose partitions are checked. */
  final void watchOnly(Map<String, List<CommittedRecords>> topics) {
    records.clear();
    records.putAll(topics);
  }

  final DataClients dataClients() {
    return dataClients;
  }

  GroupSettings groupSettings() {
    return groupClients.settings();
  }

  GroupClients groupClients() {
    return groupClients;
  }

  @Override
  void begin(SimulatedBroker broker, Runnable whenReady) {
    ids.put(broker, broker.registration().brokerId());
    rot.ifPresent(disks -> beforeStart(broker, disks));
    SimulatedReplicas begun = new SimulatedReplicas(this, broker, disk(broker));
    replicas.put(broker, begun);
    begun.start(whenReady);
  }

  /** A broker's shard serves requests now; further verticles may be started. */
  void onLogsOpened(SimulatedBroker broker) {}

  /** Those of a broker that is up and has opened its logs. */
  Optional<SimulatedReplicas> replicas(SimulatedBroker broker) {
    return Optional.ofNullable(replicas.get(broker))
        .filter(each -> broker.isUp() && each.isStarted());
  }

  Optional<SimulatedBroker> broker(int id) {
    return brokers().stream().filter(each -> ids.getOrDefault(each, -1) == id).findFirst();
  }

  /** Of all brokers that have ever been there. */
  Collection<Integer> knownIds() {
    return new TreeSet<>(ids.values());
  }

  int idOf(SimulatedBroker broker) {
    return ids.get(broker);
  }

  /** Epoch of a process as it knows it, -1 when it doesn't know one. */
  long epochOf(SimulatedBroker broker) {
    BrokerImage own = broker.services().image().brokers().get(idOf(broker));
    return own != null && own.incarnationId().equals(broker.incarnationId()) ? own.epoch() : -1;
  }

  /** A topic as the controllers have agreed on it. */
  Optional<TopicImage> topic(String name) {
    return agreed().image().topic(name);
  }

  /** A partition that is watched. */
  private record Watched(TopicIdPartition id, CommittedRecords records, int leaderEpoch) {}

  @SuppressWarnings("ReferenceEquality") // An image that is another object may have changed.
  private List<Watched> watched() {
    ClusterImage image = agreed().image();
    if (image != watchedIn) {
      watchedIn = image;
      watched = new ArrayList<>();
      for (TopicImage topic : topics()) {
        for (int i = 0; i < topic.partitions().size(); i++) {
          int leaderEpoch = topic.partitions().get(i).leaderEpoch();
          watched.add(new Watched(topic.partition(i), records(topic.name(), i), leaderEpoch));
        }
      }
    }
    return watched;
  }

  /**
   * Whether the controllers have had another lead, though the broker is well, and it may not have
   * heard of that yet: until then it doesn't know better, with Kafka as here.
   */
  boolean isRelieved(SimulatedBroker coordinator) {
    TopicImage topic = topic(TopicImage.CONSUMER_OFFSETS).orElseThrow();
    int id = idOf(coordinator);
    boolean isWell = agreed().image().broker(id).filter(broker -> !broker.fenced()).isPresent();
    return isWell && topic.partitions().get(0).leader() != id;
  }

  /** All that there are by now. */
  List<TopicImage> topics() {
    return records.keySet().stream().flatMap(name -> topic(name).stream()).toList();
  }

  long workMicros(SimulatedBroker broker, boolean onDisk) {
    boolean slow = onDisk && isDiskSlow(broker);
    return world.about(slow ? 100 * World.MILLIS : onDisk ? 1000 : 100)
        + (onDisk ? stalls.delayMicros(broker) : 0);
  }

  /** Only commands that arrive before the healing, since progress is timed from then on. */
  @Override
  boolean holdsBack() {
    long longest = 10 * sessionTimeoutMs() * World.MILLIS;
    return world.nowMicros() + longest < cluster().mix().faultPhaseMicros() && world.chance(0.05);
  }

  boolean isDiskSlow(SimulatedBroker broker) {
    return world.nowMicros() < slowUntil.getOrDefault(broker, 0L);
  }

  /** Something in the logs of a broker may have changed. */
  void onTouched(SimulatedBroker broker) {
    SimulatedReplicas here = replicas.get(broker);
    if (here == null || !broker.isUp()) {
      return;
    }
    checkLogs(broker, here.shard());
    if (lossy.contains(broker) && isBack(broker)) {
      lossy.remove(broker);
    }
  }

  /** Checks what must hold of a broker's logs at every moment. */
  void checkLogs(SimulatedBroker broker, SimulatedShard shard) {
    for (Watched each : watched()) {
      each.records().look(broker, shard, each.id(), each.leaderEpoch());
    }
  }

  /** Whether it is in sync again everywhere. */
  private boolean isBack(SimulatedBroker broker) {
    int id = idOf(broker);
    boolean newProcess =
        agreed()
            .image()
            .broker(id)
            .filter(b -> b.incarnationId().equals(broker.incarnationId()))
            .isPresent();
    return newProcess
        && topics().stream()
            .flatMap(topic -> topic.partitions().stream())
            .allMatch(p -> !p.replicas().contains(id) || p.isr().contains(id));
  }

  /**
   * A leader has told a producer that a batch is in all in-sync replicas: it is in those that the
   * controllers have agreed on.
   */
  void acknowledged(
      SimulatedBroker leader, String name, int partition, long baseOffset, long lastOffset) {
    records(name, partition).acknowledged(leader, baseOffset);
    TopicImage topic = topic(name).orElseThrow();
    PartitionImage state = topic.partitions().get(partition);
    TopicIdPartition id = topic.partition(partition);
    if (replicas.get(leader).shard().leadsInEpoch(id) != state.leaderEpoch()) {
      return; // It was in those that there were under this leader, and will be under the next.
    }
    for (int follower : state.isr()) {
      SimulatedBroker broker = broker(follower).orElseThrow();
      replicas(broker)
          .filter(there -> there.shard().has(id))
          .ifPresent(
              there -> {
                if (there.shard().logEndOffset(id) <= lastOffset) {
                  throw new Violation(
                      "acknowledged is in all in-sync replicas",
                      "%s: %s acknowledges %d, %s in %s has %d"
                          .formatted(
                              id,
                              leader.name(),
                              lastOffset,
                              broker.name(),
                              state,
                              there.shard().logEndOffset(id)));
                }
              });
    }
  }

  @Override
  public void start() {
    super.start();
    cluster().network().lateUntil(cluster().mix().faultPhaseMicros());
    streams.start();
    startClients();
  }

  void startClients() {
    dataClients.start();
    groupClients.start();
    // Not the groups' topic: a coordinator learns of a move only from the metadata, and answers
    // from its old state until then. AllGroupsWorkload moves that topic.
    new DataAdmin(dataClients, Set.of(TOPIC)).start();
  }

  // ---- what goes wrong

  @Override
  long strikeGapMicros() {
    return strikeGapMicros;
  }

  @Override
  void strike() {
    if (isHealed()) {
      return;
    }
    strikeSoon();
    SimulatedBroker broker = brokers().get((int) world.between(0, brokers().size() - 1));
    long session = sessionTimeoutMs() * World.MILLIS;
    int kind = (int) world.between(0, 11);
    if (world.tracing()) {
      world.trace("*** " + kind + " " + broker.name());
    }
    world.note(kind * 31L + broker.index());
    switch (kind) {
      case 0, 1 -> crash(broker);
      case 2 -> {
        if (world.chance(0.3)) {
          loseDisk(broker);
        } else {
          losePower(broker);
        }
      }
      case 3 -> broker.pauseUntil(world.nowMicros() + world.between(1, 3 * session));
      case 4 -> cutOffFromAll(broker, world.between(1, 4 * session));
      case 5 -> cutFromOne(broker, world.between(1, 4 * session));
      case 6 -> cutOff(broker, world.between(1, 4 * session), world.chance(0.5));
      case 7 -> broker.stop();
      case 8 -> slowUntil.put(broker, world.nowMicros() + world.between(1, 4 * session));
      case 9 -> setWallClock(broker);
      case 10 -> silenceControllers(world.between(session, 6 * session));
      default -> {
        if (outlivesPowerFailures() && world.chance(0.5)) {
          losePowerEverywhere();
        } else {
          crashAll();
        }
      }
    }
    if (!broker.isUp() && world.chance(0.3)) {
      broker.start();
    }
  }

  /** All of them jump. */
  void setWallClocks() {
    brokers().forEach(this::setWallClock);
  }

  private void setWallClock(SimulatedBroker broker) {
    broker.setWallClockError(world.between(-MAX_WALL_CLOCK_ERROR_MS, MAX_WALL_CLOCK_ERROR_MS));
  }

  @Override
  void crash(SimulatedBroker broker) {
    if (broker.isUp()) {
      die(broker);
      disk(broker).kill();
      super.crash(broker);
    }
  }

  final void crashAll() {
    brokers().forEach(this::crash);
  }

  private void die(SimulatedBroker broker) {
    SimulatedReplicas dead = replicas.remove(broker);
    if (dead != null) {
      dead.die();
    }
    streams.onCrash(broker);
  }

  /** Whether the invariants allow that committed records are lost. */
  boolean mayLoseLastCopies() {
    return false;
  }

  /** With rot, a start can't tell damage from an unfinished write. */
  private boolean outlivesPowerFailures() {
    return !choosesOs() && rot.isEmpty() && !mayLoseLastCopies();
  }

  /**
   * Strikes at any moment. With {@code os}, the unsynced writes of a last copy happen to survive,
   * which the cluster can't know: the clients' invariants need every committed record. {@link
   * LastCopyWorkload} spares no copy.
   */
  void losePower(SimulatedBroker broker) {
    broker.trace("loses its power");
    crash(broker);
    if (outlivesPowerFailures() && world.chance(0.3)) {
      broker.machine().loseUnsyncedWrites(world);
    } else if (outlivesPowerFailures()) {
      broker.machine().losePower(world);
    } else if (mayLoseWrites(broker)) {
      lossy.add(broker);
      broker.machine().losePower(world);
    } else {
      broker.machine().reboot();
    }
  }

  /** As {@link #losePower}, and the disk is replaced unless it has a last copy. */
  void loseDisk(SimulatedBroker broker) {
    losePower(broker);
    if (mayLoseWrites(broker)) {
      broker.trace("loses its disk");
      lossy.add(broker);
      broker.machine().rebootWith(Map.of());
    }
  }

  private boolean mayLoseWrites(SimulatedBroker broker) {
    return mayLoseLastCopies()
        || !(hasTheLastCopy(broker)
            || rot.filter(disks -> disks.hasLastIntactCopy(broker)).isPresent());
  }

  /** From now on, the last intact copy of a batch survives too. */
  final void rotBy(RottingDisks disks) {
    rot = Optional.of(disks);
  }

  /** Whether the broker may lack records, although the controllers count on it. */
  final boolean isLossy(SimulatedBroker broker) {
    return lossy.contains(broker);
  }

  /** Rot that can cost a starting broker a log counts as a loss of writes. */
  private void beforeStart(SimulatedBroker broker, RottingDisks disks) {
    disks.maybeRotTail(broker);
    disks.sparePlausibleEpochs(broker);
    if (!mayLoseWrites(broker)) {
      disks.spareLogsOf(broker);
    } else if (disks.endangersLogsOf(broker)) {
      lossy.add(broker);
    }
  }

  /** All brokers at once, also those that are down, lose any part of what they have not synced. */
  final void losePowerEverywhere() {
    world.trace("*** all brokers lose their power");
    divergedLogs.onBlackout();
    for (SimulatedBroker broker : brokers()) {
      if (broker.isUp()) {
        die(broker);
      }
      broker.machine().losePower(world);
      super.crash(broker);
    }
  }

  /** The batches of a partition's leader; empty while it has none that has committed them all. */
  final Optional<List<RecordBatch>> committedLog(String name, int partition) {
    TopicImage topic = topic(name).orElseThrow();
    TopicIdPartition id = topic.partition(partition);
    return broker(topic.partitions().get(partition).leader())
        .flatMap(this::replicas)
        .map(SimulatedReplicas::shard)
        .filter(shard -> shard.has(id) && shard.highWatermark(id) == shard.logEndOffset(id))
        .map(shard -> shard.rawBatches(id, 0));
  }

  /**
   * Whether a partition is on no other broker as a whole: the others are back, but out of sync
   * still, or another replica has been moved away since.
   */
  final boolean hasTheLastCopy(SimulatedBroker broker) {
    int id = agreed().image().numericId(broker.name()).orElse(-1);
    return topics().stream()
        .flatMap(topic -> topic.partitions().stream())
        .anyMatch(
            partition ->
                partition.replicas().contains(id)
                    && Stream.concat(partition.isr().stream(), partition.elr().stream())
                        .allMatch(
                            other ->
                                other == id || broker(other).filter(lossy::contains).isPresent()));
  }

  @Override
  Future<?> closeLogs(SimulatedBroker broker) {
    Optional<SimulatedReplicas> open = replicas(broker);
    if (open.isEmpty()) {
      return Future.failedFuture("its logs aren't open yet");
    }
    Future<?> closed = open.get().stop();
    streams.onCrash(broker);
    return closed;
  }

  @Override
  void onStopped(SimulatedBroker broker) {

    die(broker);
    super.onStopped(broker);
  }

  /** No controller answers; brokers reach each other. */
  private void silenceControllers(long micros) {
    if (world.chance(0.5)) {
      cluster().nodes().forEach(node -> node.pauseUntil(world.nowMicros() + micros));
    } else {
      brokers().forEach(broker -> cutOff(broker, micros, false));
    }
  }

  private void cutOffFromAll(SimulatedBroker broker, long micros) {
    cutOff(broker, micros, false);
    for (SimulatedBroker other : brokers()) {
      cut(broker, other, micros, true);
    }
  }

  private void cutFromOne(SimulatedBroker broker, long micros) {
    SimulatedBroker other = brokers().get((int) world.between(0, brokers().size() - 1));
    cut(broker, other, micros, world.chance(0.5));
  }

  final void cut(SimulatedBroker one, SimulatedBroker other, long micros, boolean both) {
    if (one == other) {
      return;
    }
    Network network = cluster().network();
    network.cut(one.index(), other.index(), true);
    network.cut(other.index(), one.index(), both);
    world.after(
        micros,
        () -> {
          network.cut(one.index(), other.index(), false);
          network.cut(other.index(), one.index(), false);
        });
  }

  @Override
  public void heal() {
    if (!isHealed()) {
      divergedLogs.watch();
    }
    super.heal();
    slowUntil.clear();
  }

  // ---- at the end

  @Override
  public Optional<String> missing() {
    return super.missing().or(this::missingReplica).or(dataClients::missing);
  }

  private Optional<String> missingReplica() {
    if (topics().size() < records.size()) {
      return Optional.of("there is a topic missing");
    }
    return topics().stream().flatMap(topic -> missingReplica(topic).stream()).findFirst();
  }

  private Optional<String> missingReplica(TopicImage topic) {
    for (int i = 0; i < topic.partitions().size(); i++) {
      PartitionImage state = topic.partitions().get(i);
      TopicIdPartition id = topic.partition(i);
      if (!state.isr().containsAll(state.replicas()) || state.isReassigning()) {
        return Optional.of(id + " is " + state);
      }
      long end = -1;
      for (int replica : state.replicas()) {
        SimulatedReplicas there = broker(replica).flatMap(this::replicas).orElse(null);
        if (there == null || !there.shard().has(id)) {
          return Optional.of(id + " isn't open on " + replica);
        }
        long theirs = there.shard().logEndOffset(id);
        if (there.shard().highWatermark(id) != theirs || (end >= 0 && end != theirs)) {
          return Optional.of(
              "%s has %d, %d committed, on %d"
                  .formatted(id, theirs, there.shard().highWatermark(id), replica));
        }
        end = theirs;
      }
    }
    return Optional.empty();
  }

  /** When nothing is missing: all logs are the same, and hold what was committed. */
  void requireEqualLogs() {
    for (TopicImage topic : topics()) {
      for (int i = 0; i < topic.partitions().size(); i++) {
        for (int replica : topic.partitions().get(i).replicas()) {
          SimulatedBroker broker = broker(replica).orElseThrow();
          records(topic.name(), i)
              .requireEqual(broker, replicas(broker).orElseThrow().shard(), topic.partition(i));
        }
      }
    }
  }
}
