package io.gofka.simulation;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Address;
import io.gofka.support.Requests;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A group without members, whose offset a {@link FaultSequence} commits and fetches. */
final class SequenceGroup {
  private static final String GROUP = "sequence";
  private static final TopicPartition PARTITION = new TopicPartition(ReplicationWorkload.TOPIC, 0);

  private final SequenceWorkload cluster;
  private long offset;

  SequenceGroup(SequenceWorkload cluster) {
    this.cluster = cluster;
    cluster
        .dataClients()
        .createTopic(Requests.topic(TopicImage.CONSUMER_OFFSETS, 1, 3, cluster.topicConfigs()));
    cluster.await(
        "the groups' topic", () -> cluster.topic(TopicImage.CONSUMER_OFFSETS).isPresent());
  }

  private PartitionImage state() {
    return cluster.topic(TopicImage.CONSUMER_OFFSETS).orElseThrow().partitions().get(0);
  }

  SimulatedBroker coordinator() {
    return cluster.broker(state().leader()).orElseThrow();
  }

  void awaitFullIsr() {
    cluster.await("all replicas of the groups' topic", () -> state().isr().size() == 3);
  }

  /** Commits the next offset. */
  void commit() {
    var next = new CommitOffsets.Offset(PARTITION, Uuids.ZERO, ++offset, -1, "");
    var commit =
        new CommitOffsets(GROUP, -1, "", Optional.empty(), OptionalLong.empty(), List.of(next));
    cluster.await(
        "a commit",
        () ->
            ask(coordinator(), GroupAddresses.GROUP_COMMIT_OFFSETS, commit)
                .contains(ErrorCode.NONE));
  }

  void fetch() {
    cluster.await("the offset", () -> tryFetch(coordinator()));
  }

  /** Whether the broker tells an offset, which must be the last committed offset. */
  @CanIgnoreReturnValue
  boolean tryFetch(SimulatedBroker broker) {
    var query =
        new FetchOffsets.Query(
            GROUP, Optional.of(List.of(new FetchOffsets.Partition(PARTITION, Uuids.ZERO))));
    var results = ask(broker, GroupAddresses.GROUP_FETCH_OFFSETS, new FetchOffsets(List.of(query)));
    if (results.isEmpty() || results.get(0).error() != ErrorCode.NONE) {
      return false;
    }
    long told = results.get(0).offsets().get(0).offset();
    if (told != offset) {
      throw new Violation(
          "no committed offset is lost",
          "%s tells %d instead of %d".formatted(broker.name(), told, offset));
    }
    return true;
  }

  /** Empty if the request fails. */
  private <Q, R> List<R> ask(SimulatedBroker broker, Address<Q, List<R>> address, Q request) {
    Future<List<R>> answer = broker.services().bus().request(address, request);
    cluster.await("the coordinator's answer", answer::isComplete);
    return answer.succeeded() ? answer.result() : List.of();
  }
}
