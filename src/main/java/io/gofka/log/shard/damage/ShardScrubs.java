package io.gofka.log.shard.damage;

import io.gofka.common.Loggers;
import io.gofka.log.message.DescribeDamage.Counts;
import io.gofka.log.partition.LogDamage;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.damage.LogScrub.Checked;
import io.gofka.log.shard.damage.LogScrub.Step;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.slf4j.Logger;

/**
 * Reads the logs of a shard from the disk to find damage, one step at a time. Urgent scrubs take
 * turns without a pause. The throttled scrub in the background waits for them.
 *
 * <p>The steps share the queue of the ordered disk tasks, so no rename or truncation overtakes
 * them.
 */
final class ShardScrubs {
  private static final Logger LOG = Loggers.of(ShardDamage.class);

  /** The background scrub stores its progress after so many bytes. */
  static final long PROGRESS_BYTES = 256 << 20;

  /** Each step counts as so many bytes at least, which throttles the syncs of many small logs. */
  private static final int MIN_STEP_BYTES = 256 << 10;

  /** Pause when the files of a log are being renamed or cut. */
  private static final long BUSY_MS = 100;

  /** A suspicion that has led to no damage isn't followed up again for this long. */
  static final long SUSPICION_PAUSE_MS = 600_000;

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final DamageLedger ledger;
  private final BiConsumer<ShardPartition, Segment> onDeletedDamage;
  private final Map<ShardPartition, LogScrub> urgent = new LinkedHashMap<>();
  private final Map<ShardPartition, Long> suspectedAtMs = new HashMap<>();
  private final Deque<ShardPartition> due = new ArrayDeque<>();
  private Optional<ScrubSettings> settings = Optional.empty();
  private Optional<LogScrub> background = Optional.empty();
  private long unstoredBytes;
  private boolean isStepRunning;
  private boolean isBackgroundPaused;

  /**
   * @param onDeletedDamage gets a segment whose deleted records may have made other work fail
   */
  ShardScrubs(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      DamageLedger ledger,
      BiConsumer<ShardPartition, Segment> onDeletedDamage) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.ledger = ledger;
    this.onDeletedDamage = onDeletedDamage;
  }

  // ---- what to scrub

  /** Scrubs a log from its start, ahead of the background scrub. */
  void scrubNow(ShardPartition partition) {
    if (hasRecords(partition)) {
      urgent.put(partition, new LogScrub(partition, 0));
      proceed();
    }
  }

  /**
   * The same for a log in which other work has failed, unless the cause is known. Compaction and
   * moves read whole segments, so this scrub reads deleted records too.
   */
  void onSuspicion(ShardPartition partition) {
    Long lastMs = suspectedAtMs.get(partition);
    if ((lastMs == null || loop.nowMs() - lastMs >= SUSPICION_PAUSE_MS)
        && table.isReadable(partition)
        && partition.log().sizeBytes() > 0
        && partition.log().damage().isEmpty()
        && !urgent.containsKey(partition)) {
      suspectedAtMs.put(partition, loop.nowMs());
      urgent.put(partition, LogScrub.withDeletedRecords(partition));
      proceed();
    }
  }

  void onDamageFound(ShardPartition partition) {
    suspectedAtMs.remove(partition);
  }

  /** Queues the logs that are due: first an interrupted scrub, then the longest unscrubbed. */
  void scrubDueLogs(ScrubSettings current) {
    settings = Optional.of(current);
    if (background.isEmpty() && due.isEmpty()) {
      table.partitions().stream()
          .filter(this::isDue)
          .sorted(
              Comparator.comparing((ShardPartition each) -> damageOf(each).scrubOffset() == 0)
                  .thenComparingLong(each -> damageOf(each).scrubbedAtMs())
                  .thenComparing(ShardPartition::id))
          .forEach(due::add);
      proceed();
    }
  }

  private boolean isDue(ShardPartition partition) {
    // A time far ahead comes from a wrong clock.
    return hasRecords(partition)
        && Math.abs(loop.timestampMs() - damageOf(partition).scrubbedAtMs())
            >= settings.orElseThrow().intervalMs();
  }

  private boolean hasRecords(ShardPartition partition) {
    return table.isReadable(partition)
        && partition.log().batchesEndOffset() > partition.log().logStartOffset();
  }

  private static LogDamage damageOf(ShardPartition partition) {
    return partition.log().damage();
  }

  Collection<LogScrub> urgent() {
    return urgent.values();
  }

  void forget(ShardPartition partition) {
    urgent.remove(partition);
    suspectedAtMs.remove(partition);
  }

  // ---- steps

  private void proceed() {
    while (!isStepRunning && !table.isStopping()) {
      Optional<LogScrub> next = nextUrgent().or(this::nextInBackground);
      if (next.isEmpty()) {
        return;
      }
      step(next.get());
    }
  }

  private Optional<LogScrub> nextUrgent() {
    Optional<LogScrub> first = urgent.values().stream().findFirst();
    first.ifPresent(scrub -> urgent.put(scrub.partition(), urgent.remove(scrub.partition())));
    return first;
  }

  private Optional<LogScrub> nextInBackground() {
    if (isBackgroundPaused) {
      return Optional.empty();
    }
    while (background.isEmpty() && !due.isEmpty()) {
      background =
          Optional.of(due.remove())
              .filter(this::isDue)
              .map(partition -> new LogScrub(partition, damageOf(partition).scrubOffset()));
      unstoredBytes = 0;
    }
    return background;
  }

  private void step(LogScrub scrub) {
    ShardPartition partition = scrub.partition();
    if (!partition.isOpen()) {
      end(scrub);
    } else if (partition.isBeingTruncated()
        || partition.isHeld()
        || partition.log().compaction().isSwapping()) {
      isStepRunning = true;
      // A swap can wait for long on a failed disk.
      if (!partition.state().isWhole()) {
        fail(scrub, "Its disk accepts no writes.");
      }
      loop.after(BUSY_MS, this::onStepEnded);
    } else if (scrub.isAtEnd()) {
      end(scrub);
      ledger.onScrubbed(partition);
      store(partition, () -> damageOf(partition).onScrubbed(loop.timestampMs()));
    } else {
      Step step = scrub.nextStep();
      isStepRunning = true;
      work.unordered(
          step::run,
          checked -> {
            onChecked(scrub, step.check().segment(), checked);
            onStepEnded();
          },
          failure -> {
            fail(scrub, "A read has failed: " + failure + ".");
            onStepEnded();
          });
    }
  }

  private void onChecked(LogScrub scrub, Segment segment, Checked checked) {
    ShardPartition partition = scrub.partition();
    ledger.count(partition, new Counts(checked.bytes(), 0, 0, 0));
    if (!table.isReadable(partition) || !partition.log().reader().contains(segment)) {
      return;
    }
    scrub.onChecked(checked);
    failures.onDamage(partition, segment, checked.damage());
    long startOffset = partition.log().logStartOffset();
    if (scrub.readsDeleted()
        && checked.damage().stream().anyMatch(range -> range.endOffset() <= startOffset)) {
      onDeletedDamage.accept(partition, segment);
    }
    if (isInBackground(scrub)) {
      pauseBackground(Math.max(checked.bytes(), MIN_STEP_BYTES));
      unstoredBytes += checked.bytes();
      if (unstoredBytes >= PROGRESS_BYTES) {
        storeProgress();
      }
    }
  }

  private void pauseBackground(int bytes) {
    isBackgroundPaused = true;
    loop.after(
        settings.orElseThrow().pauseMs(bytes),
        () -> {
          isBackgroundPaused = false;
          proceed();
        });
  }

  /** Lets the next start continue the background scrub. */
  void storeProgress() {
    background
        .filter(scrub -> unstoredBytes > 0 && scrub.partition().isOpen())
        .ifPresent(
            scrub ->
                store(
                    scrub.partition(),
                    () -> damageOf(scrub.partition()).onScrubbedUpTo(scrub.offset())));
    unstoredBytes = 0;
  }

  /** On a failed disk, the tasks would pile up until the log is repaired. */
  private void store(ShardPartition partition, Runnable issueTask) {
    if (partition.state().isWhole() && partition.log().isOnDisk()) {
      issueTask.run();
      work.runDiskTasks(partition);
    }
  }

  private void onStepEnded() {
    isStepRunning = false;
    proceed();
  }

  private void fail(LogScrub scrub, String problem) {
    end(scrub);
    if (table.isReadable(scrub.partition())) {
      LOG.warn("{}: the scrub has stopped. {}", scrub.partition().id(), problem);
      ledger.onScrubFailed(scrub.partition(), problem);
    }
  }

  private void end(LogScrub scrub) {
    urgent.remove(scrub.partition(), scrub);
    if (isInBackground(scrub)) {
      background = Optional.empty();
    }
  }

  private boolean isInBackground(LogScrub scrub) {
    return background.filter(each -> each == scrub).isPresent();
  }
}
