package io.gofka.mirror.copy;

import io.gofka.broker.api.BrokerContext;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.Payload;
import io.gofka.common.Principal;
import io.gofka.common.ShellCommand;
import io.gofka.log.message.AppendMirrored;
import io.gofka.log.message.EndMirroring;
import io.gofka.log.message.FindMirroredEnds;
import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.MoveMirroredStarts;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadResult;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.mirror.copy.CopyStep.Align;
import io.gofka.mirror.copy.CopyStep.Append;
import io.gofka.mirror.copy.CopyStep.MoveStart;
import io.gofka.mirror.copy.CopyStep.Stop;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.Pool;
import io.gofka.protocol.message.DescribeMirrorsResponse.AbortedMirrorTransaction;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredEnd;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredPartitionEnd;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredSkip;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredStop;
import io.gofka.protocol.message.UpdateMirrorReply;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/** Carries out steps in this cluster, with one message for each shard and kind of step. */
final class LocalSteps {
  private static final Logger LOG = Loggers.of(LocalSteps.class);

  private static final Pool ALIGNMENTS = Pool.background("gofka-mirror-alignments", 2);

  /** For replicas and for the controller. A step that times out is repeated. */
  private static final int TIMEOUT_MS = 10_000;

  /** For each topic; the log names all. */
  private static final int MAX_ABORTED_KEPT = 1_000;

  /** Apart from the ids of other readers. */
  private static final AtomicLong READ_IDS = new AtomicLong(Long.MIN_VALUE / 4);

  /** What all attempts to end a topic's partitions have aborted. */
  final Map<UUID, List<AbortedMirrorTransaction>> abortedByTopic = new HashMap<>();

  private final BrokerContext broker;
  private final Loop loop;
  private final Runnable onAnswered;

  LocalSteps(BrokerContext broker, Loop loop, Runnable onAnswered) {
    this.loop = loop;
    this.broker = broker;
    this.onAnswered = onAnswered;
  }

  void carryOut(List<PendingStep> steps, MirrorImage mirror) {
    ask(
        LogAddresses.LOG_FIND_MIRRORED_ENDS,
        PendingStep.ofKind(CopyStep.FindEnd.class, steps),
        pending -> new FindMirroredEnds.Query(pending.id(), pending.leaderEpoch()),
        FindMirroredEnds::new,
        this::onEndFound);
    PendingStep.ofKind(Align.class, steps).forEach(this::align);
    ask(
        LogAddresses.LOG_APPEND_MIRRORED,
        PendingStep.ofKind(Append.class, steps),
        LocalSteps::batches,
        batches -> new AppendMirrored(batches, TIMEOUT_MS),
        (pending, result) -> finish(pending, result.error()));
    Map<Boolean, List<PendingStep>> moves =
        PendingStep.ofKind(MoveStart.class, steps).stream()
            .collect(Collectors.partitioningBy(one -> one.rules().losesRecords(one.step())));
    moveStarts(moves.get(false));
    report(moves.get(true), mirror, this::moveStarts);
    ask(
        LogAddresses.LOG_END_MIRRORING,
        PendingStep.ofKind(CopyStep.End.class, steps),
        pending -> new EndMirroring.Ending(pending.id(), pending.leaderEpoch()),
        endings -> new EndMirroring(endings, TIMEOUT_MS),
        this::onEnded);
    report(
        PendingStep.ofKind(CopyStep.AtController.class, steps),
        mirror,
        accepted -> accepted.forEach(pending -> pending.rules().onDone()));
  }

  private void moveStarts(List<PendingStep> steps) {
    ask(
        LogAddresses.LOG_MOVE_MIRRORED_STARTS,
        steps,
        LocalSteps::start,
        starts -> new MoveMirroredStarts(starts, TIMEOUT_MS),
        (pending, moved) -> finish(pending, moved.error()));
  }

  /** Each shard's answers are handed on as they come, so that a slow shard delays no other. */
  private <I, Q, R> void ask(
      Address<Q, List<R>> address,
      List<PendingStep> steps,
      Function<PendingStep, I> question,
      Function<List<I>, Q> message,
      BiConsumer<PendingStep, R> onAnswer) {
    PendingStep.groups(steps, pending -> broker.shards().of(pending.id()))
        .forEach(
            (shard, some) ->
                loop.ask(
                    address.at(shard),
                    message.apply(some.stream().map(question).toList()),
                    answers -> {
                      for (int i = 0; i < some.size(); i++) {
                        onAnswer.accept(some.get(i), answers.get(i));
                      }
                      onAnswered.run();
                    },
                    cause -> {
                      some.forEach(pending -> pending.fail(cause));
                      onAnswered.run();
                    }));
  }

  private static AppendMirrored.Batches batches(PendingStep pending) {
    Append append = (Append) pending.step();
    return new AppendMirrored.Batches(
        pending.id(), pending.leaderEpoch(), append.logEndOffset(), append.records());
  }

  private static MoveMirroredStarts.Start start(PendingStep pending) {
    MoveStart move = (MoveStart) pending.step();
    return new MoveMirroredStarts.Start(
        pending.id(), pending.leaderEpoch(), move.logEndOffset(), move.logStartOffset());
  }

  private void onEndFound(PendingStep pending, FindMirroredEnds.End end) {
    Consumer<Optional<BatchHeader>> found =
        last ->
            pending
                .rules()
                .onLocalLog(end.logStartOffset(), end.localStartOffset(), end.logEndOffset(), last);
    if (end.error() != ErrorCode.NONE) {
      finish(pending, end.error());
    } else if (end.endsInTheBucket()) {
      // Only the last batch can show that the source has lost records, so the copy waits for it.
      read(
          pending,
          end.logEndOffset() - 1,
          "The last batch of %s can't be read from the bucket. Run `%s`."
              .formatted(
                  pending.atSource(), ShellCommand.of("gofka tiered %s", pending.id().topic())),
          last ->
              found.accept(Filler.is(last) ? Optional.empty() : Optional.of(BatchHeader.of(last))));
    } else {
      found.accept(end.lastBatch());
    }
  }

  private void align(PendingStep pending) {
    Align step = (Align) pending.step();
    Consumer<Optional<RecordBatch>> withLast =
        last ->
            loop.work(
                ALIGNMENTS,
                () -> Alignment.of(step, last),
                aligned -> {
                  pending.rules().onAligned(aligned, loop.nowMs());
                  onAnswered.run();
                },
                cause -> {
                  pending.fail(pending.atSource() + " at the source: " + cause.getMessage());
                  onAnswered.run();
                });
    if (step.comparedOffset().isEmpty()) {
      withLast.accept(Optional.empty());
      return;
    }
    long offset = step.comparedOffset().getAsLong();
    String unread = "The last batch of " + pending.atSource() + " can't be read here yet.";
    read(
        pending,
        offset,
        unread,
        last -> {
          if (last.lastOffset() == offset) {
            withLast.accept(Optional.of(last));
          } else {
            pending.fail(unread);
          }
        });
  }

  /**
   * Reads the committed batch with this offset onto the heap.
   *
   * @param unread the cause of the step's failure if no batch comes
   */
  private void read(PendingStep pending, long offset, String unread, Consumer<RecordBatch> found) {
    var batch = new ReadRecords.PartitionRead(pending.id(), offset, 1, pending.leaderEpoch(), -1);
    loop.ask(
        LogAddresses.LOG_READ.at(broker.shards().of(pending.id())),
        new ReadRecords(
            READ_IDS.incrementAndGet(),
            List.of(batch),
            0,
            1,
            ReadRecords.BUCKET_WAIT_MS,
            ReadRecords.IsolationLevel.READ_UNCOMMITTED,
            ReadRecords.Form.BUFFER),
        results -> {
          onRead(pending, results.get(0), unread, found);
          onAnswered.run();
        },
        cause -> {
          pending.fail(cause);
          onAnswered.run();
        });
  }

  private static void onRead(
      PendingStep pending, ReadResult read, String unread, Consumer<RecordBatch> found) {
    Payload records = read.records();
    try {
      if (read.error() != ErrorCode.NONE && read.error() != ErrorCode.KAFKA_STORAGE_ERROR) {
        finish(pending, read.error());
      } else if (records.size() == 0) {
        pending.fail(unread);
      } else {
        byte[] bytes = ByteBufUtil.getBytes((ByteBuf) records.part());
        found.accept(new RecordBatch(Unpooled.wrappedBuffer(bytes), 0));
      }
    } finally {
      records.release();
    }
  }

  private void onEnded(PendingStep pending, EndMirroring.Ended ended) {
    var told = abortedByTopic.computeIfAbsent(pending.id().topicId(), id -> new ArrayList<>());
    for (EndMirroring.Aborted aborted : ended.aborted()) {
      LOG.info(
          "Aborted the open transaction of the source's producer {} in {}, from offset {}",
          aborted.producerId(),
          pending.atSource(),
          aborted.firstOffset());
      if (told.size() < MAX_ABORTED_KEPT) {
        var one = new AbortedMirrorTransaction().partition(pending.id().partition());
        told.add(one.producerId(aborted.producerId()).firstOffset(aborted.firstOffset()));
      }
    }
    finish(pending, ended.error());
  }

  private static void finish(PendingStep pending, ErrorCode error) {
    if (error == ErrorCode.NONE) {
      pending.rules().onDone();
    } else {
      pending.fail("The log of " + pending.atSource() + " answers " + error + ".");
    }
  }

  private void report(
      List<PendingStep> steps, MirrorImage mirror, Consumer<List<PendingStep>> onAccepted) {
    if (steps.isEmpty()) {
      return;
    }
    var command = new UpdateMirrorCommand().mirror(mirror.name()).mirrorVersion(mirror.version());
    Map<UUID, MirroredEnd> ends = new LinkedHashMap<>();
    for (PendingStep pending : steps) {
      UUID topicId = pending.id().topicId();
      int index = pending.id().partition();
      switch (pending.step()) {
        case Stop stop -> {
          var one = new MirroredStop().topicId(topicId).reason(stop.reason().code());
          one.detail(stop.detail()).partition(index).leaderEpoch(pending.leaderEpoch());
          command.stops().add(one);
        }
        case CopyStep.ReportUnsure _ ->
            command.unsureAtMs(loop.timestampMs()).unsure().add(topicId);
        case MoveStart(long logEndOffset, long logStartOffset) -> {
          var one = new MirroredSkip().topicId(topicId).partition(index);
          one.startOffset(logEndOffset).endOffset(logStartOffset);
          command.skips().add(one.leaderEpoch(pending.leaderEpoch()));
        }
        case CopyStep.ReportEnd _ ->
            ends.computeIfAbsent(topicId, id -> new MirroredEnd().topicId(id))
                .partitions()
                .add(
                    new MirroredPartitionEnd().partition(index).leaderEpoch(pending.leaderEpoch()));
        case CopyStep.AtSource _, CopyStep.FindEnd _, Align _, Append _, CopyStep.End _ ->
            throw new IllegalStateException("not a step for the controller: " + pending.step());
      }
    }
    command.ends().addAll(ends.values());
    ForwardingVerticle.ask(
            broker.bus(),
            new CommandRequest<>(Commands.UPDATE_MIRROR, command, Principal.ANONYMOUS, TIMEOUT_MS))
        .onSuccess(reply -> onAccepted.accept(failRefused(steps, reply)))
        .onFailure(cause -> steps.forEach(pending -> pending.fail(cause)))
        .onComplete(result -> onAnswered.run());
  }

  /** Returns the steps that the controller has accepted. */
  private static List<PendingStep> failRefused(List<PendingStep> steps, UpdateMirrorReply reply) {
    List<PendingStep> accepted = new ArrayList<>();
    for (PendingStep pending : steps) {
      reply.refusals().stream()
          .filter(refusal -> refusal.topicId().equals(pending.id().topicId()))
          .filter(one -> one.partition() < 0 || one.partition() == pending.id().partition())
          .findFirst()
          .ifPresentOrElse(
              refusal -> pending.fail(refusal.errorMessage()), () -> accepted.add(pending));
    }
    return accepted;
  }
}
