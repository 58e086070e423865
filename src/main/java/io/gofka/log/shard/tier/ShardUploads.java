package io.gofka.log.shard.tier;

import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.WarningInterval;
import io.gofka.log.message.MeasureTiers;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardAborts;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.TransferThrottles;
import io.gofka.log.tier.Uploader;
import io.gofka.platform.bus.Loop;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;

/**
 * The tiered partitions that a shard leads, each with a {@link PartitionUploads}. They take turns
 * with their pieces. Without such partitions, there is no timer.
 */
final class ShardUploads {
  private static final Logger LOG = Loggers.of(ShardUploads.class);

  /** Pieces in progress; each keeps a file open. */
  static final int MAX_PIECES = 4;

  static final long TICK_MS = 1_000;

  /** Minimum time between two log lines: the bucket fails for all partitions. */
  private static final long PROBLEM_LOG_INTERVAL_MS = 60_000;

  private final PartitionTable table;
  private final Loop loop;
  private final ShardFailures failures;
  private final TransferThrottles throttles;
  private final ShardAborts aborts;
  private final Uploader tier;
  private final RandomGenerator random;
  private final Map<ShardPartition, PartitionUploads> led = new LinkedHashMap<>();
  private final Set<PartitionUploads> queue = new LinkedHashSet<>();
  private final Set<PartitionUploads> inTurn = new LinkedHashSet<>();
  private final WarningInterval lossWarnings = new WarningInterval(PROBLEM_LOG_INTERVAL_MS);
  private boolean isTickDue;
  private final WarningInterval problemWarnings = new WarningInterval(PROBLEM_LOG_INTERVAL_MS);

  ShardUploads(
      PartitionTable table,
      Loop loop,
      ShardFailures failures,
      TransferThrottles throttles,
      ShardAborts aborts,
      Uploader tier,
      RandomGenerator random) {
    this.table = table;
    this.loop = loop;
    this.failures = failures;
    this.throttles = throttles;
    this.aborts = aborts;
    this.tier = tier;
    this.random = random;
  }

  /** An upload could not read the local log. */
  void onUnreadable(ShardPartition partition) {
    failures.onSuspicion(partition);
  }

  void logLoss(TopicIdPartition id, String sentence) {
    if (lossWarnings.tryBegin(loop.nowMs())) {
      LOG.warn("{}: {} The leader uploads again what it still has.", id, sentence);
    }
  }

  void update(ShardPartition partition) {
    PartitionUploads uploads = led.get(partition);
    if (uploads != null && !uploads.isCurrent()) {
      led.remove(partition);
      queue.remove(uploads);
      uploads.cancel();
    }
    if (!led.containsKey(partition) && !table.isStopping() && partition.led().isPresent()) {
      table
          .image()
          .tiers()
          .topic(partition.id().topicId())
          .map(
              it ->
                  new PartitionUploads(
                      table, loop, throttles, aborts, this, tier, partition, it.folder(), random))
          .ifPresent(begun -> led.put(partition, begun));
    }
    if (led.containsKey(partition)) {
      led.get(partition).proceed();
      if (!isTickDue) {
        isTickDue = true;
        loop.after(TICK_MS, this::tick);
      }
    }
  }

  private void tick() {
    isTickDue = false;
    List.copyOf(led.keySet()).forEach(this::update);
    if (problemWarnings.isOver(loop.nowMs())) {
      var failing = led.values().stream().filter(PartitionUploads::hasProblem).toList();
      if (!failing.isEmpty()) {
        problemWarnings.begin(loop.nowMs());
        MeasureTiers.Partition first = failing.get(0).measure();
        LOG.warn(
            "Tiered storage fails for {} partition(s), such as {}: {}",
            failing.size(),
            first.id(),
            first.problem());
      }
    }
  }

  /** Asks the controller until the image shows that start, or the role ends. */
  void raiseStart(ShardPartition partition, long offset) {
    PartitionUploads uploads = led.get(partition);
    if (uploads != null) {
      uploads.raiseStart(offset);
    }
  }

  /** {@link PartitionUploads#onTurn} follows, and has to end with {@link #endTurn}. */
  void awaitTurn(PartitionUploads uploads) {
    queue.add(uploads);
    giveTurn();
  }

  void endTurn(PartitionUploads uploads) {
    inTurn.remove(uploads);
    giveTurn();
  }

  private void giveTurn() {
    if (!queue.isEmpty() && inTurn.size() < MAX_PIECES) {
      PartitionUploads first = queue.iterator().next();
      queue.remove(first);
      inTurn.add(first);
      loop.soon(first::onTurn);
    }
  }

  /** Empty unless this broker leads the partition. */
  Optional<PartitionUploads> of(TopicIdPartition id) {
    return table.partition(id).map(led::get);
  }

  List<MeasureTiers.Partition> measure() {
    return led.values().stream()
        .filter(PartitionUploads::isActive)
        .map(PartitionUploads::measure)
        .toList();
  }

  /** The shard doesn't wait for workers that wait for the bucket. */
  void stop() {
    queue.clear();
    for (PartitionUploads uploads : inTurn) {
      uploads.cancel();
      uploads.release();
    }
  }
}
