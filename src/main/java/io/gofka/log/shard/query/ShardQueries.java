package io.gofka.log.shard.query;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.DescribeLogs.LogDescription;
import io.gofka.log.message.DescribeLogs.LogDescriptions;
import io.gofka.log.message.DescribeProducers;
import io.gofka.log.message.FindEpochEnds;
import io.gofka.log.message.FindEpochEnds.EpochEnd;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.FindOffsets.Found;
import io.gofka.log.message.ListLeaderEpochs;
import io.gofka.log.message.MeasureDirectories.Directory;
import io.gofka.log.message.MeasureDirectories.Used;
import io.gofka.log.message.MeasurePartitions;
import io.gofka.log.message.MeasurePartitions.Measured;
import io.gofka.log.partition.LeaderEpochs;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.directory.ShardDirectories;
import io.gofka.log.shard.directory.ShardMoves;
import io.gofka.log.shard.table.Answers;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.tier.ShardTier;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Answers questions about the logs of a shard: sizes, offsets, epochs and producers. */
public final class ShardQueries {
  private final PartitionTable table;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardTier tier;
  private final ShardDirectories directories;
  private final ShardMoves moves;

  public ShardQueries(
      PartitionTable table,
      ShardWork work,
      ShardFailures failures,
      ShardTier tier,
      ShardDirectories directories,
      ShardMoves moves) {
    this.table = table;
    this.work = work;
    this.failures = failures;
    this.tier = tier;
    this.directories = directories;
    this.moves = moves;
  }

  private PartitionLog leaderLog(TopicIdPartition id, int currentLeaderEpoch) {
    return table.readable(id).leaderLog(currentLeaderEpoch);
  }

  // ---- metrics

  /** Quick also with very many partitions. */
  public Used measureDirectories() {
    Map<String, Long> sizes = new HashMap<>();
    for (ShardPartition partition : table.partitions()) {
      if (partition.isOpen() && partition.isPlaced()) {
        long sizeBytes = partition.log().sizeBytes();
        if (sizeBytes > 0) {
          sizes.merge(partition.directoryName(), sizeBytes, Long::sum);
        }
      }
    }
    List<Directory> measured = new ArrayList<>();
    for (LogDirectory directory : directories.all()) {
      boolean offline = !directories.isUsable(directory);
      long sizeBytes = sizes.getOrDefault(directory.name(), 0L);
      measured.add(new Directory(directory.name(), offline, sizeBytes));
    }
    directories.offline().keySet().forEach(name -> measured.add(new Directory(name, true, 0)));
    return new Used(measured);
  }

  /** Those of the partitions that this broker leads. */
  public List<Measured> measure(MeasurePartitions request) {
    List<Measured> measured = new ArrayList<>(request.partitions().size());
    for (TopicIdPartition id : request.partitions()) {
      ShardPartition partition = table.partition(id).orElse(null);
      if (partition != null && partition.isOpen() && partition.led().isPresent()) {
        PartitionLog log = partition.log();
        measured.add(
            new Measured(
                id,
                partition.visibleStartOffset(),
                log.logEndOffset(),
                log.highWatermark(),
                log.sizeBytes(),
                log.appendedBytes(),
                partition.led().get().replica().followers()));
      }
    }
    return measured;
  }

  // ---- offsets

  public void findOffsets(FindOffsets request, Consumer<List<Found>> reply) {
    Answers.forEach(
        request.queries(),
        reply,
        (query, answer) ->
            OffsetSearch.start(
                table, work, failures, tier, query, request.isolationLevel(), answer));
  }

  // ---- leader epochs

  public List<EpochEnd> findEpochEnds(FindEpochEnds request) {
    List<EpochEnd> ends = new ArrayList<>();
    for (FindEpochEnds.Query query : request.queries()) {
      ends.add(epochEnd(query));
    }
    return ends;
  }

  public List<OffsetAndEpoch> listEpochs(ListLeaderEpochs query) {
    return leaderLog(query.partition(), query.currentLeaderEpoch()).epochStarts();
  }

  private EpochEnd epochEnd(FindEpochEnds.Query query) {
    try {
      OffsetAndEpoch end =
          leaderLog(query.partition(), query.currentLeaderEpoch())
              .epochEnd(query.leaderEpoch())
              .orElse(new OffsetAndEpoch(-1, LeaderEpochs.NONE));
      return new EpochEnd(query.partition(), ErrorCode.NONE, end.leaderEpoch(), end.offset());
    } catch (ApiException refused) {
      return new EpochEnd(query.partition(), refused.errorCode(), LeaderEpochs.NONE, -1);
    }
  }

  // ---- producers

  public List<DescribeProducers.Described> describeProducers(DescribeProducers request) {
    List<DescribeProducers.Described> described = new ArrayList<>();
    for (TopicIdPartition id : request.partitions()) {
      try {
        described.add(
            new DescribeProducers.Described(
                id, ErrorCode.NONE, table.readable(id).localLog(-1).producers().describe()));
      } catch (ApiException refused) {
        described.add(new DescribeProducers.Described(id, refused.errorCode(), List.of()));
      }
    }
    return described;
  }

  // ---- sizes

  public LogDescriptions describe() {
    List<LogDescription> logs = new ArrayList<>();
    table.partitions().stream()
        .filter(ShardPartition::isOpen)
        .sorted(Comparator.comparing(ShardPartition::id))
        .forEach(
            partition -> {
              PartitionLog log = partition.log();
              logs.add(
                  describe(log, partition.directoryName(), log.sizeBytes(), false, lag(partition)));
              moves
                  .of(partition)
                  .ifPresent(
                      move ->
                          logs.add(
                              describe(
                                  log,
                                  move.target().name(),
                                  move.copiedBytes(),
                                  true,
                                  move.offsetLag())));
            });
    return new LogDescriptions(logs, directories.states(table.partitions()));
  }

  /** How many committed records a follower doesn't have yet. */
  private static long lag(ShardPartition partition) {
    return partition
        .followed()
        .map(role -> role.replica().leaderHighWatermark() - partition.log().logEndOffset())
        .filter(lag -> lag > 0)
        .orElse(0L);
  }

  private static LogDescription describe(
      PartitionLog log, String directory, long sizeBytes, boolean isFuture, long offsetLag) {
    return new LogDescription(
        log.partition(),
        directory,
        sizeBytes,
        log.logStartOffset(),
        log.logEndOffset(),
        log.highWatermark(),
        isFuture,
        offsetLag);
  }
}
