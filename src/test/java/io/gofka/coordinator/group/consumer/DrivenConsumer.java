package io.gofka.coordinator.group.consumer;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.message.CommitOffsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A member of a consumer group that does what the test says, and what Kafka's consumer does
 * otherwise.
 */
final class DrivenConsumer {
  static final int REBALANCE_TIMEOUT_MS = 20_000;

  private final CoordinatorDriver world;
  final String memberId;
  Optional<String> instanceId = Optional.empty();
  Optional<String> regex = Optional.empty();
  Optional<String> assignor = Optional.empty();
  Predicate<String> mayDescribe = topic -> true;
  List<String> topics;
  int epoch;
  int intervalMs;

  /** What it was told last, and what it uses. */
  Set<PartitionId> assigned = Set.of();

  Set<PartitionId> owned = Set.of();

  DrivenConsumer(CoordinatorDriver world, String memberId, String... topics) {
    this.world = world;
    this.memberId = memberId;
    this.topics = List.of(topics);
  }

  /** Sends a heartbeat that tells everything; returns the id of the request. */
  long send() {
    return send(epoch, Optional.of(owned));
  }

  long send(int withEpoch, Optional<Set<PartitionId>> withOwned) {
    var heartbeat =
        new ConsumerHeartbeat(
            GROUP,
            new MemberHeartbeat<>(memberId, withEpoch, instanceId, withOwned),
            new Profile.Client(instanceId, Optional.empty(), "client", "/127.0.0.1"),
            OptionalInt.of(REBALANCE_TIMEOUT_MS),
            Optional.of(topics),
            regex,
            assignor,
            mayDescribe);
    return world.request((groups, step, id) -> groups.consumers().heartbeat(step, id, heartbeat));
  }

  @SuppressWarnings("unchecked") // The answer to a heartbeat.
  DrivenConsumer receive(long requestId) {
    MemberHeartbeat.Answer<PartitionId> answer =
        world.answer(requestId, MemberHeartbeat.Answer.class);
    epoch = answer.memberEpoch();
    intervalMs = answer.heartbeatIntervalMs();
    assigned = Set.copyOf(answer.assigned());
    return this;
  }

  /** A heartbeat, after which it goes on using what it has. */
  DrivenConsumer listen() {
    return receive(send());
  }

  /** A heartbeat, after which it uses what it was told. */
  DrivenConsumer follow() {
    owned = listen().assigned;
    return this;
  }

  void leave(int withEpoch) {
    owned = Set.of();
    receive(send(withEpoch, Optional.empty()));
  }

  ErrorCode refusal() {
    return assertThrows(ApiException.class, this::listen).errorCode();
  }

  CommitOffsets commitOf(int withEpoch, PartitionId partition) {
    var offset =
        new CommitOffsets.Offset(
            new TopicPartition("t", partition.partition()), partition.topicId(), 1, -1, "");
    return new CommitOffsets(
        GROUP, withEpoch, memberId, instanceId, OptionalLong.empty(), List.of(offset));
  }

  ErrorCode commit(int withEpoch, PartitionId partition) {
    return world.codes(world.commit(commitOf(withEpoch, partition))).get(0);
  }

  /** Enough rounds for revocation, confirmation and assignment. */
  static void settle(DrivenConsumer... members) {
    for (int round = 0; round < 3; round++) {
      Stream.of(members).forEach(DrivenConsumer::follow);
    }
  }

  static DescribeConsumerGroups.Described describe(CoordinatorDriver world) {
    return world.answer(
        world.request((groups, step, id) -> groups.consumers().describe(step, id, GROUP)),
        DescribeConsumerGroups.Described.class);
  }
}
