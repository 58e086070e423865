package io.gofka.simulation;

import io.gofka.common.ProducerIds;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.log.message.MeasureTiers;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.log.tier.format.LoanKey;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.gofka.protocol.message.RestoreTopicCommand;
import io.gofka.support.Requests;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The brokers of {@link ReplicationWorkload} with a tiered topic of tiny pieces in a {@link
 * SimulatedBucket}. Besides the usual faults, disks are emptied, brokers crash at any step of an
 * upload or adoption, and tiering is switched off and on. In <em>lossy</em> seeds, any replica may
 * be elected and any disks lost: then only the bucket's records are safe.
 */
final class TierWorkload extends ReplicationWorkload {
  private static final int CACHE_ENTRY_BYTES = 512;

  /** What a run may get into. */
  enum Situation {
    READ_FROM_THE_BUCKET,
    REPEATED_FROM_THE_BUCKET,
    FOLLOWER_ADOPTS,
    LEADER_ADOPTS,
    FAULT_DURING_AN_UPLOAD,
    FAULT_DURING_AN_ADOPTION,
    CRASH_WITHIN_DISK_WORK,
    EMPTY_DISK,
    COMMITTED_RECORDS_LOST,
    START_ABOVE_END,
    DISABLED,
    MANIFEST_LOST,
    PIECE_LOST,
    RESTORED_AMID_UPLOADS,
    RESTORED_AN_OPEN_TRANSACTION
  }

  private enum Mode {
    TIERED,
    WITHOUT_UPLOADS,
    UNTIERED
  }

  private final World world;
  private final Optional<TierWorkload> lost;
  private final SimulatedBucket bucket;
  private final DataAdmin admin;
  private final boolean isLossy;
  private final boolean switches;
  private final boolean deletesOften;
  private final int pieceBytes;
  private final long retentionMs;
  private final long retentionBytes;
  private final long localRetentionBytes;
  private final List<TierHistory> histories = new ArrayList<>();
  private final List<TierReader> readers = new ArrayList<>();
  private final Map<SimulatedBroker, SimulatedTier> tiers = new HashMap<>();
  private final Map<SimulatedBroker, Long> stepsUntilFault = new HashMap<>();
  private final Set<Situation> situations = EnumSet.noneOf(Situation.class);
  private String folder = "";
  private boolean isWriting;
  private long latestTimestampMs;
  private long largestIndexBytes;
  private long producers;

  /**
   * @param lost the cluster whose topic this one restores; then nothing is deleted
   */
  TierWorkload(Cluster cluster, MemoryBucket objects, Optional<TierWorkload> lost) {
    super(cluster);
    this.world = cluster.world();
    this.lost = lost;
    this.bucket = new SimulatedBucket(world, objects, this::beforeDelete);
    this.admin = new DataAdmin(dataClients(), Set.of(TOPIC));
    this.isLossy = lost.isEmpty() && world.chance(0.6);
    this.switches = world.chance(0.3);
    this.deletesOften = world.chance(0.3);
    this.pieceBytes = (int) world.between(400, 1_500);
    this.retentionMs = lost.isEmpty() && world.chance(0.15) ? world.between(10_000, 200_000) : -1;
    this.retentionBytes = lost.isEmpty() && world.chance(0.15) ? world.between(2_000, 10_000) : -1;
    this.localRetentionBytes = world.chance(0.5) ? 1 : 2_000;
    this.isWriting = lost.isEmpty();
    watchOnly(Map.of(TOPIC, List.of()));
    for (int i = 0; i < PARTITIONS; i++) {
      histories.add(new TierHistory(this, i));
      for (IsolationLevel level : IsolationLevel.values()) {
        readers.add(new TierReader(this, i, level));
      }
    }
  }

  SimulatedBucket bucket() {
    return bucket;
  }

  TierHistory history(int partition) {
    return histories.get(partition);
  }

  /** Those of both isolation levels. */
  List<TierReader> readers(int partition) {
    return readers.subList(2 * partition, 2 * partition + 2);
  }

  /** Of the topic; empty while it is not tiered. */
  String folder() {
    return folder;
  }

  Optional<TopicIdPartition> id(int partition) {
    return topic(TOPIC).map(topic -> topic.partition(partition));
  }

  boolean isLeader(SimulatedBroker broker, int partition) {
    return topic(TOPIC)
        .flatMap(it -> broker(it.partitions().get(partition).leader()))
        .equals(Optional.of(broker));
  }

  boolean isLossy() {
    return isLossy;
  }

  int pieceBytes() {
    return pieceBytes;
  }

  boolean isWriting() {
    return isWriting;
  }

  /** Transactions are ended in any case. */
  void setWriting(boolean writes) {
    isWriting = writes;
  }

  /** A quarter of an id that a restored topic accepts, too. */
  long nextProducerNumber() {
    return agreed().image().nextProducerId() / 4 + ++producers;
  }

  boolean isOwnProducer(long producerId) {
    return lost.isEmpty() || producerId >= ProducerIds.FIRST_HIGH_ID;
  }

  /** Whether the total retention may delete a batch, by the clock of any broker. */
  boolean hasExpired(long timestampMs, long laterBytes) {
    return (retentionMs >= 0 && timestampMs < latestTimestampMs - retentionMs)
        || (retentionBytes >= 0 && laterBytes >= retentionBytes);
  }

  /** In a cache, of any manifest or meta. */
  long largestIndexBytes() {
    return CACHE_ENTRY_BYTES + largestIndexBytes;
  }

  void noteIndex(long bytes) {
    largestIndexBytes = Math.max(largestIndexBytes, bytes);
  }

  Set<Situation> situations() {
    return situations;
  }

  void count(Situation situation) {
    situations.add(situation);
  }

  // ---- brokers and clients

  @Override
  Map<String, VersionRange> features() {
    return BrokerFacts.withDeleteDelay(
        BrokerFacts.withBucket(super.features(), "simulated"), SimulatedTier.DELETE_DELAY);
  }

  /** Commits go once a second. */
  @Override
  long leastPeriodMs() {
    return Math.min(1_000, super.leastPeriodMs());
  }

  @Override
  long checkpointIntervalMs() {
    return 10_000;
  }

  @Override
  Optional<SimulatedTier> startTier(SimulatedBroker broker) {
    Optional.ofNullable(tiers.put(broker, new SimulatedTier(this, broker)))
        .ifPresent(SimulatedTier::close);
    return Optional.of(tiers.get(broker));
  }

  /** Ends the run; returns how many answers still held memory of a cache. */
  int close() {
    return tiers.values().stream().mapToInt(SimulatedTier::close).sum();
  }

  @Override
  void onLogsOpened(SimulatedBroker broker) {
    for (int i = 0; i < PARTITIONS; i++) {
      broker.afterwards(0, new TierWriter(this, broker, i)::start);
    }
  }

  @Override
  void startClients() {
    readers.forEach(TierReader::poll);
    if (lost.isEmpty()) {
      Map<String, String> configs = new TreeMap<>(topicConfigs());
      configs.putAll(settings(switches && world.chance(0.5) ? Mode.UNTIERED : Mode.TIERED));
      configs.put("internal.segment.bytes", String.valueOf(world.between(300, 1_500)));
      configs.put("gofka.remote.upload.ms", String.valueOf(world.chance(0.5) ? 1 : 10_000));
      configs.put("retention.ms", String.valueOf(retentionMs));
      configs.put("retention.bytes", String.valueOf(retentionBytes));
      configs.put("remote.log.delete.on.disable", "true");
      if (isLossy) {
        configs.put("unclean.leader.election.enable", "true");
        configs.put("min.insync.replicas", "1");
      }
      dataClients().createTopic(Requests.topic(TOPIC, PARTITIONS, 3, configs));
      admin.start();
    }
  }

  private Map<String, String> settings(Mode mode) {
    return new TreeMap<>(
        Map.of(
            "remote.storage.enable",
            String.valueOf(mode != Mode.UNTIERED),
            "remote.log.copy.disable",
            String.valueOf(mode == Mode.WITHOUT_UPLOADS),
            "local.retention.bytes",
            String.valueOf(mode == Mode.TIERED ? localRetentionBytes : -2)));
  }

  private void switchTo(Mode mode) {
    var change =
        new AlterConfigsResource()
            .resourceType(ConfigResource.Type.TOPIC.code())
            .resourceName(TOPIC);
    settings(mode)
        .forEach(
            (key, value) -> change.configs().add(new AlterableConfig().name(key).value(value)));
    admin.command(
        Commands.INCREMENTAL_ALTER_CONFIGS,
        new IncrementalAlterConfigsRequest().resources(List.of(change)));
  }

  /**
   * As an operator: switches uploads on, and deletes records where a leader's status asks for it.
   * That follows when replicas had different starts as the topic became tiered.
   */
  void enableUploads() {
    Map<String, String> configs = agreed().image().overrides(ConfigResource.topic(TOPIC));
    if (!configs.entrySet().containsAll(settings(Mode.TIERED).entrySet())) {
      switchTo(Mode.TIERED);
    }
    brokers().stream()
        .filter(broker -> !broker.isPaused())
        .flatMap(broker -> replicas(broker).stream())
        .forEach(there -> deleteBeforeHoles(there.shard()));
  }

  private void deleteBeforeHoles(SimulatedShard leader) {
    for (MeasureTiers.Partition it : leader.measureTiers()) {
      if (it.problem().contains("neither in the bucket nor on the leader")) {
        long start = leader.standing(it.id()).orElseThrow().logStartOffset();
        var deletion = new DeleteRecordsBefore.Deletion(it.id(), start);
        leader.deleteRecords(new DeleteRecordsBefore(List.of(deletion), 1_000), deleted -> {});
      }
    }
  }

  void restore(RestoreTopicCommand command) {
    admin.command(Commands.RESTORE_TOPIC, command);
  }

  @Override
  long chooseDeletion(int partition) {
    long end = history(partition).committedEnd();
    // Near the end, where transactions are open; or so that the bucket keeps most records.
    return deletesOften ? world.between(Math.max(0, end - 20), end) : world.between(0, end / 3);
  }

  @Override
  void mayDelete(int partition, long before) {
    history(partition).mayDelete(before);
  }

  // ---- what goes wrong

  @Override
  long strikeGapMicros() {
    return Math.min(super.strikeGapMicros(), 2 * sessionTimeoutMs() * World.MILLIS);
  }

  @Override
  void strike() {
    if (isHealed()) {
      return;
    }
    if (world.chance(0.5)) {
      super.strike();
    } else {
      strikeSoon();
    }
    SimulatedBroker broker = brokers().get((int) world.between(0, brokers().size() - 1));
    long micros = world.between(1, 3 * sessionTimeoutMs() * World.MILLIS);
    switch ((int) world.between(0, 5)) {
      case 0 -> bucket.strike(micros);
      case 1 -> broker.stallMetadata(micros);
      case 2 -> strike(broker);
      case 3, 4 -> fallBehind(broker, micros);
      default -> maybeLoseManifest(history((int) world.between(0, PARTITIONS - 1)));
    }
    if (deletesOften && world.chance(0.5)) {
      admin.deleteRecords((int) world.between(0, PARTITIONS - 1));
    }
    if (switches && world.chance(0.4)) {
      broker.stallMetadata(world.chance(0.5) ? 2 * micros : 0);
      switchTo(folder.isEmpty() ? Mode.TIERED : Mode.values()[(int) world.between(0, 2)]);
    }
  }

  private void maybeLoseManifest(TierHistory history) {
    if (history.pointer().hasManifest() && world.chance(0.4)) {
      lose(history.pointer().manifest(), Situation.MANIFEST_LOST);
    }
  }

  /** Only objects that any leader can replace: the others may have a record's only copy. */
  void loseObjects() {
    for (TierHistory history : histories) {
      history.replaceable().stream()
          .filter(key -> world.chance(0.3))
          .forEach(key -> lose(key, Situation.PIECE_LOST));
      maybeLoseManifest(history);
    }
  }

  private void lose(String key, Situation situation) {
    world.trace("bucket: loses " + key);
    count(situation);
    bucket.objects().delete(key);
  }

  /** An object that a committed pointer needs and the bucket lacks. */
  Optional<String> lostObject() {
    Set<String> keys = Set.copyOf(bucket.objects().keys());
    return histories.stream()
        .flatMap(history -> history.named().stream())
        .filter(key -> !keys.contains(key))
        .sorted()
        .findFirst();
  }

  /**
   * A broker reaches no other one for long; as a leader, it goes on alone. In lossy seeds, it is
   * then the only one that the controllers hear.
   */
  private void fallBehind(SimulatedBroker away, long extraMicros) {
    long session = sessionTimeoutMs() * World.MILLIS;
    long behind = lagTimeMaxMs() * World.MILLIS + extraMicros;
    brokers().forEach(other -> cut(away, other, behind + (isLossy ? 2 * session : 0), true));
    if (isLeader(away, 0) || isLeader(away, 1)) {
      cutOff(away, behind, false);
    }
    world.after(
        behind,
        () ->
            brokers().stream()
                .filter(other -> other != away && isLossy && !isHealed())
                .forEach(other -> cutOff(other, 2 * session, false)));
  }

  /** It crashes, loses its power, or loses its disk: as far as the seed allows that. */
  private void strike(SimulatedBroker broker) {
    if (!broker.isUp()) {
      return;
    }
    if (isHealed() || world.chance(0.3)) {
      crash(broker);
    } else if (world.chance(0.4)) {
      loseDisk(broker);
      if (disk(broker).image().isEmpty()) {
        count(Situation.EMPTY_DISK);
      }
    } else {
      losePower(broker);
    }
  }

  @Override
  boolean mayLoseLastCopies() {
    return isLossy;
  }

  /** After one of the broker's next steps, or between two changes of its disk. */
  void maybeStrikeWithin(SimulatedBroker broker, Situation situation, double probability) {
    if (!isHealed() && world.chance(probability)) {
      count(situation);
      if (world.chance(0.5)) {
        disk(broker).dieAfter((int) world.between(1, 15));
      } else {
        stepsUntilFault.put(broker, world.between(1, 12));
      }
    }
  }

  @Override
  void onTouched(SimulatedBroker broker) {
    if (disk(broker).hasDied()) {
      count(Situation.CRASH_WITHIN_DISK_WORK);
      broker.afterwards(0, () -> strike(broker));
    }
    super.onTouched(broker);
    if (stepsUntilFault.merge(broker, -1L, Long::sum) == 0 && !isHealed()) {
      broker.afterwards(0, () -> strike(broker));
    }
  }

  @Override
  public void heal() {
    super.heal();
    bucket.heal();
    brokers().forEach(broker -> disk(broker).dieAfter(0));
  }

  // ---- what must hold

  @Override
  void checkLogs(SimulatedBroker broker, SimulatedShard shard) {
    latestTimestampMs = Math.max(latestTimestampMs, broker.timestampMs());
    TopicImage topic = topic(TOPIC).orElse(null);
    for (int i = 0; topic != null && i < PARTITIONS; i++) {
      history(i).look(broker, shard, topic.partition(i), topic.partitions().get(i).leaderEpoch());
    }
  }

  @Override
  public void onCommitted(LogEntry entry) {
    boolean isNew = topic(TOPIC).isEmpty();
    super.onCommitted(entry);
    TopicImage topic = topic(TOPIC).orElse(null);
    if (topic == null) {
      return;
    }
    Optional<TieredTopicImage> tiered = agreed().image().tiers().topic(topic.id());
    String next = tiered.map(TieredTopicImage::folder).orElse("");
    if (!next.equals(folder) && !folder.isEmpty()) {
      count(Situation.DISABLED);
      histories.forEach(TierHistory::onDisabled);
    }
    folder = next;
    for (int i = 0; tiered.isPresent() && i < topic.partitions().size(); i++) {
      TierPointer pointer = tiered.get().pointer(i);
      if (isNew && lost.isPresent()) {
        history(i).onRestored(pointer, lost.get().history(i));
      }
      history(i).onPointer(pointer, topic.partitions().get(i).leaderEpoch());
      if (pointer.startOffset() > pointer.endOffset()) {
        count(Situation.START_ABOVE_END);
      }
    }
  }

  private void beforeDelete(String key) {
    if (histories.stream().anyMatch(history -> history.named().contains(key))) {
      throw new Violation("the committed manifest's objects exist", key + " is deleted");
    }
    String clusterId = agreed().image().clusterId();
    Optional<LoanKey> ownLoan = LoanKey.parse(key).filter(it -> it.borrower().equals(clusterId));
    if (ownLoan.isPresent()) {
      requireUnused(ownLoan.get());
    } else if (!key.startsWith(clusterId + "/")) {
      throw new Violation("other clusters' objects stay", key + " is deleted");
    }
  }

  /** A borrower puts the key of its loan into the owner's folder, and removes it from there. */
  private void requireUnused(LoanKey loan) {
    if (histories.stream()
        .flatMap(history -> history.named().stream())
        .anyMatch(named -> named.startsWith(loan.folder() + "/"))) {
      throw new Violation("a loan lasts while its objects are named", loan + " is deleted");
    }
  }
}
