package io.gofka.client.group;

import io.gofka.client.group.MemberEffect.EpochHeartbeat;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.consumer.ConsumerHeartbeat;
import io.gofka.coordinator.group.consumer.DescribeConsumerGroups.Described;
import io.gofka.coordinator.group.epoch.DescribedEpochGroup.DescribedMember;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.Profile;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** What {@link EpochCalls} does on the wire, with the coordinator's own messages. */
record EpochRequests(UUID topicId, Optional<String> instanceId) {
  ConsumerHeartbeat heartbeat(EpochHeartbeat beat) {
    return request(beat.identity().memberId(), beat.identity().generationId(), beat.owned());
  }

  ConsumerHeartbeat leave(String memberId) {
    return request(memberId, instanceId.isPresent() ? -2 : -1, Optional.empty());
  }

  private ConsumerHeartbeat request(
      String memberId, int epoch, Optional<Set<TopicPartition>> owned) {
    return new ConsumerHeartbeat(
        GroupWorld.GROUP,
        new MemberHeartbeat<>(memberId, epoch, instanceId, owned.map(this::withIds)),
        new Profile.Client(instanceId, Optional.empty(), "client", "/127.0.0.1"),
        owned.isPresent()
            ? OptionalInt.of(GroupWorld.SETTINGS.rebalanceTimeoutMs())
            : OptionalInt.empty(),
        owned.map(complete -> List.of(GroupWorld.TOPIC)),
        Optional.empty(),
        Optional.empty(),
        topic -> true);
  }

  private Set<PartitionId> withIds(Set<TopicPartition> partitions) {
    return partitions.stream()
        .map(each -> new PartitionId(topicId, each.partition()))
        .collect(Collectors.toSet());
  }

  static EpochMemberCore.Answer answer(EpochHeartbeat to, MemberHeartbeat.Answer<?> answer) {
    Set<TopicPartition> assigned =
        answer.assigned().stream()
            .map(each -> new TopicPartition(GroupWorld.TOPIC, ((PartitionId) each).partition()))
            .collect(Collectors.toSet());
    return new EpochMemberCore.Answer(
        answer.memberEpoch(),
        answer.heartbeatIntervalMs(),
        Optional.of(assigned).filter(told -> answer.changed() || to.owned().isPresent()),
        false);
  }

  Optional<String> holderOfInstanceId(Described group) {
    return group.members().stream()
        .filter(member -> member.profile().client().instanceId().equals(instanceId))
        .map(DescribedMember::memberId)
        .findFirst();
  }
}
