package io.gofka.log.shard.damage;

import io.gofka.common.Backoff;
import io.gofka.common.Loggers;
import io.gofka.common.OffsetRange;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.DescribeDamage.Counts;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.damage.SegmentRepair.Failed;
import io.gofka.log.shard.damage.SegmentRepair.Interrupted;
import io.gofka.log.shard.damage.SegmentRepair.Outcome;
import io.gofka.log.shard.damage.SegmentRepair.Parts;
import io.gofka.log.shard.damage.SegmentRepair.Repaired;
import io.gofka.log.shard.damage.SegmentRepair.Uncopied;
import io.gofka.log.shard.damage.SegmentRepair.Unguided;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Decides when the damaged segments of a shard are repaired, one at a time. The segments of a log
 * take turns, so a segment without a good copy doesn't hold up the others.
 */
final class ShardRepairs {
  private static final Logger LOG = Loggers.of(ShardDamage.class);

  private static final long FIRST_PAUSE_MS = 20;
  static final long MAX_PAUSE_MS = 30_000;

  /**
   * A replica is copied again after its repair has lacked a copy for so long, multiplied by its
   * place among the replicas. So two replicas don't leave the ISR at once.
   */
  static final long COPY_AGAIN_MS = 2 * MAX_PAUSE_MS;

  /** The repair of one log. */
  private static final class Plan {
    private final ShardPartition partition;
    private final Backoff backoff = Backoff.withoutJitter(FIRST_PAUSE_MS, MAX_PAUSE_MS);
    // The key of both maps is a segment's base offset.
    // A segment without a problem awaits its attempt.
    private final Map<Long, Lack> lacks = new HashMap<>();
    private final Map<Long, String> problems = new HashMap<>();
    private Optional<GivenUp> givenUp = Optional.empty();
    private Optional<String> whyNotGivenUp = Optional.empty();
    // This segment is repaired when no other damage is left.
    private Optional<Segment> withDeletedDamage = Optional.empty();
    // Whether something has changed since the last attempt began.
    private boolean isOutdated;
    private boolean hasLoggedProblem;
    // The next attempt is for the first damage from this offset on.
    private long nextOffset;
    private long timer = -1;

    Plan(ShardPartition partition) {
      this.partition = partition;
    }
  }

  /** Why a segment's last repair has found no copy, and since when its repairs have found none. */
  private record Lack(Uncopied uncopied, long sinceMs) {}

  private final PartitionTable table;
  private final Loop loop;
  private final Parts parts;
  private final DamageLedger ledger;
  private final Map<ShardPartition, Plan> plans = new HashMap<>();
  private final Set<Plan> due = new LinkedHashSet<>();
  private Optional<Plan> running = Optional.empty();

  ShardRepairs(PartitionTable table, Parts parts, DamageLedger ledger) {
    this.table = table;
    this.loop = parts.loop();
    this.parts = parts;
    this.ledger = ledger;
  }

  /** New damage is tried soon, even if older damage has no copy. */
  void onFound(ShardPartition partition, long offset) {
    Plan plan = plans.computeIfAbsent(partition, Plan::new);
    plan.problems.clear();
    plan.isOutdated = true;
    plan.nextOffset = offset;
    plan.backoff.reset();
    if (!due.contains(plan) && !running.equals(Optional.of(plan))) {
      tryLater(plan);
    }
  }

  /**
   * Damage below the log's start needs no copy, and isn't stored: failing work finds it again.
   *
   * @return false if the damage was known
   */
  boolean onFoundInDeleted(ShardPartition partition, Segment segment) {
    Plan plan = plans.computeIfAbsent(partition, Plan::new);
    boolean isNew = !plan.withDeletedDamage.equals(Optional.of(segment));
    plan.withDeletedDamage = Optional.of(segment);
    onFound(partition, 0);
    return isNew;
  }

  /** Tries all damage of the log again now. */
  void retry(ShardPartition partition) {
    if (isDamaged(partition)) {
      onFound(partition, 0);
    }
  }

  /** The next attempts leave gaps for these offsets, if they still find no copy. */
  void giveUp(ShardPartition partition, GivenUp lost) {
    retry(partition);
    planOf(partition)
        .ifPresent(
            plan -> {
              plan.givenUp = Optional.of(lost);
              plan.whyNotGivenUp = Optional.empty();
            });
  }

  void onNotGivenUp(ShardPartition partition, String problem) {
    LOG.warn("{}: nothing was given up. {}", partition.id(), problem);
    planOf(partition).ifPresent(plan -> plan.whyNotGivenUp = Optional.of(problem));
  }

  /** Why the repair of a damaged offset has failed; empty before the attempt has ended. */
  Optional<String> problemAt(ShardPartition partition, long offset) {
    long baseOffset = partition.log().reader().segmentFor(offset).baseOffset();
    Optional<Plan> plan = planOf(partition);
    String note =
        plan.flatMap(it -> it.whyNotGivenUp).map(why -> " Nothing was given up. " + why).orElse("");
    return plan.map(it -> it.problems.get(baseOffset)).map(problem -> problem + note);
  }

  /**
   * The offsets of the first damaged segment, if all its copies are unfitting, and no other replica
   * can take over. Later segments may be repairable once this segment is repaired.
   */
  Optional<OffsetRange> withoutFittingCopy(ShardPartition partition) {
    PartitionLog log = partition.log();
    List<Integer> isr = partition.image().isr();
    return log.damage().ranges().stream()
        .findFirst()
        .map(first -> log.reader().segmentFor(first.startOffset()))
        .filter(
            segment ->
                planOf(partition)
                    .flatMap(plan -> lackOf(plan, segment))
                    .filter(it -> it.silent().isEmpty() && !it.unfitting().isEmpty())
                    .filter(it -> isr.stream().noneMatch(it.undamaged()::contains))
                    .isPresent())
        .map(segment -> new OffsetRange(segment.baseOffset(), segment.endOffset()));
  }

  private Optional<Plan> planOf(ShardPartition partition) {
    return Optional.ofNullable(plans.get(partition));
  }

  private boolean isDamaged(ShardPartition partition) {
    return table.isReadable(partition)
        && (!partition.log().damage().isEmpty()
            || planOf(partition)
                .flatMap(plan -> plan.withDeletedDamage)
                .filter(partition.log().reader()::contains)
                .isPresent());
  }

  private void tryLater(Plan plan) {
    if (plan.timer >= 0) {
      loop.cancel(plan.timer);
    }
    plan.timer =
        loop.after(
            plan.backoff.nextMs(),
            () -> {
              plan.timer = -1;
              due.add(plan);
              proceed();
            });
  }

  private void proceed() {
    if (running.isPresent() || due.isEmpty()) {
      return;
    }
    Plan plan = due.iterator().next();
    due.remove(plan);
    running = Optional.of(plan);
    ShardPartition partition = plan.partition;
    parts
        .holds()
        .afterRelease(
            partition.id(), () -> partition.appends().whenNotWriting(() -> attempt(plan)));
  }

  private void attempt(Plan plan) {
    ShardPartition partition = plan.partition;
    if (!isDamaged(partition) || !SegmentRepair.mayBegin(parts, partition)) {
      endAttempt(plan);
      return;
    }
    PartitionLog log = partition.log();
    plan.isOutdated = false;
    plan.givenUp = plan.givenUp.filter(lost -> lost.holdsFor(partition));
    Optional<Segment> ofDeleted = plan.withDeletedDamage.filter(it -> log.damage().isEmpty());
    long offset = ofDeleted.map(Segment::baseOffset).orElseGet(() -> nextDamagedOffset(plan));
    Segment segment = ofDeleted.orElseGet(() -> log.reader().segmentFor(offset));
    try {
      if (segment == log.segments().get(log.segmentCount() - 1)) {
        log.rollEarly(loop.timestampMs());
        parts.work().runDiskTasks(partition);
      }
      if (segment.endOffset() > log.flushedOffset()
          || segment == log.segments().get(log.segmentCount() - 1)) {
        endAttempt(plan);
        return;
      }
      Optional<Uncopied> lack = lackOf(plan, segment);
      new SegmentRepair(
              parts,
              partition,
              segment,
              plan.givenUp,
              outcome -> onEnded(plan, segment, offset, outcome))
          .start(lack.map(Uncopied::range), lack.map(it -> it.patches().nextOffset()).orElse(0L));
    } catch (IOException failure) {
      onEnded(plan, segment, offset, new Failed(failure));
    }
  }

  private static Optional<Uncopied> lackOf(Plan plan, Segment segment) {
    return Optional.ofNullable(plan.lacks.get(segment.baseOffset())).map(Lack::uncopied);
  }

  private static long nextDamagedOffset(Plan plan) {
    List<OffsetRange> ranges = plan.partition.log().damage().ranges();
    return ranges.stream()
        .filter(range -> range.endOffset() > plan.nextOffset)
        .map(range -> Math.max(range.startOffset(), plan.nextOffset))
        .findFirst()
        .orElse(ranges.get(0).startOffset());
  }

  /**
   * @param offset the damaged offset for which the segment was chosen, perhaps in a gap before it
   */
  private void onEnded(Plan plan, Segment segment, long offset, Outcome outcome) {
    if (table.isReadable(plan.partition)) {
      switch (outcome) {
        case Repaired(OffsetRange offsets, List<OffsetRange> givenUp) -> {
          long start = Math.min(offset, segment.baseOffset());
          plan.lacks.remove(segment.baseOffset());
          plan.problems.remove(segment.baseOffset());
          // If lost offsets have come back, the restored markers need other places.
          plan.givenUp =
              plan.givenUp.filter(lost -> !givenUp.isEmpty() || lost.countIn(segment) == 0);
          onRepaired(plan, new OffsetRange(start, offsets.endOffset()), givenUp);
        }
        case Uncopied uncopied -> {
          uncopied.patches().repaired().forEach(range -> onPatched(plan, range));
          if (!uncopied.guides().isEmpty()) {
            Consumer<Outcome> ended = guided -> onEnded(plan, segment, offset, guided);
            new GuidedRepair(parts, plan.partition, segment, plan.givenUp, uncopied, ended)
                .tryNextGuide();
            return;
          }
          plan.nextOffset = segment.endOffset();
          onUncopied(plan, segment, uncopied);
        }
        case Failed(Throwable cause) -> {
          plan.nextOffset = segment.endOffset();
          report(plan, segment, "Its segment can't be written anew: " + cause + ".");
          plan.backoff.useLongest(); // An attempt may fill the disk for a moment.
        }
        case Interrupted _, Unguided _ -> {}
      }
    }
    endAttempt(plan);
  }

  private void onPatched(Plan plan, OffsetRange range) {
    // If lost offsets have come back, the restored markers need other places.
    plan.givenUp = plan.givenUp.filter(lost -> !lost.overlaps(range));
    onRepaired(plan, range, List.of());
  }

  private void onRepaired(Plan plan, OffsetRange written, List<OffsetRange> givenUp) {
    ShardPartition partition = plan.partition;
    PartitionLog log = partition.log();
    List<OffsetRange> repaired = new ArrayList<>(log.damage().remove(written));
    for (OffsetRange gap : givenUp) {
      repaired.removeIf(range -> range.contains(gap.startOffset()));
      if (plan.givenUp.isEmpty()) {
        LOG.warn(
            "{}: gave up damaged records at {}, which another replica has given up",
            partition.id(),
            gap);
        continue;
      }
      LOG.warn(
          "{}: gave up {}, as an operator has asked. The damaged bytes stay in {}/logs/{}/*{}",
          partition.id(),
          gap,
          partition.directoryName(),
          log.folder(),
          LogFiles.LOST);
    }
    log.compaction().failedUntil(Long.MIN_VALUE);
    parts.work().runDiskTasks(partition);
    plan.backoff.reset();
    ledger.count(partition, new Counts(0, 0, repaired.size(), givenUp.size()));
    if (givenUp.isEmpty() || !repaired.isEmpty()) {
      LOG.info("{}: repaired {}", partition.id(), ShardDamage.describe(repaired));
    }
  }

  private void onUncopied(Plan plan, Segment segment, Uncopied uncopied) {
    ShardPartition partition = plan.partition;
    plan.lacks.keySet().removeIf(base -> base < partition.log().segments().get(0).baseOffset());
    Lack before = plan.lacks.get(segment.baseOffset());
    long sinceMs = before == null ? loop.nowMs() : before.sinceMs;
    plan.lacks.put(segment.baseOffset(), new Lack(uncopied, sinceMs));
    if (!plan.problems.containsKey(segment.baseOffset())) {
      plan.backoff.reset(); // The next segment may not have had its attempt either.
    }
    if (!plan.isOutdated) {
      report(plan, segment, problemOf(uncopied));
    }
    int place = partition.image().replicas().indexOf(table.brokerId()) + 1;
    if (loop.nowMs() - sinceMs >= place * COPY_AGAIN_MS) {
      PartitionLog log = partition.log();
      // In a later turn, when the repair has released the log.
      loop.soon(
          () -> partition.appends().whenNotWriting(() -> maybeCopyAgain(partition, log, uncopied)));
    }
  }

  private void maybeCopyAgain(ShardPartition partition, PartitionLog log, Uncopied uncopied) {
    if (!parts.holds().mayHold(partition)
        || partition.log() != log
        || partition.appends().isWriting()) {
      return;
    }
    PartitionImage state = partition.image();
    // The other in-sync replicas, in the order in which they would take over from a leader.
    List<Integer> others =
        state.replicas().stream()
            .filter(id -> id != table.brokerId() && state.isr().contains(id))
            .toList();
    Set<Integer> undamaged = uncopied.undamaged();
    boolean writesGoOn =
        others.size() == state.isr().size()
            || others.size() >= partition.config().minInsyncReplicas();
    // A damaged successor hands over in its turn.
    boolean hasSource =
        others.stream()
            .anyMatch(id -> undamaged.contains(id) && (partition.leads() || id == state.leader()));
    if (hasSource && writesGoOn) {
      parts
          .failures()
          .onBeyondRepair(
              partition, "no copy of " + uncopied.range() + " fits, so the log is copied again");
    } else if (hasSource && partition.leads() && undamaged.contains(others.get(0))) {
      LOG.info("{}: hands over to broker {}, which has no damage", partition.id(), others.get(0));
      loop.announce(ReplicaAddresses.REPLICA_HANDS_OVER, partition.id());
    }
  }

  private static String problemOf(Uncopied uncopied) {
    return "The segment's repair lacks a usable copy of "
        + uncopied.range()
        + "."
        + sentence(" No answer came from %s.", uncopied.silent())
        + sentence(
            " The copy from %s doesn't fit this log, as after compaction or an election. The replica is copied again once"
                + " min.insync.replicas other replicas are in sync, and one of them is undamaged.",
            uncopied.unfitting());
  }

  private static String sentence(String format, Set<Integer> sources) {
    return sources.isEmpty() ? "" : format.replace("%s", CopySources.names(sources));
  }

  /** Logs only the first problem, since the segments of a log take turns with theirs. */
  private void report(Plan plan, Segment segment, String problem) {
    ShardPartition partition = plan.partition;
    if (!plan.hasLoggedProblem) {
      plan.hasLoggedProblem = true;
      LOG.error(
          "{}: a repair has failed, and is tried again. {} See `gofka doctor`.",
          partition.id(),
          problem);
    }
    plan.problems.put(segment.baseOffset(), problem);
  }

  private void endAttempt(Plan plan) {
    running = Optional.empty();
    if (isDamaged(plan.partition)) {
      tryLater(plan);
    } else {
      plans.remove(plan.partition);
    }
    loop.soon(this::proceed);
  }
}
