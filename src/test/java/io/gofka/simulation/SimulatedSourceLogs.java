package io.gofka.simulation;

import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.fetch.SessionFetcher;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.CopyStep.SourceLeader;
import io.gofka.mirror.copy.SimulatedSource;
import io.gofka.mirror.copy.SourceLogs;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The connections from one broker's fetcher to the {@link MirrorSource}, and their answers. */
final class SimulatedSourceLogs implements SourceLogs {
  /** No batch of the source is larger. */
  private static final int BATCH_BYTES = 400;

  private final MirrorWorkload workload;
  private final SimulatedBroker broker;
  private final World world;

  SimulatedSourceLogs(MirrorWorkload workload, SimulatedBroker broker) {
    this.workload = workload;
    this.broker = broker;
    this.world = broker.world();
  }

  private <T> Future<T> ask(Supplier<T> question) {
    return workload
        .source()
        .ask(
            broker,
            () -> {
              workload.invariants().onSourceAsked();
              return question.get();
            });
  }

  private Optional<SimulatedSource> log(TopicPartition name) {
    return workload.source().current(name.topic()).stream().skip(name.partition()).findFirst();
  }

  @Override
  public Session openSession(int nodeId, Purpose purpose) {
    return (partitions, maxWaitMs, maxBytes) ->
        ask(() -> fetch(nodeId, purpose, partitions, maxBytes))
            .compose(answers -> delayed(answers, maxWaitMs));
  }

  /** An answer without records comes late, and is outdated by then. */
  private Future<Map<TopicPartition, PartitionData>> delayed(
      Map<TopicPartition, PartitionData> answers, int maxWaitMs) {
    boolean waits =
        answers.values().stream()
            .allMatch(it -> it.errorCode() == ErrorCode.NONE.code() && it.records() == null);
    Promise<Map<TopicPartition, PartitionData>> arrived = Promise.promise();
    broker.afterwards(
        world.about((waits ? Math.min(100, maxWaitMs / 5) : 2) * World.MILLIS),
        () -> arrived.complete(answers));
    return arrived.future();
  }

  private Map<TopicPartition, PartitionData> fetch(
      int nodeId, Purpose purpose, List<SessionFetcher.From> partitions, int maxBytes) {
    Map<TopicPartition, PartitionData> answers = new TreeMap<>();
    if (!workload.isHealed() && world.chance(0.02)) {
      return answers; // Throttled by a quota.
    }
    int room = Math.max(BATCH_BYTES, maxBytes);
    for (SessionFetcher.From from : partitions) {
      var data =
          new PartitionData().records(null).errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
      answers.put(from.partition(), data);
      Optional<SimulatedSource> log = log(from.partition());
      if (log.isPresent()) {
        boolean isCut = purpose == Purpose.RECORDS && !workload.isHealed() && world.chance(0.5);
        int limit = isCut ? (int) Math.min(room, world.between(0, BATCH_BYTES)) : room;
        var leader = new SourceLeader(nodeId, from.leaderEpoch(), from.topicId());
        SimulatedSource.Answer got = log.get().fetch(leader, from.offset(), limit);
        broker.trace("fetches %s: %s", from, got);
        room -= got.records().readableBytes();
        data.errorCode(got.error().code())
            .logStartOffset(got.logStartOffset())
            .highWatermark(got.highWatermark())
            .records(got.records().isReadable() ? Payload.of(got.records()) : null);
      }
    }
    return answers;
  }

  @Override
  public Future<String> clusterId() {
    return ask(() -> MirrorSource.CLUSTER_ID);
  }

  @Override
  public Future<TopicLayout> layout(String topic) {
    return ask(() -> layout(topic, workload.source().current(topic)));
  }

  private static TopicLayout layout(String topic, List<SimulatedSource> logs) {
    List<PartitionLayout> partitions = new ArrayList<>();
    for (SimulatedSource log : logs) {
      var name = new TopicPartition(topic, partitions.size());
      partitions.add(
          new PartitionLayout(
              name, log.leader().nodeId(), log.leader().epoch(), List.of(), List.of()));
    }
    return new TopicLayout(topic, logs.get(0).leader().topicId(), false, partitions);
  }

  @Override
  public boolean knows(int nodeId) {
    return true;
  }

  @Override
  public Future<Map<TopicPartition, Long>> earliest(List<TopicPartition> partitions) {
    return ask(() -> offsets(partitions, log -> Optional.of(log.logStartOffset())));
  }

  @Override
  public Future<Map<TopicPartition, Long>> latest(List<TopicPartition> partitions) {
    return ask(() -> offsets(partitions, SimulatedSource::latest));
  }

  @Override
  public Future<Map<TopicPartition, Long>> earliestLocal(List<TopicPartition> partitions) {
    return earliest(partitions);
  }

  /** ListOffsets names neither the topic id nor the leader epoch of the fetch. */
  private Map<TopicPartition, Long> offsets(
      List<TopicPartition> partitions, Function<SimulatedSource, Optional<Long>> offset) {
    Map<TopicPartition, Long> offsets = new TreeMap<>();
    for (TopicPartition name : partitions) {
      offsets.put(
          name,
          log(name)
              .flatMap(offset)
              .orElseThrow(
                  () -> new ApiException(ErrorCode.OFFSET_NOT_AVAILABLE, name.toString())));
    }
    return offsets;
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }
}
