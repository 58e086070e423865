package io.gofka.coordinator.share.partition;

import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.deadletter.WriteDeadLetters;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateRequest;
import io.gofka.coordinator.share.state.StateResult;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.ListLeaderEpochs;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.ReadRecords;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * What share partitions talk to, in memory and with virtual time: a topic with two partitions, one
 * group's settings and stored state, and its dead-letter topic.
 */
final class ShareWorld extends Bus {
  static final String GROUP = "workers";
  static final UUID TOPIC_ID = new UUID(1, 1);
  static final TopicIdPartition FIRST = new TopicIdPartition(TOPIC_ID, "jobs", 0);
  static final TopicIdPartition SECOND = new TopicIdPartition(TOPIC_ID, "jobs", 1);
  static final LogShards SHARDS = new LogShards(1);

  final VirtualTime time = new VirtualTime();
  final List<MemoryLog> logs = List.of(new MemoryLog(time), new MemoryLog(time));
  final List<MemoryShareState> states = List.of(new MemoryShareState(), new MemoryShareState());
  final Map<String, String> settings = new HashMap<>(Map.of("share.auto.offset.reset", "earliest"));

  /** How the share coordinator and the dead-letter topic behave; a test may replace them. */
  Function<StateOperation, Future<StateResult>> coordinator = this::carryOut;

  Function<WriteDeadLetters, Future<Long>> deadLetterTopic =
      request ->
          request.topic().isPresent()
              ? Future.failedFuture("the topic that the group names doesn't exist")
              : Future.succeededFuture(request.offsets().getLast().endOffset());

  SharePartitionCount memory = new SharePartitionCount();

  private int leader = 1;
  private int leaderEpoch;

  Future<StateResult> carryOut(StateOperation operation) {
    return Future.succeededFuture(
        states.get(operation.key().partition().partition()).apply(operation));
  }

  /** A broker that has just started. */
  ShareGroupsShell start(int brokerId) {
    var broker = new BrokerShell(time, this, brokerId, SHARDS, BrokerConfig.DEFAULTS, time, memory);
    broker.onImage(metadata().image());
    return new ShareGroupsShell(broker);
  }

  /** Running brokers don't know until they get the {@link #metadata}. */
  void elect(int brokerId) {
    logs.forEach(log -> log.epochEnds.put(leaderEpoch, log.endOffset));
    leader = brokerId;
    leaderEpoch++;
  }

  ImageChange metadata() {
    List<Integer> replicas = List.of(1, 2);
    var partition = new PartitionImage(replicas, replicas, leader, leaderEpoch, leaderEpoch);
    var topic = new TopicImage(TOPIC_ID, FIRST.topic(), List.of(partition, partition));
    ConfigResource group = ConfigResource.group(GROUP);
    ClusterImage image = Images.configured(Images.with(ClusterImage.EMPTY, topic), group, settings);
    return new ImageChange(image, List.of(topic), List.of(), Set.of(group));
  }

  @Override
  @SuppressWarnings("unchecked") // Each message has its own type of answer.
  public <Q, R> Future<R> request(Address<Q, R> address, Q message) {
    return (Future<R>) answer(message);
  }

  private Future<?> answer(Object message) {
    if (message instanceof StateRequest request) {
      return coordinator.apply(request.operations().get(0)).map(List::of);
    }
    if (message instanceof WriteDeadLetters request) {
      return deadLetterTopic.apply(request);
    }
    if (message instanceof ReadRecords read) {
      return log(read.partitions().get(0).partition()).read(read);
    }
    if (message instanceof ReadRecords.CompleteRead complete) {
      logs.forEach(log -> log.complete(complete.readId()));
      return Future.succeededFuture();
    }
    if (message instanceof FindOffsets find) {
      FindOffsets.Query query = find.queries().get(0);
      long offset = log(query.partition()).offsetAt(query.timestamp());
      ErrorCode error = query.timestamp() < 0 ? ErrorCode.NONE : log(query.partition()).error;
      return Future.succeededFuture(
          List.of(new FindOffsets.Found(query.partition(), error, offset, -1, -1)));
    }
    ListLeaderEpochs list = (ListLeaderEpochs) message;
    Map<Integer, Long> ends = log(list.partition()).epochEnds;
    return Future.succeededFuture(
        IntStream.rangeClosed(0, list.currentLeaderEpoch())
            .mapToObj(epoch -> new OffsetAndEpoch(ends.getOrDefault(epoch - 1, 0L), epoch))
            .toList());
  }

  private MemoryLog log(TopicIdPartition partition) {
    return logs.get(partition.partition());
  }
}
