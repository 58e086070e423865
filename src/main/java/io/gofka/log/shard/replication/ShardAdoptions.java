package io.gofka.log.shard.replication;

import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.WarningInterval;
import io.gofka.log.aside.SetAsideReason;
import io.gofka.log.aside.SetAsideRules;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.partition.MarkerSearch;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.shard.append.ShardAppends;
import io.gofka.log.shard.leader.ShardLeading;
import io.gofka.log.shard.replication.LostMarkers.Marker;
import io.gofka.log.shard.table.LedPartition;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.tier.ShardTier;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.log.tier.LastCopyCheck;
import io.gofka.log.tier.LastMetaSearch;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bus.Loop;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Makes logs of tiered partitions continue the bucket. A log that <em>adopts</em> sets its records
 * aside and begins at the bucket's end, with the producer state stored there.
 *
 * <p>A follower's rules are in {@link io.gofka.log.replica.FollowerReplica}. A new leader adopts
 * before it serves, if its log ends earlier or has another history. Its image has the final
 * pointer, because elections are in the same metadata log. It also ends the transactions that are
 * open from below the bucket's end: see {@link LostMarkers}.
 *
 * <p>Only the last meta says how those transactions have ended. If that meta is lost, the leader
 * waits rather than guess, if its log has such a transaction open with records in the bucket.
 */
public final class ShardAdoptions {
  private static final Logger LOG = Loggers.of(ShardAdoptions.class);

  /** Pause of a new leader after a failure of the bucket or the disk. */
  private static final long RETRY_MS = 1_000;

  /** Further pause after it has read every meta in vain. */
  private static final long SEARCH_PAUSE_MS = 30_000;

  /** Minimum time between two log lines about the bucket, which fails for all partitions. */
  private static final long FAILURE_LOG_INTERVAL_MS = 60_000;

  /** No marker's batch is larger. */
  private static final int MARKER_BYTES = 100;

  /** Markers must be written also while the ISR is too small. */
  private static final short ACKS_LEADER = 1;

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardTier tier;
  private final ShardLeading leading;
  private final ShardAppends appends;
  private final LogTruncations truncations;
  private final Consumer<ShardPartition> updateRole;
  private final Set<ShardPartition> preparing = new HashSet<>();
  private final WarningInterval warningInterval = new WarningInterval(FAILURE_LOG_INTERVAL_MS);

  /** Separate, so that the warnings of followers don't hide an unavailable partition. */
  private final WarningInterval leaderWarningInterval =
      new WarningInterval(FAILURE_LOG_INTERVAL_MS);

  public ShardAdoptions(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardTier tier,
      ShardLeading leading,
      ShardAppends appends,
      LogTruncations truncations,
      Consumer<ShardPartition> updateRole) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.tier = tier;
    this.leading = leading;
    this.appends = appends;
    this.truncations = truncations;
    this.updateRole = updateRole;
  }

  /**
   * A follower adopts.
   *
   * @param wanted see {@link LogTruncations#truncateFully}
   * @param ended called in any case; the log shows the result
   */
  void adopt(
      ShardPartition partition, TierPointer pointer, BooleanSupplier wanted, Runnable ended) {
    readLastMeta(
        partition,
        pointer,
        () -> false,
        last -> replaceLog(partition, pointer, last, wanted, done -> ended.run()),
        ended);
  }

  /** Gives no meta if the bucket has no records, or if the meta is lost and optional. */
  private void readLastMeta(
      ShardPartition partition,
      TierPointer pointer,
      BooleanSupplier isOptional,
      Consumer<Optional<PieceMeta>> found,
      Runnable failed) {
    if (pointer.endOffset() <= pointer.startOffset()) {
      found.accept(Optional.empty());
      return;
    }
    tier.readLastMeta(
        pointer,
        last -> found.accept(Optional.of(last)),
        failure -> {
          warnOfWait(partition, failure);
          boolean leads = partition.image().leader() == table.brokerId();
          boolean isCurrent =
              table.image().tiers().pointer(partition.id()).equals(Optional.of(pointer));
          if (leads && isCurrent && tier.hasBucket() && !table.isStopping()) {
            searchLastMeta(partition, isOptional, found, failed);
          } else {
            failed.run();
          }
        });
  }

  private void warnOfWait(ShardPartition partition, Throwable failure) {
    boolean leads = partition.image().leader() == table.brokerId();
    if (leads && leaderWarningInterval.tryBegin(loop.nowMs())) {
      LOG.warn(
          "{}: this replica waits until the bucket can be read: {} It is the leader, so the partition is unavailable. If an object is lost, put it back, or make a replica with the whole log the leader: see \"Lost objects\" in docs/tiered.md.",
          partition.id(),
          failure.getMessage());
    } else if (!leads && warningInterval.tryBegin(loop.nowMs())) {
      LOG.warn(
          "{}: this replica waits until the bucket can be read: {}",
          partition.id(),
          failure.getMessage());
    }
  }

  private void searchLastMeta(
      ShardPartition partition,
      BooleanSupplier isOptional,
      Consumer<Optional<PieceMeta>> found,
      Runnable failed) {
    tier.call(
        new LastMetaSearch(table.image().tiers(), partition.id(), isOptional.getAsBoolean()),
        result -> {
          if (result.meta().isPresent()) {
            found.accept(result.meta());
          } else if (result.isLost() && isOptional.getAsBoolean()) {
            found.accept(Optional.empty());
          } else if (result.isLost()) {
            loop.after(SEARCH_PAUSE_MS, failed);
          } else {
            failed.run();
          }
        },
        failure -> failed.run());
  }

  private void replaceLog(
      ShardPartition partition,
      TierPointer pointer,
      Optional<PieceMeta> last,
      BooleanSupplier wanted,
      Consumer<Boolean> done) {
    Optional<LastCopyCheck> check =
        partition.state().isWhole() ? LastCopyCheck.of(partition.log(), pointer) : Optional.empty();
    if (check.isEmpty() || !tier.hasBucket() || table.isStopping()) {
      emptyLog(partition, pointer.nextOffset(), last, Optional.empty(), wanted, done);
      return;
    }
    tier.call(
        check.get(),
        loss -> emptyLog(partition, pointer.nextOffset(), last, loss, wanted, done),
        failure -> {
          warnOfWait(partition, failure);
          done.accept(false);
        });
  }

  /**
   * @param loss the result of the {@link LastCopyCheck}
   */
  private void emptyLog(
      ShardPartition partition,
      long offset,
      Optional<PieceMeta> last,
      Optional<String> loss,
      BooleanSupplier wanted,
      Consumer<Boolean> done) {
    truncations.truncateFully(
        partition,
        // Tiered storage may have been switched off meanwhile, and on again with another folder.
        () -> wanted.getAsBoolean() && committed(partition).nextOffset() >= offset,
        () -> Optional.of(loss.isPresent() ? SetAsideReason.LOST_OBJECTS : reasonToKeep(partition)),
        (log, timestampMs) -> {
          LOG.info(
              "{}: the log with offsets {} to {} is emptied, and continues the bucket at {}",
              partition.id(),
              log.logStartOffset(),
              log.logEndOffset(),
              offset);
          loss.ifPresent(why -> LOG.warn("{}: {}", partition.id(), why));
          return log.truncateFullyAndStartAt(offset, last.map(PieceMeta::producers), timestampMs);
        },
        done);
  }

  /**
   * The bucket has objects for the log's offsets, but perhaps with the records of another leader.
   */
  private static SetAsideReason reasonToKeep(ShardPartition partition) {
    PartitionLog log = partition.log();
    TierPointer pointer = committed(partition);
    int lastEpoch = partition.replicaLog().lastRecordEpoch();
    if (lastEpoch == pointer.lastEpoch() && log.logEndOffset() <= pointer.endOffset()) {
      return SetAsideReason.COPIED_AGAIN;
    }
    return log.highWatermark() > pointer.nextOffset()
        ? SetAsideReason.COMMITTED
        : SetAsideRules.forUncompared(partition.image(), lastEpoch, log.logEndOffset())
            .orElse(SetAsideReason.COPIED_AGAIN);
  }

  private static TierPointer committed(ShardPartition partition) {
    return partition.log().tier().pointer().orElse(TierPointer.EMPTY);
  }

  // ---- a new leader

  /**
   * Begins or updates the role of leader. The role begins only when the log continues the bucket.
   */
  void lead(ShardPartition partition) {
    int epoch = partition.leaderEpoch();
    if (partition.led().filter(led -> led.leaderEpoch() == epoch).isPresent()) {
      leading.update(partition, partition.led().get(), table.image());
    } else if (partition.log().tier().continuesBucket() && !mayLackMarkers(partition)) {
      begin(partition, List.of());
    } else {
      leading.resign(partition);
      if (preparing.add(partition)) {
        prepare(partition, epoch, partition.log().tier().pointer());
      }
    }
  }

  private void begin(ShardPartition partition, List<Marker> lost) {
    PartitionLog log = partition.log();
    // The stored high watermark may be older than the pointer.
    log.tier().pointer().ifPresent(pointer -> log.onCommitted(pointer.nextOffset()));
    leading.begin(partition, table.image(), lost.size());
    endTransactions(partition, lost);
  }

  private boolean mayLackMarkers(ShardPartition partition) {
    return !LostMarkers.decidedTransactions(partition).isEmpty()
        || (tier.hasBucket()
            && partition.state().isWhole()
            && LostMarkers.mayLackForgottenMarker(partition));
  }

  /**
   * A transaction without records in the bucket may stay open, because no later marker changes what
   * consumers read there. Only a serving leader uploads a lost meta again.
   */
  private boolean canLeadWithoutLastMeta(ShardPartition partition) {
    TierPointer pointer = committed(partition);
    ProducerState producers = partition.log().producers();
    return partition.log().tier().continuesBucket()
        && LostMarkers.decidedTransactions(partition).stream()
            .noneMatch(
                open ->
                    producers.mayHaveBatchIn(
                        open.producerId(), pointer.startOffset(), pointer.endOffset()));
  }

  private void prepare(ShardPartition partition, int epoch, Optional<TierPointer> pointer) {
    BooleanSupplier wanted =
        () ->
            !table.isStopping()
                && partition.state().isWhole()
                && partition.image().leader() == table.brokerId()
                && partition.leaderEpoch() == epoch
                && partition.led().isEmpty()
                && partition.log().tier().pointer().equals(pointer);
    readLastMeta(
        partition,
        pointer.orElseThrow(),
        () -> wanted.getAsBoolean() && canLeadWithoutLastMeta(partition),
        last -> {
          if (partition.log().tier().continuesBucket()) {
            findMarkers(partition, last, wanted);
          } else {
            replaceLog(
                partition,
                pointer.get(),
                last,
                wanted,
                isReplaced ->
                    findMarkers(partition, last, () -> isReplaced && wanted.getAsBoolean()));
          }
        },
        () -> retry(partition));
  }

  private void findMarkers(
      ShardPartition partition, Optional<PieceMeta> last, BooleanSupplier wanted) {
    if (last.isEmpty() || !wanted.getAsBoolean()) {
      if (wanted.getAsBoolean() && LostMarkers.mayLackForgottenMarker(partition)) {
        warnOfUncheckedMarkers(partition, "the last .meta is lost; `gofka tiered verify` names it");
      }
      serve(partition, List::of, wanted);
      return;
    }
    var lost = new LostMarkers(partition, last.get(), loop.timestampMs());
    Optional<MarkerSearch> search = lost.searchForForgotten();
    if (search.isEmpty()) {
      serve(partition, () -> lost.markers(Set.of()), wanted);
      return;
    }
    work.inOrder(
        search.get()::producersWithoutMarker,
        withoutMarker -> serve(partition, () -> lost.markers(withoutMarker), wanted),
        failure -> {
          if (wanted.getAsBoolean()) {
            warnOfUncheckedMarkers(partition, failure.getMessage());
          }
          serve(partition, lost::markersWithoutSearch, wanted);
        });
  }

  private static void warnOfUncheckedMarkers(ShardPartition partition, String cause) {
    LOG.warn(
        "{}: after the unclean election, this leader could not check whether it has lost the marker of a transaction with records in the bucket: {}",
        partition.id(),
        cause);
  }

  private void serve(
      ShardPartition partition, Supplier<List<Marker>> markers, BooleanSupplier wanted) {
    if (wanted.getAsBoolean() && !partition.appends().isWriting()) {
      preparing.remove(partition);
      begin(partition, markers.get());
    } else {
      retry(partition);
    }
  }

  private void retry(ShardPartition partition) {
    if (!table.isStopping()) {
      loop.after(
          RETRY_MS,
          () -> {
            preparing.remove(partition);
            updateRole.accept(partition);
          });
    }
  }

  /**
   * In the turn in which the role begins, so the markers come before all other appends: a
   * producer's next transaction must not join the open one. If they fail, the role ends.
   */
  private void endTransactions(ShardPartition partition, List<Marker> lost) {
    Optional<LedPartition> led = partition.led();
    int perAppend = Math.max(1, partition.config().segmentBytes() / MARKER_BYTES);
    for (int from = 0; from < lost.size(); from += perAppend) {
      ByteBuf markers = Unpooled.buffer();
      List<Marker> part = lost.subList(from, Math.min(lost.size(), from + perAppend));
      for (Marker each : part) {
        ByteBuf marker = each.batch(loop.timestampMs());
        markers.writeBytes(marker);
        marker.release();
      }
      var append = new PartitionAppend(partition.id(), markers, partition.leaderEpoch());
      appends.append(
          new AppendRecords(List.of(append), Origin.MARKER_FROM_BUCKET, ACKS_LEADER, 0),
          results -> {
            if (!partition.led().equals(led)) {
              return;
            }
            if (results.get(0).error() == ErrorCode.NONE) {
              leading.onMarkersWritten(partition, led.orElseThrow(), part.size());
            } else {
              leading.resign(partition);
              retry(partition);
            }
          });
      markers.release();
    }
  }
}
