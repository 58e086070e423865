package io.gofka.log.shard;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.log.message.DeleteRecordsBefore.Deleted;
import io.gofka.log.message.DeleteRecordsBefore.Deletion;
import io.gofka.log.message.DescribeLogs.LogDescription;
import io.gofka.log.message.DescribeLogs.LogDescriptions;
import io.gofka.log.message.DescribeProducers;
import io.gofka.log.message.FindEpochEnds;
import io.gofka.log.message.FindEpochEnds.EpochEnd;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.FindOffsets.Found;
import io.gofka.log.message.FindOffsets.Replica;
import io.gofka.log.message.FindRemote;
import io.gofka.log.message.FindRemote.Goal;
import io.gofka.log.message.ListLeaderEpochs;
import io.gofka.log.message.MeasureDirectories.Directory;
import io.gofka.log.message.MeasureDirectories.Used;
import io.gofka.log.message.MeasureLogs.Condition;
import io.gofka.log.message.MeasureLogs.DirectoryMeasures;
import io.gofka.log.message.MeasureLogs.LogMeasures;
import io.gofka.log.message.MeasurePartitions;
import io.gofka.log.message.MeasurePartitions.Measured;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.partition.LeaderEpochs;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.TimestampSearch;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Serves all requests to a {@link LogShard} other than appends and reads. */
final class ShardQueries {
  private static final long HIGH_WATERMARK = -1;

  /** Not {@code __share_group_state}: its coordinator deletes the records it no longer needs. */
  private static final Set<String> COMPACTED_INTERNAL_TOPICS =
      Set.of(TopicImage.CONSUMER_OFFSETS, TopicImage.TRANSACTION_STATE);

  private final LogShard shard;
  private final Loop loop;

  ShardQueries(LogShard shard, Loop loop) {
    this.shard = shard;
    this.loop = loop;
  }

  private ShardPartition readable(TopicIdPartition id) {
    ShardPartition partition = shard.partition(id).orElseThrow(() -> shard.unknown(id));
    shard.checkReadable(partition);
    return partition;
  }

  private PartitionLog leaderLog(TopicIdPartition id, int currentLeaderEpoch) {
    return readable(id).leaderLog(currentLeaderEpoch);
  }

  // ---- metrics

  LogMeasures measure() {
    List<DirectoryMeasures> directories = new ArrayList<>();
    for (LogDirectory directory : shard.directories().all()) {
      directories.add(
          measure(
              directory.name(),
              !shard.directories().isUsable(directory),
              shard.partitions().stream().filter(each -> each.isIn(directory)).toList()));
    }
    // Partitions whose folder was not found may be in any of the offline directories; they are
    // counted once.
    List<ShardPartition> missing =
        shard.partitions().stream().filter(each -> !each.isPlaced()).toList();
    for (String name : shard.directories().offline().keySet()) {
      directories.add(measure(name, true, missing));
      missing = List.of();
    }
    return new LogMeasures(
        directories,
        shard.writes().isDiskSlow(),
        shard.replication().leading().appendedBytes(),
        shard.replication().measure());
  }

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

  private static DirectoryMeasures measure(
      String name, boolean offline, List<ShardPartition> inIt) {
    Map<Condition, Integer> partitions = new EnumMap<>(Condition.class);
    for (Condition condition : Condition.values()) {
      partitions.put(condition, 0);
    }
    long sizeBytes = 0;
    for (ShardPartition partition : inIt) {
      partitions.merge(condition(partition.state()), 1, Integer::sum);
      sizeBytes += partition.openLog().map(PartitionLog::sizeBytes).orElse(0L);
    }
    return new DirectoryMeasures(name, offline, partitions, sizeBytes);
  }

  private static Condition condition(LogState state) {
    return switch (state) {
      case OPENING -> Condition.OPENING;
      case SERVING -> Condition.SERVING;
      case WRITES_REFUSED, FULL -> Condition.WRITES_REFUSED;
      case UNOPENED, OFFLINE, GONE -> Condition.OFFLINE;
    };
  }

  // ---- offsets

  void findOffsets(FindOffsets request, Consumer<List<Found>> reply) {
    Answers<Found> answers = new Answers<>(request.queries().size(), reply);
    for (int i = 0; i < request.queries().size(); i++) {
      int index = i;
      FindOffsets.Query query = request.queries().get(i);
      try {
        ShardPartition partition = readable(query.partition());
        PartitionLog log = askedLog(partition, query);
        try {
          find(partition, log, query, request.isolationLevel(), found -> answers.set(index, found));
        } catch (IOException failure) {
          shard.failures().onReadFailure(partition, failure);
          answers.set(index, notFound(query, ErrorCode.KAFKA_STORAGE_ERROR));
        }
      } catch (ApiException refused) {
        answers.set(index, notFound(query, refused.errorCode()));
      }
    }
  }

  private static PartitionLog askedLog(ShardPartition partition, FindOffsets.Query query) {
    return query.replica() == Replica.ANY
        ? partition.localLog(query.currentLeaderEpoch())
        : partition.leaderLog(query.currentLeaderEpoch());
  }

  private static Found notFound(FindOffsets.Query query, ErrorCode error) {
    return new Found(query.partition(), error, -1, -1, LeaderEpochs.NONE);
  }

  private static Found at(FindOffsets.Query query, long offset, long timestampMs, int epoch) {
    return new Found(query.partition(), ErrorCode.NONE, offset, timestampMs, epoch);
  }

  private void find(
      ShardPartition partition,
      PartitionLog log,
      FindOffsets.Query query,
      IsolationLevel isolationLevel,
      Consumer<Found> reply)
      throws IOException {
    long end = end(log, query, isolationLevel);
    long timestamp = query.timestamp();
    if (query.replica() == Replica.LEADER && mustKnowTheEnd(timestamp) && !isEndKnown(partition)) {
      reply.accept(notFound(query, ErrorCode.OFFSET_NOT_AVAILABLE));
    } else if (timestamp == FindOffsets.LATEST) {
      reply.accept(at(query, end, -1, log.latestEpoch()));
    } else if (timestamp == FindOffsets.EARLIEST) {
      long start = partition.visibleStartOffset();
      reply.accept(at(query, start, -1, log.epochAt(start)));
    } else if (timestamp == FindOffsets.EARLIEST_LOCAL) {
      long start = log.logStartOffset();
      reply.accept(at(query, start, -1, log.epochAt(start)));
    } else if (timestamp == FindOffsets.LATEST_TIERED) {
      TierPointer pointer = log.tier().pointer().orElse(TierPointer.EMPTY);
      reply.accept(at(query, pointer.endOffset() - 1, -1, pointer.lastEpoch()));
    } else if (timestamp == FindOffsets.EARLIEST_PENDING_UPLOAD) {
      long start = partition.visibleStartOffset();
      long next = log.tier().pointer().map(one -> Math.max(start, one.nextOffset())).orElse(-1L);
      reply.accept(
          next < end ? at(query, next, -1, log.epochAt(next)) : notFound(query, ErrorCode.NONE));
    } else if (timestamp == FindOffsets.MAX_TIMESTAMP) {
      findHighest(partition, query, end, reply);
    } else if (timestamp < 0) {
      reply.accept(notFound(query, ErrorCode.UNSUPPORTED_VERSION));
    } else {
      search(partition, query, timestamp, partition.visibleStartOffset(), end, reply);
    }
  }

  private static long end(
      PartitionLog log, FindOffsets.Query query, IsolationLevel isolationLevel) {
    if (query.replica() == Replica.ANY) {
      return log.logEndOffset();
    }
    return isolationLevel == IsolationLevel.READ_COMMITTED
        ? log.lastStableOffset()
        : log.highWatermark();
  }

  private static boolean mustKnowTheEnd(long timestamp) {
    return timestamp == FindOffsets.LATEST
        || timestamp == FindOffsets.MAX_TIMESTAMP
        || timestamp >= 0;
  }

  /** A new leader may know a lower high watermark than its predecessor has reported (KIP-207). */
  private static boolean isEndKnown(ShardPartition partition) {
    return partition.hasSingleReplica()
        || partition.led().filter(led -> led.replica().isHighWatermarkKnown()).isPresent();
  }

  /** The record with the highest timestamp is in the bucket if no local one is later. */
  private void findHighest(
      ShardPartition partition, FindOffsets.Query query, long end, Consumer<Found> reply)
      throws IOException {
    PartitionLog log = partition.log();
    long localStart = log.logStartOffset();
    if (!needsBucket(partition, query, 0)) {
      findLatest(partition, query, end, reply);
      return;
    }
    long localMaxMs = Math.max(0, log.reader().maxTimestampMs(localStart));
    Step again = () -> findHighest(partition, query, end, reply);
    Step local = () -> findLatest(partition, query, end, reply);
    searchBucket(
        query,
        inBucket(partition, query, 0, localMaxMs, Goal.HIGHEST),
        again,
        () -> (log.logStartOffset() == localStart ? local : again).run(),
        reply);
  }

  /** A search of one replica's own log leaves the bucket out. */
  private static boolean needsBucket(ShardPartition partition, FindOffsets.Query query, long from) {
    return query.replica() == Replica.LEADER
        && Math.max(from, partition.visibleStartOffset()) < partition.log().logStartOffset();
  }

  private static FindRemote inBucket(
      ShardPartition partition, FindOffsets.Query query, long from, long timestampMs, Goal goal) {
    return new FindRemote(
        partition.id(),
        partition.log().tier().pointer().orElseThrow(),
        Math.max(from, partition.visibleStartOffset()),
        partition.log().logStartOffset(),
        timestampMs,
        goal,
        query.maxWaitMs());
  }

  /**
   * @param again when the search has to be repeated with a newer pointer
   * @param otherwise when the bucket has no such record
   */
  private void searchBucket(
      FindOffsets.Query query,
      FindRemote asked,
      Step again,
      Step otherwise,
      Consumer<Found> reply) {
    shard
        .reads()
        .remote()
        .find(
            asked,
            found -> found.ifPresentOrElse(reply, () -> goOn(query, otherwise, reply)),
            () -> goOn(query, again, reply),
            () -> reply.accept(notFound(query, ErrorCode.KAFKA_STORAGE_ERROR)));
  }

  /**
   * Finds the local record with the highest timestamp. A segment's latest record may lie before the
   * log start offset; then the rest of the segment is searched.
   */
  private void findLatest(
      ShardPartition partition, FindOffsets.Query query, long end, Consumer<Found> reply)
      throws IOException {
    PartitionLog log = partition.log();
    Segment first = log.reader().segmentFor(log.logStartOffset());
    if (first.baseOffset() == log.logStartOffset() || first.sizeBytes() == 0) {
      searchMax(partition, query, log.logStartOffset(), Optional.empty(), end, reply);
      return;
    }
    DiskFile file = first.file().retain();
    long firstEnd = first.endOffset();
    TimestampSearch search =
        new TimestampSearch(
            file,
            0,
            first.sizeBytes(),
            first.baseOffset(),
            RecordBatch.NO_TIMESTAMP,
            log.logStartOffset());
    shard
        .work()
        .unordered(
            partition,
            () -> {
              try {
                return search.latest();
              } finally {
                file.release();
              }
            },
            found ->
                goOn(query, () -> searchMax(partition, query, firstEnd, found, end, reply), reply),
            () -> reply.accept(notFound(query, ErrorCode.KAFKA_STORAGE_ERROR)));
  }

  /**
   * @param before the latest record before {@code from}
   */
  private void searchMax(
      ShardPartition partition,
      FindOffsets.Query query,
      long from,
      Optional<TimestampSearch.Found> before,
      long end,
      Consumer<Found> reply)
      throws IOException {
    long max = partition.log().reader().maxTimestampMs(from);
    if (max > before.map(TimestampSearch.Found::timestampMs).orElse(RecordBatch.NO_TIMESTAMP)) {
      search(partition, query, max, from, end, reply);
    } else {
      reply.accept(answer(partition.log(), query, before, end));
    }
  }

  /** Searches on a worker for the first record with at least {@code timestampMs}. */
  private void search(
      ShardPartition partition,
      FindOffsets.Query query,
      long timestampMs,
      long from,
      long end,
      Consumer<Found> reply)
      throws IOException {
    PartitionLog log = partition.log();
    if (needsBucket(partition, query, from)) {
      FindRemote asked = inBucket(partition, query, from, timestampMs, Goal.FIRST);
      searchBucket(
          query,
          asked,
          () -> search(partition, query, timestampMs, from, end, reply),
          () -> search(partition, query, timestampMs, asked.endOffset(), end, reply),
          reply);
      return;
    }
    Optional<Segment> candidate = log.reader().segmentForTimestamp(timestampMs, from);
    if (candidate.isEmpty()) {
      reply.accept(notFound(query, ErrorCode.NONE));
      return;
    }
    Segment segment = candidate.get();
    if (!segment.isIndexed()) {
      // Without the index, the whole segment would be searched.
      ReadPreparation index = ReadPreparation.ofIndex(partition.id(), partition.log(), segment);
      shard
          .work()
          .unordered(
              partition,
              index::run,
              loaded -> {
                loaded.run();
                searchOn(partition, query, timestampMs, from, end, reply);
              },
              () -> reply.accept(notFound(query, ErrorCode.KAFKA_STORAGE_ERROR)));
      return;
    }
    long segmentEnd = segment.endOffset();
    int position = segment.index().positionForTimestamp(timestampMs);
    DiskFile file = segment.file().retain();
    TimestampSearch search =
        new TimestampSearch(
            file,
            position,
            segment.sizeBytes(),
            segment.baseOffset(),
            timestampMs,
            Math.max(log.logStartOffset(), partition.visibleStartOffset()));
    shard
        .work()
        .unordered(
            partition,
            () -> {
              try {
                return search.run();
              } finally {
                file.release();
              }
            },
            found -> {
              if (found.isPresent() || segmentEnd >= end) {
                reply.accept(answer(log, query, found, end));
              } else {
                searchOn(partition, query, timestampMs, segmentEnd, end, reply);
              }
            },
            () -> reply.accept(notFound(query, ErrorCode.KAFKA_STORAGE_ERROR)));
  }

  /**
   * Continues the search after an index was loaded, or in the next segment when the matching
   * records of this one lie before the log start offset.
   */
  private void searchOn(
      ShardPartition partition,
      FindOffsets.Query query,
      long timestampMs,
      long from,
      long end,
      Consumer<Found> reply) {
    goOn(query, () -> search(partition, query, timestampMs, from, end, reply), reply);
  }

  private interface Step {
    void run() throws IOException;
  }

  /** Takes the next step of a search, if this broker may still answer it. */
  private void goOn(FindOffsets.Query query, Step step, Consumer<Found> reply) {
    try {
      askedLog(readable(query.partition()), query);
      step.run();
    } catch (ApiException refused) {
      reply.accept(notFound(query, refused.errorCode()));
    } catch (IOException failure) {
      shard
          .partition(query.partition())
          .ifPresent(partition -> shard.failures().onReadFailure(partition, failure));
      reply.accept(notFound(query, ErrorCode.KAFKA_STORAGE_ERROR));
    }
  }

  private static Found answer(
      PartitionLog log, FindOffsets.Query query, Optional<TimestampSearch.Found> found, long end) {
    return found
        .filter(record -> record.offset() < end)
        .map(
            record ->
                at(query, record.offset(), record.timestampMs(), log.epochAt(record.offset())))
        .orElseGet(() -> notFound(query, ErrorCode.NONE));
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
                id, ErrorCode.NONE, readable(id).localLog(-1).producers().describe()));
      } catch (ApiException refused) {
        described.add(new DescribeProducers.Described(id, refused.errorCode(), List.of()));
      }
    }
    return described;
  }

  // ---- deletion of records

  void deleteRecords(DeleteRecordsBefore request, Consumer<List<Deleted>> reply) {
    Answers<Deleted> answers = new Answers<>(request.deletions().size(), reply);
    for (int i = 0; i < request.deletions().size(); i++) {
      int index = i;
      Deletion deletion = request.deletions().get(i);
      TopicIdPartition id = deletion.partition();
      try {
        ShardPartition partition = deletable(id);
        delete(partition, deletion, request.timeoutMs(), deleted -> answers.set(index, deleted));
      } catch (ApiException refused) {
        answers.set(index, new Deleted(id, refused.errorCode(), -1));
      }
    }
  }

  private void delete(
      ShardPartition partition, Deletion deletion, int timeoutMs, Consumer<Deleted> reply) {
    TopicIdPartition id = partition.id();
    PartitionLog log = partition.log();
    long offset = deletion.offset() == HIGH_WATERMARK ? log.highWatermark() : deletion.offset();
    log.checkDeletableBefore(offset);
    if (log.tier().pointer().isEmpty()) {
      deleteLocally(partition, offset, timeoutMs, reply);
      return;
    }
    // The commit deletes the records. The disks have to follow: disabling forgets the pointer.
    long deadlineMs = loop.nowMs() + timeoutMs;
    Consumer<ErrorCode> failed =
        error -> {
          boolean isFenced = error == ErrorCode.FENCED_LEADER_EPOCH; // The request names no epoch.
          reply.accept(new Deleted(id, isFenced ? ErrorCode.NOT_LEADER_OR_FOLLOWER : error, -1));
        };
    new LeaderSteps(shard, loop, id, partition.leaderEpoch(), timeoutMs, failed)
        .afterStartRaised(
            partition,
            offset,
            raised -> {
              long start = Math.max(offset, raised.visibleStartOffset());
              deleteLocally(
                  deletable(id),
                  offset,
                  (int) Math.max(0, deadlineMs - loop.nowMs()),
                  it ->
                      reply.accept(
                          new Deleted(id, it.error(), Math.min(start, it.lowWatermark()))));
            });
  }

  private void deleteLocally(
      ShardPartition partition, long offset, int timeoutMs, Consumer<Deleted> reply) {
    TopicIdPartition id = partition.id();
    partition.log().deleteBefore(offset);
    long logStartOffset = partition.visibleStartOffset();
    shard.work().runDiskTasks(partition);
    shard
        .work()
        .doInOrder(
            partition,
            // After a deletion that another request may have started: that has to be durable, too.
            () -> {},
            () -> {
              if (partition.hasSingleReplica()) {
                reply.accept(new Deleted(id, ErrorCode.NONE, logStartOffset));
              } else {
                shard.replication().leading().awaitDeletion(partition, offset, timeoutMs, reply);
              }
            },
            () -> reply.accept(new Deleted(id, ErrorCode.KAFKA_STORAGE_ERROR, -1)));
  }

  private ShardPartition deletable(TopicIdPartition id) {
    if (COMPACTED_INTERNAL_TOPICS.contains(id.topic())) {
      throw new ApiException(
          ErrorCode.INVALID_TOPIC_EXCEPTION, id.topic() + " is an internal topic");
    }
    ShardPartition partition = readable(id);
    shard.checkDeletable(partition);
    PartitionLog log = partition.leaderLog(-1);
    partition.checkWriter(Origin.CLIENT);
    if (log.config().compact() && !log.config().delete()) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION, id.topic() + " is compacted, its records are not deleted");
    }
    return partition;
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
