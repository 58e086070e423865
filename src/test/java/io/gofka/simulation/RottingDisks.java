package io.gofka.simulation;

import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.DescribeDamage;
import io.gofka.log.message.LogShards;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.report.LastRun;
import io.gofka.log.report.RunFile;
import io.gofka.log.segment.IndexFile;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.log.shard.SimulatedShard.ColdBatch;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Flips bits and makes bytes unreadable in the logs of a {@link ReplicationWorkload}, and has
 * brokers scrub now and then. The invariants keep seeing the bytes as they were written.
 *
 * <p>Batches rot once they have left the page cache; indexes, snapshots and leader epochs rot at
 * any time. Sometimes all brokers are killed, and each tail loses a sector. Each batch stays intact
 * on a replica that can be elected.
 *
 * <p>A start can lose a log to rot that no patch is certain to repair: after a power failure, in
 * uncommitted batches, or in a compacted log. Such rot vanishes if the broker has a last copy.
 */
final class RottingDisks {
  /** Behind this byte of a batch, a flipped bit costs only that batch. */
  private static final int LAST_HEADER_BYTE = RecordBatch.ATTRIBUTES_AT + 5;

  private static final List<String> DERIVED_FILES =
      List.of(LogFiles.INDEX, LogFiles.PRODUCERS, LogFiles.LEADER_EPOCHS);

  static final int SECTOR_BYTES = 512;

  /** Rotten bytes, and the offsets that they may cost; none outside a segment. */
  private record Rotten(
      SimulatedBroker broker,
      TopicIdPartition partition,
      String path,
      int position,
      int length,
      long startOffset,
      long endOffset,
      boolean isCommitted) {
    boolean isInSegment() {
      return path.endsWith(LogFiles.SEGMENT);
    }

    boolean overlaps(Rotten other) {
      return partition.equals(other.partition)
          && startOffset < other.endOffset
          && other.startOffset < endOffset;
    }
  }

  private final ReplicationWorkload workload;
  private final World world;
  private final List<Rotten> rotten = new ArrayList<>();
  // In uncommitted batches that no other replica had when they rotted.
  private final List<Rotten> inOnlyCopies = new ArrayList<>();
  private final Map<TopicIdPartition, List<Integer>> replicas = new HashMap<>();
  private final boolean isCompacted;
  private int strikes;

  RottingDisks(ReplicationWorkload workload, boolean isCompacted) {
    this.isCompacted = isCompacted;
    this.workload = workload;
    this.world = workload.cluster().world();
  }

  void start() {
    workload.rotBy(this);
    strikeSoon();
  }

  int strikes() {
    return strikes;
  }

  private List<Rotten> remaining() {
    rotten.removeIf(each -> !workload.disk(each.broker).hasRot(each.path, each.position));
    return List.copyOf(rotten);
  }

  private void strikeSoon() {
    world.after(
        world.about(workload.sessionTimeoutMs() * World.MILLIS / 20),
        () -> {
          spareAfterReassignments();
          if (!workload.isHealed()) {
            strike(world.oneOf(workload.brokers()));
            strikeSoon();
          }
        });
  }

  private void strike(SimulatedBroker broker) {
    Optional<SimulatedShard> shard = workload.replicas(broker).map(SimulatedReplicas::shard);
    if (shard.isEmpty() || workload.topics().isEmpty()) {
      return;
    }
    if (world.chance(0.03)) {
      // A paused broker may have closed its logs by then.
      broker.afterwards(0, () -> workload.replicas(broker).ifPresent(it -> it.shard().scrub()));
      return;
    }
    TopicIdPartition partition = anyPartition();
    if (world.chance(0.1)) {
      rotDerivedFile(broker, partition);
      return;
    }
    if (world.chance(0.01)) {
      killAllAndRotTails(partition);
      return;
    }
    // No other replica may have an uncommitted batch, which an election would commit.
    long endOffset =
        stateOf(partition).hadAllRecords(workload.idOf(broker))
            ? shard.get().highWatermark(partition)
            : Long.MAX_VALUE;
    List<ColdBatch> cold =
        shard.get().coldBatches(partition, workload.disk(broker)).stream()
            .filter(batch -> batch.nextBatch() <= endOffset)
            .toList();
    if (!cold.isEmpty()) {
      ColdBatch batch = world.oneOf(cold);
      rotBatch(broker, partition, batch, batch.nextBatch() <= shard.get().highWatermark(partition));
    }
  }

  private void killAllAndRotTails(TopicIdPartition partition) {
    for (SimulatedBroker broker : workload.brokers()) {
      workload
          .replicas(broker)
          .map(SimulatedReplicas::shard)
          .filter(shard -> shard.has(partition))
          .ifPresent(shard -> rotSector(broker, partition, shard.highWatermark(partition)));
    }
    workload.crashAll();
  }

  /** Garbles a part of the unindexed tail, or makes a sector of it unreadable. */
  private void rotSector(SimulatedBroker broker, TopicIdPartition partition, long highWatermark) {
    MemoryDisk disk = workload.disk(broker);
    List<String> paths = files(disk, partition, LogFiles.SEGMENT);
    if (paths.isEmpty()) {
      return;
    }
    String path = paths.get(paths.size() - 1);
    ByteBuf bytes = Unpooled.wrappedBuffer(disk.content(path));
    boolean isUnreadable = world.chance(0.3);
    int from = (int) world.between(0, bytes.writerIndex() - 1);
    from -= isUnreadable ? from % SECTOR_BYTES : 0;
    int to =
        (int)
            Math.min(
                bytes.writerIndex(), from + (isUnreadable ? SECTOR_BYTES : world.between(20, 200)));
    long startOffset = Long.MAX_VALUE;
    long endOffset = 0;
    int at = 0;
    while (at < to && at + RecordBatch.HEADER_BYTES <= bytes.writerIndex()) {
      var batch = new RecordBatch(bytes, at);
      at += Math.max(RecordBatch.HEADER_BYTES, batch.sizeInBytes());
      startOffset = at > from ? Math.min(startOffset, batch.baseOffset()) : startOffset;
      endOffset = batch.nextOffset();
    }
    var next = new Rotten(broker, partition, path, from, to - from, startOffset, endOffset, true);
    if (at >= to && endOffset <= highWatermark && !isIndexed(next) && leavesIntactCopies(next)) {
      rot(next, isUnreadable);
    }
  }

  private TopicIdPartition anyPartition() {
    TopicImage topic = world.oneOf(workload.topics());
    return topic.partition((int) world.between(0, topic.partitions().size() - 1));
  }

  static List<String> files(MemoryDisk disk, TopicIdPartition partition, String suffix) {
    String folder = LogDirectory.folderOf(partition) + "/";
    return disk.files(suffix).stream()
        .filter(path -> path.startsWith(folder) && disk.content(path).length > 0)
        .toList();
  }

  static long baseOffsetOf(String path) {
    return LogFiles.offset(path.substring(path.indexOf('/') + 1), LogFiles.SEGMENT).orElseThrow();
  }

  /** For a broker that is down: under load, the end of a log never leaves the page cache. */
  void maybeRotTail(SimulatedBroker broker) {
    if (workload.isHealed() || workload.topics().isEmpty() || world.chance(0.6)) {
      return;
    }
    TopicIdPartition partition = anyPartition();
    MemoryDisk disk = workload.disk(broker);
    List<String> paths = files(disk, partition, LogFiles.SEGMENT);
    if (!paths.isEmpty()) {
      String path = paths.get(paths.size() - 1);
      int position = (int) world.between(0, disk.content(path).length - 1);
      var next =
          new Rotten(
              broker, partition, path, position, 1, baseOffsetOf(path), Long.MAX_VALUE, false);
      if (!isIndexed(next)) {
        rot(next, world.chance(0.2));
      }
    }
  }

  private void rotDerivedFile(SimulatedBroker broker, TopicIdPartition partition) {
    MemoryDisk disk = workload.disk(broker);
    List<String> paths = files(disk, partition, world.oneOf(DERIVED_FILES));
    if (!paths.isEmpty()) {
      String path = world.oneOf(paths);
      int position = (int) world.between(0, disk.content(path).length - 1);
      rot(new Rotten(broker, partition, path, position, 1, 0, 0, false), world.chance(0.2));
    }
  }

  private void rotBatch(
      SimulatedBroker broker, TopicIdPartition partition, ColdBatch batch, boolean isCommitted) {
    boolean isUnreadable = world.chance(0.2);
    int byteOfBatch = (int) world.between(0, batch.sizeBytes() - 1);
    int position = batch.position() + byteOfBatch;
    var next =
        isUnreadable || byteOfBatch <= LAST_HEADER_BYTE
            ? new Rotten(
                broker,
                partition,
                batch.path(),
                position,
                1,
                batch.segmentStart(),
                batch.segmentEnd(),
                isCommitted)
            : new Rotten(
                broker,
                partition,
                batch.path(),
                position,
                1,
                batch.baseOffset(),
                batch.nextBatch(),
                isCommitted);
    if (leavesIntactCopies(next)) {
      broker.trace("rots in byte %d of the batch at %d", byteOfBatch, batch.baseOffset());
      rot(next, isUnreadable);
    }
  }

  private boolean leavesIntactCopies(Rotten next) {
    return Stream.concat(Stream.of(next), remaining().stream().filter(next::overlaps))
        .allMatch(each -> isIntactWithout(next.broker, each));
  }

  private void rot(Rotten next, boolean isUnreadable) {
    MemoryDisk disk = workload.disk(next.broker);
    for (int at = next.position; at < next.position + next.length; at++) {
      if (isUnreadable) {
        disk.makeUnreadable(next.path, at);
      } else {
        disk.flip(next.path, at, (int) world.between(0, 7));
      }
    }
    next.broker.trace(
        "rots in %d bytes from byte %d of %s, unreadable: %s",
        next.length, next.position, next.path, isUnreadable);
    rotten.add(next);
    if (next.isInSegment() && !next.isCommitted && isInOnlyCopy(next)) {
      inOnlyCopies.add(next);
    }
    replicas.putIfAbsent(next.partition, stateOf(next.partition).replicas());
    strikes++;
  }

  // ---- the last intact copy

  PartitionImage stateOf(TopicIdPartition partition) {
    return workload.topic(partition.topic()).orElseThrow().partitions().get(partition.partition());
  }

  private boolean isIntactWithout(SimulatedBroker broker, Rotten place) {
    PartitionImage state = stateOf(place.partition);
    List<SimulatedBroker> damaged =
        remaining().stream().filter(place::overlaps).map(Rotten::broker).toList();
    return Stream.concat(state.isr().stream(), state.elr().stream())
        .filter(id -> !state.removingReplicas().contains(id))
        .flatMap(id -> workload.broker(id).stream())
        .anyMatch(other -> other != broker && !workload.isLossy(other) && !damaged.contains(other));
  }

  /**
   * Rot vanishes if the operator has removed the replica that may have had the last intact copy.
   */
  private void spareAfterReassignments() {
    replicas.replaceAll(
        (partition, before) -> {
          List<Integer> now = stateOf(partition).replicas();
          if (!now.containsAll(before)) {
            remaining().stream()
                .filter(
                    each -> each.partition.equals(partition) && !isIntactWithout(each.broker, each))
                .forEach(this::remove);
          }
          return now;
        });
  }

  /** Rot vanishes if it costs an elected leader an uncommitted batch that no other replica has. */
  private void spareElectedOnlyCopies() {
    remaining().stream()
        .filter(Rotten::isInSegment)
        .filter(each -> stateOf(each.partition).isr().equals(List.of(workload.idOf(each.broker))))
        .filter(each -> (inOnlyCopies.contains(each) && isInOnlyCopy(each)) || hidesOnlyCopy(each))
        .forEach(this::remove);
  }

  private boolean isInOnlyCopy(Rotten place) {
    return onlyCopiesBeside(place)
        .anyMatch(
            it -> it.start() <= place.position && place.position < it.start() + it.sizeInBytes());
  }

  /**
   * Excuses a bad sector or header in a committed batch that also hides later, uncommitted batches
   * which only the elected leader has: no replica can supply those batches.
   */
  private boolean hidesOnlyCopy(Rotten place) {
    long committedEnd = workload.committedEnd(place.partition);
    return onlyCopiesBeside(place)
        .map(RecordBatch::baseOffset)
        .filter(offset -> offset >= committedEnd)
        .anyMatch(
            offset ->
                damage().stream()
                    .filter(each -> each.partition().equals(place.partition))
                    .filter(
                        each ->
                            each.startOffset() < place.endOffset
                                && place.startOffset < each.endOffset())
                    .anyMatch(each -> each.startOffset() <= offset && offset < each.endOffset()));
  }

  private Stream<RecordBatch> onlyCopiesBeside(Rotten place) {
    return new UnpatchableLogs(workload, this)
        .onlyCopies(place.broker, place.partition, place.path);
  }

  private void remove(Rotten place) {
    for (int at = place.position; at < place.position + place.length; at++) {
      workload.disk(place.broker).removeRot(place.path, at);
    }
  }

  /** Whether another replica may need this broker for a repair. */
  boolean hasLastIntactCopy(SimulatedBroker broker) {
    return remaining().stream()
        .anyMatch(each -> each.isInSegment() && !isIntactWithout(broker, each));
  }

  boolean endangersLogsOf(SimulatedBroker broker) {
    return !uncovered(broker).isEmpty();
  }

  void spareLogsOf(SimulatedBroker broker) {
    uncovered(broker).forEach(this::remove);
  }

  /**
   * Without an index, a start can't notice a false leader epoch that has begun and fits its
   * neighbours. {@code FalseEpochTest} shows that such an epoch costs no record.
   */
  void sparePlausibleEpochs(SimulatedBroker broker) {
    remaining().stream()
        .filter(each -> each.broker == broker && each.isInSegment() && each.length == 1)
        .filter(each -> !isIndexed(each) && isInLowestByteOfEpoch(each))
        .forEach(this::remove);
  }

  private boolean isInLowestByteOfEpoch(Rotten place) {
    ByteBuf bytes = Unpooled.wrappedBuffer(workload.disk(place.broker).content(place.path));
    long at = 0;
    while (at + RecordBatch.MAGIC_AT <= place.position) {
      at += Math.max(RecordBatch.HEADER_BYTES, new RecordBatch(bytes, (int) at).sizeInBytes());
    }
    return place.position == at + RecordBatch.MAGIC_AT - 1;
  }

  /** The rot in batches that a start may have to read, and may not be able to patch. */
  private List<Rotten> uncovered(SimulatedBroker broker) {
    return remaining().stream()
        .filter(each -> each.broker == broker && each.isInSegment() && !isCovered(each))
        .filter(each -> !isPatchable(each))
        .toList();
  }

  private boolean isPatchable(Rotten place) {
    var lastRun =
        new LastRun(
            workload.disk(place.broker),
            new RunFile.Name(0, new LogShards(1)),
            () -> Optional.of(place.broker.machine().bootId()));
    return !isCompacted
        && place.isCommitted
        && (isIndexed(place) || lastRun.wasInThisBoot(place.partition));
  }

  private boolean isCovered(Rotten place) {
    return rotten.stream()
            .noneMatch(
                other ->
                    other.broker == place.broker
                        && other.partition.equals(place.partition)
                        && !other.isInSegment())
        && isIndexed(place);
  }

  private boolean isIndexed(Rotten place) {
    long baseOffset = baseOffsetOf(place.path);
    String index = LogFiles.index(LogDirectory.folderOf(place.partition), baseOffset);
    return workload
        .disk(place.broker)
        .read(index, Integer.MAX_VALUE)
        .flatMap(file -> IndexFile.decodeSummary(file, place.partition, baseOffset))
        .filter(summary -> place.position < summary.sizeBytes())
        .isPresent();
  }

  // ---- at the end

  private List<SimulatedShard> shards() {
    return workload.brokers().stream()
        .flatMap(broker -> workload.replicas(broker).stream())
        .map(SimulatedReplicas::shard)
        .toList();
  }

  /** Scrubs until nothing is damaged; false if that takes longer than the limit. */
  boolean awaitRepairs(long limitMicros) {
    long untilMicros = world.nowMicros() + limitMicros;
    boolean isRepaired;
    do {
      // A log that is opened after this round's scrub needs another round.
      boolean areAllOpen = unscrubbed().isEmpty();
      spareAfterReassignments();
      spareElectedOnlyCopies();
      new UnpatchableLogs(workload, this).electWithout();
      shards().forEach(SimulatedShard::scrub);
      world.runUntil(world.nowMicros() + 2 * World.SECONDS);
      isRepaired = areAllOpen && damage().isEmpty() && unscrubbed().isEmpty();
    } while (!isRepaired && world.nowMicros() < untilMicros);
    return isRepaired;
  }

  /** Also the logs that wait for a patch. */
  List<DescribeDamage.Unscrubbed> unscrubbed() {
    return shards().stream().flatMap(shard -> shard.damage().unscrubbed().stream()).toList();
  }

  /** What the brokers have found, and not repaired. */
  List<DescribeDamage.Damage> damage() {
    return shards().stream().flatMap(shard -> shard.damage().damage().stream()).toList();
  }

  /** Damages a batch although no replica may keep it intact. */
  void rotRegardless(SimulatedBroker broker, TopicIdPartition partition, ColdBatch batch) {
    boolean isUnreadable = world.chance(0.5);
    int position = batch.position() + batch.sizeBytes() - 1;
    long start = isUnreadable ? batch.segmentStart() : batch.baseOffset();
    long end = isUnreadable ? batch.segmentEnd() : batch.nextBatch();
    rot(new Rotten(broker, partition, batch.path(), position, 1, start, end, true), isUnreadable);
  }

  boolean hasRot(SimulatedBroker broker, TopicIdPartition partition, OffsetRange offsets) {
    return remaining().stream()
        .filter(each -> each.broker == broker && each.partition.equals(partition))
        .anyMatch(each -> offsets.countBetween(each.startOffset, each.endOffset) > 0);
  }

  /** Each replica serves what it has committed, without a false byte. */
  void requireReadable() {
    for (TopicImage topic : workload.topics()) {
      for (int i = 0; i < topic.partitions().size(); i++) {
        for (int id : topic.partitions().get(i).replicas()) {
          SimulatedBroker broker = workload.broker(id).orElseThrow();
          SimulatedShard shard = workload.replicas(broker).orElseThrow().shard();
          if (!shard.readsAsWritten(topic.partition(i))) {
            throw new Violation(
                "all damage is repaired", broker.name() + " has rot in " + topic.partition(i));
          }
        }
      }
    }
  }
}
