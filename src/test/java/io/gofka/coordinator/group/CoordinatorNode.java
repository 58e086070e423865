package io.gofka.coordinator.group;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.coordinator.runtime.RuntimeNode;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A process with a group coordinator, metadata that the test makes up, and whatever log it adds.
 */
final class CoordinatorNode extends RuntimeNode {
  static final UUID OFFSETS_TOPIC = TOPIC_ID;

  private String coordinator;

  void startCoordinator() {
    coordinator =
        await(
            vertx.deployVerticle(
                new GroupCoordinatorVerticle(
                    bus, BROKER, new LogShards(1), CoordinatorDriver.SETTINGS)));
  }

  Future<?> stopCoordinator() {
    return vertx.undeploy(coordinator);
  }

  void restartCoordinator() {
    await(stopCoordinator());
    startCoordinator();
  }

  /** {@code __consumer_offsets} with one partition. */
  void offsetsLedBy(int leader, int leaderEpoch) {
    ledBy(TopicImage.CONSUMER_OFFSETS, leader, leaderEpoch);
  }

  static CommitOffsets commit(String topic, long offset) {
    return CoordinatorDriver.commitOf(topic, offset, -1, "");
  }

  ErrorCode commitNow(String topic, long offset) {
    return request(GroupAddresses.GROUP_COMMIT_OFFSETS, commit(topic, offset)).get(0);
  }

  FetchOffsets.Result fetch(String topic) {
    FetchOffsets.Partition asked =
        new FetchOffsets.Partition(new TopicPartition(topic, 0), Uuids.ZERO);
    return request(
            GroupAddresses.GROUP_FETCH_OFFSETS,
            new FetchOffsets(
                List.of(
                    new FetchOffsets.Query(CoordinatorDriver.GROUP, Optional.of(List.of(asked))))))
        .get(0);
  }

  /** Waits for the coordinator to be loaded; -1 when there is no offset. */
  long committed(String topic) {
    until(() -> fetch(topic).error() != ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    FetchOffsets.Result result = fetch(topic);
    if (result.error() != ErrorCode.NONE) {
      throw new AssertionError(result.error());
    }
    return result.offsets().get(0).offset();
  }

  JoinGroupResult join(Joins join) {
    return request(GroupAddresses.GROUP_JOIN, join.toJoin());
  }
}
