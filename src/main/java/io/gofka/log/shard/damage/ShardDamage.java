package io.gofka.log.shard.damage;

import io.gofka.common.Loggers;
import io.gofka.common.OffsetRange;
import io.gofka.log.message.DescribeDamage;
import io.gofka.log.message.DescribeDamage.Counts;
import io.gofka.log.message.DescribeDamage.Damage;
import io.gofka.log.message.DescribeDamage.Report;
import io.gofka.log.message.DescribeDamage.Unscrubbed;
import io.gofka.log.message.GiveUpRecords;
import io.gofka.log.message.ScrubLogs;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.cleaning.SegmentHolds;
import io.gofka.log.shard.opening.WaitingLogs;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.tier.ShardTier;
import io.gofka.log.shard.work.ShardAborts;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.disk.Disk;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Takes a shard's findings of damage to its scrubs and repairs, and reports on both. */
public final class ShardDamage {
  private static final Logger LOG = Loggers.of(ShardDamage.class);

  private final PartitionTable table;
  private final ShardWork work;
  private final WaitingLogs unopened;
  private final DamageLedger ledger = new DamageLedger();
  private final ShardScrubs scrubs;
  private final ShardCopies copies;
  private final ShardRepairs repairs;
  private final ShardLosses losses;

  public ShardDamage(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      WaitingLogs unopened,
      ShardAborts aborts,
      ShardTier tier,
      SegmentHolds holds,
      Supplier<UUID> uniqueIds,
      List<Disk> logDirectories) {
    this.table = table;
    this.work = work;
    this.unopened = unopened;
    this.scrubs = new ShardScrubs(table, loop, work, failures, ledger, this::onFoundInDeleted);
    this.copies = new ShardCopies(table, work, failures, aborts, logDirectories);
    var sources = new CopySources(table, loop, tier, copies);
    var parts = new SegmentRepair.Parts(loop, work, failures, holds, aborts, sources, uniqueIds);
    this.repairs = new ShardRepairs(table, parts, ledger);
    this.losses = new ShardLosses(table, parts, repairs);
  }

  public ShardCopies copies() {
    return copies;
  }

  /** Before the logs are closed. */
  public void stop() {
    scrubs.storeProgress();
  }

  public void forget(ShardPartition partition) {
    scrubs.forget(partition);
    ledger.forget(partition);
    unopened.forget(partition);
  }

  // ---- findings

  /** See {@link ShardFailures#onDamage}. */
  public void onFound(ShardPartition partition, Segment segment, List<OffsetRange> ranges) {
    if (!table.isReadable(partition) || !partition.log().reader().contains(segment)) {
      return;
    }
    List<OffsetRange> added = partition.log().damage().add(ranges);
    if (added.isEmpty()) {
      return;
    }
    segment.distrust();
    work.runDiskTasks(partition);
    ledger.count(partition, new Counts(0, added.size(), 0, 0));
    // The first finding tells of the disk, and a dying disk has thousands.
    if (partition.log().damage().ranges().size() <= added.size()) {
      LOG.warn(
          "{}: the disk has damaged {} in {}/logs/{}. Reads of these records fail until they are"
              + " repaired from another replica; everything else continues",
          partition.id(),
          describe(added),
          partition.directoryName(),
          segment.path());
    }
    scrubs.onDamageFound(partition);
    repairs.onFound(partition, added.get(0).startOffset());
  }

  private void onFoundInDeleted(ShardPartition partition, Segment segment) {
    if (repairs.onFoundInDeleted(partition, segment)) {
      scrubs.onDamageFound(partition);
      LOG.warn(
          "{}: the disk has damaged deleted records in {}/logs/{}. The segment is written anew"
              + " without them; then compaction and moves between log directories work again",
          partition.id(),
          partition.directoryName(),
          segment.path());
    }
  }

  /** A log was opened that has stored damage. */
  public void onStored(ShardPartition partition) {
    repairs.onFound(partition, 0);
  }

  /** See {@link ShardFailures#onSuspicion}. */
  public void onSuspicion(ShardPartition partition) {
    scrubs.onSuspicion(partition);
  }

  static String describe(List<OffsetRange> ranges) {
    if (ranges.size() <= 1) {
      return ranges.isEmpty() ? "deleted records" : ranges.get(0).toString();
    }
    return ranges.get(0) + " and " + (ranges.size() - 1) + " more ranges";
  }

  public void giveUp(GiveUpRecords request, Consumer<GiveUpRecords.Lost> reply) {
    table
        .partition(request.partition())
        .filter(partition -> unopened.damagedOffset(partition).isPresent())
        .ifPresentOrElse(
            partition -> unopened.giveUp(partition, request, reply),
            () -> losses.giveUp(request, reply));
  }

  // ---- scrubs

  public void scrub(ScrubLogs request) {
    for (ShardPartition partition : partitionsOf(request.topic()).toList()) {
      scrubs.scrubNow(partition);
      repairs.retry(partition);
    }
  }

  /** To be called at the settings' check interval. */
  public void scrubDueLogs(ScrubSettings settings) {
    scrubs.scrubDueLogs(settings);
  }

  // ---- the report

  public Report describe(DescribeDamage request) {
    Optional<String> topic = request.topic();
    List<LogScrub> waiting =
        Stream.concat(scrubs.urgent().stream(), losses.remaining())
            .filter(scrub -> scrub.partition().isOpen() && isOf(topic, scrub.partition()))
            .toList();
    List<ShardPartition> damaged =
        partitionsOf(topic)
            .filter(each -> each.isOpen() && !each.log().damage().isEmpty())
            .sorted(Comparator.comparing(ShardPartition::id))
            .toList();
    return new Report(
        waiting.size() + (int) partitionsOf(topic).filter(unopened::isGivingUp).count(),
        waiting.stream().mapToLong(LogScrub::remainingBytes).sum(),
        topic.isEmpty()
            ? ledger.total()
            : partitionsOf(topic).map(ledger::counts).reduce(Counts.NONE, Counts::plus),
        damaged.size(),
        damaged.stream().flatMap(this::damageOf).limit(DescribeDamage.MAX_LISTED).toList(),
        partitionsOf(topic)
            .flatMap(each -> unscrubbed(each).stream())
            .sorted(Comparator.comparing(Unscrubbed::partition))
            .limit(DescribeDamage.MAX_LISTED)
            .toList());
  }

  private Stream<Damage> damageOf(ShardPartition partition) {
    return partition.log().damage().ranges().stream()
        .map(
            range ->
                new Damage(
                    partition.id(),
                    range.startOffset(),
                    range.endOffset(),
                    repairs.problemAt(partition, range.startOffset())));
  }

  private Optional<Unscrubbed> unscrubbed(ShardPartition partition) {
    OptionalLong damagedOffset = unopened.damagedOffset(partition);
    if (damagedOffset.isPresent()) {
      String problem =
          "It is damaged from offset %s on, and waits offline for a good copy."
              .formatted(damagedOffset.getAsLong());
      return Optional.of(new Unscrubbed(partition.id(), problem, damagedOffset));
    }
    String closed = partition.isDown() ? "It is offline." : "It is being opened.";
    return (partition.isOpen() ? ledger.scrubProblem(partition) : Optional.of(closed))
        .map(problem -> new Unscrubbed(partition.id(), problem, OptionalLong.empty()));
  }

  private Stream<ShardPartition> partitionsOf(Optional<String> topic) {
    return table.partitions().stream().filter(partition -> isOf(topic, partition));
  }

  private static boolean isOf(Optional<String> topic, ShardPartition partition) {
    return topic.isEmpty() || topic.get().equals(partition.id().topic());
  }
}
