package io.gofka.log.shard;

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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Answers questions about the logs of a {@link LogShard}: sizes, offsets, epochs and producers. */
final class ShardQueries {
  private final LogShard shard;

  ShardQueries(LogShard shard) {
    this.shard = shard;
  }

  private PartitionLog leaderLog(TopicIdPartition id, int currentLeaderEpoch) {
    return shard.readable(id).leaderLog(currentLeaderEpoch);
  }

  // ---- metrics

  /** Quick also with very many partitions. */
  Used measureDirectories() {
    Map<String, Long> sizes = new HashMap<>();
    for (ShardPartition partition : shard.partitions()) {
      if (partition.isOpen() && partition.isPlaced()) {
        long sizeBytes = partition.log().sizeBytes();
        if (sizeBytes > 0) {
          sizes.merge(partition.directoryName(), sizeBytes, Long::sum);
        }
      }
    }
    List<Directory> directories = new ArrayList<>();
    for (LogDirectory directory : shard.directories().all()) {
      boolean offline = !shard.directories().isUsable(directory);
      long sizeBytes = sizes.getOrDefault(directory.name(), 0L);
      directories.add(new Directory(directory.name(), offline, sizeBytes));
    }
    shard
        .directories()
        .offline()
        .keySet()
        .forEach(name -> directories.add(new Directory(name, true, 0)));
    return new Used(directories);
  }

  /** Those of the partitions that this broker leads. */
  List<Measured> measure(MeasurePartitions request) {
    List<Measured> measured = new ArrayList<>(request.partitions().size());
    for (TopicIdPartition id : request.partitions()) {
      ShardPartition partition = shard.partition(id).orElse(null);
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

  void findOffsets(FindOffsets request, Consumer<List<Found>> reply) {
    Answers.forEach(
        request.queries(),
        reply,
        (query, answer) -> OffsetSearch.start(shard, query, request.isolationLevel(), answer));
  }

  // ---- leader epochs

  List<EpochEnd> findEpochEnds(FindEpochEnds request) {
    List<EpochEnd> ends = new ArrayList<>();
    for (FindEpochEnds.Query query : request.queries()) {
      ends.add(epochEnd(query));
    }
    return ends;
  }

  List<OffsetAndEpoch> listEpochs(ListLeaderEpochs query) {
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

  List<DescribeProducers.Described> describeProducers(DescribeProducers request) {
    List<DescribeProducers.Described> described = new ArrayList<>();
    for (TopicIdPartition id : request.partitions()) {
      try {
        described.add(
            new DescribeProducers.Described(
                id, ErrorCode.NONE, shard.readable(id).localLog(-1).producers().describe()));
      } catch (ApiException refused) {
        described.add(new DescribeProducers.Described(id, refused.errorCode(), List.of()));
      }
    }
    return described;
  }

  // ---- sizes

  LogDescriptions describe() {
    List<LogDescription> logs = new ArrayList<>();
    shard.partitions().stream()
        .filter(ShardPartition::isOpen)
        .sorted(Comparator.comparing(ShardPartition::id))
        .forEach(
            partition -> {
              PartitionLog log = partition.log();
              logs.add(
                  describe(log, partition.directoryName(), log.sizeBytes(), false, lag(partition)));
              shard
                  .moves()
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
    return new LogDescriptions(logs, shard.directories().states(shard.partitions()));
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
