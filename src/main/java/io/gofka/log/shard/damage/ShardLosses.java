package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.GiveUpRecords;
import io.gofka.log.message.GiveUpRecords.Lost;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.partition.RestoredMarkers;
import io.gofka.log.shard.damage.SegmentRepair.Parts;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Names the damaged offsets that have no good copy, and gives them up when an operator confirms
 * that. Only the leader does so. The other replicas then repair from the leader as usual.
 *
 * <p>Nothing is stored before the segments are written anew. After a restart or an election, the
 * operator has to confirm the remaining offsets again.
 */
final class ShardLosses {
  private static final String UNCONFIRMED =
      "More offsets are lost than were confirmed. Run the command again.";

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
          boolean isWanted = !request.confirmed().isEmpty() && !named.lost().isEmpty();
          if (isWanted && !request.confirms(named.lost())) {
            reply.accept(new Lost(named.lost(), Optional.of(UNCONFIRMED)));
            return;
          }
          if (isWanted && !preparations.containsKey(partition)) {
            new Preparation(partition, request, leaderEpoch).start();
          }
          reply.accept(new Lost(named.lost(), named.problem()));
        };
    new CopyWalk(parts.loop(), parts.sources(), partition, batch -> {}, onNamed).start(damaged);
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
    private Optional<CopyWalk> walk = Optional.empty();

    Preparation(ShardPartition partition, GiveUpRecords request, int leaderEpoch) {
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
                  markers::onBatch,
                  read ->
                      read.problem()
                          .ifPresentOrElse(this::fail, () -> onRead(read.lost(), markers))));
      walk.get().start(List.of(all));
    }

    private void onRead(List<OffsetRange> lost, RestoredMarkers markers) {
      var placed = markers.place(lost, partition.visibleStartOffset());
      if (!request.confirms(lost)) {
        fail(UNCONFIRMED);
      } else if (!lost.stream().allMatch(log.damage()::isKnown)) {
        fail("Some of the offsets were repaired meanwhile. Run the command again.");
      } else if (placed.isEmpty()) {
        fail("The lost offsets have no room for the missing transaction markers.");
      } else {
        preparations.remove(partition);
        long compactedEnd = log.compaction().removals().replacingEndOffset();
        repairs.giveUp(partition, new GivenUp(log, leaderEpoch, lost, placed.get(), compactedEnd));
      }
    }

    private void fail(String problem) {
      preparations.remove(partition);
      repairs.onNotGivenUp(partition, problem);
    }
  }
}
