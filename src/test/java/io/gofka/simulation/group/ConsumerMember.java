package io.gofka.simulation.group;

import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.consumer.ConsumerHeartbeat;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** A member of the consumer protocol. */
final class ConsumerMember extends HeartbeatMember<PartitionId> {
  private final Optional<String> assignor;

  ConsumerMember(OwningGroup group, String name, Optional<String> instanceId) {
    super(group, name, instanceId);
    this.assignor = Optional.of("range").filter(range -> world.chance(0.2));
  }

  @Override
  Future<Answer<PartitionId>> send(Bus bus, MemberHeartbeat<PartitionId> beat, boolean full) {
    var heartbeat =
        new ConsumerHeartbeat(
            group.id,
            beat,
            profile(instanceId),
            full ? OptionalInt.of(group.rebalanceTimeoutMs()) : OptionalInt.empty(),
            Optional.of(List.of(AllGroups.INPUT)).filter(topics -> full),
            Optional.empty(),
            assignor.filter(name -> full),
            topic -> true);
    return bus.request(GroupAddresses.CONSUMER_HEARTBEAT, heartbeat)
        .map(
            answer ->
                new Answer<>(
                    answer.memberEpoch(),
                    answer.heartbeatIntervalMs(),
                    Optional.of(answer.assigned())
                        .filter(all -> answer.changed() || heartbeat.isFull())));
  }

  @Override
  List<String> claims(PartitionId unit) {
    return List.of(input(unit.partition()).toString());
  }

  @Override
  OptionalInt partition(PartitionId unit) {
    return OptionalInt.of(unit.partition());
  }

  @Override
  Tally taken(PartitionId unit) {
    return Tally.PARTITION_TAKEN;
  }
}
