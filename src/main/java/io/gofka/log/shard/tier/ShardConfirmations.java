package io.gofka.log.shard.tier;

import io.gofka.common.Backoff;
import io.gofka.common.Loggers;
import io.gofka.common.WarningInterval;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.tier.RemovalCheck;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.Uploader;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.platform.bus.Loop;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;

/**
 * Asks the bucket for the objects of uploaded records just before a replica removes these records.
 * Each replica asks for itself, because a follower may have the last copy. Without an answer, the
 * records stay. {@link RemovalCheck} has the rules.
 */
final class ShardConfirmations {
  private static final Logger LOG = Loggers.of(ShardConfirmations.class);

  /** Uploads need the same workers. */
  private static final int MAX_CALLS = 2;

  /** Of a confirmation whose removal has to wait for a write. */
  private static final long VALID_MS = 5_000;

  private static final long FIRST_PAUSE_MS = 1_000;
  private static final long LONGEST_PAUSE_MS = 30_000;
  private static final long LOG_INTERVAL_MS = 60_000;

  private record Request(ShardPartition partition, Backoff backoff) {}

  private final PartitionTable table;
  private final Loop loop;
  private final Consumer<ShardPartition> onConfirmed;
  private final ShardUploads uploads;
  private final Uploader tier;
  private final RandomGenerator random;

  /** Queued, being asked for, or pausing. */
  private final Set<ShardPartition> pending = new HashSet<>();

  private final Queue<Request> queue = new ArrayDeque<>();
  private int calls;
  private final WarningInterval warningInterval = new WarningInterval(LOG_INTERVAL_MS);

  ShardConfirmations(
      PartitionTable table,
      Loop loop,
      Consumer<ShardPartition> onConfirmed,
      ShardUploads uploads,
      Uploader tier,
      RandomGenerator random) {
    this.table = table;
    this.loop = loop;
    this.onConfirmed = onConfirmed;
    this.uploads = uploads;
    this.tier = tier;
    this.random = random;
  }

  /** Does nothing unless the log has kept records for lack of a confirmation. */
  void maybeAsk(ShardPartition partition) {
    if (isWaiting(partition) && pending.add(partition)) {
      enqueue(new Request(partition, new Backoff(FIRST_PAUSE_MS, LONGEST_PAUSE_MS, random)));
    }
  }

  private boolean isWaiting(ShardPartition partition) {
    return !table.isStopping()
        && partition.isOpen()
        && partition.log().tier().unconfirmedEndOffset().isPresent();
  }

  private void enqueue(Request request) {
    queue.add(request);
    proceed();
  }

  private void proceed() {
    while (calls < MAX_CALLS && !queue.isEmpty()) {
      Request request = queue.remove();
      if (isWaiting(request.partition)) {
        ask(request);
      } else {
        pending.remove(request.partition);
      }
    }
  }

  private void ask(Request request) {
    ShardPartition partition = request.partition;
    PartitionLog log = partition.log();
    TierPointer pointer = log.tier().pointer().orElseThrow();
    Optional<String> folder = folderOf(partition);
    long from = Math.max(log.logStartOffset(), pointer.startOffset());
    long to = log.tier().unconfirmedEndOffset().orElseThrow();
    calls++;
    tier.call(
        new RemovalCheck(pointer, from, to, log.producers().memory().forWorker()),
        confirmation -> {
          if (folder.equals(folderOf(partition))) {
            onAnswer(partition, log, pointer, confirmation);
          }
          boolean hasRemoved = log.logStartOffset() > from;
          end(request, hasRemoved && confirmation.loss().isEmpty());
        },
        failure -> {
          if (TierObjects.isLost(failure)) {
            suspect(partition, from);
          }
          warn(partition, from, failure.getMessage());
          end(request, false);
        });
  }

  private Optional<String> folderOf(ShardPartition partition) {
    return table.image().tiers().topic(partition.id().topicId()).map(TieredTopicImage::folder);
  }

  private void onAnswer(
      ShardPartition partition,
      PartitionLog log,
      TierPointer pointer,
      RemovalCheck.Result confirmation) {
    if (table.isStopping()) {
      return;
    }
    long end = confirmation.endOffset();
    log.tier().confirm(pointer, end, confirmation.openOffset());
    onConfirmed.accept(partition);
    if (partition.appends().isWriting()) {
      loop.after(VALID_MS, () -> log.tier().withdraw(end));
    } else {
      log.tier().withdraw(end);
    }
    if (confirmation.loss().isPresent()) {
      long lostOffset = Math.max(end, confirmation.loss().get().piece().baseOffset());
      suspect(partition, lostOffset);
      String advice =
          partition.leads()
              ? ""
              : " If the leader lacks these records, make this broker the leader.";
      warn(partition, lostOffset, confirmation.loss().get().sentence() + advice);
    }
  }

  private void suspect(ShardPartition partition, long offset) {
    uploads.of(partition.id()).ifPresent(led -> led.suspect(offset));
  }

  private void warn(ShardPartition partition, long offset, String why) {
    if (!table.isStopping() && warningInterval.tryBegin(loop.nowMs())) {
      LOG.warn(
          "{}: uploaded records from offset {} on stay on this disk. {}",
          partition.id(),
          offset,
          why);
    }
  }

  private void end(Request request, boolean hasAdvanced) {
    calls--;
    if (hasAdvanced || !isWaiting(request.partition)) {
      request.backoff.reset();
      queue.add(request);
    } else {
      loop.after(request.backoff.nextMs(), () -> enqueue(request));
    }
    proceed();
  }
}
