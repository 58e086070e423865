package io.gofka.simulation;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.log.shard.SimulatedShard.Batch;
import io.gofka.metadata.image.PartitionImage;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The copies of one partition's committed batches. It judges by the disks, the faults and the ISR,
 * and knows nothing of the ELR or of what brokers report.
 *
 * <ol>
 *   <li>Only a fault destroys the last copy of a committed batch.
 *   <li>A new leader has each committed batch that a <em>keeper</em> has. Keepers are the members
 *       of the last ISR that could commit, and replicas that were in sync later. A replica whose
 *       files are changed is no keeper until it is in sync again.
 *   <li>No running replica continues a new leader's log with committed batches.
 *   <li>A partition has a leader while a keeper runs that can't have lost a write.
 *   <li>An election loses no committed batch below the safe end offset that it records, and no
 *       committed batch of a log that ends at or below the safe end offset for its last epoch.
 * </ol>
 *
 * <p>Rules 2 and 4 don't hold after a change of files that leaves no trace, such as the rollback to
 * a snapshot of the last run.
 */
final class CopyHistory {
  private record Seen(int leaderEpoch, long highWatermark) {}

  private final LastCopyWorkload workload;
  private final int index;
  private final StoredLogs logs;
  private final Set<Batch> committed = new LinkedHashSet<>();

  /** The committed batches that the faults have left on some disk. */
  private final Set<Batch> left = new LinkedHashSet<>();

  /** The committed batches that no election has given up, by base offset. */
  private final TreeMap<Long, Batch> served = new TreeMap<>();

  private final Set<SimulatedBroker> keepers = new LinkedHashSet<>();

  // Brokers that haven't been in sync since the fault.
  private final Set<SimulatedBroker> changed = new HashSet<>();
  private final Set<SimulatedBroker> changedWithoutTrace = new HashSet<>();
  private final Set<SimulatedBroker> unsynced = new HashSet<>();

  /** The incarnation after which a broker had its last fault. */
  private final Map<SimulatedBroker, Integer> struckAfter = new HashMap<>();

  private final Map<SimulatedBroker, Seen> seen = new HashMap<>();
  private long deletable;
  private boolean isForced;

  CopyHistory(LastCopyWorkload workload, int index) {
    this.workload = workload;
    this.index = index;
    this.logs = new StoredLogs(partition(), this::id);
  }

  TopicPartition partition() {
    return new TopicPartition(ReplicationWorkload.TOPIC, index);
  }

  StoredLogs logs() {
    return logs;
  }

  PartitionImage state() {
    return workload.topic(ReplicationWorkload.TOPIC).orElseThrow().partitions().get(index);
  }

  TopicIdPartition id() {
    return workload.topic(ReplicationWorkload.TOPIC).orElseThrow().partition(index);
  }

  long endOffset() {
    return served.isEmpty() ? 0 : served.lastEntry().getValue().nextOffset();
  }

  long endOffsetOn(SimulatedBroker broker) {
    return log(broker).stream().mapToLong(Batch::nextOffset).max().orElse(0);
  }

  void mayDelete(long before) {
    deletable = Math.max(deletable, before);
    for (Collection<Batch> batches : List.of(committed, left, served.values())) {
      batches.removeIf(batch -> batch.nextOffset() <= deletable);
    }
  }

  private List<Batch> log(SimulatedBroker broker) {
    return logs.log(workload.disk(broker), deletable, deletable);
  }

  private List<SimulatedBroker> brokers(List<Integer> ids) {
    return ids.stream().map(id -> workload.broker(id).orElseThrow()).toList();
  }

  boolean isOpenOn(SimulatedBroker broker) {
    return workload.replicas(broker).filter(here -> here.shard().has(id())).isPresent();
  }

  /** Whether a fault has changed the replica's files since it was last in sync. */
  boolean isChangedOn(SimulatedBroker broker) {
    return changed.contains(broker);
  }

  // ---- commits

  /** A batch is committed once it is below a leader's high watermark. */
  void look(SimulatedBroker broker, SimulatedShard shard) {
    Seen now = new Seen(shard.leadsInEpoch(id()), shard.highWatermark(id()));
    Seen before = seen.put(broker, now);
    if (now.leaderEpoch() < 0 || now.highWatermark() < 0 || now.equals(before)) {
      return;
    }
    long from =
        before != null && before.leaderEpoch() == now.leaderEpoch() ? before.highWatermark() : 0;
    for (Batch batch : shard.batches(id(), Math.max(from, deletable))) {
      if (batch.nextOffset() <= now.highWatermark()) {
        committed.add(batch);
        left.add(batch);
        if (now.leaderEpoch() == state().leaderEpoch()) {
          onServed(broker, batch);
        }
      }
    }
  }

  private void onServed(SimulatedBroker leader, Batch batch) {
    Batch known = served.putIfAbsent(batch.baseOffset(), batch);
    if (known != null && !known.equals(batch)) {
      throw violation("only an election gives up a batch", leader.name() + " replaces", known);
    }
  }

  // ---- faults

  void requireLastCopies() {
    Set<Batch> missing = new LinkedHashSet<>(left);
    workload
        .brokers()
        .forEach(
            broker -> logs.anywhere(workload.disk(broker), deletable).forEach(missing::remove));
    if (!missing.isEmpty()) {
      throw violation(
          "only a fault destroys a last copy",
          "no disk has %d of %d batches, first".formatted(missing.size(), left.size()),
          missing.iterator().next());
    }
  }

  /** A fault may have destroyed copies, or brought some back. */
  void countCopies() {
    left.clear();
    committed.stream().filter(copies()::contains).forEach(left::add);
  }

  /** The log of a removed replica doesn't count: its broker may delete it at any moment. */
  private Set<Batch> copies() {
    Set<Batch> copies = new HashSet<>();
    brokers(state().replicas()).forEach(broker -> copies.addAll(log(broker)));
    workload.brokers().forEach(broker -> copies.addAll(logs.aside(workload.disk(broker))));
    return copies;
  }

  /** The committed batches that a power failure must leave in a synced replica. */
  List<Batch> keptBy(SimulatedBroker broker) {
    return keepers.contains(broker)
        ? log(broker).stream().filter(this::isServed).toList()
        : List.of();
  }

  void requireStillKept(SimulatedBroker broker, List<Batch> batches) {
    Set<Batch> log = new HashSet<>(log(broker));
    for (Batch batch : batches) {
      if (!log.contains(batch)) {
        throw violation("synced batches outlive a power failure", broker.name() + " lacks", batch);
      }
    }
  }

  void onUnsyncedWritesLost(SimulatedBroker broker) {
    boolean hadRecords = !log(broker).isEmpty() || endOffset() > 0;
    boolean isReplica = brokers(state().replicas()).contains(broker);
    if (isReplica && hadRecords && !logs.hasTopicId(workload.disk(broker), id())) {
      // The folder is gone, or could be of a deleted topic and is set aside.
      onFilesChanged(broker, true);
    }
    unsynced.add(broker);
    struckAfter.put(broker, broker.incarnation());
  }

  /**
   * @param evident whether the change shows even if the log reaches its stored high watermark
   */
  void onFilesChanged(SimulatedBroker broker, boolean evident) {
    List<Batch> log = log(broker);
    long end = log.isEmpty() ? deletable : log.get(log.size() - 1).nextOffset();
    if (!evident && end >= logs.highWatermark(workload.disk(broker))) {
      changedWithoutTrace.add(broker);
    }
    changed.add(broker);
    keepers.remove(broker);
    struckAfter.put(broker, broker.incarnation());
  }

  /** The operator goes on without this broker. */
  void giveUp(SimulatedBroker broker) {
    keepers.remove(broker);
  }

  /** The operator asks for an unclean election. */
  void giveUpAll() {
    keepers.clear();
    isForced = true;
  }

  // ---- elections

  void onChanged(PartitionImage before, PartitionImage now) {
    if (workload.cluster().world().tracing()) {
      workload.cluster().world().trace(partition() + " becomes " + now);
    }
    if (now.hasLeader() && now.leader() != before.leader()) {
      workload
          .broker(now.leader())
          .filter(this::isRegisteredSinceItsFault)
          .ifPresent(leader -> onElected(leader, before));
      isForced = false;
    }
    if (now.isr().size() >= workload.minInsyncReplicas() || !workload.hasElr()) {
      keepers.retainAll(brokers(now.isr()));
    }
    keepers.retainAll(brokers(now.replicas()));
    if (now.hasLeader()) {
      brokers(now.isr()).stream().filter(this::isRegisteredSinceItsFault).forEach(this::onInSync);
    }
    if (!now.replicas().containsAll(before.replicas())) {
      Set<Batch> copies = copies();
      left.removeIf(batch -> isServed(batch) && !copies.contains(batch));
    }
  }

  /** Otherwise the controller means a process that had other files. */
  private boolean isRegisteredSinceItsFault(SimulatedBroker broker) {
    return workload.registeredIncarnation(broker) > struckAfter.getOrDefault(broker, 0);
  }

  private void onInSync(SimulatedBroker broker) {
    keepers.add(broker);
    changed.remove(broker);
    changedWithoutTrace.remove(broker);
    unsynced.remove(broker);
  }

  private void onElected(SimulatedBroker leader, PartitionImage before) {
    List<Batch> log = log(leader);
    Set<Batch> has = new HashSet<>(log);
    Batch lost =
        served.values().stream().filter(batch -> !has.contains(batch)).findFirst().orElse(null);
    if (lost == null) {
      return;
    }
    boolean isUnclean = state().uncleanLeaderEpoch() == state().leaderEpoch();
    if (isUnclean && lost.nextOffset() <= state().safeEndOffsetSince(before.leaderEpoch())) {
      throw violation("no batch below the safe end is lost", leader.name() + " lacks", lost);
    }
    for (SimulatedBroker other : brokers(before.replicas())) {
      List<Batch> theirs = log(other);
      String what = "%s is elected, but %s has".formatted(leader.name(), other.name());
      if (isUnclean && theirs.contains(lost) && isSafeEnd(theirs.getLast())) {
        throw violation("no batch of a log with a safe end is lost", what, lost);
      }
      if (theirs.contains(lost) && keepers.contains(other) && changedWithoutTrace.isEmpty()) {
        throw violation("a keeper's batches are served or awaited", what, lost);
      }
      if (theirs.contains(lost)
          && theirs.containsAll(log)
          && !before.hasLeader()
          && !isForced
          && isOpenOn(other)
          && workload.isReachable(other)) {
        throw violation("a longer log of a running replica wins", what, lost);
      }
    }
    leader.trace("is elected for %s without %s", logs.folder(), lost);
    served.tailMap(lost.baseOffset()).clear();
  }

  private boolean isSafeEnd(Batch last) {
    return last.leaderEpoch() < state().leaderEpoch()
        && last.nextOffset() <= state().safeEndOffsetOfLog(last.leaderEpoch());
  }

  /** Whether the running replicas suffice for an election. */
  boolean needsNoOtherBroker() {
    List<SimulatedBroker> running =
        brokers(state().replicas()).stream().filter(this::isOpenOn).toList();
    boolean hasWholeKeeper =
        running.stream().anyMatch(broker -> keepers.contains(broker) && !unsynced.contains(broker));
    // A snapshot of the last run looks whole, so other logs must confirm a keeper's log.
    long unchanged =
        running.stream()
            .filter(broker -> !changed.contains(broker) && !log(broker).isEmpty())
            .count();
    return (hasWholeKeeper
            && changedWithoutTrace.isEmpty()
            && unchanged >= workload.minInsyncReplicas())
        || (running.size() == state().replicas().size() && !haveBranches(running));
  }

  boolean isKeptBy(SimulatedBroker broker) {
    return keepers.contains(broker);
  }

  /** Whether the other replicas have one branch, which has all of this broker's batches. */
  boolean othersCover(SimulatedBroker away) {
    return !haveBranches(brokers(state().replicas()))
        && changed.isEmpty()
        && logsBesides(away).stream().anyMatch(other -> other.containsAll(log(away)));
  }

  /** Whether only this broker has a committed batch. */
  boolean hasLastCopyOn(SimulatedBroker away) {
    List<List<Batch>> others = logsBesides(away);
    return log(away).stream()
        .filter(this::isServed)
        .anyMatch(batch -> others.stream().noneMatch(other -> other.contains(batch)));
  }

  private List<List<Batch>> logsBesides(SimulatedBroker away) {
    return brokers(state().replicas()).stream()
        .filter(each -> each != away)
        .map(this::log)
        .toList();
  }

  /** False after a change of files, since the cluster may then count on a former keeper. */
  boolean allKeepersRun() {
    return changed.isEmpty() && !keepers.isEmpty() && keepers.stream().allMatch(this::isOpenOn);
  }

  /** Whether the other replicas can be read, and one of their logs contains all. */
  boolean areComparableWithout(SimulatedBroker away) {
    List<SimulatedBroker> others =
        brokers(state().replicas()).stream().filter(broker -> broker != away).toList();
    return others.stream().allMatch(this::isOpenOn) && !haveBranches(others);
  }

  /** Whether two replicas have different batches at an offset, or may have had them. */
  private boolean haveBranches(List<SimulatedBroker> replicas) {
    // An empty log can't show that a log with deleted offsets is from its own branch.
    if (keepers.stream().allMatch(broker -> log(broker).isEmpty())
        && replicas.stream().anyMatch(broker -> log(broker).isEmpty())
        && replicas.stream().anyMatch(this::hasDeletedBatches)) {
      return true;
    }
    Map<Long, Batch> first = new HashMap<>();
    return replicas.stream()
        .flatMap(broker -> logs.log(workload.disk(broker), 0, deletable).stream())
        .anyMatch(batch -> !first.computeIfAbsent(batch.baseOffset(), any -> batch).equals(batch));
  }

  private boolean hasDeletedBatches(SimulatedBroker broker) {
    return logs.log(workload.disk(broker), 0, deletable).stream()
        .anyMatch(batch -> batch.baseOffset() < deletable);
  }

  // ---- when all replicas are in sync

  void requireServedOrSetAside() {
    requireLastCopies();
    for (SimulatedBroker broker : brokers(state().replicas())) {
      if (!log(broker).equals(List.copyOf(served.values()))) {
        throw new Violation(
            "equal logs at the end",
            "%s: %s has %s, committed is %s"
                .formatted(logs.folder(), broker.name(), log(broker), served.values()));
      }
    }
    if (!left.stream().allMatch(this::isServed)) {
      workload.count(LastCopyWorkload.Situation.COMMITTED_BATCH_SET_ASIDE);
    }
  }

  /** A committed batch that is neither served nor in a kept folder. */
  Optional<String> expiringLastCopy() {
    requireLastCopies();
    Set<Batch> stray = new HashSet<>();
    workload.brokers().forEach(broker -> stray.addAll(logs.stray(workload.disk(broker))));
    return left.stream()
        .filter(batch -> !isServed(batch) && !stray.contains(batch))
        .findFirst()
        .map(batch -> describe("no -stray folder has", batch));
  }

  private boolean isServed(Batch batch) {
    return batch.equals(served.get(batch.baseOffset()));
  }

  private Violation violation(String invariant, String what, Batch batch) {
    return new Violation(invariant, describe(what, batch));
  }

  private String describe(String what, Batch batch) {
    return "%s: %s offset %d of epoch %d; %s"
        .formatted(logs.folder(), what, batch.baseOffset(), batch.leaderEpoch(), state());
  }
}
