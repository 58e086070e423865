package io.gofka.simulation;

import static io.gofka.simulation.MirrorWorkload.MIRROR;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendMirrored;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.EndMirroring;
import io.gofka.log.message.FindMirroredEnds;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.MoveMirroredStarts;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.copy.CopyLag;
import io.gofka.mirror.copy.CopyStep;
import io.gofka.mirror.copy.CopyStep.Append;
import io.gofka.mirror.copy.CopyStep.AtSource;
import io.gofka.mirror.copy.CopyStep.End;
import io.gofka.mirror.copy.CopyStep.Fetch;
import io.gofka.mirror.copy.CopyStep.FindEnd;
import io.gofka.mirror.copy.CopyStep.FindLeader;
import io.gofka.mirror.copy.CopyStep.FindRange;
import io.gofka.mirror.copy.CopyStep.MoveStart;
import io.gofka.mirror.copy.CopyStep.SourceLeader;
import io.gofka.mirror.copy.CopyStep.Stop;
import io.gofka.mirror.copy.MirroredPartition;
import io.gofka.mirror.copy.SimulatedSource;
import io.gofka.mirror.copy.SimulatedSource.Answer;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredEnd;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredPartitionEnd;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredSkip;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredStop;
import io.gofka.simulation.MirrorWorkload.Situation;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Stands in for {@link io.gofka.mirror.copy.MirrorFetcher} in one life of a broker: carries out the
 * steps of real {@link MirroredPartition}s at the source, on the broker's shard and at the
 * controller.
 */
final class SimulatedFetcher {
  private static final long TICK_MS = 100;

  private record Led(TopicIdPartition id, int epoch, MirroredPartition rules) {}

  private final MirrorWorkload workload;
  private final World world;
  private final SimulatedBroker broker;
  private final Bus bus;
  private final int timeoutMs;
  private Map<TopicIdPartition, Led> led = Map.of();
  private final Set<TopicIdPartition> appending = new HashSet<>();
  private long version;

  SimulatedFetcher(MirrorWorkload workload, SimulatedBroker broker) {
    this.workload = workload;
    this.world = broker.world();
    this.broker = broker;
    this.bus = new FarBus(broker.services().bus(), broker);
    this.timeoutMs = (int) workload.sessionTimeoutMs();
  }

  void start() {
    bus.listen(ImageAddresses.METADATA_CHANGED, change -> onImage(change.image()));
    onImage(broker.services().image());
    tick();
  }

  Map<TopicIdPartition, CopyLag> lags() {
    Map<TopicIdPartition, CopyLag> lags = new TreeMap<>();
    led.forEach((id, one) -> lags.put(id, one.rules.lag()));
    return lags;
  }

  private void onImage(ClusterImage image) {
    version = image.mirrors().mirror(MIRROR).map(MirrorImage::version).orElse(-1L);
    Map<TopicIdPartition, Led> next = new TreeMap<>();
    for (MirroredTopicImage mirrored : image.mirrors().topicsOf(MIRROR)) {
      TopicImage topic = image.topic(mirrored.topicId()).orElseThrow();
      for (int i = 0; mirrored.isReadOnly() && i < topic.partitions().size(); i++) {
        PartitionImage state = topic.partitions().get(i);
        if (state.leader() == workload.idOf(broker) && !mirrored.endedPartitions().contains(i)) {
          Led one = led.get(topic.partition(i));
          if (one == null || one.epoch != state.leaderEpoch()) {
            one =
                new Led(
                    topic.partition(i),
                    state.leaderEpoch(),
                    new MirroredPartition(i, mirrored.sourceTopicId()));
          }
          if (mirrored.state() == State.ENDING && appending.contains(one.id)) {
            workload.count(Situation.ENDING_DURING_A_WRITE);
          }
          one.rules.onTopic(mirrored.state(), topic.name().equals(MirrorSource.TABLE));
          one.rules.onDeleteRetention(
              workload.source().deleteRetentionMs(), mirrored.accountedUntilMs());
          one.rules.onPaused(
              state.isr().size() < Math.min(workload.minInsyncReplicas(), state.replicas().size()));
          next.put(one.id, one);
        }
      }
    }
    led = next;
    led.values().forEach(this::proceed);
  }

  private void tick() {
    led.values().forEach(this::proceed);
    broker.afterMs(TICK_MS, this::tick);
  }

  private void proceed(Led one) {
    CopyStep step =
        one.equals(led.get(one.id)) ? one.rules.next(workload.mirrorMs()).orElse(null) : null;
    if (step != null) {
      broker.trace("%s in epoch %d: %s", one.id, one.epoch, step);
      (step instanceof AtSource ? atSource(one, step) : here(one, step))
          .onComplete(
              result -> {
                if (result.failed()) {
                  broker.trace("%s fails: %s", one.id, result.cause());
                  one.rules.onFailed(step, result.cause().toString(), workload.mirrorMs());
                }
                proceed(one);
              });
    }
  }

  /** A bug in the rules must not pass for a failed step. */
  private static <T> Future<T> answer(Future<T> asked, Consumer<T> event) {
    return asked.andThen(
        result -> {
          try {
            if (result.succeeded()) {
              event.accept(result.result());
            }
          } catch (RuntimeException bug) {
            throw new Violation("core doesn't throw", bug.toString(), bug);
          }
        });
  }

  private Future<?> atSource(Led one, CopyStep step) {
    Future<Runnable> asked = workload.source().ask(broker, () -> sourceAnswer(one, step));
    return answer(
        asked.compose(
            event -> {
              // A fetch at the end waits for records.
              boolean waits = step instanceof Fetch && one.rules.lag().isCaughtUp();
              Promise<Runnable> arrived = Promise.promise();
              broker.afterwards(
                  world.about((waits ? 100 : 2) * World.MILLIS), () -> arrived.complete(event));
              return arrived.future();
            }),
        Runnable::run);
  }

  private Runnable sourceAnswer(Led one, CopyStep step) {
    workload.invariants().onSourceAsked();
    MirroredPartition rules = one.rules;
    List<SimulatedSource> partitions = workload.source().current(one.id.topic());
    if (one.id.partition() >= partitions.size()) {
      require(step instanceof FindLeader ? ErrorCode.NONE : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
      return () -> rules.onTopicMissing(workload.mirrorMs());
    }
    SimulatedSource source = partitions.get(one.id.partition());
    if (step instanceof Fetch fetch) {
      int maxBytes =
          fetch.confirmsGap() || workload.isHealed() || world.chance(0.5)
              ? 10_000
              : (int) world.between(0, 400);
      Answer got = source.fetch(fetch.leader(), fetch.offset(), maxBytes);
      if (got.error() == ErrorCode.OFFSET_OUT_OF_RANGE) {
        return rules::onOutOfRange;
      }
      require(got.error());
      return () ->
          rules.onFetched(
              got.logStartOffset(), got.highWatermark(), got.records(), workload.mirrorMs());
    } else if (step instanceof FindRange) {
      // ListOffsets names neither the topic id nor the epoch of the fetch.
      long earliest = source.logStartOffset();
      long latest =
          source
              .latest()
              .orElseThrow(() -> new ApiException(ErrorCode.OFFSET_NOT_AVAILABLE, "new leader"));
      return () -> rules.onRange(earliest, latest, workload.mirrorMs());
    }
    SourceLeader leader = source.leader();
    return () -> rules.onLeader(leader, workload.mirrorMs());
  }

  private Future<?> here(Led one, CopyStep step) {
    if (step instanceof FindEnd) {
      var query = new FindMirroredEnds(List.of(new FindMirroredEnds.Query(one.id, one.epoch)));
      return answer(
          shard(LogAddresses.LOG_FIND_MIRRORED_ENDS, query, FindMirroredEnds.End::error),
          end ->
              one.rules.onLocalLog(
                  end.logStartOffset(),
                  end.localStartOffset(),
                  end.logEndOffset(),
                  end.lastBatch()));
    }
    return answer(change(one, step), done -> one.rules.onDone());
  }

  private Future<?> change(Led one, CopyStep step) {
    if (step instanceof Append append) {
      var batches =
          new AppendMirrored.Batches(one.id, one.epoch, append.logEndOffset(), append.records());
      appending.add(one.id);
      return shard(
              LogAddresses.LOG_APPEND_MIRRORED,
              new AppendMirrored(List.of(batches), timeoutMs),
              AppendResult::error)
          .onComplete(done -> appending.remove(one.id));
    } else if (step instanceof MoveStart move) {
      return moveStart(one, move).onSuccess(moved -> workload.maybeLoseUnsyncedCopy());
    } else if (step instanceof End) {
      workload.maybeStrikeWithin(Situation.FAULT_DURING_THE_END);
      var ending = new EndMirroring(List.of(new EndMirroring.Ending(one.id, one.epoch)), timeoutMs);
      return shard(LogAddresses.LOG_END_MIRRORING, ending, EndMirroring.Ended::error)
          .onSuccess(ended -> workload.invariants().onSynced(one.id, one.epoch));
    }
    UpdateMirrorCommand command = command();
    if (step instanceof CopyStep.ReportUnsure) {
      command.unsure(List.of(one.id.topicId())).unsureAtMs(workload.mirrorMs());
    } else if (step instanceof Stop stop) {
      var found = new MirroredStop().topicId(one.id.topicId()).reason(stop.reason().code());
      command
          .stops()
          .add(found.detail(stop.detail()).partition(one.id.partition()).leaderEpoch(one.epoch));
    } else {
      var end = new MirroredPartitionEnd().partition(one.id.partition()).leaderEpoch(one.epoch);
      command.ends().add(new MirroredEnd().topicId(one.id.topicId()).partitions(List.of(end)));
    }
    return workload.update(broker, command);
  }

  /** The controller counts skipped records first. */
  private Future<?> moveStart(Led one, MoveStart move) {
    Future<Void> counted = Future.succeededFuture();
    if (move.logStartOffset() > move.logEndOffset()) {
      var skip =
          new MirroredSkip()
              .topicId(one.id.topicId())
              .partition(one.id.partition())
              .leaderEpoch(one.epoch);
      skip.startOffset(move.logEndOffset()).endOffset(move.logStartOffset());
      counted =
          workload
              .update(broker, command().skips(List.of(skip)))
              .onSuccess(done -> workload.maybeStrikeWithin(Situation.FAULT_DURING_A_FILLER));
    }
    var start =
        new MoveMirroredStarts.Start(one.id, one.epoch, move.logEndOffset(), move.logStartOffset());
    var request = new MoveMirroredStarts(List.of(start), timeoutMs);
    return counted.compose(
        done ->
            shard(LogAddresses.LOG_MOVE_MIRRORED_STARTS, request, MoveMirroredStarts.Moved::error));
  }

  private UpdateMirrorCommand command() {
    return new UpdateMirrorCommand().mirror(MIRROR).mirrorVersion(version);
  }

  private <Q, R> Future<R> shard(
      Address<Q, List<R>> address, Q request, Function<R, ErrorCode> error) {
    return bus.request(address.at(0), request)
        .map(all -> all.get(0))
        .andThen(
            result -> {
              if (result.succeeded()) {
                require(error.apply(result.result()));
              }
            });
  }

  private static void require(ErrorCode error) {
    if (error != ErrorCode.NONE) {
      throw new ApiException(error, error.name());
    }
  }
}
