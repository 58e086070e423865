package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.GiveUpRecords;
import io.gofka.log.message.GiveUpRecords.Lost;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.partition.RestoredMarkers;
import io.gofka.log.shard.damage.SegmentRepair.Parts;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Names the damaged offsets that have no good copy, and gives them up when an operator confirms
 * that. Only the leader does so. The other replicas then repair from the leader as usual.
 *
 * <p>Offsets whose only copies can't be made to fit are named too. The leader then takes these
 * copies, so no record is lost, but a deleted key may come back.
 *
 * <p>Nothing is stored before the segments are written anew. After a restart or an election, the
 * operator has to confirm the remaining offsets again.
 */
final class ShardLosses {
  private static final String UNCONFIRMED =
      "More offsets are lost than were confirmed. Run the command again.";
  private static final String UNRESTORABLE_MARKER =
      "The commit marker at offset %s is lost above the high watermark, and the log lacks the first"
          + " batch of its transaction, so a follower that can be elected could miss the commit.";
  private static final String POSSIBLE_MARKER =
      "Offset %s is lost above the high watermark. A follower that can be elected could miss the"
          + " marker of a transaction whose records were removed earlier.";
  private static final String UNKNOWN_OUTCOME =
      "The outcome of the transaction at offset %s is unknown, because its marker may be lost, and"
          + " the leader's index of aborted transactions is damaged. Make another replica the leader"
          + " and run the command again, or restore a backup.";
  private static final String AWAIT_HIGH_WATERMARK =
      " Run the command again when the high watermark has passed that offset. If too few"
          + " replicas are in sync for that, lower the topic's min.insync.replicas until the offsets"
          + " are given up.";

  private final PartitionTable table;
  private final Parts parts;
  private final ShardRepairs repairs;
  private final Map<ShardPartition, Preparation> preparations = new LinkedHashMap<>();

  ShardLosses(PartitionTable table, Parts parts, ShardRepairs repairs) {
    this.table = table;
    this.parts = parts;
    this.repairs = repairs;
  }

  /** See {@link io.gofka.log.message.LogAddresses#LOG_GIVE_UP}. */
  void giveUp(GiveUpRecords request, Consumer<Lost> reply) {
    ShardPartition partition = table.readable(request.partition());
    List<OffsetRange> damaged = partition.leaderLog(-1).damage().ranges();
    int leaderEpoch = partition.leaderEpoch();
    Consumer<CopyWalk.Result> onNamed =
        named -> {
          List<OffsetRange> unfitting = unfitting(partition, named.copied());
          List<OffsetRange> all = inOrder(named.lost(), unfitting);
          boolean isWanted = !request.confirmed().isEmpty() && !all.isEmpty();
          if (isWanted && !request.confirms(all)) {
            reply.accept(new Lost(all, unfitting, Optional.of(UNCONFIRMED)));
            return;
          }
          if (isWanted && !preparations.containsKey(partition)) {
            new Preparation(partition, request, leaderEpoch, new UnfittingCopies(unfitting))
                .start();
          }
          reply.accept(new Lost(all, unfitting, named.problem()));
        };
    new CopyWalk(parts.loop(), parts.sources(), partition, batch -> {}, onNamed).start(damaged);
  }

  /** The outcome of each transaction in a copy must be known. */
  private List<OffsetRange> unfitting(ShardPartition partition, List<OffsetRange> copied) {
    if (copied.isEmpty()) {
      return List.of();
    }
    return repairs.withoutFittingCopy(partition).stream()
        .flatMap(segment -> within(copied, segment))
        .filter(range -> range.endOffset() <= partition.log().lastStableOffset())
        .toList();
  }

  private static Stream<OffsetRange> within(List<OffsetRange> ranges, OffsetRange outer) {
    return ranges.stream()
        .filter(it -> it.countBetween(outer.startOffset(), outer.endOffset()) > 0)
        .map(
            it ->
                new OffsetRange(
                    Math.max(it.startOffset(), outer.startOffset()),
                    Math.min(it.endOffset(), outer.endOffset())));
  }

  private static List<OffsetRange> inOrder(List<OffsetRange> some, List<OffsetRange> others) {
    return Stream.concat(some.stream(), others.stream())
        .sorted(Comparator.comparingLong(OffsetRange::startOffset))
        .toList();
  }

  /** What is still to be read, as if scrubs did it. */
  Stream<LogScrub> remaining() {
    return preparations.values().stream()
        .filter(each -> each.partition.isOpen())
        .map(each -> new LogScrub(each.partition, each.walk.map(CopyWalk::offset).orElse(0L)));
  }

  /** Reads the whole log, to find the transactions whose markers are lost. */
  private final class Preparation {
    private final ShardPartition partition;
    private final PartitionLog log;
    private final GiveUpRecords request;
    private final int leaderEpoch;
    private final UnfittingCopies copies;
    private Optional<CopyWalk> walk = Optional.empty();

    Preparation(
        ShardPartition partition, GiveUpRecords request, int leaderEpoch, UnfittingCopies copies) {
      this.copies = copies;
      this.partition = partition;
      this.log = partition.log();
      this.request = request;
      this.leaderEpoch = leaderEpoch;
    }

    void start() {
      preparations.put(partition, this);
      var all = new OffsetRange(0, log.batchesEndOffset());
      parts
          .work()
          .inOrder(
              log.damage().restoredMarkers(),
              markers -> read(all, markers),
              failure -> fail("The state of transactions can't be read: " + failure + "."));
    }

    private void read(OffsetRange all, RestoredMarkers markers) {
      if (!table.isReadable(partition)) {
        preparations.remove(partition);
        return;
      }
      walk =
          Optional.of(
              new CopyWalk(
                  parts.loop(),
                  parts.sources(),
                  partition,
                  batch -> {
                    markers.onBatch(batch, copies.contains(batch.lastOffset()));
                    copies.onBatch(batch);
                  },
                  read ->
                      read.problem()
                          .ifPresentOrElse(this::fail, () -> onRead(read.lost(), markers))));
      walk.get().emptyAborted(copies::contains);
      walk.get().start(splitAtDamage(all));
    }

    /** Another replica's answer must not reach into intact batches: it may have fewer records. */
    private List<OffsetRange> splitAtDamage(OffsetRange all) {
      var ends = new TreeSet<>(List.of(all.endOffset()));
      for (OffsetRange range : inOrder(log.damage().ranges(), copies.ranges())) {
        ends.add(range.startOffset());
        ends.add(range.endOffset());
      }
      List<OffsetRange> pieces = new ArrayList<>();
      long offset = all.startOffset();
      for (long end : ends.subSet(offset, false, all.endOffset(), true)) {
        pieces.add(new OffsetRange(offset, end));
        offset = end;
      }
      return pieces;
    }

    private void onRead(List<OffsetRange> lost, RestoredMarkers markers) {
      markers.takeReplaced(lost).forEach(it -> copies.remove(it.producerId(), it.offsets()));
      List<OffsetRange> gaps = inOrder(lost, copies.gaps());
      Optional<Long> unknown = markers.unknownOutcome(gaps);
      var placed = markers.place(gaps, partition.visibleStartOffset());
      List<OffsetRange> all = inOrder(lost, copies.ranges());
      Optional<Long> unrestorable = markers.unrestorableMarker(lost);
      Optional<Long> possible = possibleMarkerOfForgottenTransaction(lost);
      if (!request.confirms(lost)
          || copies.ranges().stream()
              .anyMatch(range -> within(lost, range).findAny().isPresent())) {
        fail(UNCONFIRMED);
      } else if (copies.isTooLarge()) {
        fail(
            "The copies that don't fit have more than %s MiB. Restore a backup."
                .formatted(UnfittingCopies.MAX_BYTES >> 20));
      } else if (!all.stream().allMatch(log.damage()::isKnown)) {
        fail("Some of the offsets were repaired meanwhile. Run the command again.");
      } else if (unknown.isPresent()) {
        fail(UNKNOWN_OUTCOME.formatted(unknown.get()));
      } else if (unrestorable.isPresent()) {
        fail(UNRESTORABLE_MARKER.formatted(unrestorable.get()) + AWAIT_HIGH_WATERMARK);
      } else if (possible.isPresent()) {
        fail(POSSIBLE_MARKER.formatted(possible.get()) + AWAIT_HIGH_WATERMARK);
      } else if (placed.isEmpty()) {
        fail("The lost offsets have no room for the missing transaction markers.");
      } else {
        preparations.remove(partition);
        long compactedEnd = log.compaction().removals().replacingEndOffset();
        repairs.giveUp(
            partition, new GivenUp(log, leaderEpoch, all, placed.get(), copies, compactedEnd));
      }
    }

    /**
     * The last lost offset above the high watermark, if offsets may have been given up before. A
     * follower may still know an open transaction whose records were all among these offsets. This
     * log doesn't, if it has copied the gap or has recovered its producers from the batches. A gap
     * that was copied from a compacted log counts only as expired.
     */
    private Optional<Long> possibleMarkerOfForgottenTransaction(List<OffsetRange> lost) {
      if (log.compaction().removals().continuableFrom() == 0) {
        return Optional.empty();
      }
      return lost.stream()
          .map(range -> range.endOffset() - 1)
          .filter(offset -> offset >= log.highWatermark())
          .max(Comparator.naturalOrder());
    }

    private void fail(String problem) {
      preparations.remove(partition);
      repairs.onNotGivenUp(partition, problem);
    }
  }
}
