package io.gofka.log.shard.append;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.message.AppendMirrored;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.DescribeProducers.ActiveProducer;
import io.gofka.log.message.EndMirroring;
import io.gofka.log.message.EndMirroring.Aborted;
import io.gofka.log.message.EndMirroring.Ended;
import io.gofka.log.message.FindMirroredEnds;
import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.log.message.FindMirroredEnds.End;
import io.gofka.log.message.MoveMirroredStarts;
import io.gofka.log.message.MoveMirroredStarts.Moved;
import io.gofka.log.message.MoveMirroredStarts.Start;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.HeaderWalk;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.Span;
import io.gofka.log.shard.append.LeaderSteps.Stage;
import io.gofka.log.shard.table.Answers;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Serves the requests of mirrors. Their batches, fillers and markers go through {@link
 * ShardAppends}, so they are replicated and read like all others.
 */
public final class ShardMirrors {
  private static final short ACKS_ALL = -1;

  /** Markers appended at once; well below the limits of waiting appends. */
  private static final int MAX_ABORTS_AT_ONCE = 1_000;

  /** Its marker only gives followers a batch at the log's end, so that the end can be committed. */
  private static final Aborted NO_TRANSACTION = new Aborted(Long.MAX_VALUE, (short) 0, -1);

  private final Loop loop;
  private final ShardWork work;
  private final ShardAppends appends;
  private final LeaderSteps.Factory leaderSteps;
  private final RecordDeletion deletion;

  public ShardMirrors(
      Loop loop,
      ShardWork work,
      ShardAppends appends,
      LeaderSteps.Factory leaderSteps,
      RecordDeletion deletion) {
    this.loop = loop;
    this.work = work;
    this.appends = appends;
    this.leaderSteps = leaderSteps;
    this.deletion = deletion;
  }

  // ---- batches

  public void append(AppendMirrored request, Consumer<List<AppendResult>> reply) {
    long deadlineMs = loop.nowMs() + request.timeoutMs();
    Answers.forEach(
        request.partitions(), reply, (each, answer) -> append(each, deadlineMs, answer));
  }

  /** An append takes only the batches that fit into one segment; the rest follow in another. */
  private void append(
      AppendMirrored.Batches batches, long deadlineMs, Consumer<AppendResult> reply) {
    ByteBuf records = batches.records().retain();
    var append =
        new PartitionAppend(
            batches.partition(),
            records,
            batches.leaderEpoch(),
            OptionalLong.of(batches.logEndOffset()));
    int leftMs = (int) Math.max(0, deadlineMs - loop.nowMs());
    Consumer<AppendResult> goOn =
        result -> {
          try {
            appendRest(batches, result, deadlineMs, reply);
          } finally {
            records.release();
          }
        };
    appends.append(
        new AppendRecords(List.of(append), Origin.MIRROR, ACKS_ALL, leftMs),
        results -> work.soon(() -> goOn.accept(results.get(0))));
  }

  private void appendRest(
      AppendMirrored.Batches all,
      AppendResult first,
      long deadlineMs,
      Consumer<AppendResult> reply) {
    ByteBuf rest = all.records().duplicate();
    while (first.error() == ErrorCode.NONE && rest.isReadable()) {
      RecordBatch batch = new RecordBatch(rest, rest.readerIndex());
      if (batch.baseOffset() > first.lastOffset()) {
        append(
            new AppendMirrored.Batches(
                all.partition(), all.leaderEpoch(), first.lastOffset() + 1, rest),
            deadlineMs,
            last -> reply.accept(last.error() == ErrorCode.NONE ? first.through(last) : last));
        return;
      }
      rest.skipBytes(batch.sizeInBytes());
    }
    reply.accept(first);
  }

  // ---- the end of the log

  public void findEnds(FindMirroredEnds request, Consumer<List<End>> reply) {
    Answers.forEach(request.queries(), reply, this::findEnd);
  }

  private void findEnd(FindMirroredEnds.Query query, Consumer<End> reply) {
    Consumer<ErrorCode> failed =
        error -> reply.accept(new End(query.partition(), error, -1, -1, -1, -1, Optional.empty()));
    var steps = leaderSteps.begin(query.partition(), query.leaderEpoch(), 0, failed);
    steps.awaitWrite().finish(partition -> findEnd(steps, partition, reply));
  }

  private void findEnd(LeaderSteps steps, ShardPartition partition, Consumer<End> reply)
      throws IOException {
    PartitionLog log = partition.log();
    long start = partition.visibleStartOffset();
    long local = log.logStartOffset();
    long committed = log.highWatermark();
    long end = log.logEndOffset();
    Consumer<Optional<BatchHeader>> found =
        last ->
            reply.accept(
                new End(partition.id(), ErrorCode.NONE, start, local, committed, end, last));
    Optional<Segment> withRecords = log.lastWritten();
    if (local == end || withRecords.isEmpty()) {
      found.accept(Optional.empty());
      return;
    }
    Segment segment = withRecords.get();
    Span tail = Span.around(segment.endOffset() - 1, segment);
    DiskFile file = segment.file().retain();
    work.unordered(
        partition,
        () -> lastBatch(file, segment.path(), tail),
        last -> found.accept(last.filter(batch -> batch.lastOffset() >= local)),
        steps::failForStorage);
  }

  /** On a worker; releases the file. */
  private static Optional<BatchHeader> lastBatch(DiskFile file, String path, Span tail)
      throws IOException {
    List<BatchHeader> last = new ArrayList<>(1);
    HeaderWalk.Visitor keepLast =
        batch -> {
          last.clear();
          if (!Filler.is(batch)) {
            last.add(BatchHeader.of(batch));
          }
        };
    try {
      HeaderWalk.over(file, path, tail, keepLast);
      return last.stream().findFirst();
    } finally {
      file.release();
    }
  }

  // ---- the start of the log

  public void moveStarts(MoveMirroredStarts request, Consumer<List<Moved>> reply) {
    Answers.forEach(
        request.starts(), reply, (each, answer) -> move(each, request.timeoutMs(), answer));
  }

  private void move(Start start, int timeoutMs, Consumer<Moved> reply) {
    Consumer<ErrorCode> answer = error -> reply.accept(new Moved(start.partition(), error));
    var steps = leaderSteps.begin(start.partition(), start.leaderEpoch(), timeoutMs, answer);
    steps
        .awaitWrite()
        .then(partition -> move(steps, partition.log(), start))
        .finish(moved -> answer.accept(ErrorCode.NONE));
  }

  /**
   * The filler forgets open transactions, so their records have to be deleted before it: readers
   * would take them for committed.
   */
  private Stage move(LeaderSteps steps, PartitionLog log, Start start) {
    long end = log.logEndOffset();
    long batchesEnd = log.batchesEndOffset();
    if (end != start.logEndOffset()) {
      throw new ApiException(
          ErrorCode.OFFSET_OUT_OF_RANGE,
          "the log ends at " + end + ", not at " + start.logEndOffset());
    }
    if (start.logStartOffset() <= end) {
      return deletion.deleteMirrored(steps, Math.min(start.logStartOffset(), batchesEnd));
    }
    return deletion
        .deleteMirrored(steps, batchesEnd)
        .then(emptied -> appendFiller(steps, start))
        .then(filled -> deletion.deleteMirrored(steps, start.logStartOffset()));
  }

  private static Stage appendFiller(LeaderSteps steps, Start start) {
    var filler =
        new PartitionAppend(
            start.partition(),
            Filler.at(start.logStartOffset() - 1),
            start.leaderEpoch(),
            OptionalLong.of(start.logEndOffset()));
    return steps.append(List.of(filler), Origin.MIRROR, () -> filler.records().release());
  }

  // ---- promotion

  public void end(EndMirroring request, Consumer<List<Ended>> reply) {
    Answers.forEach(
        request.partitions(), reply, (each, answer) -> end(each, request.timeoutMs(), answer));
  }

  private void end(EndMirroring.Ending ending, int timeoutMs, Consumer<Ended> reply) {
    List<Aborted> aborted = new ArrayList<>();
    Consumer<ErrorCode> failed =
        error -> reply.accept(new Ended(ending.partition(), error, -1, aborted));
    var steps = leaderSteps.begin(ending.partition(), ending.leaderEpoch(), timeoutMs, failed);
    steps
        .now()
        .then(
            partition -> {
              // No mirrored batch is accepted from here on, but a write may be in progress.
              partition.checkWriter(Origin.PROMOTION);
              return steps.awaitWrite();
            })
        .then(partition -> abortOpen(steps, partition, aborted))
        .then(partition -> awaitAllReplicas(steps))
        .finish(
            partition -> {
              long end = partition.log().logEndOffset();
              reply.accept(new Ended(partition.id(), ErrorCode.NONE, end, aborted));
            });
  }

  /**
   * After a power failure, any replica may lead. During a promotion, replicas sync before they
   * confirm.
   */
  private static Stage awaitAllReplicas(LeaderSteps steps) {
    return steps.await(it -> it.led().filter(led -> led.replica().isConfirmedByAll()).isPresent());
  }

  private Stage abortOpen(LeaderSteps steps, ShardPartition partition, List<Aborted> aborted) {
    ProducerState producers = partition.log().producers();
    List<Aborted> open =
        producers.oldestOpen(partition.id().topicPartition(), 0, MAX_ABORTS_AT_ONCE).stream()
            .map(each -> new Aborted(each.producerId(), each.epoch(), each.firstOffset()))
            .toList();
    long end = partition.log().logEndOffset();
    if (open.isEmpty() && partition.log().batchesEndOffset() == end) {
      return steps.now();
    }
    List<PartitionAppend> markers =
        (open.isEmpty() ? List.of(NO_TRANSACTION) : open)
            .stream()
                .map(
                    each ->
                        new PartitionAppend(
                            partition.id(), marker(producers, each), steps.leaderEpoch()))
                .toList();
    return steps
        .append(
            markers,
            Origin.PROMOTION,
            () -> {
              markers.forEach(marker -> marker.records().release());
              open.stream().filter(each -> hasEnded(producers, each)).forEach(aborted::add);
            })
        .then(again -> abortOpen(steps, again, aborted));
  }

  private static boolean hasEnded(ProducerState producers, Aborted transaction) {
    return producers
        .describe(transaction.producerId())
        .filter(producer -> producer.transactionFirstOffset() == transaction.firstOffset())
        .isEmpty();
  }

  /** With the source's last coordinator epoch, so that it isn't refused as outdated. */
  private ByteBuf marker(ProducerState producers, Aborted open) {
    int coordinatorEpoch =
        producers.describe(open.producerId()).map(ActiveProducer::coordinatorEpoch).orElse(0);
    return new EndTxnMarker(EndTxnMarker.Type.ABORT, Math.max(0, coordinatorEpoch))
        .batch(
            UnpooledByteBufAllocator.DEFAULT,
            open.producerId(),
            open.producerEpoch(),
            loop.timestampMs());
  }
}
