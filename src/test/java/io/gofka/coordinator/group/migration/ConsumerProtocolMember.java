package io.gofka.coordinator.group.migration;

import io.gofka.common.ApiException;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.consumer.ConsumerHeartbeat;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.Profile;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/** A member that sends ConsumerGroupHeartbeat. */
final class ConsumerProtocolMember extends DrivenMember {
  Optional<ApiException> refusal = Optional.empty();

  ConsumerProtocolMember(CoordinatorDriver world, String memberId, Optional<String> instanceId) {
    super(world, instanceId);
    this.memberId = memberId;
  }

  @Override
  void send() {
    await(heartbeat(epoch), this::onAnswer);
  }

  @Override
  void leave() {
    owned = Set.of();
    heartbeat(instanceId.isPresent() ? Current.AWAY : Current.LEAVING);
  }

  private long heartbeat(int withEpoch) {
    Set<PartitionId> partitions =
        owned.stream().map(each -> new PartitionId(topicId(), each)).collect(Collectors.toSet());
    var heartbeat =
        new ConsumerHeartbeat(
            CoordinatorDriver.GROUP,
            new MemberHeartbeat<>(memberId, withEpoch, instanceId, Optional.of(partitions)),
            new Profile.Client(instanceId, Optional.empty(), "client", "/127.0.0.1"),
            OptionalInt.of(CoordinatorDriver.REBALANCE_MS),
            Optional.of(List.of(TOPIC)),
            Optional.empty(),
            Optional.empty(),
            topic -> true);
    return world.request((groups, step, id) -> groups.consumers().heartbeat(step, id, heartbeat));
  }

  private void onAnswer(long requestId) {
    try {
      MemberHeartbeat.Answer<?> answer = world.answer(requestId, MemberHeartbeat.Answer.class);
      epoch = answer.memberEpoch();
      owned =
          answer.assigned().stream()
              .map(partition -> ((PartitionId) partition).partition())
              .collect(Collectors.toSet());
    } catch (ApiException refused) {
      refusal = Optional.of(refused);
      epoch = Current.JOINING;
      loseAll();
    }
  }
}
